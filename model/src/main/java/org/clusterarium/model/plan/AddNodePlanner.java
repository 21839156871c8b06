package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** Adds an empty node to a cluster, or an empty server to a master as its replica. */
public final class AddNodePlanner {
    private AddNodePlanner() {}

    /**
     * Plans adding the node as a master, which gets slots at once if a rebalance is wanted.
     *
     * @throws RefusedException if the node is a member already, or for the reasons of {@link RebalancePlanner}
     */
    public static Plan asMaster(ClusterPicture picture, EmptyNode newcomer, Optional<RebalanceRequest> rebalance) {
        picture.requireCluster();
        PlanBuilder plan = joining(picture, newcomer);
        ClusterPicture grown = picture.withNewcomer(newcomer);
        plan.add(new PlanStep.CopyFunctions(contact(picture), newcomer.id()));
        rebalance.ifPresent(request -> {
            picture.requireNoOpenSlots();
            plan.moves(RebalancePlanner.moves(grown, request));
        });
        return plan.build();
    }

    /**
     * Plans adding the node as a replica.
     *
     * @param master empty for the master that needs a replica most
     * @throws RefusedException if the node is a member already, or the given master is not a usable master
     */
    public static Plan asReplica(ClusterPicture picture, EmptyNode newcomer, Optional<NodeId> master) {
        PlanBuilder plan = joining(picture, newcomer);
        ClusterTopology grown = picture.withNewcomer(newcomer).topology();
        ClusterNode replica = grown.node(newcomer.id()).orElseThrow();
        NodeId followed = master.map(id -> picture.usableMaster(id).id())
                .orElseGet(() -> MasterChooser.choose(picture.withNewcomer(newcomer), replica, Optional.empty()));
        picture.requireReachableMaster(newcomer.address(), followed);
        return plan.add(new PlanStep.Replicate(newcomer.id(), followed))
                .add(new PlanStep.AwaitReplica(newcomer.id(), followed))
                .build();
    }

    /**
     * Plans that a server which lost its {@code nodes.conf} rejoins as a replica. The plan empties it first, because it still holds copies of keys of this
     * cluster and claims their slots.
     *
     * @param all whether it is emptied although the cluster lacks some of its keys
     * @throws RefusedException as {@link #asReplica}
     */
    public static Plan asReplicaAgain(
            ClusterPicture picture, EmptyNode returning, Optional<NodeId> master, boolean all) {
        Plan join = asReplica(picture, returning, master);
        List<NodeId> owners =
                picture.topology().owners().stream().map(ClusterNode::id).toList();
        List<PlanStep> steps = new ArrayList<>(List.of(new PlanStep.DropCopies(returning.id(), all, owners)));
        steps.addAll(join.steps());
        return new Plan(join.kind(), join.madeFor(), join.nodes(), steps);
    }

    /**
     * Plans that several returning servers become replicas again, before a repair. All are emptied first, because waiting for agreement could otherwise let one join
     * with its keys.
     */
    public static Plan asReplicasAgain(ClusterPicture picture, List<EmptyNode> returning, Plan repair) {
        Plan all = repair;
        ClusterPicture grown = picture;
        for (EmptyNode node : returning) {
            Plan join = asReplicaAgain(grown, node, Optional.empty(), false);
            grown = grown.with(Projection.after(grown.topology(), join));
            all = all.after(join);
        }
        List<PlanStep> steps = new ArrayList<>(all.steps());
        steps.sort(Comparator.comparing(step -> !(step instanceof PlanStep.DropCopies)));
        return new Plan(all.kind(), all.madeFor(), all.nodes(), steps);
    }

    private static NodeId contact(ClusterPicture picture) {
        return picture.usableMasters().stream()
                .findFirst()
                .map(ClusterNode::id)
                .orElseThrow(() -> new RefusedException(PlanObstacle.NO_MASTER_ANSWERS));
    }

    private static PlanBuilder joining(ClusterPicture picture, EmptyNode newcomer) {
        NodeId contact = contact(picture);
        PlanBuilder plan = PlanBuilder.of(PlanKind.ADD_NODE, picture).newcomer(newcomer);
        if (!picture.topology().has(Capability.BUS)) {
            return plan;
        }
        picture.topology().masters().stream()
                .filter(master -> master.has(NodeFlag.FAIL) && !master.slots().isEmpty())
                .findFirst()
                .ifPresent(dead -> {
                    // refuse, because a new node learns an owner's slots only from that owner
                    throw new RefusedException(PlanObstacle.DEAD_WITH_SLOTS, dead.id());
                });
        int members = picture.withNewcomer(newcomer).topology().nodes().size();
        return plan.add(new PlanStep.Meet(newcomer.id(), contact)).awaitAgreement(members);
    }
}
