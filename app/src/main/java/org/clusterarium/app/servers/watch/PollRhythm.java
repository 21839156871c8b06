package org.clusterarium.app.servers.watch;

import java.time.Duration;

/**
 * How often nodes are asked.
 *
 * @param resting between two rounds while all is well, nothing happens and no view needs more
 * @param calm between two rounds while all is well
 * @param alarm between two rounds while slots are without owner, and for a while after; with more than {@link #NODES_AT_FULL_PACE} nodes never
 *     less than a second
 * @param patience how long a round waits for answers before it shows what there is
 */
public record PollRhythm(Duration resting, Duration calm, Duration alarm, Duration patience) {
    /** Nodes on this machine. They are asked at once when something happens, and rarely while nothing does. */
    public static final PollRhythm LAB = new PollRhythm(
            Duration.ofSeconds(3), Duration.ofSeconds(1), Duration.ofMillis(100), Duration.ofMillis(150));
    /** Servers outside this program, which have other things to do. What happens there is known only by asking, so that there is no rest. */
    public static final PollRhythm REMOTE = new PollRhythm(
            Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofMillis(250), Duration.ofMillis(400));

    static final int NODES_AT_FULL_PACE = 60;

    private static final Duration CROWD = Duration.ofSeconds(1);

    /** The pause after a round; who is asked in it, {@link PollTurns} says. */
    Duration interval(boolean alarmed, boolean isResting, int nodes) {
        Duration base = alarmed ? alarm : isResting ? resting : calm;
        return nodes > NODES_AT_FULL_PACE && base.compareTo(CROWD) < 0 ? CROWD : base;
    }
}
