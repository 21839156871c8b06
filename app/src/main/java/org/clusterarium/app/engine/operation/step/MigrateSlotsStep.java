package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.KeyWeights;
import org.clusterarium.app.engine.operation.KeyWeights.ScanPace;
import org.clusterarium.app.engine.operation.NodeRoutes;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.SlotCommands;
import org.clusterarium.app.engine.operation.SlotKeys;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OwnerEpochs;
import org.clusterarium.model.operation.SlotMigration;
import org.clusterarium.model.operation.SlotMigrationPipeline;
import org.clusterarium.model.operation.SlotMigrationPipeline.MoveOptions;
import org.clusterarium.model.operation.SlotSituation;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/**
 * {@link PlanStep.MoveSlots} by SETSLOT and MIGRATE. It reads the state of the slots at both ends, and checks that the move harms no key. Then it sends the commands
 * that {@link SlotMigration} makes.
 */
final class MigrateSlotsStep implements Step {
    private static final Duration BUS_PAUSE = Duration.ofMillis(50);
    private static final int BUS_POLLS = 200;
    private static final int MAX_LISTED = 4;

    /** Open slots are completed even after an eviction, so few are open at a target that may run out of memory. */
    private static final int OPEN_AT_TIGHT_TARGET = 8;

    /** Maximum keys measured before the first one moves. A big key that is missed costs a few timeouts. */
    private static final long MAX_WEIGHED = 200_000;

    /** To measure a key costs a fifth of moving it. That is too much for a node on which no key can outlast the node timeout. */
    private static final long MAX_WEIGHED_IF_NO_STALL = 2_000;

    private final StepContext context;
    private final SlotMove move;
    private final ServerCapabilities capabilities;
    private final RunnerOptions options;
    private final IntToLongFunction keysInSlot;
    private final Map<Integer, SlotSituation> situations = new HashMap<>();
    private SlotSet markedAtTarget = SlotSet.EMPTY;

    /** @param keysInSlot how many keys a slot has at the source; 0 if that is not known */
    MigrateSlotsStep(StepContext context, SlotMove move, IntToLongFunction keysInSlot) {
        this.keysInSlot = keysInSlot;
        this.context = context;
        this.move = move;
        capabilities = context.capabilities();
        options = context.options();
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(move.source(), "cluster|nodes", "cluster|setslot", "cluster|getkeysinslot", "migrate")
                .allDatabases(move.source());
        rights.at(move.target(), "cluster|nodes", "cluster|setslot", "cluster|countkeysinslot")
                .asMigrateTarget(move.target());
        boolean isOpen = Stream.of(move.source(), move.target())
                .flatMap(end -> context.now().node(end).stream())
                .anyMatch(end -> !end.markedSlots().and(move.slots()).isEmpty());
        if (isOpen && !options.move().replace() && !options.move().ownCopies()) {
            // another process opened the slots and may have left copies: identical ones are sent again
            rights.at(move.source(), "dump").at(move.target(), "asking", "exists", "dump");
        }
        if (options.keepsTarget()) {
            rights.at(move.source(), "del").at(move.target(), "asking", "exists");
        }
    }

    @Override
    public void run(StepIo io) {
        awaitSituations(io);
        if (context.keepsTarget(move)) {
            // mark first: a client that misses a deleted key must be sent to the target
            new DuplicateKeys(io, source(), target()).deleteAtSource(markHalfMoved(io));
        }

        MoveOptions moveOptions = withBigKeys(io);
        requireEmptyTarget(io, moveOptions);
        SlotMigrationPipeline pipeline = pipeline(withOwnCopies(io, moveOptions));
        io.drive(new PipelineDriver(io, move, pipeline));
        if (pipeline.hasUnconfirmedKeys()) {
            io.progress().doubt(MoveObstacle.KEYS_UNCONFIRMED, move.target());
        }
        io.progress().leftOpen = pipeline.leftOpen();
        requireComplete(pipeline);
    }

    /**
     * Marks the half-moved slots again at both ends, after a replica has replaced one of them. Until then clients cannot reach the keys that have moved, and
     * their writes replace them. Moves no key.
     */
    void reopen(StepIo io) {
        awaitSituations(io);
        markHalfMoved(io);
    }

    /** Returns the half-moved slots, or none if an end has refused a mark. */
    private SlotSet markHalfMoved(StepIo io) {
        // the keys that a relay has left are only copies, and clients must not reach them
        SlotSet open = options.relayed().contains(move.source())
                ? slots(SlotSituation.OPEN)
                : slots(SlotSituation.OPEN).plus(slots(SlotSituation.COPYING));
        boolean isMarked = mark(io, move.target(), open, "IMPORTING", move.source())
                && mark(io, move.source(), open, "MIGRATING", move.target());
        return isMarked ? open : SlotSet.EMPTY;
    }

