package org.clusterarium.app.engine.operation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.survey.MasterProbes;
import org.clusterarium.app.engine.operation.ServerFeatures.Trait;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.NodeId;

/** The source and target of a move, and what the known defects of their versions mean for it. */
public final class MoveEnds {
    /** The defects of atomic migration. A plan names all that its servers have, and is refused if they show the condition of one. */
    private static final List<Defect> DEFECTS = List.of(
            new Defect(KnownDefect.MSETEX_LOST, AtomicObstacle.DEFECT_MSETEX, MoveEnds::msetex),
            new Defect(KnownDefect.MSETEX_NOT_REDIRECTED, AtomicObstacle.DEFECT_MSETEX, MoveEnds::msetex),
            new Defect(KnownDefect.REFUSED_KEYS_LOST, AtomicObstacle.DEFECT_REFUSED_KEYS, MoveEnds::minReplicas),
            new Defect(KnownDefect.DATABASES_MIXED, AtomicObstacle.DEFECT_DATABASES, MoveEnds::severalDatabases),
            new Defect(KnownDefect.TRANSACTIONS_TORN, AtomicObstacle.DEFECT_TRANSACTIONS, MoveEnds::scripts),
            new Defect(KnownDefect.FUNCTIONS_REPLACED, AtomicObstacle.DEFECT_FUNCTIONS, MoveEnds::otherLibraries),
            new Defect(KnownDefect.TARGET_EMPTIED, AtomicObstacle.DEFECT_TARGET_EMPTIED, MoveEnds::tightCache),
            new Defect(KnownDefect.HANDOVER_AFTER_PAUSE, AtomicObstacle.DEFECT_LATE_HANDOVER),
            new Defect(KnownDefect.PENDING_FORGOTTEN_BY_REDIS, AtomicObstacle.DEFECT_PENDING_OF_LARGE_STREAM),
            new Defect(KnownDefect.PENDING_FORGOTTEN_BY_VALKEY, AtomicObstacle.DEFECT_PENDING),
            new Defect(KnownDefect.IDEMPOTENCY_FORGOTTEN, AtomicObstacle.DEFECT_IDEMPOTENCY),
            new Defect(KnownDefect.REPLACED_TARGET_WAKES_ON_REDIS, AtomicObstacle.DEFECT_TARGET_WAKES),
            new Defect(KnownDefect.REPLACED_TARGET_WAKES_ON_VALKEY, AtomicObstacle.DEFECT_TARGET_WAKES),
            new Defect(KnownDefect.FAILED_IMPORT_COMPLETES, AtomicObstacle.DEFECT_FAILED_IMPORT),
            // TransferChecks refuses a target that cannot save, with both methods
            new Defect(KnownDefect.DISK_ERROR_CRASHES, AtomicObstacle.DEFECT_DISK_ERROR),
            new Defect(KnownDefect.THIRD_NODE_GETS_SLOT, AtomicObstacle.DEFECT_THIRD_NODE),
            new Defect(KnownDefect.FLUSHED_KEYS_RETURN, AtomicObstacle.DEFECT_FLUSHSLOT));

    private final End source;
    private final End target;

    /** @param condition what the servers show that would set the defect off */
    private record Defect(KnownDefect known, AtomicObstacle effect, Function<MoveEnds, Optional<Reason>> condition) {
        /** A defect whose condition no server shows in advance. */
        Defect(KnownDefect known, AtomicObstacle effect) {
            this(known, effect, ends -> Optional.empty());
        }
    }

    private record End(NodeId id, ServerFeatures features) {
        boolean has(Trait trait) {
            return features.traits().contains(trait);
        }
    }

    MoveEnds(SlotMove move, ServerFeatures ofSource, ServerFeatures ofTarget) {
        source = new End(move.source(), ofSource);
        target = new End(move.target(), ofTarget);
    }

    /** Asks whether both ends of each move of a plan have the same atomic migration. Blocks. */
    public static boolean haveAtomicMigration(ClusterGateway gateway, Plan plan) {
        List<PlannedNode> ends = plan.moves().stream()
                .flatMap(move -> Stream.of(move.source(), move.target()))
                .distinct()
                .flatMap(node -> plan.node(node).stream())
                .toList();
        List<NodeReply> replies =
                ServerQuery.askEach(gateway, ends.stream().map(PlannedNode::address), MasterProbes.SLOT_MOVE_QUESTION);
        Map<NodeId, Set<String>> commands = new HashMap<>();
        for (int i = 0; i < ends.size(); i++) {
            commands.put(ends.get(i).id(), MasterProbes.slotMoveCommands(replies.get(i)));
        }
        return plan.moves().stream()
                .map(move -> MoveDriver.choose(
                        commands.getOrDefault(move.source(), Set.of()), commands.getOrDefault(move.target(), Set.of())))
                .allMatch(MoveDriver::isAtomic);
    }

