package org.clusterarium.model.plan;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * An assignment of servers to shards, with a master for each shard, and its cost. Servers, shards, hosts and zones are numbers, and a change reprices only
 * its shards, because {@link SeatingSearch} tries many thousands.
 */
final class Seating {
    static final int NONE = -1;

    // The costs, the worst first. Each outweighs what one change can gain by those below it.
    private static final long FORBIDDEN = 1L << 48;
    private static final long UNWELCOME_MASTER = 1L << 44;
    private static final long NO_REPLICA = 1L << 40;
    private static final long MISSING_COPY = 1L << 36;
    private static final long ON_ONE_HOST = 1L << 33;
    private static final long IN_ONE_ZONE = 1L << 30;
    private static final long MASTER_TOO_MANY = 1L << 26;
    private static final long COPY_SHARES_HOST = 1L << 23;
    private static final long FULL_SYNC = 1L << 19;
    private static final long PAIR_OF_COPIES = 1L << 13;
    private static final long PAIR_OF_MASTERS = 1L << 5;
    private static final long COPY_SHARES_ZONE = 4;
    private static final long FAILOVER = 1;

    /**
     * A server that stays or comes.
     *
     * @param origin the shard whose keys it has; {@link #NONE} for a spare server
     * @param isEmpty whether it is an empty newcomer. Only such a server can begin a new shard
     * @param isWelcome false if its operator does not want it to become a master
     */
    record Server(int host, int zone, int origin, boolean isMaster, boolean isEmpty, boolean isWelcome) {}

    /** @param copies how many servers it should have, with its master */
    record Shard(int copies, boolean isNew) {}

    private final Server[] servers;
    private final List<Shard> shards;
    private final boolean isCluster;
    private final int[][] members;
    private final int[] sizes;
    private final int[] shardOf;
    private final int[] masterOf;
    private final boolean[] hasOwnServer;
    private final long[] shardCosts;
    private final int[] mastersOnHost;
    private final int[] mastersInZone;
    /** The shards that have changed since their cost was last computed. */
    private final BitSet changed = new BitSet();

    private long cost;

    /**
     * Begins with each server in its own shard, and the spare servers in none.
     *
     * @param isCluster only there can a replica change its shard, and do masters vote
     */
    Seating(List<Server> servers, List<Shard> shards, boolean isCluster) {
        this.servers = servers.toArray(Server[]::new);
        this.shards = shards;
        this.isCluster = isCluster;
        shardOf = new int[servers.size()];
        masterOf = new int[shards.size()];
        hasOwnServer = new boolean[shards.size()];
        shardCosts = new long[shards.size()];
        mastersOnHost = new int[servers.size()];
        mastersInZone = new int[servers.size()];
        Arrays.fill(shardOf, NONE);
        Arrays.fill(masterOf, NONE);
        servers.stream().filter(one -> one.origin() != NONE).forEach(one -> hasOwnServer[one.origin()] = true);
        members = new int[shards.size()][servers.size()];
        sizes = new int[shards.size()];
        changed.set(0, shards.size());
        for (int server = 0; server < servers.size(); server++) {
            move(server, servers.get(server).origin());
            if (servers.get(server).isMaster()) {
                promote(server);
            }
        }
    }

    long cost() {
        for (int shard = changed.nextSetBit(0); shard >= 0; shard = changed.nextSetBit(shard + 1)) {
            cost -= shardCosts[shard];
            shardCosts[shard] = costOfPlaces(shard) + costOfChanges(shard);
            cost += shardCosts[shard];
        }
        changed.clear();
        return cost;
    }

    int servers() {
        return shardOf.length;
    }

    int shards() {
        return masterOf.length;
    }

    int shardOf(int server) {
        return shardOf[server];
    }

    /** {@link #NONE} if the shard has no server. */
    int masterOf(int shard) {
        return masterOf[shard];
    }

    boolean mayMove(int server) {
        return isCluster || servers[server].origin() == NONE;
    }

