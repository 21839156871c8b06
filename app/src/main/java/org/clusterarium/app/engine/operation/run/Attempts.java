package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.app.engine.operation.preflight.Rights;
import org.clusterarium.app.engine.operation.step.StepContext;
import org.clusterarium.app.engine.operation.verify.MoveCheck;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterTopology;
import org.jspecify.annotations.Nullable;

/** Prepares and runs the attempts of one operation: the first one, and one more after each pause, failure or interruption. Blocks. */
final class Attempts {
    private final OperationContext context;
    private final RunJournal journal;
    private final RunnerOptions options;
    private final RunControl control;
    private final RunProgress progress;
    private final MasterRestarts restarts;
    private final Map<MoveCheck, Integer> openChecks = new LinkedHashMap<>();

    /** The capabilities queried during preflight, kept for the first attempt, which follows at once. */
    private volatile @Nullable ServerCapabilities preflightCapabilities;

    /** The steps of the last attempt by their numbers, with the nodes that took part in them. */
    private Map<Integer, PlanStep> carriedOut = Map.of();

    Attempts(
            OperationContext context,
            RunJournal journal,
            RunnerOptions options,
            RunControl control,
            RunProgress progress,
            MasterRestarts restarts) {
        this.context = context;
        this.journal = journal;
        this.options = options;
        this.control = control;
        this.progress = progress;
        this.restarts = restarts;
    }

    /** An attempt that is prepared and ready to run. From now on, requests to pause or cancel reach its runner. */
    interface Attempt {
        /**
         * Works until the operation is done, has failed, was paused or cancelled. Blocks; as {@link OperationRunner#run()}. Lowers the thread's priority, because
         * servers and their clients may run on this machine.
         */
        OperationState run() throws IOException;
    }

    /** Saves the first attempt from asking the servers again. */
    void afterPreflight(ServerCapabilities capabilities) {
        preflightCapabilities = capabilities;
        progress.movesWith(capabilities::driver);
    }

    /** Prepares the first attempt. */
    Attempt first(ClusterTopology now) {
        control.release();
        progress.resetCarryOver();
        carriedOut = journal.state().operation().steps().stream()
                .collect(Collectors.toMap(OperationStep::number, OperationStep::step));
        ServerCapabilities known = preflightCapabilities;
        preflightCapabilities = null;
        Plan plan = journal.state().operation().plan();
        return attempt(
                known == null
                        ? StepContext.ask(context, plan, now, options)
                        : new StepContext(context, plan, now, known, options),
                plan.kind() == Plan.PlanKind.UNDO ? OperationRunner::rollBack : OperationRunner::run);
    }

    /** Prepares an attempt that resumes after a pause, failure or interruption. */
    Attempt resuming(List<NodeView> views) {
        control.release();
        progress.resetCarryOver();
        return nextAttempt(views);
    }

    private Attempt nextAttempt(List<NodeView> found) {
        journal.state().operation().plan().requireServers(context.gateway()::recall);
        List<NodeView> views = unfinished(MergedView.of(found)).endMovesUnlessPickedUp(found);
        Recovery recovery = RecoveryAdvisor.advise(journal.state(), views);
        carriedOut = recovery.steps().stream()
                .collect(Collectors.toMap(advice -> advice.step().number(), StepAdvice::resumeAs));
        List<PlanStep> steps = recovery.steps().stream()
                .filter(StepAdvice::isOpen)
                .map(StepAdvice::resumeAs)
                .toList();
        recovery.requireNoFurtherLoss(journal.state());
        ClusterTopology now = MergedView.of(views);
        Plan plan = journal.state().operation().plan();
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
                advice.doubts(journal.state().operation().before(), now)
                        .forEach(why -> journal.markUnverified(advice.step().number(), why));
            }
        }
        restarts.doubts(journal.state(), now, openChecks.isEmpty())
                .forEach((doubt, step) -> journal.markUnverified(step, doubt));
        return attempt(next, one -> one.resume(recovery));
    }

    /** Starts a runner, by {@code run} or {@code resume}. */
    private interface Starter {
        OperationState go(OperationRunner one) throws IOException;
    }

    UnfinishedWork unfinished(ClusterTopology now) {
        return new UnfinishedWork(context.gateway(), journal.state(), now);
    }

    private Attempt attempt(StepContext steps, Starter go) {
        MasterRestarts.unnoted(journal.state(), steps.capabilities()).forEach(journal::appendLater);
        OperationRunner one = new OperationRunner(steps, journal.file(), journal.state(), progress, openChecks);
        // the runner reads its inbox only after the first steps have begun
        steps.throttle().pace(control.pace(), System.nanoTime());
        progress.movesWith(steps.capabilities()::driver);
        progress.attemptStarted();
        control.runnerStarted(one);
        return () -> {
            // a move gives way to real servers and their clients; in a lab, the animation would starve it
            if (context.gateway().mode() != ConnectionMode.LAB) {
                Thread.currentThread().setPriority(Thread.MIN_PRIORITY);
            }
            try {
                go.go(one);
            } finally {
                journal.catchUpWith(one);
                progress.attemptEnded();
                control.runnerEnded();
            }
            return journal.state().phase() == OperationPhase.FAILED ? resumeAfterFailover(steps) : journal.state();
        };
    }

    /** After a failure, waits for a failover of a master involved and then resumes. The new master has the slots, and both ends report each slot's state. */
    private OperationState resumeAfterFailover(StepContext failed) throws IOException {
        SuccessorWatch watch = new SuccessorWatch(
                context.gateway(),
                carriedOut,
                failed.withHungNodes(),
                control::isStopWanted,
                why -> progress.awaits(Optional.of(why)),
                this::noteTakenSlots);
        try {
            Optional<List<NodeView>> views = watch.await(journal.state(), failed.capabilities());
            if (views.isEmpty()) {
                return journal.state();
            }
            progress.carryOver();
            return nextAttempt(views.get()).run();
        } catch (RefusedException refused) {
            // the old master woke up before its successor could claim its slots, so the first failure stands
            if (refused.reason().what() == Drift.LOST_NODE_ANSWERS) {
                noteTakenSlots(unfinished(failed.now()).views());
                return journal.state();
            }
            throw refused;
        } finally {
            // not earlier: while the next attempt is prepared, the user must see that the plan will go on
            progress.awaits(Optional.empty());
        }
    }

    private void noteTakenSlots(List<NodeView> views) {
        control.setProblem(
                views.isEmpty() || journal.state().operation().plan().moves().isEmpty()
                        ? Optional.empty()
                        : RecoveryAdvisor.advise(journal.state(), views).takenSlots());
    }
}
