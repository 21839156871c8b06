package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.model.check.PlacementCheck;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the layout planner with complete searches, on random clusters. {@code -Dlayout.seeds=} asks for more of them. */
@Tag("slow")
class LayoutSearchTest {
    private static final int SEEDS = Integer.getInteger("layout.seeds", 100);

    private static Stream<DrawnJob> jobs(int servers) {
        return LongStream.range(0, SEEDS).boxed().flatMap(seed -> {
            try {
                return Stream.of(DrawnJob.of(seed, servers));
            } catch (RefusedException refused) {
                assertThat(refused.reason().what()).isEqualTo(PlanObstacle.NO_SERVER_LEFT);
                return Stream.empty();
            }
        });
    }

    @Test
    void upToNineNodesItRemovesAllFindingsIfPossibleWithAtMostOneSyncMoreThanTheBestPlan() {
        int[] solvable = {0};
        jobs(9).forEach(job -> {
            int best = new AllLayouts(job).fewestSyncs();
            if (best < Integer.MAX_VALUE) {
                solvable[0]++;
                assertThat(PlacementCheck.check(job.after(), job.picture().domains()))
                        .as("%s", job)
                        .isEmpty();
                assertThat(job.syncs()).as("%s", job).hasSizeLessThanOrEqualTo(best + 1);
            }
        });
        assertThat(solvable[0]).isGreaterThan(SEEDS / 10);
    }

    @Test
    void copiesDropOnlyIfNoOrderAvoidsItAndThenInOneShardAtATimeWithAWarning() {
        int[] unavoidable = {0};
        Stream.concat(jobs(9), jobs(14)).forEach(job -> {
            ClusterTopology before = job.picture().topology();
            assertThat(PlanStaleness.of(job.plan(), before, _ -> true).differences())
                    .as("%s", job)
                    .isEmpty();
            assertThat(job.after().coveredSlots()).isEqualTo(SlotSet.ALL);
            Copies copies = new Copies(job);
            long lacking = copies.mostLacking();
            assertThat(lacking).as("%s", job).isEqualTo(copies.hasSafeOrder() ? 0 : 1);
            if (lacking > 0) {
                unavoidable[0]++;
                assertThat(PlanPreview.of(job.plan(), job.picture(), MoveRates.DEFAULT)
                                .risks())
                        .anyMatch(Risk.FewerCopies.class::isInstance);
            }
        });
        assertThat(unavoidable[0]).isGreaterThan(SEEDS / 10);
    }

    /** Counts the copies of each shard while the servers of a plan change their shards. */
    private static final class Copies {
        private final List<List<NodeId>> moves = new ArrayList<>();
        private final Map<NodeId, Integer> start = new HashMap<>();
        private final Map<NodeId, Integer> floor = new HashMap<>();

        Copies(DrawnJob job) {
            ClusterTopology before = job.picture().topology();
            Map<NodeId, NodeId> shards = new HashMap<>();
            before.nodes().forEach(node -> shards.put(node.id(), before.topMaster(node.id())));
            shards.values().forEach(shard -> start.merge(shard, 1, Integer::sum));
            for (PlanStep.Replicate sync : job.syncs()) {
                NodeId to = shards.getOrDefault(sync.master(), sync.master());
                moves.add(List.of(shards.getOrDefault(sync.node(), sync.node()), to));
                shards.put(sync.node(), to);
            }
            start.forEach((shard, count) -> floor.put(shard, Math.min(count, (int) job.after().nodes().stream()
                    .filter(node -> shard.equals(shards.get(node.id())))
                    .count())));
        }

        private long lacking(List<List<NodeId>> done) {
            Map<NodeId, Integer> now = new HashMap<>(start);
            done.forEach(move -> now.merge(move.getFirst(), -1, Integer::sum));
            // the last server is still syncing
            done.subList(0, done.size() - 1).forEach(move -> now.merge(move.getLast(), 1, Integer::sum));
            return floor.keySet().stream()
                    .filter(shard -> now.get(shard) < floor.get(shard))
                    .count();
        }

        long mostLacking() {
            return IntStream.rangeClosed(1, moves.size())
                    .mapToLong(count -> lacking(moves.subList(0, count)))
                    .max()
                    .orElse(0);
        }

