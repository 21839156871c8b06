package org.clusterarium.screenshots.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyOrigin;
import org.clusterarium.model.keyspace.ReadingProgress;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.operation.UnfinishedOperation;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.RestorePlanner.RestoreFacts;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.workload.ProbeKeys;

/**
 * Operations on a virtual lab, frozen for screenshots. A started operation is at once shown partway, with its first moves done and the next ones running. Runs on
 * the caller's thread; no other thread may run the lab meanwhile.
 */
final class FrozenOperations implements Operations, Inspection {
    /** The percentage of the moves that are carried out. */
    private static final int DONE_PERCENT = 40;
    /** The number of moves that are shown as running in parallel. */
    private static final int LANES = 2;

    private final VirtualLab lab;
    private Optional<OperationProgress> current = Optional.empty();

    FrozenOperations(VirtualLab lab) {
        this.lab = lab;
    }

    @Override
    public Inspection inspection() {
        return this;
    }

    @Override
    public CompletionStage<ClusterSurvey> survey(Set<Measure> measures) {
        if (lab.observations().isEmpty()) {
            return CompletableFuture.failedStage(new IllegalStateException("No server answers."));
        }
        return CompletableFuture.completedFuture(
                FrozenSurvey.at(lab, measures).with(lab.latest().sentinels()));
    }

    @Override
    public CompletionStage<Boolean> canMoveAtomically(Plan plan) {
        return CompletableFuture.completedFuture(false);
    }

    @Override
    public CompletionStage<MoveContents> contents(Plan plan, MoveMethod method, SurveyProgress progress) {
        return CompletableFuture.completedFuture(new MoveContents(
                FrozenSurvey.at(lab, Set.of(Measure.KEYS, Measure.BYTES))
                        .picture()
                        .figures(),
                List.of(),
                false,
                0));
    }

    @Override
    public <T> CompletionStage<T> investigate(Function<Investigator, T> questions) {
        return CompletableFuture.failedStage(new IllegalStateException("Simulated nodes keep no such figures."));
    }

    @Override
    public CompletionStage<KeyInventory> keySpace(KeyOrigin origin, ReadingProgress progress) {
        return CompletableFuture.failedStage(new IllegalStateException("Simulated nodes do not send their data."));
    }

    @Override
    public CompletionStage<Plan> configure(String option, String value, Set<String> nodes) {
        return CompletableFuture.failedStage(new IllegalStateException("Simulated nodes keep no such options."));
    }

