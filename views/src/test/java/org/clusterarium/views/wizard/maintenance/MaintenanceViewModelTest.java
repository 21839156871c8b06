package org.clusterarium.views.wizard.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.wizard.catalog.WizardRequests.make;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.wizard.WizardBench;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.junit.jupiter.api.Test;

class MaintenanceViewModelTest {
    private final WizardBench bench = new WizardBench();

    @Test
    void theHostThatWasPointedAtIsHandedOver() {
        MaintenanceViewModel request =
                bench.open(make(WizardKind.MAINTENANCE, Optional.empty(), MaintenanceViewModel.class));
        assertThat(bench.plan().steps())
                .anyMatch(step -> step instanceof PlanStep.HandOver handOver
                        && handOver.host().equals("host02"));
        request.hosts()
                .options()
                .get()
                .forEach(host -> request.hosts().ticked(host).set(false));
        assertThat(bench.frame().currentPreview().get().draft()).isInstanceOf(WizardDraft.Missing.class);
    }

    @Test
    void aNewVersionIsInstalledOneServerAfterTheOther() {
        MaintenanceViewModel request =
                bench.open(make(WizardKind.MAINTENANCE, Optional.empty(), MaintenanceViewModel.class));
        assertThat(request.failBack().get()).isTrue();
        request.purpose().set(MaintenanceViewModel.Purpose.VERSION);
        request.version().set(" 8.6 ");
        assertThat(request.failBack().get()).isFalse();
        assertThat(bench.plan().steps())
                .filteredOn(PlanStep.VerifyRestart.class::isInstance)
                .isNotEmpty()
                .allMatch(step -> step instanceof PlanStep.VerifyRestart verify
                        && verify.version().equals("8.6")
                        && verify.nodes().size() == 1);

        request.version().set("newest");
        assertThat(bench.frame().currentPreview().get().draft()).isInstanceOf(WizardDraft.Problem.class);
    }

    /** With all servers on one host, nobody could take over while it is away. */
    @Test
    void aSingleHostIsHandedOverNodeByNode() {
        ClusterSurvey three = SampleOperations.survey(bench.moment().snapshot().get());
        Map<NodeId, String> one = new TreeMap<>(bench.moment().snapshot().get().hostNames());
        one.replaceAll((node, host) -> "host01");
        bench.operations()
                .showing(new ClusterSurvey(
                        three.timeMicros(),
                        three.observation(),
                        new ClusterPicture(
                                three.picture().topology(),
                                one,
                                three.picture().facts(),
                                three.picture().figures()),
                        three.holdings(),
                        List.of()));
        bench.open(new MaintenanceViewModel(Optional.empty(), Locale.ENGLISH));
        assertThat(bench.plan().steps())
                .filteredOn(PlanStep.HandOver.class::isInstance)
                .hasSize(6)
                .allMatch(step ->
                        step instanceof PlanStep.HandOver free && free.nodes().size() == 1);
    }

    @Test
    void aHostThatAnnouncesANameIsFoundByItsAddress() {
        ClusterSurvey seen = SampleOperations.survey(bench.moment().snapshot().get());
        bench.operations()
                .showing(new ClusterSurvey(
                        seen.timeMicros(),
                        seen.observation(),
                        ClusterPicture.of(seen.picture().topology()),
                        seen.holdings(),
                        seen.troubles()));

        MaintenanceViewModel request = bench.open(new MaintenanceViewModel(Optional.of("host02"), Locale.ENGLISH));

        assertThat(request.hosts().chosen()).extracting(host -> host.name()).containsExactly("127.0.0.12");
    }
}
