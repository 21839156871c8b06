package org.clusterarium.model.operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;

/**
 * What a look at the servers has shown after a step. A server's "OK" is no such look.
 *
 * @param what the check that passed, or why the result is in doubt
 */
public record Verification(Outcome outcome, Reason what) {
    /** From best to worst. */
    public enum Outcome {
        /** The servers show the change. */
        PASSED,
        /** The check was not possible, or found a difference that clients may have caused. */
        UNVERIFIED,
        /** The change has not happened, or data is lost. The operation must stop. */
        FAILED
    }

    public static Verification passed(PlanObstacle check, Object... facts) {
        return new Verification(Outcome.PASSED, Reason.of(check, facts));
    }

    public static Verification unverified(PlanObstacle why, Object... facts) {
        return new Verification(Outcome.UNVERIFIED, Reason.of(why, facts));
    }

    public static Verification failed(PlanObstacle why, Object... facts) {
        return new Verification(Outcome.FAILED, Reason.of(why, facts));
    }

    /** The worse of the two; this one if they are equally good. */
    public Verification or(Verification other) {
        return other.outcome.compareTo(outcome) > 0 ? other : this;
    }

    /** Why the operation must stop; empty if no check has failed. */
    public static Optional<Reason> firstFailure(List<Verification> all) {
        return all.stream()
                .filter(one -> one.outcome == Outcome.FAILED)
                .map(Verification::what)
                .findFirst();
    }

    /** Each kind of check that passed, once. The facts of such checks are numbers, and are added up. */
    public static List<Reason> checks(List<Verification> all) {
        Map<PlanObstacle, Reason> sums = new LinkedHashMap<>();
        all.stream()
                .filter(one -> one.outcome == Outcome.PASSED)
                .forEach(one -> sums.merge(one.what.what(), one.what, Verification::sum));
        return List.copyOf(sums.values());
    }

    private static Reason sum(Reason one, Reason other) {
        return new Reason(
                one.what(),
                IntStream.range(0, one.facts().size())
                        .<Object>mapToObj(i -> ((Number) one.facts().get(i)).longValue()
                                + ((Number) other.facts().get(i)).longValue())
                        .toList());
    }
}
