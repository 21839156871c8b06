package org.clusterarium.app.engine.monitor.fleet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.GatewayClosedException;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.app.engine.storage.ProcessLock;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.slf4j.LoggerFactory;

/** Writes the history of one deployment. What could not be written stays in memory for the next try. */
final class DeploymentRecorder {
    private static final long MINUTE_MICROS = 60_000_000;

    private static final long MIN_STORED_GAP_MICROS = 5_000_000;

    /** Maximum number of minutes, and of changes, that are queued while the disk is full. Older ones are dropped. */
    private static final int MAX_WAITING = 600;

    private final RemoteSession session;
    private final HistoryStore store;
    private final Path file;
    private final SlotSampler slots;
    private final BlockingQueue<DeploymentSnapshot> changes = new ArrayBlockingQueue<>(MAX_WAITING);
    private final BlockingQueue<Minute> minutes = new ArrayBlockingQueue<>(MAX_WAITING);
    private final Set<Incident> written = new HashSet<>();
    private volatile Optional<DeploymentStatus> status = Optional.empty();
    private volatile Readings readings = new Readings(0, Map.of(), Map.of());
    private Optional<ProcessLock> lock = Optional.empty();
    private List<?> outline = List.of();
    private long storedMicros;
    private long lastMetricsMinute;
    private boolean isClosed;

    /**
     * The raw metrics of all nodes at one moment.
     *
     * @param ownCommands the number of this program's commands that each node has answered
     */
    record Readings(long timeMicros, Map<NodeId, Map<Metric, Double>> nodes, Map<NodeId, Long> ownCommands) {
        /** Returns the metrics of a node since the earlier readings. The command rate excludes this program's own commands. */
        Map<Metric, Long> figures(NodeId node, Readings before) {
            long micros = timeMicros - before.timeMicros;
            Map<Metric, Long> figures = Metric.figures(
                    before.nodes.getOrDefault(node, Map.of()), nodes.getOrDefault(node, Map.of()), micros);
            long own = ownCommands.getOrDefault(node, 0L) - before.ownCommands.getOrDefault(node, 0L);
            figures.computeIfPresent(
                    Metric.COMMANDS, (metric, all) -> Math.max(0, all - Math.round(own * 1e6 / micros)));
            return figures;
        }
    }

    private record Minute(long timeMicros, Map<NodeId, Map<Metric, Long>> nodes) {}

    /**
     * @param file of the store; the lock is kept beside it
     * @param counter the executor that counts the keys of slots
     */
    DeploymentRecorder(RemoteSession session, HistoryStore store, Path file, Executor counter) {
        slots = new SlotSampler(session::countSlots, counter);
        this.session = session;
        this.store = store;
        this.file = file;
    }

    /** Receives the latest status, and queues its snapshot if the topology has changed or the computer has slept. Call it from one thread only. Never blocks. */
    void note(DeploymentStatus now) {
        Optional<DeploymentSnapshot> before = status.map(DeploymentStatus::snapshot);
        status = Optional.of(now);
        List<?> seen = outline(now.snapshot());
        boolean hasSlept = before.filter(last -> now.snapshot().timeMicros() - last.timeMicros() > MINUTE_MICROS)
                .isPresent();
        if (!seen.equals(outline) || hasSlept) {
            outline = seen;
            // also store the last snapshot of the former state, so that readers can tell an observed change from a gap
            before.filter(last -> last.timeMicros() - storedMicros > MIN_STORED_GAP_MICROS)
                    .ifPresent(last -> enqueue(changes, last));
            enqueue(changes, now.snapshot());
            storedMicros = now.snapshot().timeMicros();
        }
    }

    /** Returns the parts of a snapshot whose change makes it worth storing. */
    private static List<?> outline(DeploymentSnapshot now) {
        List<?> sentinels = now.sentinels().all().stream()
                .map(sentinel -> List.of(sentinel.address(), sentinel.answers()))
                .toList();
        List<?> servers = now.topology().nodes().stream()
                .sorted(Comparator.comparing(ClusterNode::id))
                .map(node -> List.of(
                        node.id(),
                        node.address(),
                        node.flags(),
                        node.masterId(),
                        node.slots(),
                        now.answers(node.id()),
                        now.health().ok()))
                .toList();
        return List.of(servers, sentinels, now.services(), FailureDomains.of(now));
    }

    /** Writes what is new, unless another process records this deployment. */
    synchronized void write(long nowMicros) throws IOException {
        if (isClosed || status.isEmpty()) {
            return;
        }
        DeploymentStatus now = status.get();
        // a window that waits for its password must not keep the collector from recording
        boolean hasNews =
                !now.snapshot().topology().nodes().isEmpty() || !now.incidents().isEmpty();
        if (lock.isEmpty() && !(hasNews && takeOver(now))) {
            // keep only the newest change, for when this process takes over
            while (changes.size() > 1) {
                changes.poll();
            }
            return;
        }
        if (nowMicros / MINUTE_MICROS != lastMetricsMinute) {
            lastMetricsMinute = nowMicros / MINUTE_MICROS;
            session.metrics().thenAccept(nodes -> queueMinute(new Readings(nowMicros, nodes, session.ownCommands())));
            repeatForNewFile(now);
        }
        put(now.incidents());
        for (DeploymentSnapshot next = changes.peek(); next != null; next = changes.peek()) {
            store.put(session.name(), next);
            changes.poll();
        }
        for (Minute next = minutes.peek(); next != null; next = minutes.peek()) {
            store.add(session.name(), next.timeMicros(), next.nodes());
            minutes.poll();
        }
        boolean mayCount = now.snapshot().topology().has(Capability.SLOTS)
                && now.snapshot().health().ok();
        slots.step(nowMicros, mayCount, sample -> store.put(session.name(), sample));
    }

