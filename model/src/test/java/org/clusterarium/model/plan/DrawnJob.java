package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** A random cluster with a random job of the layout planner. */
record DrawnJob(ClusterPicture picture, List<EmptyNode> coming, Plan plan) {
    /** @param servers at most, with those that come; at least 8 */
    static DrawnJob of(long seed, int servers) {
        SplittableRandom random = new SplittableRandom(seed);
        int job = random.nextInt(4);
        int newcomers = job == 0 ? 2 : job == 1 ? 0 : random.nextInt(3);
        int members = servers - newcomers - random.nextInt(2);
        int masters = Math.max(3, members / random.nextInt(2, 4));
        int hosts = random.nextInt(3, Math.max(6, servers / 3));
        Map<String, String> zones = new TreeMap<>();
        if (random.nextInt(3) == 0) {
            IntStream.rangeClosed(0, hosts).forEach(host -> zones.put("10.0.0." + host, "zone-" + host % 3));
        }
        List<SlotRange> ranges = ReplicaPlacementPlanner.allocate(masters);
        List<ClusterNode> nodes = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            nodes.add(Clusters.node(
                    i,
                    random.nextInt(hosts),
                    i < masters ? Optional.empty() : Optional.of(Clusters.id(i % masters)),
                    i < masters ? SlotSet.of(ranges.get(i)) : SlotSet.EMPTY));
        }
        ClusterPicture picture = new ClusterPicture(
                new ClusterTopology(Shape.CLUSTER, nodes),
                new FailureDomains(Map.of(), zones),
                Map.of(),
                ClusterPicture.SlotFigures.UNKNOWN);
        List<EmptyNode> coming = IntStream.range(members, members + newcomers)
                .mapToObj(i -> newcomer(i, random.nextBoolean() ? hosts : random.nextInt(hosts)))
                .toList();
        Plan plan = switch (job) {
            case 0 -> LayoutPlanner.addShard(picture, coming);
            case 1 -> LayoutPlanner.removeShard(picture, Clusters.id(random.nextInt(members)), false);
            case 2 ->
                LayoutPlanner.replaceHost(
                        picture,
                        new HostReplacement(picture.hostOf(nodes.getFirst()), coming, List.of(), List.of(), false));
            default -> LayoutPlanner.spread(picture, coming);
        };
        return new DrawnJob(picture, coming, plan);
    }

    static EmptyNode newcomer(int number, int host) {
        return new EmptyNode(Clusters.id(number), NodeAddress.of("10.0.0." + host, 7_000 + number), "10.0.0." + host);
    }

    ClusterTopology after() {
        return Projection.after(picture.topology(), plan);
    }

    List<PlanStep.Replicate> syncs() {
        return plan.steps().stream()
                .filter(PlanStep.Replicate.class::isInstance)
                .map(PlanStep.Replicate.class::cast)
                .toList();
    }
}
