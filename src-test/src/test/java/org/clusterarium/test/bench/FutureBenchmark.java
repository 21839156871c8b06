package org.clusterarium.test.bench;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.test.window.LabWindow;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.Test;

/**
 * A simulation of a hundred nodes in the window: how long until another future is shown, how long until another moment is drawn, and how much memory ten virtual
 * minutes take. It has no peer.
 */
class FutureBenchmark {
    private static final long SECOND = 1_000_000;
    private static final int FORKS = 3;
    private static final int JUMPS = 40;

    @Test
    void aHundredNodes() throws IOException {
        BenchReport report = new BenchReport("futures");
        LabWindow.startToolkit();
        WindowView window = LabWindow.onFx(FutureBenchmark::open);
        try (OwnLabs labs = new OwnLabs(window.viewModel())) {
            change(labs::install);
            Scenario scenario = Scenario.of(new LabOptions(10, 50, 1, 7000, 5_000), 42);
            change(() -> window.viewModel().simulations().get().orElseThrow().open(ScenarioText.line(scenario)));
            Deployment first = another(window, Optional.empty());
            runTo(first, 70);
            double[] forks = new double[FORKS];
            for (int i = 0; i < FORKS; i++) {
                runTo(first, 71 + i);
                show(window, first);
                // the time in which a person makes up their mind
                LockSupport.parkNanos(5_000_000_000L);
                long start = System.nanoTime();
                change(() -> window.run("fork"));
                another(window, Optional.of(first));
                forks[i] = (System.nanoTime() - start) / 1e6;
                change(() -> window.run("endLab"));
            }
            report.put("until another future is shown, ms", Arrays.toString(forks));
            report.put("until another future is shown, median, ms", BenchReport.median(forks));
            show(window, first);
            double[] jumps = jumps(window, first);
            report.put("until another moment of the last minute is drawn, median, ms", BenchReport.median(jumps));
            report.put("the same, slowest, ms", Arrays.stream(jumps).max().orElse(0));
            runTo(first, 600);
            report.put("heap in use after ten virtual minutes, MB", heap() / 1e6);
        } finally {
            change(() -> {
                window.getScene().getWindow().hide();
                window.dispose();
            });
            report.write();
        }
    }

    private static void show(WindowView window, Deployment simulation) {
        change(() -> window.viewModel().watch(simulation));
    }

    private static WindowView open() {
        WindowView view = new WindowView(new WindowViewModel(WindowSettings.DEFAULT, Platform::runLater));
        Stage stage = new Stage();
        stage.setScene(new Scene(view, 1440, 900));
        stage.show();
        return view;
    }

    private static void change(Runnable change) {
        LabWindow.onFx(() -> {
            change.run();
            return true;
        });
    }

    private static double[] jumps(WindowView window, Deployment simulation) {
        SplittableRandom random = new SplittableRandom(1);
        double[] millis = new double[JUMPS];
        for (int i = 0; i < JUMPS; i++) {
            long moment = simulation.nowMicros() - random.nextLong(60 * SECOND);
            millis[i] = LabWindow.onFx(() -> {
                long start = System.nanoTime();
                window.viewModel().moment().seek(moment);
                window.renderFrame(0);
                return (System.nanoTime() - start) / 1e6;
            });
        }
        return millis;
    }

    private static void runTo(Deployment simulation, int second) {
        SimulationClock clock = simulation.clock().orElseThrow();
        long moment = VirtualClock.START_MICROS + second * SECOND;
        clock.runTo(moment);
        Await.until("second " + second, 300, () -> simulation.nowMicros() >= moment && clock.speed() == 0);
    }

    private static Deployment another(WindowView window, Optional<Deployment> than) {
        Await.quickly("another simulation is shown", 60, () -> {
            Optional<Deployment> shown = LabWindow.onFx(
                    () -> window.viewModel().moment().deployment().get());
            return shown.isPresent() && !shown.equals(than);
        });
        return LabWindow.onFx(
                () -> window.viewModel().moment().deployment().get().orElseThrow());
    }

    private static long heap() {
        Runtime runtime = Runtime.getRuntime();
        runtime.gc();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
