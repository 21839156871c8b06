package org.clusterarium.app.engine.monitor.fleet;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.operation.run.PastOperations;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.history.History;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the history of connections: figures each minute, incidents and changes of the topology at once. The window and the collector may watch the same
 * deployment. Then the first one records it, and the other takes over when the first ends.
 */
public final class Recorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
    private static final long PACE_MILLIS = 500;

    private final Path file;
    private final HistoryStore store;
    private final Consumer<String> complain;
    private final Map<String, DeploymentRecorder> recorders = new ConcurrentHashMap<>();
    /** A platform thread, because SQLite would pin the carrier of a virtual thread. */
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("recorder").daemon().factory());

    private final ExecutorService slotCensusThread = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("slot-census").factory());

    private boolean hasComplained;

    /**
     * @param file of the history; created on first use
     * @param complain is called once, on another thread, when the history cannot be written; recording resumes when it can
     */
    public Recorder(Path file, Consumer<String> complain) {
        this.file = file;
        this.store = new HistoryStore(file, Clock.systemUTC());
        this.complain = complain;
        thread.scheduleWithFixedDelay(this::write, PACE_MILLIS, PACE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Makes the {@link #history} include the operations whose journals are in this folder, and returns this recorder. */
    public Recorder withJournals(Path folder) {
        store.including(new PastOperations(folder));
        return this;
    }

    /** Returns the history that this or another process has recorded. */
    public History history() {
        return store;
    }

    /** Records a session from now on. */
    public void follow(RemoteSession session) {
        recorders.put(session.name(), new DeploymentRecorder(session, store, file, slotCensusThread));
    }

    /** Receives a status from {@link FleetWatch}. Never blocks. */
    public void note(DeploymentStatus status) {
        DeploymentRecorder recorder = recorders.get(status.name());
        if (recorder != null) {
            recorder.note(status);
        }
    }

    /** Stops recording a deployment, and blocks until its remaining data is written. Its open incidents end here. */
    public void leave(String name) {
        DeploymentRecorder recorder = recorders.remove(name);
        if (recorder != null) {
            try {
                recorder.close();
            } catch (IOException e) {
                LOG.warn("The end of the history of {} is missing: {}", name, e.getMessage());
            }
        }
    }

    /** Moves the history of a deployment that is not followed any more to its new name. Blocks. */
    public void rename(String name, String newName) throws IOException {
        store.rename(name, newName);
    }

    private void write() {
        boolean hasFailed = false;
        for (DeploymentRecorder recorder : recorders.values()) {
            try {
                recorder.write(Time.REAL.nowMicros());
            } catch (IOException | RuntimeException e) {
                if (!hasComplained) {
                    complain.accept(Objects.requireNonNullElse(e.getMessage(), e.toString()));
                }
                hasComplained = true;
                hasFailed = true;
            }
        }
        hasComplained = hasFailed;
    }

    @Override
    public void close() {
        thread.close();
        Set.copyOf(recorders.keySet()).forEach(this::leave);
        slotCensusThread.shutdownNow();
        store.close();
    }
}
