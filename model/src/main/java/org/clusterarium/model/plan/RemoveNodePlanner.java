package org.clusterarium.model.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Takes a node out of the cluster: its slots go to the other masters, its replicas to those that need them most, and all nodes forget it within the one-minute ban.
 * Then it is reset. A master that gave away its last slot may have turned itself into a replica (redis 7, {@code cluster.c}, SETSLOT NODE): all steps work for
 * either role.
 */
public final class RemoveNodePlanner {
    private RemoveNodePlanner() {}

    /**
     * @throws RefusedException if the node is no member, is part of an unfinished move, owns slots and is dead, or no other master can take them.
     *     Also if it has the last copy of its shard's data
     */
    public static Plan plan(ClusterPicture picture, RemoveNodeRequest request) {
        ClusterNode leaving = picture.member(request.node());
        if (!picture.topology().has(Capability.BUS)) {
            return SoleSurvivor.requireUnharmed(detach(picture, leaving, request.shutdown()), picture);
        }
        boolean isAlive = leaving.isUsable();
        // FORGET clears the marks that name the node, and no one would look for the keys that have moved
        if (picture.topology().nodes().stream()
                .flatMap(node -> node.openSlots().stream())
                .anyMatch(open -> open.peer().equals(leaving.id()))) {
            picture.requireNoOpenSlots();
        }
        PlanBuilder plan = PlanBuilder.of(PlanKind.REMOVE_NODE, picture);
        ClusterPicture drained = picture;
        if (!leaving.slots().isEmpty()) {
            if (!isAlive) {
                throw new RefusedException(PlanObstacle.DEAD_WITH_SLOTS, leaving.id());
            }
            picture.requireNoOpenSlots();
            drained = drain(plan, picture, request);
        }
        rehomeReplicas(plan, drained, leaving);
        List<NodeId> others = picture.topology().nodes().stream()
                .filter(node -> node.isUsable() && !node.id().equals(leaving.id()))
                .map(ClusterNode::id)
                .toList();
        if (others.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_OTHER_NODE);
        }
        // an empty master may have had slots a moment ago
        if (isAlive && leaving.isMaster()) {
            plan.add(new PlanStep.AwaitClients(leaving.id()));
        }
        plan.add(new PlanStep.Forget(leaving.id(), others));
        if (isAlive) {
            plan.add(new PlanStep.Reset(leaving.id(), request.hardReset()));
            if (request.shutdown()) {
                plan.add(new PlanStep.Shutdown(leaving.id()));
            }
        }
        return SoleSurvivor.requireUnharmed(
                plan.awaitAgreement(picture.topology().memberCount() - 1).build(), picture);
    }

    /**
     * Turns the undo of a new replica outside a cluster into its removal with a shutdown, where it must not go on running. Returns other plans as they are.
     *
     * @param isLab whether a lab has started it. Otherwise it stops only if Sentinels would make it a replica again
     */
    public static Plan withShutdown(Plan undo, ClusterPicture picture, boolean isLab) {
        boolean mustStop = isLab || !picture.watching().reports().masterNames().isEmpty();
        return mustStop && undo.steps().size() == 1 && undo.steps().getFirst() instanceof PlanStep.Detach detach
                ? detach(picture, picture.member(detach.node()), true)
                : undo;
    }

    /** Plans the removal of a dead replica or former master outside a cluster. No server lists it, so only this program and the Sentinels still know it. */
    public static Plan forget(ClusterPicture picture, ClusterNode dead) {
        PlanBuilder plan = PlanBuilder.of(PlanKind.REMOVE_NODE, picture).absent(dead, picture);
        picture.watching()
                .reports()
                .nameOf(dead.address())
                .ifPresent(name -> SentinelPlanner.forgetReplica(picture, name, dead.address())
                        .forEach(plan::add));
        return plan.add(new PlanStep.Forget(dead.id(), List.of())).build();
    }

    /** As {@link #forget(ClusterPicture, ClusterNode)}, for a server of which only the address is remembered. */
    public static Plan forget(ClusterPicture picture, NodeAddress gone) {
        return forget(
                picture,
                ClusterNode.of(
                        AddressId.of(gone), gone.withoutBus(), NodeFlag.REPLICA, Optional.empty(), SlotSet.EMPTY));
    }

    /** Plans a removal outside a cluster, where only replicas can leave. Sentinels would reattach a running one, so they are reset after it has shut down. */
    private static Plan detach(ClusterPicture picture, ClusterNode leaving, boolean shutdown) {
        if (!leaving.isUsable()) {
            throw new RefusedException(PlanObstacle.UNREACHABLE, leaving.id());
        }
        NodeId master =
                leaving.masterId().orElseThrow(() -> new RefusedException(PlanObstacle.IS_THE_MASTER, leaving.id()));
        PlanBuilder plan = PlanBuilder.of(PlanKind.REMOVE_NODE, picture);
        rehomeReplicas(plan, picture, leaving);
        // look up the name by its master: Sentinels learn of a new replica up to ten seconds late
        NodeAddress followed = picture.member(master).address();
        Optional<String> watched = picture.watching().reports().nameOf(followed);
        if (watched.isPresent()) {
            if (!shutdown) {
                NodeAddress sentinel = picture.watching()
                        .reports()
                        .leading(watched.get())
                        .orElseThrow()
                        .sentinel()
                        .address();
                throw new RefusedException(PlanObstacle.SENTINEL_LEADS, leaving.id(), sentinel.host());
            }
            plan.add(new PlanStep.Shutdown(leaving.id()));
            SentinelPlanner.forgetReplica(picture, watched.get(), leaving.address())
                    .forEach(plan::add);
            return plan.build();
        }
        plan.add(new PlanStep.Detach(leaving.id(), master));
        return (shutdown ? plan.add(new PlanStep.Shutdown(leaving.id())) : plan).build();
    }

    private static ClusterPicture drain(PlanBuilder plan, ClusterPicture picture, RemoveNodeRequest request) {
        List<ClusterNode> receivers = picture.usableMasters().stream()
                .filter(master -> !master.id().equals(request.node()))
                .toList();
        if (receivers.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_TAKER, request.node());
        }
        boolean onlyEmpty = receivers.stream().allMatch(master -> master.slots().isEmpty());
        List<SlotMove> moves = RebalancePlanner.moves(
                picture,
                new RebalanceRequest(
                        request.measure(),
                        Map.of(request.node(), 0.0),
                        RebalanceRequest.DEFAULT_THRESHOLD_PERCENT,
                        onlyEmpty));
        plan.moves(moves);
        return picture.with(Projection.after(picture.topology(), plan.build()));
    }

    private static void rehomeReplicas(PlanBuilder plan, ClusterPicture picture, ClusterNode leaving) {
        ClusterPicture now = picture;
        for (ClusterNode replica : picture.topology().replicasOf(leaving.id())) {
            if (replica.isUsable()) {
                NodeId home = MasterChooser.choose(now, replica, Optional.of(leaving.id()));
                plan.add(new PlanStep.Replicate(replica.id(), home));
                plan.add(new PlanStep.AwaitReplica(replica.id(), home));
                now = picture.with(Projection.after(picture.topology(), plan.build()));
            }
        }
    }

    /**
     * Which node leaves and what becomes of it.
     *
     * @param measure by which its slots are shared among the others
     * @param hardReset whether it gets a new id, so that no node can take it for the old member
     * @param shutdown whether its process is ended
     */
    public record RemoveNodeRequest(NodeId node, Measure measure, boolean hardReset, boolean shutdown) {}
}
