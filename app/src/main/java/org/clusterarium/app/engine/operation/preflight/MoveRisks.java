package org.clusterarium.app.engine.operation.preflight;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.survey.AclProbes;
import org.clusterarium.app.engine.operation.BlockingGateway;
import org.clusterarium.app.engine.operation.KeyWeights;
import org.clusterarium.app.engine.operation.KeyWeights.ScanPace;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.app.engine.operation.step.StepContext;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.UserLogins;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;

/** Finds the risks of a plan before it starts, by measuring the keys of the slots that move. Other slots and masters are not queried. Blocks. */
public final class MoveRisks {
    /** Keys measured per second on one node: a few percent of its capacity. */
    private static final long KEYS_PER_SECOND = 10_000;
    /** Maximum keys measured on a node where one key could block it for longer than the node timeout. */
    private static final long MAX_KEYS = 100_000;
    /** The most keys of a node that are measured if a big key only causes a short pause. */
    private static final long MAX_KEYS_IF_NO_STALL = 10_000;
    /** Keys sampled per slot where only the size of the slots matters. */
    private static final long KEYS_PER_SLOT = 3;
    /** For a key that blocks its servers longer than this, the plan proposes atomic migration. */
    private static final long LONG_BLOCK_MILLIS = 1_000;

    /** More big keys than this are not named one by one. */
    private static final int MAX_NAMED = 20;
    /** How much longer a slot takes where masters wait for their replicas, as seen of Valkey 8.1 and 9.1 on two cores. */
    private static final long WAITING_MILLIS = 2;
    /** How much longer a slot takes where masters wait for their replicas and have several databases. */
    private static final long WAITING_MILLIS_OF_MORE_DATABASES = 5;

    private final StepContext context;
    private final Plan plan;
    private final ServerCapabilities capabilities;

    private final List<Risk> risks = new ArrayList<>();

    private MoveRisks(StepContext context) {
        this.context = context;
        this.plan = context.plan();
        this.capabilities = context.capabilities();
    }

    /**
     * Measures the slots that the plan moves, and returns their sizes and the risks.
     *
     * @param context may belong to a read-only connection
     * @param now the cluster as its nodes describe themselves
     * @param progress counts keys; cancels the scan with a {@link CancellationException} when the result is no longer wanted
     * @throws IllegalStateException if a server could not accept the data it would get
     */
    public static MoveContents of(
            OperationContext context, Plan plan, ClusterTopology now, MoveMethod method, SurveyProgress progress) {
        return new MoveRisks(StepContext.ask(context, plan, now, RunnerOptions.DEFAULT.withMethod(method)))
                .find(now, progress);
    }

    /**
     * Refuses keys that would stall their node, for callers that did not show the risks to a person. Scans only nodes that use enough memory to hold such a key.
     *
     * @throws IllegalStateException naming a key that would stop its master for longer than the node timeout
     */
    static void requireNoStall(StepContext context) {
        MoveRisks scan = new MoveRisks(context);
        ServerCapabilities capabilities = context.capabilities();
        ScanPace pace = new ScanPace(Long.MAX_VALUE, SurveyProgress.NONE, 0);
        scan.weigh(
                        scan.slots(move -> scan.usesMigrate(move) && capabilities.mayStall(move.source())),
                        Long.MAX_VALUE,
                        pace)
                .forEach((source, found) -> found.stalling(capabilities.nodeTimeoutMillis(source))
                        .ifPresent(key -> {
                            throw new RefusedException(PlanObstacle.KEY_STALLS, key.facts(source));
                        }));
    }

    /**
     * Refuses moves for which a target has no room, for callers that did not show the risks to a person.
     *
     * @param tightTargets targets that have no room for all that their sources hold
     * @throws IllegalStateException naming a target that has no room for what the slots hold
     */
    static void requireRoom(StepContext context, Set<NodeId> tightTargets) {
        MoveRisks scan = new MoveRisks(context);
        Map<NodeId, SlotSet> slots = scan.slots(move -> tightTargets.contains(move.target()));
        ScanPace pace = new ScanPace(KEYS_PER_SECOND, SurveyProgress.NONE, 0);
        Map<NodeId, KeyWeights.Weights> found = new TreeMap<>();
        slots.forEach(
                (source, moved) -> found.putAll(scan.weigh(Map.of(source, moved), KEYS_PER_SLOT * moved.size(), pace)));
        SlotLoad bytes = load(found.values(), KeyWeights.Weights::bytes);
        for (NodeId target : tightTargets) {
            scan.capabilities.requireRoom(
                    target,
                    scan.plan.moves().stream()
                            .filter(move -> move.target().equals(target))
                            .mapToLong(move -> bytes.sum(move.slots()))
                            .sum());
        }
    }

