package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Terminal;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestServer;
import org.clusterarium.views.lesson.Lesson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the lessons claim holds on real servers too. {@code -Dlesson.servers=VALKEY_9} uses one server only. The logs of the servers stay if a lesson fails.
 */
@Tag("nightly")
@EnabledOnOs(OS.LINUX)
@ParameterizedClass
@MethodSource("servers")
class LessonsOnRealServersTest extends LessonClaims {
    /** The real redis-cli moves slots one by one. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final TestServer server;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS, factory = InMemory.class)
    private Path folder;

    LessonsOnRealServersTest(TestServer server) {
        this.server = server;
    }

    /** Servers wait for the disk after each slot that moves, and a busy disk looks like a dead host. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test) throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "clusterarium-lesson");
        }
    }

    static List<TestServer> servers() {
        return List.of(System.getProperty("lesson.servers", "REDIS_7,REDIS_8_6,VALKEY_9")
                        .split(","))
                .stream()
                .map(TestServer::valueOf)
                .toList();
    }

    @Override
    Optional<TestServer> server() {
        return Optional.of(server);
    }

    @Override
    void play(Lesson lesson, List<Experiment> experiments) {
        LabOptions options = LabOptions.of(lesson.lab());
        List<Fault> faults = experiments.stream()
                .flatMap(experiment -> experiment.steps().stream())
                .filter(Experiment.Do.class::isInstance)
                .map(step -> ((Experiment.Do) step).fault())
                .toList();
        try (RealServerLab lab = new RealServerLab(server, options, faults, folder)) {
            lab.form();
            try (RealLabWatch watch = new RealLabWatch(lab, options.masterNames())) {
                Deployment watched = watch.session();
                // replicas take over only if they have heard of their master, and Sentinels must have seen that
                String ready = options.isFormed() ? "until healed\nwait 3" : "wait 1";
                carryOut(Experiment.read(ready, 1), lab, watched);
                for (Experiment experiment : experiments) {
                    ExperimentDriver done = carryOut(experiment, lab, watched);
                    note(done.result(), done.run(), ExperimentDriver.latest(watched));
                    // a class reads the next page first
                    carryOut(Experiment.read("wait 3", 1), lab, watched);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ExperimentDriver carryOut(Experiment experiment, RealServerLab lab, Deployment watched) {
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        Terminal terminal = line -> CompletableFuture.completedStage(lab.type(line));
        ExperimentDriver driver =
                new ExperimentDriver(experiment, watched, Optional.of(terminal), Runnable::run, failure::complete);
        Await.until(
                () -> driver.run().waitsFor() + " after " + driver.run().typed() + ", with logs in " + folder,
                TIMEOUT,
                () -> {
                    driver.advance();
                    assertThat(failure.getNow(null)).isNull();
                    return driver.run().isDone();
                });
        return driver;
    }
}
