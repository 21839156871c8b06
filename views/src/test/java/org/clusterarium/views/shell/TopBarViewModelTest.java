package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.shell.TopBarViewModel.MomentKind;
import org.junit.jupiter.api.Test;

class TopBarViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final TopBarViewModel topBar = new TopBarViewModel(moment);

    @Test
    void withoutADeploymentThereIsNoMode() {
        assertThat(topBar.pills().get().mode()).isEmpty();
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));
        assertThat(topBar.pills().get().mode()).contains(ConnectionMode.LAB);
    }

    @Test
    void theMomentIsLiveThenPausedThenAReplay() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));
        assertThat(topBar.pills().get().moment()).isEqualTo(MomentKind.LIVE);

        moment.togglePlaying();
        assertThat(topBar.pills().get().moment()).isEqualTo(MomentKind.PAUSED);

        moment.togglePlaying();
        assertThat(topBar.pills().get().moment()).isEqualTo(MomentKind.REPLAY);
    }

    @Test
    void oldAnswersAreNotCalledLive() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END);
        moment.deployment().set(Optional.of(sample));

        sample.setNow(SampleDeployment.END + 10_000_000);
        moment.pulse(0);

        assertThat(topBar.pills().get().moment()).isEqualTo(MomentKind.DELAYED);
    }
}
