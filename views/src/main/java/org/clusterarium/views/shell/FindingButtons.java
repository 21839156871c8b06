package org.clusterarium.views.shell;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.doctor.FindingAction;
import org.clusterarium.views.operation.PlanStager;
import org.clusterarium.views.words.Messages;

/** Carries out what the button of a finding says. */
final class FindingButtons {
    private final WindowViewModel window;
    private final WizardDialogs wizards;
    private final LabControl lab;
    private final ConnectionDialogs connection;
    private final Messages texts;
    private final PlanStager plans;

    FindingButtons(
            WindowViewModel window,
            WizardDialogs wizards,
            LabControl lab,
            ConnectionDialogs connection,
            Locale language) {
        this.connection = connection;
        texts = Messages.of(WindowView.class, "Shell", language);
        this.window = window;
        this.wizards = wizards;
        this.lab = lab;
        plans = new PlanStager(
                window.moment(),
                language,
                window.windowThread(),
                problem -> problem.ifPresent(reason -> window.showNotice(new Notice(Notice.Severity.INFO, reason))));
        plans.stageIn(window.staged());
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
            case FindingAction.Wizard it when it.equals(FindingAction.Wizard.ADD_SENTINEL) -> wizards.addSentinel();
            case FindingAction.Wizard it when it.equals(FindingAction.Wizard.ADD_MASTER) -> wizards.addMaster();
            case FindingAction.Wizard it -> wizards.open(it.kind(), it.node(), Optional.empty());
            case FindingAction.Rebalance it -> wizards.rebalance(it.by());
            case FindingAction.Page it -> window.navigation().show(it.id(), it.rows());
            case FindingAction.Staged it -> plans.plan(it.planner());
            case FindingAction.Fix it ->
                plans.planRepair(
                        it.option() == FixOption.BRING_BACK_KEYS || it.option() == FixOption.DELETE_DIFFERING_COPIES
                                ? Set.of(Measure.KEYS)
                                : Set.of(),
                        (survey, holder) -> fix(survey, holder, Set.of(it.option())));
            case FindingAction.Repair _ ->
                plans.planRepair(Set.of(), (survey, holder) -> fix(survey, holder, Set.of()));
            case FindingAction.AddSentinelAddresses _ ->
                connection.current().ifPresent(shown -> connection.edit(shown.settings()));
            case FindingAction.Heal it -> lab.inject(it.repair());
            case FindingAction.Command it ->
                whenOperating(
                        it,
                        () -> inConsole(
                                it.server(),
                                address -> window.console()
                                        .enterAt(
                                                address,
                                                it.line(),
                                                () -> window.health().proposes(it))));
            case FindingAction.Draft it ->
                whenOperating(
                        it,
                        () -> inConsole(it.server(), address -> window.console().beginAt(address, it.line())));
        }
    }

    private static Plan fix(ClusterSurvey survey, Optional<Reason> lockHolder, Set<FixOption> options) {
        FixPlan fix = FixPlanner.plan(new FixRequest(survey.observation(), survey.holdings(), options));
        if (lockHolder.isPresent() && LockClaim.delaysRepair(fix.plan())) {
            throw new RefusedException(lockHolder.get());
        }
        if (fix.plan().isEmpty() && !fix.left().isEmpty()) {
            throw new RefusedException(fix.left().getFirst());
        }
        return fix.plan();
    }

    /** Runs a task that changes a server. In OBSERVE mode, it offers the switch to OPERATE first. */
    private void whenOperating(FindingAction action, Runnable task) {
        if (window.moment().mode() != ConnectionMode.OBSERVE) {
            task.run();
            return;
        }
        Notice.Step step = new Notice.Step(texts.get("finding.operate"), () -> operateAndRun(task));
        window.showNotice(
                new Notice(Notice.Severity.INFO, texts.get("finding.observes", action.subject()), Optional.of(step)));
    }

    private void operateAndRun(Runnable task) {
        if (window.moment().mode() == ConnectionMode.OBSERVE) {
            connection.toggleMode();
        }
        // a production connection first asks for its name
        if (window.moment().mode() == ConnectionMode.OPERATE) {
            task.run();
        }
    }

    /** Opens the console, and passes on the address of a server or a Sentinel. */
    private void inConsole(NodeId server, Consumer<NodeAddress> task) {
        DeploymentSnapshot now = window.moment().snapshot().get();
        now.topology()
                .node(server)
                .map(ClusterNode::address)
                .or(() -> now.sentinels().byKey(server).map(SentinelReports.SentinelReport::address))
                .ifPresent(address -> {
                    window.navigation().show("console");
                    task.accept(address);
                });
    }
}
