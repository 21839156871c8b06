package org.clusterarium.views.wizard.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.clusterarium.views.wizard.WizardBench;
import org.clusterarium.views.wizard.WizardDraft;
import org.junit.jupiter.api.Test;

class SpreadViewModelTest {
    private final WizardBench bench = new WizardBench();

    @Test
    void aSoundClusterHasNothingToSpread() {
        bench.open(new SpreadViewModel(Locale.ENGLISH));

        assertThat(bench.frame().currentPreview().get().draft()).isInstanceOf(WizardDraft.NoChange.class);
    }
}
