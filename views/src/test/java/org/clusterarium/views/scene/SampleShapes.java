package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.SampleDeployment;

/** A cluster of any size, whose nodes are dealt out to its hosts in turn. At {@link #KILL} its second host dies. */
public final class SampleShapes implements Deployment {
    public static final long START = SampleDeployment.START;
    public static final long KILL = START + 2_000_000;
    public static final long END = START + 9_000_000;

    private final RecordedTimeline timeline = new RecordedTimeline();
    private final int count;
    private final int masters;
    private final int hosts;
    private final boolean isLab;

    /** @param isLab whether its hosts are called host01 …; otherwise they have long names */
    public SampleShapes(int count, int masters, int hosts, boolean isLab) {
        this.count = count;
        this.masters = masters;
        this.hosts = hosts;
        this.isLab = isLab;
        List.of(START, KILL, END).forEach(at -> timeline.append(snapshot(at)));
    }

    /** Lets each node tell its own view at the end, as the nodes of a cluster do. */
    public SampleShapes withViews() {
        DeploymentSnapshot last = snapshot(END);
        Map<NodeId, ClusterTopology> views = new LinkedHashMap<>();
        last.nodes().keySet().forEach(node -> views.put(node, last.topology()));
        timeline.append(new DeploymentSnapshot(
                END,
                last.topology(),
                last.hosts(),
                last.nodes(),
                last.health(),
                last.probe(),
                views,
                last.links(),
                last.sentinels()));
        return this;
    }

    public static NodeId id(int number) {
        return new NodeId(String.format("%05x", number + 1).repeat(NodeId.LENGTH / 5));
    }

    /** A replica stands on the host after that of its master. */
    private int hostOf(int number) {
        return (hosts >= count ? number : number % masters + number / masters) % hosts;
    }

    private DeploymentSnapshot snapshot(long at) {
        List<ClusterNode> nodes = new ArrayList<>();
        Map<NodeId, NodeStatus> statuses = new LinkedHashMap<>();
        SlotSet covered = SlotSet.ALL;
        for (int i = 0; i < count; i++) {
            boolean isDead = at >= KILL && hostOf(i) == 1;
            ClusterNode node = node(i).with(NodeFlag.FAIL, isDead && at == END);
            nodes.add(node);
            covered = isDead ? covered.minus(node.slots()) : covered;
            ProcessState process = !isLab ? ProcessState.UNKNOWN : isDead ? ProcessState.KILLED : ProcessState.RUNNING;
            statuses.put(
                    id(i),
                    new NodeStatus(
                            id(i),
                            process,
                            !isDead,
                            isDead ? KILL : at,
                            1_234_567,
                            5_000_000,
                            100,
                            at,
                            OptionalLong.of(i * 700L),
                            true,
                            "7.0.15",
                            false));
        }
        List<HostStatus> all =
                IntStream.range(0, hosts).mapToObj(host -> host(host, at)).toList();
        return new DeploymentSnapshot(
                at,
                new ClusterTopology(Shape.CLUSTER, nodes),
                all,
                statuses,
                new ClusterHealth(true, covered, count),
                ProbeReport.NONE);
    }

    private ClusterNode node(int number) {
        long before = IntStream.range(0, number)
                .filter(other -> hostOf(other) == hostOf(number))
                .count();
        NodeAddress address = NodeAddress.of("10.0.0." + (1 + hostOf(number)), 7_000 + (int) before);
        return number < masters
                ? ClusterNode.of(
                        id(number),
                        address,
                        NodeFlag.MASTER,
                        Optional.empty(),
                        SlotSet.of(new SlotRange(
                                number * HashSlot.COUNT / masters, (number + 1) * HashSlot.COUNT / masters - 1)))
                : ClusterNode.of(
                        id(number), address, NodeFlag.REPLICA, Optional.of(id(number % masters)), SlotSet.EMPTY);
    }

    private HostStatus host(int number, long at) {
        String name = String.format(isLab ? "host%02d" : "checkout-cache-%d.eu-west.internal.example", number + 1);
        ProcessState state =
                !isLab ? ProcessState.UNKNOWN : at >= KILL && number == 1 ? ProcessState.KILLED : ProcessState.RUNNING;
        List<NodeId> own = IntStream.range(0, count)
                .filter(node -> hostOf(node) == number)
                .mapToObj(SampleShapes::id)
                .toList();
        return new HostStatus(new Host(name, "10.0.0." + (1 + number)), state, Math.min(at, KILL), own);
    }

    @Override
    public String name() {
        return count + " nodes on " + hosts + (isLab ? " hosts of a lab" : " hosts");
    }

    @Override
    public String toString() {
        return name();
    }

    @Override
    public DeploymentKind kind() {
        return isLab ? DeploymentKind.EMBEDDED_LAB : DeploymentKind.REMOTE;
    }

    @Override
    public ConnectionMode mode() {
        return ConnectionMode.OPERATE;
    }

    @Override
    public long nowMicros() {
        return END;
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }

    @Override
    public Optional<Lab> lab() {
        return isLab ? new SampleDeployment(START).lab() : Optional.empty();
    }
}
