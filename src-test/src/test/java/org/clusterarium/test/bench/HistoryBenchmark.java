package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.stage.Stage;
import javafx.util.Subscription;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.test.window.LabWindow;
import org.clusterarium.views.history.HistoryViewModel;
import org.clusterarium.views.history.Review;
import org.clusterarium.views.history.Span;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How large the history grows, and how soon the window shows a day of it. The figures are invented, and more restless than real ones. */
class HistoryBenchmark {
    private static final String NAME = "shop";
    private static final int SERVERS = 100;
    /** A year of all would take an hour to write, and each server has rows of its own. */
    private static final int SERVERS_OF_YEAR = 2;

    private static final int ROUNDS = 7;
    /** Noon of 22 December 2026. */
    private static final long NOW = 1_797_940_800_000_000L;

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    Path folder;

    @Test
    void aYearOfAHundredServers() throws IOException {
        Path file = folder.resolve("history.sqlite");
        try (HistoryStore store = new HistoryStore(file, Clock.systemUTC())) {
            long week = NOW - 8 * Period.DAY;
            fill(store, SERVERS_OF_YEAR, NOW - Period.YEAR, week, Period.HOUR);
            fill(store, SERVERS_OF_YEAR, week, NOW, Period.MINUTE);
        }
        double megabytes = Files.size(file) / 1e6 * SERVERS / SERVERS_OF_YEAR;
        BenchReport report = new BenchReport("history-size");
        report.put("megabytes", megabytes);
        report.write();
        assertThat(megabytes).isLessThan(300);
    }

    @ParameterizedTest
    @ValueSource(ints = {6, SERVERS})
    void aDayOnTheScreen(int servers) throws IOException {
        try (HistoryStore store = new HistoryStore(folder.resolve("history.sqlite"), Clock.systemUTC())) {
            fill(store, servers, NOW - Period.DAY, NOW, Period.MINUTE);
            LabWindow.startToolkit();
            WindowView view = LabWindow.onFx(() -> open(store, servers));
            BenchReport report = new BenchReport("history-day-" + servers);
            report.put("the page is opened first, seconds", seconds(view, Span.DAY, () -> view.run("show.history")));
            HistoryViewModel history = view.viewModel().history();
            double[] days = new double[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                seconds(view, Span.HOUR, () -> history.choose(Span.HOUR));
                days[round] = seconds(view, Span.DAY, () -> history.choose(Span.DAY));
            }
            report.put("a day, seconds", days);
            report.write();
            LabWindow.onFx(() -> {
                view.getScene().getWindow().hide();
                view.dispose();
                return true;
            });
        }
    }

    private static WindowView open(HistoryStore store, int servers) {
        String nodes = IntStream.range(0, servers)
                .mapToObj(n ->
                        "%s 10.0.0.%d:6379@16379 master - 0 0 %d connected %d%n".formatted(CrowdCluster.id(n), n, n, n))
                .collect(Collectors.joining());
        DeploymentSnapshot now = new DeploymentSnapshot(
                NOW, ClusterNodesParser.parse(nodes), List.of(), Map.of(), ClusterHealth.UNKNOWN, ProbeReport.NONE);
        Deployment present =
                new RecordedDeployment(new Recording(NAME, NOW - 1, NOW, List.of(now), List.of(), List.of()));
        WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Platform::runLater);
        WindowView view = new WindowView(window);
        Stage stage = new Stage();
        stage.setScene(new Scene(view, 1440, 900));
        stage.show();
        window.watch(new Recorded(
                NAME, DeploymentKind.REMOTE, ConnectionMode.OBSERVE, NOW, present.timeline(), Optional.of(store)));
        view.renderFrame(0);
        view.getScene().snapshot(null);
        return view;
    }

    private record Recorded(
            String name,
            DeploymentKind kind,
            ConnectionMode mode,
            long nowMicros,
            Timeline timeline,
            Optional<History> history)
            implements Deployment {}

    /** From a choice until the whole window is painted with its answer. */
    private static double seconds(WindowView view, Span span, Runnable choice) {
        long start = System.nanoTime();
        CompletableFuture<Long> painted = new CompletableFuture<>();
        Subscription waiting = LabWindow.onFx(() -> {
            choice.run();
            view.renderFrame(0);
            return view.viewModel()
                    .history()
                    .review()
                    .subscribe((before, review) -> Platform.runLater(() -> {
                        if (review.flatMap(Review::span).equals(Optional.of(span)) && !painted.isDone()) {
                            view.applyCss();
                            view.layout();
                            view.renderFrame(0);
                            view.getScene().snapshot(null);
                            painted.complete(System.nanoTime());
                        }
                    }));
        });
        long end = painted.orTimeout(1, TimeUnit.MINUTES).join();
        Platform.runLater(waiting::unsubscribe);
        return (end - start) / 1e9;
    }

    private void fill(HistoryStore store, int servers, long from, long to, long step) throws IOException {
        for (long time = from; time < to; time += step) {
            double load = 2 + Math.sin(2 * Math.PI * time / Period.DAY);
            Map<NodeId, Map<Metric, Long>> figures = new HashMap<>();
            for (int server = 0; server < servers; server++) {
                Map<Metric, Long> own = new EnumMap<>(Metric.class);
                for (Metric metric : Metric.values()) {
                    double usual = metric.unit() == Metric.Unit.BYTES
                            ? 4e9
                            : metric.unit() == Metric.Unit.BYTES_PER_SECOND ? 5e6 : 2e4;
                    own.put(metric, Math.round(usual * load * random.nextDouble(0.9, 1.1)));
                }
                figures.put(new NodeId(CrowdCluster.id(server)), own);
            }
            store.add(NAME, time, figures);
        }
    }
}
