package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import org.clusterarium.app.engine.operation.verify.FormatProbe;
import org.clusterarium.app.engine.operation.verify.MoveCheck;
import org.clusterarium.app.engine.operation.verify.ServerReader;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * {@link PlanStep.MoveSlots} with verification. The first move between two masters restores a test key, then moves only a few keys.
 * The other keys follow only if these arrive. The checks block, so they run in the background.
 */
final class VerifiedMoveStep implements Step {
    private final StepContext context;
    private final SlotMove move;
    private final ServerReader reader;
    private final List<Verification> results = new ArrayList<>();

    /** The state shared by all moves from one master to another. */
    static final class Route {
        /** Completes when the moves that began earlier have proven the route, or have given up. */
        private CompletableFuture<Void> turn = CompletableFuture.completedFuture(null);

        private boolean isProven;
        private boolean hasFailed;
    }

    VerifiedMoveStep(StepContext context, PlanStep.MoveSlots step) {
        this.context = context;
        move = step.move();
        reader = new ServerReader(context.gateway(), context.routes(), Time.REAL);
    }

    private Step part(SlotSet slots, IntToLongFunction keysInSlot) {
        SlotMove part = new SlotMove(move.source(), move.target(), slots);
        return isAtomic()
                ? new AtomicSlotMigrationStep(context, part)
                : new MigrateSlotsStep(context, part, keysInSlot);
    }

    private boolean isAtomic() {
        return context.capabilities().driver(move).isAtomic();
    }

    @Override
    public void needs(RequiredRights rights) {
        part(move.slots(), slot -> 0).needs(rights);
        rights.at(move.source(), "info", "cluster|countkeysinslot", "cluster|getkeysinslot", "type", "pttl")
                .allDatabases(move.source())
                .at(move.target(), "info", "cluster|countkeysinslot", "type")
                .allDatabases(move.target())
                .atEach(replicas(), "info");
    }

    @Override
    public void run(StepIo io) {
        Route route = context.route(move);
        io.progress().verifications = results;
        try {
            moveAtPace(io, move.slots().minus(proveRoute(io, route)));
        } catch (IllegalStateException | MalformedReplyException failed) {
            route.hasFailed = true;
            throw failed;
        }
    }

    /** Moves the first keys of a route alone, while the other moves of the route wait. Returns the slots that it has moved. */
    private SlotSet proveRoute(StepIo io, Route route) {
        CompletableFuture<Void> earlier = route.turn;
        CompletableFuture<Void> own = new CompletableFuture<>();
        route.turn = own;
        try {
            io.await(earlier);
            if (route.hasFailed) {
                throw new StepIo.Stopped();
            }
            Optional<MoveCheck> withKeys = route.isProven
                    ? Optional.empty()
                    : io.inBackground(() -> Optional.of(newCheck(move.slots())).filter(MoveCheck::mayHaveKeys));
            if (withKeys.isEmpty()) {
                return SlotSet.EMPTY;
            }
            // assume failure until the first keys arrive, so that the waiting moves also end if this one is stopped
            route.hasFailed = true;
            throwIfFailed(io.inBackground(this::probeWithTestKey));
            SlotSet first = io.inBackground(withKeys.get()::firstPart);
            moveAtPace(io, first);
            route.hasFailed = false;
            route.isProven = true;
            return first;
        } finally {
            own.complete(null);
        }
    }

    private MoveCheck newCheck(SlotSet slots) {
        return new MoveCheck(
                reader,
                new SlotMove(move.source(), move.target(), slots),
                context.capabilities().databases(),
                context.options().accepted().contains(Harm.EVICT));
    }

    /** Returns why the target does not accept a test key; empty if it does. Blocks. */
    private Optional<Reason> probeWithTestKey() {
        return context.capabilities()
                .format(move.source())
                .known()
                .flatMap(format -> new FormatProbe(reader, move)
                        .refusal(
                                format.written(),
                                isAtomic() ? "RESTORE" : "RESTORE-ASKING",
                                replicas(),
                                context.behind));
    }

    private List<NodeId> replicas() {
        return context.replicasOf(move.target());
    }

