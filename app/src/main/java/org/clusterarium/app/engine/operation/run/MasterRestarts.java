package org.clusterarium.app.engine.operation.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.Successor;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Finds the masters of moves that may have lost keys during an operation: they have restarted empty or without an AOF, or a replica has replaced a target.
 * The checks of earlier attempts prove nothing about them. Nor did those checks count the keys of slots that were still open.
 */
final class MasterRestarts {
    /** A server reports its uptime in whole seconds, by a clock that it caches. */
    private static final long UPTIME_ERROR_MILLIS = 1_200;

    private final ClusterGateway gateway;
    private final long startedMillis;

    /** @param startedMillis when the operation began, Unix time */
    MasterRestarts(ClusterGateway gateway, long startedMillis) {
        this.gateway = gateway;
        this.startedMillis = startedMillis;
    }

    /** The events that note the processes of the masters which the journal does not know yet. */
    static List<OperationEvent.Identified> unnoted(OperationState state, ServerCapabilities capabilities) {
        return firstMoves(state).keySet().stream()
                .filter(master -> state.runIdOf(master).isEmpty())
                .flatMap(master ->
                        capabilities.runId(master).map(runId -> new OperationEvent.Identified(master, runId)).stream())
                .toList();
    }

    /**
     * A doubt for each master that may have lost keys, with the number of its first move. Blocks.
     *
     * @param withReplaced false if open checks will count the keys at the successors of replaced targets
     */
    Map<Reason, Integer> doubts(OperationState state, ClusterTopology now, boolean withReplaced) {
        Map<Reason, Integer> doubts = new LinkedHashMap<>();
        firstMoves(state).forEach((master, step) -> {
            boolean hasRestarted = infoWithoutAof(gateway, now, master)
                    .filter(info -> hasRestarted(state.runIdOf(master), info))
                    .isPresent();
            if (hasRestarted || withReplaced && isReplacedTarget(state, now, master)) {
                doubts.put(Reason.of(PlanObstacle.CHECK_TARGET_RESTARTED, master), step);
            }
        });
        return doubts;
    }

    /**
     * Refuses a rollback to a source that has restarted from an RDB file. Its old copies of the moved keys would become visible again. Blocks.
     *
     * @throws RefusedException with the way out
     */
    void requireNoOldCopies(OperationState state, ClusterTopology now) {
        for (NodeId source : state.operation().plan().moves().stream()
                .map(SlotMove::source)
                .distinct()
                .toList()) {
            if (infoWithoutAof(gateway, now, source)
                    .filter(info -> hasRestarted(state.runIdOf(source), info) && !info.startedEmpty())
                    .isPresent()) {
                Reason restart = Reason.of(PlanObstacle.RESTARTED_SINCE, source);
                throw new RefusedException(
                        "A rollback could bring old values back: " + restart.text()
                                + ". Finish with cluster resume, run cluster fix, and then move the slots back with a new plan.",
                        restart);
            }
        }
    }

    /** Whether a master may have older keys than when its moves began, or fewer. One that hides its {@code run_id} may. Blocks. */
    static boolean mayHaveLostKeys(ClusterGateway gateway, OperationState state, ClusterTopology now, NodeId master) {
        return state.runIdOf(master)
                .flatMap(noted -> infoWithoutAof(gateway, now, master)
                        .map(info -> info.text("run_id")
                                .map(runId -> !runId.equals(noted))
                                // a silent master without slots has a successor
                                .orElse(!now.slotsOf(master).isEmpty())))
                .orElse(false);
    }

    private boolean hasRestarted(Optional<String> notedRunId, InfoReply info) {
        if (notedRunId.isPresent()) {
            return info.showsLossyRestart(notedRunId.get());
        }
        // older journals have no run ids
        long elapsedMillis = System.currentTimeMillis() - startedMillis;
        return info.number("uptime_in_seconds").stream()
                .anyMatch(seconds -> seconds * 1_000 + UPTIME_ERROR_MILLIS < elapsedMillis);
    }

    /** Empty for a master whose AOF has brought keys back. Has no fields if INFO fails. */
    private static Optional<InfoReply> infoWithoutAof(ClusterGateway gateway, ClusterTopology now, NodeId master) {
        return now.node(master)
                .filter(node -> node.isMaster() && node.isUsable())
                .map(node -> InfoReply.of(gateway.ask(node.address(), NodeCommand.of("INFO"))))
                .filter(info -> !info.hasKeysInAof());
    }

    /** Whether a replica has replaced a target before it was known to have the moved keys. */
    private static boolean isReplacedTarget(OperationState state, ClusterTopology now, NodeId master) {
        return state.hasOpenCheck()
                && state.operation().plan().moves().stream()
                        .anyMatch(move -> move.target().equals(master))
                && Successor.of(master, state.operation().before(), now)
                        .filter(successor -> !successor.id().equals(master))
                        .isPresent();
    }

    /** All sources and targets, each with the number of its first move. */
    private static Map<NodeId, Integer> firstMoves(OperationState state) {
        Map<NodeId, Integer> masters = new TreeMap<>();
        for (OperationStep step : state.operation().steps()) {
            step.move().ifPresent(move -> {
                masters.putIfAbsent(move.source(), step.number());
                masters.putIfAbsent(move.target(), step.number());
            });
        }
        return masters;
    }
}
