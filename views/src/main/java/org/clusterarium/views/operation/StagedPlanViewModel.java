package org.clusterarium.views.operation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.Rollbacks;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanDraft;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;

/**
 * The plan that every drag, wizard and repair adds to. The cluster is surveyed before anything is planned; nothing is changed before Apply. Belongs to the window's
 * thread and needs no toolkit.
 */
public final class StagedPlanViewModel {
    /** A user has read a refusal after this time, in microseconds. */
    private static final long READ_MICROS = 10_000_000;

    private static final int MAX_UNDONE = 100;

    private final MomentViewModel moment;
    private final ReadOnlyObjectWrapper<Optional<StagedPlan>> staged = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<StagingProblem>> problem =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<Replacement>> replacement =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyBooleanWrapper surveying = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper undoable = new ReadOnlyBooleanWrapper();
    private final Deque<Optional<Plan>> undoStack = new ArrayDeque<>();
    private final List<PlanEdit> pendingEdits = new ArrayList<>();
    private Optional<ClusterSurvey> survey = Optional.empty();
    private boolean isSurveyOutdated;
    private boolean isOnlyResized;
    private Optional<Runnable> afterResize = Optional.empty();
    private DeploymentSnapshot compared = DeploymentSnapshot.EMPTY;
    private DeploymentSnapshot atProblem = DeploymentSnapshot.EMPTY;
    private final LatestRequest surveyRequest;
    private final SurveyTracker surveyTracker;
    private final MethodChoice method;
    private final PreviewScan keyScan;
    private BiFunction<Plan, ClusterSurvey, Plan> replanner = (plan, seen) -> plan;

    /** The latest plan that no wizard has made, with its planner. */
    private Map<Plan, Function<ClusterSurvey, Plan>> lastPlanner = Map.of();

    /** The plans of the deployments that are not shown. The keys are weak, so that a closed deployment takes its plan with it. */
    private final Map<Deployment, ParkedPlan> parked = new WeakHashMap<>();

    private record ParkedPlan(
            StagedPlan plan, Optional<ClusterSurvey> survey, Map<Plan, Function<ClusterSurvey, Plan>> planner) {}

    /** A change to the plan, applied once a fresh survey is available. */
    private interface PlanEdit {
        /** @throws RefusedException why it cannot be planned */
        Optional<Plan> apply(Optional<Plan> plan, ClusterSurvey seen);
    }

    public StagedPlanViewModel(MomentViewModel moment, Executor windowThread) {
        this.moment = moment;
        surveyRequest = new LatestRequest(windowThread);
        surveyTracker = new SurveyTracker(windowThread);
        keyScan = new PreviewScan(moment, windowThread);
        method = new MethodChoice(moment, windowThread);
        staged.subscribe(shown -> {
            method.follow(shown.map(StagedPlan::plan));
            replacement.set(replacement
                    .get()
                    .filter(asked -> shown.map(StagedPlan::plan).equals(Optional.of(asked.staged()))));
        });
        method.atomic().subscribe((before, after) -> previewAgain());
        moment.deployment().subscribe(this::switchDeployment);
        moment.snapshot().subscribe(this::updateStaleness);
        moment.snapshot().subscribe(this::dropOldRefusal);
        problem.subscribe(any -> {
            atProblem = moment.snapshot().get();
        });
    }

    /** What is staged, empty while nothing is. */
    public ReadOnlyObjectProperty<Optional<StagedPlan>> staged() {
        return staged.getReadOnlyProperty();
    }

    /** How the slots of the staged plan shall move. */
    public MethodChoice method() {
        return method;
    }

    /** Whether the cluster is being surveyed before something is staged. */
    public ReadOnlyBooleanProperty surveying() {
        return surveying.getReadOnlyProperty();
    }

    /** The progress of the survey. */
    public ReadOnlyObjectProperty<SurveyProgress.Counts> counts() {
        return surveyTracker.counts();
    }

    /** The scan of the keys that the staged plan would move. */
    public PreviewScan keyScan() {
        return keyScan;
    }

    /** Why the latest change could not be staged; empty if it was staged. */
    public ReadOnlyObjectProperty<Optional<StagingProblem>> problem() {
        return problem.getReadOnlyProperty();
    }

    /** Whether a step of staging can be taken back. */
    public ReadOnlyBooleanProperty undoable() {
        return undoable.getReadOnlyProperty();
    }

