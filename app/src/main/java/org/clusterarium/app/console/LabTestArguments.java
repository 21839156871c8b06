package org.clusterarium.app.console;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.simulator.labtest.LabTestOptions;
import org.clusterarium.simulator.survival.Limits;
import org.clusterarium.simulator.survival.TestedFault;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code lab test}. */
final class LabTestArguments {
    @Parameters(
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "Your application, after --. The lab replaces {nodes}, {host}, {port}, {url} and {master}.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--sentinel",
            description = "Start a master with two replicas and three Sentinels instead of a cluster.")
    private boolean hasSentinels;

    @Option(
            names = "--server",
            paramLabel = "PATH",
            description = "Run this redis-server or valkey-server instead of Java nodes.")
    private @Nullable Path server;

    @Option(
            names = "--fault",
            paramLabel = "NAME",
            split = ",",
            completionCandidates = FaultNames.class,
            description = "Play only these faults: ${COMPLETION-CANDIDATES}.")
    private List<String> faults = new ArrayList<>();

    @Option(names = "--env", paramLabel = "NAME=TEXT", description = "Set a further variable, such as CACHE_URL={url}.")
    private Map<String, String> variables = new LinkedHashMap<>();

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description = "Also write the variables into this new file, such as .env, while the test runs.")
    private @Nullable Path variablesFile;

    @Option(
            names = "--max-outage",
            paramLabel = "SECONDS",
            description = "Exit with 1 if the application fails for longer in one fault.")
    private double outageSeconds = Double.MAX_VALUE;

    @Option(
            names = "--max-lost",
            paramLabel = "N",
            description = "Exit with 1 if one fault loses more acknowledged writes.")
    private long lostWrites = Limits.NONE.lostWrites();

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            description =
                    "Exit with 1 if the application recovers so much later than the servers (default ${DEFAULT-VALUE}).")
    private long patienceSeconds = LabTestOptions.DEFAULT.patience().toSeconds();

    @Option(
            names = "--start-timeout",
            paramLabel = "SECONDS",
            description = "How long the application may take to start (default ${DEFAULT-VALUE}).")
    private long startSeconds = LabTestOptions.DEFAULT.startTimeout().toSeconds();

    @Option(
            names = "--node-timeout",
            paramLabel = "MS",
            description =
                    "Node timeout in milliseconds; with --sentinel down-after-milliseconds (default ${DEFAULT-VALUE}).")
    private long nodeTimeoutMillis = LabTestOptions.DEFAULT.nodeTimeoutMillis();

    @Option(names = "--base-port", paramLabel = "PORT", description = "Port of the servers (default: a free one).")
    private int basePort;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Folder for the page, JSON, JUnit XML and the application's output (default ${DEFAULT-VALUE}).")
    private Path folder = Path.of("clusterarium-test");

    /** For the help and for completion. */
    static final class FaultNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(TestedFault.values()).map(TestedFault::id).iterator();
        }
    }

    /** @throws IllegalArgumentException if a value is out of its range */
    LabTestJob.Request request() {
        return new LabTestJob.Request(
                new LabTestOptions(
                        hasSentinels,
                        Optional.ofNullable(server),
                        basePort,
                        nodeTimeoutMillis,
                        Duration.ofSeconds(patienceSeconds),
                        Duration.ofSeconds(startSeconds),
                        faults.stream().map(TestedFault::of).toList()),
                new Limits(Math.round(outageSeconds * 1_000), lostWrites),
                command,
                variables,
                Optional.ofNullable(variablesFile),
                folder);
    }
}
