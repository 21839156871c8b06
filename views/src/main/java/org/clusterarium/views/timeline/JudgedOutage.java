package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.views.theme.Token;

/**
 * The latest periods in which the verdict on real servers or a lab was an outage. The story knows only some causes of an outage, and the verdict knows all. So the bar draws
 * these periods where it would otherwise look healthy.
 */
final class JudgedOutage {
    /** A verdict comes up to this much later than the step of the story that tells the same. */
    private static final long VERDICT_LAG_MICROS = 3_000_000;

    /** The phases of a failover before anything has changed. */
    private static final Set<Phase.Kind> ATTEMPTS =
            Set.of(Phase.Kind.SUSPECTED, Phase.Kind.FAILED, Phase.Kind.ELECTION, Phase.Kind.STUCK);

    private static final int MAX_OUTAGES = 20;
    private static final long OPEN = Long.MAX_VALUE;

    /** The oldest first. One that lasts ends at {@link #OPEN}. */
    private final List<Phase> outages = new ArrayList<>();

    /** The periods in which the verdict was unknown, kept like {@link #outages}. */
    private final List<Phase> unknown = new ArrayList<>();

    private long firstMicros = Long.MAX_VALUE;

    /**
     * Notes the verdict on a moment of the present, in microseconds of the deployment's clock.
     *
     * @param causeMicros gives the start of a new outage, which the verdict can follow by seconds
     */
    void note(long micros, HealthState state, LongSupplier causeMicros) {
        long lastEnd = outages.isEmpty() ? Long.MIN_VALUE : outages.getLast().toMicros();
        long from = micros;
        if (state == HealthState.OUTAGE && lastEnd != OPEN) {
            long cause = causeMicros.getAsLong();
            from = cause >= lastEnd ? Math.min(micros, cause) : micros;
            firstMicros = Math.min(firstMicros, from);
        }
        note(outages, Phase.Kind.OUTAGE, from, state == HealthState.OUTAGE);
        note(unknown, Phase.Kind.UNKNOWN, micros, state == HealthState.UNKNOWN);
    }

    private static void note(List<Phase> periods, Phase.Kind kind, long micros, boolean holds) {
        boolean lasts = !periods.isEmpty() && periods.getLast().toMicros() == OPEN;
        if (holds && !lasts) {
            periods.add(new Phase(kind, micros, OPEN));
        } else if (!holds && lasts) {
            periods.add(new Phase(kind, periods.removeLast().fromMicros(), micros));
        }
        if (periods.size() > MAX_OUTAGES) {
            periods.removeFirst();
        }
    }

    /** The outages that ended before a moment. */
    List<Phase> before(long micros) {
        return outages.stream().filter(outage -> outage.toMicros() <= micros).toList();
    }

    void forget() {
        firstMicros = Long.MAX_VALUE;
        outages.clear();
        unknown.clear();
    }

    /** Returns the phases with the latest outage, and with each one that reaches into their incident. */
    List<Phase> overlay(List<Phase> phases) {
        List<Phase> troubles = phases.stream().filter(JudgedOutage::isTrouble).toList();
        List<Phase> all = phases.stream()
                .flatMap(this::endedWithOutage)
                .map(this::withoutFalseCalm)
                .toList();
        for (Phase outage : outages) {
            if (outage == outages.getLast()
                    || outage.toMicros() > phases.getFirst().toMicros()) {
                all = cover(
                        all,
                        troubles,
                        outage.fromMicros(),
                        Math.min(phases.getLast().toMicros(), outage.toMicros()));
            }
        }
        return withNamedGaps(
                withUnknown(withoutLateAttempts(all), phases.getLast().toMicros()));
    }

    /** Ends a failover that gets nowhere together with its outage. No event ends it if a person has repaired the servers. */
    private Stream<Phase> endedWithOutage(Phase phase) {
        return outages.stream()
                .map(Phase::toMicros)
                .filter(end -> ATTEMPTS.contains(phase.kind())
                        && phase.fromMicros() < end
                        && end <= phase.toMicros() - VERDICT_LAG_MICROS)
                .findFirst()
                .map(end -> Stream.of(
                        new Phase(phase.kind(), phase.fromMicros(), end),
                        new Phase(Phase.Kind.SERVED, end, phase.toMicros())))
                .orElseGet(() -> Stream.of(phase));
    }

