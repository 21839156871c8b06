package org.clusterarium.views.operation;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.UnfinishedOperation;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.operation.Confirmation.Verb;

/**
 * Coordinates changes to the deployment shown: the staged plan, drag and drop, confirmation, the running operation, and unfinished ones of earlier sessions. Belongs
 * to the window's thread and needs no toolkit.
 */
public final class OperationsViewModel {
    /** How long a typed deployment name also confirms further plans, in microseconds. */
    static final long TYPED_MICROS = 300_000_000;
    /** Apply surveys real servers again if the figures of the preview are older than this. */
    private static final long FRESH_FIGURES_MICROS = 3_000_000;

    private final MomentViewModel moment;
    private final LatestRequest startRequest;
    private final StagedPlanViewModel staged;
    private final DragViewModel drag;
    private final RunningOperationViewModel running;
    private final UnfinishedOperationsViewModel unfinished;
    private final ObjectProperty<OperationPace> pace = new SimpleObjectProperty<>(OperationPace.FULL);
    private final ReadOnlyObjectWrapper<Optional<Confirmation>> confirmation =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final StringProperty typedName = new SimpleStringProperty("");
    private final ReadOnlyBooleanWrapper starting = new ReadOnlyBooleanWrapper();
    private final Set<Harm> acceptedHarms = EnumSet.noneOf(Harm.class);
    /** The harms that only the checks at a start have found. */
    private final Set<Harm> refusedHarms = EnumSet.noneOf(Harm.class);

    /** Until this time on the deployment's clock, only a dangerous plan asks for the name again; 0 if it was not typed. */
    private long nameValidUntilMicros;

    public OperationsViewModel(MomentViewModel moment, SelectionViewModel selection, Executor windowThread) {
        this.moment = moment;
        startRequest = new LatestRequest(windowThread);
        staged = new StagedPlanViewModel(moment, windowThread);
        drag = new DragViewModel(moment, selection, staged);
        running = new RunningOperationViewModel(moment, staged, windowThread);
        unfinished = new UnfinishedOperationsViewModel(moment, windowThread, running::refresh);
        moment.deployment().subscribe((before, after) -> {
            startRequest.cancel();
            starting.set(false);
            confirmation.set(Optional.empty());
            nameValidUntilMicros = 0;
            drag.cancel();
        });
        moment.deployment()
                .map(shown -> shown.flatMap(Deployment::lab).isPresent())
                .subscribe(isLab -> pace.set(isLab ? OperationPace.CLASSROOM : OperationPace.FULL));
        staged.staged().map(shown -> shown.map(StagedPlan::plan)).subscribe((before, after) -> {
            acceptedHarms.clear();
            refusedHarms.clear();
        });
    }

    public StagedPlanViewModel staged() {
        return staged;
    }

    public DragViewModel drag() {
        return drag;
    }

    public RunningOperationViewModel running() {
        return running;
    }

    public UnfinishedOperationsViewModel unfinished() {
        return unfinished;
    }

    /** The rate limit of the next operation; the running one has its own. */
    public ObjectProperty<OperationPace> pace() {
        return pace;
    }

    /** The confirmation that the user must answer; empty if there is none. */
    public ReadOnlyObjectProperty<Optional<Confirmation>> confirmation() {
        return confirmation.getReadOnlyProperty();
    }

    /** The deployment name that the user has typed as confirmation. */
    public StringProperty typed() {
        return typedName;
    }

    /** Whether an operation is being started and the start has not completed yet. */
    public ReadOnlyBooleanProperty starting() {
        return starting.getReadOnlyProperty();
    }

    /** Why nothing can be planned for the deployment; empty if it can. Observing is enough. */
    public Optional<Obstacle> obstacleToPlan() {
        return Obstacle.toPlan(moment);
    }

    /** Why the deployment cannot be changed at all; empty if it can. */
    public Optional<Obstacle> obstacleToChange() {
        return obstacleToPlan()
                .or(() -> moment.mode() == ConnectionMode.OBSERVE ? Optional.of(Obstacle.OBSERVE) : Optional.empty());
    }

