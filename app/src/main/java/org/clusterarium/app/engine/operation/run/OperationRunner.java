package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.app.engine.operation.step.CheckMaintenanceStep;
import org.clusterarium.app.engine.operation.step.FindRestartsStep;
import org.clusterarium.app.engine.operation.step.ReopenSlotsStep;
import org.clusterarium.app.engine.operation.step.RunningStep;
import org.clusterarium.app.engine.operation.step.Step;
import org.clusterarium.app.engine.operation.step.StepContext;
import org.clusterarium.app.engine.operation.step.StepProgress;
import org.clusterarium.app.engine.operation.verify.MoveCheck;
import org.clusterarium.app.engine.operation.verify.ReadBack;
import org.clusterarium.app.engine.operation.verify.ServerReader;
import org.clusterarium.model.operation.MoveConcurrency;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.operation.RolePin;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterTopology;
import org.jspecify.annotations.Nullable;

/**
 * Carries an operation out. Every step is in the journal, on the disk, before its first command leaves. One thread runs it
 * all, the caller's; answers come to it through a queue. A pause may be asked for from anywhere.
 */
public final class OperationRunner {
    private final JournalFile journal;

    private final OperationListener listener;
    private final StepContext context;
    private final BlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
    private final Map<Integer, RunningStep> running = new TreeMap<>();

    private final Map<Integer, ReadBack> readBacks = new TreeMap<>();

    /** Checks to repeat because a server was unreachable or lagging, with their step numbers. */
    private final Map<MoveCheck, Integer> openChecks;

    private final Set<Integer> checkedAgain = new HashSet<>();

    private final ProgressTally tally;
    private OperationState state;
    /** The state at the last search for steps that are ready to start. */
    private @Nullable OperationState lastSearchedState;

    private Map<Integer, StepAdvice> advice = Map.of();
    private @Nullable OperationEvent pendingStop;
    private @Nullable IOException journalFailure;

    /**
     * Creates a runner that does not ask what the servers can do. It moves all slots by SETSLOT and MIGRATE.
     *
     * @param now the cluster as its nodes describe themselves: addresses, and the masters to notify of new owners
     */
    public OperationRunner(
            OperationContext context,
            JournalFile journal,
            OperationState state,
            ClusterTopology now,
            RunnerOptions options,
            OperationListener listener) {
        this(
                new StepContext(context, state.operation().plan(), now, ServerCapabilities.MINIMAL, options),
                journal,
                state,
                listener,
                new LinkedHashMap<>());
    }

    /** @param openChecks shared by all attempts of the operation */
    OperationRunner(
            StepContext context,
            JournalFile journal,
            OperationState state,
            OperationListener listener,
            Map<MoveCheck, Integer> openChecks) {
        this.openChecks = openChecks;
        this.context = context;
        this.tally = new ProgressTally(context.plan());
        this.journal = journal;
        this.state = state;
        this.listener = listener;
    }

    /**
     * Runs the operation until it is done, has failed, or was paused. Blocks.
     *
     * @return the state when it stopped
     * @throws IOException if the journal cannot be written; what was under way has come to a safe point
     */
    public OperationState run() throws IOException {
        startReady();
        reportProgress();
        while (!running.isEmpty()) {
            handleRepliesAndSend();
            applyPendingStop();
            startReady();
            if (running.isEmpty() && !context.endsOfMoves().isEmpty()) {
                check(new FindRestartsStep());
            } else if (state.phase() == OperationPhase.DONE && context.plan().kind() == PlanKind.MAINTENANCE) {
                check(new CheckMaintenanceStep());
            }
            // report after starting steps: one that waits for the user sends nothing, so no reply would trigger a
            // report later
            reportProgress();
        }
        if (journalFailure != null) {
            throw journalFailure;
        }
        return state;
    }

    /**
     * Goes on with an operation that was interrupted, paused or has failed. Blocks, and ends as {@link #run()} does.
     *
     * @param recovery from fresh views
     * @throws RefusedException if a step is blocked
     */
    public OperationState resume(Recovery recovery) throws IOException {
        Map<Integer, StepAdvice> byStep = new TreeMap<>();
        for (StepAdvice one : recovery.steps()) {
            boolean isOver = state.status(one.step().number()) == StepStatus.DONE;
            if (!isOver && one.verdict() == StepAdvice.Verdict.BLOCKED) {
                Reason why = one.reason().orElseThrow();
                throw new RefusedException(
                        "Step " + (one.step().number() + 1) + " cannot be carried out: " + why.text(), why);
            }
            byStep.put(one.step().number(), one);
        }
        context.follow(state, inbox::add);
        for (PlanStep step : recovery.preparation()) {
            runUnplanned(Step.of(context, step)).failure().ifPresent(why -> {
                throw new RefusedException(why);
            });
            RolePin.releasedBy(step).ifPresent(node -> journalAndApply(new OperationEvent.Pinned(node, false)));
        }
        reopenBrokenMoves(recovery.steps().stream()
                .filter(StepAdvice::isOpen)
                .map(StepAdvice::resumeAs)
                .toList());
        advice = byStep;
        tally.countDoneSteps(state);
        journalAndApply(new OperationEvent.Resume());
        for (MoveCheck check : List.copyOf(openChecks.keySet())) {
            repeat(check, Objects.requireNonNull(openChecks.get(check)));
        }
        return run();
    }

