package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.SlotCommands;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Agreement;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * {@link PlanStep.AwaitAgreement}: polls all nodes until those that answer are all members, agree on the slot owners, and serve requests.
 * Brand-new nodes are introduced directly to nodes that do not know them, because gossip alone takes seconds.
 * Other nodes only repeat MEET with their contact: after CLUSTER FORGET, a MEET from both sides makes nodes accept each other for just a moment.
 */
final class AgreementStep implements Step {
    /** The bus usually needs a few milliseconds. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(5);

    private static final long SILENCE_SECONDS = 10;

    /** Longer than the one-minute ban after CLUSTER FORGET. */
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** After this time, a cluster bus message that has not arrived counts as lost. */
    private static final long LOST_MILLIS = 300;

    private static final long INTRODUCE_AGAIN_MILLIS = 1_000;

    /** A node that takes longer to be accepted was refused. */
    private static final long REFUSAL_SECONDS = 3;

    /**
     * How long the agreement must hold. After a MEET, nodes accept a banned node for a moment, up to three seconds on a busy machine.
     * Then a PING from another node renews the ban (seen on Valkey 9.1 and redis 7.0). PINGs come at least every half node timeout, 7.5 s by default.
     */
    private static final Duration STABLE_FOR = Duration.ofSeconds(10);

    /** At the pace of a class, a new node is not introduced for this long, so that the class sees gossip spread the news. */
    private static final Duration GOSSIP_TIME = Duration.ofSeconds(10);

    /** Maximum MEET commands per round; in large clusters gossip does the rest. */
    private static final int MAX_INTRODUCTIONS = 64;

    /** A poll grows with the square of the nodes, and must leave them time for their handshakes. */
    private static final int NODES_PER_POLL_INTERVAL = 20;

    static final NodeCommand STATE = NodeCommand.of("CLUSTER", "INFO");

    private final StepContext context;
    private final List<NodeId> nodes;
    private final List<NodeId> departed;
    private final Set<NodeId> fresh;

    /** The moved slots by their final owner. */
    private final Map<NodeId, SlotSet> owners = new TreeMap<>();

    /** The node that each node is told to MEET: a member for a new node, or a forgotten node for a member. */
    private final Map<NodeId, NodeId> contacts = new TreeMap<>();

    /** Dead nodes whose slots may stay without a living owner. */
    private final List<NodeId> ignoredDeadNodes;

    /** Whether a new node that gets slots may still be banned after an earlier removal. */
    private final boolean mayBeBanned;

    /** Whether this is a new cluster for which gossip is too slow. Its nodes were alone, so a late answer is no sign of a ban. */
    private final boolean isLargeCreate;

    /** When the nodes were last introduced to each other, since the step began. */
    private long introducedMillis = -INTRODUCE_AGAIN_MILLIS;

    private Optional<Reason> lastMissing = Optional.empty();

    /** Waits for what the whole plan brings about. */
    AgreementStep(StepContext context) {
        this.context = context;
        departed = context.departed();
        nodes = new ArrayList<>(context.routes().nodesExcept(departed));
        fresh = context.fresh;
        for (PlanStep step : context.plan().steps()) {
            if (step instanceof PlanStep.Meet meet) {
                contacts.put(meet.node(), meet.other());
            } else if (step instanceof PlanStep.MoveSlots(var move)) {
                owners.replaceAll((node, slots) -> slots.minus(move.slots()));
                owners.merge(move.target(), move.slots(), SlotSet::plus);
            }
        }
        // ignore dead nodes if no node joins and no slot moves, and in a repair, which has already reported them
        boolean ignoresDeadNodes = context.plan().kind() == PlanKind.FIX || contacts.isEmpty() && owners.isEmpty();
        // never ignore removed nodes: they must vanish from all views, dead or not
        ignoredDeadNodes = context.routes().dead().stream()
                .filter(node -> ignoresDeadNodes && !departed.contains(node))
                .collect(Collectors.toCollection(ArrayList::new));
        isLargeCreate = context.plan().kind() == PlanKind.CREATE && contacts.size() > Operation.SINGLE_MEETINGS;
        mayBeBanned = !owners.isEmpty() && !fresh.containsAll(contacts.keySet());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.viewOfAll();
    }

