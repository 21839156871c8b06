package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** Replicas that are cut off, behind, lack writes, or could not serve clients as masters. */
public final class ReplicationCheck {
    /** The full syncs that are normal for each replica: one when it joins, and one after an interruption. */
    private static final int NORMAL_FULL_SYNCS = 2;

    private ReplicationCheck() {}

    static List<Finding> check(ClusterObservation observation, ClusterTopology merged) {
        Map<NodeId, ServerState> facts = observation.facts();
        List<Finding> findings = new ArrayList<>();
        for (ClusterNode replica : merged.nodes()) {
            NodeId master = replica.masterId().orElse(null);
            ServerState own = facts.get(replica.id());
            if (master == null || own == null || replica.has(NodeFlag.FAIL)) {
                continue;
            }
            ServerState masterState = facts.get(master);
            ServerState masterOrUnknown = facts.getOrDefault(master, ServerState.UNKNOWN);
            boolean isTooOld = !RdbVersions.canCopy(own.version(), masterOrUnknown.version());
            if (isTooOld) {
                findings.add(new ReplicationFinding.ReplicaTooOld(
                        replica.id(),
                        ReportedVersion.displayText(own.version()),
                        master,
                        ReportedVersion.displayText(masterOrUnknown.version())));
            }
            if (own.isTooSmallFor(masterOrUnknown)) {
                findings.add(new ReplicationFinding.ReplicaTooSmall(
                        replica.id(), master, own.maxMemoryBytes(), masterOrUnknown.usedMemoryBytes()));
            }
            if (own.hasKeysMissingOn(observation.factsOf(sourceOfData(master, merged)))) {
                findings.add(new ReplicationFinding.LastCopy(replica.id(), own.keys(), sourceOfData(master, merged)));
            }
            if (!own.masterLinkUp()) {
                if (!isLost(master, merged)) {
                    boolean isCopying = own.isSyncing() && !isTooOld && hasSyncingReplica(master, facts, merged);
                    findings.add(linkDownFinding(replica.id(), master, observation, isCopying));
                } else if (isBeyondFailover(own, master, observation, merged)) {
                    findings.add(new ReplicationFinding.ReplicaLinkDown(replica.id(), master));
                }
            } else if (masterOrUnknown.lacksAckOf(replica.address())
                    && !own.platform().isOtherProduct()) {
                findings.add(new ReplicationFinding.ReplicaSendsNoAck(replica.id(), master));
            } else if (masterState != null
                    && masterState.replicationOffset() - own.replicationOffset()
                            > (own.isStalled() ? 0 : NodeStatus.NORMAL_LAG_BYTES)) {
                findings.add(new ReplicationFinding.ReplicaLags(
                        replica.id(), master, masterState.replicationOffset() - own.replicationOffset()));
            }
            long refused = own.refusedWritesOf(masterOrUnknown);
            if (refused > 0) {
                findings.add(new ReplicationFinding.ReplicaRefusesWrites(replica.id(), master, refused));
            } else if (own.lacksKeysOf(masterOrUnknown)
                    || !merged.has(Capability.BUS) && own.hasFewerKeysAtOffsetOf(masterOrUnknown)) {
                findings.add(new ReplicationFinding.ReplicaLacksKeys(
                        replica.id(), master, own.keys(), masterOrUnknown.keys()));
            }
        }
        // without any master, NoMaster tells it
        if (!merged.has(Capability.SLOTS)
                && !merged.masters().isEmpty()
                && !merged.replicationLoop().isEmpty()) {
            findings.add(new ReplicationFinding.ReplicationLoop(merged.replicationLoop()));
        }
        return findings;
    }

    /** Outside a cluster, no failover mends a chain whose middle is lost, or a replica that an earlier failover has missed. */
    private static boolean isBeyondFailover(
            ServerState replica, NodeId lostMaster, ClusterObservation observation, ClusterTopology merged) {
        return !merged.has(Capability.BUS)
                && (merged.node(lostMaster).filter(ClusterNode::isReplica).isPresent()
                        || merged.masters().stream()
                                .anyMatch(other -> replica.isLeftBehindBy(observation.factsOf(other.id()))));
    }

