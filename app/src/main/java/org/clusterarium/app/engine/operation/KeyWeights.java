package org.clusterarium.app.engine.operation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.app.engine.operation.SlotKeys.SlotPlace;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand.BigKeys;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Measures the keys of slots with MEMORY USAGE, which samples five elements of a collection. A node reads a few hundred of these commands at a time, which takes it less
 * than a millisecond, and serves its clients between.
 */
public final class KeyWeights {
    /** Maximum number of keys listed in one round trip. */
    private static final int MAX_LISTED_KEYS = 5_000;

    private final BlockingGateway gateway;
    private final int databases;
    private final ScanPace pace;

    public KeyWeights(BlockingGateway gateway, int databases, ScanPace pace) {
        this.gateway = gateway;
        this.databases = databases;
        this.pace = pace;
    }

    /** A key that is big enough to need care when it moves. Until a key is measured, its size is 0. */
    public record BigKey(SlotPlace place, byte[] key, long bytes, boolean isString) {
        /** The longest time, in milliseconds, in which source and target serve no client while the key moves. */
        public long millis() {
            return MoveRates.millisOfKey(bytes, isString);
        }

        /** The facts for the sentence of {@link org.clusterarium.model.plan.PlanObstacle#KEY_STALLS}. */
        public Object[] facts(NodeId owner) {
            return new Object[] {name(), bytes >> 20, owner, TimeUnit.MILLISECONDS.toSeconds(millis() + 999)};
        }

        /** Readable with any bytes in it. */
        public String name() {
            return KeyName.of(key);
        }
    }

    /**
     * The measured key sizes of some slots on one node.
     *
     * @param heavy the big keys
     * @param seen number of keys that were measured
     * @param keys key count of each non-empty slot
     * @param bytes size of each non-empty slot, estimated where only a sample was measured
     * @param isTold whether the node answers CLUSTER COUNTKEYSINSLOT
     */
    public record Weights(
            List<BigKey> heavy, long seen, Map<Integer, Long> keys, Map<Integer, Long> bytes, boolean isTold) {
        /** How many keys the slots have. */
        public long all() {
            return keys.values().stream().mapToLong(Long::longValue).sum();
        }

        /** The slowest key whose migration blocks its master for at least the node timeout, if any. */
        public Optional<BigKey> stalling(long nodeTimeoutMillis) {
            return heavy.stream()
                    .filter(one -> one.millis() >= nodeTimeoutMillis)
                    .max(Comparator.comparingLong(BigKey::millis));
        }

        public BigKeys bigKeys() {
            Map<ByteBuffer, Long> bytes = new HashMap<>();
            heavy.forEach(one -> bytes.merge(ByteBuffer.wrap(one.key()), one.bytes(), Math::max));
            return new BigKeys(bytes);
        }
    }

    /**
     * Measures the keys of these slots on a node. Keys that the node does not report are left out. A cancelled scan returns what it has measured.
     *
     * @param maxKeys limit per database; above it, each slot is sampled; with 0 the keys are only counted
     */
    public Weights at(NodeAddress node, SlotSet slots, long maxKeys) {
        NodeScan search = new NodeScan(node);
        for (int database = 0; database < databases && pace.isWanted(); database++) {
            search.scan(database, new SlotKeys(gateway, databases).in(database, node, slots), maxKeys);
        }
        return search.found(!search.keys.isEmpty()
                || countsKeys(node, slots.ranges().getFirst().first()));
    }

    /** Whether the node answers COUNTKEYSINSLOT. The counts alone cannot distinguish an empty slot from a refused command. */
    private boolean countsKeys(NodeAddress node, int slot) {
        return gateway.ask(node, 0, List.of(SlotKeys.count(slot))).stream().anyMatch(NodeReply.Int.class::isInstance);
    }

    /** The scan of one node. Its batches run one after the other. */
    private final class NodeScan {
        private final NodeAddress node;
        private final List<BigKey> heavy = new ArrayList<>();
        private final Map<Integer, Long> keys = new TreeMap<>();
        private final Map<Integer, Sample> samples = new TreeMap<>();
        private long seen;

        NodeScan(NodeAddress node) {
            this.node = node;
        }

        /** Lists and measures the keys of one database, many slots in each round trip. */
        void scan(int database, Map<Integer, Long> counts, long maxKeys) {
            counts.forEach((slot, count) -> keys.merge(slot, count, Long::sum));
            long total = counts.values().stream().mapToLong(Long::longValue).sum();
            double share = Math.min(1, (double) maxKeys / Math.max(1, total));
            if (maxKeys == 0) {
                return;
            }
            Map<SlotPlace, NodeCommand> batch = new LinkedHashMap<>();
            long listed = 0;
            for (Map.Entry<Integer, Long> slot : counts.entrySet()) {
                SlotPlace place = new SlotPlace(slot.getKey(), database);
                int wanted = (int) Math.min(MAX_LISTED_KEYS, Math.ceil(slot.getValue() * share));
                if (listed + wanted > MAX_LISTED_KEYS
                        || batch.size() == gateway.gateway().maxPipeline()) {
                    measure(database, list(database, batch));
                    batch.clear();
                    listed = 0;
                }
                batch.put(place, place.list(wanted));
                listed += wanted;
            }
            measure(database, list(database, batch));
        }

