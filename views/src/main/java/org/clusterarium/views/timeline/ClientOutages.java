package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.ProbeReport.Interruption;
import org.clusterarium.views.timeline.Phase.Kind;

/** Adds the outages that a lab's client saw to the timeline, where they replace phases that look healthy. The client sees outages that no node reports. */
final class ClientOutages {
    /** The tolerance for a client's outage. It begins with the last write, a little before the fault, and ends a little after the promotion. */
    private static final long CLIENT_LAG_MICROS = 1_000_000;

    private ClientOutages() {}

    /** The phases of a timeline in which no node has failed: the client's latest outage, if it had one. Never empty. */
    static List<Phase> withoutIncident(List<Interruption> interruptions, long beginMicros, long endMicros) {
        List<Phase> outages = merge(interruptions, beginMicros, endMicros);
        if (outages.isEmpty()) {
            return List.of(new Phase(Kind.CALM, beginMicros, endMicros));
        }
        Phase latest = outages.getLast();
        List<Phase> phases = new ArrayList<>(List.of(new Phase(Kind.BEFORE, beginMicros, latest.fromMicros()), latest));
        if (latest.toMicros() < endMicros) {
            phases.add(new Phase(Kind.SERVED, latest.toMicros(), endMicros));
        }
        return phases;
    }

    /** Whether the client had an outage that is not a part of the incident that begins at this moment. */
    static boolean isAnyBefore(List<Interruption> interruptions, long startMicros) {
        return interruptions.stream().anyMatch(outage -> outage.fromMicros() < startMicros - CLIENT_LAG_MICROS);
    }

    /** @param phases without gaps; the first is the time before the incident */
    static List<Phase> overlay(List<Phase> phases, List<Interruption> interruptions) {
        List<Phase> all = phases;
        long end = phases.getLast().toMicros();
        for (Phase outage : merge(interruptions, phases.getFirst().toMicros(), end)) {
            all = Outages.cover(all, outage, (phase, micros) -> hides(outage, phase, micros));
        }
        return joined(all);
    }

    /** Joins the parts of one outage. The client is refused a moment before a poll tells why, and reads may be served in that moment. */
    private static List<Phase> joined(List<Phase> phases) {
        List<Phase> all = new ArrayList<>(phases);
        for (int i = all.size() - 2; i > 0; i--) {
            Phase early = all.get(i);
            Kind next = all.get(i + 1).kind();
            boolean goesOn = next == Kind.UNSERVED || next == Kind.REFUSED && early.micros() < CLIENT_LAG_MICROS;
            if (early.kind() == Kind.UNSERVED && goesOn) {
                all.set(i, new Phase(next, early.fromMicros(), all.remove(i + 1).toMicros()));
            }
        }
        return all;
    }

    /** Whether the outage replaces the phase where they overlap. A short overlap is usually only the lag of the client. */
    private static boolean hides(Phase outage, Phase phase, long overlapMicros) {
        boolean outlastsIt = outage.toMicros() >= phase.toMicros() && phase.kind() != Kind.PROMOTED;
        return (phase.kind().looksWell() || phase.kind() == Kind.REPLICA_DOWN)
                && (overlapMicros >= CLIENT_LAG_MICROS || outlastsIt);
    }

    /** The periods between two moments in which some slots took no write, in order and without overlaps. */
    private static List<Phase> merge(List<Interruption> interruptions, long beginMicros, long endMicros) {
        List<Interruption> inOrder = new ArrayList<>(interruptions);
        inOrder.sort((one, other) -> Long.compare(one.fromMicros(), other.fromMicros()));
        List<Phase> outages = new ArrayList<>();
        for (Interruption one : inOrder) {
            long from = Math.max(beginMicros, one.fromMicros());
            long to = Math.min(endMicros, one.toMicros().orElse(endMicros));
            if (from < to) {
                boolean overlapsPrevious =
                        !outages.isEmpty() && from <= outages.getLast().toMicros();
                Phase joined = overlapsPrevious ? outages.removeLast() : new Phase(Kind.UNSERVED, from, to);
                outages.add(new Phase(Kind.UNSERVED, joined.fromMicros(), Math.max(to, joined.toMicros())));
            }
        }
        return outages;
    }
}