    /** The file may have been deleted, or renamed because it was damaged. The new one needs the present state. */
    private void repeatForNewFile(DeploymentStatus now) throws IOException {
        if (changes.isEmpty()
                && store.snapshotAt(session.name(), Long.MAX_VALUE).isEmpty()) {
            written.clear();
            enqueue(changes, now.snapshot());
        }
    }

    private void put(List<Incident> incidents) throws IOException {
        written.retainAll(incidents);
        for (Incident incident : incidents) {
            if (!written.contains(incident)) {
                store.put(session.name(), incident);
                written.add(incident);
            }
        }
    }

    private void queueMinute(Readings now) {
        Readings before = readings;
        readings = now;
        Map<NodeId, Map<Metric, Long>> figures = new HashMap<>();
        now.nodes().keySet().forEach(node -> figures.put(node, now.figures(node, before)));
        if (!figures.isEmpty()) {
            enqueue(minutes, new Minute(now.timeMicros(), figures));
        }
    }

    private static <T> void enqueue(BlockingQueue<T> queue, T next) {
        while (!queue.offer(next)) {
            queue.poll();
        }
    }

    /** Tries to take the recording lock. On success, ends or continues the incidents that the previous process left open, and returns true. */
    private boolean takeOver(DeploymentStatus now) throws IOException {
        Path folder = OwnerOnly.folder(file.resolveSibling("locks"));
        String id = UUID.nameUUIDFromBytes(session.name().getBytes(StandardCharsets.UTF_8))
                .toString();
        Optional<ProcessLock> taken = ProcessLock.ifFree(folder.resolve(id));
        if (taken.isEmpty()) {
            return false;
        }
        try {
            long from = now.incidents().stream()
                    .mapToLong(Incident::startMicros)
                    .reduce(now.snapshot().timeMicros(), Math::min);
            for (Incident stored :
                    store.incidents(session.name(), from - DeploymentStatus.SAME_START_MICROS, Long.MAX_VALUE)) {
                continueOrEndIncident(stored, now);
            }
        } catch (IOException | RuntimeException e) {
            taken.get().close();
            throw e;
        }
        lock = taken;
        return true;
    }

    private void continueOrEndIncident(Incident stored, DeploymentStatus now) throws IOException {
        Optional<Incident> own = now.incidents().stream()
                .filter(one -> Math.abs(one.startMicros() - stored.startMicros()) <= DeploymentStatus.SAME_START_MICROS)
                .findFirst();
        if (own.isPresent()) {
            store.replace(session.name(), stored.startMicros(), own.get());
        } else if (stored.endMicros().isEmpty()) {
            long lastSeen = store
                    .points(
                            session.name(),
                            Metric.MEMORY,
                            stored.startMicros(),
                            now.snapshot().timeMicros())
                    .values()
                    .stream()
                    .mapToLong(points -> points.getLast().timeMicros())
                    .max()
                    .orElse(0);
            store.put(session.name(), stored.interrupted(lastSeen));
        }
    }

    synchronized void close() throws IOException {
        try {
            if (lock.isPresent() && status.isPresent()) {
                write(lastMetricsMinute * MINUTE_MICROS);
                store.put(session.name(), status.get().snapshot());
                put(status.get().incidents().stream()
                        .map(one -> one.endMicros().isEmpty() ? one.interrupted(session.nowMicros()) : one)
                        .toList());
            }
        } finally {
            isClosed = true;
            if (lock.isPresent()) {
                lock.get().close();
            }
        }
    }

    /** Counts the keys in the slots of one cluster once an hour, for the heat map. Not thread-safe. */
    static final class SlotSampler {
        /** Delay before the first count, so that a user who connects only briefly does not cause one. */
        static final long FIRST_AFTER_MICROS = 2 * Period.MINUTE;

        private final Supplier<SlotSample> count;
        private final Executor counter;
        private CompletableFuture<Optional<SlotSample>> counted = CompletableFuture.completedFuture(Optional.empty());
        /** When the next count is due; 0 before the first call of {@link #step}. */
        private long dueMicros;

        /** Keeps a sample. */
        interface Sink {
            void put(SlotSample sample) throws IOException;
        }

        /**
         * @param count counts the keys; blocks
         * @param counter runs the counts of all clusters, one after the other
         */
        SlotSampler(Supplier<SlotSample> count, Executor counter) {
            this.count = count;
            this.counter = counter;
        }

        /**
         * Hands a finished count over, and begins the next one if it is due. Never waits for servers.
         *
         * @param mayCount false while there are no slots, or while the servers have other trouble
         * @throws IOException of the sink; the sample then waits for the next call
         */
        void step(long nowMicros, boolean mayCount, Sink sink) throws IOException {
            if (!counted.isDone()) {
                return;
            }
            Optional<SlotSample> sample =
                    counted.join().filter(known -> known.keys().stream().anyMatch(keys -> keys != SlotSample.UNKNOWN));
            if (sample.isPresent()) {
                sink.put(sample.get());
                counted = CompletableFuture.completedFuture(Optional.empty());
            }
            if (dueMicros == 0) {
                dueMicros = nowMicros + FIRST_AFTER_MICROS;
            } else if (mayCount && nowMicros >= dueMicros) {
                dueMicros = (nowMicros / Period.HOUR + 1) * Period.HOUR;
                counted = CompletableFuture.supplyAsync(() -> Optional.of(count.get()), counter)
                        .exceptionally(failure -> {
                            if (!(failure.getCause() instanceof GatewayClosedException)) {
                                LoggerFactory.getLogger(SlotSampler.class).warn("Slots could not be counted", failure);
                            }
                            return Optional.empty();
                        });
            }
        }
    }
}
