package org.clusterarium.model.preview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.PlacementCheck;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.ReplicaPlacementPlanner;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.UndoPlanner;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;

/** Looks for what can go wrong with a plan; the worst comes first. */
final class RiskAssessor {
    /** A slot counts as heavy from this size and this multiple of the average. It then holds a big key or very many keys. */
    private static final long HEAVY_BYTES = 64 << 20;

    private static final int HEAVY_TIMES_AVERAGE = 20;

    /** More than this many heavy slots are not named one by one. */
    private static final int MAX_HEAVY_SLOTS = 20;

    private final Plan plan;
    private final ClusterPicture picture;
    private final ClusterTopology after;
    private final List<Risk> risks = new ArrayList<>();
    private final Map<RiskCheck, Boolean> checks = new EnumMap<>(RiskCheck.class);

    private RiskAssessor(Plan plan, ClusterPicture picture, ClusterTopology after) {
        this.plan = plan;
        this.picture = picture;
        this.after = after;
    }

    static RiskAssessor assess(Plan plan, ClusterPicture picture, ClusterTopology after) {
        RiskAssessor assessor = new RiskAssessor(plan, picture, after);
        assessor.assessPlacement();
        assessor.assessCoverage();
        assessor.risks.addAll(new ReplicaMigrationRisks(picture, after).of(plan));
        CopyGaps.of(plan, picture.topology()).ifPresent(assessor.risks::add);
        assessor.assessMemory();
        assessor.assessHeavySlots();
        assessor.risks.addAll(MaintenanceRisks.risks(plan, picture));
        assessor.recordCheck(
                RiskCheck.REQUIRED_REPLICAS,
                picture.topology().masters().stream().map(ClusterNode::id).toArray(NodeId[]::new));
        assessor.risks.addAll(SettingRisks.risks(plan, picture));

        assessor.risks.addAll(KubeOperator.risks(plan, picture, after));
        plan.steps().forEach(assessor::assessStep);
        assessor.dropLossesAtReplacedTargets();
        UndoPlanner.undo(plan, picture.topology()).irreversible().stream()
                // a forgotten node is reset, too: one risk for both
                .filter(step -> !(step instanceof PlanStep.Reset reset && isForgotten(plan, reset.node())))
                .forEach(step -> assessor.risks.add(new Risk.Irreversible(step)));
        assessor.recordCheck(RiskCheck.UNDO);
        assessor.assessSavedRoles();
        if (!plan.newReplicas(picture.topology()).isEmpty()) {
            // a survey does not include servers that have yet to join
            assessor.recordCheck(RiskCheck.REPLICA_LOGINS, false);
        }
        assessor.risks.sort(Comparator.comparing(Risk::level));
        return assessor;
    }

    List<Risk> risks() {
        return risks;
    }

    /** The checks that apply to the plan, each with whether it had all its facts. */
    Map<RiskCheck, Boolean> checks() {
        return checks;
    }

    /**
     * Records that a check ran.
     *
     * @param nodes whose facts the check needs; a new node is empty and needs none
     */
    private void recordCheck(RiskCheck check, NodeId... nodes) {
        recordCheck(
                check,
                Stream.of(nodes)
                        .allMatch(node -> picture.facts().containsKey(node)
                                || picture.topology().node(node).isEmpty()));
    }

    private void recordCheck(RiskCheck check, boolean hadFacts) {
        checks.merge(check, hadFacts, Boolean::logicalAnd);
    }

    private static boolean isForgotten(Plan plan, NodeId node) {
        return plan.steps().stream()
                .anyMatch(step ->
                        step instanceof PlanStep.Forget forget && forget.node().equals(node));
    }

    /** Reports the placement findings that the plan introduces, or extends to more slots. */
    private void assessPlacement() {
        Map<NodeId, String> hosts = new TreeMap<>();
        for (PlannedNode node : plan.nodes()) {
            if (picture.topology().node(node.id()).isEmpty()
                    || picture.domains().machines().isEmpty()) {
                hosts.put(node.id(), node.host());
            }
        }
        FailureDomains domains = picture.domains().over(FailureDomains.ofMachines(hosts));
        Set<Object> before = PlacementCheck.check(picture.topology(), domains).stream()
                .map(this::shardKey)
                .collect(Collectors.toSet());
        PlacementCheck.check(after, domains).stream()

                // a plan does not carry the zone that a new server reports
                .filter(finding -> !(finding instanceof PlacementFinding.ZoneUnknown))
                .filter(finding -> !before.contains(shardKey(finding)) || endangersMovedSlots(finding, before))
                .forEach(finding -> risks.add(new Risk.Placement(finding)));
        recordCheck(RiskCheck.PLACEMENT);
    }

