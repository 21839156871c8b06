package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * What would happen if nodes died now, all at the same moment, by the rules of {@code cluster.c}: masters with slots vote, also those that are
 * dead count for the majority (clusterSendFailoverAuthIfNeeded, clusterUpdateState); of the replicas of a dead master the one with the
 * largest replication offset asks first (clusterGetSlaveRank), one that is told never to fail over does not ask at all.
 *
 * @param votes masters with slots; those that live can vote
 * @param shards what becomes of every shard that loses its master, in the order of its lowest slot
 * @param unprotected masters with slots that live on, or would be promoted, and have no living replica then
 */
public record LossForecast(Set<NodeId> lost, Voters votes, List<Fate> shards, List<NodeId> unprotected) {
    public LossForecast {
        lost = java.util.Collections.unmodifiableSet(new TreeSet<>(lost));
        shards = List.copyOf(shards);
        unprotected = List.copyOf(unprotected);
    }

    /**
     * A shard that loses its master.
     *
     * @param candidates living replicas that may be promoted, the most likely first; empty if the slots are gone
     * @param lagBytes by how much the most likely one is behind its master: what would be lost; empty if unknown
     */
    public record Fate(NodeId master, SlotSet slots, List<NodeId> candidates, OptionalLong lagBytes) {
        public Fate {
            candidates = List.copyOf(candidates);
        }
    }

    /**
     * @param facts replication offsets, where known
     * @param dying nodes; those already held for dead (FAIL, PFAIL) die with them
     */
    public static LossForecast of(ClusterTopology topology, Map<NodeId, ServerState> facts, Collection<NodeId> dying) {
        Set<NodeId> lost = new TreeSet<>(dying);
        topology.nodes().stream().filter(node -> !node.isUsable()).forEach(node -> lost.add(node.id()));
        List<ClusterNode> owners =
                topology.owners().stream().sorted(ClusterNode.BY_LOWEST_SLOT).toList();
        Voters votes = Voters.of(topology, owner -> !lost.contains(owner.id()));
        List<Fate> fates = new ArrayList<>();
        for (ClusterNode owner : owners) {
            if (lost.contains(owner.id())) {
                List<NodeId> candidates =
                        votes.hasMajority() ? candidates(topology, facts, lost, owner.id()) : List.of();
                fates.add(new Fate(owner.id(), owner.slots(), candidates, lag(facts, owner.id(), candidates)));
            }
        }
        return new LossForecast(lost, votes, fates, unprotected(topology, facts, owners, lost, fates));
    }

    /** Forecasts a loss at a moment. Nodes that have just died count as dead, though no other node may have noticed it yet. */
    public static LossForecast of(DeploymentSnapshot shown, Collection<NodeId> dying) {
        Set<NodeId> dead = dead(shown);
        ClusterTopology known = shown.topology()
                .with(shown.topology().nodes().stream()
                        .map(node -> dead.contains(node.id()) ? suspected(node) : node)
                        .toList());
        return of(known, ClusterObservation.serversOf(shown), dying);
    }

    private static ClusterNode suspected(ClusterNode node) {
        Set<NodeFlag> flags = new HashSet<>(node.flags());
        flags.add(NodeFlag.PFAIL);
        return node.withFlags(flags);
    }

    /** Nodes that have ended, or that neither we nor others reach. One that only does not answer here may be well. */
    static Set<NodeId> dead(DeploymentSnapshot shown) {
        Set<NodeId> dead = new TreeSet<>();
        for (ClusterNode node : shown.topology().nodes()) {
            NodeStatus status = shown.nodes().get(node.id());
            if (status == null || status.reachable()) {
                continue;
            }
            List<NodeStatus> replicas = shown.topology().replicasOf(node.id()).stream()
                    .flatMap(replica -> Optional.ofNullable(shown.nodes().get(replica.id())).stream())
                    .filter(NodeStatus::reachable)
                    .toList();
            boolean isLost = !replicas.isEmpty() && replicas.stream().noneMatch(NodeStatus::masterLinkUp);
            boolean hasEnded = status.process() == ProcessState.KILLED || status.process() == ProcessState.PAUSED;
            if (hasEnded || isLost || node.has(NodeFlag.FAIL) || node.has(NodeFlag.PFAIL)) {
                dead.add(node.id());
            }
        }
        return dead;
    }

    private static List<NodeId> candidates(
            ClusterTopology topology, Map<NodeId, ServerState> facts, Set<NodeId> lost, NodeId master) {
        return topology.replicasOf(master).stream()
                .filter(replica -> !lost.contains(replica.id()) && !replica.has(NodeFlag.NOFAILOVER))
                .filter(replica -> keepsUp(topology, facts, replica))
                .map(ClusterNode::id)
                .sorted(Comparator.comparingLong((NodeId replica) -> -offset(facts, replica))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Cut off from a master that lives, a replica grows too old to be promoted. */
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
            List<Fate> fates) {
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

    /** Slots that take no commands until a replica of theirs was promoted: the node timeout and a second or two. */
    public SlotSet interrupted() {
        return slots(true);
    }

    /** Slots that are not served until one of the dead comes back. */
    public SlotSet gone() {
        return slots(false);
    }

    private SlotSet slots(boolean withHeir) {
        return shards.stream()
                .filter(fate -> fate.candidates().isEmpty() != withHeir)
                .map(Fate::slots)
                .reduce(SlotSet.EMPTY, SlotSet::plus);
    }

    /**
     * Whether the whole cluster refuses commands for good, not only those for slots that are gone.
     *
     * @param requiresFullCoverage {@code cluster-require-full-coverage}
     */
    public boolean stops(boolean requiresFullCoverage) {
        return !hasMajority() || requiresFullCoverage && !gone().isEmpty();
    }
}