    /**
     * The finding for a replica whose link is down. Assumes a sync loop if the master has started too many full syncs and its replica buffer is small or has
     * overflowed.
     */
    private static Finding linkDownFinding(
            NodeId replica, NodeId master, ClusterObservation observation, boolean isCopying) {
        ServerState masterState = observation.factsOf(master);
        ReplicationFinding.CopyRepeats repeats = ReplicationFinding.CopyRepeats.of(replica, master, observation);
        boolean hasCause = repeats.overflows() > 0 || repeats.bufferBytes() > 0;
        if (hasCause && repeats.copies() > Math.max(1, masterState.replicas().size()) * NORMAL_FULL_SYNCS) {
            return repeats;
        }
        long received = observation.factsOf(replica).syncStatistics().receivedBytes();
        return isCopying
                ? new ReplicationFinding.ReplicaCopies(replica, master, repeats.copies(), received)
                : new ReplicationFinding.ReplicaLinkDown(replica, master);
    }

    /** The running master above the middle of a chain, whose data all will get; otherwise the server itself. */
    private static NodeId sourceOfData(NodeId followed, ClusterTopology merged) {
        return merged.mastersAbove(followed)
                .flatMap(above -> merged.node(above).stream())
                .filter(above -> above.isMaster() && above.isUsable())
                .map(ClusterNode::id)
                .findFirst()
                .orElse(followed);
    }

    /** Whether the master lists a replica whose link is not up yet. A replica that fails to authenticate sometimes reports a sync too, but is not listed. */
    private static boolean hasSyncingReplica(NodeId master, Map<NodeId, ServerState> facts, ClusterTopology merged) {
        long linked = merged.replicasOf(master).stream()
                .flatMap(replica -> Stream.ofNullable(facts.get(replica.id())))
                .filter(ServerState::masterLinkUp)
                .count();
        ServerState masterState = facts.get(master);
        return masterState == null || masterState.replicas().size() > linked;
    }

    /** The masters that share a replication id with another master, and so were once a master and its replica. */
    public static List<NodeId> split(List<NodeId> masters, Map<NodeId, ServerState> facts) {
        List<NodeId> writable = masters.stream()
                .filter(one -> Collections.disjoint(
                        facts.getOrDefault(one, ServerState.UNKNOWN).obstacles(), WriteObstacle.PROVEN))
                .toList();
        return writable.stream()
                .filter(one -> writable.stream()
                        .anyMatch(other -> !other.equals(one)
                                && !Collections.disjoint(histories(one, facts), histories(other, facts))))
                .toList();
    }

    private static Set<String> histories(NodeId node, Map<NodeId, ServerState> facts) {
        return facts.getOrDefault(node, ServerState.UNKNOWN).replicationIds();
    }

    /**
     * Finds servers that replicate from a member but are not members. Reports them only if the replica counts add up, because members that connect from another
     * address than they announce would look like outsiders.
     */
    static List<Finding> outsiders(Map<NodeId, ServerState> facts, ClusterTopology merged) {
        List<Finding> findings = new ArrayList<>();
        Set<String> members = merged.nodes().stream()
                .map(node -> node.address().hostAndPort())
                .collect(Collectors.toSet());
        facts.forEach((master, own) -> {
            List<NodeAddress> outsiders = own.replicas().stream()
                    .filter(replica -> !members.contains(replica.hostAndPort()))
                    .toList();
            long followers = merged.replicasOf(master).stream()
                    .filter(replica -> !replica.has(NodeFlag.FAIL))
                    .count();
            if (followers + outsiders.size() <= own.replicas().size()) {
                outsiders.forEach(outsider -> findings.add(new ReplicationFinding.OutsiderCopies(master, outsider)));
            }
        });
        return findings;
    }

    /** Replicas of lost masters in a cluster that will not take over, or not with the data. */
    static List<Finding> orphans(ClusterObservation observation, ClusterTopology merged) {
        List<Finding> findings = new ArrayList<>();
        for (ClusterNode master : merged.owners()) {
            for (ClusterNode replica : merged.replicasOf(master.id())) {
                if (isEmptied(replica.id(), master, observation)) {
                    findings.add(new ReplicationFinding.ReplicaEmptied(replica.id(), master.id()));
                } else if (master.has(NodeFlag.FAIL)) {
                    long newest =
                            epochs(master.id(), observation, any -> true).max().orElse(0);
                    epochs(master.id(), observation, replica.id()::equals)
                            .filter(epoch -> epoch < newest)
                            .forEach(epoch -> findings.add(
                                    new SlotFinding.ReplicaEpochOld(replica.id(), master.id(), epoch, newest)));
                }
            }
        }
        return findings;
    }

    /** Whether a replica has lost its keys by syncing from another server that now answers at its master's old address. */
    public static boolean isEmptied(NodeId replica, ClusterNode master, ClusterObservation observation) {
        ServerState facts = observation.facts().get(replica);
        return master.has(NodeFlag.NOADDR)
                && facts != null
                && !facts.obstacles().contains(WriteObstacle.UNTOLD)
                && facts.masterLinkUp()
                && facts.keys() == 0;
    }

