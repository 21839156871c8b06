package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.clusterarium.app.engine.monitor.lab.TwinMaker;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.serverlog.LogGap;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.model.watch.WhatIfQuestion;
import org.clusterarium.simulator.forecast.Forecaster;
import org.clusterarium.simulator.forecast.InjectedFault;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.LogGapWords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs of real servers are dropped onto the window. */
class ServerLogFilesTest {
    private static final Path LOGS = Path.of("../model/src/test/resources/server-logs");

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, tasks::add);
    private final List<WhatIfQuestion> questions = new ArrayList<>();

    @BeforeEach
    void install() {
        FileDialogs none = (FileDialogs) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {FileDialogs.class},
                (proxy, method, arguments) -> Optional.empty());
        new RecordingFiles(window, none).install();
        new ServerLogFiles(window, none).install();
        window.simulations().set(Optional.of((Simulations) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Simulations.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("forecast")) {
                        questions.add((WhatIfQuestion) arguments[0]);
                        return new CompletableFuture<>();
                    }
                    return null;
                })));
    }

    private Notice drop(Path... files) throws InterruptedException {
        window.droppedFiles().get().orElseThrow().accept(List.of(files));
        runTasksUntil(() -> window.notice()
                .get()
                .filter(notice -> !notice.text().matches("(Reading|正在读取).*"))
                .isPresent());
        return window.notice().get().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"valkey-9.1", "sentinel-redis-7.0"})
    void theFailoverIsReplayedAndCanBeSimulated(String servers) throws InterruptedException {
        Notice notice = drop(LOGS.resolve(servers));

        assertThat(notice.text()).containsSubsequence("has replaced", "Cause: The process of", "You see its replay");
        assertThat(window.moment().playing().get()).isTrue();
        TraceEvent.Promoted promotion =
                window
                        .moment()
                        .timeline()
                        .orElseThrow()
                        .events(window.moment().timeMicros().get(), Long.MAX_VALUE)
                        .stream()
                        .filter(TraceEvent.Promoted.class::isInstance)
                        .map(TraceEvent.Promoted.class::cast)
                        .findFirst()
                        .orElseThrow();

        notice.step().orElseThrow().run().run();

        ClusterNode master = questions
                .getFirst()
                .moment()
                .topology()
                .node(promotion.formerMaster())
                .orElseThrow();
        assertThat(master.isMaster()).isTrue();
        assertThat(questions.getFirst().lost()).containsExactly(master.address().hostAndPort());
        Scenario copy = TwinMaker.of(questions.getFirst().moment(), Map.of(), LongStream.empty());
        Scenario asked = copy.with(copy.stage().changed(questions.getFirst().variant()));
        assertThat(asked.stage().timeoutMillis())
                .as("the timeout follows from the logs")
                .isBetween(1_000L, 3_000L);
        VirtualLab again = VirtualLab.form(new VirtualLab.Options(
                "again",
                Forecaster.scenarioOf(
                        asked, new InjectedFault(questions.getFirst().lost(), List.of()), 1)));
        assertThat(again.tryRunUntil(now -> now.happened(TraceEvent.Promoted.class), 20_000_000))
                .isTrue();
    }

    @Test
    void aLongReadingShowsItsProgressAndCanBeCancelled(@TempDir Path folder) throws Exception {
        Path log = Files.writeString(
                folder.resolve("long.log"), "1:M 04 Mar 2026 10:00:00.000 * DB saved on disk\n".repeat(1_000_000));
        window.droppedFiles().get().orElseThrow().accept(List.of(log));
        runTasksUntil(() -> window.notice()
                .get()
                .filter(notice -> notice.text().contains("lines so far"))
                .isPresent());

        window.notice().get().orElseThrow().step().orElseThrow().run().run();

        // the reading ends with a task that dismisses the notice, whether it was still under way or not
        window.showNotice(new Notice(Notice.Severity.INFO, "waiting"));
        runTasksUntil(() -> window.notice().get().isEmpty());
        assertThat(window.moment().deployment().get()).isEmpty();
    }

    private void runTasksUntil(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Objects.requireNonNull(tasks.poll(30, TimeUnit.SECONDS), "a task for the window")
                    .run();
        }
    }

    @Test
    void gapsOfTheLogsAreNamed() throws InterruptedException {
        Notice notice = drop(LOGS.resolve("redis-8.0/27025.log"), LOGS.resolve("redis-8.0/27021.log"));

        assertThat(notice.text())
                .contains(new LogGapWords(Locale.ENGLISH, ZoneId.systemDefault()).of(new LogGap.NoSlots()));
        assertThat(notice.step()).isEmpty();
        assertThat(window.moment().snapshot().get().nodes().values())
                .isNotEmpty()
                .noneMatch(NodeStatus::hasFigures);
    }

    @Test
    void aFileThatIsLeftOutIsNamedInTheLanguageOfTheWindow(@TempDir Path folder) throws Exception {
        window.appearance().language().set(Locale.SIMPLIFIED_CHINESE);

        Notice notice = drop(LOGS.resolve("redis-8.0"), Files.writeString(folder.resolve("shopping.txt"), "milk\n"));

        assertThat(notice.text()).contains("shopping.txt 中没有");
    }

    @Test
    void anotherTextIsRefused(@TempDir Path folder) throws Exception {
        Notice notice = drop(Files.writeString(folder.resolve("shopping.txt"), "milk\n"));

        assertThat(notice.text())
                .contains("The logs were not opened", "has no line that a Redis or Valkey server wrote");
        assertThat(window.moment().deployment().get()).isEmpty();
    }
}
