package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.monitor.poll.SessionWork;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.backup.BackupFiles;
import org.clusterarium.app.engine.operation.preflight.Preflight;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.operation.Rollbacks;
import org.clusterarium.model.operation.UnfinishedOperation;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.ClusterTopology;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, pauses, resumes and cancels the operations of one session. At most one runs at a time. The command line uses {@link OperationRun} directly.
 *
 * <p>Thread-safe. Requests that ask servers run as background tasks, and the steps of an operation run on a thread of their own. The lock of this object guards
 * the fields that change, and is never held while a server is asked.
 */
public final class OperationService implements SessionWork {
    private static final Logger LOG = LoggerFactory.getLogger(OperationService.class);
    private static final Duration TIMEOUT_AT_THE_END = Duration.ofSeconds(15);

    private final SessionAccess session;
    private final OperationContext context;
    private final OperationJournals journals;
    private final SessionFiles files;
    private final SessionLock locks;
    private final BackgroundTasks tasks;
    private final InspectionService inspection;
    /** Lock that keeps an operation from being resumed and cancelled at the same time. */
    private final Object controlLock = new Object();

    /** The latest operation, also after it has ended. */
    private @Nullable OperationRun run;
    /** Runs the steps; null while the operation is paused or over. After a failure, it may still wait for a failover. */
    private @Nullable Thread runnerThread;
    /** Whether a background task prepares a start or a resumption. Other such requests are refused meanwhile. */
    private boolean starting;

    private boolean closed;

    public OperationService(SessionAccess session, OperationContext context, OperationJournals journals) {
        this.session = session;
        this.context = context;
        this.journals = journals;
        tasks = new BackgroundTasks(session.time());
        locks = new SessionLock(session);
        files = new SessionFiles(session, journals);
        inspection = new InspectionService(
                session,
                context,
                files,
                tasks,
                () -> currentRun().filter(operation -> !operation.isOver()).isPresent());
    }

    /** Creates the service for the servers of a session. Backups go to a folder next to the journal folder. */
    public static SessionWork on(SessionAccess session, Path journals) {
        OperationContext context = new OperationContext(
                session.gateway().forSteps(),
                session.secrets(),
                session.gateway(),
                journals.resolveSibling("backups"),
                session.time());
        return new OperationService(
                session, context, new OperationJournals(journals, problem -> LOG.warn("A journal: {}", problem)));
    }

    /** Creates the service for a lab. Its journals are in the lab's folder and end with it. */
    public static SessionWork onLab(SessionAccess session) {
        return on(session, session.guide().ownFolder().orElseThrow().resolve("operations"));
    }

    @Override
    public Inspection inspection() {
        return inspection;
    }

    @Override
    public CompletionStage<OperationProgress> start(
            Plan plan, OperationPace pace, MoveMethod method, Set<Harm> accepted) {
        RunnerOptions chosen = RunnerOptions.DEFAULT.withMethod(method).accepting(accepted);
        return tasks.submit(() -> abandonFailed(plan))
                .thenCompose(next -> startExclusively(() -> startNext(next, pace, chosen)));
    }

    /** Abandons a failed operation, as {@link #abandon} does, if the next plan passes the preflight checks. */
    private Plan abandonFailed(Plan next) throws IOException, InterruptedException {
        OperationRun failed = currentRun().filter(OperationRun::hasFailed).orElse(null);
        if (failed != null) {
            requireMayChange();
            Preflight.require(next, inspection.views());
            stopWaitingForFailover(failed);
            synchronized (controlLock) {
                try (ClusterLock _ = locks.take(failed.state().operation().plan())) {
                    failed.abandon(failed.settle(inspection.views(), inspection::views));
                } catch (ClusterLock.HeldException held) {
                    if (LockClaim.isNeededFor(next)) {
                        throw held;
                    }
                    // a failover must not wait, and the slots are the other program's now
                    failed.cancel();
                }
                closeIfOver(failed);
            }
        }
        return next;
    }

    private OperationProgress startNext(Plan plan, OperationPace pace, RunnerOptions chosen) throws IOException {
        // before the lock, because the journal tells more about an operation of this computer
        journals.requireNoUnfinished(plan.madeFor().nodes()::contains, plan.kind());
        return locks.launch(plan, lock -> startNext(plan, pace, chosen, lock));
    }

    private OperationProgress startNext(Plan plan, OperationPace pace, RunnerOptions chosen, ClusterLock lock)
            throws IOException {
        List<NodeView> views = inspection.views();
        ClusterTopology now = MergedView.of(views);
        journals.requireNoUnfinished(node -> now.node(node).isPresent(), plan.kind());
        Preflight.require(plan, views);
        if (plan.kind() == PlanKind.CREATE) {
            inspection.newcomers().requireEmpty(plan);
        } else if (plan.kind() == PlanKind.BACKUP) {
            new BackupFiles(context.backups()).setAside();
        }
        RunnerOptions options = currentRun()
                .map(last -> new UnfinishedWork(context.gateway(), last.state(), now).optionsFor(plan, chosen))
                .orElse(chosen);
        List<Reason> doubts = currentRun()
                .filter(last -> plan.kind() == PlanKind.UNDO && !plan.moves().isEmpty())
                .map(last -> last.state().phase() == OperationPhase.CANCELLED
                        ? last.rollbackDoubts(last.recovery(views), now)
                        : last.recovery(views).incompleteness(last.state()).stream()
                                .toList())
                .orElse(List.of());
        OperationRun next = OperationRun.begin(context, journals, plan, now, options, pace, OperationListener.NONE);
        return launchOrRelease(next, lock, () -> {
            doubts.forEach(doubt -> next.markUnverified(0, doubt));
            return next.attempt(now);
        });
    }

