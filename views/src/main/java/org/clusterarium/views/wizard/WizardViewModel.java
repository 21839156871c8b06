package org.clusterarium.views.wizard;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.operation.MethodChoice;
import org.clusterarium.views.operation.SurveyTracker;
import org.clusterarium.views.plan.PlanStory;
import org.clusterarium.views.plan.PlanStoryBuilder;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.PlanWords;

/**
 * The model of the wizard frame: surveys the cluster, shows one request page by page, replans after every choice, and finally stages the plan. It sends no command
 * that changes anything, and a cancelled wizard leaves nothing behind. Use on the window's thread.
 */
public final class WizardViewModel {
    /** The state of the cluster survey. */
    public enum SurveyState {
        LOADING,
        READY,
        FAILED
    }

    /** A draft, with the description of its plan if it has one. */
    public record Preview(WizardDraft draft, Optional<PlanStory> story) {}

    private final MomentViewModel moment;
    private final Executor windowThread;
    private final Executor planning;
    private final BiConsumer<Plan, ClusterSurvey> staging;
    private final Locale language;
    private final Messages texts;
    private final Map<String, String> rememberedChoices = new TreeMap<>();
    private final ReadOnlyObjectWrapper<Optional<WizardRequest>> request =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<SurveyState> surveyState = new ReadOnlyObjectWrapper<>(SurveyState.LOADING);
    private final ReadOnlyObjectWrapper<String> failure = new ReadOnlyObjectWrapper<>("");
    private final ReadOnlyObjectWrapper<Preview> currentPreview;
    private final ReadOnlyIntegerWrapper page = new ReadOnlyIntegerWrapper();
    private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper();
    private final Subscription updates;

    /** The snapshot that was shown when the last survey began. */
    private DeploymentSnapshot surveyedAt;

    private Set<Measure> surveyedMeasures = Set.of();
    private Subscription changes = Subscription.EMPTY;
    private final SurveyTracker surveyTracker;
    private final LatestRequest clusterRequests;
    private final LatestRequest drafts;
    private final MethodChoice method;
    private boolean isPreviewCurrent = true;
    private boolean finishAfterPlanning;
    private Optional<Map.Entry<Plan, WizardRequest>> lastStaged = Optional.empty();

    /**
     * @param windowThread runs a task later on the window's thread
     * @param planning runs the planning, which can be slow, on any thread
     * @param staging receives the final plan, with the survey that it was made from
     */
    public WizardViewModel(
            MomentViewModel moment,
            Executor windowThread,
            Executor planning,
            BiConsumer<Plan, ClusterSurvey> staging,
            Locale language) {
        this.moment = moment;
        clusterRequests = new LatestRequest(windowThread);
        drafts = new LatestRequest(windowThread);
        surveyTracker = new SurveyTracker(windowThread);
        method = new MethodChoice(moment, windowThread);
        this.windowThread = windowThread;
        this.planning = planning;
        this.staging = staging;
        this.language = language;
        texts = Messages.of(WizardViewModel.class, "Wizard", language);
        currentPreview = new ReadOnlyObjectWrapper<>(emptyPreview());
        surveyedAt = moment.snapshot().get();
        updates = Subscription.combine(
                moment.deployment().subscribe((before, after) -> cancel()),
                moment.snapshot().subscribe((before, now) -> refreshIfOutdated(now)));
    }

    public void dispose() {
        updates.unsubscribe();
        cancel();
    }

    /** Opens a wizard for the shown deployment; does nothing if that deployment supports no operations. */
    public void open(WizardRequest wanted) {
        cancel();
        if (moment.operations().isEmpty()) {
            return;
        }
        wanted.recallFrom(rememberedChoices);
        surveyedMeasures = Set.of();
        page.set(0);
        method.follow(Optional.empty());
        currentPreview.set(emptyPreview());
        request.set(Optional.of(wanted));
        changes = wanted.revision().subscribe((before, after) -> onChoice());
        refresh();
    }

    /** The progress of the cluster survey. */
    public ReadOnlyObjectProperty<SurveyProgress.Counts> counts() {
        return surveyTracker.counts();
    }

    /** Surveys the cluster, for the first time or again. */
    public void refresh() {
        WizardRequest current = request.get().orElse(null);
        Inspection inspection = moment.inspection().orElse(null);
        if (current == null || inspection == null) {
            return;
        }
        EnumSet<Measure> wanted = EnumSet.of(Measure.SLOTS);
        wanted.addAll(current.measures());
        moment.resumeSimulation();
        surveyedAt = moment.snapshot().get();
        surveyState.set(SurveyState.LOADING);
        clusterRequests.await(
                inspection.survey(wanted, surveyTracker.begin()),
                survey -> {
                    surveyedMeasures = wanted;
                    show(current, survey, inspection);
                },
                error -> {
                    failure.set(reason(error));
                    surveyState.set(SurveyState.FAILED);
                });
    }

