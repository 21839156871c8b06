package org.clusterarium.views.operation;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.PlanWords;

/** Surveys the deployment, makes a plan that needs no wizard, and stages it. */
public final class PlanStager {
    private final MomentViewModel moment;
    private final Messages texts;
    private final Executor windowThread;
    private final Consumer<Optional<String>> onProblem;
    private Optional<StagedPlanViewModel> target = Optional.empty();

    /**
     * @param windowThread runs a task later on the window's thread
     * @param onProblem gets the reason why no plan was made, or empty if one was made
     */
    public PlanStager(
            MomentViewModel moment, Locale language, Executor windowThread, Consumer<Optional<String>> onProblem) {
        this.moment = moment;
        this.texts = Messages.of(OperationStrip.class, "Operation", language);
        this.windowThread = windowThread;
        this.onProblem = onProblem;
    }

    /** Sets where each new plan is staged. */
    public void stageIn(StagedPlanViewModel staged) {
        target = Optional.of(staged);
    }

    /** Returns at once. The planner may refuse with a {@link RefusedException}. */
    public void plan(Function<ClusterPicture, Plan> planner) {
        planFromSurvey(Set.of(), survey -> planner.apply(survey.picture()));
    }

    /** As {@link #plan}, for a planner that needs the whole survey, with these measures of every slot. */
    public void planFromSurvey(Set<Measure> measures, Function<ClusterSurvey, Plan> planner) {
        surveyAndStage(measures, any -> CompletableFuture.completedStage(planner));
    }

    /** As {@link #planFromSurvey}, for a planner that also needs to know why another program must finish first. */
    public void planRepair(Set<Measure> measures, BiFunction<ClusterSurvey, Optional<Reason>, Plan> planner) {
        surveyAndStage(
                measures,
                inspection -> inspection.lockHolder().thenApply(holder -> survey -> planner.apply(survey, holder)));
    }

    private void surveyAndStage(
            Set<Measure> measures, Function<Inspection, CompletionStage<Function<ClusterSurvey, Plan>>> planners) {
        Optional<Inspection> inspection = moment.live().get() ? moment.inspection() : Optional.empty();
        if (inspection.isEmpty()) {
            onProblem.accept(Optional.of(texts.get("problem.past")));
            return;
        }
        moment.resumeSimulation();
        inspection
                .get()
                .survey(measures)
                .thenCombine(planners.apply(inspection.get()), (survey, planner) ->
                        (Runnable) () -> stage(planner, survey, measures))
                .whenComplete((staging, failure) -> windowThread.execute(() -> {
                    onProblem.accept(Optional.ofNullable(failure).map(Failures::message));
                    if (failure == null) {
                        staging.run();
                    }
                }));
    }

    private void stage(Function<ClusterSurvey, Plan> planner, ClusterSurvey survey, Set<Measure> measures) {
        try {
            Plan plan = planner.apply(survey);
            // the survey of Plan again measures no slots
            target.ifPresent(staged -> staged.stage(plan, survey, measures.isEmpty() ? planner : any -> plan));
        } catch (RefusedException impossible) {
            NodeNames names = NodeNames.of(moment.snapshot().get());
            onProblem.accept(Optional.of(new PlanWords(texts.locale(), names).reason(impossible.reason())));
        }
    }
}