    /** Releases the journal if no attempt can be prepared. The user can then resume the operation once the cause is fixed. */
    private OperationProgress launchOrRelease(
            OperationRun operation, ClusterLock lock, Supplier<Attempts.Attempt> preparation) {
        Attempts.Attempt attempt;
        try {
            attempt = preparation.get();
        } catch (RuntimeException refused) {
            closeQuietly(operation);
            throw refused;
        }
        return launch(operation, lock, attempt);
    }

    @Override
    public synchronized Optional<OperationProgress> current() {
        return Optional.ofNullable(run).map(OperationRun::progress);
    }

    @Override
    public void pause() {
        currentRun().ifPresent(OperationRun::pause);
    }

    @Override
    public void resume() {
        OperationRun operation;
        synchronized (this) {
            operation = run;
            // a failed operation may be resumed while its thread still waits for a failover
            if (operation == null
                    || operation.isOver()
                    || starting
                    || (runnerThread != null && !operation.hasFailed())) {
                return;
            }
            starting = true;
        }
        operation.problem(Optional.empty());
        tasks.submit(() -> resumeRun(operation)).whenComplete((progress, failure) -> {
            synchronized (this) {
                starting = false;
            }
            if (failure != null) {
                operation.problem(Optional.of(Reason.of(failure)));
            }
        });
    }

    private OperationProgress resumeRun(OperationRun operation) throws IOException, InterruptedException {
        requireMayChange();
        stopWaitingForFailover(operation);
        return locks.launch(operation.state().operation().plan(), lock -> {
            List<NodeView> views = inspection.views();
            synchronized (controlLock) {
                if (operation.isOver()) {
                    lock.close();
                    return operation.progress();
                }
                operation.guardBy(lock);
                return launch(operation, lock, operation.attempt(views));
            }
        });
    }

    /** Stops a failed operation from waiting for a failover, because the user has decided otherwise. */
    private void stopWaitingForFailover(OperationRun operation) throws InterruptedException {
        Thread last;
        synchronized (this) {
            last = runnerThread;
        }
        if (last != null && operation.hasFailed()) {
            operation.pause();
            last.join();
        }
    }

    @Override
    public void cancel() {
        currentRun()
                .ifPresent(operation -> tasks.submit(() -> {
                            stopWaitingForFailover(operation);
                            synchronized (controlLock) {
                                operation.cancel();
                                closeIfOver(operation);
                            }
                            return operation.state();
                        })
                        .exceptionally(failure -> {
                            operation.problem(Optional.of(Reason.of(failure)));
                            return operation.state();
                        }));
    }

    @Override
    public CompletionStage<Void> checkRollback() {
        return tasks.submit(() -> {
                    List<NodeView> views = inspection.views();
                    return currentRun().map(last -> last.rollbackDoubts(last.recovery(views), MergedView.of(views)));
                })
                .thenAccept(doubts -> {});
    }

    @Override
    public void setPace(OperationPace pace) {
        currentRun().ifPresent(operation -> operation.setPace(pace));
    }

    @Override
    public void proceed() {
        currentRun().ifPresent(OperationRun::proceed);
    }

    @Override
    public CompletionStage<List<UnfinishedOperation>> unfinished() {
        return tasks.submit(() -> {
            List<NodeView> views = inspection.views();
            List<UnfinishedOperation> left = new ArrayList<>();
            for (Path path : journals.unfinished(MergedView.of(views))) {
                if (!JournalFile.isInUse(path)) {
                    OperationState state = OperationRun.left(path);
                    left.add(new UnfinishedOperation(
                            state, JournalFile.startedMillis(path), RecoveryAdvisor.advise(state, views)));
                }
            }
            return List.copyOf(left);
        });
    }

    @Override
    public CompletionStage<OperationProgress> resumeUnfinished(String id, OperationPace pace) {
        return startExclusively(() -> {
            Path journal = unfinishedJournal(id);
            return locks.launch(planOf(journal), lock -> {
                List<NodeView> views = inspection.views();
                OperationRun operation = reopen(journal, pace);
                return launchOrRelease(operation, lock, () -> operation.attempt(views));
            });
        });
    }

    @Override
    public CompletionStage<OperationProgress> rollBackUnfinished(String id, OperationPace pace) {
        return startExclusively(() -> {
            Path journal = unfinishedJournal(id);
            return locks.launch(planOf(journal), lock -> rollBack(journal, pace, lock));
        });
    }

