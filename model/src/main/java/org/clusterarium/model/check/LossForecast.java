package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Predicts what happens if a set of nodes fails at once, by the rules of {@code cluster.c}.
 * Masters with slots vote, and dead ones still count towards the required majority (clusterSendFailoverAuthIfNeeded, clusterUpdateState).
 * Replicas request votes in the order of {@link ReplicaRank}; one with the nofailover flag never does.
 *
 * @param votes the masters with slots; the surviving ones can vote
 * @param shards the outcome for every shard that loses its master, ordered by lowest slot
 * @param unprotected surviving or promoted masters with slots that have no live replica afterwards
 */
public record LossForecast(Set<NodeId> lost, Voters votes, List<ShardOutcome> shards, List<NodeId> unprotected) {
    public LossForecast {
        lost = java.util.Collections.unmodifiableSet(new TreeSet<>(lost));
        shards = List.copyOf(shards);
        unprotected = List.copyOf(unprotected);
    }

    /**
     * The outcome for a shard that loses its master.
     *
     * @param candidates live replicas that may be promoted, the most likely first; empty if the slots stay unserved
     * @param lagBytes how far the most likely candidate is behind its master, which is the data that would be lost; empty if unknown
     */
    public record ShardOutcome(NodeId master, SlotSet slots, List<NodeId> candidates, OptionalLong lagBytes) {
        public ShardOutcome {
            candidates = List.copyOf(candidates);
        }
    }

    /**
     * @param facts replication offsets, where known
     * @param dying the nodes that fail; nodes already flagged FAIL or PFAIL are added
     */
    public static LossForecast of(ClusterTopology topology, Map<NodeId, ServerState> facts, Collection<NodeId> dying) {
        Set<NodeId> lost = new TreeSet<>(dying);
        topology.nodes().stream().filter(node -> !node.isUsable()).forEach(node -> lost.add(node.id()));
        List<ClusterNode> owners =
                topology.owners().stream().sorted(ClusterNode.BY_LOWEST_SLOT).toList();
        Voters votes = Voters.of(topology, owner -> !lost.contains(owner.id()));
        List<ShardOutcome> fates = new ArrayList<>();
        for (ClusterNode owner : owners) {
            if (lost.contains(owner.id())) {
                List<NodeId> candidates = votes.hasMajority() && topology.has(Capability.ELECTION)
                        ? candidates(topology, facts, lost, owner)
                        : List.of();
                fates.add(new ShardOutcome(owner.id(), owner.slots(), candidates, lag(facts, owner.id(), candidates)));
            }
        }
        return new LossForecast(lost, votes, fates, unprotected(topology, facts, owners, lost, fates));
    }

    /** Forecasts a loss at a moment. Nodes that have just died count as dead, though no other node may have noticed it yet. */
    public static LossForecast of(DeploymentSnapshot shown, Collection<NodeId> dying) {
        return of(shown, Map.of(), dying);
    }

    /** @param surveyed what an earlier survey has found out about the servers, such as their priorities */
    public static LossForecast of(
            DeploymentSnapshot shown, Map<NodeId, ServerState> surveyed, Collection<NodeId> dying) {
        Set<NodeId> dead = dead(shown);
        ClusterTopology known = shown.topology()
                .with(shown.topology().nodes().stream()
                        .map(node -> dead.contains(node.id()) ? suspected(node) : node)
                        .toList());
        return of(known, ClusterObservation.updated(surveyed, shown, false), dying);
    }

    /**
     * Within how many seconds a replica usually replaces a dead master: one and a half node timeouts for the agreement, and a second for the election.
     * Measured on Redis 7.0 and Valkey 9.1 with node timeouts of 1, 5 and 15 s: 1.4 to 2.4, 7.3 to 8.6 and 19.6 to 22.9 s.
     */
    public static long usualFailoverSeconds(long nodeTimeoutMillis) {
        return (long) Math.ceil(1.5 * nodeTimeoutMillis / 1_000) + 1;
    }

    private static ClusterNode suspected(ClusterNode node) {
        Set<NodeFlag> flags = new HashSet<>(node.flags());
        flags.add(NodeFlag.PFAIL);
        return node.withFlags(flags);
    }