    /** Why what is staged cannot be applied; empty if it can. */
    public Optional<Obstacle> obstacleToApply() {
        if (staged.staged().get().isEmpty()) {
            return Optional.of(Obstacle.NOTHING_STAGED);
        }
        return obstacleToChange().or(() -> {
            if (running.isUnderWay()) {
                return Optional.of(Obstacle.UNDER_WAY);
            }
            if (!unfinished.pending().get().isEmpty()) {
                return Optional.of(Obstacle.LEFT_BEHIND);
            }
            if (staged.surveying().get() && !(staged.isResizing() && hasNoRisk())) {
                return Optional.of(Obstacle.LOOKING);
            }
            StagedPlan plan = staged.staged().get().orElseThrow();
            if (plan.staleness().isBlocking()) {
                return Optional.of(Obstacle.STALE);
            }
            return acceptedHarms.containsAll(harms()) ? Optional.empty() : Optional.of(Obstacle.UNACCEPTED);
        });
    }

    /** What the user must accept before the staged plan can be applied. */
    Set<Harm> harms() {
        Set<Harm> all = EnumSet.copyOf(refusedHarms);
        staged.staged().get().ifPresent(plan -> all.addAll(plan.harms()));
        return all;
    }

    /** Accepts a harm of the staged plan, or takes that back. Another plan needs a new consent. */
    public void accept(Harm harm, boolean isAccepted) {
        if (isAccepted) {
            acceptedHarms.add(harm);
        } else {
            acceptedHarms.remove(harm);
        }
    }

    boolean isAccepted(Harm harm) {
        return acceptedHarms.contains(harm);
    }

    /** Begins the staged plan; asks first where it is production, or data could be lost. */
    public void apply() {
        if (obstacleToApply().isPresent() || starting.get()) {
            return;
        }
        if (staged.isResizing()) {
            // the click counts for the typed number, unless that brings a risk which the user has not seen
            staged.afterResize(() -> {
                if (hasNoRisk()) {
                    apply();
                }
            });
            return;
        }
        moment.resumeSimulation();
        withFreshFigures(this::confirmAndBegin);
    }

    private void withFreshFigures(Runnable next) {
        StagedPlan plan = staged.staged().get().orElseThrow();
        boolean hasOldFigures = moment.deployment()
                .get()
                .filter(shown ->
                        shown.remote().isPresent() && staged.isSurveyBefore(shown.nowMicros() - FRESH_FIGURES_MICROS))
                .isPresent();
        moment.inspection()
                .filter(any -> hasOldFigures && plan.dependsOnFigures())
                .ifPresentOrElse(servers -> applyAfterSurvey(plan.plan(), servers, next), next);
    }

    /** Clients may have filled a server while the user read the plan. A new harm then needs consent, and the confirmation has the present numbers. */
    private void applyAfterSurvey(Plan plan, Inspection servers, Runnable next) {
        starting.set(true);
        startRequest.await(
                servers.survey(Set.of()),
                seen -> {
                    starting.set(false);
                    if (staged.staged().get().map(StagedPlan::plan).equals(Optional.of(plan))) {
                        staged.reassess(seen);
                        next.run();
                    }
                },
                failure -> {
                    starting.set(false);
                    staged.showProblem(StagingProblem.of(StagingProblem.Kind.SURVEY_FAILED, failure));
                });
    }

    private void confirmAndBegin() {
        staged.staged()
                .get()
                .filter(any -> obstacleToApply().isEmpty())
                .ifPresent(plan -> runAfterConfirmation(
                        Verb.APPLY,
                        plan.plan(),
                        plan.dangers(),
                        needsConfirmation(plan.dangers()) ? () -> beginAsConfirmed(plan) : this::begin));
    }

    /** The question may have been open for long. It is asked again if the plan has become more dangerous. */
    private void beginAsConfirmed(StagedPlan confirmed) {
        if (obstacleToApply().isEmpty()) {
            withFreshFigures(() -> {
                if (staged.staged().get().orElseThrow().isWorseThan(confirmed)) {
                    confirmAndBegin();
                } else {
                    begin();
                }
            });
        }
    }

