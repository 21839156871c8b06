package org.clusterarium.app.cli.operation;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;

/** Tells the user of the command line what to do about an operation that has not finished. */
final class OperationAdvice {
    private static final String OLDER_AT_TARGET =
            "The target has restarted or was replaced, and may have the older values. Look at these keys. cluster resume --replace lets those of the source win."
                    + " Keys that only the target has are kept, even if clients have deleted them.";

    private static final String OLDER_AT_SOURCE =
            "The restarted master may have the older values. cluster resume --keep-target keeps those of the target."
                    + " That loses what clients have written to these keys since the restart. --replace would let the values of the restarted master win.";

    private OperationAdvice() {}

    static String nextSteps(OperationState state, boolean isBlocked) {
        if (!state.result().losses().isEmpty()) {
            return "No more keys move. To end the operation, run clusterarium cluster resume HOST:PORT with --leave or --roll-back.";
        }
        if (isBlocked || state.isOutdated()) {
            return "To end the operation, run clusterarium cluster resume HOST:PORT --leave. When cluster check finds no outage, make a new plan for the rest.";
        }
        if (state.operation().plan().kind() == PlanKind.UNDO && !state.hasChangedNothing()) {
            return "To continue the rollback, run clusterarium cluster resume HOST:PORT; to end it as it stands, add --leave.";
        }
        if (!state.hasChangedNothing()
                && state.operation().plan().moves().stream()
                        .anyMatch(move -> state.result().hasRestarted(move.source()))) {
            return "To continue, run clusterarium cluster resume HOST:PORT.";
        }
        if (state.hasChangedNothing()) {
            return "Nothing was changed.";
        }
        PlanKind kind = state.operation().plan().kind();
        return "To continue, run clusterarium cluster resume HOST:PORT; "
                + (kind == PlanKind.IMPORT || kind == PlanKind.RESTORE
                        ? "to end it as it stands, add --leave."
                        : "to undo, add --roll-back.");
    }

    /** Returns the advice for all failed steps, without duplicates. */
    static List<String> remedies(OperationState state) {
        return state.steps(StepStatus.FAILED).stream()
                .flatMap(step -> adviceAfterRestart(state, step).or(() -> advice(reason(state, step))).stream())
                .distinct()
                .toList();
    }

    /** The advice for a move that has failed on keys at its target, if one of its ends has restarted. */
    private static Optional<String> adviceAfterRestart(OperationState state, OperationStep failed) {
        return failed.move()
                .filter(any -> Remedy.of(reason(state, failed)) == Remedy.REPLACE_OR_REMOVE)
                .filter(move -> state.result().hasRestarted(move.source())
                        || state.result().hasRestarted(move.target()))
                .map(move -> state.result().hasRestarted(move.target()) ? OLDER_AT_TARGET : OLDER_AT_SOURCE);
    }

    static Reason reason(OperationState state, OperationStep failed) {
        return state.reason(failed.number()).orElseThrow();
    }

    private static Optional<String> advice(Reason reason) {
        return switch (reason.what()) {
            case CopyObstacle.KEY_EXISTS ->
                Optional.of(
                        "cluster resume --replace overwrites such keys with those of the source. --keep-target keeps those of the cluster.");
            case StepObstacle.NOT_RESET ->
                reason.text().contains("containing keys")
                        ? Optional.of(
                                "This node owns no slots, so no client can read its keys. After a restart from a file they are old copies. Look at them with SCAN. If you do not need them, run FLUSHALL on this node only, and resume.")
                        : advice(Remedy.of(reason));
            case CopyObstacle.SOURCE_WITHHOLDS ->
                reason.text().contains("READONLY")
                        ? Optional.of(
                                "The source is a replica now. End this import with --leave, and import from its master.")
                        : advice(Remedy.of(reason));
            case StepObstacle.KEYS_ONLY_THERE ->
                Optional.of("If you do not need them: cluster add-node --replica --discard-keys.");
            case Drift.RESTARTED_SINCE ->
                Optional.of("Check its keys. Then roll back if something was changed, and make a new plan.");
            default -> advice(Remedy.of(reason));
        };
    }

    private static Optional<String> advice(Remedy remedy) {
        return switch (remedy) {
            case REPLACE_OR_REMOVE ->
                Optional.of(
                        "Look at these keys. cluster resume --replace lets those of the owner win, even older ones that it has loaded at a restart."
                                + " In half-moved slots, --keep-target lets those of the target win."
                                + " Keys that only the target has are kept, even if clients have deleted them at the owner. A rollback keeps them too.");
            case MORE_MEMORY ->
                Optional.of("The target is full (maxmemory): give it more memory. Slots that are open are served.");
            case WRITES ->
                Optional.of("The server that says so refuses every write. Before you resume or roll back, mend its disk"
                        + " (MISCONF) or bring its replicas back (NOREPLICAS): a server with a full disk may end when"
                        + " its slots change. Slots that are open are served.");
            case CREDENTIALS ->
                Optional.of("Every node must accept the user and the password that were given, also when another"
                        + " node logs in, and allow this user what is named above.");
            case NODE ->
                Optional.of(
                        "If it is a master with replicas and without an AOF, let a replica take over first: a restart would delete their keys too."
                                + " If none of them does, end this operation with --leave and run cluster failover. Get the node going again, if it is still down.");
            case CLUSTER -> Optional.of("The cluster must serve all slots again first: see cluster check.");
            case NONE -> Optional.empty();
        };
    }
}