    @Override
    public void run(StepIo io) {
        Deadline deadline = io.deadline(TIMEOUT);
        if (context.plan().kind() == PlanKind.ADD_NODE
                && context.throttle().pace().equals(OperationPace.CLASSROOM)) {
            io.waitUntil(GOSSIP_TIME, () -> {
                boolean isKnown = poll(io).agreement().strangers().isEmpty();
                // a node that has not heard of it yet has not refused it
                io.progress().awaited = Optional.empty();
                return isKnown;
            });
        }

        Deadline stable = io.deadline(mayBeBanned ? STABLE_FOR : Duration.ZERO);
        Duration pause = FIRST_PAUSE;
        while (true) {
            Poll poll = poll(io);
            if (!poll.agreement().strangers().isEmpty()
                    && (mayBeBanned || !isLargeCreate && io.elapsed().toSeconds() >= REFUSAL_SECONDS)) {
                stable = io.deadline(STABLE_FOR);
            }
            // a small new cluster finds its members by itself, but would learn of their roles only with the next pings
            boolean wantsMesh = isLargeCreate
                    || context.plan().kind() == PlanKind.CREATE
                            && poll.missing().isEmpty();
            if (wantsMesh && !deadline.isOver() && !poll.agreement().isHopeless() && speedsUpMesh(poll, io)) {
                io.sleep(StepIo.POLL_INTERVAL.multipliedBy(1 + nodes.size() / NODES_PER_POLL_INTERVAL), poll.missing());
            } else if (poll.missing().isEmpty() && stable.isOver()) {
                // mark the new nodes as not banned, so that the agreement after the moves does not wait for a ban again
                fresh.addAll(contacts.keySet());
                io.askAll(correctionsOfReplicas(poll.views()));
                checkLinks(io, poll.views());
                return;
            } else if (poll.missing().isEmpty()) {
                io.sleep(StepIo.POLL_INTERVAL);
            } else if (poll.agreement().isHopeless()) {
                throw new RefusedException(poll.missing().get());
            } else {
                speedUp(poll, io.elapsed().toMillis());
                deadline.retry(pause, Agreement.withTimeLeft(poll.missing().get(), deadline.secondsLeft()));
                pause = Collections.min(List.of(StepIo.POLL_INTERVAL, pause.multipliedBy(2)));
            }
        }
    }

    /** Returns false if the mesh is complete. */
    private boolean speedsUpMesh(Poll poll, StepIo io) {
        NewMesh mesh = new NewMesh(poll.views());
        if (mesh.isComplete()) {
            return false;
        }
        if (isTimeToIntroduce(io.elapsed().toMillis())) {
            mesh.introduce(context);
        }
        return true;
    }

    private boolean isTimeToIntroduce(long elapsedMillis) {
        boolean isDue = elapsedMillis - introducedMillis >= INTRODUCE_AGAIN_MILLIS;
        introducedMillis = isDue ? elapsedMillis : introducedMillis;
        return isDue;
    }

    /** Checks the replicas of a new cluster, or of the node that a failover plan has promoted. */
    private void checkLinks(StepIo io, List<NodeView> views) {
        if (context.plan().kind() == PlanKind.CREATE) {
            new ReplicaLinks(io).checkCluster(views, nodes::contains);
        } else if (context.plan().kind() == PlanKind.FAILOVER) {
            new ReplicaLinks(io).checkCluster(views, this::isPromoted);
        }
    }

    private boolean isPromoted(NodeId node) {
        return context.plan().steps().stream()
                .anyMatch(step -> step instanceof PlanStep.Failover failover
                        && failover.replica().equals(node));
    }

    /** @param missing why the nodes do not agree or serve yet; empty if they do */
    private record Poll(List<NodeView> views, Agreement agreement, Optional<Reason> missing) {}

    private Poll poll(StepIo io) {
        List<NodeReply> replies = io.askWithTimeout(Stream.of(ServerQuery.VIEW, STATE)
                .flatMap(command -> nodes.stream().map(node -> new Question(context.addressOf(node), command)))
                .toList());
        long seconds = io.elapsed().toSeconds();
        List<NodeView> answers = ServerQuery.views(replies.subList(0, nodes.size()));
        if (addReturnedNodes(answers)) {
            return poll(io);
        }
        List<NodeView> views =
                answers.stream().map(this::withoutIgnoredDeadNodes).toList();
        Agreement agreement = Agreement.of(views, expected(views, seconds), departed);
        Optional<Reason> missing =
                agreement.missing().or(() -> notServing(views, replies.subList(nodes.size(), replies.size())));
        lastMissing = missing.or(() -> lastMissing);
        io.progress().awaited = lastMissing
                .filter(reason -> seconds >= (reason.what() == StepObstacle.NOT_ACCEPTED ? REFUSAL_SECONDS : 1))
                .map(reason -> Agreement.withTimeLeft(reason, TIMEOUT.toSeconds() - seconds));
        return new Poll(views, agreement, missing);
    }

