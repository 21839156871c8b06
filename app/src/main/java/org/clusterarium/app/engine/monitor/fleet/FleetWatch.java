package org.clusterarium.app.engine.monitor.fleet;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Fleet;
import org.clusterarium.model.health.RecordedDay;
import org.clusterarium.model.watch.Deployment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates the health of all deployments continuously, on one thread, whether or not a view shows them. The sessions poll the servers; this class reads their
 * timelines, and periodically requests a detailed survey of the servers.
 */
public final class FleetWatch implements Fleet, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FleetWatch.class);
    private static final Duration PACE = Duration.ofMillis(250);

    private final Function<String, AlarmSuppression> suppressions;
    private final List<Consumer<DeploymentStatus>> listeners = new CopyOnWriteArrayList<>();
    private final boolean asksForPasswords;
    private final Time time;
    private final Time.Task task;
    private volatile Map<Deployment, WatchedDeployment> watched = Map.of();
    private volatile boolean isClosed;

    /** @param suppressions what the user has decided about a deployment, by its name; must not block */
    public FleetWatch(Function<String, AlarmSuppression> suppressions) {
        this(suppressions, false);
    }

    /**
     * @param asksForPasswords whether a person is asked for missing passwords, as in the window. The time until the first login is then no incident. A collector
     *     that cannot log in must raise an alarm
     */
    public FleetWatch(Function<String, AlarmSuppression> suppressions, boolean asksForPasswords) {
        this(suppressions, asksForPasswords, Time.REAL);
    }

    /** @param time sets the pace of the evaluations; each deployment has its own clock besides */
    public FleetWatch(Function<String, AlarmSuppression> suppressions, boolean asksForPasswords, Time time) {
        this.suppressions = suppressions;
        this.time = time;
        this.asksForPasswords = asksForPasswords;
        task = time.start("fleet", this::run);
    }

    /** Watches these deployments from now on, and no others. Recordings are not live and are left out. */
    public synchronized void watch(Collection<? extends Deployment> all) {
        Map<Deployment, WatchedDeployment> next = new LinkedHashMap<>();
        for (Deployment one : all) {
            if (one.kind() != DeploymentKind.RECORDING) {
                WatchedDeployment known = watched.get(one);
                next.put(one, known == null ? new WatchedDeployment(one, asksForPasswords, time) : known);
            }
        }
        watched = next;
    }

    /** Adds a listener that gets each new status of a deployment, on the thread of this class. It must not block for long. */
    public void onStatus(Consumer<DeploymentStatus> listener) {
        listeners.add(listener);
    }

    @Override
    public List<DeploymentStatus> now() {
        return watched.values().stream()
                .map(WatchedDeployment::status)
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public Map<String, RecordedDay> recorded() {
        Map<String, RecordedDay> all = new HashMap<>();
        watched.values().forEach(one -> one.recorded().ifPresent(day -> all.put(one.name(), day)));
        return all;
    }

    /** False after an error such as a lack of memory has ended the evaluation. The statuses then never change again. */
    public boolean isRunning() {
        return task.isRunning();
    }

    private void run() {

        while (!isClosed) {
            watched.values().forEach(this::evaluate);

            time.pause(PACE);
        }
    }

    /** Evaluates one deployment and notifies the listeners. Failures are only logged, so that they do not stop the other deployments. */
    private void evaluate(WatchedDeployment one) {
        try {
            one.evaluate(suppressions)
                    .filter(any -> !one.isWaking())
                    .ifPresent(status -> listeners.forEach(listener -> listener.accept(status)));
        } catch (RuntimeException e) {
            LOG.warn("{} could not be judged", one.name(), e);
        }
    }

    /** Stops the evaluation. The deployments stay open, because this class does not own them. */
    @Override
    public void close() {
        isClosed = true;
        task.interrupt();
        task.awaitEnd(Duration.ofSeconds(2));
    }
}