    /** Whether the shard has a flaw or needs a sync. No exchange among other shards can gain much. */
    boolean isCostly(int shard) {
        return costOfPlaces(shard) + costOfChanges(shard) >= FULL_SYNC;
    }

    /** If the server was a master, another one of its old shard takes its place. */
    void move(int server, int to) {
        int from = shardOf[server];
        shardOf[server] = to;
        if (from != NONE) {
            int[] left = members[from];
            int place = 0;
            while (left[place] != server) {
                place++;
            }
            left[place] = left[--sizes[from]];
            lead(from, masterOf[from] != server ? masterOf[from] : sizes[from] == 0 ? NONE : left[0]);
        }
        if (to != NONE) {
            members[to][sizes[to]++] = server;
            lead(to, masterOf[to] == NONE ? server : masterOf[to]);
        }
    }

    void promote(int server) {
        if (server != NONE) {
            lead(shardOf[server], server);
        }
    }

    private void lead(int shard, int master) {
        if (masterOf[shard] != master) {
            countMaster(masterOf[shard], -1);
            countMaster(master, 1);
            masterOf[shard] = master;
        }
        changed.set(shard);
    }

    private void countMaster(int server, int change) {
        if (server != NONE && isCluster) {
            countMaster(mastersOnHost, servers[server].host(), change);
            countMaster(mastersInZone, servers[server].zone(), change);
        }
    }

    private void countMaster(int[] masters, int domain, int change) {
        cost -= costOfMasters(masters[domain]);
        masters[domain] += change;
        cost += costOfMasters(masters[domain]);
    }

    /** A host or zone has too many masters if the others are no majority. */
    private long costOfMasters(int together) {
        int dispensable = (shards() - 1) / 2;
        return MASTER_TOO_MANY * Math.max(0, together - dispensable) + PAIR_OF_MASTERS * pairs(together);
    }

    private long costOfPlaces(int shard) {
        int copies = sizes[shard];
        int hosts = 0;
        int zones = 0;
        for (int i = 0; i < copies; i++) {
            Server one = servers[members[shard][i]];
            boolean sharesHost = false;
            boolean sharesZone = false;
            for (int earlier = 0; earlier < i; earlier++) {
                sharesHost |= one.host() == servers[members[shard][earlier]].host();
                sharesZone |= one.zone() == servers[members[shard][earlier]].zone();
            }
            hosts += sharesHost ? 0 : 1;
            zones += sharesZone ? 0 : 1;
        }
        return (copies < 2 ? NO_REPLICA : 0)
                + MISSING_COPY * Math.max(0, shards.get(shard).copies() - copies)
                + (hosts < 2 ? ON_ONE_HOST : 0)
                + (zones < 2 ? IN_ONE_ZONE : 0)
                + COPY_SHARES_HOST * (copies - hosts)
                + COPY_SHARES_ZONE * (copies - zones)
                + PAIR_OF_COPIES * pairs(copies);
    }

    private long costOfChanges(int shard) {
        if (masterOf[shard] == NONE) {
            return 2 * FORBIDDEN;
        }
        int syncs = 0;
        boolean hasEmpty = false;
        for (int i = 0; i < sizes[shard]; i++) {
            syncs += servers[members[shard][i]].origin() == shard ? 0 : 1;
            hasEmpty |= servers[members[shard][i]].isEmpty();
        }
        boolean isNew = shards.get(shard).isNew();
        boolean hasSource = isNew ? hasEmpty : !hasOwnServer[shard] || syncs < sizes[shard];
        Server master = servers[masterOf[shard]];
        boolean isOwn = isNew ? master.isEmpty() : master.origin() == shard;
        boolean staysMaster = isOwn && (isNew || master.isMaster());
        return (hasSource ? 0 : FORBIDDEN)
                + FULL_SYNC * syncs
                + (staysMaster || master.isWelcome() ? 0 : UNWELCOME_MASTER)
                + (staysMaster ? 0 : isOwn ? FAILOVER : 2 * FAILOVER);
    }

    private static long pairs(int count) {
        return count * (count - 1L) / 2;
    }
}
