package org.clusterarium.views.wizard.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.wizard.catalog.WizardRequests.make;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.views.wizard.WizardBench;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.junit.jupiter.api.Test;

class RestoreViewModelTest {
    private final WizardBench bench = new WizardBench();

    private static ClusterSurvey withoutKeys(ClusterSurvey survey) {
        ClusterPicture picture = survey.picture();
        return new ClusterSurvey(
                survey.timeMicros(),
                survey.observation(),
                new ClusterPicture(picture.topology(), picture.domains(), Map.of(), picture.figures()),
                survey.holdings(),
                survey.troubles());
    }

    @Test
    void theFilesAreReadBeforeThereIsAPlan() {
        ClusterSurvey usual =
                bench.operations().survey(Set.of()).toCompletableFuture().join();
        bench.operations().showing(withoutKeys(usual));
        RestoreViewModel request = bench.open(make(WizardKind.RESTORE, Optional.empty(), RestoreViewModel.class));
        assertThat(bench.frame().currentPreview().get().draft()).isInstanceOf(WizardDraft.Missing.class);

        request.folder().set(" /backups ");
        bench.operations().setModules(Map.of("ReJSON-RL", 7L));
        bench.frame().next();
        assertThat(bench.operations().asked()).contains("backup /backups");
        assertThat(bench.problem()).startsWith("withoutModules: ").contains("ReJSON-RL (7)");

        request.withoutModules().set(true);
        assertThat(bench.plan().steps())
                .containsExactly(new PlanStep.RestoreData("/backups", 12_345, true, Optional.of("f00d")));

        request.folder().set("/others");
        assertThat(bench.frame().currentPreview().get().draft()).isInstanceOf(WizardDraft.Missing.class);
    }
}
