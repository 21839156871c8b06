package org.clusterarium.embeddednode.core;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Counters of INFO stats that belong to no other part; set to zero by CONFIG RESETSTAT. */
public final class NodeStats {
    private static final int SAMPLES = 16;
    private static final int MOST_CODES = 128;
    private static final long MICROS_PER_SECOND = 1_000_000;

    private long connections;
    private long rejectedConnections;
    private long commands;
    private long errors;
    private final Map<String, Long> errorsByCode = new TreeMap<>();
    private long fullSynchronisations;
    private long partialSynchronisations;
    private long refusedPartialSynchronisations;
    private long inputBytes;
    private long outputBytes;

    private long reads;
    private long writes;
    private long sampledMicros;
    private final Rate commandRate = new Rate();
    private final Rate inputRate = new Rate();
    private final Rate outputRate = new Rate();

    /** How fast a counter has grown in the last ticks. */
    private static final class Rate {
        private final long[] perSecond = new long[SAMPLES];
        private int next;
        private long sampled;

        void sample(long counter, long elapsedMicros) {
            if (elapsedMicros > 0) {
                perSecond[next] = (counter - sampled) * MICROS_PER_SECOND / elapsedMicros;
                next = (next + 1) % SAMPLES;
            }
            sampled = counter;
        }

        long mean() {
            return Arrays.stream(perSecond).sum() / SAMPLES;
        }

        void reset() {
            sampled = 0;
            Arrays.fill(perSecond, 0);
        }
    }

    public void connected() {
        connections++;
    }

    public void rejectedConnection() {
        rejectedConnections++;
    }

    public void command() {
        commands++;
    }

    /** An error reply with that code, e.g. {@code WRONGTYPE}. */
    public void error(String code) {
        errors++;
        if (errorsByCode.size() < MOST_CODES || errorsByCode.containsKey(code)) {
            errorsByCode.merge(code, 1L, Long::sum);
        }
    }

    /** Error replies by their code. */
    public Map<String, Long> errorsByCode() {
        return Collections.unmodifiableMap(errorsByCode);
    }

    public void input(long bytes) {
        inputBytes += bytes;
    }

    public void output(long bytes) {
        outputBytes += bytes;
        writes++;
    }

    /** A replica got the whole dataset ({@code sync_full}). */
    public void fullSynchronisation() {
        fullSynchronisations++;
    }

    /** A replica went on where its link was cut ({@code sync_partial_ok}). */
    public void partialSynchronisation() {
        partialSynchronisations++;
    }

    /** A replica wanted to go on, but had to begin anew ({@code sync_partial_err}). */
    public void refusedPartialSynchronisation() {
        refusedPartialSynchronisations++;
    }

    public long fullSynchronisations() {
        return fullSynchronisations;
    }

    public long partialSynchronisations() {
        return partialSynchronisations;
    }

    public long refusedPartialSynchronisations() {
        return refusedPartialSynchronisations;
    }

    /** Takes a sample of the rates, at each tick. */
    public void tick(long nowMicros) {
        long elapsed = sampledMicros > 0 ? nowMicros - sampledMicros : 0;
        sampledMicros = nowMicros;
        commandRate.sample(commands, elapsed);
        inputRate.sample(inputBytes, elapsed);
        outputRate.sample(outputBytes, elapsed);
    }

    public long connections() {
        return connections;
    }

    public long rejectedConnections() {
        return rejectedConnections;
    }

    public long commands() {
        return commands;
    }

    /** Error replies sent. */
    public long errors() {
        return errors;
    }

    /** Bytes of all arguments received. */
    public long inputBytes() {
        return inputBytes;
    }

    /** Bytes of all replies. */
    public long outputBytes() {
        return outputBytes;
    }

    /** Mean of the last samples. */
    public long opsPerSecond() {
        return commandRate.mean();
    }

    public long inputBytesPerSecond() {
        return inputRate.mean();
    }

    public long outputBytesPerSecond() {
        return outputRate.mean();
    }

    /** Commands have arrived from a client. */
    public void read() {
        reads++;
    }

    public long reads() {
        return reads;
    }

    /** How often replies were handed to the driver. */
    public long writes() {
        return writes;
    }

    public void reset() {
        connections = 0;
        rejectedConnections = 0;
        commands = 0;

        errors = 0;
        errorsByCode.clear();
        fullSynchronisations = 0;
        partialSynchronisations = 0;
        refusedPartialSynchronisations = 0;
        inputBytes = 0;
        outputBytes = 0;
        reads = 0;
        writes = 0;
        commandRate.reset();
        inputRate.reset();
        outputRate.reset();
    }
}
