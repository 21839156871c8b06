package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SoleSurvivor;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Checks during an operation that the servers still have the roles that its plan expects. A master can die or be replaced while the plan waits.
 * Its next steps would then stop the new master, make it copy the old one, or empty the last replica.
 */
final class PlannedRoles {
    private static final List<NodeCommand> QUESTIONS = List.of(StepIo.INFO, NodeCommand.of("INFO", "commandstats"));
    /** After a planned failover, the old master may need a moment to step down. */
    private static final Duration STEP_DOWN_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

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
                deadline.retry(Reason.of(Drift.ROLE_CHANGED, node));
            }
        }
    }

    /**
     * @param topology lists the server of the step with its shard. In a cluster that is its own view, because other nodes may have forgotten it
     * @throws RefusedException if the step would destroy the last copy of keys
     */
    void requireOtherCopy(PlanStep step, ClusterTopology topology) {
        new SoleSurvivor(context.plan(), topology, this::stateOf).requireUnharmed(step);
    }

    /** @throws RefusedException if the node to forget answers, and owns slots or has the last copy of keys */
    void requireDispensable(PlanStep.Forget step) {
        for (NodeView view : ServerQuery.views(ask(step.node(), List.of(ServerQuery.VIEW)))) {
            requireNoMaster(List.of(step.node()));
            requireOtherCopy(step, view.topology());
        }
    }

    /** Whether the shard of this server has keys to serve, and no other server that answers as its master. */
    boolean isLastResort(NodeId node) {
        ClusterTopology before = context.before();
        return before.node(firstMaster(node)).filter(before::isServing).isPresent()
                && othersOfShard(node).stream()
                        .flatMap(other -> ask(other, List.of(StepIo.INFO)).getFirst().text().stream())
                        .noneMatch(info -> NodeInfo.parse(info).master());
    }

    private Optional<ServerState> stateOf(NodeId node) {
        return Optional.of(node)
                .filter(context.routes()::knows)
                .flatMap(known -> ServerState.ofInfo(io.ask(known, StepIo.INFO)));
    }

    private boolean isServing(NodeId node) {
        if (context.isCluster()) {
            return ServerQuery.views(ask(node, List.of(ServerQuery.VIEW))).stream()
                    .anyMatch(view -> !view.topology().slotsOf(node).isEmpty());
        }
        return hasTakenOver(
                node, context.notes().stream().anyMatch(note -> note.node().equals(node)));
    }

    /** @param mayHaveRestarted a restart alone makes a master of a server whose file names none */
    private boolean hasTakenOver(NodeId node, boolean mayHaveRestarted) {
        List<NodeReply> replies = ask(node, QUESTIONS);
        return replies.getFirst()
                        .text()
                        .map(NodeInfo::parse)
                        .filter(NodeInfo::master)
                        .isPresent()
                && (!mayHaveRestarted || hasReceivedRole(replies.getLast()));
    }

    /**
     * Checks a shard outside a cluster before a server that was handed over follows its master again. If that may lose writes, it waits for the user's consent.
     * Does nothing for other servers.
     *
     * @throws RefusedException if the master is silent, a replica or has lost all keys, or if another server has taken over
     */
    void requireSafe(PlanStep.Replicate step) {
        List<NodeId> handedOver = handedOverWith(step.node());
        if (handedOver.isEmpty()) {
            return;
        }
        while (mayLoseWrites(step, handedOver) && !(io.progress().waitsForPerson && io.takeProceed())) {
            io.askPerson(Optional.of(Reason.of(StepObstacle.OWN_WRITES, step.node(), step.master())));
            io.sleep(POLL_INTERVAL);
        }
        io.askPerson(Optional.empty());
    }

    private boolean mayLoseWrites(PlanStep.Replicate step, List<NodeId> handedOver) {
        // ask the master first: while it hangs, another server can take over
        NodeInfo master = NodeInfo.of(awaitInfo(step.master()));
        if (!master.master()) {
            throw new RefusedException(Drift.ROLE_CHANGED, step.master());
        }
        for (NodeId other : othersOfShard(step.master())) {
            if (hasTakenOver(other, handedOver.contains(other))) {
                throw new RefusedException(Drift.ROLE_CHANGED, other);
            }
        }
        InfoReply info = awaitInfo(step.node());
        // the server may have copied the empty master by itself
        boolean hadKeys = context.notes().stream().anyMatch(note -> note.node().equals(step.node()) && note.keys() > 0);
        if (master.keys() == 0 && (hadKeys || NodeInfo.of(info).keys() > 0)) {
            throw new RefusedException(Drift.EMPTIED_SINCE, step.master());
        }
        return mayHaveOwnWrites(info, master);
    }

    /** Whether a server is a master with more keys than the planned one, with changes since its start, or with the data of another history. */
    private static boolean mayHaveOwnWrites(InfoReply info, NodeInfo master) {
        NodeInfo server = NodeInfo.of(info);
        // the replay of an append-only file counts as changes
        boolean hasChanges = info.number("aof_enabled").orElse(1) == 0
                && info.number("rdb_changes_since_last_save").orElse(0) > 0;
        // since Redis 7.0, the second id is that of the snapshot that the server has loaded
        boolean hasOtherHistory =
                server.histories().size() > 1 && Collections.disjoint(server.histories(), master.histories());
        return server.master() && server.keys() > 0 && (server.keys() > master.keys() || hasChanges || hasOtherHistory);
    }

    private InfoReply awaitInfo(NodeId node) {
        Deadline deadline = io.deadline(ANSWER_TIMEOUT);
        while (true) {
            NodeReply reply = io.ask(node, StepIo.INFO);
            Optional<Reason> absence = AwaitReturnStep.notLoaded(node, reply);
            if (absence.isEmpty()) {
                return InfoReply.of(reply);
            }
            deadline.retry(absence.get());
        }
    }

    private List<NodeId> handedOverWith(NodeId node) {
        return context.plan().steps().stream()
                .flatMap(step ->
                        step instanceof PlanStep.Restart work && work.nodes().contains(node)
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
        return context.before().topMaster(node);
    }

    private List<NodeReply> ask(NodeId node, List<NodeCommand> commands) {
        return io.askWithTimeout(io.questions(node, commands));
    }

    /** Whether a Sentinel or a person has set the server's role since its start. */
    private static boolean hasReceivedRole(NodeReply commandStatistics) {
        InfoReply calls = InfoReply.of(commandStatistics);
        return Stream.of("cmdstat_slaveof", "cmdstat_replicaof")
                .anyMatch(command -> calls.part(command, "calls").orElse(0) > 0);
    }
}