    private static boolean mark(StepIo io, NodeId node, SlotSet slots, String state, NodeId peer) {
        return io.ask(node, SlotCommands.setSlots(slots, state, peer.value())).stream()
                .allMatch(NodeReply::isOk);
    }

    private void awaitSituations(StepIo io) {
        for (int polls = 1; !readSituations(io); polls++) {
            if (polls == BUS_POLLS) {
                throw new RefusedException(MoveObstacle.BUS_IS_DEAF, move.target(), move.source());
            }
            io.sleep(BUS_PAUSE);
        }
    }

    /** Reads the state of the slots at both ends. Returns false while the target does not know the source's epoch yet. */
    private boolean readSituations(StepIo io) {
        List<NodeReply> views = io.askEach(List.of(source(), target()), ServerQuery.VIEW);
        ClusterTopology fromSource = topology(views.get(0), move.source());
        ClusterTopology fromTarget = topology(views.get(1), move.target());
        ClusterNode source = StepIo.ownEntry(fromSource, move.source());
        ClusterNode target = StepIo.ownEntry(fromTarget, move.target());
        // A source that is a replica now has failed over if the slots are not with the target.
        // Otherwise it has given away its last slot, and follows the new owner.
        boolean isReplaced = !source.isMaster()
                && !move.slots()
                        .and(fromTarget.assignedSlots().minus(target.slots()))
                        .isEmpty();
        if (!target.isMaster() || isReplaced) {
            throw new RefusedException(StepObstacle.NO_MASTER_ANY_MORE, target.isMaster() ? source.id() : target.id());
        } else if (source.isMaster() && !OwnerEpochs.canWin(source, target, fromTarget)) {
            return false;
        }
        move.slots().stream()
                .forEach(slot -> situations.put(
                        slot, SlotSituation.of(slot, source, target, thirdOwner(slot, fromSource, fromTarget))));
        markedAtTarget = target.markedSlots();
        io.ask(move.target(), ownerCorrections(target, fromTarget, fromSource));
        return true;
    }

    private NodeAddress source() {
        return context.addressOf(move.source());
    }

    private NodeAddress target() {
        return context.addressOf(move.target());
    }

    private static ClusterTopology topology(NodeReply reply, NodeId node) {
        ReasonCode otherwise = reply.answered() ? StepObstacle.HIDES_ITS_VIEW : StepObstacle.GIVES_NO_ANSWER;
        return reply.text()
                .map(ClusterNodesParser::parse)
                .orElseThrow(() -> new RefusedException(otherwise, node, Reason.fromReply(reply)));
    }