    /** Unreachable nodes that were killed or paused, or that other nodes cannot reach either. A node that only we cannot reach may be healthy. */
    static Set<NodeId> dead(DeploymentSnapshot shown) {
        Set<NodeId> dead = new TreeSet<>();
        for (ClusterNode node : shown.topology().nodes()) {
            NodeStatus status = shown.nodes().get(node.id());
            if (status == null || status.reachable() || shown.refusesLogin(node.id()) && node.isUsable()) {
                continue;
            }
            List<NodeStatus> replicas = shown.topology().replicasOf(node.id()).stream()
                    .flatMap(replica -> Optional.ofNullable(shown.nodes().get(replica.id())).stream())
                    .filter(NodeStatus::reachable)
                    .toList();
            boolean isLost = !replicas.isEmpty() && replicas.stream().noneMatch(NodeStatus::masterLinkUp);
            if (status.process().isHalted() || isLost || node.has(NodeFlag.FAIL) || node.has(NodeFlag.PFAIL)) {
                dead.add(node.id());
            }
        }
        return dead;
    }

    private static List<NodeId> candidates(
            ClusterTopology topology, Map<NodeId, ServerState> facts, Set<NodeId> lost, ClusterNode master) {
        return topology.replicasOf(master.id()).stream()
                .filter(replica -> !lost.contains(replica.id()) && !replica.has(NodeFlag.NOFAILOVER))
                .filter(replica -> keepsUp(topology, facts, replica))
                .map(ClusterNode::id)
                .filter(replica ->
                        !facts.getOrDefault(replica, ServerState.UNKNOWN).waitsForData())
                .sorted(ReplicaRank.bestFirst(master, facts))
                .toList();
    }

    /** Whether a replica stays eligible for promotion. One that is cut off from a live master becomes too stale. */
    private static boolean keepsUp(ClusterTopology topology, Map<NodeId, ServerState> facts, ClusterNode replica) {
        return facts.getOrDefault(replica.id(), ServerState.UNKNOWN).masterLinkUp()
                || replica.masterId()
                        .flatMap(topology::node)
                        .filter(ClusterNode::isUsable)
                        .isEmpty();
    }

    private static long offset(Map<NodeId, ServerState> facts, NodeId node) {
        return facts.getOrDefault(node, ServerState.UNKNOWN).replicationOffset();
    }

    private static OptionalLong lag(Map<NodeId, ServerState> facts, NodeId master, List<NodeId> candidates) {
        boolean isKnown = !candidates.isEmpty() && facts.containsKey(master) && facts.containsKey(candidates.get(0));
        return isKnown
                ? OptionalLong.of(Math.max(0, offset(facts, master) - offset(facts, candidates.get(0))))
                : OptionalLong.empty();
    }

    private static List<NodeId> unprotected(
            ClusterTopology topology,
            Map<NodeId, ServerState> facts,
            List<ClusterNode> owners,
            Set<NodeId> lost,
            List<ShardOutcome> fates) {
        List<NodeId> unprotected = new ArrayList<>();
        for (ClusterNode owner : owners) {
            long replicas = topology.replicasOf(owner.id()).stream()
                    .filter(replica -> !lost.contains(replica.id()) && keepsUp(topology, facts, replica))
                    .count();
            if (!lost.contains(owner.id())) {
                if (replicas == 0) {
                    unprotected.add(owner.id());
                }
            } else if (replicas == 1) {
                fates.stream()
                        .filter(fate -> fate.master().equals(owner.id()))
                        .forEach(fate -> unprotected.addAll(fate.candidates()));
            }
        }
        return unprotected;
    }

    /** Whether enough voters live to agree on failures and to promote a replica. */
    public boolean hasMajority() {
        return votes.hasMajority();
    }

    /** Slots that are unavailable until a replica is promoted, which takes the node timeout plus one or two seconds. */
    public SlotSet interrupted() {
        return slots(true);
    }

    /** Slots that are not served until one of the dead comes back. */
    public SlotSet gone() {
        return slots(false);
    }

    private SlotSet slots(boolean withCandidate) {
        return SlotSet.union(shards.stream()
                .filter(fate -> fate.candidates().isEmpty() != withCandidate)
                .map(ShardOutcome::slots));
    }

    /**
     * Whether the whole cluster refuses commands permanently, not only those for slots that are gone.
     *
     * @param requiresFullCoverage {@code cluster-require-full-coverage}
     */
    public boolean stops(boolean requiresFullCoverage) {
        return !hasMajority() || requiresFullCoverage && !gone().isEmpty();
    }
}