    /** Whether slots move from a master that has a replica to one that has none. */
    private boolean endangersMovedSlots(Finding finding, Set<Object> before) {
        return finding instanceof PlacementFinding.MasterWithoutReplica(var master)
                && plan.moves().stream()
                        .filter(move -> move.target().equals(master))
                        .anyMatch(move ->
                                !before.contains(shardKey(new PlacementFinding.MasterWithoutReplica(move.source()))));
    }

    /** Identifies a finding by its shard, so that a failover within the shard does not make it count as new. */
    private Object shardKey(Finding finding) {
        return switch (finding) {
            case PlacementFinding.MasterWithoutReplica(var master) -> List.of(finding.getClass(), shard(master));
            case PlacementFinding.ReplicasOnHostOfMaster(var master, var host) ->
                List.of(finding.getClass(), shard(master), host);
            case PlacementFinding.ReplicaBesideMaster(var master, var replica, var host) ->
                List.of(finding.getClass(), shard(master), host);
            case PlacementFinding.ReplicasInZoneOfMaster(var master, var zone) ->
                List.of(finding.getClass(), shard(master), zone);
            default -> finding;
        };
    }

    private NodeId shard(NodeId node) {
        return picture.topology().node(node).flatMap(ClusterNode::masterId).orElse(node);
    }

    private void assessCoverage() {
        if (after.has(Capability.SLOTS)) {
            recordCheck(RiskCheck.SLOT_OWNERS);
        }
        SlotSet lost = picture.topology().assignedSlots().minus(after.assignedSlots());
        if (!lost.isEmpty()) {
            risks.add(new Risk.Uncovered(lost));
        }
        int before = picture.topology().owners().size();
        int masters = after.owners().size();
        if (masters < ReplicaPlacementPlanner.MIN_MASTERS && masters < before) {
            risks.add(new Risk.FewMasters(masters));
        }
    }

    private void assessSavedRoles() {
        boolean changesRoles = plan.steps().stream()
                .anyMatch(step -> step instanceof PlanStep.Failover
                        || step instanceof PlanStep.Replicate
                        || step instanceof PlanStep.Detach
                        || step instanceof SentinelStep.FailOver);
        if (changesRoles && !after.has(Capability.BUS)) {
            risks.add(new Risk.RolesSaved());
        }
    }

    private void assessMemory() {
        Map<NodeId, Long> incoming = new TreeMap<>();
        boolean isGuess = picture.figures().bytes().isEmpty();
        for (SlotMove move : plan.moves()) {
            long bytes = PlanPreview.sum(picture, Measure.BYTES, move.slots())
                    .orElseGet(() -> PlanPreview.estimatedBytes(picture, move));
            incoming.merge(move.target(), bytes, Long::sum);
            incoming.merge(move.source(), -bytes, Long::sum);
            recordCheck(RiskCheck.MEMORY, move.source(), move.target());
            // these checks need an inspection of the slots
            recordCheck(RiskCheck.FORMATS, false);
            recordCheck(RiskCheck.KEY_SIZES, false);
        }
        incoming.forEach((node, bytes) -> {
            ServerState facts = picture.factsOf(node);
            long used = facts.usedMemoryBytes() + bytes;
            if (bytes > 0 && NodeInfo.isNearlyFull(used, facts.maxMemoryBytes())) {
                risks.add(new Risk.Memory(node, used, facts.maxMemoryBytes(), isGuess));
            }
        });
    }

    private void assessHeavySlots() {
        Optional<SlotLoad> bytes = picture.figures().bytes();
        if (bytes.isEmpty()) {
            return;
        }
        SlotLoad load = bytes.get();
        long used = picture.topology().masters().stream()
                .mapToLong(master -> picture.factsOf(master.id()).usedMemoryBytes())
                .sum();
        long average = Math.max(load.total(), used) / SlotSet.ALL.size();
        long heavy = Math.max(HEAVY_BYTES, average * HEAVY_TIMES_AVERAGE);
        List<Risk.HeavySlot> found = new ArrayList<>();
        for (SlotMove move : plan.moves()) {
            move.slots().stream()
                    .filter(slot -> load.at(slot) >= heavy)
                    .forEach(slot -> found.add(new Risk.HeavySlot(move, slot, load.at(slot))));
        }
        found.sort(Comparator.comparing(Risk.HeavySlot::bytes).reversed());
        risks.addAll(found.subList(0, Math.min(found.size(), MAX_HEAVY_SLOTS)));
    }

