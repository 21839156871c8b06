package org.clusterarium.views;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.NodeStatus;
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
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.RestorePlanner.BackupContent;
import org.clusterarium.model.plan.RestorePlanner.RestoreFacts;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotLoad;

/**
 * The port to operations in memory: notes what it was asked, answers with what the test has laid ready, and changes nothing by itself. Surveys
 * show the sample before anything has died, unless another is laid ready; they answer at once unless they are {@link #hold() held}.
 * An operation that was started moves on by {@link #happens} and {@link #finishSteps} only.
 */
public final class SampleOperations implements Operations, Inspection {
    /** What the user had accepted at the last start. */
    public Set<Harm> acceptedHarms = Set.of();
    /** Refuses each start for which its harm is not accepted. */
    public Optional<RefusedException> neededConsent = Optional.empty();

    /** Keys of every slot of a survey. */
    public static final int KEYS_PER_SLOT = 7;
    /** Bytes of every slot of a survey. */
    public static final int BYTES_PER_SLOT = KEYS_PER_SLOT * 96;

    private final List<String> asked = new ArrayList<>();
    private final List<Plan> started = new ArrayList<>();
    private final Map<NodeAddress, EmptyNode> candidates = new LinkedHashMap<>();
    private final List<CompletableFuture<ClusterSurvey>> held = new ArrayList<>();
    private List<UnfinishedOperation> left = List.of();
    private List<Risk> risksOfAtomic = List.of();
    private List<Risk> risks = List.of();
    private Optional<RefusedException> refusalOfContents = Optional.empty();
    private SortedMap<Integer, Long> databases = new TreeMap<>(Map.of(0, 12_345L));
    private SortedMap<String, Long> backupOfModules = new TreeMap<>();
    private ClusterSurvey survey = survey(SampleScript.snapshot(SampleDeployment.START));
    private Optional<String> refusal = Optional.empty();
    private Optional<OperationProgress> current = Optional.empty();
    private CompletionStage<Void> rollbackCheck = CompletableFuture.completedFuture(null);
    private boolean holding;
    private Optional<KeyInventory> keys = Optional.empty();
    private boolean canInvestigate = true;

    /** From now on investigations fail. */
    public void refuseInvestigations() {
        canInvestigate = false;
    }

    /** A survey that shows what a snapshot shows, with all nodes of one mind and every slot equally full. */
    public static ClusterSurvey survey(DeploymentSnapshot snapshot) {
        return survey(snapshot, snapshot.topology());
    }

    /** As {@link #survey(DeploymentSnapshot)}, with another topology. */
    public static ClusterSurvey survey(DeploymentSnapshot snapshot, ClusterTopology topology) {
        Map<NodeId, String> hosts = new TreeMap<>();
        for (HostStatus host : snapshot.hosts()) {
            host.nodes().forEach(node -> hosts.put(node, host.host().name()));
        }
        Map<NodeId, ServerState> facts = new TreeMap<>();
        for (ClusterNode node : topology.nodes()) {
            NodeStatus status = snapshot.nodes().get(node.id());
            if (status != null) {
                facts.put(node.id(), ServerState.of(status));
            }
        }
        List<NodeView> views = topology.nodes().stream()
                .map(node -> new NodeView(node.id(), topology))
                .toList();
        ClusterPicture picture = new ClusterPicture(
                topology,
                hosts,
                facts,
                new SlotFigures(
                        Optional.of(equal(KEYS_PER_SLOT)), Optional.of(equal(BYTES_PER_SLOT)), Optional.of(equal(3))));
        ClusterObservation observation = new ClusterObservation(views, hosts, facts, Map.of(), Map.of());
        return new ClusterSurvey(snapshot.timeMicros(), observation, picture, SlotHoldings.NONE, List.of());
    }

    private static SlotLoad equal(long perSlot) {
        long[] load = new long[HashSlot.COUNT];
        java.util.Arrays.fill(load, perSlot);
        return SlotLoad.of(load);
    }

    // ---- what a test lays ready

    /** The answer to surveys from now on. */
    public SampleOperations showing(ClusterSurvey answer) {
        survey = answer;
        return this;
    }

    /** The answer about a server that is no member; without one the question fails. */
    public SampleOperations offering(EmptyNode node) {
        candidates.put(node.address(), node);
        return this;
    }