    /** Includes the nodes that were dead at the start and are back, if a node was removed. They would tell the others of it again. Returns whether there were any. */
    private boolean addReturnedNodes(List<NodeView> views) {
        List<NodeId> returned = context.routes().dead().stream()
                .filter(node -> !departed.isEmpty() && !departed.contains(node) && !nodes.contains(node))
                .filter(node -> views.stream().anyMatch(view -> view.topology().isUsable(node)))
                .toList();
        ignoredDeadNodes.removeAll(returned);
        return nodes.addAll(returned);
    }

    /** Sends what speeds the agreement up, and waits for no reply. */
    private void speedUp(Poll poll, long elapsedMillis) {
        forgetAgain(poll.views());
        if (isTimeToIntroduce(elapsedMillis)) {
            introduce(poll.agreement().strangers());
        }
        if (elapsedMillis > LOST_MILLIS) {
            reassignUnclaimedSlots(poll.views());
        }
    }

    /** Commands that point replicas of replicas at a master. If a server refuses, the plan still succeeds and the cluster check names the replica. */
    private List<Question> correctionsOfReplicas(List<NodeView> views) {
        return PlanStep.Replicate.ofSubReplicas(MergedView.of(views)).stream()
                .filter(repair -> !departed.contains(repair.master()))
                .filter(repair ->
                        views.stream().anyMatch(view -> view.observer().equals(repair.node())))
                .map(repair -> new Question(context.addressOf(repair.node()), ReplicateStep.command(repair.master())))
                .toList();
    }

    private NodeView withoutIgnoredDeadNodes(NodeView view) {
        List<ClusterNode> others = view.topology().nodes().stream()
                .filter(node -> node.has(NodeFlag.MYSELF) || !ignoredDeadNodes.contains(node.id()))
                .toList();
        return new NodeView(view.observer(), view.topology().with(others));
    }

    /** The nodes that must answer. After a while unreachable nodes are ignored, unless one of them could refuse a new node unnoticed. */
    private List<NodeId> expected(List<NodeView> views, long seconds) {
        if (!contacts.isEmpty() || seconds < SILENCE_SECONDS) {
            return nodes;
        }
        return views.stream().map(NodeView::observer).toList();
    }

    /** Names a node whose cluster state is not ok. One that has just joined refuses commands for a moment, although all slots have owners. */
    private Optional<Reason> notServing(List<NodeView> views, List<NodeReply> states) {
        if (!MergedView.of(views).coveredSlots().equals(SlotSet.ALL)) {
            return Optional.empty();
        }
        for (int i = 0; i < states.size(); i++) {
            if (states.get(i)
                    .text()
                    .filter(text -> !ClusterInfo.parse(text).ok())
                    .isPresent()) {
                return Optional.of(Reason.of(StepObstacle.SERVES_NOT_YET, nodes.get(i)));
            }
        }
        return Optional.empty();
    }

    /** Repeats CLUSTER FORGET where a removed node is listed again. A node whose one-minute ban has expired relearns it from the others. */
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

    /** The MEET that joins two nodes, in the plan's direction: a repair lets members meet the stranger. Empty if none applies. */
    private Optional<Question> meeting(NodeId stranger, NodeId other) {
        if (fresh.contains(stranger) || other.equals(contacts.get(stranger))) {
            return Optional.of(new Question(context.addressOf(stranger), MeetStep.command(context.addressOf(other))));
        }
        return stranger.equals(contacts.get(other))
                ? Optional.of(new Question(context.addressOf(other), MeetStep.command(context.addressOf(stranger))))
                : Optional.empty();
    }

    /**
     * Repeats SETSLOT NODE for moved slots that no master claims. This can happen to slots that moved back and forth within milliseconds: the old owner released
     * them, and the new one believed a late, stale message from it ({@code cluster.c}, clusterUpdateSlotsConfigWith).
     */
    private void reassignUnclaimedSlots(List<NodeView> views) {
        List<ClusterNode> masters = views.stream()
                .flatMap(view -> view.topology().myself().stream())
                .filter(ClusterNode::isMaster)
                .toList();
        if (views.size() < nodes.size()) {
            return;
        }
        SlotSet claimed = SlotSet.union(masters.stream().map(ClusterNode::slots));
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
