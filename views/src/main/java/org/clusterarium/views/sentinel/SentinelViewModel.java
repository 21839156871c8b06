package org.clusterarium.views.sentinel;

import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.operation.PlanStager;
import org.clusterarium.views.operation.StagedPlanViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** The view model of the Sentinel page: the Sentinels' reports at the displayed moment, and the actions that stage plans. */
public final class SentinelViewModel {
    private final Messages texts;
    private final PlanStager plans;
    private final ZoneId zone;
    private final ReadOnlyObjectWrapper<SentinelBoard> board = new ReadOnlyObjectWrapper<>(SentinelBoard.EMPTY);
    private final ReadOnlyObjectWrapper<Optional<String>> problem = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final Subscription updates;

    /**
     * @param zone the time zone for times of day
     * @param windowThread runs a task later on the window's thread
     */
    public SentinelViewModel(MomentViewModel moment, Messages texts, ZoneId zone, Executor windowThread) {
        this.texts = texts;
        this.plans = new PlanStager(moment, texts.locale(), windowThread, problem::set);
        this.zone = zone;
        this.updates = moment.snapshot().subscribe(this::show);
    }

    /** The content of the page. It changes only when something visible does. */
    public ReadOnlyObjectProperty<SentinelBoard> board() {
        return board.getReadOnlyProperty();
    }

    /** Why the last attempt to make a plan failed; empty if it succeeded. */
    public ReadOnlyObjectProperty<Optional<String>> problem() {
        return problem.getReadOnlyProperty();
    }

    /** Sets where each new plan is staged. */
    public void stageIn(StagedPlanViewModel staged) {
        plans.stageIn(staged);
    }

    /** Stages a plan that fails over the named master to a replica. */
    public void failOver(String master) {
        plans.plan(picture -> SentinelPlanner.failOver(picture, master, Optional.empty()));
    }

    /** Stages a plan that makes the Sentinels forget dead replicas and Sentinels. */
    public void forgetDead(String master) {
        plans.plan(picture -> SentinelPlanner.forgetDead(picture, master));
    }

    private void show(DeploymentSnapshot now) {
        BoardWriter writer = new BoardWriter(texts, zone, NodeNames.of(now)::ofAddress);
        board.set(new SentinelBoard(writer.write(now.sentinels())));
    }

    public void dispose() {
        updates.unsubscribe();
    }
}
