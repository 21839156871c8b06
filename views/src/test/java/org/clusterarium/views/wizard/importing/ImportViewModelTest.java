package org.clusterarium.views.wizard.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.wizard.catalog.WizardRequests.make;

import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.wizard.WizardBench;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.junit.jupiter.api.Test;

class ImportViewModelTest {
    private final WizardBench bench = new WizardBench();

    @Test
    void anImportNeedsAnAddressOutsideTheCluster() {
        ImportViewModel request = bench.open(make(WizardKind.IMPORT, Optional.empty(), ImportViewModel.class));
        request.source().set("127.0.0.11:6381");
        bench.frame().next();
        assertThat(bench.problem()).contains("The source is a node of this cluster");
        request.source().set("10.0.0.9:6379");
        bench.operations().setDatabases(Map.of(0, 12L, 3, 4L));
        request.user().set("reader");
        request.password().set("secret");
        request.checkFirstPage();
        assertThat(bench.operations().asked()).contains("databases 10.0.0.9:6379 reader:secret");
        assertThat(request.databases().options().get())
                .containsExactly(new ImportViewModel.Database(0, 12), new ImportViewModel.Database(3, 4));
        request.replace().set(true);
        NodeAddress outside = new NodeAddress("10.0.0.9", 6379, 0);
        assertThat(bench.plan().steps()).containsExactly(new PlanStep.ImportKeys(outside, true, true, 0, 0));

        request.databases().ticked(new ImportViewModel.Database(0, 12)).set(false);
        assertThat(bench.problem()).startsWith("databases: Choose at least one");
        request.databases().ticked(new ImportViewModel.Database(3, 4)).set(true);
        assertThat(bench.plan().steps())
                .as("the cluster has one database")
                .containsExactly(new PlanStep.ImportKeys(outside, true, true, 3, 0));

        request.password().set("another");
        assertThat(bench.frame().currentPreview().get().draft())
                .as("the server has to be asked anew")
                .isInstanceOf(WizardDraft.Missing.class);
    }
}
