package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * The state of an operation: a fold over its events, the same live and from the journal. Immutable. Legal transitions of a step: PENDING, FAILED or INTERRUPTED to
 * BEGUN; BEGUN to DONE, PENDING (stopped), FAILED or INTERRUPTED. Steps begin only if no pause or cancellation is requested and no step has failed since the last
 * {@link OperationEvent.Resume}.
 */
public final class OperationState {
    private enum Request {
        RUN,
        PAUSE,
        CANCEL
    }

    private final Operation operation;
    private final List<StepStatus> statuses;
    private final Map<Integer, Reason> reasons;
    private final Request request;

    /** The events so far, except the frequent Begun and Done events. */
    private final List<OperationEvent> retainedEvents;

    private OperationState(
            Operation operation,
            List<StepStatus> statuses,
            Map<Integer, Reason> reasons,
            Request request,
            List<OperationEvent> retainedEvents) {
        this.operation = operation;
        this.statuses = statuses;
        this.reasons = reasons;
        this.request = request;
        this.retainedEvents = retainedEvents;
    }

    public static OperationState of(Operation operation) {
        List<StepStatus> pending = Collections.nCopies(operation.steps().size(), StepStatus.PENDING);
        return new OperationState(operation, pending, Map.of(), Request.RUN, List.of());
    }

    public Operation operation() {
        return operation;
    }

    public StepStatus status(int step) {
        return statuses.get(step);
    }

    /** Why the step failed, empty if it did not. */
    public Optional<Reason> reason(int step) {
        return Optional.ofNullable(reasons.get(step));
    }

    /** Whether a step has failed on keys at a target that did not come from this operation. Afterwards, keys at a target are replaced only with the user's consent. */
    public boolean metForeignKeys() {
        return eventsOf(OperationEvent.Failed.class)
                .anyMatch(failed -> Remedy.of(failed.reason()) == Remedy.REPLACE_OR_REMOVE);
    }

    /** Whether keys were copied before their slot was marked, see {@link OperationEvent.Copying}. */
    public boolean copies() {
        return retainedEvents.contains(new OperationEvent.Copying());
    }

    /** Whether the operation failed without changing anything, because its steps only read or were refused. Then there is nothing to resume or undo. */
    public boolean hasChangedNothing() {
        // what was stopped at a safe point is pending as well, and may have moved a part
        return !steps(StepStatus.FAILED).isEmpty()
                && (operation.plan().kind() == PlanKind.BACKUP
                        || operation.steps().stream()
                                .allMatch(step ->
                                        status(step.number()) == StepStatus.PENDING || wasRefused(step.number())));
    }

    private boolean wasRefused(int step) {
        return status(step) == StepStatus.FAILED
                && reason(step)
                        .filter(reason -> operation.steps().get(step).step() instanceof PlanStep.SaveData
                                || reason.what() == SentinelObstacle.SENTINEL_REFUSES
                                || reason.what() == StepObstacle.KEYS_ONLY_THERE
                                || reason.what() == StepObstacle.PROBE_REFUSED
                                || reason.what() == ConfigObstacle.PASSWORD_UNCHANGED
                                || operation.plan().kind() == PlanKind.CONFIGURE && isRefusedSetting(reason)
                                || reason.what() == ConfigObstacle.TRIAL_UNDONE
                                        && reason.all().noneMatch(harm -> harm.what() == ConfigObstacle.TRIAL_EVICTS))
                        .isPresent();
    }

    /** Whether a server has explicitly refused a setting. A server that did not reply may have applied it. */
    private static boolean isRefusedSetting(Reason reason) {
        return reason.what() == StepObstacle.TAKES_IT_NOT
                && reason.all().noneMatch(cause -> cause.what() == StepObstacle.NO_REPLY);
    }

    /** The steps that have changed a {@code replica-priority} for a failover, by their numbers, if no later step has restored it. */
    public Map<Integer, SentinelStep.Prefer> unrestoredPriorities() {
        Map<Integer, SentinelStep.Prefer> changed = new TreeMap<>();
        for (OperationStep step : operation.steps()) {
            if (step.step() instanceof SentinelStep.Prefer prefer) {
                if (!prefer.isBack() && hasSetPriority(step.number())) {
                    changed.put(step.number(), prefer);
                } else if (status(step.number()) == StepStatus.DONE) {
                    changed.values().removeIf(earlier -> earlier.replica().equals(prefer.replica()));
                }
            }
        }
        return changed;
    }

    /** The step sets the priority before it waits for the Sentinels, so one that was stopped has set it too. */
    private boolean hasSetPriority(int step) {
        return retainedEvents.contains(new OperationEvent.Stopped(step))
                || status(step) != StepStatus.PENDING
                        && reason(step).filter(OperationState::isRefusedSetting).isEmpty();
    }