    /** Assesses the risks specific to one kind of step, in addition to those of the plan's overall result. */
    private void assessStep(PlanStep step) {
        switch (step) {
            case PlanStep.Failover failover -> assess(failover);
            case PlanStep.ClaimSlots claim -> assess(claim);
            case PlanStep.CloseSlots close ->
                lostTargets(close.node(), close.slots())
                        .forEach((target, slots) -> risks.add(new Risk.MovedKeysGivenUp(target, slots)));
            case PlanStep.MoveKeys keys
            when plan.kind() == PlanKind.FIX -> addOnce(new Risk.DeletedKeysReturn(keys.source()));
            case PlanStep.DeleteCopies copies
            when copies.differing() -> risks.add(new Risk.DifferingCopiesDeleted(copies.node(), copies.owner()));
            case PlanStep.MoveSlots moved when plan.kind() != PlanKind.UNDO -> assess(moved);
            case PlanStep.MoveSlots(var move) -> assessCopies(move);
            case SentinelStep.FailOver failover -> {
                assessFollowers(failover.master(), failover.replica());
                assessSuccessor(failover.master(), failover.replica());
                risks.addAll(
                        new SuccessorRisks(picture, failover.master(), failover.replica()).assess(failover.mode()));
                new SentinelRisks(plan, picture).of(failover).forEach(this::addOnce);
            }
            case SentinelStep other ->
                new SentinelRisks(plan, picture).of(other).forEach(this::addOnce);
            case PlanStep.Configure set
            when plan.kind() == PlanKind.CONFIGURE ->
                recordCheck(RiskCheck.SETTINGS, SettingRisks.examines(set, plan, picture));
            case PlanStep.Replicate replicate
            when plan.kind() != PlanKind.CREATE && plan.kind() != PlanKind.MAINTENANCE -> {
                long bytes = picture.factsOf(replicate.master()).usedMemoryBytes();
                risks.add(new Risk.FullSync(replicate.node(), replicate.master(), bytes));
                assessElection(replicate);
                assessKeys(replicate);
                assessVersions(replicate.node(), replicate.master());
            }
            default -> {}
        }
    }

    private void assessElection(PlanStep.Replicate step) {
        if (ReplicatePlanner.blocksFailover(step.node(), plan, picture.topology())) {
            boolean lacksConfig = picture.factsOf(step.node()).config() == ServerState.ConfigAccess.REMOVED;
            risks.add(
                    lacksConfig
                            ? new Risk.FailoverNotBlocked(step.node(), step.master())
                            : new Risk.FailoverBlocked(step.node()));
        }
    }

    /** Reports a move that cannot be undone because of the newer format of its target, and one that replaces a move to a lost target. */
    private void assess(PlanStep.MoveSlots moved) {
        String source = picture.factsOf(moved.move().source()).version();
        String target = picture.factsOf(moved.move().target()).version();
        // the version of a new node is unknown, and the keys of a newer one cannot move back
        recordCheck(
                RiskCheck.UNDO, picture.topology().node(moved.move().target()).isPresent());
        if (RdbVersions.excludes(source, target, RdbVersions::acceptsKeysOf)) {
            risks.add(new Risk.KeysStay(moved.move().source(), moved.move().target()));
        }
        lostTargets(moved.move().source(), moved.move().slots()).keySet().stream()
                .filter(lost -> !lost.equals(moved.move().target()))
                .map(lost -> new Risk.SuccessorInferred(moved.move().target(), lost))
                .filter(risk -> !risks.contains(risk))
                .forEach(risks::add);
    }

    /** A rollback first completes a broken move. Clients may have written its keys again at the source's successor, and those values win. */
    private void assessCopies(SlotMove move) {
        ClusterTopology now = picture.topology();
        SlotSet left = move.slots().and(now.slotsOf(move.source()));
        Risk risk = new Risk.DifferingCopiesDeleted(move.target(), move.source());
        boolean isBroken = now.node(move.target()).stream()
                .flatMap(target -> target.openSlots().stream())
                .anyMatch(open -> left.contains(open.slot()) && now.hasLostPeer(open));
        if (isBroken) {
            addOnce(risk);
        }
    }

