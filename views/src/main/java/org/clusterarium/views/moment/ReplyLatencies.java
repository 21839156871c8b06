package org.clusterarium.views.moment;

import java.util.Map;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.forecast.Spread;
import org.clusterarium.model.health.Latencies;
import org.clusterarium.model.health.Latencies.Slowness;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;

/** Offers the {@link Latencies} of the deployment shown as properties. */
public final class ReplyLatencies {
    private static final long REFRESH_MICROS = 2_000_000;

    private final MomentViewModel moment;
    private final ReadOnlyObjectWrapper<Map<NodeId, Spread>> latest = new ReadOnlyObjectWrapper<>(Map.of());
    private final ReadOnlyObjectWrapper<Set<NodeId>> slow = new ReadOnlyObjectWrapper<>(Set.of());
    private long untilRefreshMicros;
    private Latencies latencies = new Latencies();

    public ReplyLatencies(MomentViewModel moment) {
        this.moment = moment;
        moment.deployment().subscribe(another -> {
            untilRefreshMicros = 0;
            latencies = new Latencies();
        });
    }

    /** The recent reply latencies of each node, in microseconds; nodes that were not polled are missing. */
    public ReadOnlyObjectProperty<Map<NodeId, Spread>> latest() {
        return latest.getReadOnlyProperty();
    }

    /** Nodes of which one answer in ten, or more, took much longer than usual within the last minute; none if that was so for most. */
    public ReadOnlyObjectProperty<Set<NodeId>> slow() {
        return slow.getReadOnlyProperty();
    }

    /** How slow the nodes are that {@link #slow()} names. */
    public Map<NodeId, Slowness> slowness() {
        return latencies.slow();
    }

    /** Whether any recent answer took more than a tenth of a second. The node or this computer may be the cause. */
    public boolean wasLate() {
        return latencies.wasLate();
    }

    /** Called once per frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        untilRefreshMicros -= elapsedWallMicros;
        if (untilRefreshMicros <= 0) {
            untilRefreshMicros = REFRESH_MICROS;
            refresh();
        }
    }

    private void refresh() {
        CommandLog log = moment.deployment().get().map(Deployment::commandLog).orElse(CommandLog.NONE);
        latencies.update(log, moment.reachableTopology(), moment.timeMicros().get());
        latest.set(latencies.latest());
        slow.set(latencies.slow().keySet());
    }
}
