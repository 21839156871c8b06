package org.clusterarium.app.engine.monitor.poll;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.investigate.CommandStatistics;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Reads how often each master has run each command. The counts show that someone has changed something that INFO does not report. Not thread-safe; no method blocks. */
final class CommandCounts {
    private static final long INTERVAL_MICROS = 2_000_000;

    /** With more masters the counts are read less often, so that the number of questions per second does not grow. */
    private static final int MASTERS_PER_INTERVAL = 10;

    private final ClusterGateway gateway;
    private final PollPlan plan;
    private final List<Reader> readers;
    private long readMicros = Long.MIN_VALUE / 2;

    /** Takes the counts of a master on the thread of its connection, and must not block. */
    interface Reader {
        void noteCounts(NodeId master, NodeAddress address, List<CommandStatistics> counts);
    }

    CommandCounts(ClusterGateway gateway, PollPlan plan, List<Reader> readers) {
        this.gateway = gateway;
        this.plan = plan;
        this.readers = readers;
    }

    /** Asks the masters that answered this poll, if their counts are due. */
    void read(DeploymentSnapshot polled) {
        List<ClusterNode> masters = polled.topology().masters().stream()
                .filter(master -> polled.answers(master.id()))
                .toList();
        if (polled.timeMicros() - readMicros < INTERVAL_MICROS * Math.ceilDiv(masters.size(), MASTERS_PER_INTERVAL)) {
            return;
        }
        readMicros = polled.timeMicros();
        for (ClusterNode master : masters) {
            NodeStatus status = Objects.requireNonNull(polled.nodes().get(master.id()));
            if (!status.obstacles().contains(WriteObstacle.UNTOLD)) {
                ask(
                        master.id(),
                        plan.reachable().apply(master.id(), master.address()).withoutBus());
            }
        }
    }

    private void ask(NodeId master, NodeAddress address) {
        gateway.send(address, CommandStatistics.QUESTION).thenAccept(reply -> {
            if (reply.text().isPresent()) {
                List<CommandStatistics> counts = CommandStatistics.parse(address, reply);
                readers.forEach(reader -> reader.noteCounts(master, address, counts));
            }
        });
    }

    /** How often these commands have run, in all. */
    static long calls(List<CommandStatistics> counts, Set<String> commands) {
        return counts.stream()
                .filter(one -> commands.contains(one.command()))
                .mapToLong(CommandStatistics::calls)
                .sum();
    }
}
