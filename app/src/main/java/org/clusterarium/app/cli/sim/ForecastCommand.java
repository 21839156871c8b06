package org.clusterarium.app.cli.sim;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.clusterarium.app.engine.session.RestartTrial;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.Histogram;
import org.clusterarium.model.forecast.Spread;
import org.clusterarium.model.watch.Variant;
import org.clusterarium.simulator.forecast.Forecaster;
import org.clusterarium.simulator.forecast.InjectedFault;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.views.whatif.ForecastWriter;
import org.clusterarium.views.words.Messages;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code sim forecast}. */
@Command(
        name = "forecast",
        description =
                "Predicts how long writes would stop if hosts died. It simulates a copy and does not change your servers.")
public final class ForecastCommand extends SimulationCommand {
    private static final int MAX_RUNS = 100_000;

    private static final int RUNS_WITH_FIRST_ANSWER = 10;
    private static final int MAX_BARS = 20;
    private static final int BAR_WIDTH = 50;
    private static final double MICROS_PER_MILLI = 1_000;

    @Option(
            names = "--kill",
            paramLabel = "HOST",
            description = "Host that dies, by name or address, or a node as HOST:PORT. Can be repeated.")
    private List<String> killed = new ArrayList<>();

    @Option(
            names = "--cut",
            paramLabel = "HOST",
            description = "Host that is cut off from the other hosts. Clients still reach it. Can be repeated.")
    private List<String> cutOff = new ArrayList<>();

    @Option(
            names = "--rolling-restart",
            description = "Simulate a rolling restart instead. Each node is away for 2 seconds.")
    private boolean restart;

    @Option(
            names = {"--runs", "--seeds"},
            paramLabel = "N",
            defaultValue = "200",
            description = "Number of runs, each with another seed (default ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--with-node-timeout",
            paramLabel = "MS",
            description = "Try another node timeout, or down-after-milliseconds of the Sentinels.")
    private @Nullable Long timeoutMillis;

    @Option(
            names = "--with-more-replicas",
            paramLabel = "N",
            defaultValue = "0",
            description = "Try more replicas for each master.")
    private int moreReplicas;

    @Option(names = "--with-replicas-apart", description = "Try replicas on other hosts than their masters.")
    private boolean spread;

    @Override
    protected int run() throws IOException {
        boolean isLoss = !killed.isEmpty() || !cutOff.isEmpty();
        if (isLoss == restart) {
            throw usageError(
                    restart
                            ? "Ask for a loss or for --rolling-restart, one at a time."
                            : "Say what is lost, with --kill or --cut, or ask for a --rolling-restart.");
        }
        if (runs < 1 || runs > MAX_RUNS) {
            throw usageError("The number of runs must be 1 to " + MAX_RUNS + ", not " + runs);
        }
        if (moreReplicas < 0 || moreReplicas > 5) {
            throw usageError("Further replicas must be 0 to 5, not " + moreReplicas);
        }
        OptionalLong timeout = timeoutMillis == null ? OptionalLong.empty() : OptionalLong.of(timeoutMillis);
        Variant variant = new Variant(timeout, moreReplicas, spread);
        Scenario asked = scenario(false);

        Scenario scenario = asked.with(asked.stage().changed(variant));
        boolean showsProgress = !console.json() && System.console() != null;
        Consumer<Forecast> onProgress = partial -> {
            if (partial.runs().size() == 1 && runs >= RUNS_WITH_FIRST_ANSWER && partial.notRecovered() == 0) {
                console.note(String.format(
                        Locale.ROOT,
                        "First of %d runs: writes stop for %.1f s.",
                        runs,
                        partial.outage().median() / 1e6));
            }
            if (showsProgress) {
                progress(partial);
            }
        };
        try (Forecaster forecaster = restart
                ? new Forecaster(scenario, one -> RestartTrial.play(one, Optional.empty()), runs, onProgress)
                : new Forecaster(scenario, new InjectedFault(killed, cutOff), runs, onProgress)) {
            Forecast forecast = forecaster.await();
            console.printResult(() -> document(forecast), () -> print(forecast));
            return 0;
        }
    }

    private synchronized void progress(Forecast partial) {
        console.err().printf("\r%d of %d runs", partial.runs().size(), partial.wanted());
        if (partial.isComplete()) {
            console.err().print("\r                    \r");
        }
        console.err().flush();
    }

    private void print(Forecast forecast) {
        PrintWriter out = console.out();
        ForecastWriter writer = new ForecastWriter(Messages.of(ForecastWriter.class, "Forecast", Locale.ENGLISH));
        out.println(writer.sentence(forecast));
        writer.details(forecast, address -> address).forEach(line -> out.println("  " + line));
        Histogram histogram = forecast.histogram(MAX_BARS);
        int[] bars = histogram.bars();
        int maxCount = Math.max(1, java.util.Arrays.stream(bars).max().orElse(1));
        for (int i = 0; i < bars.length; i++) {
            if (bars[i] > 0) {
                out.printf(
                        Locale.ROOT,
                        "  %7.2f s  %s %d%n",
                        i * histogram.barWidthMicros() / 1e6,
                        "#".repeat(Math.max(1, bars[i] * BAR_WIDTH / maxCount)),
                        bars[i]);
            }
        }
        out.println(writer.assumptions(forecast));
    }

    private Document document(Forecast forecast) {
        Map<String, Millis> shards = new LinkedHashMap<>();
        forecast.shards().forEach((master, outage) -> shards.put(master, Millis.of(outage)));
        return new Document(
                killed,
                cutOff,
                restart,
                forecast.runs().size(),
                forecast.notRecovered(),
                Millis.of(forecast.outage()),
                Millis.of(forecast.agreed()),
                Millis.of(forecast.promoted()),
                forecast.lostWrites(),
                shards);
    }

    record Document(
            List<String> killed,
            List<String> cutOff,
            boolean rollingRestart,
            int runs,
            long notRecovered,
            Millis outageMillis,
            Millis agreedMillis,
            Millis promotedMillis,
            double lostWrites,
            Map<String, Millis> shards) {}

    record Millis(double median, double p95, double worst) {
        static Millis of(Spread micros) {
            return new Millis(
                    micros.median() / MICROS_PER_MILLI,
                    micros.p95() / MICROS_PER_MILLI,
                    micros.worst() / MICROS_PER_MILLI);
        }
    }
}
