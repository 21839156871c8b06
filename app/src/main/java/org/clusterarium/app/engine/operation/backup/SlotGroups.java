package org.clusterarium.app.engine.operation.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.topology.HashSlot;

/**
 * Collects strings so that those of a slot leave together in one MSETNX: a server needs less time for it than for a SET of each, and finds its own
 * records of the slot in its cache. Files of servers before 8.0 have their keys in no order.
 */
final class SlotGroups {
    /** Bytes that are collected before they are flushed. */
    private static final int BYTES = 12 << 20;
    /** More than the longest key and string that are collected. */
    private static final int RESERVE = 1 << 20;

    private static final int MAX_STRINGS = 1 << 17;
    /** Maximum keys per MSETNX, because other clients wait while it runs. */
    private static final int MAX_KEYS_PER_MSET = 200;

    private static final byte[] SET = "MSETNX".getBytes(StandardCharsets.US_ASCII);
    private static final int NONE = -1;

    private final CommandBuffer words = new CommandBuffer(BYTES + RESERVE);
    /** The offset of each key and value pair in the buffer. {@code next} links the pairs of one slot. */
    private final int[] starts = new int[MAX_STRINGS + 1];

    private final int[] next = new int[MAX_STRINGS];
    private final int[] first = new int[HashSlot.COUNT];
    private final int[] last = new int[HashSlot.COUNT];
    private final int[] counts = new int[HashSlot.COUNT];
    private int strings;

    /** Receives the MSETNX commands for the owners of the slots. */
    interface CommandSink {
        /** The buffer to which commands for the owner of a slot are added. */
        CommandBuffer to(int slot) throws IOException;

        /** Tells that a command of so many keys was added. */
        void added(int slot, int keys) throws IOException;
    }

    SlotGroups() {
        Arrays.fill(first, NONE);
    }

    boolean isFull() {
        return strings == MAX_STRINGS || words.length() > BYTES;
    }

    void add(int slot, byte[] key, byte[] value) {
        starts[strings] = words.length();
        words.word(key);
        words.word(value);
        next[strings] = NONE;
        if (first[slot] == NONE) {
            first[slot] = strings;
        } else {
            next[last[slot]] = strings;
        }
        last[slot] = strings;
        counts[slot]++;
        strings++;
        starts[strings] = words.length();
    }

    /** Sends everything, slot by slot. */
    void flushTo(CommandSink sink) throws IOException {
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            int left = counts[slot];
            int at = first[slot];
            while (left > 0) {
                int together = Math.min(left, MAX_KEYS_PER_MSET);
                CommandBuffer to = sink.to(slot);
                to.begin(1 + 2 * together);
                to.word(SET);
                for (int i = 0; i < together; i++) {
                    to.add(words, starts[at], starts[at + 1]);
                    at = next[at];
                }
                sink.added(slot, together);
                left -= together;
            }
            counts[slot] = 0;
            first[slot] = NONE;
        }
        strings = 0;
        words.clear();
    }
}
