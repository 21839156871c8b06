package org.clusterarium.views.investigate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.investigate.Participation;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.InvestigationWords.Summary;
import org.junit.jupiter.api.Test;

class InvestigationViewModelTest {
    private static final long FRAME = 16_000;

    private final SampleOperations servers = new SampleOperations();
    private final MomentViewModel moment = new MomentViewModel();
    private int asked;
    private final InvestigationViewModel page = new InvestigationViewModel(moment, Runnable::run, this::answer);

    private Report answer(Investigator nodes) {
        asked++;
        return new Report(
                new Summary("Answer " + asked, ""),
                new LinkedHashMap<>(Map.of(Report.Arrangement.BY_TIME, new Table(List.of(), List.of()))),
                List.of(),
                new Participation(1, 1, Map.of(), Map.of()),
                Set.of());
    }

    private void connect() {
        moment.deployment().set(Optional.of(new SampleRemote(ConnectionLabel.NONE).offering(servers)));
    }

    private String answer() {
        return page.state().get().report().orElseThrow().summary().answer();
    }

    @Test
    void nodesAreAskedAtOnceAndThenEveryTenSeconds() {
        connect();
        page.pulse(FRAME);
        assertThat(answer()).isEqualTo("Answer 1");
        page.pulse(InvestigationViewModel.REFRESH_MICROS - 1);
        assertThat(asked).isEqualTo(1);
        page.pulse(1);
        assertThat(answer()).isEqualTo("Answer 2");
    }

    @Test
    void onlyWhatTheUserAskedForMayMoveRowsUnderThePointer() {
        connect();
        page.pulse(FRAME);
        assertThat(page.state().get().isUserRequested()).isTrue();
        page.pulse(InvestigationViewModel.REFRESH_MICROS);
        assertThat(page.state().get().isUserRequested()).isFalse();
        page.refresh();
        assertThat(page.state().get().isUserRequested()).isTrue();
    }

    @Test
    void theLastAnswerStaysWhenNodesCannotBeAskedAnyMore() {
        connect();
        page.pulse(FRAME);
        servers.refuseInvestigations();
        page.refresh();
        assertThat(page.state().get().failure()).contains("No node answers.");
        assertThat(answer()).isEqualTo("Answer 1");
    }

    @Test
    void anotherDeploymentIsAskedAnew() {
        connect();
        page.pulse(FRAME);
        connect();
        assertThat(page.state().get().report()).isEmpty();
        page.pulse(FRAME);
        assertThat(answer()).isEqualTo("Answer 2");
    }

    @Test
    void nodesAreAskedOnceMoreWhenAnOperationHasEnded() {
        connect();
        DeploymentIdentity now = DeploymentIdentity.of(moment.snapshot().get().topology());
        List<PlanStep> steps = List.of(new PlanStep.Shutdown(SampleDeployment.HOST01_6382));
        servers.start(new Plan(PlanKind.REMOVE_NODE, now, List.of(), steps), OperationPace.FULL);
        page.pulse(FRAME);

        servers.finishSteps(1);
        page.pulse(FRAME);
        page.pulse(FRAME);

        assertThat(answer()).isEqualTo("Answer 2");
    }

    @Test
    void aPageThatWasHiddenAsksAgainAtOnce() {
        SampleRemote remote = new SampleRemote(ConnectionLabel.NONE).offering(servers);
        moment.deployment().set(Optional.of(remote));
        page.pulse(FRAME);

        remote.setNow(remote.nowMicros() + 2 * InvestigationViewModel.REFRESH_MICROS);
        page.pulse(FRAME);
        page.pulse(FRAME);

        assertThat(answer()).isEqualTo("Answer 2");
    }
}
