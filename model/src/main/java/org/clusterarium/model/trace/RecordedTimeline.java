package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.BusMessageType;

/**
 * A {@link Timeline} in memory. Safe for one or more writers and any number of readers: each call holds the lock for a binary search
 * and a copy of the answer.
 *
 * <p>A bus message may be appended when its fate is known, with its earlier send time; or at once, still in flight, and be settled later
 * with {@link #received} or {@link #lost}. Both orders of arrival give the same timeline.
 */
public final class RecordedTimeline implements Timeline {
    private final int maxNodes;
    private final int maxSnapshots;
    private final TimeRing<TraceEvent.BusTraffic> traffic;
    private final TimeRing<DeploymentSnapshot> snapshots;
    private final TurningPoints turningPoints = new TurningPoints();
    private final TimeRing<TraceEvent> events;
    /** Apart from the events, which a single large failure would otherwise push out. */
    private final TimeRing<TraceEvent.BeliefChanged> beliefs;

    private final TrafficCounter counter;
    private long endMicros;
    private volatile long revision;
    private volatile long eventCount;
    private volatile long activityCount;
    private volatile Runnable onEvent = () -> {};

    public RecordedTimeline() {
        this(TimelineBudget.DEFAULT);
    }

    public RecordedTimeline(TimelineBudget budget) {
        maxNodes = budget.nodes();
        maxSnapshots = budget.snapshots();
        traffic = new TimeRing<>(budget.trafficMessages(), TraceEvent.BusTraffic::timeMicros);
        snapshots = new TimeRing<>(budget.snapshots(), DeploymentSnapshot::timeMicros);
        events = new TimeRing<>(budget.events(), TraceEvent::timeMicros);
        beliefs = new TimeRing<>(budget.events(), TraceEvent::timeMicros);
        counter = new TrafficCounter(budget.countedSeconds());
    }

    /** Copies another timeline up to and including a moment. */
    public static RecordedTimeline copyOf(Timeline other, long untilMicros) {
        RecordedTimeline copy = new RecordedTimeline();
        other.snapshots(Long.MIN_VALUE, untilMicros + 1).forEach(copy::append);
        other.events(Long.MIN_VALUE, untilMicros + 1).forEach(copy::append);
        other.beliefs(Long.MIN_VALUE, untilMicros + 1).forEach(copy::append);
        other.traffic(Long.MIN_VALUE, untilMicros + 1).forEach(copy::append);
        return copy;
    }

    /** Appends a snapshot; a late one is put in its place in time. Fewer snapshots are kept for large deployments. */
    public synchronized void append(DeploymentSnapshot snapshot) {
        long nodes = snapshot.topology().nodes().size();
        while (snapshots.size() > 1
                && (snapshots.size() >= maxSnapshots || (snapshots.size() + 1) * nodes > maxNodes)) {
            dropOldestSnapshot();
            // messages can be shown only beside a snapshot; without this they would pile up for hours
            traffic.removeBefore(snapshots.get(0).timeMicros());
        }
        snapshots.add(snapshot);
        changed(snapshot.timeMicros());
    }

    private void dropOldestSnapshot() {
        turningPoints.offer(snapshots.get(0), snapshots.get(1));
        snapshots.removeOldest();
    }

    /**
     * Drops all but the newest snapshots, bus messages and changes of beliefs, and the message counts from before these snapshots. Other events stay.
     *
     * @param keptSnapshots at least 1
     */
    public synchronized void shrink(int keptSnapshots, int maxMessages) {
        while (snapshots.size() > keptSnapshots) {
            dropOldestSnapshot();
        }
        while (beliefs.size() > maxMessages) {
            beliefs.removeOldest();
        }
        while (traffic.size() > maxMessages) {
            traffic.removeOldest();
        }
        if (snapshots.size() > 0) {
            counter.forgetBefore(snapshots.get(0).timeMicros());
        }
    }

    /** Appends an event of any kind, bus traffic included; a late one is put in its place in time. */
    public synchronized void append(TraceEvent event) {
        if (event instanceof TraceEvent.BusTraffic message) {
            traffic.add(message);
            counter.add(message);
            changed(message.receivedMicros().orElse(message.timeMicros()));
        } else if (event instanceof TraceEvent.BeliefChanged change) {
            beliefs.add(change);
            changed(change.timeMicros());
            return;
        } else {
            events.add(event);
            eventCount = eventCount + 1;
            onEvent.run();
            changed(event.timeMicros());
        }
        activityCount = activityCount + 1;
    }

    /** The number of events so far, excluding bus messages and changes of beliefs. */
    public long eventCount() {
        return eventCount;
    }

    /** Sets the listener that runs for every event that {@link #eventCount} counts. It runs on the appending thread and must not block. */
    public void setOnEvent(Runnable listener) {
        onEvent = listener;
    }

    /** Number of messages that were sent or arrived, and of other events. */
    public long activityCount() {
        return activityCount;
    }

