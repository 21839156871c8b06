package org.clusterarium.model.plan;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Protects a server that may have the last copy of its keys. All other servers of its shard are silent, or have lost those keys.
 * Planners, the preflight checks and the steps all use this rule, each with the newest answers that they have.
 */
public final class SoleSurvivor {
    private final Plan plan;
    private final ClusterTopology topology;
    private final Function<NodeId, Optional<ServerState>> ask;
    private final Map<NodeId, Optional<ServerState>> answers = new HashMap<>();

    /**
     * @param topology the deployment before the steps that are judged
     * @param ask gives the state of a server: empty if it is silent, and {@link ServerState#UNKNOWN} if it tells nothing. Called at most once for each server
     */
    public SoleSurvivor(Plan plan, ClusterTopology topology, Function<NodeId, Optional<ServerState>> ask) {
        this.plan = plan;
        this.topology = topology;
        this.ask = ask;
    }

    /**
     * Returns the plan.
     *
     * @throws RefusedException if one of its steps harms such a server
     */
    static Plan requireUnharmed(Plan plan, ClusterPicture picture) {
        SoleSurvivor survivor = new SoleSurvivor(
                plan,
                picture.topology(),
                node -> Optional.ofNullable(picture.facts().get(node)));
        plan.steps().forEach(survivor::requireUnharmed);
        return plan;
    }

    /** @throws RefusedException if the step forgets, resets or stops such a server, or replaces its keys */
    public void requireUnharmed(PlanStep step) {
        harmedBy(step).ifPresent(why -> {
            throw new RefusedException(why);
        });
    }

    /** Why a step must not run. Empty for a repair, which names what it gives up. */
    Optional<Reason> harmedBy(PlanStep step) {
        if (plan.kind() == PlanKind.FIX) {
            return Optional.empty();
        }
        return switch (step) {
            case PlanStep.Forget forget when !forget.by().isEmpty() -> lastCopy(forget.node());
            case PlanStep.Reset reset -> lastCopy(reset.node());
            case PlanStep.Shutdown shutdown -> lastCopy(shutdown.node());
            case PlanStep.Replicate(var node, var master)
            when !topology.follows(node, master) ->
                topology.has(Capability.SLOTS) ? lastCopy(node) : keysReplaced(node, master);
            default -> Optional.empty();
        };
    }

    private Optional<Reason> lastCopy(NodeId node) {
        return isLastReplica(node) ? Optional.of(Reason.of(PlanObstacle.LAST_COPY, node)) : Optional.empty();
    }

    /** Outside a cluster, even a master with keys accepts REPLICAOF. A maintenance has stricter checks of its own, which can wait for a master. */
    private Optional<Reason> keysReplaced(NodeId node, NodeId master) {
        long keys = plan.kind() == PlanKind.MAINTENANCE
                ? 0
                : stateOf(node).map(ServerState::keys).orElse(0L);
        boolean isReplica = !topology.topMaster(node).equals(node);
        if (keys == 0 || isReplica && !isLastReplica(node)) {
            return Optional.empty();
        } else if (plan.kind().addsNodes()) {
            return Optional.of(Reason.of(PlanObstacle.NOT_EMPTY, nameOf(node), keys));
        } else if (stateOf(master).isEmpty()) {
            return Optional.of(Reason.of(PlanObstacle.UNREACHABLE, master));
        }
        return stateOf(master)
                .filter(ServerState::isEmpty)
                .map(empty -> Reason.of(PlanObstacle.MASTER_IS_EMPTY, master, nameOf(node), keys));
    }

    /** Views can name only members by their ids. */
    private Object nameOf(NodeId node) {
        return topology.node(node).isPresent()
                ? node
                : plan.node(node).orElseThrow().address().hostAndPort();
    }

    private boolean isLastReplica(NodeId replica) {
        NodeId master = topology.topMaster(replica);
        if (master.equals(replica)
                || topology.has(Capability.SLOTS) && topology.slotsOf(master).isEmpty()) {
            return false;
        }
        return stateOf(replica)
                .filter(own -> restOfShard(replica, master).allMatch(other -> lacksKeysOf(other, own)))
                .filter(own -> !hasFormerMaster(own, master))
                .isPresent();
    }

    /** The other servers of a shard that answer. The replica's own replicas do not count, because they lose their keys together with it. */
    private Stream<ServerState> restOfShard(NodeId replica, NodeId master) {
        return topology.nodes().stream()
                .map(ClusterNode::id)
                .filter(other ->
                        !other.equals(replica) && topology.topMaster(other).equals(master))
                .filter(other -> topology.mastersAbove(other).noneMatch(replica::equals))
                .flatMap(other -> stateOf(other).stream());
    }

    private boolean lacksKeysOf(ServerState other, ServerState own) {
        if (own.keys() == 0) {
            // a server that is loading, or that hides INFO, may have keys
            return !own.isEmpty() && other.isEmpty();
        }
        if (!other.masterLinkUp()
                && !other.replicationIds().isEmpty()
                && Collections.disjoint(other.replicationIds(), own.replicationIds())) {
            // a replica that still waits for its first sync has the keys of another shard
            return true;
        }
        // after a move, a server can hold stale copies of keys that several other shards have now
        return other.keys() == 0 || plan.moves().isEmpty() && own.hasKeysMissingOn(other);
    }

    /** Whether a replica that has changed its master still waits for its sync, while the former master has the same keys. */
    private boolean hasFormerMaster(ServerState own, NodeId master) {
        return own.keys() > 0
                && topology.masters().stream()
                        .filter(other -> other.isUsable() && !other.id().equals(master))
                        .flatMap(other -> stateOf(other.id()).stream())
                        .anyMatch(other -> !Collections.disjoint(other.replicationIds(), own.replicationIds())
                                && !lacksKeysOf(other, own));
    }

    private Optional<ServerState> stateOf(NodeId node) {
        return answers.computeIfAbsent(node, ask);
    }
}
