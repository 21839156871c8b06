package org.clusterarium.app.engine.monitor.truth;

import org.clusterarium.embeddednode.config.ServerVersion;

/**
 * The deployment of a {@link World} before anything happens to it.
 *
 * @param replicas of each master
 * @param hosts 3 or 6; with 6, nodes of a cluster and Sentinels have hosts of their own
 * @param timeoutSeconds {@code cluster-node-timeout} or {@code down-after-milliseconds}
 * @param needsFullCoverage {@code cluster-require-full-coverage}
 */
record Shape(
        Kind kind,
        ServerVersion version,
        int masters,
        int replicas,
        int hosts,
        int timeoutSeconds,
        boolean needsFullCoverage) {
    enum Kind {
        CLUSTER,
        SENTINELS,
        REPLICATION
    }

    static Shape cluster() {
        return new Shape(Kind.CLUSTER, ServerVersion.REDIS_8_0, 3, 1, 3, 5, true);
    }

    /** Three Sentinels with a quorum of two. */
    static Shape sentinels(int masters) {
        return new Shape(Kind.SENTINELS, ServerVersion.REDIS_8_0, masters, 2, 3, 5, true);
    }

    static Shape replication() {
        return new Shape(Kind.REPLICATION, ServerVersion.REDIS_8_0, 1, 2, 3, 5, true);
    }

    Shape withVersion(ServerVersion other) {
        return new Shape(kind, other, masters, replicas, hosts, timeoutSeconds, needsFullCoverage);
    }

    Shape withReplicas(int other) {
        return new Shape(kind, version, masters, other, hosts, timeoutSeconds, needsFullCoverage);
    }

    Shape withHosts(int other) {
        return new Shape(kind, version, masters, replicas, other, timeoutSeconds, needsFullCoverage);
    }

    Shape withTimeoutSeconds(int other) {
        return new Shape(kind, version, masters, replicas, hosts, other, needsFullCoverage);
    }

    Shape withFullCoverage(boolean other) {
        return new Shape(kind, version, masters, replicas, hosts, timeoutSeconds, other);
    }

    boolean isCluster() {
        return kind == Kind.CLUSTER;
    }

    @Override
    public String toString() {
        return "%s of %s, %d × (1 + %d) on %d hosts, timeout %d s%s"
                .formatted(
                        kind,
                        version.label(),
                        masters,
                        replicas,
                        hosts,
                        timeoutSeconds,
                        needsFullCoverage ? "" : ", partial coverage");
    }
}
