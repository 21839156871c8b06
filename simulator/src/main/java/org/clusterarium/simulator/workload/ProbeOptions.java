package org.clusterarium.simulator.workload;

import java.util.Optional;
import java.util.function.Predicate;
import org.clusterarium.model.topology.NodeAddress;

/**
 * How a {@link ProbeWorkload} writes.
 *
 * @param writesPerSecond 1 … 100,000
 * @param commandTimeoutMillis after which a write counts as refused, 10 … 60,000
 * @param mayWriteTo asked before each connection to a server
 * @param password used to log in to the servers
 */
public record ProbeOptions(
        int writesPerSecond, long commandTimeoutMillis, Predicate<NodeAddress> mayWriteTo, Optional<String> password) {
    /**
     * 200 writes per second, five at a time: every shard of three is written every 25 ms. More would keep the processor busy. A busy machine can leave a command unanswered for a third of a
     * second, which is no outage.
     */
    public static final ProbeOptions DEFAULT = new ProbeOptions(200, 1_000, any -> true);

    /** The options for servers without a password. */
    public ProbeOptions(int writesPerSecond, long commandTimeoutMillis, Predicate<NodeAddress> mayWriteTo) {
        this(writesPerSecond, commandTimeoutMillis, mayWriteTo, Optional.empty());
    }

    /** Returns a copy that writes only to some servers. */
    public ProbeOptions onlyTo(Predicate<NodeAddress> servers, Optional<String> theirPassword) {
        return new ProbeOptions(writesPerSecond, commandTimeoutMillis, servers, theirPassword);
    }

    /** @throws IllegalArgumentException if a value is out of its range */
    public ProbeOptions {
        if (writesPerSecond < 1 || writesPerSecond > 100_000) {
            throw new IllegalArgumentException("Writes per second must be 1 to 100000, not " + writesPerSecond);
        }
        if (commandTimeoutMillis < 10 || commandTimeoutMillis > 60_000) {
            throw new IllegalArgumentException(
                    "The command timeout must be 10 to 60000 milliseconds, not " + commandTimeoutMillis);
        }
    }
}
