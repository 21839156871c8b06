package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleSimulation;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Test;

class WindowViewModelTest {
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Runnable::run);

    @Test
    void watchingADeploymentShowsItLiveAndOffersItInThePicker() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.KILL);

        window.watch(sample);

        assertThat(window.page().get()).isEqualTo(new Page.Watching());
        assertThat(window.deployments()).containsExactly(sample);
        assertThat(window.moment().timeMicros().get()).isEqualTo(SampleDeployment.KILL);
    }

    @Test
    void anotherDeploymentForgetsTheSelectionOfTheFirst() {
        window.watch(new SampleDeployment(SampleDeployment.KILL));
        window.selection().node().set(Optional.of(SampleDeployment.HOST01_6381));

        window.watch(new SampleDeployment(SampleDeployment.END));

        assertThat(window.selection().node().get()).isEmpty();
        assertThat(window.deployments()).hasSize(2);
    }

    @Test
    void onlySimulationsStandBesideEachOther() {
        SampleSimulation first = SampleSimulation.at(SampleDeployment.END);
        SampleSimulation other = first.partingAt(SampleDeployment.KILL, "another");
        window.watch(first);
        window.compared().set(Optional.of(first));
        window.watch(other);
        assertThat(window.compared().get()).as("its past is the same").contains(first);

        window.watch(first);
        assertThat(window.compared().get()).as("they change places").contains(other);

        window.watch(SampleSimulation.at(SampleDeployment.END));
        assertThat(window.compared().get()).as("it has begun anew").isEmpty();

        window.compared().set(Optional.of(first));
        window.watch(new SampleDeployment(SampleDeployment.END));
        assertThat(window.compared().get()).as("servers have another time").isEmpty();
    }

    @Test
    void removingTheWatchedDeploymentLeavesTheEmptyPage() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.KILL);
        window.watch(sample);

        window.remove(sample);

        assertThat(window.page().get()).isEqualTo(new Page.Empty());
        assertThat(window.moment().snapshot().get().hosts()).isEmpty();
    }

    @Test
    void settingsReflectTheCurrentWindow() {
        window.appearance().switchTheme();
        window.switchLanguage();
        window.appearance().zoomIn();
        window.appearance().reduceMotion().set(true);
        window.appearance().rememberSize(1000, 700);

        assertThat(window.appearance().settings())
                .isEqualTo(new WindowSettings(Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, true, 110, 1000, 700));
    }

    @Test
    void zoomStaysBetweenOneAndTwo() {
        for (int i = 0; i < 20; i++) {
            window.appearance().zoomIn();
        }
        assertThat(window.appearance().zoomPercent().get()).isEqualTo(200);
        for (int i = 0; i < 20; i++) {
            window.appearance().zoomOut();
        }
        assertThat(window.appearance().zoomPercent().get()).isEqualTo(100);
    }

    @Test
    void settingsOutOfRangeAreMovedIntoIt() {
        WindowSettings odd = new WindowSettings(Theme.DARK, Locale.FRENCH, false, 900, 1, 1_000_000);

        assertThat(odd).isEqualTo(new WindowSettings(Theme.DARK, Locale.ENGLISH, false, 200, 800, 16_384));
    }
}
