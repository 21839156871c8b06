package org.clusterarium.embeddednode.core;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Counters of INFO stats that belong to no other part; set to zero by CONFIG RESETSTAT. */
public final class NodeStats {
    private static final int SAMPLES = 16;
    private static final int MAX_CODES = 128;
    private static final long MICROS_PER_SECOND = 1_000_000;

    /** The counters. Those that INFO shows directly are named after their field. */
    public enum Count {
        TOTAL_CONNECTIONS_RECEIVED,
        REJECTED_CONNECTIONS,
        TOTAL_ERROR_REPLIES,
        /** Commands of the master or of the AOF that have failed. */
        UNEXPECTED_ERROR_REPLIES,
        /** Reads that delivered commands from a client. */
        TOTAL_READS_PROCESSED,
        /** Replies were handed to the driver. */
        TOTAL_WRITES_PROCESSED,
        /** Full syncs with replicas. */
        SYNC_FULL,
        /** Accepted requests for a partial resync. */
        SYNC_PARTIAL_OK,
        /** Denied requests for a partial resync. */
        SYNC_PARTIAL_ERR,
        EXPIRED_TIME_CAP_REACHED_COUNT,
        /** How long the timer has looked for expired keys. */
        EXPIRE_CYCLE_NANOS
    }

    private final long[] counts = new long[Count.values().length];
    private final Map<String, Long> errorsByCode = new TreeMap<>();
    private long sampledMicros;

    /** Commands that have run. */
    public final Meter commands = new Meter();
    /** Bytes of all arguments received. */
    public final Meter input = new Meter();
    /** Bytes of all replies. */
    public final Meter output = new Meter();
    /** Bytes from the master. */
    public final Meter replicationInput = new Meter();
    /** Bytes to replicas. */
    public final Meter replicationOutput = new Meter();

    private final Meter[] meters = {commands, input, output, replicationInput, replicationOutput};

    /** A total, and its rate per second over the last ticks. */
    public static final class Meter {
        private final long[] samples = new long[SAMPLES];
        private int next;
        private long total;
        private long sampled;

        public void add(long more) {
            total += more;
        }

        public long total() {
            return total;
        }

        public long perSecond() {
            return Arrays.stream(samples).sum() / SAMPLES;
        }

        private void sample(long elapsedMicros) {
            if (elapsedMicros > 0) {
                samples[next] = (total - sampled) * MICROS_PER_SECOND / elapsedMicros;
                next = (next + 1) % SAMPLES;
            }
            sampled = total;
        }

        private void reset() {
            total = 0;
            sampled = 0;
            Arrays.fill(samples, 0);
        }
    }

    public void add(Count count, long more) {
        counts[count.ordinal()] += more;
    }

    public long get(Count count) {
        return counts[count.ordinal()];
    }

    /** Counts an error reply with this code, e.g. {@code WRONGTYPE}. */
    public void error(String code) {
        add(Count.TOTAL_ERROR_REPLIES, 1);
        if (errorsByCode.size() < MAX_CODES || errorsByCode.containsKey(code)) {
            errorsByCode.merge(code, 1L, Long::sum);
        }
    }

    /** Error replies by their code. */
    public Map<String, Long> errorsByCode() {
        return Collections.unmodifiableMap(errorsByCode);
    }

    /** Takes a sample of the rates, at each tick. */
    public void tick(long nowMicros) {
        long elapsed = sampledMicros > 0 ? nowMicros - sampledMicros : 0;
        sampledMicros = nowMicros;
        for (Meter meter : meters) {
            meter.sample(elapsed);
        }
    }

    public void reset() {
        Arrays.fill(counts, 0);
        errorsByCode.clear();
        for (Meter meter : meters) {
            meter.reset();
        }
    }
}
