package org.clusterarium.app.cli.sim;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.cli.base.ProgressNotes;
import org.clusterarium.simulator.scenario.SimulationOptions;
import org.clusterarium.simulator.scenario.SimulationRun;
import org.clusterarium.simulator.scenario.SimulationVerdict;
import org.clusterarium.simulator.sentinel.SentinelGroupOptions;
import org.clusterarium.simulator.sentinel.SentinelGroupRun;
import org.clusterarium.simulator.sentinel.SentinelVerdict;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code sim run}. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = "Simulates a cluster with random faults, and checks that it recovers.")
public final class SimRunCommand extends BaseCommand {
    private static final double MICROS_PER_SECOND = 1e6;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "6",
            description = "Number of nodes, 3 to 2000 (default ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(names = "--seed", paramLabel = "S", description = "Seed for all random choices (default: a new one).")
    private long seed = ThreadLocalRandom.current().nextInt(1, 1_000_000);

    @Option(
            names = "--hosts",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of hosts (default ${DEFAULT-VALUE}).")
    private int hosts;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "1",
            description = "Replicas per master (default ${DEFAULT-VALUE}).")
    private int replicas;

    @Option(
            names = "--duration",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "Simulated seconds with faults (default ${DEFAULT-VALUE}).")
    private int durationSeconds;

    @Option(
            names = "--kill-fraction",
            paramLabel = "F",
            defaultValue = "0.34",
            description = "Maximum share of hosts that are down, 0 to 1 (default ${DEFAULT-VALUE}).")
    private double killFraction;

    @Option(
            names = "--node-timeout",
            paramLabel = "MS",
            defaultValue = "5000",
            description = "Node timeout in milliseconds (default ${DEFAULT-VALUE}).")
    private long nodeTimeoutMillis;

    @Option(
            names = "--sentinels",
            paramLabel = "N",
            defaultValue = "0",
            description = {
                "Simulate masters with replicas and this many Sentinels instead of a cluster.",
                "--hosts and --node-timeout are then ignored."
            })
    private int sentinels;

    @Option(
            names = "--quorum",
            paramLabel = "N",
            defaultValue = "0",
            description = "Sentinels that must agree that a master is down (default: more than half).")
    private int quorum;

    @Override
    protected int run() {
        return sentinels > 0 ? run(checked(this::group)) : run(checked(this::options));
    }

    private SentinelGroupOptions group() {
        return new SentinelGroupOptions(
                sentinels,
                Math.max(1, nodes / (replicas + 1)),
                replicas,
                quorum == 0 ? sentinels / 2 + 1 : quorum,
                seed,
                durationSeconds,
                killFraction);
    }

    private SimulationOptions options() {
        return new SimulationOptions(nodes, replicas, seed, hosts, durationSeconds, killFraction, nodeTimeoutMillis);
    }

    /** Returns 0 if the cluster recovered and every invariant held, 1 otherwise. */
    private int run(SimulationOptions options) {
        Consumer<String> progress = console.json() ? line -> {} : console::println;
        SimulationVerdict verdict = withNotes(() -> SimulationRun.run(options, progress));
        console.printResult(() -> document(verdict), () -> print(verdict));
        return verdict.ok() ? 0 : 1;
    }

    /** Returns 0 if all agreed on their masters in the end and every invariant held, 1 otherwise. */
    private int run(SentinelGroupOptions group) {
        SentinelVerdict verdict = withNotes(() -> SentinelGroupRun.run(group));
        PrintWriter out = console.out();
        console.printResult(
                () -> new SentinelDocument(
                        verdict.failure().isEmpty(),
                        group.seed(),
                        verdict.failure(),
                        verdict.violatedInvariant(),
                        verdict.promotions(),
                        verdict.traceHash()),
                () -> {
                    out.println(Counted.of(verdict.promotions(), "replica") + " promoted, seed " + group.seed());
                    out.println("trace " + verdict.traceHash());
                    out.println(verdict.failure()
                            .map(why -> "FAILED: " + why)
                            .orElse("OK: all agree on their masters, every invariant held"));
                });
        return verdict.failure().isEmpty() ? 0 : 1;
    }

    private <T> T withNotes(Supplier<T> simulation) {
        try (ProgressNotes _ = new ProgressNotes(console, "Simulating.")) {
            return simulation.get();
        }
    }

    private void print(SimulationVerdict verdict) {
        PrintWriter out = console.out();
        for (SimulationVerdict.Failover failover : verdict.failovers()) {
            out.printf(
                    Locale.ROOT,
                    "  promoted %s in place of %s%s%n",
                    failover.node(),
                    failover.formerMaster(),
                    failover.microsSinceFault() < 0
                            ? ""
                            : String.format(
                                    Locale.ROOT,
                                    ", %.2f s after the fault",
                                    failover.microsSinceFault() / MICROS_PER_SECOND));
        }
        SimulationVerdict.Work work = verdict.work();
        out.printf(
                Locale.ROOT,
                "%.1f virtual s in %.2f s (%.0f times real time), %d events, %d messages%n",
                work.virtualMicros() / MICROS_PER_SECOND,
                work.realMicros() / MICROS_PER_SECOND,
                work.virtualSecondsPerRealSecond(),
                work.events(),
                work.messages());
        out.println("trace " + verdict.traceHash());
        out.println(verdict.failure().map(why -> "FAILED: " + why).orElse("OK: recovered, every invariant held"));
        out.println("Repeat it with: " + verdict.options().replayCommand());
    }

    private static Document document(SimulationVerdict verdict) {
        SimulationVerdict.Work work = verdict.work();
        return new Document(
                verdict.ok(),
                verdict.options().seed(),
                verdict.failure(),
                verdict.violatedInvariant(),
                verdict.options().replayCommand(),
                verdict.traceHash(),
                TimeUnit.MICROSECONDS.toMillis(work.virtualMicros()),
                TimeUnit.MICROSECONDS.toMillis(work.realMicros()),
                work.virtualSecondsPerRealSecond(),
                work.events(),
                work.messages(),
                verdict.failovers());
    }

    record Document(
            boolean ok,
            long seed,
            Optional<String> failure,
            Optional<String> violatedInvariant,
            String replay,
            String traceHash,
            long virtualMillis,
            long realMillis,
            double virtualSecondsPerRealSecond,
            long events,
            long messages,
            List<SimulationVerdict.Failover> failovers) {}

    record SentinelDocument(
            boolean ok,
            long seed,
            Optional<String> failure,
            Optional<String> violatedInvariant,
            long promotions,
            String traceHash) {}
}
