package org.clusterarium.app.engine.operation.verify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterarium.app.engine.operation.ServerFeatures;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.OldNames;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.ConfigValue;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Verifies a step that moves no slots by reading its result back from the servers. For steps that already wait for their result, it only names what they saw.
 * Create it before the step begins. Every method blocks.
 */
public final class ReadBack {
    private static final int SAMPLED_NAMES = 200;
    private static final Verification VIEWS = Verification.passed(CheckResult.CHECKED_VIEWS);
    private static final Verification ROLES = Verification.passed(CheckResult.CHECKED_ROLES);

    private final ServerReader reader;
    private final ClusterTopology before;
    private final PlanStep step;
    private final List<NodeId> absent;
    private final SentinelReadBack sentinels;
    private Supplier<Verification> importCheck = () -> VIEWS;
    private final Map<NodeAddress, KeyRemovals.Counters> countersBefore = new HashMap<>();

    /**
     * @param before the deployment when the operation began, or was resumed
     * @param absent the members that were down, and may have missed a CLUSTER FORGET
     */
    public ReadBack(ServerReader reader, ClusterTopology before, PlanStep step, List<NodeId> absent) {
        this.absent = absent;
        this.reader = reader;
        this.before = before;
        this.step = step;
        sentinels = new SentinelReadBack(reader);
        if (step instanceof PlanStep.ImportKeys keys) {
            try {
                readCounters(keys.source());
                masters().forEach(this::readCounters);
                KeySample sample = sampleOfSource(keys);
                importCheck = () -> checkImport(keys, sample);
            } catch (ServerReader.NoAnswer silence) {
                importCheck = silence::result;
            }
        } else if (step instanceof PlanStep.RestoreData) {
            masters().forEach(this::readCounters);
        }
    }

    private List<NodeAddress> masters() {
        return (before.has(Capability.SLOTS) ? before.owners() : before.masters())
                .stream().map(master -> reader.routes().addressOf(master.id())).toList();
    }

    private void readCounters(NodeAddress server) {
        countersBefore.put(server, KeyRemovals.read(reader, server));
    }

    /** What clients and expiry can have removed since the step began. */
    private KeyRemovals removals() {
        return countersBefore.entrySet().stream()
                .map(server -> KeyRemovals.read(reader, server.getKey()).since(server.getValue()))
                .reduce(KeyRemovals.NONE, KeyRemovals::plus);
    }

    /**
     * Call it when the step is complete.
     *
     * @param sentKeys how many keys the step has sent
     */
    public Verification check(long sentKeys) {
        return ServerReader.attempt(() -> switch (step) {
            case PlanStep.AddSlots _,
                    PlanStep.ClaimSlots _,
                    PlanStep.YieldSlots _,
                    PlanStep.CloseSlots _,
                    PlanStep.DeleteSlots _,
                    PlanStep.Meet _,
                    PlanStep.AwaitAgreement _ -> VIEWS;
            case PlanStep.Forget forget -> checkForgotten(forget.node());
            case PlanStep.Failover failover ->
                lockedOutFollower(failover.master(), failover.replica()).orElse(ROLES);
            case SentinelStep.FailOver failover ->
                lockedOutFollower(failover.master(), failover.replica()).orElseGet(() -> sentinels.check(failover));
            case PlanStep.AwaitReplica _,
                    PlanStep.AwaitReturn _,
                    PlanStep.VerifyRestart _,
                    PlanStep.AwaitClients _,
                    PlanStep.Restart _ -> ROLES;
            // these two steps read back by themselves, with what only they know
            case PlanStep.ChangePassword _ -> Verification.passed(CheckResult.CHECKED_PASSWORDS);
            case PlanStep.ReloadCertificate _ -> Verification.passed(CheckResult.CHECKED_CERTIFICATES);
            case PlanStep.Shutdown _ -> Verification.passed(CheckResult.CHECKED_GONE);
            case PlanStep.SaveData _, PlanStep.SaveTopology _ -> Verification.passed(CheckResult.CHECKED_BACKUP);
            case PlanStep.MoveKeys moved -> checkSlotsClosed(moved.source(), moved.slots());
            case PlanStep.DeleteCopies deleted -> checkSlotsClosed(deleted.node(), deleted.slots());
            case PlanStep.DropCopies dropped ->
                passIf(
                        info(dropped.node()).keys() == 0,
                        dropped.node(),
                        Verification.passed(CheckResult.CHECKED_CLEAN));
            case PlanStep.SetConfigEpoch epoch -> hasEpoch(epoch.node());
            case PlanStep.Replicate replicate -> passIf(follows(replicate), replicate.node(), ROLES);
            case PlanStep.Detach detach ->
                passIf(info(detach.node()).text("role").equals(Optional.of("master")), detach.node(), ROLES);
            case PlanStep.Reset reset -> passIf(isReset(reset), reset.node(), VIEWS);
            case PlanStep.CopyFunctions copy -> checkFunctions(copy);
            case PlanStep.Configure set -> checkSetting(set.node(), set.parameter(), set.value());
            case SentinelStep.Prefer prefer ->
                checkSetting(prefer.replica(), "replica-priority", Integer.toString(prefer.priority()));
            case SentinelStep other -> sentinels.check(other);
            case PlanStep.ImportKeys _ -> importCheck.get();
            case PlanStep.RestoreData _ -> checkRestore(sentKeys);
            case PlanStep.MoveSlots _ -> throw new IllegalArgumentException("A move needs a MoveCheck");
        });
    }

