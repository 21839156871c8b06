package org.clusterarium.views.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.KeyTrail;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;

/**
 * The input of a scene: the state of a deployment at one time.
 *
 * @param snapshot the snapshot that is current at that time
 * @param nowMicros that time, on the deployment's clock
 * @param events the events of the preceding {@link #LOOK_BACK_MICROS}, in order
 * @param faults the network, disk and clock faults that are active at that time
 * @param shards the number of each shard, which gives it its colour
 * @param fedReplicas the replicas that have received writes in the last seconds
 * @param memoryLimits {@code maxmemory} of the masters, in bytes, as far as it is known
 * @param isLab whether the user can kill and add hosts
 * @param findings the results of the latest check; they show which masters refuse writes
 * @param nodeTimeoutMillis {@code cluster-node-timeout}; empty if it is unknown
 * @param moving the slots that an operation has yet to move
 * @param key the key that the user follows
 */
public record Moment(
        DeploymentSnapshot snapshot,
        long nowMicros,
        List<TraceEvent> events,
        LastingFaults faults,
        ShardNumbering shards,
        Set<NodeId> fedReplicas,
        Map<NodeId, Long> memoryLimits,
        boolean isLab,
        List<Finding> findings,
        OptionalLong nodeTimeoutMillis,
        List<SlotMove> moving,
        Optional<KeyTrail> key) {

    /** Older events change nothing in a scene. */
    public static final long LOOK_BACK_MICROS = 60_000_000;

    private static final long FED_MICROS = 1_500_000;

    /** An idle master sends its replicas a PING of 14 bytes now and then. */
    private static final long PING_BYTES = 14;

    /** The empty moment, used before any deployment is shown. */
    public static final Moment NONE = new Moment(
            DeploymentSnapshot.EMPTY,
            0,
            List.of(),
            LastingFaults.NONE,
            ShardNumbering.EMPTY,
            Set.of(),
            Map.of(),
            false,
            List.of(),
            OptionalLong.empty(),
            List.of(),
            Optional.empty());

    /** Builds a moment from the deployment's timeline alone, without findings or a running operation. */
    public static Moment of(Deployment deployment, long nowMicros, ShardNumbering shards) {
        Timeline past = deployment.timeline();
        DeploymentSnapshot snapshot = ShownMoments.withStops(past.snapshotAt(nowMicros), past, nowMicros);

        return new Moment(
                snapshot,
                nowMicros,
                past.events(nowMicros - LOOK_BACK_MICROS, nowMicros + 1),
                LastingFaults.at(past, nowMicros),
                shards,
                fed(past.snapshotAt(snapshot.timeMicros() - FED_MICROS), snapshot),
                Map.of(),
                deployment.lab().isPresent(),
                List.of(),
                deployment.lab().map(Lab::timeoutMillis).orElse(OptionalLong.empty()),
                List.of(),
                KeyTrail.at(past, nowMicros));
    }

    /** Whether there are slots to draw. Until a server has answered, a deployment counts as a cluster, but Sentinels watch none. */
    boolean hasSlots() {
        return snapshot.topology().has(Capability.SLOTS) && snapshot.sentinels().isEmpty();
    }

    /** The number of servers and Sentinels. */
    int size() {
        return snapshot.topology().nodes().size() + snapshot.sentinels().all().size();
    }

    /** For each server, what the Sentinels call its master. The Sentinel with the newest configuration is believed first. */
    Map<NodeId, String> masterNames() {
        SentinelReports sentinels = snapshot.sentinels();
        Map<NodeId, String> names = new HashMap<>();
        Stream.concat(
                        sentinels.masterNames().stream()
                                .flatMap(name -> sentinels.leading(name).stream())
                                .map(SentinelReports.Opinion::master),
                        sentinels.all().stream().flatMap(sentinel -> sentinel.masters().stream()))
                .forEach(master ->
                        master.servers().forEach(server -> names.putIfAbsent(AddressId.of(server), master.name())));
        if (!names.isEmpty()) {
            // Sentinels learn of a new replica seconds later, and never of the replica of a replica
            snapshot.topology()
                    .nodes()
                    .forEach(node -> names.computeIfAbsent(
                            node.id(), unlisted -> names.get(snapshot.topology().topMaster(unlisted))));
        }
        return names;
    }

    /** Returns a copy in which the Sentinels watch only the master of this name. */
    Moment only(String master) {
        Map<NodeId, String> names = masterNames();
        ClusterTopology servers = snapshot.topology()
                .with(snapshot.topology().nodes().stream()
                        .filter(node -> master.equals(names.get(node.id())))
                        .toList());
        List<SentinelReports.SentinelReport> sentinels = snapshot.sentinels().all().stream()
                .map(sentinel -> sentinel.with(sentinel.master(master).stream().toList()))
                .toList();
        List<HostStatus> hosts = snapshot.hosts().stream()
                .filter(host -> isLab
                        || host.nodes().stream()
                                .anyMatch(node -> servers.node(node).isPresent())
                        || sentinels.stream().anyMatch(sentinel -> host.has(sentinel.address())))
                .toList();
        DeploymentSnapshot part = snapshot.with(servers)
                .withHosts(hosts)
                .with(new SentinelReports(sentinels, snapshot.sentinels().trials()));
        return new Moment(
                part,
                nowMicros,
                events,
                faults,
                shards,
                fedReplicas,
                memoryLimits,
                isLab,
                findings,
                nodeTimeoutMillis,
                moving,
                key);
    }

    static Set<NodeId> serving(DeploymentSnapshot snapshot) {
        return snapshot.topology().masters().stream()
                .filter(snapshot.topology()::isServing)
                .map(ClusterNode::id)
                .collect(Collectors.toSet());
    }

    private static Set<NodeId> fed(DeploymentSnapshot earlier, DeploymentSnapshot now) {
        return now.nodes().values().stream()
                .filter(status -> {
                    NodeStatus before = earlier.nodes().get(status.id());
                    return status.masterLinkUp()
                            && before != null
                            && before.masterLinkUp()
                            && status.replicationOffset() - before.replicationOffset() > 2 * PING_BYTES;
                })
                .map(NodeStatus::id)
                .collect(Collectors.toSet());
    }

    /**
     * Returns a copy with data from checks and operations.
     *
     * @param limits replaces {@link #memoryLimits}
     * @param timeoutMillis the node timeout; empty keeps the current value
     */
    public Moment with(
            Map<NodeId, Long> limits, List<Finding> found, OptionalLong timeoutMillis, List<SlotMove> moves) {
        OptionalLong timeout = timeoutMillis.isPresent() ? timeoutMillis : nodeTimeoutMillis;
        return new Moment(
                snapshot, nowMicros, events, faults, shards, fedReplicas, limits, isLab, found, timeout, moves, key);
    }

    /** The first slot that each master has in MIGRATING state. Empty while an operation reports its own moves in {@link #moving}. */
    List<SlotMove> manualMigrations() {
        return snapshot.topology().masters().stream()
                .filter(any -> moving.isEmpty())
                .flatMap(master -> master.openSlots().stream()
                        .filter(open -> open.direction() == ClusterNode.OpenSlot.Direction.MIGRATING)
                        .filter(open -> !open.peer().equals(master.id()))
                        .limit(1)
                        .map(open -> new SlotMove(master.id(), open.peer(), SlotSet.ofSlots(List.of(open.slot())))))
                .toList();
    }

    /** The moves under way, each with only the range whose keys move now. Slots move in ascending order. */
    List<SlotMove> flowing() {
        return moving.stream()
                .filter(move -> !isCut(move))
                .flatMap(move -> move.slots().ranges().stream()
                        .limit(1)
                        .map(range -> new SlotMove(move.source(), move.target(), SlotSet.of(range))))
                .toList();
    }

    /** Whether a network partition keeps the keys of a move from their target. */
    private boolean isCut(SlotMove move) {
        return snapshot.topology()
                .node(move.source())
                .flatMap(source -> snapshot.topology()
                        .node(move.target())
                        .filter(target -> isCut(source.address(), target.address())))
                .isPresent();
    }

    /** Whether a network partition lies between the hosts of these two addresses. */
    boolean isCut(NodeAddress one, NodeAddress other) {
        return isCutOff(one) != isCutOff(other);
    }

    /** Whether a fault stops the messages from one address to another. A muted host still receives. */
    boolean isBlocked(NodeAddress from, NodeAddress to) {
        return isCut(from, to) && (isCutOff(from) || faults.all().stream().noneMatch(Fault.Mute.class::isInstance));
    }

    /** Whether the host of this address is on the isolated side of a partition. */
    boolean isCutOff(NodeAddress address) {
        Set<String> cut = faults.cutOff();
        return !cut.isEmpty()
                && snapshot.hostAt(address)
                        .filter(host -> cut.contains(host.name()))
                        .isPresent();
    }
}