    private void addOnce(Risk risk) {
        if (!risks.contains(risk)) {
            risks.add(risk);
        }
    }

    /** The successor of a lost target has its keys, so closing a slot gives up none. {@link Risk.SuccessorInferred} says what a wrong inference costs. */
    private void dropLossesAtReplacedTargets() {
        List<NodeId> replaced = risks.stream()
                .flatMap(risk ->
                        risk instanceof Risk.SuccessorInferred inferred ? Stream.of(inferred.target()) : Stream.empty())
                .toList();
        risks.removeIf(risk -> risk instanceof Risk.MovedKeysGivenUp loss && replaced.contains(loss.target()));
    }

    /** The slots among these that a source still migrates to a master that cannot be asked, by that master. */
    private Map<NodeId, SlotSet> lostTargets(NodeId source, SlotSet slots) {
        return picture.topology().node(source).stream()
                .flatMap(node -> node.openSlots().stream())
                .filter(open ->
                        open.direction() == ClusterNode.OpenSlot.Direction.MIGRATING && slots.contains(open.slot()))
                .filter(open -> picture.topology()
                        .node(open.peer())
                        .filter(peer -> peer.isMaster() && !peer.isUsable())
                        .isPresent())
                .collect(Collectors.groupingBy(
                        ClusterNode.OpenSlot::peer,
                        TreeMap::new,
                        Collectors.collectingAndThen(
                                Collectors.mapping(ClusterNode.OpenSlot::slot, Collectors.toList()),
                                SlotSet::ofSlots)));
    }

    private void assessKeys(PlanStep.Replicate replicate) {
        boolean isReplica = picture.topology()
                .node(replicate.node())
                .filter(ClusterNode::isReplica)
                .isPresent();
        boolean mayHaveOwnWrites = plan.kind() == PlanKind.UNDO
                || plan.kind() == PlanKind.REPLICATE
                        && picture.factsOf(replicate.node()).hasOutgrown(picture.factsOf(replicate.master()));
        if (mayHaveOwnWrites && !isReplica && !picture.topology().has(Capability.SLOTS)) {
            risks.add(new Risk.OwnWritesDropped(replicate.node(), replicate.master()));
        }
        long newerBytes = picture.factsOf(replicate.node()).bytesBeyond(picture.factsOf(replicate.master()));
        if (newerBytes > 0 && plan.kind() == PlanKind.REPLICATE) {
            risks.add(new Risk.NewerWritesDropped(replicate.node(), replicate.master(), newerBytes));
        }
        long keys = picture.factsOf(replicate.node()).keys();
        boolean isMaster = picture.topology()
                .node(replicate.node())
                .filter(ClusterNode::isMaster)
                .isPresent();
        if (!isMaster || plan.kind() != PlanKind.REPLICATE || picture.topology().has(Capability.SLOTS)) {
            return;
        }
        if (!picture.factsOf(replicate.node()).hasKeyCount()) {
            risks.add(new Risk.UncountedKeysDropped(replicate.node(), replicate.master()));
        } else if (keys > 0) {
            risks.add(new Risk.KeysDropped(
                    replicate.node(),
                    replicate.master(),
                    keys,
                    picture.factsOf(replicate.master()).keys()));
        }
    }

    private void assess(PlanStep.Failover failover) {
        if (failover.mode() == FailoverMode.TAKEOVER) {
            risks.add(
                    picture.topology().has(Capability.BUS)
                            ? new Risk.NoVotes(failover.replica())
                            : new Risk.TwoMasters(failover.master(), failover.replica()));
        }
        SentinelReports sentinels = picture.watching().reports();
        if (!sentinels.isEmpty() && sentinels.answering().isEmpty()) {
            risks.add(new Risk.SentinelsUninformed(failover.master(), failover.replica()));
        }
        assessFollowers(failover.master(), failover.replica());
        assessSuccessor(failover.master(), failover.replica());
        ServerState master = picture.facts().get(failover.master());
        ServerState replica = picture.facts().get(failover.replica());
        recordCheck(RiskCheck.LAG, failover.master(), failover.replica());
        risks.addAll(new SuccessorRisks(picture, failover.master(), failover.replica()).assess(failover.mode()));
        // in a later step the two may have swapped roles: their lag is unknown then
        boolean isFollowing = picture.topology().follows(failover.replica(), failover.master());
        if (isFollowing
                && master != null
                && replica != null
                && master.replicationOffset() > replica.replicationOffset()) {
            long lag = master.replicationOffset() - replica.replicationOffset();
            boolean waits = failover.mode() == FailoverMode.ORDERLY;
            risks.add(new Risk.Lag(failover.replica(), failover.master(), lag, waits));
        }
    }

