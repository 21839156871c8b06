package org.clusterarium.simulator.labtest;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.survival.TestedFault;

/**
 * How a {@link LabTest} runs.
 *
 * @param hasSentinels a master with two replicas and three Sentinels, instead of a cluster with three masters and three replicas
 * @param server a real {@code redis-server} or {@code valkey-server}; empty for Java nodes
 * @param basePort of the servers; 0 takes free ports
 * @param nodeTimeoutMillis {@code cluster-node-timeout} or {@code down-after-milliseconds}, 1,000 … 600,000
 * @param timeout how long the application may take to recover after the servers have; positive
 * @param startTimeout how long it may take to start; positive
 * @param faults to play; none for all that are possible
 */
public record LabTestOptions(
        boolean hasSentinels,
        Optional<Path> server,
        int basePort,
        long nodeTimeoutMillis,
        Duration timeout,
        Duration startTimeout,
        List<TestedFault> faults) {

    /** All faults in a cluster of Java nodes, in less than three minutes. */
    public static final LabTestOptions DEFAULT = new LabTestOptions(
            false, Optional.empty(), 0, 2_000, Duration.ofSeconds(5), Duration.ofSeconds(45), List.of());

    /** @throws IllegalArgumentException naming the option that is out of its range */
    public LabTestOptions {
        if (nodeTimeoutMillis < 1_000 || !timeout.isPositive() || !startTimeout.isPositive()) {
            throw new IllegalArgumentException(
                    "The node timeout must be 1000 ms or more, and the other times more than 0");
        }
        // called only for its range checks
        lab(hasSentinels, basePort, nodeTimeoutMillis);
        for (TestedFault fault : faults) {
            if (!fault.isPossible(hasSentinels)) {
                throw new IllegalArgumentException(
                        "The fault " + fault.id() + " needs " + (hasSentinels ? "a cluster" : "Sentinels"));
            }
        }
        faults = List.copyOf(faults);
    }

    /** Returns a copy with a master and Sentinels. */
    public LabTestOptions withSentinels() {
        return new LabTestOptions(true, server, basePort, nodeTimeoutMillis, timeout, startTimeout, faults);
    }

    /** Returns a copy with real servers. */
    public LabTestOptions withServer(Path program) {
        return new LabTestOptions(
                hasSentinels, Optional.of(program), basePort, nodeTimeoutMillis, timeout, startTimeout, faults);
    }

    /** Returns a copy with only these faults. */
    public LabTestOptions withFaults(TestedFault... only) {
        return new LabTestOptions(
                hasSentinels, server, basePort, nodeTimeoutMillis, timeout, startTimeout, List.of(only));
    }

    /** The faults that the test plays, in their order. */
    public List<TestedFault> played() {
        return Arrays.stream(TestedFault.values())
                .filter(fault -> faults.isEmpty() ? fault.isPossible(hasSentinels) : faults.contains(fault))
                .toList();
    }

    LabOptions lab() {
        return lab(hasSentinels, basePort, nodeTimeoutMillis);
    }

    /** Each node of a cluster has a host of its own. After some failovers, one host could otherwise have most masters. */
    private static LabOptions lab(boolean hasSentinels, int basePort, long timeoutMillis) {
        return hasSentinels
                ? new LabOptions(3, 1, 2, basePort, timeoutMillis, LabOptions.DEFAULT.answerAs(), 3)
                : new LabOptions(6, 3, 1, basePort, timeoutMillis);
    }
}
