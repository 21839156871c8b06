package org.clusterarium.views.wizard.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import org.clusterarium.views.wizard.WizardBench;
import org.junit.jupiter.api.Test;

class ReplaceHostViewModelTest {
    private final WizardBench bench = new WizardBench();

    @Test
    void theHostMustBeChosen() {
        ReplaceHostViewModel request = bench.open(new ReplaceHostViewModel(Optional.empty(), Locale.ENGLISH));
        bench.frame().next();

        assertThat(request.hosts().get()).contains("host01", "host02");
        assertThat(bench.problem()).isEqualTo("result: Choose the host and press Next.");
    }
}