    /** The ids that a source or target had before its slots moved; empty if the journal has none. */
    public Optional<OperationEvent.Identified> identityOf(NodeId master) {
        return eventsOf(OperationEvent.Identified.class)
                .filter(event -> event.master().equals(master))
                .findFirst();
    }

    /** The folder in which a backup has begun; empty before that, and for other operations. */
    public Optional<String> backupFolder() {
        return eventsOf(OperationEvent.Saving.class)
                .map(OperationEvent.Saving::folder)
                .findFirst();
    }

    /** The recorded states of servers that were handed over for a restart, in order. */
    public List<OperationEvent.Noted> notes() {
        return eventsOf(OperationEvent.Noted.class).toList();
    }

    /** What the checks on the servers have shown so far. */
    public OperationResult result() {
        return new OperationResult(this);
    }

    /** Whether a step has failed because roles or keys have changed since the plan was made. The user then needs a new plan, not another attempt. */
    public boolean isOutdated() {
        return steps(StepStatus.FAILED).stream()
                .flatMap(step -> reason(step.number()).stream())
                .anyMatch(Remedy::needsNewPlan);
    }

    /** Whether keys or slots were limited at any time. */
    public boolean wasPaced() {
        return eventsOf(OperationEvent.Paced.class).findAny().isPresent();
    }

    /** How the user wants the slots to move. */
    public MoveMethod method() {
        return retainedEvents.contains(new OperationEvent.Atomic()) ? MoveMethod.ATOMIC : MoveMethod.KEY_BY_KEY;
    }

    /** The most recently chosen pace. */
    public OperationPace pace() {
        return eventsOf(OperationEvent.Paced.class)
                .map(paced -> new OperationPace(paced.keysPerSecond()))
                .reduce(OperationPace.FULL, (earlier, later) -> later);
    }