    /**
     * Stages a plan from a wizard or a file. It is merged with the staged plan if both only move slots and assign replicas. Otherwise it becomes the
     * {@link #replacement()}.
     */
    public void stage(Plan plan) {
        offer(plan, () -> {});
    }

    private void offer(Plan plan, Runnable afterwards) {
        edit((now, seen) -> {
            Optional<Plan> merged = StagedPlan.merged(now, plan, seen.picture());
            replacement.set(now.filter(any -> merged.isEmpty() && !plan.isEmpty())
                    .map(old -> new Replacement(old, plan, afterwards)));
            return merged.or(() -> now);
        });
        if (replacement.get().isEmpty()) {
            afterwards.run();
        }
    }

    /** The question whether a new plan shall replace the staged one; empty if there is none. */
    public ReadOnlyObjectProperty<Optional<Replacement>> replacement() {
        return replacement.getReadOnlyProperty();
    }

    /** Answers the {@link #replacement()}. {@link #undo()} brings a replaced plan back. */
    public void answerReplacement(boolean replaces) {
        Optional<Replacement> asked = replacement.get().filter(any -> replaces);
        replacement.set(Optional.empty());
        asked.ifPresent(wanted -> {
            edit((now, seen) -> Optional.of(wanted.offered()));
            wanted.afterwards().run();
        });
    }

    /** Stages a plan together with the survey that it was made from, so that no new survey is needed. */
    public void stage(Plan plan, ClusterSurvey plannedFrom) {
        stage(plan, plannedFrom, () -> {});
    }

    /** @param afterwards does not run if the user keeps the staged plan */
    public void stage(Plan plan, ClusterSurvey plannedFrom, Runnable afterwards) {
        survey = Optional.of(plannedFrom);
        isSurveyOutdated = false;
        offer(plan, afterwards);
    }

    /** Stages a plan that {@link #resurvey} makes again with this planner. */
    void stage(Plan plan, ClusterSurvey plannedFrom, Function<ClusterSurvey, Plan> planner) {
        stage(plan, plannedFrom, () -> {
            lastPlanner = Map.of(plan, planner);
        });
    }

    /** Stages moving slots from their owners to a master. */
    public void stageSlots(SlotSet slots, NodeId target) {
        change(draft -> draft.withSlots(target, slots));
    }

    /** Stages making a node the replica of a master. */
    public void stageReplica(NodeId node, NodeId master) {
        change(draft -> draft.withReplica(node, master));
    }

    /**
     * Stages the rollback of an ended or stopped operation, or offers it as the {@link #replacement()}. It is based on the cluster's actual state.
     *
     * @param onPlanned does not run if the survey fails, the rollback is refused, or the user keeps the staged plan
     */
    void stageRollback(OperationState operation, Runnable onPlanned) {
        isSurveyOutdated = true;
        edit((now, seen) -> {
            boolean isLab = moment.deployment().get().flatMap(Deployment::lab).isPresent();
            Plan back =
                    Rollbacks.plan(operation, seen.picture(), seen.observation().views(), isLab);
            replacement.set(now.filter(old -> !old.equals(back)).map(old -> new Replacement(old, back, onPlanned)));
            if (replacement.get().isEmpty()) {
                onPlanned.run();
            }
            return now.or(() -> Optional.of(back));
        });
    }

    boolean has(SlotMove move) {
        return staged.get().filter(plan -> plan.plan().moves().contains(move)).isPresent();
    }

    /** Changes a move's number of slots, limited to what its source has. */
    void resize(SlotMove move, int count) {
        SlotSet slots = shares().resized(move, count);
        boolean isAlone = !surveying.get() || isOnlyResized;
        change(draft -> draft.without(move).withSlots(move.target(), slots));
        isOnlyResized = isAlone;
    }

    /** Whether nothing but a typed number of slots waits for the survey. */
    boolean isResizing() {
        return surveying.get() && isOnlyResized;
    }

    /** Runs an action when the typed number is planned. A problem, an undo or another change drops the action. */
    void afterResize(Runnable action) {
        afterResize = Optional.of(action);
    }

    /** Chooses slots beside those that are staged. */
    Shares shares() {
        return new Shares(
                moment.snapshot().get().topology(),
                staged.get().map(plan -> plan.plan().moves()).orElse(List.of()));
    }

    /** Takes one move out of the plan. */
    public void remove(SlotMove move) {
        change(draft -> draft.without(move));
    }

    /** Removes a node's replica assignment from the plan. */
    public void removeReplica(NodeId node) {
        change(draft -> draft.withoutReplica(node));
    }

