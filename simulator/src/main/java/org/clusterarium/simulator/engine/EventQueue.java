package org.clusterarium.simulator.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The future events in time order; first in, first out for equal times. A heap like {@link java.util.PriorityQueue}, but with the times in one array, because cache
 * misses dominate large simulations. For the same reason the heap holds only the nearest events. Later ones, mostly timers, wait in buckets of a few milliseconds.
 */
final class EventQueue {
    private static final int CHILDREN = 4;
    /** The time span of a bucket. Most messages arrive sooner than this. */
    private static final long SPAN_MICROS = 4_000;

    private record Later(long timeMicros, long sequence, Runnable action) {}

    /** The buckets of later events, keyed by time divided by the bucket span. */
    private final TreeMap<Long, List<Later>> later = new TreeMap<>();
    /** What comes before this moment is in the heap, which is empty only if there is no event at all. */
    private long horizonMicros = Long.MIN_VALUE;

    private long[] times = new long[1024];
    private long[] sequences = new long[times.length];
    private @Nullable Runnable[] actions = new @Nullable Runnable[times.length];
    private int size;
    private long nextSequence;

    boolean isEmpty() {
        return size == 0;
    }

    /** The time of the next event; only if there is one. */
    long nextMicros() {
        return times[0];
    }

    void add(long timeMicros, Runnable action) {
        if (timeMicros < horizonMicros) {
            siftUp(timeMicros, nextSequence++, action);
        } else {
            later.computeIfAbsent(Math.floorDiv(timeMicros, SPAN_MICROS), span -> new ArrayList<>())
                    .add(new Later(timeMicros, nextSequence++, action));
            refill();
        }
    }

    private void refill() {
        if (size == 0 && !later.isEmpty()) {
            Map.Entry<Long, List<Later>> next = later.pollFirstEntry();
            horizonMicros = (next.getKey() + 1) * SPAN_MICROS;
            next.getValue().forEach(event -> siftUp(event.timeMicros(), event.sequence(), event.action()));
        }
    }

    /** Inserts an event into the heap by sifting it up. */
    private void siftUp(long timeMicros, long sequence, Runnable action) {
        if (size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            sequences = Arrays.copyOf(sequences, 2 * size);
            actions = Arrays.copyOf(actions, 2 * size);
        }
        int place = size++;
        while (place > 0 && timeMicros < times[(place - 1) / CHILDREN]) {
            int parent = (place - 1) / CHILDREN;
            move(parent, place);
            place = parent;
        }
        put(place, timeMicros, sequence, action);
    }

    /** Takes out the next event; null if there is none. */
    @Nullable
    Runnable poll() {
        Runnable next = actions[0];
        if (next != null) {
            size--;
            Runnable last = actions[size];
            actions[size] = null;
            if (size > 0) {
                siftDown(times[size], sequences[size], last);
            }
            refill();
        }
        return next;
    }

    /** Puts an event at the root of the heap and sifts it down. */
    private void siftDown(long timeMicros, long sequence, @Nullable Runnable action) {
        int place = 0;
        for (int child = earliestChild(0);
                child >= 0 && isBefore(child, timeMicros, sequence);
                child = earliestChild(place)) {
            move(child, place);
            place = child;
        }
        put(place, timeMicros, sequence, action);
    }

    /** The index of the earliest child; -1 if there are no children. */
    private int earliestChild(int parent) {
        int first = CHILDREN * parent + 1;
        int end = Math.min(first + CHILDREN, size);
        for (int child = first + 1; child < end; child++) {
            first = isBefore(child, times[first], sequences[first]) ? child : first;
        }
        return first < size ? first : -1;
    }

    private boolean isBefore(int place, long timeMicros, long sequence) {
        return times[place] < timeMicros || times[place] == timeMicros && sequences[place] < sequence;
    }

    private void move(int from, int to) {
        put(to, times[from], sequences[from], actions[from]);
    }

    private void put(int place, long timeMicros, long sequence, @Nullable Runnable action) {
        times[place] = timeMicros;
        sequences[place] = sequence;
        actions[place] = action;
    }
}
