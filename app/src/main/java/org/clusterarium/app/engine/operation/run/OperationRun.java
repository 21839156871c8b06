package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.app.engine.operation.preflight.Preflight;
import org.clusterarium.app.engine.operation.preflight.Rights;
import org.clusterarium.app.engine.operation.step.StepContext;
import org.clusterarium.app.engine.operation.verify.MoveCheck;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.AtomicMove;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.jspecify.annotations.Nullable;

/**
 * Runs one operation from its first step to its end, across pauses and failures. All plans are carried out through this class.
 * Its journal stays open and locked until it is closed. {@link #run()} and {@link #resume} block; all other methods may be called from any thread.
 */
public final class OperationRun implements AutoCloseable {
    private final OperationContext context;
    private final JournalFile journal;
    private final RunnerOptions options;
    private final RunProgress progress;
    private final Map<MoveCheck, Integer> openChecks = new LinkedHashMap<>();
    private final MasterRestarts restarts;

    private volatile OperationState state;
    private volatile @Nullable OperationRunner runner;
    private volatile OperationPace pace;
    private volatile boolean stopWanted;
    private volatile ClusterLock lock = ClusterLock.NONE;
    private volatile Optional<Reason> problem = Optional.empty();

    /** Atomic migrations and failovers that have not ended in {@link #settle}. */
    private List<Reason> stillRunning = List.of();

    /** The capabilities queried during preflight, kept for the first attempt, which follows at once. */
    private volatile @Nullable ServerCapabilities preflightCapabilities;

    /** The steps of the last attempt by their numbers, with the nodes that took part in them. */
    private Map<Integer, PlanStep> carriedOut = Map.of();

    private OperationRun(
            OperationContext context,
            JournalFile journal,
            OperationState state,
            RunnerOptions options,
            OperationPace pace,
            OperationListener listener,
            long startedMillis) {
        this.context = context;
        this.restarts = new MasterRestarts(context.gateway(), startedMillis);
        this.journal = journal;
        this.state = state;
        this.options = options;
        this.pace = pace;
        this.progress = new RunProgress(this::state, listener, System::nanoTime);
    }

    /**
     * Begins the journal of a plan; nothing is changed yet. Blocks while the servers are asked what they can do, and which rights this user has.
     *
     * @param listener receives the progress, in addition to {@link #progress()}
     * @throws IOException if the journal cannot be written
     * @throws IllegalStateException if this user lacks rights for a step, a server could not accept the data it would get, or moving a key would do harm
     */
    public static OperationRun begin(
            OperationContext context,
            OperationJournals journals,
            Plan plan,
            ClusterTopology now,
            RunnerOptions options,
            OperationPace pace,
            OperationListener listener)
            throws IOException {
        StepContext asked = Preflight.askServers(context, plan, now, options);
        // after the preflight, which has reached each server
        plan.requireServers(context.gateway()::recall);
        ServerCapabilities capabilities = asked.capabilities();
        Operation operation = OperationJournals.prepare(
                plan.withServers(context.gateway()::sighting), now, capabilities.slotsPerStep());
        OperationRun run = new OperationRun(
                context,
                journals.begin(operation),
                OperationState.of(operation),
                options,
                pace,
                listener,
                System.currentTimeMillis());
        if (options.method() == MoveMethod.ATOMIC) {
            run.journalLater(new OperationEvent.Atomic());
        }
        run.preflightCapabilities = capabilities;
        run.progress.movesWith(capabilities::driver);

        return run;
    }

