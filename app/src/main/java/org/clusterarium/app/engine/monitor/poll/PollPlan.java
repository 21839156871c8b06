package org.clusterarium.app.engine.monitor.poll;

import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Which nodes a poller asks, how often, and how it processes the replies.
 *
 * @param seeds the current reachable addresses, asked first; further nodes are found through them
 * @param reachable maps a node's id and announced address to the address at which it is polled
 * @param announced maps a reachable address to the announced one, for servers outside a cluster
 * @param lens gets the replies of each round first, and may complete them
 */
public record PollPlan(
        Supplier<List<NodeAddress>> seeds,
        PollRhythm rhythm,
        BiFunction<NodeId, NodeAddress, NodeAddress> reachable,
        UnaryOperator<NodeAddress> announced,
        UnaryOperator<List<NodeObservation>> lens) {
    /** The plan for nodes that are reached at the addresses that they announce. */
    public static PollPlan of(List<NodeAddress> seeds, PollRhythm rhythm) {
        return new PollPlan(
                () -> seeds, rhythm, (id, announced) -> announced, reachable -> reachable, answers -> answers);
    }

    /**
     * The polling intervals.
     *
     * @param resting between two rounds while the deployment is healthy and idle, and no view needs more
     * @param calm between two rounds while the deployment is healthy
     * @param alarm between two rounds while slots have no owner, and for a while after; with more than {@link #NODES_AT_FULL_PACE} nodes never less than a second
     * @param timeout how long a round waits for replies before it publishes those that have arrived
     */
    public record PollRhythm(Duration resting, Duration calm, Duration alarm, Duration timeout) {
        /** The intervals for lab nodes on this machine. They are polled at once when something happens, and rarely while nothing does. */
        public static final PollRhythm LAB = new PollRhythm(
                Duration.ofSeconds(3), Duration.ofSeconds(1), Duration.ofMillis(100), Duration.ofMillis(150));
        /** The intervals for real servers, which have other work to do. There is no slower resting rate, because only polling reveals their changes. */
        public static final PollRhythm REMOTE = new PollRhythm(
                Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofMillis(250), Duration.ofMillis(400));

        static final int NODES_AT_FULL_PACE = 60;
        private static final int SMALL_LAB_NODES = 12;

        private static final Duration LARGE_CLUSTER_INTERVAL = Duration.ofSeconds(1);

        /**
         * The shortest pause between two rounds if so many nodes run in this process. Each event of a lab asks for a round, whose cost grows with the square of the
         * nodes. Without a pause, a failover of 30 nodes leaves the window no time to draw.
         */
        static Duration minPause(long labNodes) {
            return labNodes <= SMALL_LAB_NODES
                    ? Duration.ZERO
                    : Duration.ofMillis(Math.min(labNodes * labNodes / 4, LARGE_CLUSTER_INTERVAL.toMillis()));
        }

        /** The pause after a round. {@link PollTurns} chooses the nodes of a round. */
        Duration interval(boolean alarmed, boolean isResting, int nodes) {
            Duration base = alarmed ? alarm : isResting ? resting : calm;
            return nodes > NODES_AT_FULL_PACE && base.compareTo(LARGE_CLUSTER_INTERVAL) < 0
                    ? LARGE_CLUSTER_INTERVAL
                    : base;
        }
    }
}