        boolean hasSafeOrder() {
            return canFinish(List.of(), moves);
        }

        private boolean canFinish(List<List<NodeId>> done, List<List<NodeId>> left) {
            return left.isEmpty()
                    || left.stream().distinct().anyMatch(move -> {
                        List<List<NodeId>> more =
                                Stream.concat(done.stream(), Stream.of(move)).toList();
                        List<List<NodeId>> rest = new ArrayList<>(left);
                        rest.remove(move);
                        return lacking(more) == 0 && canFinish(more, rest);
                    });
        }
    }

    /** Tries every shard for every server, and every master, and lets the checks judge. No shard may end smaller than in the plan and at the start. */
    private static final class AllLayouts {
        private final DrawnJob job;
        private final List<ClusterNode> servers;
        private final List<NodeId> shards = new ArrayList<>();
        private final int[] minimum;
        private final int[] shardOf;
        private int best = Integer.MAX_VALUE;

        AllLayouts(DrawnJob job) {
            this.job = job;
            ClusterTopology before = job.picture().topology();
            ClusterTopology after = job.after();
            servers = after.nodes();
            shardOf = new int[servers.size()];
            minimum = new int[after.owners().size()];
            for (ClusterNode master : after.owners()) {
                Optional<ClusterNode> former = before.owners().stream()
                        .filter(owner -> job.plan().kind() == Plan.PlanKind.REMOVE_SHARD
                                ? owner.slots().minus(master.slots()).isEmpty()
                                : master.slots().minus(owner.slots()).isEmpty())
                        .findFirst();
                int size = 1 + after.replicasOf(master.id()).size();
                minimum[shards.size()] = Math.min(
                        size,
                        former.map(owner -> 1 + before.replicasOf(owner.id()).size())
                                .orElse(size));
                shards.add(former.map(ClusterNode::id).orElse(Clusters.id(999)));
            }
        }

        int fewestSyncs() {
            assign(0, job.plan().kind() == Plan.PlanKind.ADD_SHARD ? -1 : 0);
            return best;
        }

        private void assign(int server, int syncs) {
            if (syncs >= best) {
                return;
            } else if (server == servers.size()) {
                List<List<ClusterNode>> groups = IntStream.range(0, shards.size())
                        .mapToObj(this::members)
                        .toList();
                boolean isComplete = IntStream.range(0, shards.size())
                        .allMatch(shard -> groups.get(shard).size() >= Math.max(2, minimum[shard]));
                best = isComplete && hasSoundMasters(groups, List.of()) ? syncs : best;
                return;
            }
            ClusterNode node = servers.get(server);
            for (int shard = 0; shard < shards.size(); shard++) {
                shardOf[server] = shard;
                if (IntStream.range(0, server)
                        .noneMatch(other -> shardOf[other] == shardOf[server] && isBeside(node, servers.get(other)))) {
                    assign(
                            server + 1,
                            syncs
                                    + (job.picture()
                                                    .topology()
                                                    .topMaster(node.id())
                                                    .equals(shards.get(shard))
                                            ? 0
                                            : 1));
                }
            }
        }

        private static boolean isBeside(ClusterNode one, ClusterNode other) {
            return one.address().host().equals(other.address().host());
        }

        private List<ClusterNode> members(int shard) {
            return IntStream.range(0, shardOf.length)
                    .filter(server -> shardOf[server] == shard)
                    .mapToObj(servers::get)
                    .toList();
        }

        private boolean hasSoundMasters(List<List<ClusterNode>> groups, List<ClusterNode> placed) {
            if (groups.isEmpty()) {
                return PlacementCheck.check(
                                job.picture().topology().with(placed),
                                job.picture().domains())
                        .isEmpty();
            }
            SlotSet slots = SlotSet.of(new SlotRange(groups.size(), groups.size()));
            return groups.getFirst().stream()
                    .anyMatch(master -> hasSoundMasters(
                            groups.subList(1, groups.size()),
                            Stream.concat(
                                            placed.stream(),
                                            groups.getFirst().stream()
                                                    .map(node -> node.equals(master)
                                                            ? node.asMaster(slots)
                                                            : node.asReplicaOf(master.id())))
                                    .toList()));
        }
    }
}