    /**
     * Counts the keys that move, and finds the risks that need no scan of keys, for callers that skip {@link #of}.
     */
    public static MoveContents withoutScan(
            OperationContext context, Plan plan, ClusterTopology now, MoveMethod method) {
        List<Risk> risks = lockOuts(context.gateway(), plan, now);
        if (plan.moves().isEmpty()) {
            return MoveContents.ofRisks(risks);
        }
        MoveRisks scan = new MoveRisks(StepContext.ask(context, plan, now, RunnerOptions.DEFAULT.withMethod(method)));
        risks.addAll(ofAtomicMigration(plan, scan.capabilities));
        oneWayToNewcomers(plan, scan.capabilities, now).forEach(risks::add);
        scan.replicaWaitRisk(now).ifPresent(risks::add);
        // a share of the source's memory is too rough a guess to refuse a move, so sizes are sampled where they decide
        // that
        long sampled = scan.capabilities.targetsThatMayFill(plan).isEmpty()
                ? 0
                : KEYS_PER_SLOT * plan.movedSlots().size();
        Map<NodeId, KeyWeights.Weights> counted = scan.weigh(scan.slots(move -> true), sampled, ScanPace.UNLIMITED);
        return new MoveContents(figures(counted.values()), risks, false, scan.capabilities.longestRoundTripMicros());
    }

    /** The preview knows the versions of members only. */
    private static Stream<Risk> oneWayToNewcomers(Plan plan, ServerCapabilities capabilities, ClusterTopology now) {
        return plan.moves().stream()
                .filter(move -> now.node(move.target()).isEmpty() && capabilities.isOneWay(move))
                .<Risk>map(move -> new Risk.KeysStay(move.source(), move.target()))
                .distinct();
    }

    /** Names the slots that the servers move themselves, and the known defects of their versions. */
    private static List<Risk> ofAtomicMigration(Plan plan, ServerCapabilities capabilities) {
        List<SlotMove> moves = plan.moves().stream()
                .filter(move -> capabilities.driver(move).isAtomic())
                .toList();
        return moves.isEmpty()
                ? List.of()
                : Stream.concat(
                                Stream.of(new Risk.ByServers(
                                        SlotSet.union(moves.stream().map(SlotMove::slots)))),
                                moves.stream()
                                        .flatMap(move -> capabilities.ends(move).atomicDefects().stream())
                                        .distinct())
                        .toList();
    }

    private MoveContents find(ClusterTopology now, SurveyProgress progress) {
        Preflight.requireSameBus(context);
        risks.addAll(ofAtomicMigration(plan, capabilities));
        plan.moves().stream()
                .filter(move -> !capabilities.ends(move).differingLibraries().isEmpty())
                .map(move -> new Risk.FunctionsDiffer(
                        move.source(),
                        move.target(),
                        String.join(", ", capabilities.ends(move).differingLibraries())))
                .distinct()
                .forEach(risks::add);
        oneWayToNewcomers(plan, capabilities, now).forEach(risks::add);
        replicaWaitRisk(now).ifPresent(risks::add);
        risks.addAll(lockOuts(context.gateway(), plan, now));
        boolean areLoginsKnown = new LoginGuard(context.gateway(), plan, now).examineNewReplicas(risks);

        Map<NodeId, SlotSet> migrated =
                slots(move -> usesMigrate(move) && capabilities.hasRoomForBigKeys(move.source()));
        Map<NodeId, SlotSet> all = slots(move -> true);
        ScanPace pace = new ScanPace(KEYS_PER_SECOND, progress, all.size());
        Map<NodeId, CompletableFuture<KeyWeights.Weights>> asked = new TreeMap<>();
        all.forEach((source, slots) -> {
            long max = !migrated.containsKey(source)
                    ? KEYS_PER_SLOT * slots.size()
                    : capabilities.mayStall(source) ? MAX_KEYS : MAX_KEYS_IF_NO_STALL;
            asked.put(source, weigh(source, slots, max, pace));
        });
        Map<NodeId, KeyWeights.Weights> found = joined(asked);
        if (!progress.isWanted()) {
            throw new CancellationException("The look was called off");
        }
        long seen = 0;
        long total = 0;
        for (Map.Entry<NodeId, SlotSet> one : migrated.entrySet()) {
            KeyWeights.Weights keys = Objects.requireNonNull(found.get(one.getKey()));
            seen += keys.seen();
            total += keys.all();
            addBigKeyRisks(one.getKey(), one.getValue(), keys.heavy());
        }
        if (seen < total) {
            risks.add(new Risk.KeysUnseen(seen, total));
        }
        return new MoveContents(
                all.isEmpty() ? SlotFigures.UNKNOWN : figures(found.values()),
                risks,
                areLoginsKnown,
                capabilities.longestRoundTripMicros());
    }

    /** Finds users that a master would refuse when it gets its first slots. Findings compare only masters that own slots. */
    private static List<Risk> lockOuts(ClusterGateway gateway, Plan plan, ClusterTopology now) {
        List<Risk> found = new ArrayList<>();
        plan.moves().stream()
                .filter(move -> now.slotsOf(move.target()).isEmpty())
                .collect(Collectors.toMap(SlotMove::target, SlotMove::source, (first, later) -> first, TreeMap::new))
                .forEach((target, source) -> {
                    List<String> users = logins(gateway, plan, source).refusedAt(logins(gateway, plan, target));
                    if (!users.isEmpty()) {
                        found.add(new Risk.TargetLacksUsers(target, source, String.join(", ", users)));
                    }
                });
        return found;
    }

