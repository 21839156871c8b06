package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ReplicationCheck;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;

/**
 * Plans the repair of a cluster. It covers open slots, slots without owner, slots claimed twice, stale members, nodes that do not know each other, and replicas with
 * open slots. {@code redis-cli --cluster fix} repairs the first three (clusterManagerFixOpenSlot, clusterManagerFixSlotsCoverage,
 * clusterManagerFixMultipleSlotOwners). Where its order of steps can lose keys, this planner uses a different one.
 */
public final class FixPlanner {
    /** Stands for the unowned slots while they are distributed. */
    private static final NodeId UNOWNED = new NodeId("0".repeat(NodeId.LENGTH));

    private static final Set<ReasonCode> KEEPS_SLOTS_LOST =
            Set.of(FixObstacle.OWNER_SILENT, FixObstacle.OWNER_REPLACEABLE, FixObstacle.HEIR_EMPTIED);

    private final SlotDamage damage;
    private final FixRequest request;
    private final Map<List<SlotRepair.Action>, BitSet> slotsByRepair = new LinkedHashMap<>();
    private final Map<Reason, BitSet> slotsByReason = new LinkedHashMap<>();
    private final BitSet toDistribute = new BitSet();
    /** The replica to promote for each lost master. */
    private final Map<NodeId, NodeId> promotions = new TreeMap<>();

    private FixPlanner(FixRequest request) {
        this.request = request;
        damage = new SlotDamage(request.observation(), request.holdings());
    }

    /** @throws RefusedException if these servers are outside a cluster */
    public static FixPlan plan(FixRequest request) {
        return new FixPlanner(request).plan();
    }

    private FixPlan plan() {
        if (!damage.merged.has(Capability.SLOTS)) {
            throw new RefusedException(PlanObstacle.NO_CLUSTER);
        }
        List<ClusterNode> nodes = damage.merged.nodes();
        if (nodes.size() == 1 && nodes.get(0).slots().isEmpty()) {
            // leave a single empty node alone: it may just have been started, or have left another cluster
            return new FixPlan(
                    builder().build(),
                    List.of(Reason.of(FixObstacle.EMPTY_AND_ALONE, nodes.get(0).id())));
        }
        SlotSet inQuestion = damage.slotsInQuestion();
        Optional<NodeId> silent = damage.holdings.silent();
        if (silent.isPresent() && !inQuestion.isEmpty()) {
            // Repair nothing, because the keys of one master could not be counted.
            // A new owner could lose them, and so could a MEET before the slots are settled.
            return new FixPlan(
                    builder().build(), List.of(Reason.of(FixObstacle.KEYS_UNCOUNTED, inQuestion, silent.get())));
        }
        List<Reason> cuts = unnoticedFailovers();
        if (!cuts.isEmpty()) {
            return new FixPlan(builder().build(), cuts);
        }
        return repairs(inQuestion);
    }

    /** Finds masters that are cut off from the replica that has replaced them. They refuse to give it slots, and step down by themselves when they hear it again. */
    private List<Reason> unnoticedFailovers() {
        return request.observation().views().stream()
                .flatMap(view -> view.topology().replicasOf(view.observer()).stream()
                        .filter(replica -> !replica.isUsable()
                                && !ownSlots(replica.id())
                                        .and(ownSlots(view.observer()))
                                        .isEmpty())
                        .map(successor -> Reason.of(MoveObstacle.BUS_IS_DEAF, view.observer(), successor.id())))
                .toList();
    }

    private SlotSet ownSlots(NodeId node) {
        return SlotSet.union(request.observation().views().stream()
                .filter(view -> view.observer().equals(node))
                .map(view -> view.topology().slotsOf(node)));
    }

    private FixPlan repairs(SlotSet inQuestion) {
        inQuestion.stream().forEach(this::diagnose);
        damage.contestedByOwner()
                .forEach((owner, slots) ->
                        slots.minus(inQuestion).stream().forEach(slot -> repair(slot, SlotRepair.ofContested(owner))));
        distributeUnowned();
        postponeMovesDuringOutage();
        PlanBuilder plan = builder();
        addTakeovers(plan);
        addEpochs(plan);
        List<Reason> left = new ArrayList<>();
        slotsByReason.forEach((why, slots) -> left.add(
                Reason.of(why.what(), SlotSet.ofBits(slots), why.facts().get(0))));
        addRepairs(plan, SlotRepair::settling);
        MemberRepair members =
                new MemberRepair(request, Projection.after(damage.merged, plan.build()), damage.returned);
        members.introductions().forEach(plan::add);
        if (movesKeysAfterOutage()) {
            plan.awaitAgreement(damage.merged.memberCount());
        }
        addRepairs(plan, SlotRepair::afterSettling);
        addStrayKeys(plan);
        addHiddenKeys(plan);
        BufferRepair buffers = new BufferRepair(request.observation());
        buffers.steps().forEach(plan::add);
        left.addAll(buffers.left());
        members.steps().forEach(plan::add);
        left.addAll(members.left());
        Plan steps = plan.build();
        boolean endsWithAgreement =
                !steps.isEmpty() && steps.steps().get(steps.steps().size() - 1) instanceof PlanStep.AwaitAgreement;
        if (!steps.isEmpty() && !endsWithAgreement) {
            plan.awaitAgreement(Projection.after(damage.merged, steps).memberCount());
        }
        return new FixPlan(plan.build(), left);
    }

