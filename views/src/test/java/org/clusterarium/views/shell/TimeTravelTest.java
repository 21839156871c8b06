package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleHistory;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** From the page History into the timeline and back, in the whole window. */
class TimeTravelTest {
    private final SampleHistory shop = new SampleHistory();
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, tasks::add);
    private WindowView view;
    private Stage stage;

    @BeforeEach
    void open() {
        view = FxStage.onFx(() -> {
            window.watch(shop);
            return new WindowView(window);
        });
        stage = FxStage.show(view, Theme.DARK, 1440, 900);
    }

    @AfterEach
    void close() {
        FxStage.onFx(() -> {
            view.dispose();
            stage.close();
        });
    }

    private void await(Supplier<Boolean> condition) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!FxStage.onFx(() -> {
            view.renderFrame(0);
            return condition.get();
        })) {
            assertThat(System.nanoTime()).as("within 30 s").isLessThan(end);
            Optional.ofNullable(tasks.poll(50, TimeUnit.MILLISECONDS)).ifPresent(FxStage::onFx);
        }
    }

    private void key(String id, KeyCode code) {
        FxStage.onFx(() -> view.lookup(id)
                .fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, false, false, false)));
    }

    private DeploymentSnapshot shown() {
        return FxStage.onFx(() -> window.moment().snapshot().get());
    }

    @Test
    void anIncidentOpensInTheTimelineAndLiveLeadsBack() throws InterruptedException {
        FxStage.onFx(() -> {
            window.history().showIncident(shop.incident().startMicros());
            view.run("show.history");
        });
        await(() -> window.history().review().get().isPresent());
        FxStage.settle(stage, () -> view.renderFrame(0));
        FxStage.picture(stage, "window-history-dark");
        key("#history-chart", KeyCode.LEFT);
        assertThat(FxStage.onFx(() -> view.lookup("#history-chart").getAccessibleText()))
                .as("15 minutes ago")
                .contains(":6381 · 886");

        key("#history-incidents", KeyCode.ENTER);
        await(window.moment()::isPast);

        assertThat(shown().timeMicros()).isBetween(SampleDeployment.KILL, SampleDeployment.FIRST_PFAIL);
        assertThat(shown().answers(SampleDeployment.HOST02_6381)).isFalse();
        assertThat(FxStage.onFx(() -> window.navigation().tab().get())).isEqualTo(DeploymentPage.Place.LIVE);
        assertThat(window.moment().timeline().orElseThrow().events(0, Long.MAX_VALUE))
                .hasAtLeastOneElementOfType(TraceEvent.Promoted.class);
        assertThat(window.deployments()).containsExactly(shop);

        FxStage.onFx(() -> window.moment().seek(SampleDeployment.BOOT - 1_000_000));
        await(() -> window.health()
                .verdict()
                .get()
                .filter(now -> now.health().state() == HealthState.AT_RISK)
                .isPresent());

        FxStage.onFx(() -> view.run("live"));
        assertThat(window.moment().deployment().get()).contains(shop);
        assertThat(window.moment().live().get()).isTrue();
    }

    @Test
    void aCalmMomentHasItsOwnFiguresAndAnUnwatchedOneIsUnknown() throws InterruptedException {
        FxStage.onFx(() -> window.travel().open(SampleHistory.FIRST - Period.DAY));
        await(() -> window.notice().get().isPresent());
        assertThat(window.notice().get().orElseThrow().text()).startsWith("Nothing was recorded on");
        assertThat(window.moment().isPast()).isFalse();

        FxStage.onFx(() -> window.travel().open(SampleHistory.FIRST + Period.HOUR));
        await(window.moment()::isPast);
        assertThat(shown().nodes().get(SampleDeployment.HOST02_6381).keys()).isEqualTo(60);

        FxStage.onFx(() -> view.run("nextEvent"));
        await(() -> window.moment().timeMicros().get() >= SampleDeployment.START);

        FxStage.onFx(() -> window.remove(shop));
        assertThat(window.moment().deployment().get())
                .as("its past goes with a connection")
                .isEmpty();
    }
}
