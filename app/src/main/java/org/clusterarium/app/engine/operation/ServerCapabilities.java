package org.clusterarium.app.engine.operation;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.survey.KeyFormat;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand.BigKeys;
import org.clusterarium.model.operation.MoveConcurrency;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion.Product;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * What the servers involved in slot moves support, found out by querying them. Version numbers are used only for what cannot be queried: known bugs
 * ({@link org.clusterarium.model.parse.KnownDefect}) and the data formats of servers before 7.0.
 */
public final class ServerCapabilities {
    /** No server was asked: every server has SETSLOT and MIGRATE. */
    public static final ServerCapabilities MINIMAL =
            new ServerCapabilities(Map.of(), Set.of(), Map.of(), PeerAddresses.AS_ANNOUNCED, MoveMethod.KEY_BY_KEY);

    /** Maximum slots per atomic migration task. Each task forks its source once, and a pause discards what the task has sent. */
    private static final int SLOTS_PER_TASK = 4_096;

    /** Slots per step by MIGRATE. On each change of slot ownership, all nodes write their config to disk while clients wait. */
    private static final int SLOTS_PER_STEP = 256;

    /** From this round trip on, a step spends more time on its checks than on its keys. */
    private static final long FAR_MICROS = 2_000;

    /** Slots per step in a small lab, where the overhead of each step and wave outweighs the time for the keys. */
    private static final int LAB_SLOTS_PER_STEP = 1_024;

    /** Below this memory use, a node holds no key too big for the first MIGRATE timeout. */
    private static final long LARGE_BYTES = 64 << 20;

    /** Several sources may feed one target. A source opens and closes the slots of one step while the keys of another travel, so it never waits for us. */
    private static final MoveConcurrency BY_MIGRATE = new MoveConcurrency(2, 16);

    /** More steps of a source run side by side, to hide the round trips of their checks. */
    private static final MoveConcurrency BY_MIGRATE_FROM_AFAR = new MoveConcurrency(4, 16);

    /** Concurrency for MIGRATESLOTS: one job per source, because cancelling ends all its jobs. A target may import from several sources. */
    private static final MoveConcurrency BY_MIGRATESLOTS = new MoveConcurrency(1, 8);

    private final Map<NodeId, ServerFeatures> features;
    private final Set<NodeId> withOpenSlots;
    private final Map<NodeId, Long> roundTrips;
    private final PeerAddresses ports;
    private final MoveMethod method;

    private ServerCapabilities(
            Map<NodeId, ServerFeatures> features,
            Set<NodeId> withOpenSlots,
            Map<NodeId, Long> roundTrips,
            PeerAddresses ports,
            MoveMethod method) {
        this.method = method;
        this.ports = ports;
        this.features = features;
        this.withOpenSlots = withOpenSlots;
        this.roundTrips = roundTrips;
    }

