package org.clusterarium.embeddednode.data.command;

import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** How long the calls of one command took. Each power of two has eight buckets, so a percentile is at most 12.5 % too high. */
final class LatencyHistogram {
    private static final int SUB_BITS = 3;

    /** As in Redis, durations count as at least a microsecond and at most a second. */
    private static final int LOWEST_POWER = 10;

    private static final int HIGHEST_POWER = 30;

    private final long[] counts = new long[(HIGHEST_POWER - LOWEST_POWER) << SUB_BITS];
    private long total;

    void add(long nanos) {
        long bounded = Math.max(1L << LOWEST_POWER, Math.min(nanos, (1L << HIGHEST_POWER) - 1));
        int power = 63 - Long.numberOfLeadingZeros(bounded);
        counts[((power - LOWEST_POWER - 1) << SUB_BITS) + (int) (bounded >> (power - SUB_BITS))]++;
        total++;
    }

    /** The upper end in nanoseconds of the bucket with that percentile, from 0 to 100. */
    long percentileNanos(double percent) {
        long wanted = Math.max(1, Math.round(total * percent / 100));
        int bucket = 0;
        for (long seen = counts[0]; seen < wanted && bucket < counts.length - 1; ) {
            seen += counts[++bucket];
        }
        long subBuckets = 1 << SUB_BITS;
        return ((subBuckets + bucket % subBuckets + 1) << (LOWEST_POWER - SUB_BITS + (bucket >> SUB_BITS))) - 1;
    }

    /** Writes the reply of LATENCY HISTOGRAM: the cumulative number of calls below each power of two, in microseconds. */
    void write(ReplyWriter reply) {
        Map<Long, Long> faster = new TreeMap<>();
        long seen = 0;
        for (int bucket = 0; bucket < counts.length; bucket++) {
            seen += counts[bucket];
            if (counts[bucket] > 0) {
                faster.put((1L << (LOWEST_POWER + (bucket >> SUB_BITS) + 1)) / 1000, seen);
            }
        }
        reply.map(2);
        reply.field("calls", total);
        reply.bulk("histogram_usec");
        reply.map(faster.size());
        faster.forEach((micros, calls) -> {
            reply.integer(micros);
            reply.integer(calls);
        });
    }
}