    @Override
    public CompletionStage<EmptyNode> candidate(NodeAddress address) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("Nobody answers at " + address.hostAndPort() + "."));
    }

    @Override
    public CompletionStage<SortedMap<Integer, Long>> databases(NodeAddress source, String user, Secrets secrets) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("Nobody answers at " + source.hostAndPort() + "."));
    }

    @Override
    public CompletionStage<RestoreFacts> backup(String folder) {
        return CompletableFuture.failedFuture(new IllegalStateException("There is no backup."));
    }

    @Override
    public CompletionStage<OperationProgress> start(
            Plan plan, OperationPace pace, MoveMethod method, Set<Harm> accepted) {
        ClusterSurvey before = FrozenSurvey.at(lab, Set.of(Measure.KEYS));
        Operation operation =
                Operation.prepare("picture", plan, before.picture().topology(), Operation.DEFAULT_SLOTS_PER_STEP);
        List<OperationStep> moves = operation.steps().stream()
                .filter(step -> step.move().isPresent())
                .toList();
        int done = moves.size() * DONE_PERCENT / 100;
        OperationState state = OperationState.of(operation);
        List<SlotMove> carriedOut = new ArrayList<>();
        for (OperationStep step : moves.subList(0, done)) {
            state = state.after(new OperationEvent.Begun(step.number())).after(new OperationEvent.Done(step.number()));
            carriedOut.add(step.move().orElseThrow());
        }
        for (OperationStep step : moves.subList(done, Math.min(done + LANES, moves.size()))) {
            state = state.after(new OperationEvent.Begun(step.number()));
        }
        new SlotMover(lab).carryOut(carriedOut);
        current = Optional.of(progress(state, before, pace));
        return CompletableFuture.completedFuture(current.orElseThrow());
    }

    private static OperationProgress progress(OperationState state, ClusterSurvey before, OperationPace pace) {
        int all = slots(state.operation().steps());
        int done = slots(state.steps(StepStatus.DONE));
        long keys = state.steps(StepStatus.DONE).stream()
                .flatMap(step -> step.move().stream())
                .flatMapToInt(move -> move.slots().stream())
                .mapToLong(
                        slot -> before.picture().figures().keys().orElseThrow().at(slot))
                .sum();
        long elapsed = pace.isLimited() ? keys * 1_000 / pace.keysPerSecond() : keys;
        return new OperationProgress(
                state,
                done,
                all,
                keys,
                elapsed,
                done == 0 ? OptionalLong.empty() : OptionalLong.of(elapsed * (all - done) / done),
                pace,
                false);
    }

    private static int slots(List<OperationStep> steps) {
        return steps.stream()
                .flatMap(step -> step.move().stream())
                .mapToInt(move -> move.slots().size())
                .sum();
    }

    @Override
    public Optional<OperationProgress> current() {
        return current;
    }

    @Override
    public void pause() {
        throw unsupported();
    }

    @Override
    public void resume() {
        throw unsupported();
    }

    @Override
    public void cancel() {
        throw unsupported();
    }

    @Override
    public CompletionStage<Void> checkRollback() {
        throw unsupported();
    }

    @Override
    public void setPace(OperationPace pace) {
        throw unsupported();
    }

    @Override
    public void proceed() {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("In a picture nothing goes on");
    }

    @Override
    public CompletionStage<List<UnfinishedOperation>> unfinished() {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public CompletionStage<OperationProgress> resumeUnfinished(String id, OperationPace pace) {
        throw unsupported();
    }

    @Override
    public CompletionStage<OperationProgress> rollBackUnfinished(String id, OperationPace pace) {
        throw unsupported();
    }

    @Override
    public CompletionStage<Void> abandon(String id) {
        throw unsupported();
    }

    /** Moves slots of a virtual lab by copying the probe's keys, because simulated nodes have no MIGRATE among them. The probe is paused meanwhile. */
    static final class SlotMover {
        private static final long PHASE_MICROS = 500_000;
        private static final long SPREAD_MICROS = 5_000_000;

        private final VirtualLab lab;

        SlotMover(VirtualLab lab) {
            this.lab = lab;
        }

        /** Carries out the moves, and returns when all nodes know the new owners. */
        void carryOut(List<SlotMove> moves) {
            lab.setProbePaused(true);
            lab.runFor(PHASE_MICROS);
            moves.forEach(this::copy);
            lab.runFor(PHASE_MICROS);
            // as in a real run, a node learns of one move before the next one changes its slots
            moves.forEach(this::handOver);
            lab.setProbePaused(false);
            lab.runFor(SPREAD_MICROS);
        }

        private void copy(SlotMove move) {
            NodeAddress source = node(move.source()).address();
            NodeAddress target = node(move.target()).address();
            move.slots().stream().forEach(slot -> {
                send(
                        target,
                        "CLUSTER",
                        "SETSLOT",
                        "" + slot,
                        "IMPORTING",
                        move.source().value());
                lab.gateway()
                        .send(source, NodeCommand.of("GET", ProbeKeys.key(slot)))
                        .thenAccept(reply -> reply.text().ifPresent(value -> {
                            send(target, "ASKING");
                            send(target, "SET", ProbeKeys.key(slot), value);
                        }));
            });
        }

        private void handOver(SlotMove move) {
            NodeAddress source = node(move.source()).address();
            NodeAddress target = node(move.target()).address();
            String owner = move.target().value();
            move.slots().stream().forEach(slot -> {
                send(source, "DEL", ProbeKeys.key(slot));
                send(target, "CLUSTER", "SETSLOT", "" + slot, "NODE", owner);
            });
            lab.runFor(PHASE_MICROS);
            move.slots().stream().forEach(slot -> send(source, "CLUSTER", "SETSLOT", "" + slot, "NODE", owner));
            lab.runFor(PHASE_MICROS);
        }

        private ClusterNode node(NodeId id) {
            return lab.latest().topology().node(id).orElseThrow();
        }

        private void send(NodeAddress node, String command, String... arguments) {
            lab.gateway().send(node, NodeCommand.of(command, arguments));
        }
    }
}
