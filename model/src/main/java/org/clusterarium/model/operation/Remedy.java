package org.clusterarium.model.operation;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.StepObstacle;

/** What the user can do about a failed step, derived from its reason. Resuming later or rolling back is always possible too. */
public enum Remedy {
    /** The target has keys that did not come from the source: inspect them, then remove them or allow them to be replaced. */
    REPLACE_OR_REMOVE,
    /** The target is out of memory: give it more. */
    MORE_MEMORY,
    /** A server refuses all writes because of disk errors or missing replicas: fix that. */
    WRITES,
    /** A password is wrong or missing at one of the nodes, or its user may not do this. */
    CREDENTIALS,
    /** A node does not answer: restart it, or fail over to a replica. */
    NODE,
    /** The cluster was down, or slots are open: repair it first. */
    CLUSTER,
    /** No specific remedy is known. */
    NONE;

    /** Fragments of server error messages, by the remedy that they indicate. */
    private static final Map<Remedy, List<String>> ERRORS = Map.of(
            REPLACE_OR_REMOVE, List.of("BUSYKEY"),
            MORE_MEMORY, List.of("OOM ", "(OOM)"),
            WRITES, List.of("MISCONF", "NOREPLICAS"),
            CREDENTIALS, List.of("NOAUTH", "WRONGPASS", "NOPERM", "invalid password"),
            // in an atomic migration, servers report that they lost their connection
            NODE, List.of("IOERR", "LOADING", "refused", "connection", "Connection"),
            // includes the errors of servers that refuse an atomic migration while slots are open
            CLUSTER, List.of("CLUSTERDOWN", "MASTERDOWN", "must be STABLE", "being manually"));

    /** @param reason of a failed step; it may hold several reasons, of which the most serious counts */
    public static Remedy of(Reason reason) {
        return reason.all().map(Remedy::ofOne).min(Comparator.naturalOrder()).orElse(NONE);
    }

    /** Whether a step has failed because roles or keys have changed since the plan was made. No remedy helps another attempt then. */
    static boolean needsNewPlan(Reason reason) {
        return reason.all().anyMatch(one -> switch (one.what()) {
            case Drift.ROLE_CHANGED,
                    Drift.REPLICA_GONE,
                    Drift.LIVES_AGAIN,
                    Drift.EMPTIED_SINCE,
                    PlanObstacle.LAST_COPY,
                    PlanObstacle.MASTER_IS_EMPTY,
                    AtomicObstacle.IMPORT_WOKE,
                    SentinelObstacle.OTHER_PROMOTED,
                    Drift.SLOTS_TAKEN -> true;
            default -> false;
        });
    }

    private static Remedy ofOne(Reason reason) {
        return switch (reason.what()) {
            case StepObstacle.SAID -> ofError(reason.text());
            case StepObstacle.KEYS_IN_THE_WAY,
                    MoveObstacle.FOREIGN_KEY,
                    MoveObstacle.BUSY_AGAIN,
                    CopyObstacle.KEY_EXISTS -> REPLACE_OR_REMOVE;
            case StepObstacle.NO_REPLY,
                    MoveObstacle.MOVE_TOO_SLOW,
                    StepObstacle.GIVES_NO_ANSWER,
                    PlanObstacle.UNREACHABLE,
                    StepObstacle.OWNER_DEAD,
                    PlanObstacle.MASTER_HANGS,
                    StepObstacle.NOT_ACCEPTED,
                    StepObstacle.KEYS_WITHOUT_OWNER,
                    AtomicObstacle.MOVE_MAY_GO_ON,
                    PlanObstacle.CONNECTION_CLOSED -> NODE;
            default -> NONE;
        };
    }

    private static Remedy ofError(String error) {
        return Stream.of(values())
                .filter(remedy ->
                        ERRORS.getOrDefault(remedy, List.of()).stream().anyMatch(error::contains))
                .findFirst()
                .orElse(NONE);
    }
}
