package org.clusterarium.embeddednode.core;

import java.util.HashMap;
import java.util.Map;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;

/** Counts CPU time and traffic per hash slot while {@code cluster-slot-stats-enabled} is yes (cluster_slot_stats.c of Valkey). */
public final class SlotUsage {
    private static final long NANOS_PER_MICRO = 1000;

    private final NodeConfig config;
    /** The costs of the slots that were used. Most nodes of large simulations never need them. */
    private final Map<Integer, Cost> costs = new HashMap<>();

    private static final class Cost {
        static final Cost NONE = new Cost();

        long nanos;
        long bytesIn;
        long bytesOut;
    }

    public SlotUsage(NodeConfig config) {
        this.config = config;
    }

    /** Whether commands are to be counted. */
    public boolean isOn() {
        return config.get(Directives.CLUSTER_SLOT_STATS_ENABLED);
    }

    /** Counts a command on keys of a slot: how long it took, and the bytes of its reply. */
    public void count(int slot, byte[][] command, long duration, int replyBytes) {
        Cost cost = costs.computeIfAbsent(slot, any -> new Cost());
        cost.nanos += duration;
        cost.bytesIn += sent(command);
        cost.bytesOut += replyBytes;
    }

    /** Bytes of a command on the wire. */
    private static long sent(byte[][] command) {
        long bytes = lengthLine(command.length);
        for (byte[] argument : command) {
            bytes += lengthLine(argument.length) + argument.length + 2;
        }
        return bytes;
    }

    /** The size of a RESP length line: type character, number and CRLF. */
    private static int lengthLine(int number) {
        return 3 + Integer.toString(number).length();
    }

    private Cost cost(int slot) {
        return costs.getOrDefault(slot, Cost.NONE);
    }

    public long micros(int slot) {
        return cost(slot).nanos / NANOS_PER_MICRO;
    }

    public long bytesIn(int slot) {
        return cost(slot).bytesIn;
    }

    public long bytesOut(int slot) {
        return cost(slot).bytesOut;
    }

    /** Clears the statistics of a slot that this node has gained or lost. */
    public void reset(int slot) {
        costs.remove(slot);
    }

    /** Clears all statistics, for CONFIG RESETSTAT. */
    public void reset() {
        costs.clear();
    }
}
