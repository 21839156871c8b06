package org.clusterarium.model.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** Adds the full syncs, slot moves and failovers that lead to a {@link TargetLayout}. */
final class LayoutSteps {
    private final ClusterPicture picture;
    private final TargetLayout goal;
    private final PlanBuilder plan;

    /** The shard of each server that has keys, and the master of each shard, after the steps so far. */
    private final Map<NodeId, NodeId> shards = new TreeMap<>();

    private final Map<NodeId, NodeId> masters = new HashMap<>();
    private List<SlotMove> slotMoves = List.of();

    LayoutSteps(ClusterPicture picture, TargetLayout goal, PlanBuilder plan) {
        this.picture = picture;
        this.goal = goal;
        this.plan = plan;
        goal.masters().keySet().forEach(shard -> masters.put(shard, shard));
        for (ClusterNode node : picture.topology().nodes()) {
            NodeId shard = picture.topology().topMaster(node.id());
            if (masters.containsKey(shard) && TargetLayout.isCopy(picture, node)) {
                shards.put(node.id(), shard);
            }
        }
    }

    /** @param toNewShard these slots move as late as possible, so that the new shard has its replicas before it has keys */
    void add(List<SlotMove> toNewShard) {
        slotMoves = toNewShard;
        List<SyncOrder.Move> moves = SyncOrder.of(
                goal.shards().entrySet().stream()
                        .filter(place -> !place.getValue().equals(shards.get(place.getKey())))
                        .map(place -> new SyncOrder.Move(
                                place.getKey(), Optional.ofNullable(shards.get(place.getKey())), place.getValue()))
                        .toList(),
                copies(shards));
        Set<NodeId> pinned = mayMigrate(moves);
        pinned.forEach(node -> plan.add(ReplicaMigration.forbid(node)));
        if (picture.topology().has(Capability.BUS)) {
            moves.forEach(this::sync);
        } else {
            syncAroundFailovers(moves);
        }
        pinned.forEach(node -> plan.add(ReplicaMigration.allow(node)));
        moveSlots();
        goal.masters().forEach(this::failOver);
    }

    /** Sentinels find a new replica up to ten seconds late, and would leave it at the old master. So only a future master syncs before the failover. */
    private void syncAroundFailovers(List<SyncOrder.Move> moves) {
        moves.stream()
                .filter(move -> goal.masters().containsValue(move.server()))
                .forEach(this::sync);
        goal.masters().forEach(this::failOver);
        moves.stream()
                .filter(move -> !goal.masters().containsValue(move.server()))
                .forEach(this::sync);
    }

    private void sync(SyncOrder.Move move) {
        move.from()
                .filter(from -> masterOf(from).equals(move.server()))
                .ifPresent(from -> failOver(from, successorIn(from)));
        NodeId master = masterOf(move.to());
        plan.add(new PlanStep.Replicate(move.server(), master)).add(new PlanStep.AwaitReplica(move.server(), master));
        shards.put(move.server(), move.to());
    }

    /** A server that is in the shard already and stays there; its last master if possible. */
    private NodeId successorIn(NodeId shard) {
        return membersOf(shard).stream()
                .filter(server -> shard.equals(goal.shards().get(server)))
                .max(Comparator.comparing(server -> server.equals(goal.masters().get(shard))))
                .orElseThrow();
    }

    private void failOver(NodeId shard, NodeId successor) {
        NodeId former = masterOf(shard);
        if (former.equals(successor)) {
            return;
        }
        // the moves name the masters as they are at the start
        moveSlots();
        FailoverPlanner.promote(picture, successor, picture.member(former), FailoverMode.ORDERLY)
                .forEach(plan::add);
        plan.awaitAgreement(picture.topology().memberCount());
        masters.put(shard, successor);
        membersOf(shard).stream()
                .filter(server -> !server.equals(successor) && goal.shards().containsKey(server))
                .forEach(server -> plan.add(new PlanStep.AwaitReplica(server, successor)));
    }

    private void moveSlots() {
        plan.moves(slotMoves);
        slotMoves = List.of();
    }

    /** The servers that the cluster could move by itself during these syncs: the members of large shards, while another shard has no replica. */
    private Set<NodeId> mayMigrate(List<SyncOrder.Move> moves) {
        Set<NodeId> endangered = new TreeSet<>();
        Map<NodeId, NodeId> then = new HashMap<>(shards);
        for (SyncOrder.Move move : moves) {
            then.put(move.server(), move.to());
            Map<NodeId, Integer> copies = copies(then);
            if (copies.entrySet().stream()
                    .anyMatch(shard -> shard.getValue() == 1
                            && !picture.topology().slotsOf(shard.getKey()).isEmpty())) {
                then.forEach((server, shard) -> {
                    // the survey has not asked a newcomer, so its master stands for it
                    NodeId asked = picture.facts().containsKey(server) ? server : shard;
                    boolean staysMaster =
                            server.equals(shard) && shard.equals(goal.shards().get(server));
                    if (copies.getOrDefault(shard, 0) > 2
                            && !staysMaster
                            && picture.factsOf(asked).clusterSettings().mayMigrate()) {
                        endangered.add(server);
                    }
                });
            }
        }
        return endangered;
    }

    private static Map<NodeId, Integer> copies(Map<NodeId, NodeId> shardOfServer) {
        Map<NodeId, Integer> copies = new HashMap<>();
        shardOfServer.values().forEach(shard -> copies.merge(shard, 1, Integer::sum));
        return copies;
    }

    private List<NodeId> membersOf(NodeId shard) {
        return shards.entrySet().stream()
                .filter(place -> place.getValue().equals(shard))
                .map(Map.Entry::getKey)
                .toList();
    }

    private NodeId masterOf(NodeId shard) {
        return masters.getOrDefault(shard, shard);
    }
}