    /** Lets an outage go on through the attempts that follow it, so that it shows its whole length. Sentinels suspect a replica that they name only after 20 s. */
    private List<Phase> withoutLateAttempts(List<Phase> phases) {
        List<Phase> all = new ArrayList<>();
        for (Phase phase : phases) {
            boolean goesOn = ATTEMPTS.contains(phase.kind())
                    && outages.stream()
                            .anyMatch(outage -> outage.fromMicros() < phase.fromMicros()
                                    && phase.toMicros() - VERDICT_LAG_MICROS <= outage.toMicros());
            boolean followsOutage = !all.isEmpty() && all.getLast().kind() == Phase.Kind.OUTAGE;
            all.add(
                    followsOutage && (goesOn || phase.kind() == Phase.Kind.OUTAGE)
                            ? new Phase(Phase.Kind.OUTAGE, all.removeLast().fromMicros(), phase.toMicros())
                            : phase);
        }
        return all;
    }

    private List<Phase> withUnknown(List<Phase> phases, long endMicros) {
        List<Phase> all = phases;
        for (Phase period : unknown) {
            long to = Math.min(endMicros, period.toMicros());
            if (to - period.fromMicros() >= VERDICT_LAG_MICROS) {
                // only where the bar claims that clients are served
                all = Outages.cover(
                        all,
                        new Phase(period.kind(), period.fromMicros(), to),
                        (phase, any) -> phase.kind().colour == Token.OK);
            }
        }
        return all;
    }

    /** Renames the later parts of the time before an incident, which outages have split. */
    private static List<Phase> withNamedGaps(List<Phase> all) {
        Phase first = all.getFirst();
        return all.stream()
                .map(phase -> phase.kind() == Phase.Kind.BEFORE && phase != first
                        ? new Phase(Phase.Kind.BETWEEN, phase.fromMicros(), phase.toMicros())
                        : phase)
                .toList();
    }

    /** Draws one outage over the phases. One that ended well before the first trouble is left out, like all earlier incidents. */
    private static List<Phase> cover(List<Phase> all, List<Phase> troubles, long from, long to) {
        boolean isInIncident = from >= all.getFirst().toMicros();
        if (from >= to
                || !isInIncident
                        && troubles.stream().limit(1).anyMatch(first -> first.fromMicros() > to + VERDICT_LAG_MICROS)) {
            return all;
        }
        // a reset of the Sentinels divides the silence with which an outage began
        boolean beganSilent = troubles.stream()
                .anyMatch(phase ->
                        phase.kind() == Phase.Kind.SILENT && Math.abs(phase.fromMicros() - from) <= VERDICT_LAG_MICROS);
        Predicate<Phase> isUnrelated =
                phase -> isLaterSilence(phase, from) && !(beganSilent && phase.kind() == Phase.Kind.SILENT);
        // beside a phase that tells the outage, a short overlap is only the lag of the verdict
        boolean isTold = troubles.stream()
                .anyMatch(phase ->
                        phase.toMicros() > from - VERDICT_LAG_MICROS && phase.fromMicros() < to + VERDICT_LAG_MICROS);
        return Outages.cover(
                all,
                new Phase(Phase.Kind.OUTAGE, from, to),
                (phase, any) -> (!isTrouble(phase) || isUnrelated.test(phase))
                        && (!isTold
                                || isUnrelated.test(phase)
                                || Math.min(to, phase.toMicros()) - Math.max(from, phase.fromMicros())
                                        >= VERDICT_LAG_MICROS));
    }

    /** Whether a node fell silent well after the outage began. That neither explains the outage nor ends it. */
    private static boolean isLaterSilence(Phase phase, long outageMicros) {
        return (phase.kind() == Phase.Kind.SILENT || phase.kind() == Phase.Kind.OFF_NOTICED)
                && phase.fromMicros() > outageMicros + VERDICT_LAG_MICROS;
    }

    /** Renames a phase that claims to be free of failures, although it holds an outage. */
    private Phase withoutFalseCalm(Phase phase) {
        boolean isFalse = phase.kind() == Phase.Kind.CALM && firstMicros < phase.toMicros()
                || phase.kind() == Phase.Kind.HEALTHY && firstMicros < phase.toMicros() - VERDICT_LAG_MICROS;
        return isFalse ? new Phase(Phase.Kind.BEFORE, phase.fromMicros(), phase.toMicros()) : phase;
    }

    /** Whether a phase shows a failure that lasts. A restart and a loss of keys name only how a phase began. A lost replica explains no outage. */
    private static boolean isTrouble(Phase phase) {
        return !phase.kind().looksWell()
                && !Set.of(Phase.Kind.BEFORE, Phase.Kind.RESTARTED, Phase.Kind.EMPTIED, Phase.Kind.REPLICA_DOWN)
                        .contains(phase.kind());
    }
}