    /** Runs a check that belongs to no single step, and journals its doubts. */
    private void check(Step check) throws IOException {
        runUnplanned(check)
                .progress()
                .verifications()
                .forEach(doubt -> journalAndApply(new OperationEvent.Verified(0, doubt)));
        applyPendingStop();
    }

    /** Runs a rollback. Blocks, and ends as {@link #run()} does. */
    OperationState rollBack() throws IOException {
        context.follow(state, inbox::add);
        reopenBrokenMoves(context.plan().steps());
        return run();
    }

    private void reopenBrokenMoves(List<PlanStep> steps) throws IOException {
        for (PlanStep step : steps) {
            if (step instanceof PlanStep.MoveSlots(var move)) {
                // if this fails, the move meets the same trouble and reports it
                runUnplanned(new ReopenSlotsStep(context, move));
            }
        }
    }

    /** Runs a step that is not in the journal, such as one that each recovery derives anew. Returns when it has ended. */
    private RunningStep runUnplanned(Step unplanned) throws IOException {
        RunningStep step = RunningStep.start(context, unplanned);
        while (!step.isFinished()) {
            handleRepliesAndSend();
            if (pendingStop != null) {
                step.stop();
            }
        }
        return step;
    }

    /** Repeats an open check. It waits for replies on another thread, because simulated time passes only while this thread works. */
    private void repeat(MoveCheck check, int step) throws IOException {
        ClusterTopology before = state.operation().before();
        CompletableFuture<List<Verification>> results =
                CompletableFuture.supplyAsync(() -> context.repeat(check, before), Thread::startVirtualThread);
        var unused = results.handle((found, failure) -> inbox.add(() -> {}));
        while (!results.isDone()) {
            handleRepliesAndSend();
        }
        results.join().forEach(result -> recordVerification(step, result));
        checkedAgain.add(step);
        if (!check.isWorthRepeating()) {
            openChecks.remove(check);
        }
    }

    /** Asks for a stop at the next safe point: open slots are completed, unless they are large. Safe to call from any thread. */
    public void pause() {
        inbox.add(() -> pendingStop = pendingStop == null ? new OperationEvent.Pause() : pendingStop);
    }

    /** Asks for the end at the next safe point; what was moved stays moved. Safe to call from any thread. */
    public void cancel() {
        inbox.add(() -> pendingStop = new OperationEvent.Cancel());
    }

    /** The state of the operation. Only for the runner's caller, after it has stopped. */
    OperationState state() {
        return state;
    }

    /** Continues the steps that wait for the user, such as {@link PlanStep.HandOver}. Safe to call from any thread. */
    public void proceed() {
        inbox.add(() -> running.values().forEach(RunningStep::proceed));
    }

    /** Changes the pace. Safe to call from any thread. */
    public void pace(OperationPace pace) {
        inbox.add(() -> {
            context.throttle().pace(pace, System.nanoTime());
            lastSearchedState = null;
            if (!pace.equals(state.pace())) {
                journalAndApply(new OperationEvent.Paced(pace.keysPerSecond()));
            }
        });
    }

    private void applyPendingStop() {
        OperationEvent wanted = pendingStop;
        if (wanted == null) {
            return;
        }
        pendingStop = null;
        boolean isCancelled = state.phase() == OperationPhase.CANCELLING || state.phase() == OperationPhase.CANCELLED;
        if (!(isCancelled && wanted instanceof OperationEvent.Pause)) {
            if (journalFailure == null) {
                journalAndApply(wanted);
            }
            stopRunning();
        }
    }

    private void stopRunning() {
        running.values().forEach(RunningStep::stop);
        // wake this thread: a pipeline that waits for its pace has sent nothing, so no reply will wake it
        inbox.add(() -> {});
    }

    /** Starts all steps that are ready. Searches only if the state or the pace has changed. */
    private void startReady() {
        boolean again = state != lastSearchedState;
        while (again && journalFailure == null) {
            again = false;
            for (OperationStep step : state.ready(concurrency())) {
                if (!journalAndApply(new OperationEvent.Begun(step.number()))) {
                    return;
                }
                Optional<PlanStep> todo = remainingWork(step);
                if (todo.isPresent()) {
                    start(step.number(), todo.get());
                } else {
                    recordVerification(step.number(), verificationOfSkipped(step));
                    journalAndApply(new OperationEvent.Done(step.number()));
                    again = true;
                }
            }
        }
        lastSearchedState = state;
    }

    /** People who watch a move can follow it best if its slots leave in their order. */
    private MoveConcurrency concurrency() {
        return context.throttle().pace().slotsPerSecond() > 0
                ? MoveConcurrency.DISJOINT
                : context.capabilities().concurrency();
    }

