package org.clusterarium.app.engine.operation.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.Successor;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Finds the targets of moves that have restarted without an AOF during an operation, or were replaced. The checks of earlier attempts prove nothing about them.
 * Nor did those checks count the keys of slots that were still open.
 */
final class TargetRestarts {
    /** A server reports its uptime in whole seconds, by a clock that it caches. */
    private static final long UPTIME_ERROR_MILLIS = 1_200;

    private final ClusterGateway gateway;
    private final long startedMillis;

    /** @param startedMillis when the operation began, Unix time */
    TargetRestarts(ClusterGateway gateway, long startedMillis) {
        this.gateway = gateway;
        this.startedMillis = startedMillis;
    }

    /** The events that note the processes of the targets which the journal does not know yet. */
    static List<OperationEvent.Receiving> unnoted(OperationState state, ServerCapabilities capabilities) {
        return targets(state.operation()).keySet().stream()
                .filter(target -> state.runIdOf(target).isEmpty())
                .flatMap(target ->
                        capabilities.runId(target).map(runId -> new OperationEvent.Receiving(target, runId)).stream())
                .toList();
    }

    /**
     * A doubt for each target that may have lost keys, by the number of its first move. Blocks.
     *
     * @param withReplaced false if open checks will count the keys at the successors of replaced targets
     */
    Map<Integer, Reason> doubts(OperationState state, ClusterTopology now, boolean withReplaced) {
        Map<NodeId, Integer> targets = find(state, now);
        if (withReplaced) {
            targets.putAll(replaced(state, now));
        }
        Map<Integer, Reason> doubts = new TreeMap<>();
        targets.forEach((target, step) -> doubts.put(step, Reason.of(PlanObstacle.CHECK_TARGET_RESTARTED, target)));
        return doubts;
    }

    /** Asks the targets that are still masters, and blocks. Returns those that have restarted, each with the number of its first move. */
    private Map<NodeId, Integer> find(OperationState state, ClusterTopology now) {
        Map<NodeId, Integer> targets = targets(state.operation());
        targets.keySet()
                .removeIf(target -> now.node(target)
                        .filter(node -> node.isMaster() && node.isUsable() && hasRestarted(node, state.runIdOf(target)))
                        .isEmpty());
        return targets;
    }

    /** The targets that a replica has replaced before it was known to have their keys, each with the number of its first move. */
    private static Map<NodeId, Integer> replaced(OperationState state, ClusterTopology now) {
        Map<NodeId, Integer> targets = targets(state.operation());
        targets.keySet()
                .removeIf(target -> Successor.of(target, state.operation().before(), now)
                        .filter(master -> !master.id().equals(target))
                        .isEmpty());
        return state.hasOpenCheck() ? targets : Map.of();
    }

    private static Map<NodeId, Integer> targets(Operation operation) {
        Map<NodeId, Integer> targets = new TreeMap<>();
        for (OperationStep step : operation.steps()) {
            step.move().ifPresent(move -> targets.putIfAbsent(move.target(), step.number()));
        }
        return targets;
    }

    private boolean hasRestarted(ClusterNode target, Optional<String> earlier) {
        long elapsedMillis = System.currentTimeMillis() - startedMillis;
        InfoReply info = InfoReply.of(gateway.ask(target.address(), NodeCommand.of("INFO")));
        Optional<String> runId = info.text("run_id");
        if (runId.isEmpty() || info.number("aof_enabled").orElse(0) == 1) {
            return false;
        }
        if (earlier.isPresent()) {
            return !earlier.equals(runId);
        }
        // older journals have no run ids
        return info.number("uptime_in_seconds").stream()
                .anyMatch(seconds -> seconds * 1_000 + UPTIME_ERROR_MILLIS < elapsedMillis);
    }
}
