package org.clusterarium.views.scene;

import java.util.Optional;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.model.trace.TraceEvent.Evidence;

/**
 * Where a message is at a moment: a pure function of when it was sent, when it was received, and now, so that pause, slow motion and rewind are exact.
 *
 * <p>Flights are slowed down: over loopback a message arrives within a fraction of a millisecond, which is too fast to see. It is drawn for
 * {@link #MIN_FLIGHT_MICROS} at least. The order of departures is kept, and so is the order of arrivals on each link.
 */
public final class ParticlePositions {
    /** Shortest time for which a message is drawn between its ends, in microseconds. */
    public static final long MIN_FLIGHT_MICROS = 600_000;

    /** The shortest flight of a message with a label to read. */
    public static final long LABELLED_FLIGHT_MICROS = 900_000;
    /** The shortest flight on a line that a fault has slowed: its true delay would be too short to see. */
    public static final long SLOW_FLIGHT_MICROS = 3 * MIN_FLIGHT_MICROS;

    /** A lost message has reached its dead receiver after this time. */
    static final long LOSS_MICROS = MIN_FLIGHT_MICROS;
    /** How long a lost message takes to fade out after it has stopped. */
    static final long FADE_OUT_MICROS = 650_000;

    /** Inferred messages are shown this much later than they happened. They are known only after a poll, so a live view would otherwise miss them. */
    public static final long INFERRED_DELAY_MICROS = 1_000_000;

    /** The longest time for which a message is drawn: a window of traffic this long is enough for a frame. */
    public static final long MAX_SHOWN_MICROS = 2_500_000;

    /** Where a message waits that is neither received nor lost. */
    private static final double WAIT_PROGRESS = 0.88;

    private static final double JUST_SENT = 0.3;
    private static final double JUST_ARRIVED = 0.8;

    private ParticlePositions() {}

    /** The particle of a message; empty before it is sent, after it has arrived, and after a lost message has faded out. */
    public static Optional<Particle> at(BusTraffic message, long nowMicros) {
        return at(message, nowMicros, MIN_FLIGHT_MICROS);
    }

    /** The particle of a message with a minimum flight time, which must be less than {@link #MAX_SHOWN_MICROS}. */
    public static Optional<Particle> at(BusTraffic message, long nowMicros, long minFlightMicros) {
        long delay = message.evidence() == Evidence.INFERRED ? INFERRED_DELAY_MICROS : 0;
        long age = nowMicros - message.timeMicros() - delay;
        if (age < 0 || age >= MAX_SHOWN_MICROS) {
            return Optional.empty();
        }
        if (message.lost()) {
            return lost(message, age);
        }
        return message.receivedMicros().isPresent()
                ? arriving(message, age, message.receivedMicros().getAsLong(), minFlightMicros)
                : Optional.of(particle(message, Math.min(WAIT_PROGRESS, ease(age, minFlightMicros)), 0));
    }

    /** The particle for single-stepping: near the sender if the message was sent just now, otherwise near the receiver. */
    public static Particle step(BusTraffic message, long nowMicros) {
        return particle(message, message.timeMicros() == nowMicros ? JUST_SENT : JUST_ARRIVED, 0);
    }

    private static Optional<Particle> arriving(
            BusTraffic message, long age, long receivedMicros, long minFlightMicros) {
        long flight = Math.max(minFlightMicros, receivedMicros - message.timeMicros());
        return age >= flight ? Optional.empty() : Optional.of(particle(message, ease(age, flight), 0));
    }

    private static Optional<Particle> lost(BusTraffic message, long age) {
        if (age >= LOSS_MICROS + FADE_OUT_MICROS) {
            return Optional.empty();
        }
        double fadeOut = Math.max(0, age - LOSS_MICROS) / (double) FADE_OUT_MICROS;
        double progress = ease(age, LOSS_MICROS);
        return Optional.of(particle(message, progress, fadeOut));
    }

    private static Particle particle(BusTraffic message, double progress, double fadeOut) {
        return new Particle(
                MessageKind.of(message.type()),
                message.from(),
                message.to(),
                message.timeMicros(),
                progress,
                fadeOut,
                message.evidence() == Evidence.INFERRED,
                Optional.empty(),
                message.content());
    }

    /** Slow at both ends, 0 … 1, increasing: messages on a link never overtake one another. */
    private static double ease(long age, long flight) {
        double t = Math.clamp(age / (double) flight, 0.0, 1.0);
        return t * t * (3 - 2 * t) * 0.5 + t * 0.5;
    }
}
