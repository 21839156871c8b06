package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.WriteObstacle;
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
            for (Phase outage : kind == Kind.SPLIT ? splitBrains(steps, end) : find(kind, steps, end)) {
                all = cover(all, outage, (phase, micros) -> hides(kind, phase.kind(), micros));
            }
        }
        return all;
    }

    /** Two split brains can overlap, and each ends by a step of its own masters. */
    private static List<Phase> splitBrains(List<StoryStep> steps, long endMicros) {
        return IntStream.range(0, steps.size())
                .filter(i -> begins(Kind.SPLIT, steps.get(i)))
                .mapToObj(i -> find(Kind.SPLIT, steps.subList(i, steps.size()), endMicros)
                        .getFirst())
                .toList();
    }

    private static List<Phase> find(Kind kind, List<StoryStep> steps, long endMicros) {
        List<Phase> found = new ArrayList<>();
        StoryStep firstStep = null;
        for (StoryStep step : steps) {
            if (firstStep == null && begins(kind, step)) {
                boolean refusesConnections = step.obstacle().equals(Optional.of(WriteObstacle.NO_CONNECTIONS));
                found.add(new Phase(refusesConnections ? Kind.NO_CONNECTIONS : kind, step.timeMicros(), endMicros));
                firstStep = step;
            } else if (firstStep != null && ends(kind, firstStep, step)) {
                Phase begun = found.removeLast();
                found.add(new Phase(begun.kind(), begun.fromMicros(), step.timeMicros()));
                firstStep = null;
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

    private static boolean ends(Kind outage, StoryStep firstStep, StoryStep step) {
        return switch (outage) {
            case SPLIT -> endsSplitBrain(firstStep, step);
            case UNSERVED -> step.kind() == StoryKind.SLOTS_COVERED;
            // the count is the number of masters that still refuse writes
            default -> step.kind() == StoryKind.ACCEPTS && step.count() == 0;
        };
    }

    /** A split brain ends when one of its two masters becomes a replica, stops answering, or is heard by the cluster again. */
    private static boolean endsSplitBrain(StoryStep split, StoryStep step) {
        return List.of(split.subject(), split.actor())
                .contains(
                        switch (step.kind()) {
                            case REPLICA_FOLLOWS, RETURNED_AS_REPLICA -> step.actor();
                            case SILENT, FAIL_CLEARED -> step.subject();
                            default -> Optional.empty();
                        });
    }

    /**
     * Inserts an outage into the phases. A phase that it hides is cut into up to three parts: before, during and after the outage.
     *
     * @param hides whether the outage is drawn over a phase, given the microseconds that they share
     */
    static List<Phase> cover(List<Phase> phases, Phase outage, BiPredicate<Phase, Long> hides) {
        List<Phase> all = new ArrayList<>();
        for (Phase phase : phases) {
            boolean isNormalFailover =
                    outage.kind() == Kind.UNSERVED && isFailingOver(phase.kind()) && phase.micros() <= MAX_PHASE_MICROS;
            long from = Math.max(phase.fromMicros(), outage.fromMicros());
            long to = Math.min(phase.toMicros(), outage.toMicros());
            boolean isBeforeIncident = all.isEmpty();
            if (from >= to || isNormalFailover || !hides.test(phase, isBeforeIncident ? Long.MAX_VALUE : to - from)) {
                all.add(phase);
                continue;
            }
            // keep the start of a phase visible, even if the outage covers all of it
            boolean alwaysKeepsStart = isBeforeIncident
                    || phase.kind() == Kind.PROMOTED && !isRestOfPromotion(phase, phases)
                    || isFailingOver(phase.kind()) && outage.kind() == Kind.UNSERVED;
            if (alwaysKeepsStart || phase.fromMicros() < from) {
                all.add(new Phase(phase.kind(), phase.fromMicros(), from));
            }
            boolean continuesOutage = all.getLast().kind() == outage.kind();
            all.add(new Phase(outage.kind(), continuesOutage ? all.removeLast().fromMicros() : from, to));
            if (to < phase.toMicros()) {
                // the time before the latest failure may hold earlier failovers, which the bar does not show
                boolean hidesFailovers = phase.kind() == Kind.BEFORE
                        && phases.stream().anyMatch(one -> one.kind().isFailoverPhase());
                boolean isServedAfterwards = isBeforeIncident && !hidesFailovers
                        || phase.kind() == Kind.REPAIRED
                        || phase.kind() == Kind.PROMOTED
                                && (outage.kind() == Kind.SPLIT || from > phase.fromMicros() + POLL_LAG_MICROS);
                all.add(new Phase(isServedAfterwards ? Kind.SERVED : phase.kind(), to, phase.toMicros()));
            }
        }
        return all;
    }

    /** Whether a phase only continues a promotion that another outage has split. */
    private static boolean isRestOfPromotion(Phase phase, List<Phase> phases) {
        int index = phases.indexOf(phase);
        return index >= 2
                && phases.get(index - 2).kind() == Kind.PROMOTED
                && phases.get(index - 1).kind().compareTo(Kind.SPLIT) >= 0;
    }

    private static boolean isFailingOver(Kind phase) {
        return phase.compareTo(Kind.SUSPECTED) >= 0 && phase.compareTo(Kind.PROMOTED) < 0;
    }

    /** Whether an outage is drawn over a phase. A normal election stays visible, as do the phases that already explain why slots are not served. */
    private static boolean hides(Kind outage, Kind phase, long micros) {
        if (outage == Kind.UNSERVED) {
            boolean explainsOutage = phase == Kind.STUCK || phase != Kind.PROMOTED && phase.isFailoverPhase();
            return phase == Kind.SERVED || isFailingOver(phase) || micros >= POLL_LAG_MICROS && !explainsOutage;
        }
        return phase != Kind.WAITING && phase != Kind.ELECTION && phase != Kind.PROMOTION;
    }
}
