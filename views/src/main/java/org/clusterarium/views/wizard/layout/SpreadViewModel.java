package org.clusterarium.views.wizard.layout;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that spreads masters and replicas. It has no choices. */
public final class SpreadViewModel extends WizardRequest {
    public SpreadViewModel(Locale language) {
        super("spread", 1, Messages.of(SpreadViewModel.class, "Spread", language));
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        return () -> {
            Plan plan = LayoutPlanner.spread(surveyed.picture(), List.of());
            return plan.isEmpty() ? new WizardDraft.NoChange(texts().get("nothing")) : new WizardDraft.Planned(plan);
        };
    }

    @Override
    protected String errorField() {
        return "result";
    }
}
