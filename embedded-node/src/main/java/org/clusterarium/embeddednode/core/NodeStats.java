package org.clusterarium.embeddednode.core;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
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
    private final Traffic input = new Traffic();
    private final Traffic output = new Traffic();

    private long reads;
    private long writes;
    private long sampledMicros;
    private final Rate commandRate = new Rate();

    private long unexpectedErrors;
    private long expireNanos;
    private long expireLimitsReached;

    /** Bytes from the master. */
    public final Traffic replicationInput = new Traffic();

    /** Bytes to replicas. */
    public final Traffic replicationOutput = new Traffic();

    /** A sum of bytes, and how fast it grows. */
    public static final class Traffic {
        private final Rate rate = new Rate();
        private long bytes;

        public void add(long more) {
            bytes += more;
        }

        public long bytes() {
            return bytes;
        }

        public long bytesPerSecond() {
            return rate.mean();
        }

        private void sample(long elapsedMicros) {
            rate.sample(bytes, elapsedMicros);
        }

        private void reset() {
            bytes = 0;
            rate.reset();
        }
    }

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
        input.add(bytes);
    }

    public void output(long bytes) {
        output.add(bytes);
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
        input.sample(elapsed);
        output.sample(elapsed);
        replicationInput.sample(elapsed);
        replicationOutput.sample(elapsed);
    }

    /** Commands of the master or of the AOF have failed. */
    public void unexpectedErrors(long count) {
        unexpectedErrors += Math.max(0, count);
    }

    public long unexpectedErrors() {
        return unexpectedErrors;
    }

    /** The timer has looked for expired keys. */
    public void expireCycle(long nanos, boolean reachedLimit) {
        expireNanos += nanos;
        expireLimitsReached += reachedLimit ? 1 : 0;
    }

    public long expireMillis() {
        return expireNanos / 1_000_000;
    }

    public long expireLimitsReached() {
        return expireLimitsReached;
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
        return input.bytes();
    }

    /** Bytes of all replies. */
    public long outputBytes() {
        return output.bytes();
    }

    /** Mean of the last samples. */
    public long opsPerSecond() {
        return commandRate.mean();
    }

    public long inputBytesPerSecond() {
        return input.bytesPerSecond();
    }

    public long outputBytesPerSecond() {
        return output.bytesPerSecond();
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
        unexpectedErrors = 0;
        expireNanos = 0;
        expireLimitsReached = 0;
        reads = 0;
        writes = 0;
        commandRate.reset();
        List.of(input, output, replicationInput, replicationOutput).forEach(Traffic::reset);
    }
}
