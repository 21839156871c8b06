package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.PlacementCheck;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Plans the jobs in which servers come and go. Each ends with the copies of a shard on different hosts, and the masters spread over hosts and zones, as far as
 * the servers allow. {@link Seating} ranks these goals, {@link LayoutSteps} finds the way there, and this class lets servers join before and leave after it.
 */
public final class LayoutPlanner {
    private final ClusterPicture start;
    private final PlanBuilder plan;
    private final List<EmptyNode> coming;
    private final Set<NodeId> going;
    private final boolean isCluster;

    /** The members, with the newcomers and without the dead nodes that are forgotten first. */
    private ClusterPicture picture;

    private LayoutPlanner(PlanKind kind, ClusterPicture start, List<EmptyNode> coming, Stream<ClusterNode> going) {
        this.start = start;
        this.plan = PlanBuilder.of(kind, start);
        this.coming = coming;
        this.going = going.map(ClusterNode::id).collect(Collectors.toCollection(TreeSet::new));
        this.isCluster = start.topology().has(Capability.BUS);
        this.picture = start;
        start.requireNoOpenSlots();
        if (coming.stream().map(EmptyNode::id).distinct().count() < coming.size()) {
            throw new RefusedException(PlanObstacle.NAMED_TWICE);
        }
        for (ClusterNode node : start.topology().nodes()) {
            // until the others have flagged a silent node, every wait for their agreement would wait for it
            if (isCluster && node.isUsable() && isDead(node)) {
                throw new RefusedException(PlanObstacle.NOT_FAILED_YET, node.id());
            }
        }
    }