    /** Cuts each part only when its turn has come, because the user may choose another pace meanwhile. */
    private void moveAtPace(StepIo io, SlotSet slots) {
        SlotSet left = slots;
        while (!left.isEmpty()) {
            long now = context.time().nanoTime();
            long waitNanos = context.throttle().slotWaitNanos(now);
            if (waitNanos > 0) {
                io.sleep(Duration.ofNanos(waitNanos));
            } else {
                SlotSet part = context.throttle().takeSlots(left, now);
                new DefectWatch(io, new SlotMove(move.source(), move.target(), part))
                        .around(() -> moveAndCheck(io, part));
                left = left.minus(part);
            }
        }
    }

    /** Moves the slots and verifies their keys, even if the move has stopped or failed. */
    private void moveAndCheck(StepIo io, SlotSet slots) {
        MoveCheck check = io.inBackground(() -> {
            MoveCheck begun = newCheck(slots);
            begun.begin(replicas(), context.behind);
            return begun;
        });
        throwIfFailed(Verification.firstFailure(addResults(evictions(io, check))));
        Optional<RuntimeException> unfinished = move(io, slots, check);
        List<Verification> found = io.inBackground(() -> check.after(unfinished.isEmpty()));
        io.progress().checks.add(check);
        List<Verification> evicted = addResults(evictions(io, check));
        addResults(found);
        if (unfinished.isEmpty() && found.stream().anyMatch(one -> one.outcome() != Verification.Outcome.PASSED)) {
            requireUndividedShard(io, slots);
        }
        // an eviction explains missing keys and a full memory, so it is named first
        throwIfFailed(Verification.firstFailure(evicted)
                .or(() -> unfinished
                        .filter(end -> !(end instanceof StepIo.Stopped))
                        .map(Reason::of))
                .or(() -> Verification.firstFailure(found)));
        if (unfinished.isPresent()) {
            throw unfinished.get();
        }
        awaitReplicas(io, check, found);
    }

    /** Lets lagging replicas catch up before more keys move, and then repeats the check. */
    private void awaitReplicas(StepIo io, MoveCheck check, List<Verification> found) {
        if (found.stream().anyMatch(result -> result.what().what() == CheckResult.CHECK_REPLICA_BEHIND)
                && context.laggingReplicas(move.target()).await(io)) {
            addResults(io.inBackground(() -> check.repeat(move.target(), replicas(), context.behind)));
        }
    }

    /** A replaced target that wakes up can still take slots. Its shard then has two masters. */
    private void requireUndividedShard(StepIo io, SlotSet slots) {
        if (!replicas().isEmpty()
                && io.views(List.of(context.addressOf(move.source()))).stream()
                        .map(NodeView::topology)
                        .anyMatch(view -> context.isReplaced(move.target(), view)
                                && view.isUsable(move.target())
                                && !view.slotsOf(move.target()).and(slots).isEmpty())) {
            throw new RefusedException(AtomicObstacle.IMPORT_WOKE, move.target());
        }
    }

    /** Returns the stop or the failure by which the move has ended early. */
    private Optional<RuntimeException> move(StepIo io, SlotSet slots, MoveCheck check) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        context.arrivals(move.target()).add(ended);
        try {
            io.checkStop();
            part(slots, check::keysIn).run(io);
            return Optional.empty();
        } catch (StepIo.Stopped | IllegalStateException | MalformedReplyException end) {
            return Optional.of(end);
        } finally {
            io.progress().travelling = 0;
            io.clearWaitReason();
            context.arrivals(move.target()).remove(ended);
            ended.complete(null);
        }
    }

    /** Evictions that end the operation are counted again after the other moves to the target have closed their slots. */
    private List<Verification> evictions(StepIo io, MoveCheck check) {
        Supplier<List<Verification>> count = () -> context.evictions(move.target());
        List<Verification> first = check.mayHaveKeys() ? io.inBackground(count) : List.of();
        if (Verification.firstFailure(first).isEmpty()) {
            return first;
        }
        io.awaitAll(List.copyOf(context.arrivals(move.target())));
        List<Verification> last = io.inBackground(count);
        return last.isEmpty() ? first : last;
    }

    private List<Verification> addResults(List<Verification> found) {
        results.addAll(found);
        return found;
    }

    private static void throwIfFailed(Optional<Reason> failure) {
        if (failure.isPresent()) {
            throw new RefusedException(failure.get());
        }
    }
}