    private OperationProgress rollBack(Path journal, OperationPace pace, ClusterLock lock) throws IOException {
        try (OperationRun operation = reopen(journal, pace)) {
            List<NodeView> views = operation.settle(inspection.views(), inspection::views);
            ClusterTopology now = MergedView.of(views);
            Recovery recovery = operation.recovery(views);
            if (Rollbacks.reversed(recovery, views).isEmpty()) {
                operation.abandon(views);
                lock.close();
                return operation.progress();
            }
            OperationRun back = operation.beginRollback(journals, recovery, now, OperationListener.NONE);
            return launchOrRelease(back, lock, () -> back.attempt(now));
        }
    }

    @Override
    public CompletionStage<Void> abandon(String id) {
        return tasks.submit(() -> {
                    Path journal = unfinishedJournal(id);
                    try (OperationRun operation = reopen(journal, OperationPace.FULL);
                            ClusterLock _ =
                                    locks.take(operation.state().operation().plan())) {
                        operation.abandon(operation.settle(inspection.views(), inspection::views));
                        return operation.state();
                    }
                })
                .thenAccept(state -> {});
    }

    @Override
    public synchronized boolean isRunning() {
        return runnerThread != null;
    }

    @Override
    public void close() {
        Thread thread;
        OperationRun last;
        synchronized (this) {
            closed = true;
            thread = runnerThread;
            last = run;
        }
        try {
            if (thread != null && last != null) {
                last.pause();
                if (!thread.join(TIMEOUT_AT_THE_END)) {
                    LOG.warn("No safe point was reached in time; the next start finds {}", last.journal());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (last != null) {
            closeQuietly(last);
        }
        tasks.shutdown();
    }

    /** Makes the operation the latest one, and runs its steps on a new thread. */
    private OperationProgress launch(OperationRun operation, ClusterLock lock, Attempts.Attempt attempt) {
        Thread thread = Thread.ofPlatform().name("operation").daemon().unstarted(() -> {
            Runnable release = session.gateway().holdServers();
            try {
                attempt.run();
            } catch (IOException | RuntimeException e) {
                LOG.warn("The operation {} stopped", operation.journal().getFileName(), e);
                operation.problem(Optional.of(Reason.of(e)));
            } finally {
                release.run();
                onAttemptEnded(operation, lock);
            }
        });
        synchronized (this) {
            if (closed || runnerThread != null) {
                closeQuietly(operation);
                throw new RefusedException(closed ? PlanObstacle.CONNECTION_CLOSED : LockObstacle.UNDER_WAY);
            }
            OperationRun before = run;
            if (before != null && before != operation) {
                closeQuietly(before);
            }
            run = operation;
            runnerThread = thread;
        }
        operation.problem(Optional.empty());
        operation.guardBy(lock);
        session.guide().starting(operation.state().operation().plan());
        thread.start();
        return operation.progress();
    }

    private void onAttemptEnded(OperationRun operation, ClusterLock lock) {
        synchronized (this) {
            locks.ending(lock);
            runnerThread = null;
        }
        closeIfOver(operation);
        lock.close();
        files.note(operation.state());
        session.guide().stopped(operation.state());
        session.guide().refresh();
    }

    private void closeIfOver(OperationRun operation) {
        if (operation.isOver()) {
            closeQuietly(operation);
        }
    }

    private static void closeQuietly(OperationRun operation) {
        try {
            operation.close();
        } catch (IOException e) {
            LOG.warn("The journal {} could not be closed", operation.journal(), e);
        }
    }

    /** Runs work that starts an operation. Refuses while another operation is running or unfinished. */
    private CompletionStage<OperationProgress> startExclusively(Callable<OperationProgress> work) {
        return tasks.submit(() -> {
            requireMayChange();
            synchronized (this) {
                OperationRun last = run;
                if (starting || runnerThread != null) {
                    throw new RefusedException(LockObstacle.UNDER_WAY);
                }
                if (last != null && !last.isOver()) {
                    throw new RefusedException(LockObstacle.STOPPED_ON_ITS_WAY);
                }
                starting = true;
            }
            try {
                return work.call();
            } finally {
                synchronized (this) {
                    starting = false;
                }
            }
        });
    }

    private void requireMayChange() {
        if (session.gateway().mode() == ConnectionMode.OBSERVE) {
            throw new RefusedException(PlanObstacle.ONLY_OBSERVES);
        }
    }

    private OperationRun reopen(Path journal, OperationPace pace) throws IOException {
        return OperationRun.reopen(context, journal, RunnerOptions.DEFAULT, pace, OperationListener.NONE);
    }

    private static Plan planOf(Path journal) throws IOException {
        return OperationRun.left(journal).operation().plan();
    }

    private Path unfinishedJournal(String id) throws IOException {
        for (Path path : journals.unfinished(MergedView.of(inspection.views()))) {
            if (JournalFile.id(path).equals(id)) {
                return path;
            }
        }
        throw new RefusedException(Leftover.NOT_LEFT, id);
    }

    private synchronized Optional<OperationRun> currentRun() {
        return Optional.ofNullable(run);
    }
}