    /** Discards the staged plan and cancels the survey. A lab also ends the node that the plan would have added; the discard then cannot be undone. */
    public void clear() {
        stopSurvey();
        keyScan.stop();
        problem.set(Optional.empty());
        staged.get().ifPresent(discarded -> {
            pushUndo();
            moment.deployment()
                    .get()
                    .flatMap(Deployment::lab)
                    .ifPresent(lab -> removeUnjoinedLabNodes(discarded.plan(), lab));
            staged.set(Optional.empty());
        });
    }

    private void removeUnjoinedLabNodes(Plan plan, Lab lab) {
        for (NodeAddress idle : UnjoinedNodes.of(plan, lab, moment.snapshot().get())) {
            lab.removeNode(idle);
            undoStack.clear();
            undoable.set(false);
        }
    }

    /** Takes the latest change of what is staged back. */
    public void undo() {
        isOnlyResized = false;
        problem.set(Optional.empty());
        Optional<Plan> before = Optional.ofNullable(undoStack.poll()).orElse(Optional.empty());
        undoable.set(!undoStack.isEmpty());
        show(before.flatMap(plan -> survey.map(seen -> StagedPlan.of(plan, seen.picture(), moment.moveRates()))));
    }

    /** Surveys the cluster again. A staged plan from a drag, a wizard or a finding is replanned for the current state. */
    public void resurvey() {
        isSurveyOutdated = true;
        edit((now, seen) -> {
            Optional<PlanDraft> draft = now.flatMap(PlanDraft::of);
            return draft.isPresent()
                    ? draft.map(wished -> wished.plan(seen.picture()))
                    : now.map(plan -> replan(plan, seen));
        });
    }

    private Plan replan(Plan plan, ClusterSurvey seen) {
        Function<ClusterSurvey, Plan> planner = lastPlanner.get(plan);
        if (planner == null) {
            return replanner.apply(plan, seen);
        }
        Plan fresh = planner.apply(seen);
        lastPlanner = Map.of(fresh, planner);
        return fresh;
    }

    /** Sets the function that makes a wizard's plan again from a new survey. It returns other plans as they are. */
    public void setReplanner(BiFunction<Plan, ClusterSurvey, Plan> wizards) {
        replanner = wizards;
    }

    /** Cancels the survey, and drops the changes that were waiting for it. */
    public void stopSurvey() {
        surveyRequest.cancel();
        surveyTracker.cancel();
        pendingEdits.clear();
        surveying.set(false);
    }

    public void dismissProblem() {
        problem.set(Optional.empty());
    }

    /** Shows a problem with a plan that occurred elsewhere, for example with its file. */
    public void showProblem(StagingProblem trouble) {
        problem.set(Optional.of(trouble));
    }

    /** Called when the plan has started: clears the staged plan and the survey, which will be out of date. */
    void begun() {
        undoStack.clear();
        undoable.set(false);
        survey = Optional.empty();
        problem.set(Optional.empty());
        keyScan.stop();
        staged.set(Optional.empty());
    }

    /** Puts the staged plan aside, and shows the one that the user has left in the other deployment. */
    private void switchDeployment(Optional<Deployment> before, Optional<Deployment> after) {
        before.ifPresent(left ->
                staged.get().ifPresent(plan -> parked.put(left, new ParkedPlan(plan, survey, lastPlanner))));
        stopSurvey();
        begun();
        after.map(parked::remove).ifPresent(left -> {
            survey = left.survey();
            isSurveyOutdated = true;
            lastPlanner = left.planner();
            show(Optional.of(left.plan()));
        });
    }

    private void change(UnaryOperator<PlanDraft> change) {
        edit((now, seen) -> {
            PlanDraft draft = now.map(plan ->
                            PlanDraft.of(plan).orElseThrow(() -> new RefusedException(PlanObstacle.NOT_COMBINABLE)))
                    .orElse(PlanDraft.EMPTY);
            return Optional.of(change.apply(draft).plan(seen.picture()));
        });
    }

    private void edit(PlanEdit edit) {
        isOnlyResized = false;
        afterResize = Optional.empty();
        Optional<Inspection> port = moment.inspection();
        problem.set(Optional.empty());
        if (port.isEmpty()) {
            problem.set(Optional.of(new StagingProblem(StagingProblem.Kind.NO_OPERATIONS, Optional.empty())));
            return;
        }
        pendingEdits.add(edit);
        if (surveying.get()) {
            return;
        }
        if (survey.filter(seen -> !isSurveyOutdated && ClusterChanges.isFresh(seen, moment))
                .isPresent()) {
            applyPendingEdits();
        } else {
            moment.resumeSimulation();
            surveying.set(true);
            surveyRequest.await(
                    port.get().survey(Set.of(), surveyTracker.begin()), this::onSurveyDone, this::onSurveyFailed);
        }
    }

