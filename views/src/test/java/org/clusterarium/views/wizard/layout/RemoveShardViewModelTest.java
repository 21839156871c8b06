package org.clusterarium.views.wizard.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.wizard.WizardBench;
import org.junit.jupiter.api.Test;

class RemoveShardViewModelTest {
    private final WizardBench bench = new WizardBench();

    @Test
    void aReplicaStandsForItsShard() {
        bench.open(new RemoveShardViewModel(Optional.of(SampleDeployment.HOST01_6382), Locale.ENGLISH));

        assertThat(bench.plan().leavingNodes().map(Plan.PlannedNode::id))
                .hasSize(2)
                .startsWith(SampleDeployment.HOST01_6382);
    }
}
