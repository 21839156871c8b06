package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Takes nodes out of the cluster. The slots of each go to the masters that stay, its replicas to those that need them most, and all nodes forget it within the one-minute ban.
 * Then it is reset. A master that gave away its last slot may have turned itself into a replica (redis 7, {@code cluster.c}, SETSLOT NODE): all steps work for
 * either role.
 */
public final class RemoveNodePlanner {
    private RemoveNodePlanner() {}

    /**
     * @throws RefusedException if a node is no member, is part of an unfinished move, owns slots and is dead, or no other master can take them.
     *     Also if the nodes have the last copy of a shard's data
     */
    public static Plan plan(ClusterPicture picture, RemoveNodeRequest request) {
        List<ClusterNode> leaving = replicasFirst(
                request.nodes().stream().distinct().map(picture::member).toList(), picture.topology());
        if (!picture.topology().has(Capability.BUS)) {
            return SoleSurvivor.requireUnharmed(detach(picture, leaving, request.shutdown()), picture);
        }
        // FORGET clears the marks that name the node, and no one would look for the keys that have moved
        if (picture.topology().nodes().stream()
                .flatMap(node -> node.openSlots().stream())
                .anyMatch(open -> request.nodes().contains(open.peer()))) {
            picture.requireNoOpenSlots();
        }
        PlanBuilder plan = PlanBuilder.of(PlanKind.REMOVE_NODE, picture);
        List<ClusterNode> owners =
                leaving.stream().filter(node -> !node.slots().isEmpty()).toList();
        for (ClusterNode owner : owners) {
            if (!owner.isUsable()) {
                throw new RefusedException(PlanObstacle.DEAD_WITH_SLOTS, owner.id());
            }
        }
        if (!owners.isEmpty()) {
            picture.requireNoOpenSlots();
            drain(plan, picture, request);
        }
        rehomeReplicas(plan, picture, leaving);
        if (picture.topology().nodes().stream().filter(ClusterNode::isUsable).allMatch(leaving::contains)) {
            throw new RefusedException(PlanObstacle.NO_OTHER_NODE);
        }
        leave(plan, picture.topology(), leaving, request.hardReset(), request.shutdown());
        return SoleSurvivor.requireUnharmed(
                plan.awaitAgreement(picture.topology().memberCount() - leaving.size())
                        .build(),
                picture);
    }

    /** No node can forget its own master. */
    private static List<ClusterNode> replicasFirst(List<ClusterNode> nodes, ClusterTopology topology) {
        return nodes.stream()
                .sorted(Comparator.comparing(ClusterNode::isMaster)
                        .thenComparing(node -> !topology.replicasOf(node.id()).isEmpty()))
                .toList();
    }

    /** Adds the steps by which cluster nodes without slots leave. One that leaves later must forget the earlier ones too, or its gossip would bring them back. */
    static void leave(
            PlanBuilder plan, ClusterTopology members, List<ClusterNode> leaving, boolean hardReset, boolean shutdown) {
        List<NodeId> others = new ArrayList<>(members.nodes().stream()
                .filter(ClusterNode::isUsable)
                .map(ClusterNode::id)
                .toList());
        for (ClusterNode node : replicasFirst(leaving, members)) {
            others.remove(node.id());
            // an empty master may have had slots a moment ago
            if (node.isUsable() && node.isMaster()) {
                plan.add(new PlanStep.AwaitClients(node.id()));
            }
            plan.add(new PlanStep.Forget(node.id(), others));
            if (node.isUsable()) {
                plan.add(new PlanStep.Reset(node.id(), hardReset));
                if (shutdown) {
                    plan.add(new PlanStep.Shutdown(node.id()));
                }
            }
        }
    }

    /**
     * Turns the undo of a new replica outside a cluster into its removal with a shutdown, where it must not go on running. Returns other plans as they are.
     *
     * @param isLab whether a lab has started it. Otherwise it stops only if Sentinels would make it a replica again
     */
    public static Plan withShutdown(Plan undo, ClusterPicture picture, boolean isLab) {
        boolean mustStop = isLab || !picture.watching().reports().masterNames().isEmpty();
        return mustStop && undo.steps().size() == 1 && undo.steps().getFirst() instanceof PlanStep.Detach detach
                ? detach(picture, List.of(picture.member(detach.node())), true)
                : undo;
    }

    /** Plans the removal of a dead replica or former master outside a cluster. No server lists it, so only this program and the Sentinels still know it. */
    public static Plan forget(ClusterPicture picture, ClusterNode dead) {
        PlanBuilder plan = PlanBuilder.of(PlanKind.REMOVE_NODE, picture).absent(dead, picture);
        picture.watching()
                .reports()
                .nameOf(dead.address())
                .ifPresent(name -> SentinelPlanner.forgetReplicas(picture, name, List.of(dead.address()))
                        .forEach(plan::add));
        return plan.add(new PlanStep.Forget(dead.id(), List.of())).build();
    }

