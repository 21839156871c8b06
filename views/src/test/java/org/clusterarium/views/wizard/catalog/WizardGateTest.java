package org.clusterarium.views.wizard.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.wizard.WizardBench;
import org.junit.jupiter.api.Test;

class WizardGateTest {
    private final WizardBench bench = new WizardBench();

    @Test
    void theGateSaysWhyNothingCanBeOpened() {
        WizardGate gate = new WizardGate(bench.moment(), Optional::empty, Locale.ENGLISH);
        assertThat(List.of(WizardKind.values()))
                .filteredOn(kind -> gate.obstacle(kind).isPresent())
                .containsExactly(WizardKind.CREATE, WizardKind.RESTORE, WizardKind.PASSWORD, WizardKind.CERTIFICATES);
        assertThat(gate.obstacle(WizardKind.RESTORE)).contains("the test client fills a lab");
        assertThat(gate.obstacle(WizardKind.CREATE)).contains("this is already a cluster");
        bench.moment().seek(SampleDeployment.START);
        assertThat(gate.obstacle(WizardKind.RESHARD)).contains("go live first");
        bench.moment().deployment().set(Optional.empty());
        assertThat(gate.obstacle(WizardKind.RESHARD)).contains("nothing is shown yet");
    }

    @Test
    void serversOfAnotherProductAreOnlyWatched() {
        Health health =
                Health.of(List.of(new ReplicationFinding.OtherProduct("Kvrocks")), Health.Circumstances.DEFAULT);
        WizardGate gate = new WizardGate(bench.moment(), () -> Optional.of(health), Locale.ENGLISH);

        assertThat(gate.label(WizardKind.FAILOVER)).isEqualTo("Fail over… (use the tools of Kvrocks)");
        assertThat(gate.obstacle(WizardKind.RESHARD)).isPresent();
    }
}
