package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.clusterarium.app.support.TakenPorts;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestServer;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Every lesson of the application is given on its lab, and its experiments lead to what it says. */
@Tag("slow")
class LessonRunTest extends LessonClaims {
    private static TakenPorts usualPorts;

    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, thread);

    /** Lessons run side by side. If they could use the usual port, one would take it while the hosts of another are off. */
    @BeforeAll
    static void takeTheUsualPort() throws IOException, LabStartException {
        usualPorts = new TakenPorts(LabOptions.DEFAULT, LabOptions.SENTINELS);
    }

    @AfterAll
    static void freeTheUsualPort() throws IOException {
        usualPorts.close();
    }

    @AfterEach
    void endTheThread() {
        thread.shutdown();
    }

    /** On the window's thread. */
    private <T> T get(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, thread).join();
    }

    private boolean isDone(Experiment experiment) {
        return get(() -> {
            window.moment().clock().ifPresent(clock -> clock.run(SimulationClock.AS_FAST_AS_POSSIBLE));
            // as in each frame of the window: an experiment waits until the picture has shown a promotion
            window.moment().pulse(1_000_000);
            window.lesson().pulse(1_000_000);
            assertThat(window.lesson().problem().get()).isEmpty();
            return window.lesson().run(experiment).filter(ExperimentRun::isDone).isPresent();
        });
    }

    private DeploymentSnapshot now() {
        return window.moment().deployment().get().map(ExperimentDriver::latest).orElseThrow();
    }

    private Optional<?> lineOf(Experiment experiment) {
        return window.lesson().run(experiment).flatMap(ExperimentRun::waitsFor);
    }

    @Override
    Optional<TestServer> server() {
        return Optional.empty();
    }

    @Override
    void play(Lesson lesson, List<Experiment> experiments) {
        try (OwnLabs labs = new OwnLabs(window)) {
            get(() -> {
                labs.install();
                window.lesson().open(lesson);
                return true;
            });
            Await.until("the lab is there", () -> get(window.lesson()::isReady));
            for (Experiment experiment : experiments) {
                get(() -> {
                    window.lesson().begin(experiment);
                    return true;
                });
                // a deadline for each line, because the lines of a long experiment together can outlast one
                while (!isDone(experiment)) {
                    Optional<?> line = get(() -> lineOf(experiment));
                    Await.until(
                            () -> get(() -> lineOf(experiment) + " in " + now().probe()),
                            () -> isDone(experiment)
                                    || !get(() -> lineOf(experiment)).equals(line));
                }
                get(() -> {
                    note(
                            window.lesson().result(experiment).orElseThrow(),
                            window.lesson().run(experiment).orElseThrow(),
                            now());
                    return true;
                });
            }
            get(() -> {
                window.lesson().close();
                return true;
            });
        }
    }
}
