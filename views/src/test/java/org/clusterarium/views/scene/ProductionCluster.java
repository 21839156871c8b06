package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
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
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.LastingFaults;

/** Clusters with one port on many hosts, named as production names them. The first nodes are the masters. */
public final class ProductionCluster {
    public enum Naming {
        HOSTS,
        LONG_HOSTS,
        PODS,
        IPV4,
        IPV6
    }

    private ProductionCluster() {}

    /** The second master is far larger than the others, the last one far busier, and each node is down with the probability {@code down}. */
    public static Moment of(int count, int masters, Naming naming, int zones, double down, Random random) {
        List<ClusterNode> nodes = new ArrayList<>();
        List<HostStatus> hosts = new ArrayList<>();
        Map<NodeId, NodeStatus> statuses = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            NodeId id = SampleShapes.id(i);
            String ip = naming == Naming.IPV6
                    ? String.format(
                            "2001:db8:%x:%x:%x:%x:%x:%x",
                            random.nextInt(3),
                            random.nextInt(65_536),
                            random.nextInt(65_536),
                            random.nextInt(65_536),
                            random.nextInt(65_536),
                            i + 1)
                    : "10." + (100 + i % 3) + "." + i / 600 + "." + (1 + i / 3 % 200);
            boolean isMaster = i < masters;
            boolean isDown = random.nextDouble() < down;
            nodes.add(new ClusterNode(
                            id,
                            NodeAddress.of(ip, 6379),
                            hostname(naming, i),
                            Set.of(isMaster ? NodeFlag.MASTER : NodeFlag.REPLICA),
                            isMaster ? Optional.empty() : Optional.of(SampleShapes.id(i % masters)),
                            0,
                            0,
                            i,
                            true,
                            isMaster
                                    ? SlotSet.of(new SlotRange(
                                            i * HashSlot.COUNT / masters, (i + 1) * HashSlot.COUNT / masters - 1))
                                    : SlotSet.EMPTY,
                            List.of())
                    .with(NodeFlag.FAIL, isDown));
            hosts.add(new HostStatus(new Host(ip, ip), ProcessState.UNKNOWN, 0, List.of(id))
                    .inZone(
                            zones == 0
                                    ? Optional.empty()
                                    : Optional.of("eu-west-1" + (char) ('a' + (i % masters + i / masters) % zones))));
            statuses.put(
                    id,
                    new NodeStatus(
                            id,
                            ProcessState.UNKNOWN,
                            !isDown,
                            1,
                            1_000,
                            (i == 1 ? 1_700L : 100L) << 20,
                            i == masters - 1 ? 1_238_200 : 4_000,
                            0,
                            OptionalLong.of(0),
                            true,
                            "7.0.15",
                            false));
        }
        ClusterTopology topology = new ClusterTopology(Shape.CLUSTER, nodes);
        return new Moment(
                new DeploymentSnapshot(
                        1, topology, hosts, statuses, new ClusterHealth(true, SlotSet.ALL, count), ProbeReport.NONE),
                1,
                List.of(),
                LastingFaults.NONE,
                ShardNumbering.EMPTY.next(topology),
                Set.of(),
                Map.of(),
                false,
                List.of(),
                OptionalLong.empty(),
                List.of(),
                Optional.empty());
    }

    private static String hostname(Naming naming, int number) {
        return switch (naming) {
            case HOSTS -> String.format("redis-%02d.prod.example.org", number + 1);
            case LONG_HOSTS ->
                "checkout-sessions-cache-" + (number % 2 == 0 ? "frankfurt" : "amsterdam") + "-rack" + number % 7
                        + "-node" + number + ".internal.example.org";
            case PODS ->
                "orders-redis-cluster-" + (number % 2 == 0 ? "leader-" : "follower-") + number / 2
                        + ".orders-headless.shop.svc.cluster.local";
            case IPV4, IPV6 -> "";
        };
    }
}