    /**
     * Reopens the journal of an unfinished operation, and records the steps that were running as interrupted.
     *
     * @param pace if unlimited, the pace in the journal is used
     * @throws IOException if it cannot be written, or another process holds it
     */
    public static OperationRun reopen(
            OperationContext context, Path path, RunnerOptions options, OperationPace pace, OperationListener listener)
            throws IOException {
        JournalFile journal = JournalFile.reopen(path);
        try {
            OperationState state = JournalFile.read(path).state();
            OperationRun run = new OperationRun(
                    context,
                    journal,
                    state,
                    options.withMethod(state.method()),
                    pace.isLimited() ? pace : state.pace(),
                    listener,
                    JournalFile.startedMillis(path));
            List<OperationStep> begun = state.steps(StepStatus.BEGUN);
            // interrupted moves cannot be verified: the names and counts of their keys were lost with the process
            begun.stream()
                    .filter(step -> step.move().isPresent())
                    .forEach(step -> run.markUnverified(step.number(), Reason.of(CheckResult.CHECK_INTERRUPTED)));
            if (!begun.isEmpty()) {
                journal.append(new OperationEvent.Interrupted(), System.currentTimeMillis());
                run.state = run.state.after(new OperationEvent.Interrupted());
            }
            return run;
        } catch (IOException | RuntimeException e) {
            journal.close();
            throw e;
        }
    }

    /** Reads the state of an unfinished operation from its journal, with running steps shown as interrupted. Changes nothing. */
    public static OperationState left(Path path) throws IOException {
        OperationState state = JournalFile.read(path).state();
        return state.steps(StepStatus.BEGUN).isEmpty() ? state : state.after(new OperationEvent.Interrupted());
    }

    public Path journal() {
        return journal.path();
    }

    public OperationState state() {
        return state;
    }

    /** Whether the operation is done or cancelled. */
    public boolean isOver() {
        OperationPhase phase = state.phase();
        return phase == OperationPhase.DONE || phase == OperationPhase.CANCELLED;
    }

    /** Whether it has stopped at a failure; it may still wait for the successor of a master, until {@link #pause}. */
    boolean hasFailed() {
        return progress().state().phase() == OperationPhase.FAILED;
    }

    /** An attempt that is prepared and ready to run. From now on, requests to pause or cancel reach its runner. */
    interface Attempt {
        /**
         * Works until the operation is done, has failed, was paused or cancelled. Blocks; as {@link OperationRunner#run()}. Lowers the thread's priority, because
         * servers and their clients may run on this machine.
         */
        OperationState run() throws IOException;
    }

    /** Carries it out until it is done, has failed, was paused or cancelled. Blocks; as {@link OperationRunner#run()}. */
    public OperationState run(ClusterTopology now) throws IOException {
        return attempt(now).run();
    }

    /**
     * Goes on after a pause, a failure or an interruption. Blocks, and ends as {@link #run}.
     *
     * @param views fresh ones
     * @throws IllegalStateException if a step is blocked
     */
    public OperationState resume(List<NodeView> views) throws IOException {
        return attempt(views).run();
    }

    /** Prepares the first attempt. */
    Attempt attempt(ClusterTopology now) {
        stopWanted = lock.isLost();
        progress.resetCarryOver();
        carriedOut = state.operation().steps().stream()
                .collect(Collectors.toMap(OperationStep::number, OperationStep::step));
        ServerCapabilities known = preflightCapabilities;
        preflightCapabilities = null;
        Plan plan = state.operation().plan();
        return attempt(
                known == null
                        ? StepContext.ask(context, plan, now, options)
                        : new StepContext(context, plan, now, known, options),
                plan.kind() == Plan.PlanKind.UNDO ? OperationRunner::rollBack : OperationRunner::run);
    }

    /** Prepares an attempt that resumes after a pause, failure or interruption. */
    Attempt attempt(List<NodeView> views) {
        stopWanted = lock.isLost();
        progress.resetCarryOver();
        return nextAttempt(views);
    }

    private Attempt nextAttempt(List<NodeView> found) {
        state.operation().plan().requireServers(context.gateway()::recall);
        List<NodeView> views = unfinished(MergedView.of(found)).endMovesUnlessPickedUp(found);
        Recovery recovery = recovery(views);
        carriedOut = recovery.steps().stream()
                .collect(Collectors.toMap(advice -> advice.step().number(), StepAdvice::resumeAs));
        List<PlanStep> steps = recovery.steps().stream()
                .filter(StepAdvice::isOpen)
                .map(StepAdvice::resumeAs)
                .toList();
        recovery.requireNoFurtherLoss(state);
        ClusterTopology now = MergedView.of(views);
        Plan plan = state.operation().plan();
        StepContext next = new StepContext(
                context,
                plan,
                now,
                ServerCapabilities.ask(context, plan, steps, now, options.method()),
                unfinished(now).resumeOptions(options));
        Rights.require(
                next,
                Stream.concat(recovery.preparation().stream(), steps.stream()).toList());
        if (recovery.canResume()) {
            unfinished(now).markInheritedCopies();
            for (StepAdvice advice : recovery.steps()) {
                advice.doubts(state.operation().before(), now)
                        .forEach(why -> markUnverified(advice.step().number(), why));
            }
        }
        restarts.doubts(state, now, openChecks.isEmpty()).forEach((doubt, step) -> markUnverified(step, doubt));
        return attempt(next, one -> one.resume(recovery));
    }