    public SampleOperations leftBehind(UnfinishedOperation... operations) {
        left = List.of(operations);
        return this;
    }

    /** Everything that can fail fails from now on, with this message. */
    public SampleOperations refusing(String message) {
        refusal = Optional.of(message);
        return this;
    }

    /** Nothing fails any more. */
    public SampleOperations agreeing() {
        refusal = Optional.empty();
        return this;
    }

    /** Surveys are answered by {@link #release()} only from now on. */
    public SampleOperations hold() {
        holding = true;
        return this;
    }

    /** Answers the surveys that were held, as it would answer now. */
    public void release() {
        holding = false;
        List<CompletableFuture<ClusterSurvey>> waiting = List.copyOf(held);
        held.clear();
        for (CompletableFuture<ClusterSurvey> stage : waiting) {
            answer(survey).whenComplete((seen, failure) -> {
                if (failure != null) {
                    stage.completeExceptionally(failure);
                } else {
                    stage.complete(seen);
                }
            });
        }
    }

    /** Moves the operation under way on. */
    public void happens(OperationEvent... events) {
        OperationState state = current.orElseThrow().state();
        for (OperationEvent event : events) {
            state = state.after(event);
        }
        show(state);
    }

    /** Carries out the next so many steps of the operation under way. */
    public void finishSteps(int count) {
        OperationState state = current.orElseThrow().state();
        for (int i = 0; i < count; i++) {
            int step = state.operation().steps().stream()
                    .mapToInt(OperationStep::number)
                    .filter(new UnfinishedSteps(state))
                    .findFirst()
                    .orElseThrow();
            state = state.after(new OperationEvent.Begun(step)).after(new OperationEvent.Done(step));
        }
        show(state);
    }

    private record UnfinishedSteps(OperationState state) implements java.util.function.IntPredicate {
        @Override
        public boolean test(int step) {
            return state.status(step) != StepStatus.DONE;
        }
    }

    // ---- what a test asks

    /** What was asked, in order, in words such as {@code survey [KEYS]}, {@code start RESHARD 0}, {@code pause}. */
    public List<String> asked() {
        return List.copyOf(asked);
    }

    public List<Plan> started() {
        return List.copyOf(started);
    }

    // ---- the port

    @Override
    public CompletionStage<ClusterSurvey> survey(Set<Measure> measures) {
        asked.add("survey " + measures.stream().sorted().toList());
        if (holding) {
            CompletableFuture<ClusterSurvey> stage = new CompletableFuture<>();
            held.add(stage);
            return stage;
        }
        return answer(survey);
    }

    @Override
    public CompletionStage<Boolean> canMoveAtomically(Plan plan) {
        return CompletableFuture.completedFuture(!risksOfAtomic.isEmpty());
    }

    @Override
    public CompletionStage<MoveContents> contents(Plan plan, MoveMethod method, SurveyProgress progress) {
        if (refusalOfContents.isPresent()) {
            return CompletableFuture.failedFuture(refusalOfContents.get());
        }
        return holding
                ? new CompletableFuture<>()
                : CompletableFuture.completedFuture(
                        MoveContents.ofRisks(method == MoveMethod.ATOMIC ? risksOfAtomic : risks));
    }

    /** The servers have atomic migration from now on, with these risks. */
    public void offerAtomic(Risk... found) {
        risksOfAtomic = List.of(found);
    }

    /** The servers cannot carry out any plan from now on. */
    public void refuseContents(RefusedException refusal) {
        refusalOfContents = Optional.of(refusal);
    }

    /** What the keys of every plan tell from now on. */
    public void setRisks(List<Risk> found) {
        risks = found;
    }

    @Override
    public <T> CompletionStage<T> investigate(Function<Investigator, T> questions) {
        Investigator noOne = (Investigator) Proxy.newProxyInstance(
                Investigator.class.getClassLoader(),
                new Class<?>[] {Investigator.class},
                (proxy, method, arguments) -> {
                    throw new UnsupportedOperationException(method.getName());
                });
        return canInvestigate
                ? CompletableFuture.completedStage(questions.apply(noOne))
                : CompletableFuture.failedStage(new IllegalStateException("No node answers."));
    }

    /** Reading of keys fails from now on. */
    public void failToRead() {
        keys = Optional.empty();
    }

    /** What reading of keys gives from now on; without that it fails. */
    public void read(KeyInventory found) {
        keys = Optional.of(found);
    }