    /** A member that has missed CLUSTER FORGET tells the others of the removed node when it returns. */
    private Verification checkForgotten(NodeId node) {
        List<NodeId> missed = absent.stream()
                .filter(member -> !ServerReader.attempt(
                                () -> passIf(reader.view(member).node(node).isEmpty(), member, VIEWS))
                        .equals(VIEWS))
                .toList();
        return missed.isEmpty() ? VIEWS : Verification.unverified(CheckResult.CHECK_NOT_FORGOTTEN, missed, node);
    }

    private static Verification passIf(boolean isChanged, NodeId node, Verification passed) {
        return isChanged ? passed : Verification.failed(CheckResult.NOT_CHANGED, node);
    }

    /** Finds a server that the new master refuses. It reports the planned role, and only its log would tell that it copies nothing. */
    private Optional<Verification> lockedOutFollower(NodeId former, NodeId successor) {
        List<NodeId> others = before.heirsOf(former).stream()
                .map(ClusterNode::id)
                .filter(replica -> !replica.equals(successor) && before.isUsable(replica))
                .toList();
        // the preflight has checked the old master, which may hang by now
        ReplicaLogin master = others.isEmpty() ? ReplicaLogin.UNKNOWN : login(successor);
        return others.stream()
                .filter(replica -> login(replica).isRefusedBy(master))
                .findFirst()
                .map(replica -> Verification.unverified(PlanObstacle.LOCKED_OUT, replica, successor));
    }

    private ReplicaLogin login(NodeId server) {
        return ReplicaLogin.of(
                ReplicaLogin.settings(reader.send(reader.routes().addressOf(server), 0, ReplicaLogin.COMMANDS)));
    }

    private InfoReply info(NodeId node) {
        return reader.info(reader.routes().addressOf(node));
    }

    private Verification checkSlotsClosed(NodeId node, SlotSet slots) {
        return passIf(
                reader.itself(node).markedSlots().and(slots).isEmpty(),
                node,
                Verification.passed(CheckResult.CHECKED_CLEAN));
    }

    /** Passes if the node has an epoch or knows other nodes. In that case it refuses SET-CONFIG-EPOCH, and gets an epoch automatically if it stays a master. */
    private Verification hasEpoch(NodeId node) {
        ClusterTopology view = reader.view(node);
        boolean hasEpoch = view.myself().filter(self -> self.configEpoch() > 0).isPresent();
        return passIf(hasEpoch || view.nodes().size() > 1, node, VIEWS);
    }

