package org.clusterarium.views.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.ShardLoads;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.NodeId;

/** The memory and the commands of each master that serves, as the latest poll has found them. */
final class Loads {

    /**
     * @param limitBytes {@code maxmemory}; 0 without a limit, or if it is unknown
     * @param commands per second; {@link Double#NaN} if that is unknown
     */
    record Load(long bytes, long limitBytes, double commands, boolean memoryStandsOut, boolean commandsStandOut) {
        boolean standsOut() {
            return memoryStandsOut || commandsStandOut;
        }
    }

    private final Map<NodeId, Load> loads = new HashMap<>();
    private final long maxBytes;
    private final double maxCommands;

    Loads(Moment moment) {
        List<NodeStatus> masters = Moment.serving(moment.snapshot()).stream()
                .flatMap(master -> Stream.ofNullable(moment.snapshot().nodes().get(master)))
                .filter(status -> status.reachable() && status.hasFigures())
                .toList();
        judge(masters, moment);
        maxBytes = masters.stream().mapToLong(NodeStatus::usedMemoryBytes).max().orElse(0);
        maxCommands = masters.stream()
                .mapToDouble(master -> known(master.opsPerSecond()))
                .max()
                .orElse(0);
    }

    private void judge(List<NodeStatus> masters, Moment moment) {
        // the masters of Sentinels hold unrelated data
        List<NodeStatus> alike = moment.hasSlots() ? masters : List.of();
        Map<NodeId, Long> larger = ShardLoads.larger(
                alike.stream().collect(Collectors.toMap(NodeStatus::id, NodeStatus::usedMemoryBytes)));
        Map<NodeId, Long> busier = ShardLoads.busier(alike.stream()
                .filter(master -> !Double.isNaN(master.opsPerSecond()))
                .collect(Collectors.toMap(NodeStatus::id, master -> Math.round(master.opsPerSecond()))));
        for (NodeStatus master : masters) {
            long bytes = master.usedMemoryBytes();
            long limit = moment.memoryLimits().getOrDefault(master.id(), 0L);
            loads.put(
                    master.id(),
                    new Load(
                            bytes,
                            limit,
                            master.opsPerSecond(),
                            ShardLoads.isNearLimit(bytes, limit) || larger.containsKey(master.id()),
                            busier.containsKey(master.id())));
        }
    }

    private static double known(double commands) {
        return Double.isNaN(commands) ? 0 : commands;
    }

    Optional<Load> of(NodeId master) {
        return Optional.ofNullable(loads.get(master));
    }

    /** The part of its limit that a master uses; without a limit, its size beside the largest master. */
    double memoryShare(Load load) {
        return load.bytes() / (double) Math.max(1, load.limitBytes() > 0 ? load.limitBytes() : maxBytes);
    }

    /** Its commands beside those of the busiest master. The scale has a minimum, so that an idle master never looks busy. */
    double commandsShare(Load load) {
        return known(load.commands()) / Math.max(ShardLoads.MIN_COMMANDS_PER_SECOND, maxCommands);
    }

    /** The memory limit, if all masters have the same. */
    Optional<Long> sharedLimitBytes() {
        Set<Long> limits = loads.values().stream().map(Load::limitBytes).collect(Collectors.toSet());
        return limits.stream().filter(limit -> limit > 0 && limits.size() == 1).findFirst();
    }
}
