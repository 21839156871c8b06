package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusFlags;

/**
 * Ranks replicas for an election, newest data first, so that they do not split the vote. redis-server uses fixed delays between ranks.
 * In Valkey 9 the delays follow the node timeout, and the shards of several failed masters take turns.
 * There the best replica overall does not wait once all replicas of its shard know of the failure.
 */
final class ElectionOrder {
    private static final long FIXED_MILLIS = 500;
    private static final long PER_RANK_MILLIS = 1000;
    private static final int NODE_TIMEOUT_DIVISOR = 30;
    private static final long WITHOUT_DATA_MILLIS = 500;

    private final ClusterState state;

    ElectionOrder(ClusterState state) {
        this.state = state;
    }

    /**
     * The position of this replica in the election order.
     *
     * @param rank number of sibling replicas that go first
     * @param shardRank number of failed masters whose replicas go first; always 0 when emulating redis-server
     * @param isImmediate whether the election can start at once, because no other replica can go first
     */
    record Place(int rank, int shardRank, boolean isImmediate) {
        static final Place FIRST = new Place(0, 0, true);
    }

    Place place() {
        int rank = rank();
        int shardRank = state.isValkey() ? shardRank() : 0;
        boolean isImmediate =
                state.isValkey() && rank == 0 && shardRank == 0 && offset() > 0 && allSiblingsKnowOfFailure();
        return new Place(rank, shardRank, isImmediate);
    }

    /** The delay in milliseconds before a replica in this position requests votes, including random jitter. */
    long delay(Place place) {
        return place.isImmediate()
                ? 0
                : rankDelay(place) + baseDelay() + state.env.random().nextInt((int) baseDelay());
    }

    /** The extra delay of this position compared with the first, in milliseconds. */
    long rankDelay(Place place) {
        long noDataDelay = state.isValkey() && offset() == 0 ? WITHOUT_DATA_MILLIS : 0;
        long perRank = state.isValkey() ? 2 * baseDelay() : PER_RANK_MILLIS;
        return place.rank() * perRank + place.shardRank() * baseDelay() + noDataDelay;
    }

    private long baseDelay() {
        return state.isValkey()
                ? Math.max(1, Math.min(FIXED_MILLIS, state.nodeTimeoutMillis() / NODE_TIMEOUT_DIVISOR))
                : FIXED_MILLIS;
    }

    private long offset() {
        return state.env.replication().offset();
    }

    /** Number of siblings with newer data ({@code clusterGetReplicaRank}). Valkey also counts those with the same offset and a smaller id. */
    private int rank() {
        KnownNode master = state.myself.master;
        if (master == null) {
            return 0;
        }
        long mine = offset();
        int rank = 0;
        for (KnownNode sibling : master.replicas) {
            boolean isCandidate = !sibling.equals(state.myself) && !sibling.has(BusFlags.NOFAILOVER);
            boolean winsDraw = state.isValkey() && sibling.offset == mine && sibling.id.compareTo(state.myself.id) < 0;
            if (isCandidate && (sibling.offset > mine || winsDraw)) {
                rank++;
            }
        }
        return rank;
    }

    /** Number of other failed masters whose shard id is smaller ({@code clusterGetFailedPrimaryRank}). */
    private int shardRank() {
        KnownNode master = state.myself.master;
        int rank = 0;
        for (KnownNode node : state.nodes()) {
            boolean isRival = node.isMaster() && node.isFailed() && node.slotCount() > 0 && !node.equals(master);
            if (isRival && node.shardId.compareTo(state.myself.shardId) < 0) {
                rank++;
            }
        }
        return rank;
    }

    /** Whether all sibling replicas know that the master has failed. Until then, one may not have reported its final offset. */
    private boolean allSiblingsKnowOfFailure() {
        KnownNode master = state.myself.master;
        return master != null
                && master.replicas.stream()
                        .allMatch(sibling -> sibling.equals(state.myself) || sibling.has(BusFlags.MY_PRIMARY_FAIL));
    }
}