    /** What each step needs to be resumed now, and the rollback plan. */
    public Recovery recovery(List<NodeView> views) {
        return RecoveryAdvisor.advise(state, views);
    }

    /**
     * Begins the rollback as a separate operation. Its journal is created before this operation is cancelled.
     *
     * @param recovery the recovery of this operation, from fresh views
     */
    public OperationRun beginRollback(
            OperationJournals journals, Recovery recovery, ClusterTopology now, OperationListener rollbackListener)
            throws IOException {
        if (!stillRunning.isEmpty()) {
            throw Recovery.rollBackRefused(stillRunning.getFirst());
        }
        state.operation().plan().requireServers(context.gateway()::recall);
        List<Reason> doubts = rollbackDoubts(recovery, now);
        OperationRun back = begin(
                context,
                journals.insteadOf(journal.path()),
                recovery.requireRollBack(),
                now,
                unfinished(now).resumeOptions(options),
                pace,
                rollbackListener);
        try {
            doubts.forEach(doubt -> back.markUnverified(0, doubt));
            back.guardBy(lock);
            cancel();
            return back;
        } catch (IOException | RuntimeException e) {
            back.close();
            throw e;
        }
    }

    /** The doubts about keys that a rollback of this operation inherits. Blocks. */
    List<Reason> rollbackDoubts(Recovery recovery, ClusterTopology now) {
        return unfinished(now).rollbackDoubts(recovery, restarts);
    }

    /** Marks a step as unverified. The event is written to disk with the next one. */
    void markUnverified(int step, Reason why) {
        journalLater(new OperationEvent.Verified(step, new Verification(Verification.Outcome.UNVERIFIED, why)));
    }

    private void journalLater(OperationEvent event) {
        journal.appendLater(event, System.currentTimeMillis());
        state = state.after(event);
    }

    /** Starts a runner, by {@code run} or {@code resume}. */
    private interface Starter {
        OperationState go(OperationRunner one) throws IOException;
    }

    private UnfinishedWork unfinished(ClusterTopology now) {
        return new UnfinishedWork(context.gateway(), state, now);
    }

    private Attempt attempt(StepContext steps, Starter go) {
        MasterRestarts.unnoted(state, steps.capabilities()).forEach(this::journalLater);
        OperationRunner one = new OperationRunner(steps, journal, state, progress, openChecks);
        // the runner reads its inbox only after the first steps have begun
        steps.throttle().pace(pace, System.nanoTime());
        one.pace(pace);
        progress.movesWith(steps.capabilities()::driver);
        progress.attemptStarted();
        runner = one;
        if (stopWanted) {
            one.pause();
        }
        return () -> {
            // a move gives way to real servers and their clients; in a lab, the animation would starve it
            if (context.gateway().mode() != ConnectionMode.LAB) {
                Thread.currentThread().setPriority(Thread.MIN_PRIORITY);
            }
            try {
                go.go(one);
            } finally {
                state = one.state();
                progress.attemptEnded();
                runner = null;
            }
            return state.phase() == OperationPhase.FAILED ? resumeAfterFailover(steps) : state;
        };
    }

