package org.clusterarium.views.wizard.newlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.watch.NewLab;
import org.junit.jupiter.api.Test;

class NewLabViewModelTest {
    private final List<NewLab> started = new ArrayList<>();
    private final NewLabViewModel lab = new NewLabViewModel(started::add);

    @Test
    void everyKindBeginsWithItsUsualNumbers() {
        lab.open();
        lab.kind().set(NewLab.Kind.SENTINELS);
        lab.start();
        lab.kind().set(NewLab.Kind.CLUSTER);
        lab.start();

        assertThat(started).containsExactly(NewLab.Kind.SENTINELS.defaults(), NewLab.Kind.CLUSTER.defaults());
        assertThat(lab.isOpen().get()).isFalse();
    }

    @Test
    void theChosenLabIsStartedAndRemembered() {
        lab.kind().set(NewLab.Kind.SENTINELS);
        lab.simulated().set(true);
        lab.seed().set(7);
        lab.sentinels().set(5);
        lab.masters().set(2);
        lab.start();
        lab.open();

        assertThat(started).containsExactly(new NewLab(NewLab.Kind.SENTINELS, true, 3, 2, 2, 5, 5_000, 7));
        assertThat(lab.sentinels().get()).isEqualTo(5);
    }

    @Test
    void cancellingStartsNothing() {
        lab.open();
        lab.cancel();

        assertThat(lab.isOpen().get()).isFalse();
        assertThat(started).isEmpty();
    }

    @Test
    void emptyServersAreNeverShownAsSimulated() {
        lab.simulated().set(true);
        lab.kind().set(NewLab.Kind.SERVERS);

        assertThat(lab.simulated().get()).isFalse();
    }
}