    private static LongStream epochs(NodeId master, ClusterObservation observation, Predicate<NodeId> observers) {
        return observation.views().stream()
                .filter(view -> observers.test(view.observer()))
                .flatMap(view -> view.topology().node(master).stream())
                .mapToLong(ClusterNode::configEpoch);
    }

    /** Whether the master is flagged FAIL or PFAIL. Then its failure is reported instead of the broken links of its replicas. */
    static boolean isLost(NodeId master, ClusterTopology merged) {
        return merged.node(master)
                .filter(one -> one.has(NodeFlag.FAIL) || one.has(NodeFlag.PFAIL))
                .isPresent();
    }

    /** Replicas that could take over, but would then refuse clients. Servers replicate neither their settings nor their users. */
    static List<Finding> successors(ClusterObservation observation, ClusterTopology merged) {
        List<Finding> findings = new ArrayList<>();
        Optional<NodeId> typical = ownerWithUsualUsers(observation, merged);
        for (ClusterNode master : merged.masters()) {
            Map<String, String> masters = observation.settingsOf(master.id());
            List<ClusterNode> replicas = merged.replicasOf(master.id());
            for (ClusterNode replica : replicas) {
                Map<String, String> own = observation.settingsOf(replica.id());
                int wanted = WriteCheck.wantedReplicas(own);
                // skip the replica if its master requires as many replicas: the master gets its own finding
                if (wanted >= replicas.size() && wanted > WriteCheck.wantedReplicas(masters)) {
                    findings.add(
                            new ReplicationFinding.ReplicaNeedsReplicas(replica.id(), wanted, replicas.size() - 1));
                }
                observation
                        .factsOf(replica.id())
                        .aclRefusalBeyond(observation.factsOf(master.id()))
                        .ifPresent(refusal -> findings.add(
                                new ReplicationFinding.ReplicaAclRefuses(replica.id(), refusal == WriteObstacle.ACL)));
                List<String> missing = UserLogins.of(masters).missingAt(UserLogins.of(own));
                if (!missing.isEmpty()) {
                    findings.add(new ReplicationFinding.ReplicaLacksUsers(
                            replica.id(), master.id(), String.join(", ", missing)));
                }
                otherPasswords(replica.id(), own, master.id(), masters).ifPresent(findings::add);
            }
            Stream.concat(replicas.stream().map(ClusterNode::id), typical.stream())
                    .flatMap(other -> lockedOut(master.id(), masters, other, observation.settingsOf(other)).stream())
                    .findFirst()
                    .ifPresent(findings::add);
            typical.flatMap(other -> otherPasswords(master.id(), masters, other, observation.settingsOf(other)))
                    .ifPresent(findings::add);
        }
        return findings;
    }

    /** One of the largest group of slot owners that have the same users. Clients of a cluster log in to every master. */
    private static Optional<NodeId> ownerWithUsualUsers(ClusterObservation observation, ClusterTopology merged) {
        Map<UserLogins, List<NodeId>> byUsers = merged.owners().stream()
                .map(ClusterNode::id)
                .collect(Collectors.groupingBy(
                        owner -> UserLogins.of(observation.settingsOf(owner)),
                        LinkedHashMap::new,
                        Collectors.toList()));
        byUsers.keySet().removeIf(logins -> logins.passwords().isEmpty());
        return byUsers.values().stream()
                .max(Comparator.comparingInt(List::size))
                .map(List::getFirst);
    }

    /** Returns the finding about users that a master lacks, although another server has them. Each map holds the settings of its server. */
    public static Optional<Finding> lockedOut(
            NodeId master, Map<String, String> masters, NodeId other, Map<String, String> others) {
        // wider key patterns elsewhere do not show that clients need them
        List<String> missing = UserLogins.of(others).unusableAt(UserLogins.of(masters));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReplicationFinding.MasterLacksUsers(master, other, String.join(", ", missing)));
    }

    /** Returns the finding about users whose passwords differ between two servers. Each map holds the settings of its server. */
    public static Optional<Finding> otherPasswords(
            NodeId server, Map<String, String> own, NodeId other, Map<String, String> others) {
        List<String> users = UserLogins.of(own).withOtherPasswordsAt(UserLogins.of(others));
        return users.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReplicationFinding.PasswordsDiffer(server, other, String.join(", ", users)));
    }
}
