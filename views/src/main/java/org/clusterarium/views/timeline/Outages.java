package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.views.timeline.Phase.Kind;

/** Overlays the periods in which clients were not served on a failover's phases, so that the bar never looks healthy while the picture shows an outage. */
final class Outages {
    /** Polls see the end of an outage a little later than the promotion that ends it. */
    private static final long POLL_LAG_MICROS = 1_000_000;

    /** A phase of a failover that takes longer is stuck, and is shown as an outage. */
    private static final long MAX_PHASE_MICROS = 8_000_000;

    private Outages() {}

    /** @param phases without gaps; the first is the time before the incident */
    static List<Phase> overlay(List<Phase> phases, List<StoryStep> steps) {
        long end = phases.getLast().toMicros();
        List<Phase> all = phases;
        for (Kind kind : List.of(Kind.SPLIT, Kind.UNSERVED, Kind.REFUSED)) {
            for (Phase outage : find(kind, steps, end)) {
                all = cover(all, outage, (phase, micros) -> hides(kind, phase.kind(), micros));
            }
        }
        return all;
    }

    private static List<Phase> find(Kind kind, List<StoryStep> steps, long endMicros) {
        List<Phase> found = new ArrayList<>();
        StoryStep begun = null;
        for (StoryStep step : steps) {
            if (begun == null && begins(kind, step)) {
                found.add(new Phase(kind, step.timeMicros(), endMicros));
                begun = step;
            } else if (begun != null && ends(kind, begun, step)) {
                found.add(new Phase(kind, found.removeLast().fromMicros(), step.timeMicros()));
                begun = null;
            }
        }
        return found;
    }

    private static boolean begins(Kind outage, StoryStep step) {
        return step.kind()
                == switch (outage) {
                    case SPLIT -> StoryKind.SPLIT_BRAIN;
                    case UNSERVED -> StoryKind.SLOTS_LOST;
                    default -> StoryKind.REFUSES;
                };
    }

    private static boolean ends(Kind outage, StoryStep begun, StoryStep step) {
        return switch (outage) {
            case SPLIT ->
                List.of(begun.subject(), begun.actor())
                        .contains(
                                switch (step.kind()) {
                                    case REPLICA_FOLLOWS, RETURNED_AS_REPLICA -> step.actor();
                                    case SILENT -> step.subject();
                                    default -> Optional.empty();
                                });
            case UNSERVED -> step.kind() == StoryKind.SLOTS_COVERED;
            default -> step.kind() == StoryKind.ACCEPTS && step.count() == 0;
        };
    }

    /** @param hides whether the outage is drawn over a phase, given the microseconds that they share */
    static List<Phase> cover(List<Phase> phases, Phase outage, BiPredicate<Phase, Long> hides) {
        List<Phase> all = new ArrayList<>();
        for (Phase phase : phases) {
            boolean isOnTime =
                    outage.kind() == Kind.UNSERVED && isUnderWay(phase.kind()) && phase.micros() <= MAX_PHASE_MICROS;
            long from = Math.max(phase.fromMicros(), outage.fromMicros());
            long to = Math.min(phase.toMicros(), outage.toMicros());
            boolean isFirst = all.isEmpty();
            if (from >= to || isOnTime || !hides.test(phase, isFirst ? Long.MAX_VALUE : to - from)) {
                all.add(phase);
                continue;
            }
            // keep the start of a phase visible, even if the outage covers all of it
            if (isFirst
                    || phase.fromMicros() < from
                    || phase.kind() == Kind.PROMOTED
                    || isUnderWay(phase.kind()) && outage.kind() == Kind.UNSERVED) {
                all.add(new Phase(phase.kind(), phase.fromMicros(), from));
            }
            boolean goesOn = all.getLast().kind() == outage.kind();
            all.add(new Phase(outage.kind(), goesOn ? all.removeLast().fromMicros() : from, to));
            if (to < phase.toMicros()) {
                boolean isOver = isFirst
                        || phase.kind() == Kind.REPAIRED
                        || phase.kind() == Kind.PROMOTED && outage.kind() == Kind.SPLIT;
                all.add(new Phase(isOver ? Kind.SERVED : phase.kind(), to, phase.toMicros()));
            }
        }
        return all;
    }

    private static boolean isUnderWay(Kind phase) {
        return phase.compareTo(Kind.SUSPECTED) >= 0 && phase.compareTo(Kind.PROMOTED) < 0;
    }

    /** Whether an outage is drawn over a phase. A normal election stays visible, as do the phases that already explain why slots are not served. */
    private static boolean hides(Kind outage, Kind phase, long micros) {
        if (outage == Kind.UNSERVED) {
            return phase == Kind.SERVED
                    || isUnderWay(phase)
                    || micros >= POLL_LAG_MICROS
                            && phase != Kind.STUCK
                            && (phase == Kind.PROMOTED || !phase.isFailoverPhase());
        }
        return phase != Kind.WAITING && phase != Kind.ELECTION && phase != Kind.PROMOTION;
    }
}