    <T> Stream<T> eventsOf(Class<T> kind) {
        return retainedEvents.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** Steps with the status, in order. */
    public List<OperationStep> steps(StepStatus status) {
        return operation.steps().stream()
                .filter(step -> statuses.get(step.number()) == status)
                .toList();
    }

    public OperationPhase phase() {
        boolean underWay = statuses.contains(StepStatus.BEGUN);
        boolean failed = statuses.contains(StepStatus.FAILED);
        if (statuses.stream().allMatch(status -> status == StepStatus.DONE)) {
            return OperationPhase.DONE;
        }
        if (request == Request.CANCEL) {
            return underWay ? OperationPhase.CANCELLING : OperationPhase.CANCELLED;
        }
        if (failed) {
            return underWay ? OperationPhase.FAILING : OperationPhase.FAILED;
        }
        if (request == Request.PAUSE
                && !underWay
                && steps(StepStatus.INTERRUPTED).size() > Suspensions.of(this).size()) {
            return OperationPhase.INTERRUPTED;
        }
        if (request == Request.PAUSE) {
            return underWay ? OperationPhase.PAUSING : OperationPhase.PAUSED;
        }
        boolean untouched = statuses.stream().allMatch(status -> status == StepStatus.PENDING);
        return untouched ? OperationPhase.READY : OperationPhase.RUNNING;
    }

    /** Whether the operation is changing the servers or will continue to. A failed one does not count: it is not maintenance, and another plan may replace it. */
    public boolean isUnderWay() {
        OperationPhase phase = phase();
        return phase != OperationPhase.DONE && phase != OperationPhase.CANCELLED && phase != OperationPhase.FAILED;
    }

    /** Returns the steps that may begin now, in order. Together with the running ones they stay within the concurrency limits. */
    public List<OperationStep> ready(MoveConcurrency concurrency) {
        if (request != Request.RUN || statuses.contains(StepStatus.FAILED)) {
            return List.of();
        }
        int stage = operation.steps().stream()
                .filter(step -> status(step.number()) != StepStatus.DONE)
                .mapToInt(OperationStep::stage)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
        List<OperationStep> taken = new ArrayList<>(steps(StepStatus.BEGUN));
        List<OperationStep> ready = new ArrayList<>();
        for (OperationStep step : operation.steps()) {
            StepStatus status = status(step.number());
            boolean mayBegin = status == StepStatus.PENDING || status == StepStatus.INTERRUPTED;
            if (step.stage() == stage && mayBegin && concurrency.hasRoom(step, taken) && !awaitsEarlier(step)) {
                taken.add(step);
                ready.add(step);
            }
        }
        return ready;
    }

    /** Whether an earlier step has yet to move some of the same slots. A rollback may move them twice. */
    boolean awaitsEarlier(OperationStep step) {
        SlotSet slots = step.move().map(SlotMove::slots).orElse(SlotSet.EMPTY);
        return operation.steps().subList(0, step.number()).stream()
                .filter(earlier -> status(earlier.number()) != StepStatus.DONE)
                .flatMap(earlier -> earlier.move().stream())
                .anyMatch(move -> !move.slots().and(slots).isEmpty());
    }

    /** @throws IllegalStateException if the event cannot follow, or names no step */
    public OperationState after(OperationEvent event) {
        boolean isStatus = event instanceof OperationEvent.Begun || event instanceof OperationEvent.Done;
        List<OperationEvent> then = isStatus
                ? retainedEvents
                : Stream.concat(retainedEvents.stream(), Stream.of(event)).toList();
        return switch (event) {
            case OperationEvent.Begun begun -> {
                require(request == Request.RUN, "step " + begun.step() + " cannot begin now");
                require(status(checked(begun.step())) != StepStatus.DONE, "step " + begun.step() + " is done");
                yield step(begun.step(), StepStatus.BEGUN, false, then);
            }
            case OperationEvent.Copying _,
                    OperationEvent.Atomic _,
                    OperationEvent.Paced _,
                    OperationEvent.Noted _,
                    OperationEvent.Identified _,
                    OperationEvent.Saving _,
                    OperationEvent.Pinned _,
                    OperationEvent.Verified _ -> new OperationState(operation, statuses, reasons, request, then);
            case OperationEvent.Done done -> step(done.step(), StepStatus.DONE, true, then);
            case OperationEvent.Stopped stopped -> step(stopped.step(), StepStatus.PENDING, true, then);
            case OperationEvent.Suspended suspended -> step(suspended.step(), StepStatus.INTERRUPTED, true, then);
            case OperationEvent.Failed failed -> {
                OperationState after = step(failed.step(), StepStatus.FAILED, true, then);
                Map<Integer, Reason> all = new TreeMap<>(after.reasons);
                all.put(failed.step(), failed.reason());
                yield new OperationState(operation, after.statuses, all, request, then);
            }
            case OperationEvent.Pause pause -> {
                require(request != Request.CANCEL, "it was cancelled");
                yield new OperationState(operation, statuses, reasons, Request.PAUSE, then);
            }
            case OperationEvent.Cancel cancel -> new OperationState(operation, statuses, reasons, Request.CANCEL, then);
            case OperationEvent.Interrupted interrupted ->
                new OperationState(
                        operation, replaced(StepStatus.BEGUN, StepStatus.INTERRUPTED), reasons, Request.PAUSE, then);
            case OperationEvent.Resume resume -> {
                require(!statuses.contains(StepStatus.BEGUN) || request != Request.CANCEL, "it is being cancelled");
                yield new OperationState(
                        operation, replaced(StepStatus.FAILED, StepStatus.INTERRUPTED), reasons, Request.RUN, then);
            }
        };
    }

    private OperationState step(int number, StepStatus status, boolean mustBeBegun, List<OperationEvent> then) {
        boolean isBegun = status(checked(number)) == StepStatus.BEGUN;
        require(isBegun == mustBeBegun, "step " + number + (isBegun ? " has begun already" : " has not begun"));
        List<StepStatus> changed = new ArrayList<>(statuses);
        changed.set(number, status);
        Map<Integer, Reason> changedReasons = new TreeMap<>(reasons);
        changedReasons.remove(number);
        return new OperationState(operation, List.copyOf(changed), changedReasons, request, then);
    }

    private int checked(int number) {
        require(number >= 0 && number < statuses.size(), "there is no step " + number);
        return number;
    }

    private List<StepStatus> replaced(StepStatus old, StepStatus with) {
        return statuses.stream().map(status -> status == old ? with : status).toList();
    }

    private static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new IllegalStateException("Operation: " + complaint);
        }
    }

    /** How far an operation is. */
    public enum OperationPhase {
        READY,
        RUNNING,
        /** A pause was asked for; steps are still under way. */
        PAUSING,
        PAUSED,
        /** Cancelling was asked for; steps are still under way. */
        CANCELLING,
        CANCELLED,
        /** A step failed; others are still under way. */
        FAILING,
        FAILED,
        /** The application ended while the operation was running. */
        INTERRUPTED,
        DONE
    }

    /** How far a step is. */
    public enum StepStatus {
        /** The step has not begun, or has stopped at a safe point. */
        PENDING,
        /** Under way. */
        BEGUN,
        DONE,
        FAILED,
        /** Was under way when the application ended, or has stopped inside a large slot. */
        INTERRUPTED
    }
}
