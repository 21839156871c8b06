package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.Histogram;
import org.clusterarium.model.forecast.Spread;
import org.clusterarium.simulator.forecast.Forecaster;
import org.clusterarium.simulator.forecast.InjectedFault;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.views.whatif.ForecastWriter;
import org.clusterarium.views.words.Messages;

/** A forecast without a window. */
public final class ForecastJob {
    private static final int MOST_BARS = 20;
    private static final int BAR_WIDTH = 50;
    private static final double MICROS_PER_MILLI = 1_000;

    private final Jobs.Console console;

    public ForecastJob(Jobs.Console console) {
        this.console = console;
    }

    /**
     * Returns 0 when it is told.
     *
     * @throws IllegalArgumentException if there is nothing of what shall be lost
     */
    public int run(Scenario asked, ForecastRequest request) {
        Scenario scenario = asked.with(asked.stage().changed(request.variant()));
        boolean tellsProgress = !console.json() && System.console() != null;
        Consumer<Forecast> news = so -> {
            if (tellsProgress) {
                progress(so);
            }
        };
        try (Forecaster forecaster = request.isRestart()
                ? new Forecaster(scenario, one -> RestartTrial.play(one, Optional.empty()), request.runs(), news)
                : new Forecaster(
                        scenario, new InjectedFault(request.killed(), request.cutOff()), request.runs(), news)) {
            Forecast forecast = forecaster.await();
            console.tell(() -> json(forecast, request), () -> print(forecast));
            return 0;
        }
    }

    private synchronized void progress(Forecast so) {
        console.err().printf("\r%d of %d runs", so.runs().size(), so.wanted());
        if (so.isComplete()) {
            console.err().print("\r                    \r");
        }
        console.err().flush();
    }

    private void print(Forecast forecast) {
        PrintWriter out = console.out();
        ForecastWriter writer = new ForecastWriter(Messages.of(ForecastWriter.class, "Forecast", Locale.ENGLISH));
        out.println(writer.sentence(forecast));
        writer.details(forecast, address -> address).forEach(line -> out.println("  " + line));
        Histogram histogram = forecast.histogram(MOST_BARS);
        int[] bars = histogram.bars();
        int most = Math.max(1, java.util.Arrays.stream(bars).max().orElse(1));
        for (int i = 0; i < bars.length; i++) {
            if (bars[i] > 0) {
                out.printf(
                        Locale.ROOT,
                        "  %7.2f s  %s %d%n",
                        i * histogram.stretchMicros() / 1e6,
                        "#".repeat(Math.max(1, bars[i] * BAR_WIDTH / most)),
                        bars[i]);
            }
        }
        out.println(writer.assumptions(forecast));
    }

    private static ObjectNode json(Forecast forecast, ForecastRequest request) {
        ObjectNode node = new ObjectMapper().createObjectNode();
        request.killed().forEach(node.putArray("killed")::add);
        request.cutOff().forEach(node.putArray("cutOff")::add);
        node.put("rollingRestart", request.isRestart());
        node.put("runs", forecast.runs().size());
        node.put("notRecovered", forecast.notRecovered());
        put(node, "outageMillis", forecast.outage());
        put(node, "agreedMillis", forecast.agreed());
        put(node, "promotedMillis", forecast.promoted());
        node.put("lostWrites", forecast.lostWrites());
        ObjectNode shards = node.putObject("shards");
        forecast.shards().forEach((master, outage) -> put(shards, master, outage));
        return node;
    }

    private static void put(ObjectNode node, String name, Spread spread) {
        node.putObject(name)
                .put("median", spread.median() / MICROS_PER_MILLI)
                .put("p95", spread.most() / MICROS_PER_MILLI)
                .put("worst", spread.worst() / MICROS_PER_MILLI);
    }
}
