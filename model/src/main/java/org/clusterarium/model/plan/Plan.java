package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.clusterarium.model.check.ProviderCheck;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.text.EarlierFormats;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Sighting;
import org.clusterarium.model.topology.SlotSet;

/**
 * An ordered list of steps, with the cluster that they were planned for. Warnings are not part of it: they are assessed against the cluster just before it runs
 * ({@code model.preview}).
 *
 * @param madeFor the cluster as it was when the plan was made
 * @param nodes every node of that cluster and every newcomer, in order of id
 * @param balance why slots move, if the plan balances load
 * @param unreached nodes that should change too, but have no step because they could not be asked
 * @param servers what the addresses of servers outside a cluster led to, once the plan is stored; cluster nodes are known by their ids
 */
public record Plan(
        PlanKind kind,
        DeploymentIdentity madeFor,
        List<PlannedNode> nodes,
        List<PlanStep> steps,
        Optional<Balance> balance,
        List<NodeId> unreached,
        List<Sighting> servers) {
    public Plan {
        servers = List.copyOf(servers);
        nodes = nodes.stream()
                .sorted(java.util.Comparator.comparing(PlannedNode::id))
                .toList();
        steps = List.copyOf(steps);
        unreached = List.copyOf(unreached);
    }

    /** Creates a plan without a balance explanation or unreached nodes. */
    public Plan(PlanKind kind, DeploymentIdentity madeFor, List<PlannedNode> nodes, List<PlanStep> steps) {
        this(kind, madeFor, nodes, steps, Optional.empty(), List.of(), List.of());
    }

    Plan withBalance(Balance why) {
        return new Plan(kind, madeFor, nodes, steps, Optional.of(why), unreached, servers);
    }

    /**
     * Returns a copy with these nodes as {@link #unreached}.
     *
     * @throws RefusedException if only these nodes are left to change
     */
    public Plan withUnreached(List<NodeId> silent) {
        if (isEmpty() && !silent.isEmpty()) {
            throw new RefusedException(ConfigObstacle.ONLY_UNREACHED, silent);
        }
        return new Plan(kind, madeFor, nodes, steps, balance, silent, servers);
    }

    /** Joins one or more plans into one that carries them out in this order. */
    public static Plan inOrder(List<Plan> parts) {
        return parts.stream().reduce((first, next) -> next.after(first)).orElseThrow();
    }

    /** Returns this plan with the steps of another plan for the same cluster prepended. */
    public Plan after(Plan first) {
        Map<NodeId, PlannedNode> all = new TreeMap<>();
        Stream.concat(nodes.stream(), first.nodes.stream()).forEach(node -> all.putIfAbsent(node.id(), node));
        return new Plan(
                kind,
                madeFor,
                List.copyOf(all.values()),
                Stream.concat(first.steps.stream(), steps.stream()).toList(),
                balance,
                Stream.concat(first.unreached.stream(), unreached.stream())
                        .distinct()
                        .toList(),
                servers);
    }

    /** Returns a copy for a file or a journal, which notes the server at each address that only names one outside a cluster. */
    public Plan withServers(Function<NodeAddress, Optional<Sighting>> sightings) {
        Stream<NodeAddress> members = nodes.stream()
                .filter(node -> node.id().equals(AddressId.of(node.address())))
                .map(PlannedNode::address);
        Stream<NodeAddress> sources = steps.stream()
                .flatMap(step -> step instanceof PlanStep.ImportKeys keys ? Stream.of(keys.source()) : Stream.empty());
        List<Sighting> seen = Stream.concat(members, sources)
                .distinct()
                .flatMap(address -> sightings.apply(address).stream())
                .toList();
        return new Plan(kind, madeFor, nodes, steps, balance, unreached, seen);
    }

    /** @throws RefusedException if an address leads to an unrelated server by now */
    public void requireServers(Predicate<Sighting> isStillThere) {
        for (Sighting server : servers) {
            if (!isStillThere.test(server)) {
                throw new RefusedException(
                        Drift.SERVER_EXCHANGED, server.address().hostAndPort());
            }
        }
    }

    /** Returns a copy in which changes of options leave the configuration files as they are. */
    public Plan withoutRewrite() {
        return withSettings(set ->
                new PlanStep.Configure(set.node(), set.parameter(), set.value(), set.before(), false, set.isTrial()));
    }

    /** Returns a copy that merges consecutive moves between the same two nodes, which operations split into steps. */
    public Plan withWholeMoves() {
        List<PlanStep> merged = new ArrayList<>();
        for (PlanStep step : steps) {
            PlanStep before = merged.isEmpty() ? null : merged.getLast();
            boolean joins = step instanceof PlanStep.MoveSlots next
                    && before instanceof PlanStep.MoveSlots last
                    && last.move().source().equals(next.move().source())
                    && last.move().target().equals(next.move().target());
            if (joins) {
                SlotMove last = ((PlanStep.MoveSlots) merged.removeLast()).move();
                SlotSet slots =
                        last.slots().plus(((PlanStep.MoveSlots) step).move().slots());
                merged.add(new PlanStep.MoveSlots(new SlotMove(last.source(), last.target(), slots)));
            } else {
                merged.add(step);
            }
        }
        return new Plan(kind, madeFor, nodes, merged, Optional.empty(), List.of(), servers);
    }

    /** Returns a copy without the trial, for a value whose harm the user must accept beforehand. A trial would only undo it. */
    public Plan withoutTrial() {
        return withSettings(set ->
                new PlanStep.Configure(set.node(), set.parameter(), set.value(), set.before(), set.rewrite(), false));
    }

    private Plan withSettings(UnaryOperator<PlanStep.Configure> change) {
        List<PlanStep> changed = steps.stream()
                .map(step -> step instanceof PlanStep.Configure set ? change.apply(set) : step)
                .toList();
        return new Plan(kind, madeFor, nodes, changed, balance, unreached, servers);
    }

    public Optional<PlannedNode> node(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** The slot moves among the steps, in order. */
    public List<SlotMove> moves() {
        return steps.stream()
                .filter(PlanStep.MoveSlots.class::isInstance)
                .map(step -> ((PlanStep.MoveSlots) step).move())
                .toList();
    }

    /** All slots that change hands. */
    public SlotSet movedSlots() {
        return SlotSet.union(moves().stream().map(SlotMove::slots));
    }

    /** The steps that give a master a new replica in order to have a copy. A master that is to follow may be half of a split brain, and must step down in any case. */
    public List<PlanStep.Replicate> newReplicas(ClusterTopology now) {
        boolean joins = kind == PlanKind.CREATE || kind.addsNodes();
        return steps.stream()
                .flatMap(step -> step instanceof PlanStep.Replicate replicate ? Stream.of(replicate) : Stream.empty())
                .filter(step -> joins
                        || kind == PlanKind.REPLICATE
                                && now.node(step.node())
                                        .filter(ClusterNode::isReplica)
                                        .isPresent())
                .toList();
    }

    /** Whether all slots that this master has now change hands. */
    public boolean drains(NodeId master, ClusterTopology now) {
        SlotSet owned = now.slotsOf(master);
        return !owned.isEmpty() && owned.minus(movedSlots()).isEmpty();
    }

    /** The Sentinels that join the deployment by this plan. */
    public List<NodeAddress> joiningSentinels() {
        return steps.stream()
                .filter(step -> kind.addsNodes() && step instanceof SentinelStep.Monitor)
                .map(step -> ((SentinelStep.Monitor) step).sentinel())
                .distinct()
                .toList();
    }

    /** The Sentinels that leave the deployment by this plan. */
    public List<NodeAddress> leavingSentinels() {
        return steps.stream()
                .filter(step -> kind.removesNodes() && step instanceof SentinelStep.Remove)
                .map(step -> ((SentinelStep.Remove) step).sentinel())
                .distinct()
                .toList();
    }

    /** The master that Sentinels will monitor instead of another server; empty for other plans. */
    public Optional<NodeId> repointedMaster() {
        boolean replaces = kind == PlanKind.SENTINEL && steps.stream().anyMatch(SentinelStep.Remove.class::isInstance);
        return steps.stream()
                .filter(step -> replaces && step instanceof SentinelStep.Monitor)
                .map(step -> AddressId.of(((SentinelStep.Monitor) step).master()))
                .findFirst();
    }

    /** The servers outside a cluster that leave the deployment by this plan. */
    public List<NodeAddress> leavingServers() {
        return leavingNodes()
                .filter(node -> node.id().equals(AddressId.of(node.address())))
                .map(PlannedNode::address)
                .toList();
    }

    /** All servers that leave by this plan. */
    public Stream<PlannedNode> leavingNodes() {
        return steps.stream()
                .flatMap(step -> switch (step) {
                    case PlanStep.Detach detach -> node(detach.node()).stream();
                    case PlanStep.Shutdown shutdown -> node(shutdown.node()).stream();
                    case PlanStep.Forget forget -> node(forget.node()).stream();
                    default -> Stream.<PlannedNode>empty();
                })
                .distinct();
    }

    /** Returns a plan without steps if this one only moves slots and all are already at their targets; otherwise this plan. */
    public Plan unlessArrived(ClusterTopology now) {
        boolean movesOnly = steps.stream()
                .allMatch(step -> step instanceof PlanStep.MoveSlots || step instanceof PlanStep.AwaitAgreement);
        boolean haveArrived = moves().stream()
                .allMatch(move -> now.node(move.target())
                        .filter(target -> move.slots().minus(target.slots()).isEmpty())
                        .isPresent());
        return movesOnly && haveArrived && !moves().isEmpty()
                ? new Plan(kind, madeFor, nodes, List.of(), balance, unreached, servers)
                : this;
    }

    /** Whether there is nothing to do. */
    public boolean isEmpty() {
        return steps.isEmpty();
    }

    /** Reads and writes plans as files. Lines are long enough for the largest clusters, whose slots may lie scattered. */
    public static RecordFile<Plan> file() {
        return new RecordFile<>(
                "Plan", Plan.class, TextLimits.of(InputLimit.PLAN_LINES), EarlierFormats.PRESENT, EarlierFormats::plan);
    }

    /** Whether it may start only if every slot has one living owner, and none is open. A repair or a rollback also moves slots in a damaged cluster. */
    public boolean needsWholeCluster() {
        return kind != PlanKind.FIX && kind != PlanKind.UNDO && !moves().isEmpty();
    }

    /** Whether keys may stay on a node that does not own their slot, so that a person must look for them afterwards. */
    public boolean mayLeaveStrayKeys() {
        return steps.stream()
                .anyMatch(step -> step instanceof PlanStep.MoveKeys || step instanceof PlanStep.DeleteCopies);
    }

    /** What a plan is for. */
    public enum PlanKind {
        CREATE,
        RESHARD,
        REBALANCE,
        ADD_NODE,
        REMOVE_NODE,
        ADD_SHARD,
        REMOVE_SHARD,
        REPLACE_HOST,
        /** Spreads masters and replicas over hosts and zones. */
        SPREAD,
        REPLICATE,
        FAILOVER,
        MAINTENANCE,
        FIX,
        IMPORT,
        BACKUP,
        RESTORE,
        /** Changes configuration options of servers. */
        CONFIGURE,
        PASSWORD,
        CERTIFICATES,
        /** Changes at Sentinels. */
        SENTINEL,
        UNDO,
        /** The switch of a migration. It has no plan, but the history lists it like an operation. */
        MIGRATION;

        /** Whether it is a job of the {@link LayoutPlanner}. */
        public boolean isLayout() {
            return this == ADD_SHARD || this == REMOVE_SHARD || this == REPLACE_HOST || this == SPREAD;
        }

        /** Whether servers may join an existing deployment. */
        public boolean addsNodes() {
            return this == ADD_NODE || isLayout();
        }

        public boolean removesNodes() {
            return this == REMOVE_NODE || this == REMOVE_SHARD || this == REPLACE_HOST;
        }
    }

    /**
     * A node that a plan knows: its identity, and where and on which host it was when the plan was made. Steps name nodes by id alone.
     *
     * @param host the node's failure domain
     * @param standing how the plan's survey found it; empty unless the plan counts on that, see {@link Premises}
     * @param runId the {@code run_id} of its process at that survey; empty if {@code standing} is, or if the node did not tell it
     */
    public record PlannedNode(
            NodeId id, NodeAddress address, String host, Optional<Standing> standing, Optional<String> runId) {
        public PlannedNode(NodeId id, NodeAddress address, String host) {
            this(id, address, host, Optional.empty(), Optional.empty());
        }
    }

    /** How a survey has found a node. */
    public enum Standing {
        SILENT,
        MASTER,
        REPLICA
    }

    /** The servers that join by this plan. Empty unless it adds a node. */
    public List<PlannedNode> newcomers() {
        return nodes.stream()
                .filter(node -> kind.addsNodes() && !madeFor.nodes().contains(node.id()))
                .toList();
    }

    /** A move of slots, with all their keys, from one master to another. */
    public record SlotMove(NodeId source, NodeId target, SlotSet slots) {
        /** @throws IllegalArgumentException without slots, or to the node that has them */
        public SlotMove {
            if (source.equals(target)) {
                throw new IllegalArgumentException("A move needs two nodes, not twice " + source);
            }
            if (slots.isEmpty()) {
                throw new IllegalArgumentException("A move needs slots");
            }
        }
    }

    /** Collects the steps of a plan and the cluster it is made for. */
    static final class PlanBuilder {
        private final PlanKind kind;
        private final DeploymentIdentity identity;
        private final List<PlannedNode> nodes = new ArrayList<>();
        private final List<PlanStep> steps = new ArrayList<>();
        private final boolean hasBus;

        private PlanBuilder(PlanKind kind, DeploymentIdentity identity, boolean hasBus) {
            this.kind = kind;
            this.identity = identity;
            this.hasBus = hasBus;
        }

        /** @throws RefusedException if there is no cluster yet, only one fresh node; a repair reports that itself */
        static PlanBuilder of(PlanKind kind, ClusterPicture picture) {
            if (kind != PlanKind.FIX) {
                picture.requireFormed();
            }
            if (kind != PlanKind.FIX && kind != PlanKind.CONFIGURE) {
                ProviderCheck.otherProduct(picture.facts().values()).ifPresent(product -> {
                    throw new RefusedException(PlanObstacle.OTHER_PRODUCT, product);
                });
            }
            PlanBuilder builder = new PlanBuilder(
                    kind,
                    DeploymentIdentity.of(picture.topology()),
                    picture.topology().has(Capability.BUS));
            boolean hasPremises = Premises.matter(kind, picture);
            for (ClusterNode node : picture.topology().nodes()) {
                if (node.isMember()) {
                    builder.nodes.add(
                            hasPremises
                                    ? Premises.node(node, picture)
                                    : new PlannedNode(node.id(), node.address(), picture.hostOf(node)));
                }
            }
            return builder;
        }

        /** Begins a plan for nodes that are in no cluster yet. */
        static PlanBuilder ofEmpty(PlanKind kind, List<EmptyNode> newcomers) {
            PlanBuilder builder = new PlanBuilder(
                    kind,
                    new DeploymentIdentity(
                            newcomers.stream().map(EmptyNode::id).toList(),
                            0,
                            DeploymentIdentity.slotMapHash(ClusterTopology.EMPTY)),
                    true);
            newcomers.forEach(builder::newcomer);
            return builder;
        }

        PlanBuilder newcomer(EmptyNode node) {
            nodes.add(new PlannedNode(node.id(), node.address(), node.host()));
            return this;
        }

        /** Adds a server that the survey has not found. The plan counts on its silence. */
        PlanBuilder absent(ClusterNode server, ClusterPicture picture) {
            nodes.add(Premises.node(server, picture));
            return this;
        }

        PlanBuilder add(PlanStep step) {
            steps.add(step);
            return this;
        }

        /** Adds a wait until all nodes agree. Does nothing outside a cluster, where there is no gossip. */
        PlanBuilder awaitAgreement(int members) {
            return hasBus ? add(new PlanStep.AwaitAgreement(members)) : this;
        }

        /** Adds the moves, followed by a wait until all nodes agree. */
        PlanBuilder moves(List<SlotMove> moves) {
            moves.forEach(move -> steps.add(new PlanStep.MoveSlots(move)));
            if (!moves.isEmpty()) {
                awaitAgreement(nodes.size());
            }
            return this;
        }

        Plan build() {
            return new Plan(kind, identity, nodes, steps);
        }
    }
}