    @Override
    public CompletionStage<KeyInventory> keySpace(KeyOrigin origin, ReadingProgress progress) {
        asked.add(origin.toString());
        progress.reached(new ReadingProgress.ReadPosition("10.0.0.1:6379", 1, 3, 5_000_000));
        return holding
                ? new CompletableFuture<>()
                : keys.map(CompletableFuture::completedStage)
                        .orElseGet(() -> CompletableFuture.failedStage(
                                new RefusedException(CopyObstacle.NO_REPLICA_TO_READ, "cache-a:7000")));
    }

    @Override
    public CompletionStage<Plan> configure(String option, String value, Set<String> nodes) {
        return CompletableFuture.failedStage(new IllegalStateException("Simulated nodes keep no such options."));
    }

    @Override
    public CompletionStage<EmptyNode> candidate(NodeAddress address) {
        asked.add("candidate " + address.hostAndPort());
        EmptyNode node = candidates.get(address);
        return node == null
                ? CompletableFuture.failedFuture(
                        new IllegalStateException("Nobody answers at " + address.hostAndPort()))
                : answer(node);
    }

    @Override
    public CompletionStage<SortedMap<Integer, Long>> databases(NodeAddress source, String user, Secrets secrets) {
        String password = secrets.servers().map(String::new).orElse("");
        asked.add("databases " + source.hostAndPort() + " " + user + ":" + password);
        return CompletableFuture.completedFuture(databases);
    }

    @Override
    public CompletionStage<RestoreFacts> backup(String folder) {
        asked.add("backup " + folder);
        return CompletableFuture.completedFuture(new RestoreFacts(
                new BackupContent(
                        "/backups",
                        "f00d",
                        12_345,
                        new TreeMap<>(),
                        backupOfModules,
                        1,
                        1 << 20,
                        Collections.nCopies(HashSlot.COUNT, 1L)),
                Map.of()));
    }

    /** Data types of modules in every backup, and how many keys they have. */
    public void setModules(Map<String, Long> keys) {
        backupOfModules = new TreeMap<>(keys);
    }

    /** Keys of the databases of every server outside. */
    public void setDatabases(Map<Integer, Long> keys) {
        databases = new TreeMap<>(keys);
    }

    @Override
    public CompletionStage<OperationProgress> start(
            Plan plan, OperationPace pace, MoveMethod method, Set<Harm> accepted) {
        asked.add("start " + plan.kind() + " " + pace.keysPerSecond() + (method == MoveMethod.ATOMIC ? " atomic" : ""));
        acceptedHarms = accepted;
        if (neededConsent
                .filter(refused -> !accepted.containsAll(
                        Harm.behind(refused.reason()).stream().toList()))
                .isPresent()) {
            return CompletableFuture.failedFuture(neededConsent.get());
        }
        return refusal.isPresent() ? failed() : begin(plan, pace);
    }

    private CompletionStage<OperationProgress> begin(Plan plan, OperationPace pace) {
        started.add(plan);
        Operation operation = Operation.prepare(
                "op-" + started.size(), plan, survey.picture().topology(), Operation.DEFAULT_SLOTS_PER_STEP);
        current = Optional.of(
                new OperationProgress(OperationState.of(operation), 0, 0, 0, 0, OptionalLong.empty(), pace, false));
        show(OperationState.of(operation));
        return CompletableFuture.completedFuture(current.orElseThrow());
    }

    /** The servers move slots by themselves, and some of the keys have arrived. */
    public void serversMoveSlots() {
        OperationProgress now = current.orElseThrow();
        current = Optional.of(new OperationProgress(
                now.state(),
                now.doneSlots(),
                now.allSlots(),
                now.slotsByStep(),
                now.movedKeys(),
                1,
                now.elapsedMillis(),
                now.remainingMillis(),
                now.pace(),
                true,
                now.waitsForPerson(),
                now.awaited(),
                now.problem()));
    }

    /** The operation was asked to go on, and could not. */
    public void refuses(Reason why) {
        OperationProgress now = current.orElseThrow();
        current = Optional.of(new OperationProgress(
                now.state(),
                now.doneSlots(),
                now.allSlots(),
                now.slotsByStep(),
                now.movedKeys(),
                now.travelling(),
                now.elapsedMillis(),
                now.remainingMillis(),
                now.pace(),
                now.byServers(),
                false,
                now.awaited(),
                Optional.of(why)));
    }