    /** The atomic migration that both have; {@link MoveDriver#SETSLOT} if there is none. */
    public MoveDriver atomicDriver() {
        return MoveDriver.choose(source.features.migrations(), target.features.migrations());
    }

    /** The defects of atomic migration in the versions of both ends. */
    public List<Risk> atomicDefects() {
        return DEFECTS.stream()
                .flatMap(defect -> versionsWith(defect.known)
                        .<Risk>map(version -> new Risk.AtomicDefect(
                                version.toString(),
                                Reason.of(defect.effect),
                                defect.known
                                        .fixFor(version)
                                        .map(ReportedVersion::toString)
                                        .orElse(""))))
                .distinct()
                .toList();
    }

    /** Why atomic migration is refused, by what both ends have reported; empty if it is not. */
    public Optional<Reason> atomicObstacle() {
        if (!atomicDriver().isAtomic()) {
            return Optional.of(Reason.of(AtomicObstacle.NO_ATOMIC_MIGRATION, source.id, target.id));
        } else if (target.has(Trait.LACKS_COPY_COMMAND)) {
            return Optional.of(Reason.of(AtomicObstacle.LACKS_IMPORT_COMMAND, target.id));
        }
        return DEFECTS.stream()
                .flatMap(defect -> versionsWith(defect.known)
                        .flatMap(version -> defect.condition.apply(this).stream()
                                .map(seen -> Reason.of(
                                        AtomicObstacle.DEFECT_APPLIES,
                                        seen,
                                        version.toString(),
                                        Reason.of(defect.effect)))))
                .findFirst();
    }

    /** Why the slots can move by neither method; empty if they can. */
    Optional<Reason> obstacleToAnyMove() {
        KnownDefect defect = KnownDefect.MSETEX_NOT_REDIRECTED;
        return Stream.of(source, target)
                .filter(end -> end.has(Trait.RUNS_MSETEX))
                .flatMap(end -> end.features.version().filter(defect::affects).stream()
                        .map(version -> Reason.of(
                                AtomicObstacle.MSETEX_BREAKS_MOVES,
                                end.id,
                                version.toString(),
                                defect.fixFor(version).orElseThrow().toString())))
                .findFirst();
    }

    /** The ends whose version has a defect. */
    public List<NodeId> with(KnownDefect defect) {
        return Stream.of(source, target)
                .filter(end -> end.features.has(defect))
                .map(End::id)
                .toList();
    }

    /** The function libraries that both have, with different code. */
    public List<String> differingLibraries() {
        Map<String, String> ofSource = source.features.functions();
        return target.features.functions().entrySet().stream()
                .filter(library ->
                        !library.getValue().equals(ofSource.getOrDefault(library.getKey(), library.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Stream<ReportedVersion> versionsWith(KnownDefect defect) {
        return Stream.of(source, target)
                .flatMap(end -> end.features.version().stream())
                .filter(defect::affects);
    }

    private Optional<Reason> msetex() {
        return eitherEnd(end -> end.has(Trait.RUNS_MSETEX), AtomicObstacle.HAS_RUN_MSETEX);
    }

    private Optional<Reason> severalDatabases() {
        return eitherEnd(end -> end.features.databases() > 1, AtomicObstacle.HAS_SEVERAL_DATABASES);
    }

    private Optional<Reason> scripts() {
        return eitherEnd(
                end -> end.has(Trait.RUNS_SCRIPTS_AND_TRANSACTIONS), AtomicObstacle.HAS_RUN_SCRIPTS_AND_TRANSACTIONS);
    }

    /** TransferChecks refuses a target that refuses writes already, with both methods. */
    private Optional<Reason> minReplicas() {
        return target.has(Trait.NEEDS_REPLICAS)
                ? Optional.of(Reason.of(AtomicObstacle.HAS_MIN_REPLICAS, target.id))
                : Optional.empty();
    }

    private Optional<Reason> otherLibraries() {
        return Optional.of(differingLibraries())
                .filter(names -> !names.isEmpty())
                .map(names -> Reason.of(AtomicObstacle.HAS_OTHER_LIBRARIES, target.id, String.join(", ", names)));
    }

    private Optional<Reason> tightCache() {
        return target.features.evicts() && source.features.usedBytes() > target.features.roomBytes()
                ? Optional.of(Reason.of(AtomicObstacle.EVICTS_AND_MAY_FILL, target.id))
                : Optional.empty();
    }

    private Optional<Reason> eitherEnd(Predicate<End> shows, AtomicObstacle words) {
        return Stream.of(source, target).filter(shows).findFirst().map(end -> Reason.of(words, end.id));
    }
}
