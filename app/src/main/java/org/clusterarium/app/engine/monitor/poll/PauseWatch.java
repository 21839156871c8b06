package org.clusterarium.app.engine.monitor.poll;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.survey.MasterProbes;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.investigate.CommandStatistics;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Adds {@link WriteObstacle#PAUSED} to the snapshots. Most servers do not report CLIENT PAUSE WRITE, so a master is probed when there is a sign of it: clients begin to
 * wait, its count of CLIENT PAUSE commands changes, or a second master appears. Each master is probed on its own, because a survey waits for the slowest server. Thread-safe; no method blocks.
 */
final class PauseWatch implements CommandCounts.Reader {

    /** Servers before 7.0 count all subcommands of CLIENT as one, so the connections of other clients can cause a probe. */
    private static final Set<String> PAUSES = Set.of("client", "client|pause");
    /** Workers begin to wait for jobs all the time, and a probe then lists all clients. */
    private static final long LISTING_MICROS = 3_000_000;

    private static final long PROBE_MICROS = 1_000_000;
    /** The length of the PING that a master sends to its replicas, also during a pause. */
    private static final int PING_BYTES = 14;

    private final ClusterGateway gateway;
    private final Time time;
    private final PollPlan plan;

    private final Runnable changed;
    private final Map<NodeId, Master> masters = new HashMap<>();

    private static final class Master {
        /** Its status when the probe began that found the pause; empty if it is not paused. */
        Optional<NodeStatus> paused = Optional.empty();

        long calls;
        boolean hadBlockedClients;
        boolean hasSign;
        boolean isProbed;
        long probedMicros = Long.MIN_VALUE / 2;
        long listedMicros = Long.MIN_VALUE / 2;
    }

    /** @param changed called when the next snapshot would differ, or would begin a probe */
    PauseWatch(ClusterGateway gateway, Time time, PollPlan plan, Runnable changed) {
        this.gateway = gateway;
        this.time = time;
        this.plan = plan;
        this.changed = changed;
    }

    /** Returns the snapshot with the pauses that are known, and begins the probes that are due. */
    synchronized DeploymentSnapshot addTo(DeploymentSnapshot polled) {
        List<ClusterNode> answering = polled.topology().masters().stream()
                .filter(master -> polled.answers(master.id()))
                .toList();
        masters.keySet().retainAll(answering.stream().map(ClusterNode::id).collect(Collectors.toSet()));
        // outside a cluster, a planned failover pauses the old master before there is a second one
        if (!polled.topology().has(Capability.SLOTS) && answering.size() > masters.size()) {
            masters.values().forEach(master -> master.hasSign = true);
        }
        long now = polled.timeMicros();
        for (ClusterNode node : answering) {
            NodeStatus status = Objects.requireNonNull(polled.nodes().get(node.id()));
            NodeAddress address =
                    plan.reachable().apply(node.id(), node.address()).withoutBus();
            Master master = masters.computeIfAbsent(node.id(), first -> new Master());
            if (isProbeDue(master, status, now)) {
                probe(master, address, status, now);
            }
        }
        return polled.withObstacle(
                WriteObstacle.PAUSED,
                status -> Stream.ofNullable(masters.get(status.id())).anyMatch(master -> master.paused.isPresent()));
    }

    /** Whether there are signs of a pause of this master that no probe has looked into yet. */
    synchronized boolean awaitsProbe(NodeId id) {
        return Stream.ofNullable(masters.get(id)).anyMatch(master -> master.isProbed || master.hasSign);
    }

    private static boolean isProbeDue(Master master, NodeStatus status, long nowMicros) {
        boolean hasBlockedClients = status.obstacles().contains(WriteObstacle.CLIENTS_WAIT);
        master.hasSign |= hasBlockedClients && !master.hadBlockedClients;
        master.hadBlockedClients = hasBlockedClients;
        if (master.paused.filter(before -> hasWritten(before, status)).isPresent()) {
            // that ends the pause, unless the write came just before it
            master.paused = Optional.empty();
            master.hasSign = true;
            master.probedMicros = Long.MIN_VALUE / 2;
            master.listedMicros = Long.MIN_VALUE / 2;
        }
        boolean mayList = !hasBlockedClients || nowMicros - master.listedMicros >= LISTING_MICROS;
        return !master.isProbed
                && !status.obstacles().contains(WriteObstacle.PAUSED)
                && nowMicros - master.probedMicros >= PROBE_MICROS
                && (master.paused.isPresent() || master.hasSign && mayList);
    }

    private static boolean hasWritten(NodeStatus before, NodeStatus now) {
        return (now.replicationOffset() - before.replicationOffset()) % PING_BYTES != 0 || now.keys() != before.keys();
    }

    @Override
    public synchronized void noteCounts(NodeId id, NodeAddress address, List<CommandStatistics> counts) {
        Master master = masters.get(id);
        long calls = CommandCounts.calls(counts, PAUSES);
        if (master != null && calls != master.calls) {
            master.calls = calls;
            master.hasSign = true;
            changed.run();
        }
    }

    private void probe(Master master, NodeAddress address, NodeStatus status, long nowMicros) {
        master.isProbed = true;
        master.hasSign = false;
        master.probedMicros = nowMicros;
        boolean hasBlockedClients = master.hadBlockedClients;
        master.listedMicros = hasBlockedClients ? nowMicros : master.listedMicros;
        time.supply("pause-probe", () -> MasterProbes.isPaused(gateway, time, address, hasBlockedClients))
                .exceptionally(closed -> Optional.empty())
                .thenAccept(result -> result.ifPresentOrElse(
                        isPaused -> noteProbe(master, Optional.of(status).filter(any -> isPaused)),
                        () -> noteFailure(master)));
    }

    private synchronized void noteProbe(Master master, Optional<NodeStatus> paused) {
        boolean hasChanged = paused.isPresent() != master.paused.isPresent();
        master.isProbed = false;
        master.paused = paused;
        if (hasChanged) {
            changed.run();
        }
    }

    /** Keeps what is known, and probes again. */
    private synchronized void noteFailure(Master master) {
        master.isProbed = false;
        master.hasSign = true;
    }
}
