package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.verify.RefusedCommands;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Holds back the moves to a master while all its replicas lag. The source deletes each moved key, so a failover at the target would lose those that the
 * replicas lack. All moves to that master share one instance.
 */
final class LaggingReplicas {
    /** A replica that never catches up must not block the move for good. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final StepContext context;
    private final NodeId master;
    private boolean hasWaitedInVain;

    LaggingReplicas(StepContext context, NodeId master) {
        this.context = context;
        this.master = master;
    }

    /**
     * Waits until a replica has all that the master has now. Replicas that catch up leave {@link StepContext#behind}.
     *
     * @return false if the time is over, the step must stop, or the master has no living replica
     */
    boolean await(StepIo io) {
        Deadline deadline = io.deadline(TIMEOUT);
        InfoReply goal = InfoReply.of(ask(io, master, StepIo.INFO));
        try {
            while (!hasWaitedInVain
                    && !io.isStopping()
                    && goal.number("master_repl_offset").isPresent()) {
                Map<NodeId, InfoReply> living = livingReplicas(io);
                List<NodeId> inSync = living.entrySet().stream()
                        .filter(replica -> RefusedCommands.hasCaughtUp(replica.getValue(), goal))
                        .map(Map.Entry::getKey)
                        .toList();
                if (living.isEmpty() || !inSync.isEmpty()) {
                    inSync.forEach(context.behind::remove);
                    return !inSync.isEmpty();
                }
                hasWaitedInVain |= deadline.isOver();
                io.progress().awaited =
                        Optional.of(Reason.of(CheckResult.CHECK_REPLICA_BEHIND, Collections.min(living.keySet())));
                // a stop must not undo the step, because its slots have moved
                io.sleepThroughStop(StepIo.POLL_INTERVAL);
            }
            return false;
        } finally {
            io.progress().awaited = Optional.empty();
        }
    }

    /** The INFO of each replica that may still catch up. One that hangs has no fields, and counts until its master suspects it. */
    private Map<NodeId, InfoReply> livingReplicas(StepIo io) {
        Map<NodeId, InfoReply> living = new TreeMap<>();
        Optional<ClusterTopology> view =
                ask(io, master, ServerQuery.VIEW).text().map(ClusterNodesParser::parse);
        for (NodeId replica : context.replicasOf(master)) {
            if (view.filter(now -> now.follows(replica, master) && now.isUsable(replica))
                    .isPresent()) {
                NodeReply reply = ask(io, replica, StepIo.INFO);
                if (!RefusedCommands.hasEnded(reply)) {
                    living.put(replica, InfoReply.of(reply));
                }
            }
        }
        return living;
    }

    private NodeReply ask(StepIo io, NodeId node, NodeCommand command) {
        return io.askWithTimeout(List.of(new Question(context.addressOf(node), command)))
                .getFirst();
    }
}