    private Optional<NodeId> thirdOwner(int slot, ClusterTopology fromSource, ClusterTopology fromTarget) {
        for (ClusterTopology view : List.of(fromSource, fromTarget)) {
            for (ClusterNode node : view.nodes()) {
                if (node.slots().contains(slot)
                        && !node.id().equals(move.source())
                        && !node.id().equals(move.target())) {
                    return Optional.of(node.id());
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Commands that tell the target who owns the slots it imports; it ignores gossip about them ({@code cluster.c}, clusterUpdateSlotsConfigWith).
     * After a failover of the source it would consider them unowned, and serve no slot at all.
     */
    static List<NodeCommand> ownerCorrections(
            ClusterNode target, ClusterTopology fromTarget, ClusterTopology fromSource) {
        SlotSet importing = SlotSet.ofSlots(target.openSlots().stream()
                .filter(open -> open.direction() == OpenSlot.Direction.IMPORTING)
                .map(OpenSlot::slot)
                .toList());
        List<NodeCommand> commands = new ArrayList<>();
        for (ClusterNode owner : fromSource.masters()) {
            SlotSet unknown = owner.slots()
                    .and(importing)
                    .minus(fromTarget.slotsOf(owner.id()))
                    .minus(target.slots());
            if (!unknown.isEmpty() && !owner.id().equals(target.id())) {
                commands.addAll(
                        SlotCommands.setSlots(unknown, "NODE", owner.id().value()));
            }
        }
        return commands;
    }

    /** How many slots may be open at a time.  */
    private int openSlots() {
        boolean isTight = capabilities.evicts(move.target())
                && !options.accepted().contains(Harm.EVICT)
                && capabilities.targetsThatMayFill(context.plan()).contains(move.target());
        int wanted = isTight ? Math.min(OPEN_AT_TIGHT_TARGET, options.openSlots()) : options.openSlots();
        return capabilities.openSlots(move, wanted, context.now());
    }

    /** The move options, with the big keys of these slots. They are measured while the previous step's keys are still moving. */
    private MoveOptions withBigKeys(StepIo io) {
        MoveOptions moveOptions = options.move()
                .withDatabases(capabilities.databases())
                .withRelayCopies(options.relayed().contains(move.source()));
        if (!capabilities.mayHoldBigKeys(move.source())) {
            return moveOptions;
        }
        KeyWeights.Weights weights = new KeyWeights(
                        io.blocking(context.gateway()), moveOptions.databases(), ScanPace.UNLIMITED)
                .at(
                        source(),
                        move.slots(),
                        capabilities.mayStall(move.source()) ? MAX_WEIGHED : MAX_WEIGHED_IF_NO_STALL);
        weights.stalling(capabilities.nodeTimeoutMillis(move.source()))
                .filter(key -> !options.accepted().contains(Harm.BIG_KEYS))
                .ifPresent(key -> {
                    throw new RefusedException(PlanObstacle.KEY_STALLS, key.facts(move.source()));
                });
        return moveOptions.withBigKeys(weights.bigKeys());
    }

    /**
     * Refuses if the target has keys in slots that were not opened yet. MIGRATE would fail on some (BUSYKEY), and the others would become visible with the slot.
     * Keys that appear there later can only come from the move. If the target does not report counts, MIGRATE will reveal clashes.
     */
    private void requireEmptyTarget(StepIo io, MoveOptions moveOptions) {
        Map<Integer, Long> found =
                counter(io).at(target(), moveOptions.replace() ? SlotSet.EMPTY : slots(SlotSituation.FRESH));
        if (!found.isEmpty()) {
            throw new RefusedException(
                    StepObstacle.KEYS_IN_THE_WAY,
                    target().hostAndPort(),
                    found.values().stream().mapToLong(Long::longValue).sum(),
                    SlotSet.ofSlots(found.keySet()).toString(),
                    Reason.oneIs(counter(io)
                            .anyKey(target(), found.keySet().iterator().next())));
        }
    }

    /** Copies that another process has left in open slots are overwritten only if they are the same. */
    private MoveOptions withOwnCopies(StepIo io, MoveOptions moveOptions) {
        SlotSet open = slots(SlotSituation.OPEN).plus(slots(SlotSituation.COPYING));
        if (moveOptions.replace() || moveOptions.ownCopies() || open.isEmpty()) {
            return moveOptions;
        }
        // a replica that has replaced the target has its keys, but shows them only in slots that it imports
        mark(io, move.target(), open.minus(markedAtTarget), "IMPORTING", move.source());
        return moveOptions.withOwnCopies(new DuplicateKeys(io, source(), target()).areSameIn(open));
    }

    private SlotSet slots(SlotSituation situation) {
        return SlotSet.ofSlots(move.slots().stream()
                .filter(slot -> situations.get(slot) == situation)
                .boxed()
                .toList());
    }

    private SlotMigrationPipeline pipeline(MoveOptions moveOptions) {
        NodeRoutes routes = context.routes();
        SlotMigration.Nodes nodes = new SlotMigration.Nodes(
                move.source(),
                move.target(),
                routes.otherMasters(move.source(), move.target()),
                routes.migrateTo(move.target(), source()),
                capabilities.anyHas(KnownDefect.STALE_UNCLAIMED_MARK));
        return new SlotMigrationPipeline(
                move.slots(),
                nodes,
                slot -> situations.getOrDefault(slot, SlotSituation.ELSEWHERE),
                moveOptions,
                new SlotMigrationPipeline.Window(openSlots(), keysInSlot));
    }

    private static void requireComplete(SlotMigrationPipeline ended) {
        Map<Integer, Reason> failures = ended.failures();
        if (ended.isComplete()) {
            return;
        }
        throw failures.isEmpty()
                ? new StepIo.Stopped()
                : new RefusedException(
                        MoveObstacle.SLOTS_FAILED,
                        firstRanges(SlotSet.ofSlots(failures.keySet())),
                        firstReasons(failures.values()),
                        ended.slotsWithCopies());
    }

    /** Each slot names another foreign key, and one example is enough. */
    private static List<Reason> firstReasons(Collection<Reason> all) {
        Predicate<Reason> isForeignKey = reason -> reason.what() == MoveObstacle.FOREIGN_KEY;
        return Stream.concat(
                        all.stream().filter(isForeignKey).limit(1),
                        all.stream().filter(isForeignKey.negate()).distinct())
                .limit(MAX_LISTED)
                .toList();
    }

    /** A server that stops answering fails hundreds of ranges, whose list would hide the reason. */
    private static String firstRanges(SlotSet slots) {
        List<SlotRange> ranges = slots.ranges();
        return ranges.size() <= MAX_LISTED ? slots.toString() : SlotSet.ofRanges(ranges.subList(0, MAX_LISTED)) + " …";
    }

    private SlotKeys counter(StepIo io) {
        return new SlotKeys(io.blocking(context.gateway()), capabilities.databases());
    }
}