    /** As {@link #forget(ClusterPicture, ClusterNode)}, for a server of which only the address is remembered. */
    public static Plan forget(ClusterPicture picture, NodeAddress gone) {
        return forget(picture, lostReplica(gone));
    }

    static ClusterNode lostReplica(NodeAddress address) {
        return ClusterNode.of(
                AddressId.of(address), address.withoutBus(), NodeFlag.REPLICA, Optional.empty(), SlotSet.EMPTY);
    }

    /** Plans a removal outside a cluster, where only replicas can leave. Sentinels would reattach a running one, so they are reset after it has shut down. */
    private static Plan detach(ClusterPicture picture, List<ClusterNode> leaving, boolean shutdown) {
        for (ClusterNode node : leaving) {
            if (!node.isUsable()) {
                throw new RefusedException(PlanObstacle.UNREACHABLE, node.id());
            } else if (node.masterId().isEmpty()) {
                throw new RefusedException(PlanObstacle.IS_THE_MASTER, node.id());
            }
        }
        PlanBuilder plan = PlanBuilder.of(PlanKind.REMOVE_NODE, picture);
        rehomeReplicas(plan, picture, leaving);
        Set<String> watchedNames = new TreeSet<>();
        for (ClusterNode node : leaving) {
            NodeId master = node.masterId().orElseThrow();
            // look up the name by its master: Sentinels learn of a new replica up to ten seconds late
            Optional<String> watched =
                    picture.watching().reports().nameOf(picture.member(master).address());
            if (watched.isEmpty()) {
                plan.add(new PlanStep.Detach(node.id(), master));
            } else if (!shutdown) {
                NodeAddress sentinel = picture.watching()
                        .reports()
                        .leading(watched.get())
                        .orElseThrow()
                        .sentinel()
                        .address();
                throw new RefusedException(SentinelObstacle.SENTINEL_LEADS, node.id(), sentinel.host());
            }
            if (shutdown) {
                plan.add(new PlanStep.Shutdown(node.id()));
            }
            watched.ifPresent(watchedNames::add);
        }
        List<NodeAddress> gone = leaving.stream().map(ClusterNode::address).toList();
        watchedNames.forEach(
                name -> SentinelPlanner.forgetReplicas(picture, name, gone).forEach(plan::add));
        return plan.build();
    }

    private static void drain(PlanBuilder plan, ClusterPicture picture, RemoveNodeRequest request) {
        Map<Boolean, List<ClusterNode>> leaves = picture.usableMasters().stream()
                .collect(Collectors.partitioningBy(master -> request.nodes().contains(master.id())));
        List<ClusterNode> receivers = leaves.getOrDefault(false, List.of());
        if (receivers.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_TAKER, request.nodes().getFirst());
        }
        boolean onlyEmpty = receivers.stream().allMatch(master -> master.slots().isEmpty());
        Map<NodeId, Double> weights =
                leaves.getOrDefault(true, List.of()).stream().collect(Collectors.toMap(ClusterNode::id, master -> 0.0));
        plan.moves(RebalancePlanner.moves(
                picture,
                new RebalanceRequest(
                        request.measure(), weights, RebalanceRequest.DEFAULT_THRESHOLD_PERCENT, onlyEmpty)));
    }

    private static void rehomeReplicas(PlanBuilder plan, ClusterPicture picture, List<ClusterNode> leaving) {
        for (ClusterNode master : leaving) {
            for (ClusterNode replica : picture.topology().replicasOf(master.id())) {
                if (replica.isUsable() && !leaving.contains(replica)) {
                    ClusterPicture now = picture.with(Projection.after(picture.topology(), plan.build()));
                    NodeId home = MasterChooser.choose(now, replica, Optional.of(master.id()));
                    plan.add(new PlanStep.Replicate(replica.id(), home));
                    plan.add(new PlanStep.AwaitReplica(replica.id(), home));
                }
            }
        }
    }

    /**
     * Which nodes leave, and what becomes of each.
     *
     * @param measure by which its slots are shared among the others
     * @param hardReset whether it gets a new id, so that no node can take it for the old member
     * @param shutdown whether its process is ended
     */
    public record RemoveNodeRequest(List<NodeId> nodes, Measure measure, boolean hardReset, boolean shutdown) {
        public RemoveNodeRequest(NodeId node, Measure measure, boolean hardReset, boolean shutdown) {
            this(List.of(node), measure, hardReset, shutdown);
        }
    }
}