    private void onSurveyDone(ClusterSurvey seen) {
        surveying.set(false);
        survey = Optional.of(seen);
        isSurveyOutdated = false;
        applyPendingEdits();
        afterResize.filter(any -> isOnlyResized && problem.get().isEmpty()).ifPresent(Runnable::run);
    }

    private void onSurveyFailed(Throwable failure) {
        surveying.set(false);
        pendingEdits.clear();
        showProblem(StagingProblem.of(StagingProblem.Kind.SURVEY_FAILED, failure));
    }

    private void applyPendingEdits() {
        ClusterSurvey seen = survey.orElseThrow();
        Optional<Plan> before = staged.get().map(StagedPlan::plan);
        Optional<Plan> now = before;
        for (PlanEdit edit : List.copyOf(pendingEdits)) {
            try {
                now = edit.apply(now, seen).filter(plan -> !plan.isEmpty());
            } catch (RefusedException e) {
                problem.set(Optional.of(StagingProblem.of(StagingProblem.Kind.IMPOSSIBLE, e)));
            }
        }
        pendingEdits.clear();
        if (!now.equals(before)) {
            pushUndo();
        }
        show(now.map(plan -> StagedPlan.of(plan, seen.picture(), moment.moveRates())));
    }

    boolean isSurveyBefore(long micros) {
        return survey.filter(seen -> seen.timeMicros() < micros).isPresent();
    }

    /** Judges the staged plan by a newer survey. A move keeps its preview, which has the scan of its keys, unless it has a new harm. */
    void reassess(ClusterSurvey seen) {
        StagedPlan shown = staged.get().orElseThrow();
        StagedPlan fresh = StagedPlan.of(shown.plan(), seen.picture(), moment.moveRates());
        if (shown.plan().moves().isEmpty() || !shown.harms().containsAll(fresh.harms())) {
            show(Optional.of(fresh));
        }
    }

    /** Drops the risks and the refusal of the other method. */
    private void previewAgain() {
        problem.set(problem.get().filter(shown -> shown.kind() != StagingProblem.Kind.CANNOT_BEGIN));
        show(staged.get().map(shown -> StagedPlan.of(shown.plan(), shown.picture(), moment.moveRates())));
    }

    private void show(Optional<StagedPlan> plan) {
        compared = DeploymentSnapshot.EMPTY;
        staged.set(plan);
        updateStaleness(moment.snapshot().get());
        scanKeys();
    }

    /** Scans the slots that move in the background. The preview is shown at once, and gets the results when they arrive. */
    private void scanKeys() {
        keyScan.start(
                staged.get().filter(StagedPlan::needsLookAtServers).map(StagedPlan::plan),
                method.method(),
                contents -> staged.set(staged.get().map(one -> one.with(contents, moment.moveRates()))),
                refused -> showProblem(StagingProblem.of(StagingProblem.Kind.CANNOT_BEGIN, refused)));
    }

    private void pushUndo() {
        undoStack.push(staged.get().map(StagedPlan::plan));
        while (undoStack.size() > MAX_UNDONE) {
            undoStack.removeLast();
        }
        undoable.set(true);
    }

    /** Notices when the cluster is no longer the one that the plan was made for; the past does not count. */
    private void updateStaleness(DeploymentSnapshot snapshot) {
        ClusterTopology now = snapshot.topology();
        boolean needsCheck =
                staged.get().isPresent() && moment.live().get() && !now.nodes().isEmpty();
        if (needsCheck && !ClusterChanges.isSame(snapshot, compared)) {
            compared = snapshot;
            staged.set(staged.get().map(plan -> plan.seenWith(snapshot)));
        }
    }

    /** Drops the reason why a plan was impossible when the cluster has changed, because it may no longer be true. */
    private void dropOldRefusal(DeploymentSnapshot now) {
        if (problem.get()
                        .filter(shown -> shown.kind() == StagingProblem.Kind.IMPOSSIBLE)
                        .isPresent()
                && now.timeMicros() - atProblem.timeMicros() >= READ_MICROS
                && !ClusterChanges.isSame(now, atProblem)) {
            dismissProblem();
        }
    }
}
