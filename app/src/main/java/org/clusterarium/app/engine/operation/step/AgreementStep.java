package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.SlotCommands;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Agreement;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * {@link PlanStep.AwaitAgreement}: asks all nodes again and again until those that answer are all members, name the same owners of all slots, and
 * serve. Newcomers that were never in a cluster are introduced to nodes that have not heard of them, because gossip alone takes seconds. Others meet their
 * contact again and again and leave the rest to gossip: after CLUSTER FORGET, nodes that are told to meet from both sides accept each other for a moment.
 */
final class AgreementStep implements Step {
    /** The bus usually needs a few milliseconds. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(5);

    private static final long SILENCE_SECONDS = 10;

    /** Longer than the minute in which a node refuses one that it was told to forget. */
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** After so long no message of the bus can still be on its way. */
    private static final long LOST_MILLIS = 300;

    private static final long INTRODUCE_AGAIN_MILLIS = 1_000;

    /** A node that takes longer to be accepted was refused. */
    private static final long REFUSAL_SECONDS = 3;

    /**
     * Nodes that refuse another accept it for a moment when it meets them, up to three seconds on a busy machine. Then a PING of another node that refuses it
     * tells them again (seen on Valkey 9.1 and redis 7.0). PINGs come at least every half node timeout, 7.5 s by default.
     */
    private static final Duration LASTING = Duration.ofSeconds(10);

    /** At once; in large clusters gossip does the rest. */
    private static final int MAX_INTRODUCTIONS = 64;

    static final NodeCommand STATE = NodeCommand.of("CLUSTER", "INFO");

    private final StepContext context;
    private final List<NodeId> nodes;
    private final List<NodeId> departed;
    private final Set<NodeId> fresh;

    /** Who has the moved slots when all is done. */
    private final Map<NodeId, SlotSet> owners = new TreeMap<>();

    /** The contact of each node: of a newcomer a member, of a member a node that it does not know any more. */
    private final Map<NodeId, NodeId> contacts = new TreeMap<>();

    /** Dead nodes whose slots may stay without a living owner. */
    private final List<NodeId> givenUp;

    /** Whether a newcomer that gets slots may have been removed before. */
    private final boolean mayBeRefused;

    /** When the nodes were last introduced to each other, since the step began. */
    private long introducedMillis = -INTRODUCE_AGAIN_MILLIS;

    private Optional<Reason> lastMissing = Optional.empty();

    /** Waits for what the whole plan brings about. */
    AgreementStep(StepContext context) {
        this.context = context;
        departed = context.departed();
        nodes = context.routes().nodesBut(departed);
        fresh = context.fresh;
        for (PlanStep step : context.plan().steps()) {
            if (step instanceof PlanStep.Meet meet) {
                contacts.put(meet.node(), meet.other());
            } else if (step instanceof PlanStep.MoveSlots(var move)) {
                owners.replaceAll((node, slots) -> slots.minus(move.slots()));
                owners.merge(move.target(), move.slots(), SlotSet::plus);
            }
        }
        // a repair mends what it can, and has told before which nodes it leaves as they are
        boolean givesUp = context.plan().kind() == PlanKind.FIX || contacts.isEmpty() && owners.isEmpty();
        // removed nodes are looked for, dead or not
        givenUp = context.routes().dead().stream()
                .filter(node -> givesUp && !departed.contains(node))
                .toList();
        mayBeRefused = !owners.isEmpty() && !fresh.containsAll(contacts.keySet());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.viewOfAll();
    }

    @Override
    public void run(StepIo io) {
        Deadline deadline = io.deadline(TIMEOUT);
        Deadline lasting = io.deadline(mayBeRefused ? LASTING : Duration.ZERO);
        Duration pause = FIRST_PAUSE;
        while (true) {
            Poll poll = poll(io);
            if (!poll.agreement().strangers().isEmpty()
                    && (mayBeRefused || io.elapsed().toSeconds() >= REFUSAL_SECONDS)) {
                lasting = io.deadline(LASTING);
            }
            if (poll.missing().isEmpty() && lasting.isOver()) {
                // accepted for good: the wait after the moves need not make sure of it again
                fresh.addAll(contacts.keySet());
                io.askAll(correctionsOfReplicas(poll.views()));
                return;
            } else if (poll.missing().isEmpty()) {
                io.sleep(StepIo.POLL_INTERVAL);
            } else if (poll.agreement().isHopeless()) {
                throw new RefusedException(poll.missing().get());
            } else {
                help(poll, io.elapsed().toMillis());
                deadline.retry(pause, poll.missing().get());
                pause = Collections.min(List.of(StepIo.POLL_INTERVAL, pause.multipliedBy(2)));
            }
        }
    }

    /** @param missing why the nodes do not agree or serve yet; empty if they do */
    private record Poll(List<NodeView> views, Agreement agreement, Optional<Reason> missing) {}