    /** After a failure, waits for a failover of a master involved and then resumes. The new master has the slots, and both ends report each slot's state. */
    private OperationState resumeAfterFailover(StepContext failed) throws IOException {
        SuccessorWatch watch = new SuccessorWatch(
                context.gateway(),
                carriedOut,
                failed.withHungNodes(),
                () -> stopWanted,
                why -> progress.awaits(Optional.of(why)),
                this::noteTakenSlots);
        try {
            Optional<List<NodeView>> views = watch.await(state, failed.capabilities());
            if (views.isEmpty()) {
                return state;
            }
            progress.carryOver();
            return nextAttempt(views.get()).run();
        } catch (RefusedException refused) {
            // the old master woke up before its successor could claim its slots, so the first failure stands
            if (refused.reason().what() == Drift.LOST_NODE_ANSWERS) {
                noteTakenSlots(unfinished(failed.now()).views());
                return state;
            }
            throw refused;
        } finally {
            // not earlier: while the next attempt is prepared, the user must see that the plan will go on
            progress.awaits(Optional.empty());
        }
    }

    private void noteTakenSlots(List<NodeView> views) {
        problem = views.isEmpty() || state.operation().plan().moves().isEmpty()
                ? Optional.empty()
                : recovery(views).takenSlots();
    }

    /** Makes the following attempts stop at the next safe point if this lock is lost. The caller releases it. */
    public void guardBy(ClusterLock held) {
        lock = held;
        held.setOnLoss(why -> {
            problem = Optional.of(why);
            pause();
        });
    }

    /** Asks for a stop at the next safe point, also while an attempt is being prepared. */
    public void pause() {
        stopWanted = true;
        OperationRunner one = runner;
        if (one != null) {
            one.pause();
        }
    }

    /**
     * Requests cancellation at the next safe point. An operation that is not running is cancelled at once.
     *
     * @throws IOException if the journal cannot be written
     */
    public void cancel() throws IOException {
        OperationRunner one = runner;
        if (one != null) {
            one.cancel();
        } else if (!isOver()) {
            journal.append(new OperationEvent.Cancel(), System.currentTimeMillis());
            state = state.after(new OperationEvent.Cancel());
        }
    }

    /**
     * Abandons the operation at any step and marks it cancelled. First deletes copied keys at targets that did not get their slots. Blocks.
     *
     * @param views fresh views, as returned by {@link #settle}
     * @return what could not be cleaned up
     * @throws IOException if the journal cannot be written
     */
    public List<Reason> abandon(List<NodeView> views) throws IOException {
        List<Reason> left = new ArrayList<>(stillRunning);
        left.addAll(unfinished(MergedView.of(views)).removeCopies(views));
        cancel();
        return left;
    }

    /**
     * Cancels the atomic migrations that still run for this operation, and waits for its failovers. Call it before a rollback, or before {@link #abandon}. Blocks.
     *
     * @param views fresh views
     * @param askAgain gives newer views, because slots or roles may change before that work ends
     * @return the nodes' views afterwards
     */
    public List<NodeView> settle(List<NodeView> views, Supplier<List<NodeView>> askAgain) {
        UnfinishedWork work = unfinished(MergedView.of(views));
        Collection<AtomicMove> running = work.runningMoves();
        List<ClusterNode> failingOver = work.runningFailovers();
        stillRunning = Stream.concat(work.cancel(running).stream(), work.await(failingOver).stream())
                .toList();
        // a migration may have ended by itself since the views were taken
        return state.operation().plan().moves().isEmpty() && failingOver.isEmpty() ? views : askAgain.get();
    }

    /** Continues after the user has finished with the host that was handed over. */
    public void proceed() {
        OperationRunner one = runner;
        if (one != null) {
            one.proceed();
        }
    }

    public void setPace(OperationPace newPace) {
        if (!newPace.equals(pace)) {
            progress.paceChanged();
        }
        pace = newPace;
        OperationRunner one = runner;
        if (one != null) {
            one.pace(newPace);
        }
    }

    /** Sets why the operation stopped or could not resume, when no step reports it; empty clears it. */
    void problem(Optional<Reason> reason) {
        problem = reason;
    }

    /** The current progress. Cheap to call. */
    public OperationProgress progress() {
        return progress.at(pace, problem);
    }

    /** Closes and unlocks the journal. An operation that has not ended stays unfinished. */
    @Override
    public void close() throws IOException {
        journal.close();
    }
}
