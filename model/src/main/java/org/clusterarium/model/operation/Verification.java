package org.clusterarium.model.operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;

/**
 * The result of checking the servers' state after a step. A server's "OK" reply does not count as a check.
 *
 * @param what the check that passed, or why the result is in doubt
 */
public record Verification(Outcome outcome, Reason what) {
    /** The outcomes, from best to worst. */
    public enum Outcome {
        /** The servers show the change. */
        PASSED,
        /** The check was not possible, or found a difference that clients may have caused. */
        UNVERIFIED,
        /** The change has not happened, or data is lost. The operation must stop. */
        FAILED
    }

    public static Verification passed(ReasonCode check, Object... facts) {
        return new Verification(Outcome.PASSED, Reason.of(check, facts));
    }

    public static Verification unverified(ReasonCode why, Object... facts) {
        return new Verification(Outcome.UNVERIFIED, Reason.of(why, facts));
    }

    public static Verification failed(ReasonCode why, Object... facts) {
        return new Verification(Outcome.FAILED, Reason.of(why, facts));
    }

    /** Whether a server was unreachable or lagging, so that the same check may pass later. */
    public boolean isWorthRepeating() {
        return what.what() == CheckResult.CHECK_UNANSWERED || what.what() == CheckResult.CHECK_REPLICA_BEHIND;
    }

    /** Whether a check that has passed for other steps would now read as a statement about all of them. */
    boolean undermines(Reason check) {
        return switch (check.what()) {
            case CheckResult.CHECKED_KEYS, CheckResult.CHECKED_REMOVALS ->
                doubtsKeys() || what.what() == CheckResult.CHECK_UNANSWERED;
            case CheckResult.CHECKED_REPLICAS ->
                isWorthRepeating() || what.what() == CheckResult.CHECK_TARGET_RESTARTED;
            case CheckResult.CHECKED_IMPORT -> what.what() == CheckResult.CHECK_TARGET_RESTARTED;
            case CheckResult.CHECKED_VIEWS ->
                what.what() == CheckResult.CHECK_TARGET_RESTARTED || what.what() == Drift.ROLE_CHANGED;
            case CheckResult.CHECKED_ROLES ->
                List.of(
                                Leftover.REPLICA_NOT_MOVED,
                                Drift.REPLICA_GONE,
                                Drift.ROLE_CHANGED,
                                CheckResult.FORMER_MASTER_DOWN)
                        .contains(what.what());
            default -> false;
        };
    }

    /** Whether the check has found a loss or a difference that clients and expiry cannot explain, even if the operation could go on. */
    boolean isFault() {
        return switch (what.what()) {
            case CheckResult.CHECK_UNEXPLAINED,
                    CheckResult.KEYS_LOST,
                    CheckResult.COMMANDS_REFUSED,
                    CheckResult.CHECK_EARLIER_LOSS,
                    CheckResult.FEWER_AFTER_WORK,
                    CheckResult.CHECK_TWO_VALUES,
                    CheckResult.CHECK_OTHER_VALUE,
                    AtomicObstacle.CHECK_BLESS_DROPPED,
                    CopyObstacle.BACKUP_HAS_MODULES,
                    CopyObstacle.RDB_TOO_NEW -> true;
            default -> false;
        };
    }

    /** Whether moved keys are missing, or may be. */
    private boolean doubtsKeys() {
        return switch (what.what()) {
            case CheckResult.CHECK_TARGET_RESTARTED,
                    CheckResult.CHECK_FEWER_KEYS,
                    CheckResult.CHECK_NAMES_MISSING,
                    CheckResult.CHECK_UNEXPLAINED,
                    CheckResult.KEYS_LOST -> true;
            default -> false;
        };
    }

    /** Whether it is a doubt about the keys themselves, which moving them back cannot remove. */
    boolean outlastsRollback() {
        return outcome == Outcome.UNVERIFIED
                && (doubtsKeys()
                        || what.what() == MoveObstacle.KEYS_UNCONFIRMED
                        || isOfDefect()
                        || what.what() == CheckResult.FOREIGN_SUCCESSOR
                        || what.what() == CheckResult.SOURCE_REPLACED
                        || what.what() == CheckResult.SERVED_HALF_MOVED);
    }

    private boolean isOfDefect() {
        return switch (what.what()) {
            case AtomicObstacle.CHECK_MSETEX_COUNTED,
                    AtomicObstacle.CHECK_MSETEX_UNKNOWN,
                    AtomicObstacle.CHECK_BLESS_DROPPED,
                    AtomicObstacle.CHECK_BLESS_UNKNOWN -> true;
            default -> false;
        };
    }

    /** Returns a marker that this check was repeated, so that the new result replaces this one. */
    public Verification repeated() {
        return passed(CheckResult.CHECKED_AGAIN, what);
    }

    /** The worse of the two; this one if they are equally good. */
    public Verification worseOf(Verification other) {
        return other.outcome.compareTo(outcome) > 0 ? other : this;
    }

    /** Why the operation must stop; empty if no check has failed. */
    public static Optional<Reason> firstFailure(List<Verification> all) {
        return all.stream()
                .filter(one -> one.outcome == Outcome.FAILED)
                .map(Verification::what)
                .findFirst();
    }

    /** Summarizes the passed checks, one entry per kind and nested reason. Numbers are added up, and lists are joined. */
    public static List<Reason> checks(List<Verification> all) {
        Map<Reason, Reason> sums = new LinkedHashMap<>();
        all.stream()
                .filter(one -> one.outcome == Outcome.PASSED)
                .forEach(one -> sums.merge(kind(one.what), one.what, Verification::sum));
        return List.copyOf(sums.values());
    }

    private static Reason kind(Reason check) {
        return new Reason(
                check.what(),
                check.facts().stream().filter(Reason.class::isInstance).toList());
    }

    private static Reason sum(Reason one, Reason other) {
        return new Reason(
                one.what(),
                IntStream.range(0, one.facts().size())
                        .mapToObj(i -> add(one.facts().get(i), other.facts().get(i)))
                        .toList());
    }

    private static Object add(Object one, Object other) {
        return switch (one) {
            case Number number -> number.longValue() + ((Number) other).longValue();
            case List<?> list ->
                Stream.concat(list.stream(), ((List<?>) other).stream()).toList();
            default -> one;
        };
    }
}