    /** Reports a successor that is too small or lacks keys. A replica ignores its {@code maxmemory}; as a master it evicts keys at once, or refuses writes. */
    private void assessSuccessor(NodeId master, NodeId successor) {
        ServerState masterFacts = picture.factsOf(master);
        ServerState own = picture.factsOf(successor);
        recordCheck(RiskCheck.MEMORY, master, successor);
        Risk risk = new Risk.Memory(successor, masterFacts.usedMemoryBytes(), own.maxMemoryBytes(), false);
        if (own.isTooSmallFor(masterFacts) && !risks.contains(risk)) {
            risks.add(risk);
        }
        own.aclRefusalBeyond(masterFacts)
                .ifPresent(refusal -> risks.add(new Risk.SuccessorRefuses(successor, refusal == WriteObstacle.ACL)));
        if (own.isStoppedByDisk()) {
            addOnce(new Risk.SuccessorCannotSave(successor));
        }
        List<String> refused = masterFacts.logins().refusedAt(own.logins());
        if (!refused.isEmpty()) {
            risks.add(new Risk.SuccessorLacksUsers(successor, master, String.join(", ", refused)));
        }
        if (picture.topology().follows(successor, master) && own.refusedWritesOf(masterFacts) > 0) {
            addOnce(new Risk.WritesRefused(successor, master, own.refusedWritesOf(masterFacts)));
        }
        boolean lacksKeys = own.mayLackKeysOf(masterFacts)
                || !picture.topology().has(Capability.BUS) && own.hasFewerKeysAtOffsetOf(masterFacts);
        if (picture.topology().follows(successor, master) && lacksKeys) {
            risks.add(new Risk.KeysMissing(successor, master, own.keys(), masterFacts.keys()));
        }
    }

    /** Checks that the old master and its other replicas can replicate the new master, whose RDB format may be newer than theirs. */
    private void assessFollowers(NodeId old, NodeId successor) {
        Stream.concat(Stream.of(old), picture.topology().heirsOf(old).stream().map(ClusterNode::id))
                .filter(node -> !node.equals(successor))
                .forEach(node -> assessVersions(node, successor));
    }

    private void assessVersions(NodeId node, NodeId master) {
        String own = picture.factsOf(node).version();
        String ofMaster = picture.factsOf(master).version();
        recordCheck(RiskCheck.FORMATS, !own.isEmpty() && !ofMaster.isEmpty());
        boolean isUpgraded = plan.steps().stream()
                .anyMatch(step -> step instanceof PlanStep.VerifyRestart verify
                        && verify.nodes().contains(node)
                        && !verify.version().isEmpty()
                        && ReportedVersion.is(ofMaster, verify.version()));
        Risk.CannotFollow.of(node, own, master, ofMaster)
                .filter(risk -> !isUpgraded && !risks.contains(risk))
                .ifPresent(risks::add);
    }

    /** Reports slots of a failed node that go to another node, which may lack their keys. */
    private void assess(PlanStep.ClaimSlots claim) {
        for (ClusterNode node : picture.topology().nodes()) {
            SlotSet taken =
                    node.slots().and(claim.slots()).minus(picture.topology().slotsOf(claim.node()));
            if (!node.id().equals(claim.node()) && !node.isUsable() && !taken.isEmpty()) {
                boolean mayHaveKeys = picture.topology()
                        .node(claim.node())
                        .filter(self -> picture.factsOf(self.id()).mayHaveReplaced(self, node))
                        .isPresent();
                risks.add(
                        mayHaveKeys
                                ? new Risk.SlotsInherited(claim.node(), taken, node.id())
                                : new Risk.KeysLeftBehind(claim.node(), taken));
            }
        }
    }
}
