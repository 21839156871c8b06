package org.clusterarium.app.engine.operation.step;

import static org.clusterarium.app.engine.operation.verify.RefusedCommands.hasEnded;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.RolePin;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** A {@link VerifiedMoveStep} that holds a {@link RolePin} if it takes the last slots of its source. A node that hides the option stays unpinned. */
final class DrainingMoveStep implements Step {
    /** A receiver tells all nodes of its new slots at once. A node that has not heard of them in this time keeps its pin. */
    private static final Duration GOSSIP_TIMEOUT = Duration.ofSeconds(10);

    private final StepContext context;
    private final SlotMove move;
    private final Step verifiedMove;
    private final List<NodeId> pinned = new ArrayList<>();
    private final List<NodeId> silent = new ArrayList<>();

    /** The state shared by all moves of one master. */
    static final class Master {
        /** Each completes when a move from this master has ended. */
        private final List<CompletableFuture<Void>> departures = new ArrayList<>();

        /** Its slots after all moves that have begun. */
        private SlotSet slots;

        Master(SlotSet slots) {
            this.slots = slots;
        }
    }

    DrainingMoveStep(StepContext context, PlanStep.MoveSlots step) {
        this.context = context;
        move = step.move();
        verifiedMove = new VerifiedMoveStep(context, step);
    }

    @Override
    public void needs(RequiredRights rights) {
        verifiedMove.needs(rights);
        if (context.plan().drains(move.source(), context.now())) {
            for (NodeId node : shard()) {
                if (TemporarySetting.shows(rights.ask(setting(node)), "yes")) {
                    rights.at(node, "config|set", "cluster|nodes");
                }
            }
        }
    }

    @Override
    public void run(StepIo io) {
        Master source = context.master(move.source());
        Master target = context.master(move.target());
        source.slots = source.slots.minus(move.slots());
        target.slots = target.slots.plus(move.slots());
        CompletableFuture<Void> ended = new CompletableFuture<>();
        source.departures.add(ended);
        context.hangs.watch(context, move, ended);
        StallWatch.start(io, move, ended);
        boolean drains = source.slots.isEmpty();

        try {
            if (drains) {
                pinAll(io);
            }
            verifiedMove.run(io);
            silent.forEach(node -> io.progress().doubt(Leftover.NOT_PINNED, node));
        } finally {
            ended.complete(null);
            if (drains) {
                // a move that began earlier may end later
                io.awaitAll(List.copyOf(source.departures));
                checkRolesAndRelease(io);
            }
        }
    }

    private List<NodeId> shard() {
        return Stream.concat(Stream.of(move.source()), context.replicasOf(move.source()).stream())
                .toList();
    }

    private static TemporarySetting setting(NodeId node) {
        return new TemporarySetting(node, RolePin.SETTING);
    }

    private void pinAll(StepIo io) {
        shard().forEach(node -> pin(io, node));
        context.now().replicasOf(move.source()).stream()
                .filter(replica -> !replica.isUsable())
                .map(ClusterNode::id)
                .forEach(silent::add);
    }

    private void pin(StepIo io, NodeId node) {
        NodeReply reply = io.ask(node, setting(node).question());
        if (!reply.answered() && node.equals(move.source())) {
            throw new RefusedException(StepObstacle.GIVES_NO_ANSWER, node, Reason.fromReply(reply));
        } else if (!reply.answered()) {
            silent.add(node);
        } else if (TemporarySetting.shows(reply, "yes")) {
            io.journal(new OperationEvent.Pinned(node, true));
            pinned.add(node);
            setting(node).set(io, "no");
        }
    }

    /** A node follows the receiver at the moment when it learns that the last slot has gone. So its pin must last until then. */
    private void checkRolesAndRelease(StepIo io) {
        boolean isDrained = showsDrained(view(io, move.source())) || showsDrained(view(io, move.target()));
        Deadline deadline = io.deadline(GOSSIP_TIMEOUT);
        for (NodeId node : shard()) {
            NodeReply view = isDrained ? awaitDrained(io, node, deadline) : view(io, node);
            if (isDrained && showsOtherShard(view) && !getsAnotherRole(node)) {
                io.progress().doubt(Leftover.FOLLOWS_RECEIVER, node);
            }
            boolean isSafe = isDrained ? showsDrained(view) : view.answered();
            if (pinned.contains(node) && (hasEnded(view) || isSafe && release(io, node))) {
                io.journal(new OperationEvent.Pinned(node, false));
            }
        }
    }

    /** Returns the last view of a node. One that gives none is only waited for if it has a pin to release. */
    private NodeReply awaitDrained(StepIo io, NodeId node, Deadline deadline) {
        while (true) {
            NodeReply view = view(io, node);
            boolean isWorthWaiting = pinned.contains(node) ? !hasEnded(view) : view.isOk();
            if (showsDrained(view) || !isWorthWaiting || deadline.isOver()) {
                return view;
            }
            io.sleepThroughStop(io.shortPause());
        }
    }

    private boolean showsOtherShard(NodeReply view) {
        return ServerQuery.views(List.of(view)).stream()
                .flatMap(seen -> seen.topology().myself().flatMap(ClusterNode::masterId).stream())
                .anyMatch(master -> !shard().contains(master));
    }

    /** Whether the plan removes a node or gives it a master. Those steps check its role themselves. */
    private boolean getsAnotherRole(NodeId node) {
        return context.plan().steps().stream()
                .anyMatch(step ->
                        step instanceof PlanStep.Forget forget && forget.node().equals(node)
                                || step instanceof PlanStep.Replicate replicate
                                        && replicate.node().equals(node));
    }

    /** Returns whether it has worked. A failure must not hide the result of the move; the journal keeps the pin, and the user is told. */
    private static boolean release(StepIo io, NodeId node) {
        try {
            setting(node).set(io, "yes");
            return true;
        } catch (RefusedException refused) {
            return false;
        }
    }

    private static NodeReply view(StepIo io, NodeId node) {
        return io.askWithTimeout(io.questions(node, List.of(ServerQuery.VIEW))).getFirst();
    }

    private boolean showsDrained(NodeReply view) {
        return ServerQuery.views(List.of(view)).stream()
                .anyMatch(seen -> seen.topology().slotsOf(move.source()).isEmpty());
    }
}