    /** Surveys again if planning was refused and the deployment has changed since. A refusal may tell the user to wait for just that. */
    private void refreshIfOutdated(DeploymentSnapshot now) {
        boolean isRefused = request.get()
                        .filter(current -> page.get() == current.pages() - 1)
                        .isPresent()
                && surveyState.get() == SurveyState.READY
                && currentPreview.get().draft() instanceof WizardDraft.Problem;
        if (isRefused
                && !(roles(surveyedAt).equals(roles(now))
                        && linked(surveyedAt).equals(linked(now))
                        && surveyedAt.sentinels().isAlike(now.sentinels()))) {
            refresh();
        }
    }

    /** The nodes that answer and, if they are replicas, have their link. */
    private static Set<NodeId> linked(DeploymentSnapshot snapshot) {
        return snapshot.nodes().values().stream()
                .filter(node -> node.reachable() && node.masterLinkUp())
                .map(NodeStatus::id)
                .collect(Collectors.toSet());
    }

    /** The master of each node that is up; empty for a master. */
    private static Map<NodeId, Optional<NodeId>> roles(DeploymentSnapshot snapshot) {
        return snapshot.topology().nodes().stream()
                .filter(ClusterNode::isUsable)
                .collect(Collectors.toMap(ClusterNode::id, ClusterNode::masterId));
    }

    private void show(WizardRequest current, ClusterSurvey survey, Inspection inspection) {
        surveyState.set(SurveyState.READY);
        current.surveyed(new WizardSubject(
                survey,
                NodeNames.of(moment.snapshot().get()),
                moment.shards(),
                inspection,
                moment.deployment().get().flatMap(Deployment::lab),
                moment.snapshot().get(),
                windowThread));
    }

    private void onChoice() {
        WizardRequest current = request.get().orElse(null);
        if (current == null || current.subject().isEmpty()) {
            return;
        }
        if (!surveyedMeasures.containsAll(current.measures())) {
            if (surveyState.get() == SurveyState.READY) {
                refresh();
            }
            return;
        }
        WizardSubject subject = current.subject().get();
        isPreviewCurrent = false;
        finishAfterPlanning = false;
        Supplier<WizardDraft> drafting = current.drafting(subject);
        String errorField = current.errorField();
        MoveRates rates = moment.moveRates();
        PlanStoryBuilder storyBuilder = new PlanStoryBuilder(subject.names(), subject.shards(), language);
        drafts.await(
                CompletableFuture.supplyAsync(
                        () -> buildPreview(drafting, errorField, subject, rates, storyBuilder), planning),
                this::show,
                error -> show(problem(errorField, error)));
    }

    private void show(Preview result) {
        isPreviewCurrent = true;
        currentPreview.set(result);
        // the choice outlasts a field that is invalid while the user types
        if (result.draft() instanceof WizardDraft.Planned(Plan plan)) {
            method.follow(Optional.of(plan));
        }
        if (finishAfterPlanning) {
            request.get().ifPresent(this::finish);
        }
    }

    private Preview problem(String field, Throwable error) {
        return new Preview(new WizardDraft.Problem(field, reason(error)), Optional.empty());
    }

    private Preview buildPreview(
            Supplier<WizardDraft> drafting,
            String errorField,
            WizardSubject subject,
            MoveRates rates,
            PlanStoryBuilder storyBuilder) {
        try {
            WizardDraft draft = drafting.get();
            if (draft instanceof WizardDraft.Planned(Plan plan)) {
                if (plan.isEmpty()) {
                    return new Preview(new WizardDraft.NoChange(texts.get("nothing")), Optional.empty());
                }
                PlanPreview preview = PlanPreview.of(plan, subject.picture(), rates);
                return new Preview(draft, Optional.of(storyBuilder.build(plan, preview)));
            }
            return new Preview(draft, Optional.empty());
        } catch (RefusedException impossible) {
            String words = new PlanWords(language, subject::nameOf).reason(impossible.reason());
            return new Preview(new WizardDraft.Problem(errorField, words), Optional.empty());
        }
    }

    private Preview emptyPreview() {
        return new Preview(new WizardDraft.Missing(texts.get("hint")), Optional.empty());
    }

    /** Closes the wizard and discards its state. */
    public void cancel() {
        close(false);
    }

