package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.clusterarium.app.operation.OperationContext.StepTime;
import org.clusterarium.app.operation.verify.FormatProbe;
import org.clusterarium.app.operation.verify.MoveCheck;
import org.clusterarium.app.operation.verify.ServerReader;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * {@link PlanStep.MoveSlots} with its proof. The first move from one master to another tries a test key, and then moves a few keys alone. Only if they arrive do the
 * others follow. A thread of its own does the checks; the slots move in the thread of the runner.
 */
final class VerifiedMoveStep extends NodeStep {
    private final SlotMove move;
    private final ServerReader reader;
    private final List<Verification> results = new ArrayList<>();
    private final List<MoveCheck> checks = new ArrayList<>();
    private final List<Step> parts = new ArrayList<>();
    /** Completes when the last part has ended. */
    private CompletableFuture<Step> partEnded = new CompletableFuture<>();

    /** What the moves from one master to another have in common. */
    static final class Route {
        private final Semaphore firstMove = new Semaphore(1);
        private volatile boolean isProven;
        private volatile boolean hasFailed;
    }

    VerifiedMoveStep(StepContext context, PlanStep.MoveSlots step) {
        super(context);
        move = step.move();
        // the checks wait in a thread of their own
        reader = new ServerReader(context.gateway(), context.routes(), StepTime.REAL);
    }

    private Step part(SlotSet slots) {
        PlanStep.MoveSlots step = new PlanStep.MoveSlots(new SlotMove(move.source(), move.target(), slots));
        return isAtomic() ? new AtomicSlotMigrationStep(context(), step) : new MigrateSlotsStep(context(), step);
    }

    private boolean isAtomic() {
        return context().capabilities().driver(move).isAtomic();
    }

    @Override
    public void needs(RequiredRights rights) {
        part(move.slots()).needs(rights);
        rights.at(move.source(), "info", "cluster|countkeysinslot", "cluster|getkeysinslot", "type", "pttl")
                .allDatabases(move.source())
                .at(move.target(), "info", "cluster|countkeysinslot", "type")
                .allDatabases(move.target())
                .atEach(replicas(), "info");
    }

    @Override
    public void begin() {
        Route route = context().route(move);
        Thread.ofVirtual().name("move-check").start(() -> {
            Runnable end;
            try {
                end = run(route) ? this::complete : this::endUnfinished;
            } catch (RuntimeException e) {
                route.hasFailed = true;
                end = () -> fail(Reason.of(e));
            }
            context().inbox().execute(end);
        });
    }

    private void endUnfinished() {
        stop();
        stopsHere();
    }

    /**
     * @return false if it has stopped at a safe point, or if the first move between these masters has failed
     * @throws RefusedException if the move or one of its checks has failed
     */
    private boolean run(Route route) {
        SlotSet rest = move.slots();
        route.firstMove.acquireUninterruptibly();
        try {
            if (route.hasFailed) {
                return false;
            }
            MoveCheck all = route.isProven ? null : check(rest);
            if (all != null && all.mayHaveKeys()) {
                route.hasFailed = true;
                probe();
                SlotSet first = all.firstPart();
                if (!moveAndCheck(first)) {
                    return false;
                }
                rest = rest.minus(first);
                route.hasFailed = false;
                route.isProven = true;
            }
        } finally {
            route.firstMove.release();
        }
        return rest.isEmpty() || moveAndCheck(rest);
    }

    private MoveCheck check(SlotSet slots) {
        return new MoveCheck(
                reader,
                new SlotMove(move.source(), move.target(), slots),
                context().capabilities().databases());
    }

    private void probe() {
        Optional<Reason> refusal = context()
                .capabilities()
                .format(move.source())
                .known()
                .flatMap(format -> new FormatProbe(reader, move)
                        .refusal(
                                format.written(),
                                isAtomic() ? "RESTORE" : "RESTORE-ASKING",
                                replicas(),
                                context().behind));
        if (refusal.isPresent()) {
            throw new RefusedException(refusal.get().text(), refusal.get());
        }
    }

    private List<NodeId> replicas() {
        return context().replicasOf(move.target());
    }

    private boolean moveAndCheck(SlotSet slots) {
        MoveCheck check = check(slots);
        check.begin(replicas(), context().behind);
        note(evictions(check), Optional.empty());
        CompletableFuture<Step> ended = new CompletableFuture<>();
        context().inbox().execute(() -> start(part(slots), ended));
        Step part = ended.join();
        List<Verification> found = check.after(part.isComplete());
        context().inbox().execute(() -> checks.add(check));
        List<Verification> evicted = evictions(check);
        // an eviction explains missing keys and a full memory, so it is named first
        note(
                Stream.concat(evicted.stream(), found.stream()).toList(),
                Verification.firstFailure(evicted).or(part::failure));
        return part.isComplete();
    }

    /** A user who has seen the preview knows that a full cache evicts keys. The move then goes on, but its result is not verified. */
    private List<Verification> evictions(MoveCheck check) {
        if (!check.mayHaveKeys()) {
            return List.of();
        }
        boolean isExpected = context().options().accepted().contains(PlanObstacle.TARGET_EVICTS)
                && context().capabilities().isNearlyFull(move.target());
        return context().targets.evictions(move.target()).stream()
                .map(loss -> isExpected ? new Verification(Verification.Outcome.UNVERIFIED, loss.what()) : loss)
                .toList();
    }

    /** @throws RefusedException if a failure is known, or a check has failed */
    private void note(List<Verification> found, Optional<Reason> known) {
        context().inbox().execute(() -> results.addAll(found));
        Optional<Reason> failure = known.or(() -> Verification.firstFailure(found));
        if (failure.isPresent()) {
            throw new RefusedException(failure.get().text(), failure.get());
        }
    }

    private void start(Step part, CompletableFuture<Step> ended) {
        if (isStopping()) {
            ended.complete(part);
            return;
        }
        parts.add(part);
        partEnded = ended;
        part.begin();
    }

    private Optional<Step> running() {
        return parts.isEmpty() || partEnded.isDone() ? Optional.empty() : Optional.of(parts.getLast());
    }

    @Override
    public void send() {
        running().ifPresent(part -> {
            part.send();
            if (part.isFinished()) {
                partEnded.complete(part);
            }
        });
    }

    @Override
    public void stop() {
        super.stop();
        running().ifPresent(Step::stop);
    }

    @Override
    public List<Verification> verifications() {
        return results;
    }

    @Override
    public List<MoveCheck> openChecks() {
        return checks.stream().filter(MoveCheck::isWorthRepeating).toList();
    }

    @Override
    public int doneSlots() {
        return parts.stream().mapToInt(Step::doneSlots).sum();
    }

    @Override
    public long movedKeys() {
        return parts.stream().mapToLong(Step::movedKeys).sum();
    }

    @Override
    public double travelling() {
        return running().map(Step::travelling).orElse(0.0);
    }

    @Override
    public Optional<Reason> awaited() {
        return running().flatMap(Step::awaited);
    }
}