    /** The verification of a step that recovery found done in the nodes' views. Views say nothing about keys, so a move passes only after a repeated check. */
    private Verification verificationOfSkipped(OperationStep step) {
        StepAdvice known = advice.get(step.number());
        boolean isLeftOut = known != null && known.verdict() == StepAdvice.Verdict.NOT_NEEDED;
        if (isLeftOut && step.step() instanceof PlanStep.Reset reset) {
            // the node is down, and still takes itself for a member when it returns
            return Verification.unverified(Leftover.FORGOTTEN_ONLY, reset.node());
        } else if (isLeftOut
                && step.step() instanceof PlanStep.Replicate(var replica, var master)
                && !context.now().isUsable(replica)) {
            return Verification.unverified(Leftover.REPLICA_NOT_MOVED, replica, master);
        }
        return step.move().isPresent() && !checkedAgain.contains(step.number())
                ? Verification.unverified(CheckResult.CHECK_FOUND_DONE)
                : Verification.passed(CheckResult.CHECKED_VIEWS);
    }

    private void start(int number, PlanStep planned) {
        context.follow(state, inbox::add);
        if (!(planned instanceof PlanStep.MoveSlots)) {
            readBacks.put(
                    number,
                    new ReadBack(
                            new ServerReader(
                                    context.gateway(),
                                    context.routes(),
                                    context.servers().time()),
                            context.now(),
                            planned,
                            planned instanceof PlanStep.Forget forget ? context.absentFrom(forget) : List.of()));
        }
        running.put(number, RunningStep.start(context, Step.of(context, planned)));
    }

    /** Returns the part of a step that is still to do; empty if recovery has found the step done. */
    private Optional<PlanStep> remainingWork(OperationStep step) {
        StepAdvice known = advice.get(step.number());
        if (known == null) {
            return Optional.of(step.step());
        }
        tally.countFound(step, known);
        return known.isOpen() ? Optional.of(known.resumeAs()) : Optional.empty();
    }

    /** Waits for the next item of the inbox and handles all that have arrived. Then lets the running steps send, and finishes those that have ended. */
    private void handleRepliesAndSend() throws IOException {
        try {
            context.servers().time().next(inbox).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted", e);
        }
        for (Runnable more = inbox.poll(); more != null; more = inbox.poll()) {
            more.run();
        }
        // iterate over a copy of the keys: removing from a TreeMap can change the contents of its other entries
        for (int number : new ArrayList<>(running.keySet())) {
            RunningStep step = Objects.requireNonNull(running.get(number));
            step.send();
            step.progress().takeNotes().forEach(this::journalAndApply);
            if (step.isFinished()) {
                running.remove(number);
                finish(number, step);
            }
        }
        context.sendKeys();
    }

    private void finish(int number, RunningStep step) {
        StepProgress done = step.progress();
        tally.countFinished(number, done);
        done.openChecks().forEach(check -> openChecks.put(check, number));
        done.verifications().forEach(result -> recordVerification(number, result));
        Optional<Verification> readBack = Optional.ofNullable(readBacks.remove(number))
                .filter(any -> step.isComplete())
                .map(check -> check.check(done.movedKeys()));
        if (readBack.isPresent() && readBack.get().outcome() == Verification.Outcome.FAILED) {
            journalAndApply(new OperationEvent.Failed(number, readBack.get().what()));
        } else if (step.isComplete()) {
            readBack.ifPresent(result -> recordVerification(number, result));
            journalAndApply(new OperationEvent.Done(number));
        } else if (step.failure().isEmpty()) {
            journalAndApply(
                    done.leftOpen().isEmpty()
                            ? new OperationEvent.Stopped(number)
                            : new OperationEvent.Suspended(number, done.leftOpen()));
        } else {
            journalAndApply(new OperationEvent.Failed(number, step.failure().orElseThrow()));
        }
    }

    /** Records the verification of a step. It is written to disk together with the end of the step. */
    private void recordVerification(int number, Verification result) {
        OperationEvent event = new OperationEvent.Verified(number, result);
        journal.appendLater(event, System.currentTimeMillis());
        state = state.after(event);
    }

    private void reportProgress() {
        listener.progressed(tally.progress(state, running));
    }

    /** Journals and applies an event; returns false if the journal is unwritable. Then no step starts any more, and running ones stop at a safe point. */
    private boolean journalAndApply(OperationEvent event) {
        OperationState after = state.after(event);
        if (journalFailure == null) {
            try {
                journal.append(event, System.currentTimeMillis());
            } catch (IOException e) {
                journalFailure = e;
                stopRunning();
            }
        }
        boolean mustBeWritten = event instanceof OperationEvent.Begun;
        if (journalFailure == null || !mustBeWritten) {
            state = after;
        }
        if (journalFailure != null && !mustBeWritten) {
            journal.appendLater(event, System.currentTimeMillis());
        }
        return journalFailure == null;
    }
}