    /** Leaves slots whose keys must move while slots of a lost master stay unrepaired. MIGRATE would get CLUSTERDOWN, and the failed plan would block the next one. */
    private void postponeMovesDuringOutage() {
        if (slotsByReason.keySet().stream().noneMatch(why -> KEEPS_SLOTS_LOST.contains(why.what()))) {
            return;
        }
        new LinkedHashMap<>(slotsByRepair)
                .forEach((actions, slots) -> refusingSource(actions).ifPresent(source -> {
                    slotsByRepair.remove(actions);
                    slots.stream().forEach(slot -> leaveUnrepaired(slot, FixObstacle.AFTER_OUTAGE, source));
                }));
    }

    private Optional<NodeId> refusingSource(List<SlotRepair.Action> actions) {
        return actions.stream()
                .filter(action ->
                        action.kind() == SlotRepair.Kind.MOVE_SLOTS || action.kind() == SlotRepair.Kind.MOVE_KEYS)
                .map(SlotRepair.Action::node)
                .filter(source -> request.observation().factsOf(source).isClusterDown())
                .findFirst();
    }

    /** Whether keys move after the slots of a failed master were claimed. Nodes answer CLUSTERDOWN until they have heard of the claim. */
    private boolean movesKeysAfterOutage() {
        SlotSet ofFailed = SlotSet.union(request.observation().views().stream()
                .flatMap(view -> view.topology().owners().stream())
                .filter(owner -> owner.has(NodeFlag.FAIL))
                .map(ClusterNode::slots));
        boolean claims = slotsByRepair.entrySet().stream()
                .anyMatch(repair -> repair.getKey().getFirst().kind() == SlotRepair.Kind.CLAIM
                        && repair.getValue().intersects(ofFailed.toBits()));
        return claims
                && slotsByRepair.keySet().stream()
                        .flatMap(List::stream)
                        .anyMatch(action -> action.kind() == SlotRepair.Kind.MOVE_SLOTS);
    }

    private PlanBuilder builder() {
        return PlanBuilder.of(PlanKind.FIX, picture());
    }

    private ClusterPicture picture() {
        ClusterObservation observation = request.observation();
        return new ClusterPicture(damage.merged, observation.domains(), observation.facts(), SlotFigures.UNKNOWN);
    }

    private void addRepairs(PlanBuilder plan, UnaryOperator<List<SlotRepair.Action>> part) {
        slotsByRepair.forEach(
                (repair, slots) -> part.apply(repair).forEach(action -> plan.add(action.step(SlotSet.ofBits(slots)))));
    }

    /** Adds the failovers one after the other. Each replica needs a higher epoch than the previous ones, so it must learn theirs first. */
    private void addTakeovers(PlanBuilder plan) {
        promotions.forEach((master, replica) -> {
            FailoverMode mode = getsVotes(replica) ? FailoverMode.FORCE : FailoverMode.TAKEOVER;
            plan.add(new PlanStep.Failover(replica, master, mode));
            plan.awaitAgreement(damage.merged.memberCount());
        });
    }

    /** Gives each node that came back with a new id a higher epoch than its old id, so that others accept its claim. BUMPEPOCH cannot, because the node knows no other. */
    private void addEpochs(PlanBuilder plan) {
        long epoch = DeploymentIdentity.of(damage.merged).epoch() + promotions.size();
        for (NodeId node : damage.merged.owners().stream()
                .flatMap(owner -> damage.successor(owner).stream())
                .distinct()
                .toList()) {
            plan.add(new PlanStep.SetConfigEpoch(node, ++epoch));
        }
    }

    /** Whether a majority would vote for the replica. A master that has forgotten the replica does not vote for it. */
    private boolean getsVotes(NodeId replica) {
        return FailoverPlanner.hasMajority(
                damage.merged,
                voter -> request.observation().views().stream()
                        .filter(view -> view.observer().equals(voter.id()))
                        .anyMatch(view -> view.topology().node(replica).isPresent()));
    }