    /** The step under way asks the person about this. */
    public void asks(Reason why) {
        OperationProgress now = current.orElseThrow();
        current = Optional.of(new OperationProgress(
                now.state(),
                now.doneSlots(),
                now.allSlots(),
                now.slotsByStep(),
                now.movedKeys(),
                now.travelling(),
                now.elapsedMillis(),
                now.remainingMillis(),
                now.pace(),
                now.byServers(),
                true,
                Optional.of(why),
                now.problem()));
    }

    /** One millisecond for each slot, with as many keys as the survey counts. */
    private void show(OperationState state) {
        int all = slots(state.operation().steps());
        int done = slots(state.steps(StepStatus.DONE));
        boolean waits =
                state.steps(StepStatus.BEGUN).stream().anyMatch(step -> step.step() instanceof PlanStep.HandOver);
        current = Optional.of(new OperationProgress(
                state,
                done,
                all,
                Map.of(),
                (long) done * KEYS_PER_SLOT,
                0,
                done,
                done == 0 ? OptionalLong.empty() : OptionalLong.of(all - done),
                current.orElseThrow().pace(),
                current.orElseThrow().byServers(),
                waits,
                Optional.empty(),
                Optional.empty()));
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
        asked.add("pause");
    }

    @Override
    public void resume() {
        asked.add("resume");
    }

    @Override
    public void cancel() {
        asked.add("cancel");
    }

    /** From now on the servers forbid a rollback. */
    public void refuseRollback(Reason why) {
        rollbackCheck = CompletableFuture.failedFuture(new RefusedException(why.text(), why));
    }

    @Override
    public CompletionStage<Void> checkRollback() {
        return rollbackCheck;
    }

    @Override
    public void setPace(OperationPace pace) {
        asked.add("pace " + pace.keysPerSecond());
        current = current.map(now -> new OperationProgress(
                now.state(),
                now.doneSlots(),
                now.allSlots(),
                now.movedKeys(),
                now.elapsedMillis(),
                now.remainingMillis(),
                pace,
                now.waitsForPerson()));
    }

    @Override
    public void proceed() {
        asked.add("proceed");
    }

    @Override
    public CompletionStage<List<UnfinishedOperation>> unfinished() {
        asked.add("left");
        return answer(left);
    }

    @Override
    public CompletionStage<OperationProgress> resumeUnfinished(String id, OperationPace pace) {
        asked.add("resumeLeft " + id);
        return refusal.isPresent()
                ? failed()
                : begin(taken(id).state().operation().plan(), pace);
    }

    @Override
    public CompletionStage<OperationProgress> rollBackUnfinished(String id, OperationPace pace) {
        asked.add("rollBackLeft " + id);
        return refusal.isPresent() ? failed() : begin(taken(id).recovery().rollBack(), pace);
    }

    @Override
    public CompletionStage<Void> abandon(String id) {
        asked.add("leave " + id);
        if (refusal.isPresent()) {
            return failed();
        }
        taken(id);
        return CompletableFuture.completedFuture(null);
    }

    private UnfinishedOperation taken(String id) {
        UnfinishedOperation taken =
                left.stream().filter(known -> known.id().equals(id)).findFirst().orElseThrow();
        left = left.stream().filter(known -> !known.id().equals(id)).toList();
        return taken;
    }

    private <T> CompletionStage<T> answer(T answer) {
        return refusal.isPresent() ? failed() : CompletableFuture.completedFuture(answer);
    }

    private <T> CompletionStage<T> failed() {
        return CompletableFuture.failedFuture(new IllegalStateException(refusal.orElseThrow()));
    }

    @Override
    public Inspection inspection() {
        return this;
    }

    /** An orderly failover to a replica of the sample, planned before anything has died. */
    public static Plan failoverTo(NodeId replica) {
        ClusterTopology start = SampleScript.snapshot(SampleDeployment.START).topology();
        NodeId master = start.node(replica).flatMap(ClusterNode::masterId).orElseThrow();
        return new Plan(
                Plan.PlanKind.FAILOVER,
                DeploymentIdentity.of(start),
                List.of(),
                List.of(new PlanStep.Failover(replica, master, FailoverMode.ORDERLY)));
    }
}
