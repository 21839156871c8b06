package org.clusterarium.views.doctor;

import java.time.ZoneId;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** The findings about the deployment in words, and what can be done about them. Works only while its page is shown. */
public final class DoctorViewModel {
    /**
     * What the page shows.
     *
     * @param report the newest, empty before there is one
     * @param isExamining whether the servers are being surveyed
     * @param failure why the last survey failed
     * @param isOperating whether an operation is under way: its temporary changes are not findings
     */
    public record State(
            Optional<DoctorReport> report, boolean isExamining, Optional<Reason> failure, boolean isOperating) {
        static final State NOTHING = new State(Optional.empty(), false, Optional.empty(), false);
    }

    private final HealthViewModel health;
    private final MomentViewModel moment;
    private final ReportWriter writer;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.NOTHING);
    private Optional<BiConsumer<Plan, ClusterSurvey>> stage = Optional.empty();
    private HealthViewModel.State lastHealthState = HealthViewModel.State.NOTHING;
    private Optional<HealthVerdict> verdict = Optional.empty();

    /** @param zone the time zone for times of day */
    public DoctorViewModel(HealthViewModel health, MomentViewModel moment, Messages texts, ZoneId zone) {
        this.health = health;
        this.moment = moment;
        writer = new ReportWriter(texts, zone, this::isPossible, this::labRepair);
    }

    public ReadOnlyObjectProperty<State> state() {
        return state.getReadOnlyProperty();
    }

    /** Sets the receiver of repair plans and the survey they were made from. Without it, no plan is offered. */
    public void setOnPlan(BiConsumer<Plan, ClusterSurvey> action) {
        stage = Optional.of(action);
    }

    void open(FindingAction action) {
        health.opener().ifPresent(window -> window.accept(action));
    }

    /** Whether the window can perform the action now. Simulated nodes have no console, and no page for their configuration or slow log. */
    private boolean isPossible(FindingAction action) {
        boolean needsServers = action instanceof FindingAction.Command
                || action instanceof FindingAction.Draft
                || action instanceof FindingAction.Page page && !page.id().equals("sentinels");
        return health.opener().isPresent()
                && health.isOffered(action)
                && moment.operations().isPresent()
                && moment.live().get()
                && (!needsServers || moment.clock().isEmpty());
    }

    private Optional<FindingAction> labRepair(Finding finding) {
        DeploymentSnapshot now = moment.snapshot().get();
        return moment.deployment()
                .get()
                .flatMap(Deployment::lab)
                .flatMap(lab -> moment.timeline())
                .flatMap(timeline -> new LabRepairs(now, LastingFaults.at(timeline, now.timeMicros())).of(finding));
    }

    public boolean canPlan() {
        return stage.isPresent();
    }

    /** Stages the repair plan; does nothing if there is none. */
    public void planFix() {
        health.latestRepair()
                .ifPresent(made -> stage.ifPresent(to -> to.accept(made.fix().plan(), made.survey())));
    }

    /** Accepts a risk: findings of this kind no longer affect the health state. */
    void accept(String kind, String reason) {
        health.updateSuppression(before -> before.accepting(kind, reason.strip()));
        updateState();
    }

    /** Revokes an accepted risk, so that its findings count again. */
    void revoke(String kind) {
        health.updateSuppression(before -> before.without(kind));
        updateState();
    }

    /** Called once per frame while the page is shown. */
    public void pulse() {
        health.markVisible();
        updateState();
    }

    /** Examines the servers again now. */
    public void examine() {
        health.markVisible();
        health.examine();
        updateState();
    }

    private void updateState() {
        HealthViewModel.State now = health.diagnosisState().get();
        if (now == lastHealthState && verdict.equals(health.verdict().get())) {
            return;
        }
        boolean isSameReport = now.diagnosis().equals(lastHealthState.diagnosis())
                && verdict.equals(health.verdict().get());
        lastHealthState = now;
        verdict = health.verdict().get();
        NodeNames names = NodeNames.of(moment.snapshot().get());
        state.set(new State(
                isSameReport
                        ? state.get().report()
                        : now.diagnosis().flatMap(made -> verdict.map(one -> writer.write(made, one, names))),
                now.isExamining(),
                now.failure(),
                verdict.filter(HealthVerdict::isOperating).isPresent()));
    }
}
