package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.app.engine.operation.preflight.Preflight;
import org.clusterarium.app.engine.operation.step.StepContext;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.operation.AtomicMove;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * Runs one operation from its first step to its end, across pauses and failures. All plans are carried out through this class.
 * Its journal stays open and locked until it is closed. {@link #run} and {@link #resume} block; all other methods may be called from any thread.
 */
public final class OperationRun implements AutoCloseable {
    private final OperationContext context;
    private final RunJournal journal;
    private final RunnerOptions options;
    private final RunControl control;
    private final RunProgress progress;
    private final MasterRestarts restarts;
    private final Attempts attempts;

    /** Atomic migrations and failovers that have not ended in {@link #settle}. */
    private List<Reason> stillRunning = List.of();

    private OperationRun(
            OperationContext context,
            RunJournal journal,
            RunnerOptions options,
            OperationPace pace,
            OperationListener listener,
            long startedMillis) {
        this.context = context;
        this.restarts = new MasterRestarts(context.gateway(), startedMillis);
        this.journal = journal;
        this.options = options;
        this.control = new RunControl(pace);
        this.progress = new RunProgress(journal::state, listener, System::nanoTime);
        this.attempts = new Attempts(context, journal, options, control, progress, restarts);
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
                new RunJournal(journals.begin(operation), OperationState.of(operation)),
                options,
                pace,
                listener,
                System.currentTimeMillis());
        if (options.method() == MoveMethod.ATOMIC) {
            run.journal.appendLater(new OperationEvent.Atomic());
        }
        run.attempts.afterPreflight(capabilities);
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
                    new RunJournal(journal, state),
                    options.withMethod(state.method()),
                    pace.isLimited() ? pace : state.pace(),
                    listener,
                    JournalFile.startedMillis(path));
            run.journal.markInterrupted();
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
        return journal.file().path();
    }

    public OperationState state() {
        return journal.state();
    }

    /** Whether the operation is done or cancelled. */
    public boolean isOver() {
        OperationPhase phase = state().phase();
        return phase == OperationPhase.DONE || phase == OperationPhase.CANCELLED;
    }

    /** Whether it has stopped at a failure; it may still wait for the successor of a master, until {@link #pause}. */
    boolean hasFailed() {
        return progress().state().phase() == OperationPhase.FAILED;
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
    Attempts.Attempt attempt(ClusterTopology now) {
        return attempts.first(now);
    }

    /** Prepares an attempt that resumes after a pause, failure or interruption. */
    Attempts.Attempt attempt(List<NodeView> views) {
        return attempts.resuming(views);
    }

    /** What each step needs to be resumed now, and the rollback plan. */
    public Recovery recovery(List<NodeView> views) {
        return RecoveryAdvisor.advise(state(), views);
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
        state().operation().plan().requireServers(context.gateway()::recall);
        List<Reason> doubts = rollbackDoubts(recovery, now);
        OperationRun back = begin(
                context,
                journals.insteadOf(journal()),
                recovery.requireRollBack(),
                now,
                attempts.unfinished(now).resumeOptions(options),
                control.pace(),
                rollbackListener);
        try {
            doubts.forEach(doubt -> back.markUnverified(0, doubt));
            back.guardBy(control.lock());
            cancel();
            return back;
        } catch (IOException | RuntimeException e) {
            back.close();
            throw e;
        }
    }

    /** The doubts about keys that a rollback of this operation inherits. Blocks. */
    List<Reason> rollbackDoubts(Recovery recovery, ClusterTopology now) {
        return attempts.unfinished(now).rollbackDoubts(recovery, restarts);
    }

    /** Marks a step as unverified. The event is written to disk with the next one. */
    void markUnverified(int step, Reason why) {
        journal.markUnverified(step, why);
    }

    /** Makes the following attempts stop at the next safe point if this lock is lost. The caller releases it. */
    public void guardBy(ClusterLock held) {
        control.guardBy(held);
    }

    /** Asks for a stop at the next safe point, also while an attempt is being prepared. */
    public void pause() {
        control.stop();
    }

    /**
     * Requests cancellation at the next safe point. An operation that is not running is cancelled at once.
     *
     * @throws IOException if the journal cannot be written
     */
    public void cancel() throws IOException {
        Optional<OperationRunner> runner = control.runner();
        if (runner.isPresent()) {
            runner.get().cancel();
        } else if (!isOver()) {
            journal.append(new OperationEvent.Cancel());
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
        left.addAll(attempts.unfinished(MergedView.of(views)).removeCopies(views));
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
        UnfinishedWork work = attempts.unfinished(MergedView.of(views));
        Collection<AtomicMove> running = work.runningMoves();
        List<ClusterNode> failingOver = work.runningFailovers();
        stillRunning = Stream.concat(work.cancel(running).stream(), work.await(failingOver).stream())
                .toList();
        // a migration may have ended by itself since the views were taken
        return state().operation().plan().moves().isEmpty() && failingOver.isEmpty() ? views : askAgain.get();
    }

    /** Continues after the user has finished with the host that was handed over. */
    public void proceed() {
        control.runner().ifPresent(OperationRunner::proceed);
    }

    public void setPace(OperationPace newPace) {
        if (!newPace.equals(control.pace())) {
            progress.paceChanged();
        }
        control.setPace(newPace);
    }

    /** Sets why the operation stopped or could not resume, when no step reports it; empty clears it. */
    void problem(Optional<Reason> reason) {
        control.setProblem(reason);
    }

    /** The current progress. Cheap to call. */
    public OperationProgress progress() {
        return progress.at(control.pace(), control.problem());
    }

    /** Closes and unlocks the journal. An operation that has not ended stays unfinished. */
    @Override
    public void close() throws IOException {
        journal.file().close();
    }
}