    private static UserLogins logins(ClusterGateway gateway, Plan plan, NodeId node) {
        return plan.node(node)
                .map(planned -> new AclProbes(gateway, Time.REAL, planned.address()).logins())
                .orElse(UserLogins.UNKNOWN);
    }

    private static SlotFigures figures(Collection<KeyWeights.Weights> found) {
        boolean isCounted = found.stream().allMatch(KeyWeights.Weights::isTold);
        boolean isWeighed = found.stream().allMatch(one -> one.seen() > 0 || one.all() == 0);
        return new SlotFigures(
                isCounted ? Optional.of(load(found, KeyWeights.Weights::keys)) : Optional.empty(),
                isCounted && isWeighed ? Optional.of(load(found, KeyWeights.Weights::bytes)) : Optional.empty(),
                Optional.empty());
    }

    private static SlotLoad load(
            Collection<KeyWeights.Weights> found, Function<KeyWeights.Weights, Map<Integer, Long>> figure) {
        long[] perSlot = new long[HashSlot.COUNT];
        found.forEach(one ->
                figure.apply(one).forEach((slot, value) -> perSlot[slot] = Math.min(value, SlotLoad.MAX_PER_SLOT)));
        return SlotLoad.of(perSlot);
    }

    /** The extra time for masters that wait for replicas on SETSLOT. A node takes part in one move at a time, so the busiest node sets the time. */
    private Optional<Risk> replicaWaitRisk(ClusterTopology now) {
        Map<NodeId, SlotSet> busy = new TreeMap<>();
        SlotSet all = SlotSet.EMPTY;
        for (SlotMove move : plan.moves()) {
            if (capabilities.waitsForReplicas(move, now)) {
                all = all.plus(move.slots());
                busy.merge(move.source(), move.slots(), SlotSet::plus);
                busy.merge(move.target(), move.slots(), SlotSet::plus);
            }
        }
        long each = capabilities.databases() > 1 ? WAITING_MILLIS_OF_MORE_DATABASES : WAITING_MILLIS;
        int max = busy.values().stream().mapToInt(SlotSet::size).max().orElse(0);
        return max == 0 ? Optional.empty() : Optional.of(new Risk.WaitsForReplicas(all, max * each));
    }

    private boolean usesMigrate(SlotMove move) {
        return !capabilities.driver(move).isAtomic();
    }

    /** The slots of the matching moves, grouped by source. */
    private Map<NodeId, SlotSet> slots(Predicate<SlotMove> which) {
        Map<NodeId, SlotSet> slots = new TreeMap<>();
        plan.moves().stream().filter(which).forEach(move -> slots.merge(move.source(), move.slots(), SlotSet::plus));
        return slots;
    }

    private Map<NodeId, KeyWeights.Weights> weigh(Map<NodeId, SlotSet> bySource, long maxKeys, ScanPace pace) {
        Map<NodeId, CompletableFuture<KeyWeights.Weights>> asked = new TreeMap<>();
        bySource.forEach((source, slots) -> asked.put(source, weigh(source, slots, maxKeys, pace)));
        return joined(asked);
    }

    private CompletableFuture<KeyWeights.Weights> weigh(NodeId source, SlotSet slots, long maxKeys, ScanPace pace) {
        KeyWeights scan = new KeyWeights(BlockingGateway.of(context.gateway()), capabilities.databases(), pace);
        NodeAddress address = context.routes().addressOf(source);
        return CompletableFuture.supplyAsync(() -> scan.at(address, slots, maxKeys), Thread::startVirtualThread);
    }

    private static Map<NodeId, KeyWeights.Weights> joined(Map<NodeId, CompletableFuture<KeyWeights.Weights>> asked) {
        Map<NodeId, KeyWeights.Weights> found = new TreeMap<>();
        asked.forEach((source, answer) -> found.put(source, answer.join()));
        return found;
    }

    private void addBigKeyRisks(NodeId source, SlotSet migrated, List<KeyWeights.BigKey> heavy) {
        long timeout = capabilities.nodeTimeoutMillis(source);
        heavy.stream()
                .filter(one -> migrated.contains(one.place().slot()))
                .sorted(Comparator.comparingLong(KeyWeights.BigKey::bytes).reversed())
                .limit(MAX_NAMED)
                .forEach(one -> risks.add(new Risk.BigKey(
                        source, one.place().slot(), one.name(), one.bytes(), one.millis(), one.millis() >= timeout)));
        boolean atomicHelps = plan.moves().stream()
                .filter(move -> move.source().equals(source) && usesMigrate(move))
                .filter(move -> heavy.stream()
                        .anyMatch(one -> one.millis() > LONG_BLOCK_MILLIS
                                && move.slots().contains(one.place().slot())))
                .anyMatch(move -> capabilities.ends(move).atomicObstacle().isEmpty());
        if (atomicHelps) {
            risks.add(new Risk.AtomicProposed(source));
        }
    }
}
