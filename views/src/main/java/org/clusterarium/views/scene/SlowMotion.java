package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/**
 * Slows down elections on screen: an election takes a millisecond, but each of its messages needs a second to be read. The picture therefore has two clocks.
 * Messages follow the message clock. The displayed moment waits at the send time of the oldest election message still in flight, so no result appears before its
 * cause.
 *
 * <p>All times are microseconds of the deployment's clock.
 */
public final class SlowMotion {
    /** With more nodes than this, elections overlap and messages have no room for labels, so the displayed moment does not wait. */
    public static final int MAX_NODES = 20;

    private static final long FLIGHT_MICROS = ParticlePositions.LABELLED_FLIGHT_MICROS;

    /** The speed at which the displayed moment catches up after waiting. A jump would skip the result. */
    private static final int CATCH_UP = 2;

    /** A moment this soon after the sending of a message shows that message. */
    private static final long JUST_SENT_MICROS = 50_000;

    /** The share of its way that a vote has gone when the candidate counts it. It is still visible there. */
    private static final double ARRIVING = 0.95;

    /** When a message was really sent, and from when to when the picture shows it. */
    record Flight(long sentMicros, long leavesMicros, long arrivesMicros) {
        /** The time of the message clock at which the picture, having waited for this flight, reaches a later moment. */
        long caughtUpMicros(long momentMicros) {
            return arrivesMicros + (momentMicros - sentMicros) / CATCH_UP;
        }
    }

    private SlowMotion() {}

    /** The moment to display for a time of the message clock. It is never later than that time. */
    public static long moment(Timeline timeline, long messageMicros) {
        return flights(timeline, messageMicros).stream()
                .mapToLong(
                        flight -> flight.sentMicros() + CATCH_UP * Math.max(0, messageMicros - flight.arrivesMicros()))
                .reduce(messageMicros, Math::min);
    }

    /** The message clock's time for a displayed moment: a message just sent is half way, a counted vote is arriving, and earlier ones have arrived. Never earlier than the moment. */
    public static long messageTime(Timeline timeline, long momentMicros) {
        boolean isCounted = timeline.events(momentMicros - JUST_SENT_MICROS, momentMicros + 1).stream()
                .anyMatch(TraceEvent.VoteCounted.class::isInstance);
        double progress = isCounted ? ARRIVING : 0.5;
        return flights(timeline, momentMicros).stream()
                .max(Comparator.comparingLong(Flight::arrivesMicros).thenComparingLong(Flight::sentMicros))
                .map(last -> momentMicros - last.sentMicros() < JUST_SENT_MICROS
                        ? last.leavesMicros() + (long) (progress * (last.arrivesMicros() - last.leavesMicros()))
                        : last.caughtUpMicros(momentMicros))
                .map(micros -> Math.max(micros, momentMicros))
                .orElse(momentMicros);
    }

    private static List<Flight> flights(Timeline timeline, long untilMicros) {
        List<Flight> flights = new ArrayList<>(SentinelMessages.flights(timeline, untilMicros));
        long voteArrivesMicros = Long.MIN_VALUE;
        for (TraceEvent event : timeline.events(untilMicros - 4 * FLIGHT_MICROS, untilMicros + 1)) {
            long at = event.timeMicros();
            if (event instanceof TraceEvent.ElectionStarted) {
                flights.add(new Flight(at, at, at + FLIGHT_MICROS));
            } else if (event instanceof TraceEvent.VoteGranted) {
                voteArrivesMicros = at + 2 * FLIGHT_MICROS;
                // the vote leaves when the request has arrived
                flights.add(new Flight(at, at + FLIGHT_MICROS, voteArrivesMicros));
            } else if (event instanceof TraceEvent.Promoted && voteArrivesMicros > at) {
                // hold the promotion back until the last vote has arrived
                flights.add(new Flight(at, voteArrivesMicros, voteArrivesMicros));
            }
        }
        return flights;
    }
}
