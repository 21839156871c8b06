package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.trace.TraceEvent.KeyCommand;
import org.clusterarium.model.trace.TraceEvent.KeyReply;

/**
 * The slow-motion animation of the latest command of a {@link KeyTrail}, which really takes a millisecond. Times are microseconds of the deployment's clock.
 *
 * @param legs in their order; never empty
 * @param isCutShort whether a fault came after the command. The legs would then be out of date
 */
public record KeyJourney(List<Leg> legs, boolean isCutShort) {
    /** The duration of each leg, and of a copy on its way to another node. */
    public static final long LEG_MICROS = 900_000;

    /** The direction of a leg. */
    public enum Direction {
        /** The key travels from the client to its slot. */
        TO_SLOT,
        TO_NODE,
        TO_CLIENT
    }

    /**
     * One animated step of the command or its reply.
     *
     * @param hop the command, with its reply if it has one
     */
    public record Leg(Direction way, KeyCommand hop, long leavesMicros) {
        public long arrivesMicros() {
            return leavesMicros + LEG_MICROS;
        }
    }

    /**
     * Builds the animation of a trail's latest command.
     *
     * @param hasSlots false outside a cluster
     */
    public static KeyJourney of(KeyTrail trail, boolean hasSlots) {
        List<Leg> legs = new ArrayList<>();
        long startMicros = trail.hops().getFirst().sentMicros();
        if (hasSlots) {
            legs.add(new Leg(Direction.TO_SLOT, trail.hops().getFirst().latest(), startMicros));
        }
        for (KeyTrail.Hop hop : trail.hops()) {
            KeyCommand latest = hop.latest();
            legs.add(new Leg(
                    Direction.TO_NODE,
                    latest,
                    legs.isEmpty() ? startMicros : legs.getLast().arrivesMicros()));
            if (latest.reply() != KeyReply.PENDING) {
                legs.add(new Leg(
                        Direction.TO_CLIENT,
                        latest,
                        Math.max(latest.timeMicros(), legs.getLast().arrivesMicros())));
            }
        }
        return new KeyJourney(legs, trail.lastFaultMicros() > startMicros);
    }

    /** The leg on which the command or its answer is; empty before the first one, between two, and after the last. */
    public Optional<Leg> legAt(long nowMicros) {
        return legs.stream()
                .filter(leg -> !isCutShort && leg.leavesMicros() <= nowMicros && nowMicros < leg.arrivesMicros())
                .findFirst();
    }

    public long startMicros() {
        return legs.getFirst().leavesMicros();
    }

    /** When the last leg ends. */
    public long endMicros() {
        return isCutShort ? startMicros() : legs.getLast().arrivesMicros();
    }

    /** Returns when the animation shows a copy at its node. A new value waits until the animated command has reached the master. */
    public long arrivalMicros(KeyTrail.Copy copy) {
        long masterReachedMicros = copy.sinceMicros() < startMicros() ? Long.MIN_VALUE : endMicros() - LEG_MICROS;
        return Math.max(masterReachedMicros, copy.sinceMicros())
                + (copy.source().isPresent() ? LEG_MICROS : 0);
    }
}
