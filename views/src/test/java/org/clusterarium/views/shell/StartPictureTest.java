package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import javafx.scene.control.Label;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class StartPictureTest {
    @Test
    void theReplayRestsOnItsFirstMomentWhileTheUserIsAway() {
        FxStage.onFx(() -> {
            WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Runnable::run);
            StartPicture picture = new StartPicture(window, Messages.of(WindowView.class, "Shell", Locale.ENGLISH));
            picture.show(new SampleDeployment(SampleDeployment.END));
            String first = sentenceAfter(0, picture);
            assertThat(sentenceAfter(SampleDeployment.KILL + 1_000_000 - SampleDeployment.START, picture))
                    .isNotEqualTo(first);

            window.moment().unattended().set(true);

            assertThat(sentenceAfter(100_000, picture)).isEqualTo(first);
        });
    }

    private static String sentenceAfter(long micros, StartPicture picture) {
        picture.pulse(micros);
        picture.draw();
        return ((Label) picture.lookup("#moment")).getText();
    }
}