        /** Returns the keys that the commands list, without their sizes; none if the scan was cancelled. */
        private List<BigKey> list(int database, Map<SlotPlace, NodeCommand> commands) {
            List<SlotPlace> places = List.copyOf(commands.keySet());
            List<NodeReply> replies =
                    pace.isWanted() ? gateway.ask(node, database, List.copyOf(commands.values())) : List.of();
            List<BigKey> listed = new ArrayList<>();
            for (int i = 0; i < replies.size(); i++) {
                for (byte[] key : replies.get(i).texts()) {
                    listed.add(new BigKey(places.get(i), key, 0, false));
                }
            }
            return listed;
        }

        private void measure(int database, List<BigKey> listed) {
            for (int from = 0;
                    from < listed.size() && pace.isWanted();
                    from += gateway.gateway().maxPipeline()) {
                List<BigKey> batch = listed.subList(
                        from, Math.min(listed.size(), from + gateway.gateway().maxPipeline()));
                long began = System.nanoTime();
                addWithTypes(database, weighed(batch, askEach(database, "MEMORY USAGE", batch)));
                pace.pauseAfter(batch.size(), System.nanoTime() - began);
            }
        }

        private List<NodeReply> askEach(int database, String command, List<BigKey> batch) {
            return gateway.ask(
                    node,
                    database,
                    batch.stream()
                            .map(one -> NodeCommand.ofKey(command, one.key()))
                            .toList());
        }

        private List<BigKey> weighed(List<BigKey> part, List<NodeReply> replies) {
            List<BigKey> found = new ArrayList<>();
            for (int i = 0; i < replies.size(); i++) {
                if (replies.get(i) instanceof NodeReply.Int bytes) {
                    BigKey one = part.get(i);
                    boolean isBig = bytes.value() >= BigKeys.MIN_BYTES;
                    seen++;
                    samples.merge(one.place().slot(), Sample.of(bytes.value(), isBig), Sample::plus);
                    if (isBig) {
                        found.add(new BigKey(one.place(), one.key(), bytes.value(), false));
                    }
                }
            }
            return found;
        }

        /** Records the big keys with their TYPE: strings migrate much faster than collections, which both ends must serialize and parse. */
        private void addWithTypes(int database, List<BigKey> big) {
            List<NodeReply> types = askEach(database, "TYPE", big);
            for (int i = 0; i < types.size(); i++) {
                BigKey one = big.get(i);
                heavy.add(new BigKey(
                        one.place(),
                        one.key(),
                        one.bytes(),
                        types.get(i).exact().equals("string")));
            }
        }

        /** Builds the result. Keys that were not measured count with the average size of the small ones. */
        Weights found(boolean canCountKeys) {
            Sample all = samples.values().stream().reduce(Sample.NONE, Sample::plus);
            Map<Integer, Long> bytes = new TreeMap<>();
            keys.forEach((slot, count) -> {
                Sample own = samples.getOrDefault(slot, Sample.NONE);
                double each = own.small() > 0 ? own.averageOfSmall() : all.averageOfSmall();
                bytes.put(slot, own.bytes() + Math.round(Math.max(0, count - own.keys()) * each));
            });
            return new Weights(List.copyOf(heavy), seen, Map.copyOf(keys), Map.copyOf(bytes), canCountKeys);
        }
    }

    /** Count and size of the measured keys of a slot, in total and without the big keys. */
    private record Sample(long keys, long bytes, long small, long smallBytes) {
        static final Sample NONE = new Sample(0, 0, 0, 0);

        static Sample of(long bytes, boolean isBig) {
            return isBig ? new Sample(1, bytes, 0, 0) : new Sample(1, bytes, 1, bytes);
        }

        Sample plus(Sample other) {
            return new Sample(
                    keys + other.keys, bytes + other.bytes, small + other.small, smallBytes + other.smallBytes);
        }

        double averageOfSmall() {
            return small == 0 ? 0 : (double) smallBytes / small;
        }
    }

    /** Limits the rate at which keys are measured, so that clients do not notice the scan. Safe to share between servers. */
    public static final class ScanPace {
        /** No limit, for a move that has begun: its clients wait for it anyway. */
        public static final ScanPace UNLIMITED = new ScanPace(0, SurveyProgress.NONE, 0);

        private final long keysPerSecond;
        private final SurveyProgress progress;
        private final int nodes;
        private final AtomicLong measuredKeys = new AtomicLong();

        /**
         * Creates a limit.
         *
         * @param keysPerSecond limit per server
         * @param nodes number of nodes that are scanned
         */
        public ScanPace(long keysPerSecond, SurveyProgress progress, int nodes) {
            this.keysPerSecond = keysPerSecond;
            this.progress = progress;
            this.nodes = nodes;
        }

        boolean isWanted() {
            return progress.isWanted();
        }

        /** Reports progress, and sleeps after a batch of keys that took these nanoseconds. Without a limit it does neither. */
        void pauseAfter(int keys, long nanos) {
            if (keysPerSecond > 0) {
                progress.reached(new SurveyProgress.Counts(0, nodes, measuredKeys.addAndGet(keys)));
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(keys) / keysPerSecond - nanos);
            }
        }
    }
}
