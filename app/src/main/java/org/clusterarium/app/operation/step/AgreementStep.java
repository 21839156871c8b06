package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.clusterarium.app.operation.ServerQuery;
import org.clusterarium.app.operation.SlotCommands;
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
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * {@link PlanStep.AwaitAgreement}: asks all nodes again and again until those that answer are all members, name the same owners of all slots, and
 * serve. Newcomers that were never in a cluster are introduced to nodes that have not heard of them, because gossip alone takes seconds. Others meet their
 * contact again and again and leave the rest to gossip: after CLUSTER FORGET, nodes that are told to meet from both sides accept each other for a moment.
 */
final class AgreementStep extends NodeStep {
    /** The bus usually needs a few milliseconds. */
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SILENCE_SECONDS = 10;

    /** Longer than the minute in which a node refuses one that it was told to forget. */
    static final long PATIENCE_SECONDS = 90;

    /** After so long no message of the bus can still be on its way. */
    private static final long LOST_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private static final long INTRODUCE_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A node that takes longer to be accepted was refused. */
    private static final long REFUSAL_SECONDS = 3;
    /**
     * Nodes that refuse another accept it for a moment when it meets them, up to three seconds on a busy machine. Then a PING of another node that refuses it
     * tells them again (seen on Valkey 9.1 and redis 7.0). PINGs come at least every half node timeout, 7.5 s by default.
     */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** At once; in large clusters gossip does the rest. */
    private static final int MOST_INTRODUCTIONS = 64;

    static final NodeCommand STATE = NodeCommand.of("CLUSTER", "INFO");

    private final List<NodeId> nodes;
    private final List<NodeId> departed;
    private final Set<NodeId> fresh;

    /** Who has the moved slots when all is done. */
    private final Map<NodeId, SlotSet> owners = new TreeMap<>();

    /** The contact of each node: of a newcomer a member, of a member a node that it does not know any more. */
    private final Map<NodeId, NodeId> contacts = new TreeMap<>();

    /** Dead nodes whose slots may stay without a living owner. */
    private final List<NodeId> givenUp;

    private final long began = context().time().nanoTime();
    private long pauseNanos = FIRST_PAUSE_NANOS;
    private long introducedNanos = began - INTRODUCE_AGAIN_NANOS;
    /** Whether a newcomer that gets slots may have been removed before. */
    private final boolean mayBeRefused;

    private long refusedNanos;
    private Optional<Reason> missing = Optional.empty();

    /** Waits for what the whole plan brings about. */
    AgreementStep(StepContext context) {
        super(context);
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
        refusedNanos = mayBeRefused ? began : began - LASTING_NANOS;
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.viewOfAll();
    }

    @Override
    public void begin() {
        List<Question> questions = Stream.of(VIEW, STATE)
                .flatMap(command -> nodes.stream().map(node -> new Question(addressOf(node), command)))
                .toList();
        askPatiently(
                questions,
                replies -> heard(replies.subList(0, nodes.size()), replies.subList(nodes.size(), 2 * nodes.size())));
    }

    private void heard(List<NodeReply> told, List<NodeReply> states) {
        List<NodeView> views =
                ServerQuery.views(told).stream().map(this::withoutGivenUp).toList();
        Agreement agreement = Agreement.of(views, expected(views), departed);
        Optional<Reason> found = agreement.missing().or(() -> notServing(views, states));
        missing = found.or(() -> missing);
        if (!agreement.strangers().isEmpty() && (mayBeRefused || seconds() >= REFUSAL_SECONDS)) {
            refusedNanos = context().time().nanoTime();
        }
        if (found.isEmpty() && context().time().nanoTime() - refusedNanos < LASTING_NANOS) {
            later(this::begin);
        } else if (found.isEmpty()) {
            // accepted for good: the wait after the moves need not make sure of it again
            fresh.addAll(contacts.keySet());
            askAll(correctionsOfReplicas(views), replies -> complete());
        } else if (agreement.isHopeless()) {
            fail(found.get());
        } else {
            forgetAgain(views);
            introduce(agreement.strangers());
            if (context().time().nanoTime() - began > LOST_NANOS) {
                tellAgain(views);
            }
            laterWithin(PATIENCE_SECONDS, pauseNanos, this::begin, found.get());
            pauseNanos = Math.min(LONGEST_PAUSE_NANOS, 2 * pauseNanos);
        }
    }

    /** The plan has succeeded even if a server refuses these. Then the check names the replica. */
    private List<Question> correctionsOfReplicas(List<NodeView> views) {
        return PlanStep.Replicate.ofSubReplicas(MergedView.of(views)).stream()
                .filter(repair -> !departed.contains(repair.master()))
                .filter(repair ->
                        views.stream().anyMatch(view -> view.observer().equals(repair.node())))
                .map(repair -> new Question(addressOf(repair.node()), ReplicateStep.command(repair.master())))
                .toList();
    }

    private NodeView withoutGivenUp(NodeView view) {
        List<ClusterNode> others = view.topology().nodes().stream()
                .filter(node -> node.has(NodeFlag.MYSELF) || !givenUp.contains(node.id()))
                .toList();
        return new NodeView(view.observer(), view.topology().with(others));
    }

    /** A node that we cannot reach is no obstacle after a while, unless it may refuse a newcomer without our noticing. */
    private List<NodeId> expected(List<NodeView> views) {
        if (!contacts.isEmpty() || seconds() < SILENCE_SECONDS) {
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
                    .forEach(view -> context().gateway().send(addressOf(view.observer()), ForgetStep.command(node)));
        }
    }

    private void introduce(List<Membership.Gap> strangers) {
        long now = context().time().nanoTime();
        if (now - introducedNanos < INTRODUCE_AGAIN_NANOS) {
            return;
        }
        introducedNanos = now;
        strangers.stream()
                .flatMap(gap -> gap.with().stream()
                        .filter(nodes::contains)
                        .flatMap(other -> meeting(gap.node(), other).stream()))
                .limit(MOST_INTRODUCTIONS)
                .forEach(meeting -> context().gateway().send(meeting.node(), meeting.command()));
    }

    /** In the direction of the plan: a repair lets members meet the stranger. */
    private Optional<Question> meeting(NodeId stranger, NodeId other) {
        if (fresh.contains(stranger) || other.equals(contacts.get(stranger))) {
            return Optional.of(new Question(addressOf(stranger), MeetStep.command(addressOf(other))));
        }
        return stranger.equals(contacts.get(other))
                ? Optional.of(new Question(addressOf(other), MeetStep.command(addressOf(stranger))))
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
                context().gateway().sendAll(addressOf(master.id()), commands);
            }
        }
    }

    @Override
    public Optional<Reason> awaited() {
        boolean isSoon = isFinished() || seconds() == 0;
        return missing.filter(why -> !isSoon)
                .filter(why -> why.what() != PlanObstacle.NOT_ACCEPTED || seconds() >= REFUSAL_SECONDS)
                .map(why -> Agreement.inTime(why, seconds()));
    }
}
