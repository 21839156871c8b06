package org.clusterarium.app.operation.move;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import org.clusterarium.app.operation.NodeRoutes;
import org.clusterarium.app.operation.RunnerOptions;
import org.clusterarium.app.operation.Throttle;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.topology.NodeId;

/** The lanes of all sources of an operation, and the pace that they keep together. Belongs to the thread of the runner. */
public final class MigrateQueues {
    private final Map<NodeId, MigrateQueue> lanes = new TreeMap<>();
    /** Masters that are only told of owners and did not answer once: they learn by the bus, and are not waited for again. */
    private final Set<NodeId> silent = new TreeSet<>();

    private final Throttle throttle = new Throttle();
    private final NodeMessenger messenger;
    private final RunnerOptions options;
    private final Executor inbox;

    /** @param inbox brings answers into the thread of the runner */
    public MigrateQueues(ClusterGateway gateway, NodeRoutes routes, RunnerOptions options, Executor inbox) {
        this.messenger = new NodeMessenger(gateway, routes);
        this.options = options;
        this.inbox = inbox;
    }

    MigrateQueue of(NodeId source) {
        return lanes.computeIfAbsent(
                source, node -> new MigrateQueue(messenger, options.migrations(), throttle, inbox));
    }

    Set<NodeId> silent() {
        return silent;
    }

    NodeMessenger messenger() {
        return messenger;
    }

    /** Holds for all sources together from now on. */
    public void pace(OperationPace pace) {
        throttle.pace(pace, System.nanoTime());
    }

    /** For steps whose keys travel in no lane. */
    public Throttle throttle() {
        return throttle;
    }

    OperationPace pace() {
        return throttle.pace();
    }

    /** Sends what may be sent now, of every source. */
    public void send() {
        lanes.values().forEach(MigrateQueue::send);
    }
}
