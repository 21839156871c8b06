package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.model.check.PlacementCheck;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.HostReplacement;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.RebalancePlanner;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long the planner takes: a fourth master beside three, and three hundred masters with their slots scattered. */
class PlanBenchmark {
    private static final int ROUNDS = 9;

    @Test
    void rebalancing() throws IOException {
        ClusterPicture four = ClusterPicture.of(cluster(4, slot -> slot * 3 / HashSlot.COUNT));
        SplittableRandom random = new SplittableRandom(3);
        SlotLoad load = SlotLoad.of(random.longs(HashSlot.COUNT, 0, 1_000).toArray());
        ClusterPicture many = new ClusterPicture(
                cluster(300, slot -> random.nextInt(300)),
                Map.of(),
                Map.of(),
                new SlotFigures(Optional.of(load), Optional.of(load), Optional.empty()));
        BenchReport report = new BenchReport("plan");
        report.put("three masters to four, by slots, ms", millis(four, RebalanceRequest.bySlots()));
        report.put("300 masters, by slots, ms", millis(many, RebalanceRequest.bySlots()));
        report.put("300 masters, by bytes, ms", millis(many, new RebalanceRequest(Measure.BYTES, Map.of(), 2, true)));
        report.write();
    }

    /** A hundred shards on twenty hosts, each with its replica beside its master; beside the reading of as many real servers. */
    @Test
    void layout(@TempDir Path folder) throws IOException {
        List<ClusterNode> nodes = new ArrayList<>();
        for (ClusterNode master :
                cluster(100, slot -> slot * 100 / HashSlot.COUNT).nodes()) {
            String host = "10.1.0." + nodes.size() / 2 % 20;
            nodes.add(master.at(NodeAddress.of(host, 7000 + nodes.size())));
            EmptyNode replica = server(host, 7000 + nodes.size());
            nodes.add(ClusterNode.of(
                    replica.id(), replica.address(), NodeFlag.REPLICA, Optional.of(master.id()), SlotSet.EMPTY));
        }
        ClusterPicture crowded = ClusterPicture.of(new ClusterTopology(Shape.CLUSTER, nodes));
        ClusterPicture sound =
                crowded.with(Projection.after(crowded.topology(), LayoutPlanner.spread(crowded, List.of())));
        List<EmptyNode> coming = IntStream.range(8000, 8010)
                .mapToObj(port -> server("10.2.0.1", port))
                .toList();
        HostReplacement host = new HostReplacement("10.1.0.0", coming, List.of(), List.of(), false);

        BenchReport report = new BenchReport("layout");
        report.put("200 nodes, spread all, ms", millis(() -> LayoutPlanner.spread(crowded, List.of())));
        report.put("200 nodes, add a shard, ms", millis(() -> LayoutPlanner.addShard(sound, coming.subList(0, 2))));
        report.put(
                "200 nodes, remove a shard, ms",
                millis(() -> LayoutPlanner.removeShard(sound, nodes.getFirst().id(), false)));
        report.put("200 nodes, replace a host, ms", millis(() -> LayoutPlanner.replaceHost(sound, host)));
        report.put("200 nodes, read them, ms", readingMillis(folder));
        report.write();
        assertThat(PlacementCheck.check(sound.topology(), sound.domains())).isEmpty();
    }

    /** The survey that precedes each plan, over connections that are open already. */
    private static double readingMillis(Path folder) throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        Environment environment = new Environment(
                new Properties(),
                Map.of(Environment.CONFIG_VARIABLE, folder.toString(), Environment.STATE_VARIABLE, folder.toString()),
                InputStream.nullInputStream());
        try (CrowdCluster crowd = new CrowdCluster(100, folder);
                Session session = new Sessions(environment, System.out::println, Object::toString)
                        .open(
                                requestTo(crowd.server(0).port()),
                                new Sessions.Options(ConnectionMode.OBSERVE, GatewayLimits.REMOTE, "", true))) {
            return millis(() -> assertThat(
                            session.refresh().survey(Set.of()).picture().facts())
                    .hasSize(crowd.size()));
        }
    }

    private static ConnectionRequest requestTo(int port) {
        List<NodeAddress> seeds = List.of(NodeAddress.of("127.0.0.1", port));
        return new ConnectionRequest(
                Optional.empty(),
                ConnectionSettings.to("crowd", seeds),
                seeds,
                Optional.empty(),
                false,
                Optional.empty(),
                new ConnectionRequest.SentinelLogin("", Optional.empty()));
    }

    private static EmptyNode server(String host, int port) {
        return new EmptyNode(new NodeId(String.format("%040x", port)), NodeAddress.of(host, port), host);
    }

    private static double millis(ClusterPicture picture, RebalanceRequest request) {
        return millis(() -> RebalancePlanner.plan(picture, request));
    }

    private static double millis(Runnable planner) {
        double[] rounds = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long start = System.nanoTime();
            planner.run();
            rounds[round] = (System.nanoTime() - start) / 1e6;
        }
        return BenchReport.median(rounds);
    }

    private static ClusterTopology cluster(int masters, IntUnaryOperator ownerOfSlot) {
        List<BitSet> slots = new ArrayList<>();
        for (int master = 0; master < masters; master++) {
            slots.add(new BitSet(HashSlot.COUNT));
        }
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            slots.get(ownerOfSlot.applyAsInt(slot)).set(slot);
        }
        List<ClusterNode> nodes = new ArrayList<>();
        for (int master = 0; master < masters; master++) {
            nodes.add(new ClusterNode(
                    new NodeId(String.format("%040x", master + 1)),
                    NodeAddress.of("10.0." + master / 200 + "." + (master % 200 + 1), 7000),
                    "",
                    Set.of(NodeFlag.MASTER),
                    Optional.empty(),
                    0,
                    0,
                    master + 1,
                    true,
                    SlotSet.ofBits(slots.get(master)),
                    List.of()));
        }
        return new ClusterTopology(Shape.CLUSTER, nodes);
    }
}