    private boolean follows(PlanStep.Replicate step) {
        if (before.has(Capability.BUS)) {
            return reader.itself(step.node()).masterId().equals(Optional.of(step.master()));
        }
        NodeReply info = reader.require(reader.routes().addressOf(step.node()), NodeCommand.of("INFO"));
        return ServerRole.follows(NodeInfo.parse(info.exact()), reader.routes().addressOf(step.master()));
    }

    /** Whether the node knows no node of this cluster, and has a new id after a hard reset. It may have joined another cluster since. */
    private boolean isReset(PlanStep.Reset step) {
        return reader.view(step.node()).nodes().stream()
                .noneMatch(node -> node.has(NodeFlag.MYSELF)
                        ? step.hard() && node.id().equals(step.node())
                        : reader.routes().knows(node.id()));
    }

    private Verification checkFunctions(PlanStep.CopyFunctions copy) {
        Map<String, String> wanted = functions(copy.source());
        return passIf(
                functions(copy.node()).entrySet().containsAll(wanted.entrySet()),
                copy.node(),
                Verification.passed(
                        wanted.isEmpty() ? CheckResult.CHECKED_NO_FUNCTIONS : CheckResult.CHECKED_FUNCTIONS));
    }

    private Map<String, String> functions(NodeId node) {
        NodeAddress address = reader.routes().addressOf(node);
        NodeReply reply =
                reader.send(address, 0, List.of(ServerFeatures.LIBRARIES)).getFirst();
        if (!reply.answered()) {
            throw new ServerReader.NoAnswer(address, reply);
        }
        return ServerFeatures.libraries(reply);
    }

    /** Reads a setting back. A server may adjust a value to its limits. That is reported at the end, and the other nodes still get the value. */
    private Verification checkSetting(NodeId node, String parameter, String value) {
        NodeCommand question = NodeCommand.of("CONFIG", "GET", parameter);
        NodeReply reply = reader.require(reader.routes().addressOf(node), question);
        if (OldNames.mayHelp(question, reply)) {
            reply = reader.require(reader.routes().addressOf(node), OldNames.of(question));
        }
        return ServerQuery.settings(List.of(reply)).values().stream()
                        .anyMatch(now -> ConfigValue.isSet(parameter, now, value))
                ? Verification.passed(CheckResult.CHECKED_SETTINGS)
                : Verification.unverified(CheckResult.CHECK_OTHER_VALUE, node, parameter);
    }

    private KeySample sampleOfSource(PlanStep.ImportKeys step) {
        List<byte[]> names = List.of();
        String cursor = "0";
        // an interrupted move has emptied the first pages
        do {
            NodeCommand scan = NodeCommand.of("SCAN", cursor, "COUNT", Integer.toString(SAMPLED_NAMES));
            List<NodeReply> page = reader.require(step.source(), step.database(), List.of(scan))
                    .getFirst()
                    .items();
            cursor = page.size() == 2 ? page.getFirst().exact() : "0";
            names = page.size() == 2 ? page.getLast().texts() : names;
        } while (names.isEmpty() && !cursor.equals("0"));
        return new KeySample(KeySample.describe(reader, step.source(), step.database(), names));
    }

    private Verification checkImport(PlanStep.ImportKeys step, KeySample sample) {
        List<KeySample.Key> missing = before.owners().stream()
                .flatMap(master -> sample
                        .in(master.slots())
                        .missingAt(reader, reader.routes().addressOf(master.id()), key -> step.into())
                        .stream())
                .toList();
        return sample.judge(missing, true)
                .map(doubt -> removals().judge(doubt, missing.size()))
                .orElse(Verification.passed(
                        CheckResult.CHECKED_IMPORT, (long) sample.keys().size()));
    }

    private Verification checkRestore(long sentKeys) {
        long keys = masters().stream()
                .mapToLong(master -> reader.info(master).keys())
                .sum();
        return keys >= sentKeys
                ? Verification.passed(CheckResult.CHECKED_RESTORE, sentKeys)
                : removals()
                        .judge(Verification.unverified(CheckResult.CHECK_FEWER_KEYS, sentKeys, keys), sentKeys - keys);
    }
}