    private void addStrayKeys(PlanBuilder plan) {
        for (NodeId node : damage.masters.keySet()) {
            damage.strays(node).forEach((owner, slots) -> {
                if (request.permits(FixOption.BRING_BACK_KEYS)) {
                    plan.add(new PlanStep.MoveKeys(node, owner, slots));
                }
                plan.add(new PlanStep.DeleteCopies(
                        node, owner, slots, request.permits(FixOption.DELETE_DIFFERING_COPIES)));
            });
        }
    }

    /**
     * Adds steps for hidden keys, which a node lists in no slot; they may belong to any slot that it does not own. Marking a slot as importing reveals them, as does
     * a move of open slots to the node.
     */
    private void addHiddenKeys(PlanBuilder plan) {
        Plan before = plan.build();
        Set<NodeId> targets = before.moves().stream().map(SlotMove::target).collect(Collectors.toSet());
        ClusterTopology repaired = Projection.after(damage.merged, before);
        SlotSet unrepaired = SlotSet.union(slotsByReason.values().stream().map(SlotSet::ofBits));
        for (NodeId node : damage.masters.keySet()) {
            if (damage.hidesKeys(node) && !targets.contains(node)) {
                damage.masters.keySet().stream()
                        .filter(owner -> !owner.equals(node))
                        .forEach(owner -> addHiddenKeys(
                                plan, node, owner, repaired.slotsOf(owner).minus(unrepaired)));
            }
        }
    }

    private void addHiddenKeys(PlanBuilder plan, NodeId node, NodeId owner, SlotSet slots) {
        if (slots.isEmpty()) {
            return;
        }
        plan.add(new PlanStep.MoveKeys(node, owner, slots));
        if (request.permits(FixOption.DELETE_DIFFERING_COPIES)) {
            plan.add(new PlanStep.DeleteCopies(node, owner, slots, true));
        }
    }

    private void diagnose(int slot) {
        List<NodeId> claimants = damage.claimants(slot);
        if (claimants.size() > 1) {
            repair(slot, SlotRepair.ofClaimedTwice(damage, slot, claimants));
        } else if (claimants.size() == 1) {
            NodeId owner = claimants.get(0);
            Optional<NodeId> silent = SlotRepair.unreachableTarget(damage, slot, owner);
            if (silent.filter(this::isReachedByPeers).isPresent()) {
                leaveUnrepaired(slot, FixObstacle.SILENT_HERE_ONLY, silent.get());
            } else if (silent.isPresent() && !request.permits(FixOption.GIVE_UP_SLOTS)) {
                leaveUnrepaired(slot, FixObstacle.TARGET_SILENT, silent.get());
            } else {
                repair(slot, SlotRepair.ofOwned(damage, slot, owner));
            }
        } else {
            diagnoseLost(slot);
        }
    }

    private void diagnoseLost(int slot) {
        Optional<ClusterNode> silent = damage.silentOwner(slot);
        if (silent.isPresent()) {
            NodeId owner = silent.get().id();
            if (isReachedByPeers(owner)) {
                leaveUnrepaired(slot, FixObstacle.SILENT_HERE_ONLY, owner);
                return;
            }
            Optional<NodeId> candidate = bestReplica(silent.get());
            if (candidate.isPresent()) {
                replace(slot, silent.get(), candidate.get());
                return;
            }
            Optional<NodeId> successor = damage.successor(silent.get())
                    .or(() -> silent.filter(ClusterNode::isMaster).flatMap(lost -> damage.masterFor(owner)));
            if (successor.isPresent()) {
                repair(slot, SlotRepair.ofLost(damage, slot, successor.get()));
                return;
            }
            if (!request.permits(FixOption.GIVE_UP_SLOTS)) {
                leaveUnrepaired(slot, FixObstacle.OWNER_SILENT, owner);
                return;
            }
        }
        Optional<List<SlotRepair.Action>> repair = SlotRepair.ofLost(damage, slot);
        if (repair.isPresent()) {
            repair(slot, repair.get());
        } else {
            toDistribute.set(slot);
        }
    }

    private void replace(int slot, ClusterNode lost, NodeId candidate) {
        if (ReplicationCheck.isEmptied(candidate, lost, request.observation())
                && !request.permits(FixOption.TAKE_OVER)) {
            leaveUnrepaired(slot, FixObstacle.HEIR_EMPTIED, lost.id());
        } else if (mayTakeOver(lost)) {
            promotions.put(lost.id(), candidate);
        } else {
            leaveUnrepaired(slot, FixObstacle.OWNER_REPLACEABLE, lost.id());
        }
    }

    /** Whether all other nodes still reach a node that does not answer this program. It would delete its keys if its slots were given to others. */
    private boolean isReachedByPeers(NodeId silent) {
        return request.observation().views().stream()
                .allMatch(view -> view.topology()
                        .node(silent)
                        .filter(node -> node.isUsable() && node.linkConnected())
                        .isPresent());
    }