    private boolean needsConfirmation(List<Risk> dangers) {
        return moment.isProduction() || !dangers.isEmpty();
    }

    private boolean hasNoRisk() {
        return staged.staged()
                .get()
                .filter(plan -> plan.risks(Risk.Level.HIGH) + plan.risks(Risk.Level.MEDIUM) == 0)
                .isPresent();
    }

    /** Resumes an unfinished operation of an earlier session. */
    public void resume(UnfinishedOperation operation) {
        if (obstacleToChange().isEmpty()) {
            runAfterConfirmation(
                    Verb.RESUME,
                    operation.state().operation().plan(),
                    List.of(),
                    () -> unfinished.resume(operation, pace.get()));
        }
    }

    /** Rolls back an unfinished operation of an earlier session. */
    public void rollBack(UnfinishedOperation operation) {
        if (obstacleToChange().isEmpty()) {
            runAfterConfirmation(
                    Verb.ROLL_BACK,
                    operation.state().operation().plan(),
                    operation.rollbackRisks(moment.snapshot().get()),
                    () -> unfinished.rollBack(operation, pace.get()));
        }
    }

    private void runAfterConfirmation(Verb verb, Plan plan, List<Risk> dangers, Runnable action) {
        boolean dangerous = !dangers.isEmpty();
        Deployment deployment = moment.deployment().get().orElseThrow();
        boolean production = moment.isProduction();
        if (needsConfirmation(dangers)) {
            // Unless the plan is dangerous, skip the name for an undo, which is often urgent.
            // Also skip it if it was typed recently: users who type it all the time stop reading.
            boolean isUndo = verb == Verb.ROLL_BACK || plan.kind() == Plan.PlanKind.UNDO;
            // A lab has no data that is worth the typing.
            boolean needsName = deployment.lab().isEmpty()
                    && (dangerous || (!isUndo && deployment.nowMicros() >= nameValidUntilMicros));
            typedName.set("");
            confirmation.set(Optional.of(
                    new Confirmation(verb, plan, deployment.name(), production, dangers, needsName, action)));
        } else {
            action.run();
        }
    }

    /** The user has just typed the name of the deployment, here or to switch its mode. */
    public void nameWasTyped() {
        moment.deployment().get().ifPresent(shown -> nameValidUntilMicros = shown.nowMicros() + TYPED_MICROS);
    }

    /** Whether the name was typed as asked, or need not be. */
    public boolean canConfirm() {
        return confirmation
                .get()
                .filter(question -> !question.needsName()
                        || question.deployment().equals(typedName.get().strip()))
                .isPresent();
    }

    /** Runs the action that awaits confirmation, if {@link #canConfirm()}. */
    public void confirm() {
        if (canConfirm()) {
            Confirmation question = confirmation.get().orElseThrow();
            if (question.needsName()) {
                nameWasTyped();
            }
            confirmation.set(Optional.empty());
            question.action().run();
        }
    }

    /** Cancels the pending confirmation. */
    public void decline() {
        confirmation.set(Optional.empty());
    }

    private void begin() {
        if (obstacleToApply().isPresent()) {
            return;
        }
        starting.set(true);
        staged.dismissProblem();
        StagedPlan plan = staged.staged().get().orElseThrow();
        startRequest.await(
                moment.operations()
                        .orElseThrow()
                        .start(plan.plan(), pace.get(), staged.method().method(), Set.copyOf(acceptedHarms)),
                begun -> finishStarting(staged::begun),
                failure -> finishStarting(() -> {
                    Harm.behind(Reason.of(failure)).ifPresent(refusedHarms::add);
                    staged.showProblem(StagingProblem.of(StagingProblem.Kind.NOT_STARTED, failure));
                }));
    }

    private void finishStarting(Runnable result) {
        starting.set(false);
        result.run();
        running.refresh();
    }
}
