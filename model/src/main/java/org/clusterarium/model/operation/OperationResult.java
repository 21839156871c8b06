package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeId;

/** What the checks of an operation have shown, and the verdict that follows from them. It depends only on the events of the operation. Immutable. */
public final class OperationResult {
    private final OperationState state;

    OperationResult(OperationState state) {
        this.state = state;
    }

    /** The checks that passed on the servers, each kind once. Empty after a data loss, because they then hold only for part of the data. */
    public List<Reason> checks() {
        if (!losses().isEmpty()) {
            return List.of();
        }
        List<Verification> results = results();
        return Verification.checks(results).stream()
                .filter(check -> results.stream().noneMatch(result -> result.undermines(check)))
                .toList();
    }

    /** Whether this source or target is known to have restarted, or to have been replaced. */
    public boolean hasRestarted(NodeId master) {
        return lastingDoubts().contains(Reason.of(CheckResult.CHECK_TARGET_RESTARTED, master));
    }

    /** Whether a source or target has restarted or was replaced. It can have older keys, and reopen the slots that it had given away. */
    public boolean hasRestartedMaster() {
        return results().stream().anyMatch(result -> result.what().what() == CheckResult.CHECK_TARGET_RESTARTED);
    }

    /** Whether a server has failed whose keys were counted. An atomic migration counts its keys at the target, and would report too few. */
    public boolean mayMiscountKeys() {
        return hasRestartedMaster()
                || unverifiedReasons().stream().anyMatch(doubt -> doubt.what() == CheckResult.CHECK_UNANSWERED);
    }

    /** The results of all checks. Of a check that was repeated, only the later one counts. */
    private List<Verification> results() {
        List<OperationEvent.Verified> all = new ArrayList<>();
        state.eventsOf(OperationEvent.Verified.class).forEach(next -> {
            if (next.result().what().what() == CheckResult.CHECKED_AGAIN) {
                all.removeIf(earlier -> earlier.step() == next.step()
                        && earlier.result().repeated().equals(next.result()));
            } else {
                all.add(next);
            }
        });
        return all.stream().map(OperationEvent.Verified::result).toList();
    }

    /** Why the result of the steps that are done is not verified; empty if it is. */
    public List<Reason> unverifiedReasons() {
        Set<Integer> verifiedSteps = state.eventsOf(OperationEvent.Verified.class)
                .map(OperationEvent.Verified::step)
                .collect(Collectors.toSet());
        Stream<Reason> unchecked = state.steps(StepStatus.DONE).stream()
                .filter(step -> !verifiedSteps.contains(step.number()))
                .limit(1)
                .map(step -> Reason.of(CheckResult.NOT_CHECKED, step.number() + 1));
        Stream<Reason> doubted = results().stream()
                .filter(result -> result.outcome() != Verification.Outcome.PASSED)
                .map(Verification::what);
        Stream<Reason> unreached = Stream.of(state.operation().plan().unreached())
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> state.operation().plan().steps().stream().anyMatch(SentinelStep.class::isInstance)
                        ? Reason.of(CheckResult.CHECK_SENTINELS_UNREACHED, nodes.size())
                        : Reason.of(CheckResult.CHECK_UNREACHED, nodes));
        Stream<Reason> pinned =
                state.phase() == OperationPhase.DONE ? RolePin.warnings(state).stream() : Stream.empty();
        return Stream.of(unreached, pinned, doubted, unchecked)
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    /** Returns those {@link #checks} which say that a new value is not in the configuration file of some nodes. */
    public List<Reason> unsaved() {
        return checks().stream()
                .filter(check -> check.what() == CheckResult.CHECKED_NO_REWRITE
                        || check.what() == CheckResult.CHECKED_NO_FILE
                        || check.what() == CheckResult.CHECKED_REWRITE_SKIPPED)
                .toList();
    }

    /** The {@link #checks} without {@link #unsaved}. */
    public List<Reason> confirmed() {
        List<Reason> unsaved = unsaved();
        return checks().stream().filter(check -> !unsaved.contains(check)).toList();
    }

    /** The doubts about keys that also hold for a rollback of this operation. */
    public List<Reason> lastingDoubts() {
        return results().stream()
                .filter(Verification::outlastsRollback)
                .map(Verification::what)
                .toList();
    }

    /** Whether a check has not shown that all moved keys reached the replicas of their target. */
    public boolean hasOpenCheck() {
        return results().stream()
                .anyMatch(result -> result.isWorthRepeating() || result.what().what() == CheckResult.CHECK_INTERRUPTED);
    }

    /** The data losses that the checks have found. A rollback cannot undo them. */
    public List<Reason> losses() {
        return state.eventsOf(OperationEvent.Verified.class)
                .map(OperationEvent.Verified::result)
                .filter(result -> result.outcome() == Verification.Outcome.FAILED)
                .map(Verification::what)
                .filter(what -> what.what() != CheckResult.NOT_CHANGED)
                .toList();
    }

    /** Whether all steps are done, and the servers have shown the result of each. */
    public boolean isVerified() {
        return state.phase() == OperationPhase.DONE && unverifiedReasons().isEmpty();
    }

    /** What the operation has achieved so far. */
    public ResultVerdict verdict() {
        if (state.phase() != OperationPhase.DONE || isPartialRollback()) {
            return ResultVerdict.UNFINISHED;
        } else if (!losses().isEmpty() || results().stream().anyMatch(Verification::isFault)) {
            return ResultVerdict.CHECK_FAILED;
        } else if (!isVerified()) {
            return ResultVerdict.NOT_VERIFIED;
        }
        // a server without a configuration file has no place to save a value
        return unsaved().stream().allMatch(why -> why.what() == CheckResult.CHECKED_NO_FILE)
                ? ResultVerdict.VERIFIED
                : ResultVerdict.NOT_SAVED;
    }

    /** Whether this is a rollback that leaves steps out. It then is no success, even if all its own steps are done. */
    public boolean isPartialRollback() {
        return results().stream().anyMatch(result -> result.what().what() == Leftover.UNDONE_IN_PART);
    }
}
