package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/**
 * An election takes a millisecond, but its messages need a second each to be read. So the picture has two clocks. The messages follow one of them. The moment
 * that the window shows waits at the sending of the oldest message of an election that is still on its way. No result then appears before its cause.
 *
 * <p>All times are microseconds of the deployment's clock.
 */
public final class SlowMotion {
    /** Among more nodes, elections overlap and their messages have no room for words. No moment waits there. */
    public static final int MAX_NODES = 20;

    private static final long FLIGHT_MICROS = ParticlePositions.WORDED_FLIGHT_MICROS;

    /** The speed at which the moment then catches up. A jump would skip the result. */
    private static final int CATCH_UP = 2;

    /** A moment this soon after the sending of a message shows that message. */
    private static final long JUST_SENT_MICROS = 50_000;

    /** When a message was really sent, and from when to when the picture shows it. */
    record Turn(long sentMicros, long leavesMicros, long arrivesMicros) {}

    private SlowMotion() {}

    /** The moment to show while the clock of the messages has this time. It is never later than that time. */
    public static long moment(Timeline timeline, long messageMicros) {
        return turns(timeline, messageMicros).stream()
                .mapToLong(turn -> turn.sentMicros() + CATCH_UP * Math.max(0, messageMicros - turn.arrivesMicros()))
                .reduce(messageMicros, Math::min);
    }

    /** The time of the messages that fits a moment: what was just sent is half way, and all before it has arrived. It is never earlier than the moment. */
    public static long messageTime(Timeline timeline, long momentMicros) {
        return turns(timeline, momentMicros).stream()
                .max(Comparator.comparingLong(Turn::arrivesMicros).thenComparingLong(Turn::sentMicros))
                .map(last -> momentMicros - last.sentMicros() < JUST_SENT_MICROS
                        ? (last.leavesMicros() + last.arrivesMicros()) / 2
                        : last.arrivesMicros() + (momentMicros - last.sentMicros()) / CATCH_UP)
                .map(micros -> Math.max(micros, momentMicros))
                .orElse(momentMicros);
    }

    private static List<Turn> turns(Timeline timeline, long untilMicros) {
        List<Turn> turns = new ArrayList<>(SentinelMessages.turns(timeline, untilMicros));
        long votedMicros = Long.MIN_VALUE;
        for (TraceEvent event : timeline.events(untilMicros - 4 * FLIGHT_MICROS, untilMicros + 1)) {
            long at = event.timeMicros();
            if (event instanceof TraceEvent.ElectionStarted) {
                turns.add(new Turn(at, at, at + FLIGHT_MICROS));
            } else if (event instanceof TraceEvent.VoteGranted) {
                votedMicros = at + 2 * FLIGHT_MICROS;
                turns.add(new Turn(at, at + FLIGHT_MICROS, votedMicros));
            } else if (event instanceof TraceEvent.Promoted && votedMicros > at) {
                turns.add(new Turn(at, votedMicros, votedMicros));
            }
        }
        return turns;
    }
}