    private Optional<NodeId> bestReplica(ClusterNode lost) {
        return lost.isMaster() ? FailoverPlanner.bestAfterLoss(picture(), lost).map(ClusterNode::id) : Optional.empty();
    }

    /**
     * Whether a replica may be promoted: if the user permits it, or if a majority exists and the master has lost its address. Such a master never counts as failed,
     * so no election starts.
     */
    private boolean mayTakeOver(ClusterNode lost) {
        return request.permits(FixOption.TAKE_OVER)
                || lost.has(NodeFlag.NOADDR) && FailoverPlanner.hasMajority(damage.merged, voter -> true);
    }

    /** Gives slots without owner and without keys to the masters with the fewest slots, in few ranges. */
    private void distributeUnowned() {
        List<ClusterNode> receivers = damage.masters.values().stream()
                .filter(ClusterNode::isUsable)
                .sorted(ClusterNode.BY_LOWEST_SLOT)
                .toList();
        if (toDistribute.isEmpty() || receivers.isEmpty()) {
            return;
        }
        List<NodeId> nodes = new ArrayList<>();
        List<SlotSet> slots = new ArrayList<>();
        receivers.forEach(taker -> {
            nodes.add(taker.id());
            slots.add(taker.slots());
        });
        nodes.add(UNOWNED);
        slots.add(SlotSet.ofBits(toDistribute));
        long[] shares = levelledShares(slots.stream().mapToInt(SlotSet::size).toArray());
        boolean[] draining = new boolean[nodes.size()];
        draining[nodes.size() - 1] = true;
        for (SlotMove move : new Balancer(nodes, slots, SlotLoad.UNIFORM, shares, draining).moves(Long.MAX_VALUE)) {
            move.slots().stream().forEach(slot -> repair(slot, SlotRepair.ofLost(damage, slot, move.target())));
        }
    }

    /** Gives each unowned slot to the master that has the fewest. The last entry is the number of unowned slots. */
    private static long[] levelledShares(int[] sizes) {
        long[] shares = new long[sizes.length];
        for (int i = 0; i < sizes.length - 1; i++) {
            shares[i] = sizes[i];
        }
        for (int left = sizes[sizes.length - 1]; left > 0; left--) {
            int smallest = 0;
            for (int i = 1; i < sizes.length - 1; i++) {
                smallest = shares[i] < shares[smallest] ? i : smallest;
            }
            shares[smallest]++;
        }
        return shares;
    }

    private void repair(int slot, List<SlotRepair.Action> actions) {
        if (!actions.isEmpty()) {
            slotsByRepair.computeIfAbsent(actions, key -> new BitSet()).set(slot);
        }
    }

    private void leaveUnrepaired(int slot, ReasonCode why, NodeId node) {
        slotsByReason.computeIfAbsent(Reason.of(why, node), key -> new BitSet()).set(slot);
    }

    /** Risky repairs that the user must allow, because the program cannot know whether a node will come back. */
    public enum FixOption {
        /**
         * Slots of masters that cannot be asked and have no replica are given to others, empty, though the master may come back with their keys
         * ({@code --cluster-fix-with-unreachable-masters}).
         */
        GIVE_UP_SLOTS,
        /** Failed members that own nothing are forgotten. */
        FORGET_FAILED,
        /** Replicas take the place of lost masters, without votes where no majority is left. */
        TAKE_OVER,
        /** Stray keys that the slot's owner lacks are moved to it. The risk: a client may have deleted them there on purpose. */
        BRING_BACK_KEYS,
        /** Stray keys are deleted even if the slot's owner has a different value. The risk: the stray value may be the newer one. */
        DELETE_DIFFERING_COPIES
    }

    /**
     * What is known about a damaged cluster.
     *
     * @param holdings of the slots that {@link SlotHoldings#slotsInQuestion} names, on all reachable masters; where more is known, keys that lie in the wrong place
     *     are repaired too
     * @param options the risky repairs that the user allows
     */
    public record FixRequest(ClusterObservation observation, SlotHoldings holdings, Set<FixOption> options) {
        public FixRequest {
            Set<FixOption> chosen = EnumSet.noneOf(FixOption.class);
            chosen.addAll(options);
            options = Collections.unmodifiableSet(chosen);
        }

        boolean permits(FixOption option) {
            return options.contains(option);
        }
    }

    /**
     * What can be repaired, and what cannot.
     *
     * @param left why slots or nodes stay as they are; the first fact names them
     */
    public record FixPlan(Plan plan, List<Reason> left) {
        public FixPlan {
            left = List.copyOf(left);
        }
    }
}