    /**
     * Queries both ends of each move and of each full sync. Blocks until all have answered; a feature that a server does not report counts as unsupported.
     *
     * @param plan for nodes that are about to join
     * @param steps as they will be carried out
     * @param now the cluster as its nodes describe themselves
     * @throws IllegalStateException if a node gives no answer, or a target lacks the database of its keys. Also if a target or a replica cannot read the data
     *     that it would get
     */
    public static ServerCapabilities ask(
            OperationContext context, Plan plan, List<PlanStep> steps, ClusterTopology now, MoveMethod method) {
        Set<Route> routes = new LinkedHashSet<>();
        Set<Route> fullSyncs = new LinkedHashSet<>();
        Set<Route> compared = new LinkedHashSet<>();
        // these may come back with another version, and are checked then
        Set<NodeId> restarted = steps.stream()
                .flatMap(step ->
                        step instanceof PlanStep.VerifyRestart verify ? verify.nodes().stream() : Stream.empty())
                .collect(Collectors.toSet());
        for (PlanStep step : steps) {
            if (step instanceof PlanStep.MoveSlots moved) {
                routes.add(new Route(moved.move().source(), moved.move().target()));
            } else if (step instanceof PlanStep.MoveKeys moved) {
                routes.add(new Route(moved.source(), moved.owner()));
            } else if (step instanceof PlanStep.Replicate replicate && !restarted.contains(replicate.node())) {
                fullSyncs.add(new Route(replicate.master(), replicate.node()));
            } else if (step instanceof PlanStep.DeleteCopies delete) {
                // no keys move, but each database of these nodes is inspected
                compared.add(new Route(delete.node(), delete.owner()));
            } else if (step instanceof PlanStep.DeleteSlots delete) {
                compared.add(new Route(delete.node(), delete.node()));
            }
        }
        NodeRoutes addresses = new NodeRoutes(now, plan.nodes(), context.secrets());
        Map<NodeId, CompletableFuture<Long>> roundTrips = new TreeMap<>();
        routes.forEach(route -> roundTrips.computeIfAbsent(
                route.source(),
                source -> context.gateway()
                        .roundTripMicros(addresses.addressOf(source))
                        .toCompletableFuture()));
        Map<NodeAddress, CompletableFuture<List<NodeReply>>> ports =
                PeerAddresses.ask(context.gateway(), peers(routes, steps, addresses, now));
        ServerCapabilities asked = new ServerCapabilities(
                ask(context, addresses, Stream.of(routes, fullSyncs, compared).flatMap(Set::stream)),
                new TreeSet<>(now.nodes().stream()
                        .filter(node -> !node.openSlots().isEmpty())
                        .map(ClusterNode::id)
                        .toList()),
                roundTrips.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, one -> one.getValue().join())),
                PeerAddresses.of(context.gateway(), ports),
                method);
        TargetReplicas replicas = new TargetReplicas(
                context.gateway(), now, routes.stream().map(Route::target).toList());
        TransferChecks checks = new TransferChecks(asked, context.gateway(), addresses, now);
        steps.forEach(step -> checks.requireFeasible(step, asked.ports));
        routes.forEach(route -> checks.requireKeys(route, plan.kind(), replicas));
        checks.requireSafeMethod(steps, plan.kind(), replicas);
        fullSyncs.forEach(checks::requireFullSync);
        return asked;
    }

    /** The addresses of all servers that send or receive keys, or that another node meets. */
    private static Set<NodeAddress> peers(
            Set<Route> routes, List<PlanStep> steps, NodeRoutes addresses, ClusterTopology now) {
        Set<NodeAddress> peers = new LinkedHashSet<>();
        for (PlanStep step : steps) {
            if (step instanceof PlanStep.ImportKeys keys) {
                peers.add(keys.source());
                peers.addAll(masters(addresses, now));
            } else if (step instanceof PlanStep.Meet meet) {
                peers.add(addresses.addressOf(meet.other()));
            }
        }
        routes.forEach(route ->
                peers.addAll(List.of(addresses.addressOf(route.source()), addresses.addressOf(route.target()))));
        return peers;
    }

    static List<NodeAddress> masters(NodeRoutes addresses, ClusterTopology now) {
        return now.masters().stream()
                .map(master -> addresses.addressOf(master.id()))
                .toList();
    }

    /** The source and target of a key migration or a full sync. */
    record Route(NodeId source, NodeId target) {}

    private static Map<NodeId, ServerFeatures> ask(
            OperationContext context, NodeRoutes addresses, Stream<Route> routes) {
        Map<NodeId, CompletableFuture<List<NodeReply>>> asked = new TreeMap<>();
        routes.flatMap(route -> Stream.of(route.source(), route.target()))
                .forEach(node -> asked.computeIfAbsent(
                        node,
                        unasked -> ServerQuery.send(
                                        context.gateway(), addresses.addressOf(node), ServerFeatures.QUESTIONS)
                                .toCompletableFuture()));
        Map<NodeId, ServerFeatures> features = new TreeMap<>();
        asked.forEach((node, replies) ->
                features.put(node, ServerFeatures.of(ServerQuery.requireAnswers(node, replies.join()))));
        return features;
    }

    ServerFeatures of(NodeId node) {
        return features.getOrDefault(node, ServerFeatures.UNKNOWN);
    }

    /** The {@code run_id} of a node's process; empty if the node was not asked, or did not tell it. */
    public Optional<String> runId(NodeId node) {
        return Optional.of(of(node).runId()).filter(id -> !id.isEmpty());
    }

    /** The {@code master_replid} of a node; empty if the node was not asked, or did not tell it. */
    public Optional<String> replicationId(NodeId node) {
        return of(node).replicationId();
    }

    /** The format in which the node sends keys. */
    public KeyFormat format(NodeId node) {
        return of(node).format();
    }

    /** The commands that move these slots. Servers refuse atomic migration while an end has open slots, so a resume or a repair then goes key by key. */
    public MoveDriver driver(SlotMove move) {
        return wantsAtomic(move) ? ends(move).atomicDriver() : MoveDriver.SETSLOT;
    }

    boolean wantsAtomic(SlotMove move) {
        return method == MoveMethod.ATOMIC
                && !withOpenSlots.contains(move.source())
                && !withOpenSlots.contains(move.target());
    }

    /** What both ends of a move have reported. */
    public MoveEnds ends(SlotMove move) {
        return new MoveEnds(move, of(move.source()), of(move.target()));
    }

    /** Whether keys of the node can have a mark of BLESS. */
    public boolean hasBless(NodeId node) {
        return of(node).traits().contains(ServerFeatures.Trait.HAS_BLESS);
    }

    /** Whether the node evicts keys when its memory is full. */
    public boolean evicts(NodeId node) {
        return of(node).evicts();
    }

    /** @throws RefusedException if a server hides the memory by which {@link #targetsThatMayFill} decides */
    public void requireKnownMemory(SlotMove move) {
        boolean hasLimit = of(move.target()).roomBytes() < Long.MAX_VALUE;
        for (NodeId node : hasLimit ? List.of(move.source()) : List.of(move.target())) {
            if (of(node).usedBytes() == 0) {
                throw new RefusedException(PlanObstacle.MEMORY_UNKNOWN, node);
            }
        }
    }

    /** Targets that have no room for all that their sources hold. */
    public Set<NodeId> targetsThatMayFill(Plan plan) {
        Map<NodeId, Set<NodeId>> sources = new TreeMap<>();
        plan.moves().stream()
                .filter(move -> of(move.source()).keys() > 0)
                .forEach(move -> sources.computeIfAbsent(move.target(), first -> new TreeSet<>())
                        .add(move.source()));
        return sources.entrySet().stream()
                .filter(target -> target.getValue().stream()
                                .mapToLong(source -> of(source).usedBytes())
                                .sum()
                        > of(target.getKey()).roomBytes())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Refuses if the arriving keys would fill the target or make it evict keys.
     *
     * @throws IllegalStateException if it has no room for so many bytes
     */
    public void requireRoom(NodeId target, long arrivingBytes) {
        ServerFeatures server = of(target);
        if (arrivingBytes > server.roomBytes()) {
            throw new RefusedException(
                    server.evicts() ? PlanObstacle.TARGET_EVICTS : PlanObstacle.TARGET_FILLS,
                    target,
                    server.roomBytes() >> 20,
                    Math.max(1, arrivingBytes >> 20));
        }
    }

    /** The round trip from this program to a source of keys, in microseconds; 0 for other nodes. */
    public long roundTripMicros(NodeId source) {
        return roundTrips.getOrDefault(source, 0L);
    }

    /** The longest round trip to a source of keys, in microseconds. */
    public long longestRoundTripMicros() {
        return roundTrips.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** Whether source or target wait for their replicas whenever one of these slots is marked. */
    public boolean waitsForReplicas(SlotMove move, ClusterTopology now) {
        return !driver(move).isAtomic()
                && Stream.of(move.source(), move.target())
                        .anyMatch(node -> !now.replicasOf(node).isEmpty()
                                && of(node).version()
                                        .filter(KnownDefect.SETSLOT_WAITS::affects)
                                        .isPresent());
    }

    /** Whether the source could not read the moved keys again, because the target has a newer format. */
    public boolean isOneWay(SlotMove move) {
        return of(move.source())
                .version()
                .flatMap(source -> of(move.target())
                        .version()
                        .filter(target -> !RdbVersions.proves(source, target, RdbVersions::acceptsKeysOf)))
                .isPresent();
    }

    /** Whether one of the servers that were asked has this defect. */
    public boolean anyHas(KnownDefect defect) {
        return features.values().stream()
                .flatMap(server -> server.version().stream())
                .anyMatch(defect::affects);
    }

    /** Whether the node may hold a big key at all. */
    public boolean hasRoomForBigKeys(NodeId node) {
        return of(node).usedBytes() >= BigKeys.MIN_BYTES;
    }

    /** Whether the node may hold keys too big for the usual batch sizes and timeouts. */
    public boolean mayHoldBigKeys(NodeId node) {
        return of(node).usedBytes() >= LARGE_BYTES;
    }

    /** The node's {@code cluster-node-timeout} in milliseconds; {@link Long#MAX_VALUE} if it does not report it. */
    public long nodeTimeoutMillis(NodeId node) {
        return of(node).nodeTimeoutMillis();
    }

    /** Whether the node may hold a key whose MIGRATE takes longer than the node timeout. */
    public boolean mayStall(NodeId node) {
        return of(node).mayHoldKeyThatStalls();
    }

    /** Where the nodes of a plan are, with the ports by which these servers send keys to each other. */
    public NodeRoutes routes(ClusterTopology now, Plan plan, SecretSupplier secrets) {
        return new NodeRoutes(now, plan.nodes(), secrets, ports);
    }

    /** The largest number of databases of any server, at least 1. */
    public int databases() {
        return features.values().stream()
                .mapToInt(ServerFeatures::databases)
                .max()
                .orElse(1);
    }

    /** How many slots a step should have at most. */
    public int slotsPerStep() {
        if (isSmallLab()) {
            return LAB_SLOTS_PER_STEP;
        }
        return usesAtomicMigration() ? SLOTS_PER_TASK : SLOTS_PER_STEP;
    }

    /**
     * How many slots of a move may be open at once: all of a step, because their keys set a limit too. The wanted number holds if it is below the default, or if
     * each SETSLOT waits for replicas.
     */
    public int openSlots(SlotMove move, int wanted, ClusterTopology now) {
        return wanted < RunnerOptions.DEFAULT.openSlots() || waitsForReplicas(move, now)
                ? wanted
                : Math.max(wanted, slotsPerStep());
    }

    /** Whether all servers are Java nodes with so little data that a large wave is soon closed again. */
    private boolean isSmallLab() {
        return !features.isEmpty()
                && features.values().stream()
                        .allMatch(server -> server.usedBytes() < LARGE_BYTES
                                && server.version()
                                        .filter(version -> version.product() == Product.CLUSTERARIUM)
                                        .isPresent());
    }

    /** How many moves run in parallel. A server with CLUSTER MIGRATION takes part in only one at a time. */
    public MoveConcurrency concurrency() {
        boolean allPush =
                features.values().stream().allMatch(one -> one.migrations().contains("MIGRATESLOTS"));
        return !usesAtomicMigration()
                ? (longestRoundTripMicros() >= FAR_MICROS ? BY_MIGRATE_FROM_AFAR : BY_MIGRATE)
                : allPush ? BY_MIGRATESLOTS : MoveConcurrency.DISJOINT;
    }

    private boolean usesAtomicMigration() {
        return method == MoveMethod.ATOMIC
                && features.values().stream().anyMatch(one -> !one.migrations().isEmpty());
    }
}
