package org.clusterarium.app.engine.monitor.truth;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Truth.Period;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Keys that fare alike, with the truth about them: a slot of a cluster, or else a shard.
 *
 * @param servers of the shard; none in a cluster
 */
record Keys(World world, int slot, Set<NodeAddress> servers, List<Period> periods) {
    private static final Map<Cause, String> ERRORS = Map.of(
            Cause.LOADING, "LOADING",
            Cause.CLUSTER_DOWN, "CLUSTERDOWN",
            Cause.MEMORY, "OOM",
            Cause.DISK, "MISCONF",
            Cause.REPLICAS, "NOREPLICAS",
            Cause.PAUSED, "PAUSED",
            Cause.ACL, "NOPERM",
            Cause.ACL_READS, "NOPERM",
            Cause.NO_MASTER, "NOOWNER");

    static List<Keys> of(World world) {
        Truth truth = world.truth();
        return world.script().shape().isCluster()
                ? truth.sampleSlots().stream()
                        .map(slot -> new Keys(world, slot, Set.of(), truth.periods(slot)))
                        .toList()
                : world.servers().stream()
                        .map(truth::shardOf)
                        .distinct()
                        .map(shard -> new Keys(
                                world, 0, shard, truth.periods(shard.iterator().next())))
                        .toList();
    }

    /** What the ledger says about these keys. Servers that it cannot yet place are shards of their own, so there can be several. */
    Stream<Stretch> stretchesIn(DeploymentSnapshot snapshot) {
        return snapshot.stretches().stream()
                .filter(stretch -> servers.isEmpty()
                        ? stretch.slots().contains(slot)
                        : stretch.shard().servers().stream().anyMatch(this::has));
    }

    boolean has(NodeId server) {
        return servers.stream().map(AddressId::of).anyMatch(server::equals);
    }

    Stream<Period> between(long fromMicros, long toMicros) {
        return periods.stream()
                .filter(period -> period.overlaps(fromMicros - Truth.CLOCK_MICROS, toMicros + Truth.CLOCK_MICROS));
    }

    boolean was(Predicate<Period> state, long fromMicros, long toMicros) {
        return between(fromMicros, toMicros).anyMatch(state);
    }

    static boolean takesWrites(Period period) {
        return reachesClients(period.writable(), period);
    }

    static boolean isServed(Period period) {
        return takesWrites(period) && reachesClients(period.readable(), period);
    }

    /** Whether clients are refused, or lose writes to a second master. */
    static boolean isOutage(Period period) {
        return !isServed(period) || period.writable().size() > 1;
    }

    private static boolean reachesClients(Set<NodeAddress> accepting, Period period) {
        return accepting.stream()
                .anyMatch(master -> period.routed().isEmpty() || period.routed().contains(master));
    }

    boolean hasService(Service service, Period period) {
        return switch (service) {
            case Service.Served _ -> isServed(period);
            case Service.Contested(NodeId one, NodeId other) ->
                period.writable().containsAll(List.of(addressOf(one), addressOf(other)));
            case Service.Refused(Cause cause, Optional<NodeId> _) ->
                switch (cause) {
                    case LOST ->
                        !isServed(period)
                                && (period.refusals().contains("DOWN")
                                        || period.refusals().contains("PAUSED"));
                    case READ_ONLY -> !takesWrites(period);
                    default ->
                        (cause.stopsWrites() ? !takesWrites(period) : !isServed(period))
                                && (period.refusals().contains(ERRORS.getOrDefault(cause, cause.name()))
                                        || isBehindAcl(cause, period));
                };
            case Service.Unknown _ -> true;
        };
    }

    /** A server checks its ACL first, so no client sees a further cause. That one must have been drawn, then. */
    private boolean isBehindAcl(Cause cause, Period period) {
        return period.refusals().contains("NOPERM")
                && world.script().events().stream()
                        .filter(event -> world.startMicros() + event.atMillis() * 1000 <= period.toMicros())
                        .anyMatch(event -> switch (cause) {
                            case MEMORY -> event.what() == Event.What.FULL_MEMORY;
                            case REPLICAS -> event.what() == Event.What.MIN_REPLICAS;
                            case PAUSED ->
                                event.what() == Event.What.PAUSE_WRITES || event.what() == Event.What.PAUSE_ALL;
                            case DISK, LOADING, CLUSTER_DOWN -> event.what().group == Event.Group.FAULT;
                            default -> false;
                        });
    }

    /** Whether a refusal rests on a master that counts as lost, because neither the observer nor a witness reached it. */
    boolean isAssumed(Service service, long fromMicros, long toMicros) {
        return service instanceof Service.Refused(Cause cause, Optional<NodeId> master)
                && (cause == Cause.LOST
                        ? isAssumedLost(master.orElseThrow(), fromMicros, toMicros)
                        : was(
                                period -> period.refusals().contains(ERRORS.getOrDefault(cause, cause.name()))
                                        && period.writable().stream()
                                                .allMatch(rival -> isAssumedLost(rival, fromMicros, toMicros))
                                        && !period.writable().isEmpty(),
                                fromMicros,
                                toMicros));
    }

    boolean isAssumedLost(NodeId master, long fromMicros, long toMicros) {
        return isAssumedLost(addressOf(master), fromMicros, toMicros);
    }

    private boolean isAssumedLost(NodeAddress master, long fromMicros, long toMicros) {
        // servers that follow each other in a circle get no link
        return world.isObserverDisturbed(fromMicros, toMicros)
                && (world.truth().wasLostToAPeer(master, fromMicros, toMicros)
                        || !servers.isEmpty()
                                && was(period -> period.refusals().contains("NOOWNER"), fromMicros, toMicros));
    }

    private NodeAddress addressOf(NodeId node) {
        return world.truth().addressOf(node).orElseThrow();
    }

    @Override
    public String toString() {
        return servers.isEmpty()
                ? "slot " + slot
                : "the shard of " + servers.iterator().next().hostAndPort();
    }
}
