package org.clusterarium.model.watch;

import java.util.Optional;

/**
 * The specification of a lab to start.
 *
 * @param isSimulated whether its time is virtual: it needs no ports then
 * @param masters each with its replicas
 * @param sentinels that watch the masters; ignored for a cluster
 * @param timeoutMillis after which a silent server counts as failing: {@code cluster-node-timeout}, or {@code down-after-milliseconds}
 * @param seed of a simulation: equal seeds give equal runs; 0 for any
 * @param title its display name; empty to name it after its shape
 * @param port the first one of each host; 0 for the usual one
 * @param password {@code requirepass} and {@code masterauth} of the nodes of a cluster. It is written in a lesson, so it is no secret
 * @param quorum how many Sentinels must agree that a master is down; 0 for a majority
 * @param zones into which the hosts are put in turn; 0 for none
 */
public record NewLab(
        Kind kind,
        boolean isSimulated,
        int hosts,
        int masters,
        int replicas,
        int sentinels,
        int timeoutMillis,
        int seed,
        String title,
        int port,
        Optional<String> password,
        int quorum,
        int zones) {
    /** The most masters and replicas that a lab or a simulation begins with. */
    public static final int MAX_NODES = 200;

    public static final int MAX_HOSTS = 100;

    /** Zones are named by letters. */
    public static final int MAX_ZONES = 26;

    public static final int MIN_CLUSTER_MASTERS = 3;
    public static final int MAX_MASTERS = 100;

    /** For each master. */
    public static final int MAX_REPLICAS = 5;

    public static final int MAX_SENTINELS = 50;
    public static final int MIN_TIMEOUT_MILLIS = 100;
    public static final int MAX_TIMEOUT_MILLIS = 600_000;

    /** The usual quorum of so many Sentinels. */
    public static int majority(int sentinels) {
        return sentinels / 2 + 1;
    }

    /** The highest first port. Bus ports are 10000 higher, and those of Sentinels 20000; they must exist for 100 nodes of a host. */
    public static int maxPort(boolean hasSentinels) {
        return hasSentinels ? 45_435 : 55_435;
    }

    /** A lab that is named after its shape. */
    public NewLab(
            Kind kind,
            boolean isSimulated,
            int hosts,
            int masters,
            int replicas,
            int sentinels,
            int timeoutMillis,
            int seed) {
        this(kind, isSimulated, hosts, masters, replicas, sentinels, timeoutMillis, seed, "", 0, Optional.empty(), 0);
    }

    /** A lab without zones. */
    public NewLab(
            Kind kind,
            boolean isSimulated,
            int hosts,
            int masters,
            int replicas,
            int sentinels,
            int timeoutMillis,
            int seed,
            String title,
            int port,
            Optional<String> password,
            int quorum) {
        this(
                kind,
                isSimulated,
                hosts,
                masters,
                replicas,
                sentinels,
                timeoutMillis,
                seed,
                title,
                port,
                password,
                quorum,
                0);
    }

    /** What is started. */
    public enum Kind {
        CLUSTER,
        /** Masters with replicas outside a cluster, watched by Sentinels. */
        SENTINELS,
        /** One master with replicas, and no Sentinels: only the user promotes a replica. */
        REPLICATION,
        /** Empty servers that do not know each other yet, for a cluster that is made by hand. Never simulated. */
        SERVERS;

        /** The default lab of this kind. */
        public NewLab defaults() {
            return switch (this) {
                case SENTINELS -> new NewLab(this, false, 3, 1, 2, 3, 5_000, 0);
                case REPLICATION -> new NewLab(this, false, 3, 1, 2, 0, 5_000, 0);
                case CLUSTER, SERVERS -> new NewLab(this, false, 3, 3, 1, 0, 5_000, 0);
            };
        }
    }

    /** Returns a copy that runs in virtual time. */
    public NewLab simulated() {
        return new NewLab(
                kind,
                true,
                hosts,
                masters,
                replicas,
                sentinels,
                timeoutMillis,
                seed,
                title,
                port,
                password,
                quorum,
                zones);
    }

    /** Returns a copy with a title. */
    public NewLab withTitle(String name) {
        return new NewLab(
                kind,
                isSimulated,
                hosts,
                masters,
                replicas,
                sentinels,
                timeoutMillis,
                seed,
                name,
                port,
                password,
                quorum,
                zones);
    }

    /** Returns a copy whose Sentinels have this quorum. */
    public NewLab withQuorum(int wanted) {
        return new NewLab(
                kind,
                isSimulated,
                hosts,
                masters,
                replicas,
                sentinels,
                timeoutMillis,
                seed,
                title,
                port,
                password,
                wanted,
                zones);
    }

    /** Returns a copy with so many zones. */
    public NewLab inZones(int count) {
        return new NewLab(
                kind,
                isSimulated,
                hosts,
                masters,
                replicas,
                sentinels,
                timeoutMillis,
                seed,
                title,
                port,
                password,
                quorum,
                count);
    }
}
