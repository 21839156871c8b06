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
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Finds the masters of moves that may have lost keys during an operation: they have restarted empty or without an AOF, or a replica has replaced a target.
 * The checks of earlier attempts prove nothing about them. Nor did those checks count the keys of slots that were still open.
 */
public final class MasterRestarts {
    /** A server reports its uptime in whole seconds, by a clock that it caches. */
    private static final long UPTIME_ERROR_MILLIS = 1_200;

    private final ClusterGateway gateway;
    private final long startedMillis;

    /** @param startedMillis when the operation began, Unix time */
    public MasterRestarts(ClusterGateway gateway, long startedMillis) {
        this.gateway = gateway;
        this.startedMillis = startedMillis;
    }

    /** The events that note the processes of the masters which the journal does not know yet. */
    static List<OperationEvent.Identified> unnoted(OperationState state, ServerCapabilities capabilities) {
        return firstMoves(state).keySet().stream()
                .filter(master -> state.identityOf(master).isEmpty())
                .flatMap(master -> capabilities
                        .runId(master)
                        .map(runId -> new OperationEvent.Identified(master, runId, capabilities.replicationId(master)))
                        .stream())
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
            boolean hasRestarted = infoAfterRestart(state, now, master).isPresent();
            if (hasRestarted || withReplaced && isReplacedTarget(state, now, master)) {
                doubts.put(Reason.of(CheckResult.CHECK_TARGET_RESTARTED, master), step);
            }
        });
        return doubts;
    }

    /**
     * Refuses a rollback to a source that has restarted from an RDB file, or to a replica that has copied it since. Old copies of the moved keys would become visible again. Blocks.
     *
     * @throws RefusedException with the way out
     */
    public void requireNoOldCopies(OperationState state, ClusterTopology now) {
        for (NodeId source : state.operation().plan().moves().stream()
                .map(SlotMove::source)
                .distinct()
                .toList()) {
            if (infoAfterRestart(state, now, source)
                    .filter(info -> !info.startedEmpty())
                    .isPresent()) {
                Reason why = Reason.of(Leftover.UNDO_REVIVES, source);
                throw new RefusedException(
                        why.text()
                                + ", with cluster resume. Then run cluster fix, and move the slots back with a new plan.",
                        why);
            }
        }
    }

    /** Whether a master may have older keys than when its moves began, or fewer. One that hides its {@code run_id} may. Blocks. */
    static boolean mayHaveLostKeys(ClusterGateway gateway, OperationState state, ClusterTopology now, NodeId master) {
        return infoOfDivergedSuccessor(gateway, state, now, master).isPresent()
                || state.identityOf(master)
                        .flatMap(noted -> infoWithoutAof(gateway, now, master)
                                .map(info -> info.text("run_id")
                                        .map(runId -> !runId.equals(noted.runId()))
                                        // a silent master without slots has a successor
                                        .orElse(!now.slotsOf(master).isEmpty())))
                        .orElse(false);
    }

    /** The INFO of the node that has a master's keys now; empty unless a restart may have changed them. */
    private Optional<InfoReply> infoAfterRestart(OperationState state, ClusterTopology now, NodeId master) {
        return infoWithoutAof(gateway, now, master)
                .filter(info -> hasRestarted(state.identityOf(master), info))
                .or(() -> infoOfDivergedSuccessor(gateway, state, now, master));
    }

    /**
     * A restart gives a master a new replication id, which its replicas take over with the older data. A promoted replica keeps that id as its second one.
     * Two failovers in a row also lose the noted id, and then a restart cannot be ruled out. The successor's own AOF proves nothing, because a full sync replaces it.
     */
    private static Optional<InfoReply> infoOfDivergedSuccessor(
            ClusterGateway gateway, OperationState state, ClusterTopology now, NodeId master) {
        Optional<String> noted = state.identityOf(master).flatMap(OperationEvent.Identified::replicationId);
        return Successor.of(master, state.operation().before(), now)
                .filter(successor -> noted.isPresent() && !successor.id().equals(master))
                .map(successor -> info(gateway, successor))
                .filter(info -> !info.text("master_replid2").equals(noted));
    }

    private boolean hasRestarted(Optional<OperationEvent.Identified> noted, InfoReply info) {
        if (noted.isPresent()) {
            return info.showsLossyRestart(noted.get().runId());
        }
        // a journal has no run id if the master did not report one, or if it was converted from format 1
        long elapsedMillis = System.currentTimeMillis() - startedMillis;
        return info.number("uptime_in_seconds").stream()
                .anyMatch(seconds -> seconds * 1_000 + UPTIME_ERROR_MILLIS < elapsedMillis);
    }

    /** Empty for a master whose AOF has brought keys back. Has no fields if INFO fails. */
    private static Optional<InfoReply> infoWithoutAof(ClusterGateway gateway, ClusterTopology now, NodeId master) {
        return now.node(master)
                .filter(node -> node.isMaster() && node.isUsable())
                .map(node -> info(gateway, node))
                .filter(info -> !info.hasKeysInAof());
    }

    private static InfoReply info(ClusterGateway gateway, ClusterNode node) {
        return InfoReply.of(gateway.ask(node.address(), NodeCommand.of("INFO")));
    }

    /** Whether a replica has replaced a target before it was known to have the moved keys. */
    private static boolean isReplacedTarget(OperationState state, ClusterTopology now, NodeId master) {
        return state.result().hasOpenCheck()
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
