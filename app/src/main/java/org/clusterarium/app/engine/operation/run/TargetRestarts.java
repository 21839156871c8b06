package org.clusterarium.app.engine.operation.run;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Finds the targets of moves that have restarted without an AOF during an operation. The checks of earlier attempts prove nothing about them.
 * Nor did those checks count the keys of slots that were still open.
 */
final class TargetRestarts {
    /** A server reports its uptime in whole seconds, by a clock that it caches. */
    private static final long UPTIME_ERROR_MILLIS = 1_200;

    /** The {@code run_id} that each target had at the latest attempt of this process. */
    private final Map<NodeId, String> runIds = new HashMap<>();

    private final ClusterGateway gateway;
    private final long startedMillis;

    /** @param startedMillis when the operation began, Unix time */
    TargetRestarts(ClusterGateway gateway, long startedMillis) {
        this.gateway = gateway;
        this.startedMillis = startedMillis;
    }

    /** Notes the processes of the targets at the start of an attempt. */
    void remember(Plan plan, ServerCapabilities capabilities) {
        for (SlotMove move : plan.moves()) {
            capabilities.runId(move.target()).ifPresent(runId -> runIds.put(move.target(), runId));
        }
    }

    /** Asks the targets that are still masters, and blocks. Returns those that have restarted, each with the number of its first move. */
    Map<NodeId, Integer> find(Operation operation, ClusterTopology now) {
        Map<NodeId, Integer> targets = new TreeMap<>();
        for (OperationStep step : operation.steps()) {
            step.move().ifPresent(move -> targets.putIfAbsent(move.target(), step.number()));
        }
        targets.keySet()
                .removeIf(target -> now.node(target)
                        .filter(node -> node.isMaster() && node.isUsable() && hasRestarted(node))
                        .isEmpty());
        return targets;
    }

    private boolean hasRestarted(ClusterNode target) {
        long elapsedMillis = System.currentTimeMillis() - startedMillis;
        InfoReply info = InfoReply.of(gateway.ask(target.address(), NodeCommand.of("INFO")));
        Optional<String> runId = info.text("run_id");
        if (runId.isEmpty() || info.number("aof_enabled").orElse(0) == 1) {
            return false;
        }
        String earlier = runIds.put(target.id(), runId.get());
        if (earlier != null) {
            return !earlier.equals(runId.get());
        }
        // another process has begun the operation, and the journal has no run ids
        return info.number("uptime_in_seconds").stream()
                .anyMatch(seconds -> seconds * 1_000 + UPTIME_ERROR_MILLIS < elapsedMillis);
    }
}
