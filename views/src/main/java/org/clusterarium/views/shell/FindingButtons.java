package org.clusterarium.views.shell;

import java.util.Locale;
import java.util.Optional;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.doctor.FindingAction;
import org.clusterarium.views.sentinel.SentinelPlans;

/** Carries out what the button of a finding says. */
final class FindingButtons {
    private final WindowViewModel window;
    private final WizardDialogs wizards;
    private final LabControl lab;
    private final SentinelPlans plans;

    FindingButtons(WindowViewModel window, WizardDialogs wizards, LabControl lab, Locale language) {
        this.window = window;
        this.wizards = wizards;
        this.lab = lab;
        plans = new SentinelPlans(
                window.moment(),
                language,
                window.windowThread(),
                problem -> problem.ifPresent(reason -> window.showNotice(new Notice(Notice.Severity.INFO, reason))));
        plans.setOnPlan(window.staged()::stage);
    }

    /** Gives the findings their buttons, except those of wizards that these servers do not offer. */
    void install() {
        window.health().setOnAction(this::perform);
        window.health()
                .offerOnly(action -> !(action instanceof FindingAction.Wizard wizard)
                        || wizards.gate().notOffered(wizard.kind()).isEmpty());
    }

    private void perform(FindingAction action) {
        switch (action) {
            case FindingAction.Wizard it -> wizards.open(it.kind(), it.node(), Optional.empty());
            case FindingAction.Page it -> window.navigation().show(it.id(), it.rows());
            case FindingAction.Staged it -> plans.plan(it.planner());
            case FindingAction.Heal it -> lab.inject(it.repair());
            case FindingAction.Command it ->
                window.moment().snapshot().get().topology().node(it.server()).ifPresent(server -> {
                    window.navigation().show("console");
                    window.console().enterAt(server.address(), it.line());
                });
        }
    }
}
