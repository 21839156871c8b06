package org.clusterarium.views.doctor;

import java.time.ZoneId;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.health.Diagnosis;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** The findings about the deployment in words, and what can be done about them. Works only while its page is shown. */
public final class DoctorViewModel {
    /**
     * What the page shows.
     *
     * @param report the newest, empty before there is one
     * @param isExamining whether the servers are being asked
     * @param failure why they could not be asked the last time
     * @param isOperating whether an operation is under way: what it changes for a while is no finding
     */
    public record State(
            Optional<DoctorReport> report, boolean isExamining, Optional<String> failure, boolean isOperating) {
        static final State NOTHING = new State(Optional.empty(), false, Optional.empty(), false);
    }

    private final HealthViewModel health;
    private final MomentViewModel moment;
    private final ReportWriter writer;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.NOTHING);
    private Optional<BiConsumer<Plan, ClusterSurvey>> stage = Optional.empty();
    private HealthViewModel.State told = HealthViewModel.State.NOTHING;
    private Optional<HealthVerdict> standing = Optional.empty();

    /** @param zone in which times of day are told */
    public DoctorViewModel(HealthViewModel health, MomentViewModel moment, Messages texts, ZoneId zone) {
        this.health = health;
        this.moment = moment;
        writer = new ReportWriter(texts, zone, this::isPossible);
    }

    public ReadOnlyObjectProperty<State> state() {
        return state.getReadOnlyProperty();
    }

    /** Where plans go, with the look at the cluster that they were made from; without it none is offered. */
    public void setOnPlan(BiConsumer<Plan, ClusterSurvey> action) {
        stage = Optional.of(action);
    }

    void open(FindingAction action) {
        health.opener().ifPresent(window -> window.accept(action));
    }

    /** Simulated nodes have no pages of their configuration and their slow log. */
    private boolean isPossible(FindingAction action) {
        return health.opener().isPresent()
                && moment.operations().isPresent()
                && moment.live().get()
                && (action.wizard().isPresent()
                        || action.page().equals("sentinels")
                        || moment.clock().isEmpty());
    }

    public boolean canPlan() {
        return stage.isPresent();
    }

    /** Hands out the plan that repairs what can be repaired; does nothing without one. */
    public void planFix() {
        health.seen()
                .get()
                .diagnosis()
                .flatMap(Diagnosis::repair)
                .ifPresent(made -> stage.ifPresent(to -> to.accept(made.fix().plan(), made.survey())));
    }

    /** The user can live with a risk: findings of the kind do not count any more. */
    void accept(String kind, String reason) {
        health.decide(before -> before.accepting(kind, reason.strip()));
        tell();
    }

    /** They count again. */
    void takeBack(String kind) {
        health.decide(before -> before.without(kind));
        tell();
    }

    /** Called once per frame while the page is shown. */
    public void pulse() {
        health.attend();
        tell();
    }

    /** Looks again, at once. */
    public void examine() {
        health.attend();
        health.examine();
        tell();
    }

    private void tell() {
        HealthViewModel.State now = health.seen().get();
        if (now == told && standing.equals(health.standing().get())) {
            return;
        }
        told = now;
        standing = health.standing().get();
        NodeNames names = NodeNames.of(moment.snapshot().get());
        state.set(new State(
                now.diagnosis().flatMap(made -> standing.map(one -> writer.write(made, one, names))),
                now.isExamining(),
                now.failure(),
                standing.filter(HealthVerdict::isOperating).isPresent()));
    }
}