    /**
     * Settles a message that was appended in flight.
     *
     * @param inFlight equal to what was appended; of several equal ones, any is as good as another
     * @return false if it is not (or no longer) in the timeline
     */
    public synchronized boolean received(TraceEvent.BusTraffic inFlight, long receivedMicros) {
        boolean known = traffic.replace(inFlight, withFate(inFlight, OptionalLong.of(receivedMicros), false));
        if (known) {
            activityCount = activityCount + 1;
            changed(receivedMicros);
        }
        return known;
    }

    /**
     * Marks a message that was appended in flight as lost.
     *
     * @param inFlight equal to what was appended
     * @return false if it is not (or no longer) in the timeline
     */
    public synchronized boolean lost(TraceEvent.BusTraffic inFlight) {
        boolean known = traffic.replace(inFlight, withFate(inFlight, OptionalLong.empty(), true));
        if (known) {
            changed(endMicros);
        }
        return known;
    }

    @Override
    public synchronized long startMicros() {
        return snapshots.size() == 0 ? 0 : snapshots.get(0).timeMicros();
    }

    @Override
    public synchronized long endMicros() {
        return endMicros;
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public synchronized DeploymentSnapshot snapshotAt(long timeMicros) {
        if (snapshots.size() == 0) {
            return DeploymentSnapshot.EMPTY;
        }
        int younger = timeMicros == Long.MAX_VALUE ? snapshots.size() : snapshots.firstAtOrAfter(timeMicros + 1);
        return younger > 0
                ? snapshots.get(younger - 1)
                : turningPoints.at(timeMicros).orElse(snapshots.get(0));
    }

    @Override
    public synchronized List<DeploymentSnapshot> snapshots(long fromMicros, long toMicros) {
        List<DeploymentSnapshot> old = turningPoints.between(fromMicros, toMicros);
        List<DeploymentSnapshot> recent = snapshots.between(fromMicros, toMicros);
        return old.isEmpty()
                ? recent
                : Stream.concat(old.stream(), recent.stream()).toList();
    }

    @Override
    public synchronized List<TraceEvent> events(long fromMicros, long toMicros) {
        return events.between(fromMicros, toMicros);
    }

    @Override
    public synchronized List<TraceEvent.BeliefChanged> beliefs(long fromMicros, long toMicros) {
        return beliefs.between(fromMicros, toMicros);
    }

    @Override
    public synchronized List<TraceEvent.BusTraffic> traffic(long fromMicros, long toMicros) {
        return traffic.between(fromMicros, toMicros);
    }

    @Override
    public synchronized List<TrafficCount> trafficCounts(long fromMicros, long toMicros) {
        return counter.between(fromMicros, toMicros);
    }

    private void changed(long moment) {
        endMicros = revision == 0 ? moment : Math.max(endMicros, moment);
        revision = revision + 1;
    }

    private static TraceEvent.BusTraffic withFate(
            TraceEvent.BusTraffic sent, OptionalLong receivedMicros, boolean lost) {
        return new TraceEvent.BusTraffic(
                sent.timeMicros(),
                sent.type(),
                sent.from(),
                sent.to(),
                receivedMicros,
                lost,
                sent.sizeBytes(),
                sent.evidence(),
                sent.content());
    }

    /** Counts messages per second of sending and type, for a bounded number of seconds. Not thread-safe. */
    private static final class TrafficCounter {
        private static final long SECOND_MICROS = 1_000_000;
        private static final BusMessageType[] TYPES = BusMessageType.values();

        private final int capacitySeconds;
        private final TreeMap<Long, int[]> counts = new TreeMap<>();

        TrafficCounter(int capacitySeconds) {
            this.capacitySeconds = capacitySeconds;
        }

        void add(TraceEvent.BusTraffic message) {
            long second = Math.floorDiv(message.timeMicros(), SECOND_MICROS);
            counts.computeIfAbsent(second, key -> new int[TYPES.length])[
                    message.type().ordinal()]++;
            if (counts.size() > capacitySeconds) {
                counts.pollFirstEntry();
            }
        }

        void forgetBefore(long micros) {
            counts.headMap(Math.floorDiv(micros, SECOND_MICROS)).clear();
        }

        /** Every second in which a message was sent and whose beginning is in {@code from <= second < to}, in time order. */
        List<TrafficCount> between(long fromMicros, long toMicros) {
            if (fromMicros >= toMicros) {
                return List.of();
            }
            List<TrafficCount> answer = new ArrayList<>();
            counts.subMap(secondAtOrAfter(fromMicros), secondAtOrAfter(toMicros))
                    .forEach((second, byType) -> answer.add(count(second, byType)));
            return List.copyOf(answer);
        }

        private static long secondAtOrAfter(long micros) {
            return -Math.floorDiv(-micros, SECOND_MICROS);
        }

        private static TrafficCount count(long second, int[] byType) {
            Map<BusMessageType, Integer> messages = new EnumMap<>(BusMessageType.class);
            for (BusMessageType type : TYPES) {
                if (byType[type.ordinal()] > 0) {
                    messages.put(type, byType[type.ordinal()]);
                }
            }
            return new TrafficCount(second * SECOND_MICROS, messages);
        }
    }
}
