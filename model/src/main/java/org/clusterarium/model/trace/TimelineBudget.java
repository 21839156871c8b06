package org.clusterarium.model.trace;

/**
 * How much a {@link RecordedTimeline} keeps. Every figure is at least 1.
 *
 * @param trafficMessages bus messages; about 100 bytes each
 * @param snapshots deployment snapshots
 * @param nodes in all snapshots together; about three kilobytes each in a cluster of 300 servers
 * @param events other events; as many changes of beliefs are kept beside them
 * @param countedSeconds seconds for which messages stay counted by type, longer than the messages themselves
 */
public record TimelineBudget(int trafficMessages, int snapshots, int nodes, int events, int countedSeconds) {
    /** Holds about twenty minutes of a busy six-node lab, or eight minutes of 300 servers. */
    public static final TimelineBudget DEFAULT = new TimelineBudget(400_000, 6_000, 150_000, 100_000, 7_200);

    /** Creates a budget without a limit on the nodes in snapshots. */
    public TimelineBudget(int trafficMessages, int snapshots, int events, int countedSeconds) {
        this(trafficMessages, snapshots, Integer.MAX_VALUE, events, countedSeconds);
    }

    /** @throws IllegalArgumentException if a figure is below 1 */
    public TimelineBudget {
        if (trafficMessages < 1 || snapshots < 1 || nodes < 1 || events < 1 || countedSeconds < 1) {
            throw new IllegalArgumentException(
                    "A timeline must keep at least one of each: traffic " + trafficMessages + ", snapshots " + snapshots
                            + ", nodes " + nodes + ", events " + events + ", seconds " + countedSeconds);
        }
    }
}