    /**
     * Plans one more shard, with as many servers as come. It gets an equal share of the slots.
     *
     * @throws RefusedException without servers, or if the cluster is damaged
     */
    public static Plan addShard(ClusterPicture picture, List<EmptyNode> servers) {
        picture.requireAllSlots();
        if (servers.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_NEW_SERVER);
        }
        LayoutPlanner planner = new LayoutPlanner(PlanKind.ADD_SHARD, picture, servers, Stream.empty());
        List<NodeId> kept = planner.shards();
        planner.join();
        planner.arrange(kept, true);
        return planner.plan.build();
    }

    /**
     * Plans that the other masters take the slots of a shard, and that all its servers leave.
     *
     * @param member any server of the shard
     * @param shutdown whether these servers are stopped
     * @throws RefusedException if it is the only shard, or the cluster is damaged
     */
    public static Plan removeShard(ClusterPicture picture, NodeId member, boolean shutdown) {
        picture.requireAllSlots();
        ClusterTopology now = picture.topology();
        NodeId master = now.topMaster(picture.member(member).id());
        LayoutPlanner planner = new LayoutPlanner(
                PlanKind.REMOVE_SHARD,
                picture,
                List.of(),
                now.nodes().stream().filter(node -> now.topMaster(node.id()).equals(master)));
        List<NodeId> kept =
                planner.shards().stream().filter(shard -> !shard.equals(master)).toList();
        if (kept.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_TAKER, master);
        }
        planner.join();
        planner.plan.moves(planner.balance(kept)
                .filter(move -> move.source().equals(master))
                .toList());
        planner.arrange(kept, false);
        planner.leaveCluster(shutdown);
        return planner.plan.build();
    }

    /**
     * Plans that all servers and Sentinels of a host leave, dead or alive. No slot moves.
     *
     * @throws RefusedException if nothing runs there, or a shard would lose its last server
     */
    public static Plan replaceHost(ClusterPicture picture, HostReplacement request) {
        String host = request.machine(picture);
        LayoutPlanner planner = new LayoutPlanner(
                PlanKind.REPLACE_HOST,
                picture,
                request.servers(),
                picture.topology().nodes().stream()
                        .filter(node -> node.isMember() && picture.hostOf(node).equals(host)));
        List<NodeAddress> remembered = request.remembered().stream()
                .filter(server -> picture.isOn(server, host)
                        && picture.topology().node(AddressId.of(server)).isEmpty())
                .toList();
        SentinelExchange sentinels = new SentinelExchange(picture, host, request.sentinels());
        if (planner.going.isEmpty()
                && remembered.isEmpty()
                && sentinels.leaving().isEmpty()) {
            throw new RefusedException(PlanObstacle.EMPTY_HOST, request.host());
        }
        planner.replaceDeadMasters();
        List<NodeId> kept = planner.shards();
        planner.join();
        planner.arrange(kept, false);
        ClusterTopology arranged = Projection.after(picture.topology(), planner.plan.build());
        if (planner.isCluster) {
            planner.leaveCluster(request.shutdown());
        } else {
            planner.leaveMasters(remembered);
        }
        sentinels.steps(arranged).forEach(planner.plan::add);
        return planner.plan.build();
    }

    /**
     * Plans the exchanges of replicas and the failovers that spread a cluster; no steps if none would help.
     *
     * @param spares empty servers that join as replicas
     * @throws RefusedException if the cluster is damaged
     */
    public static Plan spread(ClusterPicture picture, List<EmptyNode> spares) {
        picture.requireAllSlots();
        LayoutPlanner planner = new LayoutPlanner(PlanKind.SPREAD, picture, spares, Stream.empty());
        List<NodeId> kept = planner.shards();
        planner.join();
        planner.arrange(kept, false);
        return planner.plan.build();
    }

    /** Whether {@link #spread} is the repair of a finding. Where the hosts are too few, it has nothing to do. */
    public static boolean repairs(Finding finding, ClusterTopology servers) {
        return servers.has(Capability.BUS)
                && servers.owners().size() > 1
                && switch (finding) {
                    case PlacementFinding.ReplicasOnHostOfMaster _,
                            PlacementFinding.ReplicaBesideMaster _,
                            PlacementFinding.ReplicasShareHost _,
                            PlacementFinding.ReplicasInZoneOfMaster _,
                            PlacementFinding.MajorityOnOneHost _,
                            PlacementFinding.MajorityInOneZone _ -> true;
                    case PlacementFinding.MasterWithoutReplica(var master) ->
                        servers.isUsable(master)
                                && liveReplicas(master, servers) == 0
                                && servers.owners().stream().anyMatch(other -> liveReplicas(other.id(), servers) > 1);
                    default -> false;
                };
    }

    /** Whether some shard has no replica, fewer than most others, or none on another host. If not, one more server helps most as a master. */
    public static boolean lacksReplica(ClusterPicture picture) {
        ClusterTopology now = picture.topology();
        List<Long> counts = now.owners().stream()
                .map(master -> liveReplicas(master.id(), now))
                .sorted()
                .toList();
        return counts.isEmpty()
                || counts.getFirst() < Math.max(1, counts.get(counts.size() / 2))
                || PlacementCheck.check(now, picture.domains()).stream()
                        .anyMatch(finding -> finding instanceof PlacementFinding.ReplicasOnHostOfMaster
                                || finding instanceof PlacementFinding.ReplicasInZoneOfMaster);
    }

    private static long liveReplicas(NodeId master, ClusterTopology servers) {
        return servers.replicasOf(master).stream().filter(ClusterNode::isUsable).count();
    }

    private boolean isDead(ClusterNode node) {
        return start.topology().node(node.id()).isPresent()
                && (start.isDown(node)
                        || !start.facts().isEmpty() && !start.facts().containsKey(node.id()));
    }

    /** Promotes a replica of each dead master on the host, unless the cluster or the Sentinels have done so. */
    private void replaceDeadMasters() {
        for (ClusterNode master : start.topology().masters()) {
            boolean isInOffice = isCluster
                    ? !master.slots().isEmpty()
                    : start.topology().heirsOf(master.id()).stream().anyMatch(ClusterNode::isUsable);
            if (going.contains(master.id()) && isDead(master) && isInOffice) {
                FailoverPlanner.plan(start, new FailoverRequest(master.id(), Optional.empty(), !isCluster))
                        .steps()
                        .stream()
                        .filter(step -> !(step instanceof PlanStep.AwaitAgreement))
                        .forEach(plan::add);
            }
        }
        picture = start.with(Projection.after(start.topology(), plan.build()));
    }

    /** The masters of all shards. */
    private List<NodeId> shards() {
        List<NodeId> masters = new ArrayList<>();
        for (ClusterNode node : picture.topology().masters()) {
            if (isCluster && isDead(node) && !node.slots().isEmpty()) {
                throw new RefusedException(PlanObstacle.DEAD_WITH_SLOTS, node.id());
            } else if (!isDead(node) && picture.topology().isServing(node)) {
                masters.add(node.id());
            }
        }
        if (masters.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_MASTER_ANSWERS);
        }
        return masters;
    }

    /** Dead nodes are forgotten first, because a newcomer may have the address of one. No replica can forget its own master, so such a master waits. */
    private void join() {
        int before = plan.build().steps().size();
        ClusterTopology now = picture.topology();
        List<ClusterNode> dead = leaving(now).stream()
                .filter(node -> isCluster && isDead(node) && liveReplicas(node.id(), now) == 0)
                .toList();
        RemoveNodePlanner.leave(plan, now, dead, false, false);
        picture = picture.with(now.with(
                now.nodes().stream().filter(node -> !dead.contains(node)).toList()));
        NodeId contact = picture.usableMasters().getFirst().id();
        for (EmptyNode newcomer : coming) {
            picture = picture.withNewcomer(newcomer);
            plan.newcomer(newcomer);
            if (isCluster) {
                plan.add(new PlanStep.Meet(newcomer.id(), contact));
            }
        }
        if (plan.build().steps().size() > before) {
            plan.awaitAgreement(picture.topology().memberCount());
        }
    }

    private void arrange(List<NodeId> kept, boolean addsShard) {
        Set<NodeId> newcomers = coming.stream().map(EmptyNode::id).collect(Collectors.toSet());
        TargetLayout goal = TargetLayout.search(picture, kept, newcomers, going, addsShard);
        coming.forEach(newcomer -> picture.requireReachableMaster(
                newcomer.address(), goal.shards().getOrDefault(newcomer.id(), newcomer.id())));
        List<SlotMove> share = new ArrayList<>();
        goal.founder().ifPresent(founder -> {
            plan.add(new PlanStep.CopyFunctions(kept.getFirst(), founder));
            balance(List.copyOf(goal.masters().keySet()))
                    .filter(move -> move.target().equals(founder))
                    .forEach(share::add);
        });
        new LayoutSteps(picture, goal, plan).add(share);
    }

    /** The moves after which these masters have equal shares of all slots. A job takes only those of its own shard, and leaves other imbalances alone. */
    private Stream<SlotMove> balance(List<NodeId> owners) {
        Map<NodeId, Double> weights = new TreeMap<>();
        picture.usableMasters().forEach(master -> weights.put(master.id(), owners.contains(master.id()) ? 1.0 : 0.0));
        return RebalancePlanner.moves(picture, new RebalanceRequest(Measure.SLOTS, weights, 0, true)).stream();
    }

    private List<ClusterNode> leaving(ClusterTopology servers) {
        return servers.nodes().stream()
                .filter(node -> going.contains(node.id()))
                .toList();
    }

    private void leaveCluster(boolean shutdown) {
        ClusterTopology then = releaseReplicas();
        List<ClusterNode> leaving = leaving(then);
        // clients may still send requests to a master that has just handed over
        leaving.stream()
                .filter(node -> node.isReplica() && picture.member(node.id()).isMaster())
                .forEach(node -> plan.add(new PlanStep.AwaitClients(node.id())));
        if (!leaving.isEmpty()) {
            RemoveNodePlanner.leave(plan, then, leaving, false, shutdown);
            plan.awaitAgreement(then.memberCount() - leaving.size());
        }
    }

    private void leaveMasters(List<NodeAddress> remembered) {
        for (ClusterNode node : leaving(releaseReplicas())) {
            plan.add(isDead(node) ? new PlanStep.Forget(node.id(), List.of()) : new PlanStep.Shutdown(node.id()));
        }
        for (NodeAddress server : remembered) {
            ClusterNode dead = RemoveNodePlanner.lostReplica(server);
            plan.absent(dead, start).add(new PlanStep.Forget(dead.id(), List.of()));
        }
    }

    /** Attaches the replicas of leaving replicas to their master, and returns the deployment after all steps so far. */
    private ClusterTopology releaseReplicas() {
        ClusterTopology then = Projection.after(start.topology(), plan.build());
        for (ClusterNode node : then.nodes()) {
            NodeId master = then.topMaster(node.id());
            if (!going.contains(node.id())
                    && !isDead(node)
                    && !going.contains(master)
                    && node.masterId().filter(going::contains).isPresent()) {
                plan.add(new PlanStep.Replicate(node.id(), master)).add(new PlanStep.AwaitReplica(node.id(), master));
            }
        }
        return then;
    }
}
