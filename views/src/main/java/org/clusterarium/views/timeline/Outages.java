package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.views.timeline.Phase.Kind;

/** Lays the times in which clients were not served over the phases of a failover, so that the bar never looks calm while the picture shows an outage. */
final class Outages {
    /** Polls see the end of an outage a little later than the promotion that ends it. */
    private static final long POLL_LAG_MICROS = 1_000_000;

    private Outages() {}

    /** @param phases without gaps; the first is the time before the incident */
    static List<Phase> over(List<Phase> phases, List<StoryStep> steps) {
        long end = phases.getLast().toMicros();
        List<Phase> all = phases;
        for (Kind kind : List.of(Kind.SPLIT, Kind.UNSERVED, Kind.REFUSED)) {
            for (Phase outage : find(kind, steps, end)) {
                all = cover(all, outage);
            }
        }
        return all;
    }

    private static List<Phase> find(Kind kind, List<StoryStep> steps, long endMicros) {
        List<Phase> found = new ArrayList<>();
        boolean lasts = false;
        for (StoryStep step : steps) {
            if (!lasts && begins(kind, step)) {
                found.add(new Phase(kind, step.timeMicros(), endMicros));
                lasts = true;
            } else if (lasts && ends(kind, step)) {
                found.add(new Phase(kind, found.removeLast().fromMicros(), step.timeMicros()));
                lasts = false;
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

    private static boolean ends(Kind outage, StoryStep step) {
        return switch (outage) {
            case SPLIT ->
                step.kind() == StoryKind.REPLICA_FOLLOWS
                        || step.kind() == StoryKind.RETURNED_AS_REPLICA
                        || step.kind() == StoryKind.SILENT;
            case UNSERVED -> step.kind() == StoryKind.SLOTS_COVERED;
            default -> step.kind() == StoryKind.ACCEPTS && step.count() == 0;
        };
    }

    private static List<Phase> cover(List<Phase> phases, Phase outage) {
        List<Phase> all = new ArrayList<>();
        for (Phase phase : phases) {
            long from = Math.max(phase.fromMicros(), outage.fromMicros());
            long to = Math.min(phase.toMicros(), outage.toMicros());
            boolean isFirst = all.isEmpty();
            if (from >= to || !hides(outage.kind(), phase.kind(), isFirst ? Long.MAX_VALUE : to - from)) {
                all.add(phase);
                continue;
            }
            // the step that began a phase stays in sight
            if (isFirst || phase.fromMicros() < from || phase.kind() == Kind.PROMOTED) {
                all.add(new Phase(phase.kind(), phase.fromMicros(), from));
            }
            boolean goesOn = all.getLast().kind() == outage.kind();
            all.add(new Phase(outage.kind(), goesOn ? all.removeLast().fromMicros() : from, to));
            if (to < phase.toMicros()) {
                all.add(new Phase(isFirst ? Kind.SERVED : phase.kind(), to, phase.toMicros()));
            }
        }
        return all;
    }

    /** An election stays in sight. The phases before a promotion say themselves why slots are not served. */
    private static boolean hides(Kind outage, Kind phase, long micros) {
        if (outage == Kind.UNSERVED) {
            return phase == Kind.SERVED
                    || micros >= POLL_LAG_MICROS && (phase == Kind.PROMOTED || !phase.isOfFailover());
        }
        return phase != Kind.WAITING && phase != Kind.ELECTION && phase != Kind.PROMOTION;
    }
}
