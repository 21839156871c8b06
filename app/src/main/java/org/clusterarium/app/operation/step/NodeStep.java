package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.clusterarium.app.operation.ServerQuery;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A step that talks to nodes: it asks, hears the answers in the thread of the runner, and asks again. Safe points are where it would
 * ask again after a pause.
 */
abstract class NodeStep implements Step {
    /** Pause between two looks at something that will take a moment. */
    static final long PAUSE_MILLIS = 100;

    /** How long a server that was started again may take: loading big data takes minutes. */
    static final long LOADING_SECONDS = 900;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);

    /** A short pause is that part of the time since the step began, and never shorter than that part of a usual one. */
    private static final int SHARE = 10;

    static final NodeCommand VIEW = ServerQuery.VIEW;

    /** What a node says of itself. */
    static final NodeCommand INFO = NodeCommand.of("INFO");

    /** Opens a slot that a node imports to the command after it. */
    static final NodeCommand ASKING = NodeCommand.of("ASKING");
    /** For an answer, where another look follows anyway. */
    private static final long PATIENCE_MILLIS = 2_000;

    /** After so long it is told what a step waits for. */
    private static final long USUAL_SECONDS = 3;

    /** Commands under way at one node, fewer than the gateway holds. */
    private static final int PIPELINE = 500;

    private final StepContext context;
    private final long began;
    private boolean complete;
    private boolean stopping;
    private boolean stopped;
    private @Nullable Reason failure;
    /** What has kept the step waiting since its last progress. */
    private @Nullable Reason complaint;

    /** Its time begins now. */
    NodeStep(StepContext context) {
        this.context = context;
        began = context.time().nanoTime();
    }

    /** A command for a node. */
    record Question(NodeAddress node, NodeCommand command) {}

    /** What it works with. */
    final StepContext context() {
        return context;
    }

    /** @throws IllegalStateException if the operation knows no such node */
    final NodeAddress addressOf(NodeId node) {
        return context.routes().addressOf(node);
    }

    /** Asks a node one thing. */
    final void ask(NodeId node, NodeCommand command, Consumer<NodeReply> then) {
        ask(addressOf(node), command, then);
    }

    final void ask(NodeAddress server, NodeCommand command, Consumer<NodeReply> then) {
        askAll(List.of(new Question(server, command)), replies -> then.accept(replies.getFirst()));
    }

    /** Asks one node several things, in this order. */
    final void askInTurn(NodeId node, List<NodeCommand> commands, Consumer<List<NodeReply>> then) {
        askAll(
                commands.stream()
                        .map(command -> new Question(addressOf(node), command))
                        .toList(),
                then);
    }

    /** Sends commands to a node, and goes on if it takes them all. Otherwise the step fails with the node and its words as the facts of the reason. */
    final void order(NodeId node, List<NodeCommand> commands, PlanObstacle otherwise, Runnable then) {
        askInTurn(
                node,
                commands,
                replies ->
                        refusal(replies).ifPresentOrElse(refused -> fail(why(otherwise, node, said(refused))), then));
    }

    /** The first reply that is an error, or missing. */
    static Optional<NodeReply> refusal(List<NodeReply> replies) {
        return replies.stream().filter(reply -> !reply.isOk()).findFirst();
    }

    /** Asks several nodes the same. */
    final void askEach(List<NodeAddress> nodes, NodeCommand command, Consumer<List<NodeReply>> then) {
        askAll(nodes.stream().map(node -> new Question(node, command)).toList(), then);
    }

    /** Asks all at once, those of one node in this order. The answers come in the order of the questions. */
    final void askAll(List<Question> questions, Consumer<List<NodeReply>> then) {
        askFrom(questions, 0, new ArrayList<>(), then);
    }

    /** As {@link #askAll}, of nodes among which one may hang: a node that takes longer than others need has not answered. */
    final void askPatiently(List<Question> questions, Consumer<List<NodeReply>> then) {
        List<CompletableFuture<NodeReply>> replies = questions.stream()
                .map(question -> context.time()
                        .<NodeReply>within(
                                PATIENCE_MILLIS,
                                send(question).copy(),
                                new NodeReply.Unreachable(
                                        "no answer within " + PATIENCE_MILLIS + " ms", TroubleKind.LOST)))
                .toList();
        gather(
                replies,
                () -> then.accept(replies.stream().map(CompletableFuture::join).toList()));
    }

    private CompletableFuture<NodeReply> send(Question question) {
        return context.gateway()
                .send(question.node(), question.command())
                .toCompletableFuture()
                .exceptionally(NodeStep::notSent);
    }

    private void gather(List<CompletableFuture<NodeReply>> replies, Runnable then) {
        CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
                .thenRun(() -> context.inbox().execute(guarded(then)));
    }

    private void askFrom(List<Question> questions, int from, List<NodeReply> before, Consumer<List<NodeReply>> then) {
        int end = Math.min(questions.size(), from + PIPELINE);
        List<CompletableFuture<NodeReply>> replies =
                questions.subList(from, end).stream().map(this::send).toList();
        gather(replies, () -> {
            replies.forEach(reply -> before.add(reply.join()));
            if (end < questions.size()) {
                askFrom(questions, end, before, then);
            } else {
                then.accept(before);
            }
        });
    }

    /** Asks a node in one of its databases, all in one piece: fewer questions than the gateway holds. */
    final void askIn(int database, NodeAddress node, List<NodeCommand> commands, Consumer<List<NodeReply>> then) {
        context.gateway()
                .sendAll(node, database, commands)
                .exceptionally(refused -> Collections.nCopies(commands.size(), notSent(refused)))
                .thenAccept(replies -> context.inbox().execute(guarded(() -> then.accept(replies))));
    }

    /** Takes what others found out; the step fails if they could not. */
    final <T> void hear(CompletionStage<T> answer, Consumer<T> then) {
        answer.whenComplete((found, failure) -> context.inbox().execute(guarded(() -> {
            if (failure == null) {
                then.accept(found);
            } else {
                fail(said(notSent(failure)));
            }
        })));
    }

    /** Asks a node how it sees the cluster; fails the step if it does not tell. */
    final void view(NodeId node, Consumer<ClusterTopology> then) {
        ask(
                node,
                VIEW,
                reply -> reply.text()
                        .ifPresentOrElse(
                                text -> then.accept(ClusterNodesParser.parse(text)),
                                () -> fail(why(PlanObstacle.HIDES_ITS_VIEW, node, said(reply)))));
    }

    /** Asks nodes how they see the cluster; those that do not answer are left out. */
    final void views(List<NodeAddress> nodes, Consumer<List<ClusterTopology>> then) {
        nodeViews(
                nodes,
                views -> then.accept(views.stream().map(NodeView::topology).toList()));
    }

    /** As {@link #views}, with who sees it so. */
    final void nodeViews(List<NodeAddress> nodes, Consumer<List<NodeView>> then) {
        askEach(nodes, VIEW, replies -> then.accept(ServerQuery.views(replies)));
    }

    /** What the node says of itself; at the address there may be another one by now. */
    static ClusterNode itself(ClusterTopology view, NodeId node) {
        return view.myself()
                .filter(self -> self.id().equals(node))
                .orElseThrow(() -> new RefusedException(PlanObstacle.ANOTHER_ANSWERS, node));
    }

    /** Goes on after a pause, unless a stop is wanted. */
    final void later(Runnable next) {
        later(PAUSE_NANOS, next);
    }

    /** As {@link #later(Runnable)}, after a pause of another length. */
    final void later(long nanos, Runnable next) {
        if (!stopsHere()) {
            after(nanos, () -> {
                if (!stopsHere()) {
                    next.run();
                }
            });
        }
    }

    /** Goes on when more keys may travel, unless a stop is wanted meanwhile. */
    final void inPace(Runnable next) {
        long pause = context.throttle().waitNanos(System.nanoTime());
        if (pause == 0) {
            next.run();
        } else {
            // in short pauses, for the person may stop or choose another pace meanwhile
            later(Math.min(pause, PAUSE_NANOS), () -> inPace(next));
        }
    }

    /** Goes on after a pause, even if a stop is wanted: for what has to be brought to a safe point first. */
    final void afterPause(Runnable next) {
        after(PAUSE_NANOS, next);
    }

    /** As {@link #afterPause}, but sooner at first: for what may be over in a moment. */
    final void afterShortPause(Runnable next) {
        after(Math.clamp((context.time().nanoTime() - began) / SHARE, PAUSE_NANOS / SHARE, PAUSE_NANOS), next);
    }

    private void after(long nanos, Runnable next) {
        goesOn();
        context.time().after(nanos, () -> context.inbox().execute(guarded(next)));
    }

    /** Goes on after a pause while there is time since the step began; afterwards it has failed. */
    final void laterWithin(long seconds, Runnable next, Reason complaint) {
        laterWithin(seconds, PAUSE_NANOS, next, complaint);
    }

    /** As {@link #laterWithin(long, Runnable, Reason)}, after a pause of another length. */
    final void laterWithin(long seconds, long pauseNanos, Runnable next, Reason complaint) {
        if (seconds() >= seconds) {
            fail(why(PlanObstacle.AFTER, complaint, seconds));
        } else {
            later(pauseNanos, next);
            this.complaint = complaint;
        }
    }

    /** Nothing keeps the step waiting any more. */
    final void goesOn() {
        complaint = null;
    }

    @Override
    public Optional<Reason> awaited() {
        return isFinished() || seconds() < USUAL_SECONDS ? Optional.empty() : Optional.ofNullable(complaint);
    }

    /** Since the step began. */
    final long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(context.time().nanoTime() - began);
    }

    /** The step is done. */
    final void complete() {
        complete = true;
    }

    static Reason why(PlanObstacle what, Object... facts) {
        return Reason.of(what, facts);
    }

    /** The step has failed. */
    final void fail(Reason reason) {
        failure = reason;
    }

    /** Whether a stop is wanted at the next safe point. */
    final boolean isStopping() {
        return stopping;
    }

    /** A safe point: if a stop is wanted, this is the end. */
    final boolean stopsHere() {
        stopped |= stopping;
        return stopped;
    }

    /** A reply that was not the one hoped for. */
    static Reason said(NodeReply reply) {
        return Reason.said(reply);
    }

    private static NodeReply notSent(Throwable refused) {
        return new NodeReply.Unreachable(Failures.message(refused), TroubleKind.LOST);
    }

    private Runnable guarded(Runnable next) {
        return () -> {
            try {
                next.run();
            } catch (IllegalStateException | MalformedReplyException e) {
                fail(Reason.of(e));
            }
        };
    }

    @Override
    public void stop() {
        stopping = true;
    }

    @Override
    public final boolean isFinished() {
        return complete || stopped || failure != null;
    }

    @Override
    public final boolean isComplete() {
        return complete;
    }

    @Override
    public final Optional<Reason> failure() {
        return Optional.ofNullable(failure);
    }
}
