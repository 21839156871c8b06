package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.BlockingGateway;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.OldNames;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * The methods with which a step sends commands and waits. Every such method blocks the step, and lets the runner and other steps work meanwhile. A server that
 * cannot be asked gives {@link NodeReply.Unreachable}. A stop takes effect in {@link #sleep}, {@link #waitUntil} and {@link #checkStop}, but not while a
 * {@link WritePause} is open.
 */
public final class StepIo {
    static final NodeCommand INFO = NodeCommand.of("INFO");

    /** Lets the next command access a slot that the node is importing. */
    static final NodeCommand ASKING = NodeCommand.of("ASKING");

    /** The usual pause between two polls. */
    static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How long a server may take to load or write its data. */
    static final Duration LOADING_TIMEOUT = Duration.ofMinutes(15);

    private static final long REPLY_TIMEOUT_MILLIS = 2_000;

    /** What {@link #askWithTimeout} returns for a server that hangs. */
    static final NodeReply LATE_REPLY =
            new NodeReply.Unreachable("no answer within " + REPLY_TIMEOUT_MILLIS + " ms", TroubleKind.LOST);

    /** After this time, a step shows the user what it is waiting for. */
    private static final long AWAITED_AFTER_SECONDS = 3;

    /** Maximum commands in flight; below the capacity of the gateway's queue. */
    private static final int PIPELINE = 500;

    private final StepContext context;
    private final StepThread thread;
    private final StepProgress progress = new StepProgress();
    private final long beganNanos;

    private CompletableFuture<Void> wakeUp = new CompletableFuture<>();
    private CompletableFuture<Void> pumped = new CompletableFuture<>();
    private Optional<Driven> driven = Optional.empty();
    private Optional<Reason> waitReason = Optional.empty();
    private OpenQuestions asked = OpenQuestions.NONE;
    private boolean hasOverdueAlarm;
    private boolean isStopping;
    private boolean defersStop;
    private boolean mayProceed;

    /** Ends a step at a safe point, because a stop was requested. */
    static final class Stopped extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** A state machine with many commands in flight, driven by the runner's thread. */
    interface Machine {
        /** Sends what can be sent now, and returns whether the work has finished. */
        boolean send();

        /** Starts nothing new, and finishes what is half done. */
        void stop();
    }

    private record Driven(Machine machine, CompletableFuture<Void> ended) {}

    StepIo(StepContext context, StepThread thread) {
        this.context = context;
        this.thread = thread;
        beganNanos = context.time().nanoTime();
    }

    StepContext context() {
        return context;
    }

    StepProgress progress() {
        return progress;
    }

    /** The time since the step began. */
    Duration elapsed() {
        return Duration.ofNanos(context.time().nanoTime() - beganNanos);
    }

    // ---- asking

    NodeReply ask(NodeId node, NodeCommand command) {
        return ask(context.addressOf(node), command);
    }

    NodeReply ask(NodeAddress server, NodeCommand command) {
        return askAll(List.of(new Question(server, command))).getFirst();
    }

    /** Sends commands to a node in this order, and returns their replies. Other clients can run between them; {@link #askIn} sends them in one write. */
    List<NodeReply> ask(NodeId node, List<NodeCommand> commands) {
        return askAll(questions(node, commands));
    }

    /** The commands as questions for a node. */
    List<Question> questions(NodeId node, List<NodeCommand> commands) {
        return commands.stream()
                .map(command -> new Question(context.addressOf(node), command))
                .toList();
    }

    /** Sends one command to several servers at once. */
    List<NodeReply> askEach(List<NodeAddress> servers, NodeCommand command) {
        return askAll(
                servers.stream().map(server -> new Question(server, command)).toList());
    }

    /** Sends all commands at once, those of one server in this order. The replies have the same order. Retries with {@link OldNames} for Redis 4.0. */
    List<NodeReply> askAll(List<Question> questions) {
        List<NodeReply> replies = askAsGiven(questions);
        for (int i = 0; i < questions.size(); i++) {
            Question question = questions.get(i);
            if (OldNames.mayHelp(question.command(), replies.get(i))) {
                // repeat a CONFIG REWRITE too: the first one has saved the state from before the retry
                boolean rewrites = questions.contains(new Question(question.node(), ServerRole.CONFIG_REWRITE));
                Stream<NodeCommand> again = Stream.concat(
                        Stream.of(OldNames.of(question.command())),
                        Stream.of(ServerRole.CONFIG_REWRITE).filter(any -> rewrites));
                replies.set(
                        i,
                        askAsGiven(again.map(command -> new Question(question.node(), command))
                                        .toList())
                                .getFirst());
            }
        }
        return replies;
    }

    private List<NodeReply> askAsGiven(List<Question> questions) {
        List<NodeReply> replies = new ArrayList<>();
        for (int from = 0; from < questions.size(); from += PIPELINE) {
            List<Question> part = questions.subList(from, Math.min(questions.size(), from + PIPELINE));
            asked = new OpenQuestions(part, part.stream().map(this::send).toList(), elapsed());
            wakeRunnerWhenOverdue();
            replies.addAll(awaitAll(asked.replies()));
        }
        return replies;
    }

    /** The runner reads {@link #awaited} only when something wakes it. One alarm serves all questions, because a step can send thousands in a second. */
    private void wakeRunnerWhenOverdue() {
        Duration left = asked.untilOverdue(elapsed());
        if (!hasOverdueAlarm && asked.firstOpen().isPresent() && left.isPositive()) {
            hasOverdueAlarm = true;
            context.time().after(left, () -> context.inbox().execute(this::renewOverdueAlarm));
        }
    }

    private void renewOverdueAlarm() {
        hasOverdueAlarm = false;
        wakeRunnerWhenOverdue();
    }

    /** Sends all commands at once, and waits two seconds at most. A server that hangs counts as unreachable then. */
    List<NodeReply> askWithTimeout(List<Question> questions) {
        return awaitAll(questions.stream()
                .map(question -> context.time()
                        .within(
                                Duration.ofMillis(REPLY_TIMEOUT_MILLIS),
                                send(question).copy(),
                                LATE_REPLY))
                .toList());
    }

    /** Sends commands to one database of a server as one pipeline. They must fit into the gateway's queue. */
    List<NodeReply> askIn(int database, NodeAddress server, List<NodeCommand> commands) {
        return await(sendIn(database, server, commands));
    }

    /** Sends commands to one database of a server, and does not wait for the replies. */
    CompletableFuture<List<NodeReply>> sendIn(int database, NodeAddress server, List<NodeCommand> commands) {
        return context.gateway()
                .sendAll(server, database, commands)
                .exceptionally(refused -> Collections.nCopies(commands.size(), notSent(refused)))
                .toCompletableFuture();
    }

    /**
     * Sends commands that a node must accept.
     *
     * @throws RefusedException with the node and its error as the facts of the obstacle
     */
    void require(NodeId node, ReasonCode otherwise, NodeCommand... commands) {
        Optional<NodeReply> refusal = refusal(ask(node, List.of(commands)));
        if (refusal.isPresent()) {
            throw new RefusedException(otherwise, node, Reason.fromReply(refusal.get()));
        }
    }

    /** The first reply that is an error, or missing. */
    static Optional<NodeReply> refusal(List<NodeReply> replies) {
        return replies.stream().filter(reply -> !reply.isOk()).findFirst();
    }

    /**
     * Asks a node whether it has an ability.
     *
     * @throws RefusedException if it does not answer
     */
    boolean has(NodeId node, Ability ability) {
        return Abilities.of(ServerQuery.requireAnswers(node, ask(node, Abilities.QUESTIONS)))
                .has(ability);
    }

    /** What a node answers to INFO; empty if it does not answer. */
    Optional<NodeInfo> info(NodeId node) {
        return ask(node, INFO).text().map(NodeInfo::parse);
    }

    /**
     * Returns how a node sees the cluster.
     *
     * @throws RefusedException if it does not return its view
     */
    ClusterTopology view(NodeId node) {
        NodeReply reply = ask(node, ServerQuery.VIEW);
        return ClusterNodesParser.parse(reply.text()
                .orElseThrow(() -> new RefusedException(StepObstacle.HIDES_ITS_VIEW, node, Reason.fromReply(reply))));
    }

    /** Returns how nodes see the cluster. Those that do not answer are left out. */
    List<NodeView> views(List<NodeAddress> nodes) {
        return ServerQuery.views(askEach(nodes, ServerQuery.VIEW));
    }

    /**
     * Returns a node's own entry in its view.
     *
     * @throws RefusedException if another node has answered at its address
     */
    static ClusterNode ownEntry(ClusterTopology view, NodeId node) {
        return view.myself()
                .filter(self -> self.id().equals(node))
                .orElseThrow(() -> new RefusedException(StepObstacle.ANOTHER_ANSWERS, node));
    }

    /** Sends a command to a node, and does not wait for the reply. */
    CompletableFuture<NodeReply> send(NodeId node, NodeCommand command) {
        return send(new Question(context.addressOf(node), command));
    }

    private CompletableFuture<NodeReply> send(Question question) {
        return context.gateway()
                .send(question.node(), question.command())
                .toCompletableFuture()
                .exceptionally(StepIo::notSent);
    }

    private static NodeReply notSent(Throwable refused) {
        return new NodeReply.Unreachable(Failures.message(refused), TroubleKind.LOST);
    }

    // ---- waiting

    /**
     * Waits for a result.
     *
     * @throws RefusedException if the stage fails
     */
    <T> T await(CompletionStage<T> result) {
        CompletableFuture<T> future = result.toCompletableFuture();
        thread.yieldUntil(future);
        if (future.isCompletedExceptionally()) {
            throw new RefusedException(Reason.of(future.exceptionNow()));
        }
        return future.resultNow();
    }

    /** Waits for several results, and returns them in this order. */
    <T> List<T> awaitAll(List<CompletableFuture<T>> results) {
        await(CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)));
        return results.stream().map(CompletableFuture::join).toList();
    }

    /** Runs work that blocks on a thread of its own, and waits for it. The work must not use this object. */
    <T> T inBackground(Supplier<T> work) {
        return await(CompletableFuture.supplyAsync(work, Thread::startVirtualThread));
    }

    /** Lets the runner drive a machine, and waits until that has ended. */
    void drive(Machine machine) {
        Driven work = new Driven(machine, new CompletableFuture<>());
        driven = Optional.of(work);
        if (isStopping) {
            machine.stop();
        }
        context.inbox().execute(() -> {});
        await(work.ended());
    }

    /** Returns when the runner has tried to journal an event. If the journal is unwritable, the runner asks the step to stop. */
    void journal(OperationEvent event) {
        progress.notes.add(event);
        pumped = new CompletableFuture<>();
        context.inbox().execute(() -> {});
        await(pumped);
    }

    /** Returns a deadline that counts from now. */
    Deadline deadline(Duration timeout) {
        return new Deadline(this, timeout);
    }

    /** Polls until a condition holds, with short pauses at first. Returns false if it does not hold at the first poll after the timeout. */
    boolean waitUntil(Duration timeout, BooleanSupplier condition) {
        Deadline deadline = deadline(timeout);
        do {
            sleep(shortPause());
            if (condition.getAsBoolean()) {
                return true;
            }
        } while (!deadline.isOver());
        return false;
    }

    /** A pause for what may be over in a moment: a tenth of the time since the step began, from 10 to 100 ms. */
    Duration shortPause() {
        return Duration.ofNanos(
                Math.clamp(elapsed().toNanos() / 10, POLL_INTERVAL.toNanos() / 10, POLL_INTERVAL.toNanos()));
    }

    /** Waits at a safe point. The wait ends early if a stop is requested, or the user chooses to continue. */
    void sleep(Duration pause) {
        sleep(pause, Optional.empty());
    }

    /** Waits at a safe point, and tells the user why if the step takes longer than usual. */
    void sleep(Duration pause, Optional<Reason> why) {
        checkStop();
        waitReason = why;
        wakeUp = alarm(pause);
        await(wakeUp);
        checkStop();
    }

    /** Waits where the step must not stop, because something is half done. */
    void sleepThroughStop(Duration pause) {
        waitReason = Optional.empty();
        await(alarm(pause));
    }

    private CompletableFuture<Void> alarm(Duration pause) {
        CompletableFuture<Void> alarm = new CompletableFuture<>();
        context.time().after(pause, () -> alarm.complete(null));
        return alarm;
    }

    /** Waits at a safe point until the pace lets more keys travel. */
    void awaitThrottle() {
        // in short pauses, because the user may choose another pace meanwhile
        for (long nanos; (nanos = context.throttle().waitNanos(System.nanoTime())) > 0; ) {
            sleep(Duration.ofNanos(Math.min(nanos, POLL_INTERVAL.toNanos())));
        }
    }

    /** Marks a safe point: ends the step if a stop was requested. */
    void checkStop() {
        if (isStopping && !defersStop) {
            throw new Stopped();
        }
    }

    /** Whether a stop was requested. */
    boolean isStopping() {
        return isStopping;
    }

    /** While true, stop requests are deferred: {@link #checkStop} ignores them. */
    void deferStop(boolean defers) {
        defersStop = defers;
    }

    /** Shows a difference that the user may accept, or clears it. A confirmation given before the difference appeared is discarded. */
    void askPerson(Optional<Reason> difference) {
        mayProceed &= progress.waitsForPerson;
        progress.waitsForPerson = difference.isPresent();
        progress.awaited = difference;
    }

    /** Returns whether the user has chosen to continue since the last call. */
    boolean takeProceed() {
        boolean wasRequested = mayProceed;
        mayProceed = false;
        return wasRequested;
    }

    /** A gateway that waits as {@link #await} does, for helpers that also run outside steps. */
    BlockingGateway blocking(ClusterGateway gateway) {
        return new BlockingGateway(gateway, this::await);
    }

    /** Clears the reason for waiting that is shown to the user. */
    void clearWaitReason() {
        waitReason = Optional.empty();
    }

    // ---- for the runner

    /** Lets the machine of {@link #drive} send, and wakes the step when the machine has finished. */
    void pump() {
        // the runner journals the notes next, before the step has its turn again
        pumped.complete(null);
        driven.filter(work -> work.machine().send()).ifPresent(work -> {
            driven = Optional.empty();
            work.ended().complete(null);
        });
    }

    void requestStop() {
        isStopping = true;
        driven.ifPresent(work -> work.machine().stop());
        wakeUp.complete(null);
    }

    void proceed() {
        mayProceed = true;
        wakeUp.complete(null);
    }

    Optional<Reason> awaited() {
        return progress.awaited
                .or(() -> waitReason.filter(any -> elapsed().toSeconds() >= AWAITED_AFTER_SECONDS))
                .or(() -> progress.stalled)
                .or(() -> asked.overdue(elapsed()).filter(any -> !progress.waitsForPerson));
    }
}
