package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/**
 * Checks during a maintenance that the servers still have the roles that its plan expects. The plan waits for a person, and a failover can happen meanwhile.
 * Its next steps would then hand a master over, or make the new master copy the old one.
 */
final class PlannedRoles {
    private static final List<NodeCommand> QUESTIONS = List.of(StepIo.INFO, NodeCommand.of("INFO", "commandstats"));
    /** After a planned failover, the old master may need a moment to step down. */
    private static final Duration STEP_DOWN_TIMEOUT = Duration.ofSeconds(5);

    private final StepIo io;
    private final StepContext context;

    PlannedRoles(StepIo io) {
        this.io = io;
        context = io.context();
    }

    /** @throws RefusedException if one of these servers answers as a master; in a cluster, as one with slots */
    void requireNoMaster(List<NodeId> nodes) {
        Deadline deadline = io.deadline(STEP_DOWN_TIMEOUT);
        for (NodeId node : nodes) {
            while (isServing(node)) {
                deadline.retry(Reason.of(PlanObstacle.ROLE_CHANGED, node));
            }
        }
    }

    private boolean isServing(NodeId node) {
        List<NodeReply> replies = ask(node, List.of(context.isCluster() ? ServerQuery.VIEW : StepIo.INFO));
        return context.isCluster()
                ? ServerQuery.views(replies).stream()
                        .anyMatch(view -> !view.topology().slotsOf(node).isEmpty())
                : isMaster(replies);
    }

    /**
     * Checks a shard outside a cluster before a server that was handed over follows its master again. Does nothing for other servers.
     *
     * @throws RefusedException if the master is silent, a replica or has lost all keys, or if another server has taken over
     */
    void requireOnlyMaster(PlanStep.Replicate step) {
        List<NodeId> handedOver = handedOverWith(step.node());
        if (handedOver.isEmpty()) {
            return;
        }
        for (NodeId other : othersOfShard(step.master())) {
            List<NodeReply> replies = ask(other, QUESTIONS);
            // a restart alone makes a master of a server whose file names none
            boolean isByRestart = handedOver.contains(other) && !hasReceivedRole(replies.getLast());
            if (isMaster(replies) && !isByRestart) {
                throw new RefusedException(PlanObstacle.ROLE_CHANGED, other);
            }
        }
        requireMaster(step.master(), step.node());
    }

    private void requireMaster(NodeId master, NodeId follower) {
        List<NodeReply> replies = io.ask(master, List.of(StepIo.INFO));
        if (replies.getFirst().text().isEmpty()) {
            throw new RefusedException(PlanObstacle.GIVES_NO_ANSWER, master, Reason.fromReply(replies.getFirst()));
        }
        if (!isMaster(replies)) {
            throw new RefusedException(PlanObstacle.ROLE_CHANGED, master);
        }
        if (keys(replies) == 0 && keys(io.ask(follower, List.of(StepIo.INFO))) > 0) {
            throw new RefusedException(PlanObstacle.EMPTIED_SINCE, master);
        }
    }

    private static long keys(List<NodeReply> replies) {
        return NodeInfo.of(InfoReply.of(replies.getFirst())).keys();
    }

    private List<NodeId> handedOverWith(NodeId node) {
        return context.plan().steps().stream()
                .flatMap(step ->
                        step instanceof PlanStep.HandOver work && work.nodes().contains(node)
                                ? work.nodes().stream()
                                : Stream.empty())
                .toList();
    }

    private List<NodeId> othersOfShard(NodeId member) {
        return context.before().nodes().stream()
                .map(ClusterNode::id)
                .filter(other -> !other.equals(member) && firstMaster(other).equals(firstMaster(member)))
                .toList();
    }

    /** The master of a server's shard when the operation began. */
    private NodeId firstMaster(NodeId node) {
        return context.before().mastersAbove(node).reduce(node, (below, above) -> above);
    }

    private List<NodeReply> ask(NodeId node, List<NodeCommand> commands) {
        return io.askWithTimeout(io.questions(node, commands));
    }

    private static boolean isMaster(List<NodeReply> replies) {
        return replies.getFirst()
                .text()
                .map(NodeInfo::parse)
                .filter(NodeInfo::master)
                .isPresent();
    }

    /** Whether a Sentinel or a person has set the server's role since its start. */
    private static boolean hasReceivedRole(NodeReply commandStatistics) {
        InfoReply calls = InfoReply.of(commandStatistics);
        return Stream.of("cmdstat_slaveof", "cmdstat_replicaof")
                .anyMatch(command -> calls.part(command, "calls").orElse(0) > 0);
    }
}
