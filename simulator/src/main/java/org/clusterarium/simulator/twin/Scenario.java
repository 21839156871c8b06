package org.clusterarium.simulator.twin;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.watch.Variant;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.SentinelFiles;

/**
 * The complete input of a simulation: its initial deployment, its seed, and the external events. Equal scenarios run equally, event by event, on any machine.
 *
 * @param network between the hosts, until something changes it
 * @param writesPerSecond of the client that measures outages, 1 … 100,000
 * @param moments in the order of time
 */
public record Scenario(
        Stage stage, long seed, Fault.NetworkLatency network, int writesPerSecond, List<Moment> moments) {
    /** Every slot is written about every sixteen seconds, every shard of three every 3 ms. */
    public static final int DEFAULT_WRITES = 1_000;

    private static final int MAX_WRITES = 100_000;
    /** A failover may take this many node timeouts: detection and election, then both once more. */
    private static final int RECOVERY_TIMEOUTS = 4;

    private static final long MARGIN_MILLIS = 20_000;

    /** The deployment with which a simulation begins. */
    public sealed interface Stage {
        /** {@code cluster-node-timeout}, or {@code down-after-milliseconds} of Sentinels. */
        long timeoutMillis();

        /** The number of masters that receive writes. */
        int masters();

        /** How long a failover may take; what is still down by then needs help. */
        default long recoveryMillis() {
            return RECOVERY_TIMEOUTS * timeoutMillis() + MARGIN_MILLIS;
        }

        /**
         * Returns a copy with the changes of a variant.
         *
         * @throws IllegalArgumentException if it cannot be changed so; the message is for people
         */
        Stage changed(Variant variant);
    }

    /** A new cluster or Sentinel deployment, formed from options as a lab on real sockets is. */
    @WireName("Lab")
    public record NewDeployment(LabOptions options) implements Stage {
        @Override
        public long timeoutMillis() {
            return options.isPlainReplication() ? 0 : options.nodeTimeoutMillis();
        }

        @Override
        public int masters() {
            return options.masters();
        }

        @Override
        public long recoveryMillis() {
            return options.sentinels() > 0
                    ? afterTwoAttempts(options.nodeTimeoutMillis(), SentinelFiles.FAILOVER_TIMEOUT_MILLIS)
                    : Stage.super.recoveryMillis();
        }

        @Override
        public Stage changed(Variant variant) {
            if (!variant.equals(Variant.SAME)) {
                throw new IllegalArgumentException(
                        "Only copies can have another timeout, or other replicas; a new deployment is described as it shall be");
            }
            return this;
        }
    }

    /** A copy of a cluster. */
    @WireName("Cluster")
    public record ClusterCopy(Twin twin) implements Stage {
        @Override
        public long timeoutMillis() {
            return twin.nodeTimeoutMillis();
        }

        @Override
        public int masters() {
            return (int) twin.members().stream()
                    .filter(member -> !member.slots().isEmpty())
                    .count();
        }

        @Override
        public Stage changed(Variant variant) {
            return new ClusterCopy(twin.changed(variant));
        }
    }

    /** A copy of masters with replicas outside a cluster, and of their Sentinels. */
    @WireName("Replication")
    public record ReplicationCopy(ReplicationTwin twin) implements Stage {
        @Override
        public long timeoutMillis() {
            return twin.downAfterMillis();
        }

        @Override
        public int masters() {
            return Math.max(1, twin.monitors().size());
        }

        @Override
        public long recoveryMillis() {
            return afterTwoAttempts(twin.downAfterMillis(), twin.failoverTimeoutMillis());
        }

        @Override
        public Stage changed(Variant variant) {
            return new ReplicationCopy(twin.changed(variant));
        }
    }

    /** The time for a failover that needs a second attempt. If no Sentinel gets enough votes, they retry after twice the {@code failover-timeout}. */
    private static long afterTwoAttempts(long downAfterMillis, long failoverTimeoutMillis) {
        return downAfterMillis + 2 * failoverTimeoutMillis + MARGIN_MILLIS;
    }

    /**
     * An external event with its time.
     *
     * @param atMicros after the beginning of the simulation, at least 0
     */
    public record Moment(long atMicros, Happening happening) {}

    /** @throws IllegalArgumentException if a figure is out of its range, or a moment is before the one that it follows */
    public Scenario {
        moments = List.copyOf(moments);
        if (writesPerSecond < 1 || writesPerSecond > MAX_WRITES) {
            throw new IllegalArgumentException(
                    "Writes per second must be 1 to " + MAX_WRITES + ", not " + writesPerSecond);
        }
        long last = 0;
        for (Moment moment : moments) {
            if (moment.atMicros() < last) {
                throw new IllegalArgumentException("What happens must be in the order of time: " + moment.atMicros()
                        + " µs comes after " + last + " µs");
            }
            last = moment.atMicros();
        }
    }

    /** A scenario on a new lab, without external events. */
    public static Scenario of(LabOptions options, long seed) {
        return of(new NewDeployment(options), seed);
    }

    /** A scenario on a copy of a real deployment, in which nothing happens from outside. */
    public static Scenario of(Twin twin, long seed) {
        return of(new ClusterCopy(twin), seed);
    }

    /** A scenario on any stage, in which nothing happens from outside. */
    public static Scenario of(Stage stage, long seed) {
        return new Scenario(stage, seed, Fault.NetworkLatency.QUIET, DEFAULT_WRITES, List.of());
    }

    public Scenario withSeed(long other) {
        return new Scenario(stage, other, network, writesPerSecond, moments);
    }

    public Scenario with(Stage other) {
        return new Scenario(other, seed, network, writesPerSecond, moments);
    }

    public Scenario withNetwork(Fault.NetworkLatency weather) {
        return new Scenario(stage, seed, weather, writesPerSecond, moments);
    }

    public Scenario withWrites(int perSecond) {
        return new Scenario(stage, seed, network, perSecond, moments);
    }

    public Scenario with(List<Moment> others) {
        return new Scenario(stage, seed, network, writesPerSecond, others);
    }

    /**
     * Forks the scenario: it stays the same up to a moment, and then continues differently.
     *
     * @param fromMicros after the beginning
     * @param instead happens right after that moment
     * @param keepsFaults whether later faults are repeated; later commands never are, because they were meant for another state
     */
    public Scenario fork(long fromMicros, List<Happening> instead, boolean keepsFaults) {
        List<Moment> all = new ArrayList<>();
        moments.stream().filter(moment -> moment.atMicros() <= fromMicros).forEach(all::add);
        instead.forEach(happening -> all.add(new Moment(fromMicros + 1, happening)));
        if (keepsFaults) {
            moments.stream()
                    .filter(moment -> moment.atMicros() > fromMicros)
                    .filter(moment -> moment.happening() instanceof Happening.Injected)
                    .forEach(all::add);
        }
        return with(all);
    }
}