    private void close(boolean isStaged) {
        request.get().ifPresent(current -> current.closed(isStaged));
        clusterRequests.cancel();
        surveyTracker.cancel();
        drafts.cancel();
        isPreviewCurrent = true;
        finishAfterPlanning = false;
        changes.unsubscribe();
        changes = Subscription.EMPTY;
        busy.set(false);
        request.set(Optional.empty());
    }

    public void back() {
        busy.set(false);
        clusterRequests.cancel();
        page.set(Math.max(0, page.get() - 1));
    }

    /** Goes to the next page once the current one has passed its checks. On the last page it stages the plan. */
    public void next() {
        WizardRequest current = request.get().orElse(null);
        if (current == null || busy.get() || surveyState.get() != SurveyState.READY) {
            return;
        }
        if (page.get() == current.pages() - 1) {
            finish(current);
            return;
        }
        busy.set(true);
        clusterRequests.await(
                checkFirstPage(current),
                found -> {
                    busy.set(false);
                    page.set(page.get() + 1);
                },
                error -> {
                    busy.set(false);
                    currentPreview.set(problem(current.errorField(), error));
                });
    }

    private static CompletionStage<Void> checkFirstPage(WizardRequest current) {
        try {
            return current.checkFirstPage();
        } catch (IllegalArgumentException unreadable) {
            return CompletableFuture.failedFuture(unreadable);
        }
    }

    /** Stages the plan. If the latest choice is still being planned, staging happens as soon as that is done. */
    private void finish(WizardRequest current) {
        finishAfterPlanning = !isPreviewCurrent;
        Optional<WizardSubject> subject = current.subject();
        if (isPreviewCurrent
                && subject.isPresent()
                && currentPreview.get().draft() instanceof WizardDraft.Planned(Plan plan)) {
            current.saveTo(rememberedChoices);
            close(true);
            lastStaged = Optional.of(Map.entry(plan, current));
            staging.accept(plan, subject.get().survey());
        }
    }

    /**
     * Makes the plan that was staged last again, from the same choices and a new survey without measures. Returns any other plan as it is.
     *
     * @throws RefusedException if the choices are no longer possible
     */
    public Plan replan(Plan staged, ClusterSurvey seen) {
        WizardRequest choices = lastStaged
                .filter(last -> last.getKey().equals(staged))
                .map(Map.Entry::getValue)
                .filter(last -> last.measures().isEmpty())
                .orElse(null);
        if (choices != null
                && choices.drafting(choices.subject().orElseThrow().with(seen)).get()
                        instanceof WizardDraft.Planned(Plan fresh)) {
            lastStaged = Optional.of(Map.entry(fresh, choices));
            return fresh;
        }
        return staged;
    }

    private String reason(Throwable error) {
        return new PlanWords(language, NodeNames.of(moment.snapshot().get())).reason(Reason.of(error));
    }

    /** The wizard's introduction. Some wizards have a different text for deployments that are not clusters. */
    public String intro(WizardRequest wanted) {
        boolean hasBus = moment.snapshot().get().topology().has(Capability.BUS);
        boolean differs = !hasBus && wanted.texts().has("intro.servers");
        boolean isLab = moment.deployment().get().flatMap(Deployment::lab).isPresent();
        boolean hasPods = moment.deployment()
                .get()
                .flatMap(Deployment::remote)
                .flatMap(RemoteConnection::podAccess)
                .isPresent();
        if (hasPods && wanted.texts().has("intro.pods")) {
            return wanted.texts().get("intro.pods");
        }
        return wanted.texts()
                .get(isLab && wanted.texts().has("intro.lab") ? "intro.lab" : differs ? "intro.servers" : "intro");
    }

    /** How the slots of the plan shall move. It holds until the next wizard opens. */
    public MethodChoice method() {
        return method;
    }

    /** The wizard that is open. */
    public ReadOnlyObjectProperty<Optional<WizardRequest>> request() {
        return request.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<SurveyState> surveyState() {
        return surveyState.getReadOnlyProperty();
    }

    /** Why the cluster survey failed. */
    public ReadOnlyObjectProperty<String> failure() {
        return failure.getReadOnlyProperty();
    }

    /** The draft and plan preview for the current choices. */
    public ReadOnlyObjectProperty<Preview> currentPreview() {
        return currentPreview.getReadOnlyProperty();
    }

    /** The page shown, from 0. */
    public ReadOnlyIntegerProperty page() {
        return page.getReadOnlyProperty();
    }

    /** Whether a page is being checked before the next one is shown. */
    public ReadOnlyBooleanProperty busy() {
        return busy.getReadOnlyProperty();
    }
}
