package org.clusterarium.app.console;

import java.util.List;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.SlotSet;

/**
 * A plan, and what it was made from.
 *
 * @param notes what a person should know besides: what the plan leaves as it is
 * @param found what a look at the slots that move has shown
 * @param pace at which its keys will move
 */
record PreviewedPlan(Plan plan, ClusterSurvey survey, List<String> notes, MoveContents found, OperationPace pace) {
    PreviewedPlan {
        notes = List.copyOf(notes);
    }

    PreviewedPlan(Plan plan, ClusterSurvey survey, List<String> notes) {
        this(plan, survey, notes, MoveContents.UNKNOWN, OperationPace.FULL);
    }

    /** A plan from a file, which may have been carried out before. */
    static PreviewedPlan ofSaved(Plan saved, ClusterSurvey survey) {
        Plan plan = saved.unlessArrived(survey.picture().topology());
        boolean isDone = plan.isEmpty() && !saved.isEmpty();
        return new PreviewedPlan(
                plan, survey, isDone ? List.of("All slots of this plan are where it would bring them") : List.of());
    }

    PreviewedPlan with(MoveContents contents) {
        return new PreviewedPlan(plan, survey, notes, contents, pace);
    }

    PreviewedPlan at(OperationPace chosen) {
        return new PreviewedPlan(plan, survey, notes, found, chosen);
    }

    PlanPreview preview() {
        MoveRates usual = MoveRates.DEFAULT;
        MoveRates rates = pace.isLimited() ? usual.limitedTo(pace.keysPerSecond()) : usual;
        SlotSet byServers = found.risks().stream()
                .map(risk -> risk instanceof Risk.ByServers moved ? moved.slots() : SlotSet.EMPTY)
                .reduce(SlotSet.EMPTY, SlotSet::plus);
        return PlanPreview.of(plan, found.in(survey.picture()), rates, byServers)
                .with(found.risks());
    }
}
