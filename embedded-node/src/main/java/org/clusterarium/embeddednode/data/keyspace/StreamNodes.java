package org.clusterarium.embeddednode.data.keyspace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The nodes of a stream in ascending id order. Replaces the radix tree of {@code t_stream.c}. */
final class StreamNodes {
    private static final int ID_BYTES = 16;

    private final List<StreamNode> nodes = new ArrayList<>();

    /** Receives entries; returns false to stop the iteration. */
    @FunctionalInterface
    interface Visitor {
        boolean visit(StreamEntry entry);
    }

    List<StreamNode> all() {
        return nodes;
    }

    void add(StreamNode node) {
        nodes.add(node);
    }

    @Nullable
    StreamNode last() {
        return nodes.isEmpty() ? null : nodes.get(nodes.size() - 1);
    }

    /** The place of the last node that begins at or before the id, -1 if none does. */
    private int floor(StreamId id) {
        int low = 0;
        int high = nodes.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (nodes.get(middle).first().compareTo(id) <= 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /** Visits the entries between two ids, both inclusive. */
    void forward(StreamId from, StreamId to, Visitor visitor) {
        for (int at = Math.max(0, floor(from)); at < nodes.size(); at++) {
            StreamEntry entry = new StreamEntry(nodes.get(at));
            while (entry.next()) {
                if (entry.compareId(to) > 0) {
                    return;
                }
                if (!entry.isDeleted() && entry.compareId(from) >= 0 && !visitor.visit(entry)) {
                    return;
                }
            }
        }
    }

    /** Visits the entries of a range, the last one first; the reverse of {@link #forward}. */
    void backward(StreamId from, StreamId to, Visitor visitor) {
        for (int at = floor(to); at >= 0; at--) {
            StreamNode node = nodes.get(at);
            List<Integer> offsets = new ArrayList<>();
            StreamEntry entry = new StreamEntry(node);
            while (entry.next() && entry.compareId(to) <= 0) {
                if (!entry.isDeleted() && entry.compareId(from) >= 0) {
                    offsets.add(entry.offsetInNode());
                }
            }
            for (int i = offsets.size() - 1; i >= 0; i--) {
                StreamEntry found = new StreamEntry(node, offsets.get(i));
                if (!found.next() || !visitor.visit(found)) {
                    return;
                }
            }
            if (node.first().compareTo(from) < 0) {
                return;
            }
        }
    }

    /** Deletes an entry; false when there is none. */
    boolean delete(StreamId id) {
        int at = floor(id);
        if (at < 0) {
            return false;
        }
        StreamNode node = nodes.get(at);
        StreamEntry entry = new StreamEntry(node);
        while (entry.next()) {
            if (entry.compareId(id) == 0 && !entry.isDeleted()) {
                node.delete(entry);
                if (node.present() == 0) {
                    nodes.remove(at);
                }
                return true;
            }
        }
        return false;
    }

    /** Removes the oldest entries; returns how many ({@code streamTrim}). */
    long trim(StreamTrim how, long length) {
        int droppedNodes = 0;
        long removed = 0;
        StreamId minId = how.minId();
        while (droppedNodes < nodes.size() && (minId != null || length - removed > how.maxLen())) {
            StreamNode node = nodes.get(droppedNodes);
            int present = node.present();
            if (how.limit() > 0 && removed + present > how.limit()) {
                break;
            }
            boolean removable =
                    minId != null ? node.last().compareTo(minId) < 0 : length - removed - present >= how.maxLen();
            if (!removable) {
                removed += how.wholeNodes() ? 0 : trimWithinNode(node, minId, length - removed - how.maxLen());
                break;
            }
            removed += present;
            droppedNodes++;
        }
        nodes.subList(0, droppedNodes).clear();
        return removed;
    }

    private static long trimWithinNode(StreamNode node, @Nullable StreamId minId, long count) {
        long removed = 0;
        StreamEntry entry = new StreamEntry(node);
        while (entry.next() && (minId != null ? entry.compareId(minId) < 0 : removed < count)) {
            if (!entry.isDeleted()) {
                node.delete(entry);
                removed++;
            }
        }
        return removed;
    }

    /** How many nodes a radix tree of these ids would have (rax.c), for XINFO. */
    int radixTreeNodes() {
        return nodes.isEmpty() ? 1 : radixTreeNodes(0, nodes.size(), 0);
    }

    /** Counts the tree nodes for the stream nodes {@code from..to-1}, whose ids share their first {@code depth} bytes. */
    private int radixTreeNodes(int from, int to, int depth) {
        int common = depth;
        while (common < ID_BYTES && keyByte(from, common) == keyByte(to - 1, common)) {
            common++;
        }
        int prefixNodes = common > depth ? 1 : 0;
        if (common == ID_BYTES) {
            return prefixNodes + 1;
        }
        int count = prefixNodes + 1;
        for (int at = from; at < to; ) {
            int begin = at;
            while (at < to && keyByte(at, common) == keyByte(begin, common)) {
                at++;
            }
            count += radixTreeNodes(begin, at, common + 1);
        }
        return count;
    }

    private int keyByte(int at, int index) {
        StreamId id = nodes.get(at).first();
        long half = index < 8 ? id.millis() : id.sequence();
        return (int) (half >>> (56 - 8 * (index % 8))) & 0xff;
    }
}
