package org.clusterarium.simulator.forecast;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.simulator.twin.Scenario;

/** Simulates the same fault with many seeds, on all processors. */
public final class Forecaster implements AutoCloseable {
    /** The outage of each shard is measured to a fiftieth of a second; every further write costs time. */
    private static final int WRITES_PER_MASTER = 50;

    private static final int MAX_WRITES = 2_000;

    private final Scenario scenario;
    private final Function<Scenario, ForecastRun> trial;
    private final int runCount;
    private final int writesPerSecond;
    private final Consumer<Forecast> onProgress;
    private final List<ForecastRun> runs = new ArrayList<>();
    private final AtomicLong nextSeed = new AtomicLong(1);
    private final ExecutorService threads;
    private final List<CompletableFuture<Void>> workers = new ArrayList<>();
    private volatile boolean closed;

    /**
     * Starts the runs at once.
     *
     * @param scenario what happens before the fault in every run; its seed is not used
     * @param runCount number of runs; their seeds count from 1
     * @param onProgress receives the forecast so far after each run, on another thread
     */
    public Forecaster(Scenario scenario, InjectedFault fault, int runCount, Consumer<Forecast> onProgress) {
        this(scenario, seeded -> Trial.play(seeded, fault), runCount, onProgress);
    }

    /**
     * Makes a forecaster whose runs are played by a function, such as a rolling restart.
     *
     * @param trial plays one run
     */
    public Forecaster(
            Scenario scenario, Function<Scenario, ForecastRun> trial, int runCount, Consumer<Forecast> onProgress) {
        this.scenario = withCappedWrites(scenario);
        this.trial = trial;
        this.runCount = runCount;
        this.onProgress = onProgress;
        writesPerSecond = scenario.writesPerSecond();
        int count = Math.min(runCount, Runtime.getRuntime().availableProcessors());
        threads = Executors.newFixedThreadPool(count, task -> {
            Thread thread = new Thread(task, "forecast");
            thread.setDaemon(true);
            thread.setPriority(Thread.MIN_PRIORITY);
            return thread;
        });
        for (int i = 0; i < count; i++) {
            workers.add(CompletableFuture.runAsync(this::work, threads));
        }
    }

    private static Scenario withCappedWrites(Scenario scenario) {
        int enough = Math.min(
                MAX_WRITES, WRITES_PER_MASTER * Math.max(1, scenario.stage().masters()));
        return scenario.withWrites(Math.min(enough, scenario.writesPerSecond()));
    }

    private void work() {
        for (long seed = nextSeed.getAndIncrement(); seed <= runCount && !closed; seed = nextSeed.getAndIncrement()) {
            ForecastRun run = trial.apply(scenario.withSeed(seed));
            onProgress.accept(add(run));
        }
    }

    private synchronized Forecast add(ForecastRun run) {
        runs.add(run);
        return currentForecast();
    }

    private synchronized Forecast currentForecast() {
        return new Forecast(
                runCount,
                writesPerSecond,
                (double) writesPerSecond / scenario.writesPerSecond(),
                runs.stream()
                        .sorted(Comparator.comparingLong(ForecastRun::seed))
                        .toList());
    }

    /**
     * Waits until all runs are done, or it was closed.
     *
     * @throws IllegalArgumentException if a host or node of the fault does not exist
     * @throws IllegalStateException if the cluster could not be simulated
     */
    public Forecast await() {
        try {
            CompletableFuture.allOf(workers.toArray(CompletableFuture[]::new)).join();
        } catch (CompletionException failure) {
            closed = true;
            if (failure.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw failure;
        }
        return currentForecast();
    }

    /** The scenario of one of the runs, with the fault in it, so that users can watch it. */
    public static Scenario scenarioOf(Scenario scenario, InjectedFault fault, long seed) {
        return Trial.withFault(scenarioOf(scenario, seed), fault);
    }

    /** The scenario with which one of the runs begins. */
    public static Scenario scenarioOf(Scenario scenario, long seed) {
        return withCappedWrites(scenario).withSeed(seed);
    }

    /** Ends it after the runs that are under way. */
    @Override
    public void close() {
        closed = true;
        threads.shutdown();
    }
}
