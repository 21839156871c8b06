package org.clusterarium.views.wizard.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.clusterarium.views.wizard.WizardBench;
import org.junit.jupiter.api.Test;

class AddShardViewModelTest {
    private final WizardBench bench = new WizardBench();

    @Test
    void aLabThatStartsNoServerSaysSo() {
        bench.open(new AddShardViewModel(Locale.ENGLISH));
        bench.frame().next();

        assertThat(bench.problem()).isEqualTo("result: This lab starts no further nodes");
        assertThat(bench.frame().page().get()).isZero();
    }
}