    private Poll poll(StepIo io) {
        List<NodeReply> replies = io.askWithTimeout(Stream.of(ServerQuery.VIEW, STATE)
                .flatMap(command -> nodes.stream().map(node -> new Question(context.addressOf(node), command)))
                .toList());
        long seconds = io.elapsed().toSeconds();
        List<NodeView> views = ServerQuery.views(replies.subList(0, nodes.size())).stream()
                .map(this::withoutGivenUp)
                .toList();
        Agreement agreement = Agreement.of(views, expected(views, seconds), departed);
        Optional<Reason> missing =
                agreement.missing().or(() -> notServing(views, replies.subList(nodes.size(), replies.size())));
        lastMissing = missing.or(() -> lastMissing);
        io.progress().awaited = lastMissing
                .filter(reason -> seconds >= (reason.what() == PlanObstacle.NOT_ACCEPTED ? REFUSAL_SECONDS : 1))
                .map(reason -> Agreement.inTime(reason, seconds));
        return new Poll(views, agreement, missing);
    }

    /** Sends what speeds the agreement up, and waits for no reply. */
    private void help(Poll poll, long elapsedMillis) {
        forgetAgain(poll.views());
        if (elapsedMillis - introducedMillis >= INTRODUCE_AGAIN_MILLIS) {
            introducedMillis = elapsedMillis;
            introduce(poll.agreement().strangers());
        }
        if (elapsedMillis > LOST_MILLIS) {
            tellAgain(poll.views());
        }
    }

    /** The plan has succeeded even if a server refuses these. Then the check names the replica. */
    private List<Question> correctionsOfReplicas(List<NodeView> views) {
        return PlanStep.Replicate.ofSubReplicas(MergedView.of(views)).stream()
                .filter(repair -> !departed.contains(repair.master()))
                .filter(repair ->
                        views.stream().anyMatch(view -> view.observer().equals(repair.node())))
                .map(repair -> new Question(context.addressOf(repair.node()), ReplicateStep.command(repair.master())))
                .toList();
    }

    private NodeView withoutGivenUp(NodeView view) {
        List<ClusterNode> others = view.topology().nodes().stream()
                .filter(node -> node.has(NodeFlag.MYSELF) || !givenUp.contains(node.id()))
                .toList();
        return new NodeView(view.observer(), view.topology().with(others));
    }

    /** A node that we cannot reach is no obstacle after a while, unless it may refuse a newcomer without our noticing. */
    private List<NodeId> expected(List<NodeView> views, long seconds) {
        if (!contacts.isEmpty() || seconds < SILENCE_SECONDS) {
            return nodes;
        }
        return views.stream().map(NodeView::observer).toList();
    }

    /** A node that has just joined refuses commands for a moment, though all slots have owners. */
    private Optional<Reason> notServing(List<NodeView> views, List<NodeReply> states) {
        if (!MergedView.of(views).coveredSlots().equals(SlotSet.ALL)) {
            return Optional.empty();
        }
        for (int i = 0; i < states.size(); i++) {
            if (states.get(i)
                    .text()
                    .filter(text -> !ClusterInfo.parse(text).ok())
                    .isPresent()) {
                return Optional.of(Reason.of(PlanObstacle.SERVES_NOT_YET, nodes.get(i)));
            }
        }
        return Optional.empty();
    }

    /** A node that had forgotten it more than a minute before the others learns of it from them again. */
    private void forgetAgain(List<NodeView> views) {
        for (NodeId node : departed) {
            views.stream()
                    .filter(view -> !view.observer().equals(node) && Membership.isListed(view.topology(), node))
                    .forEach(view ->
                            context.gateway().send(context.addressOf(view.observer()), ForgetStep.command(node)));
        }
    }

    private void introduce(List<Membership.Gap> strangers) {
        strangers.stream()
                .flatMap(gap -> gap.with().stream()
                        .filter(nodes::contains)
                        .flatMap(other -> meeting(gap.node(), other).stream()))
                .limit(MAX_INTRODUCTIONS)
                .forEach(meeting -> context.gateway().send(meeting.node(), meeting.command()));
    }

    /** In the direction of the plan: a repair lets members meet the stranger. */
    private Optional<Question> meeting(NodeId stranger, NodeId other) {
        if (fresh.contains(stranger) || other.equals(contacts.get(stranger))) {
            return Optional.of(new Question(context.addressOf(stranger), MeetStep.command(context.addressOf(other))));
        }
        return stranger.equals(contacts.get(other))
                ? Optional.of(new Question(context.addressOf(other), MeetStep.command(context.addressOf(stranger))))
                : Optional.empty();
    }

    /**
     * Slots that went to and fro within milliseconds may have no owner: the last one has let them go, and the next one believed an old message of
     * his that came late ({@code cluster.c}, clusterUpdateSlotsConfigWith). They are unclaimed, so the next one is told again.
     */
    private void tellAgain(List<NodeView> views) {
        List<ClusterNode> masters = views.stream()
                .flatMap(view -> view.topology().myself().stream())
                .filter(ClusterNode::isMaster)
                .toList();
        if (views.size() < nodes.size()) {
            return;
        }
        SlotSet claimed = masters.stream().map(ClusterNode::slots).reduce(SlotSet.EMPTY, SlotSet::plus);
        for (ClusterNode master : masters) {
            SlotSet lost = owners.getOrDefault(master.id(), SlotSet.EMPTY).minus(claimed);
            if (!lost.isEmpty()) {
                List<NodeCommand> commands =
                        SlotCommands.setSlots(lost, "NODE", master.id().value());
                context.gateway().sendAll(context.addressOf(master.id()), commands);
            }
        }
    }
}
