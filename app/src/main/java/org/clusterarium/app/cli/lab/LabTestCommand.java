package org.clusterarium.app.cli.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.engine.storage.Json;
import org.clusterarium.simulator.labtest.Endpoints;
import org.clusterarium.simulator.labtest.ExternalProgram;
import org.clusterarium.simulator.labtest.LabTest;
import org.clusterarium.simulator.labtest.LabTestException;
import org.clusterarium.simulator.labtest.LabTestOptions;
import org.clusterarium.simulator.survival.Limits;
import org.clusterarium.simulator.survival.Outcome;
import org.clusterarium.simulator.survival.TestedFault;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lab test}. */
@Command(
        name = "test",
        mixinStandardHelpOptions = true,
        description = {
            "Plays faults while your application uses a test cluster, and says how it copes.",
            "The application must keep reading or writing keys, best ten times per second.",
            "It finds the servers in REDIS_NODES, REDIS_HOST, REDIS_PORT and REDIS_URL, and",
            "the name of a master in REDIS_MASTER. Spring Boot needs nothing. Examples:",
            "  clusterarium lab test -- java -jar shop.jar",
            "  clusterarium lab test -- redis-cli -c -u {url} -r -1 -i 0.05 incr visits"
        })
public final class LabTestCommand extends BaseCommand {
    private static final String PAGE = "report.html";
    private static final String JSON = "report.json";
    private static final String XML = "junit.xml";
    private static final String LOG = "application.log";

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
    private Optional<Path> variablesFile = Optional.empty();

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
    private long timeoutSeconds = LabTestOptions.DEFAULT.timeout().toSeconds();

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

    /** The names of the faults, for the help and for completion. */
    static final class FaultNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(TestedFault.values()).map(TestedFault::id).iterator();
        }
    }

    private LabTestOptions options() {
        return new LabTestOptions(
                hasSentinels,
                Optional.ofNullable(server),
                basePort,
                nodeTimeoutMillis,
                Duration.ofSeconds(timeoutSeconds),
                Duration.ofSeconds(startSeconds),
                faults.stream().map(TestedFault::of).toList());
    }

    private Limits limits() {
        return new Limits(Math.round(outageSeconds * 1_000), lostWrites);
    }

    /** Returns 0 if the application passed all faults, 1 otherwise. */
    @Override
    protected int run() {
        LabTestOptions options = checked(this::options);
        checked(this::limits);
        Optional<Path> taken = variablesFile.filter(Files::exists);
        if (taken.isPresent()) {
            return console.failed(
                    taken.get() + " exists, and the test does not overwrite it. Name another file, or leave out"
                            + " --env-file: most programs prefer their environment to the file.");
        }
        try {
            Files.createDirectories(folder);
            // an old report must not pass for the result of this run
            for (String name : List.of(PAGE, JSON, XML, LOG)) {
                Files.deleteIfExists(folder.resolve(name));
            }
            try (LabTest lab = LabTest.start(options)) {
                return test(lab, options);
            }
        } catch (IOException | XMLStreamException e) {
            return console.failed("A file cannot be written: " + e);
        }
    }

    private int test(LabTest lab, LabTestOptions options) throws IOException, XMLStreamException {
        Endpoints endpoints = lab.endpoints();
        ExternalProgram program = new ExternalProgram(
                command.stream().map(endpoints::fill).toList(), variables(endpoints), folder.resolve(LOG));
        String servers = lab.serverName();
        console.progress("The lab runs " + servers
                + (options.hasSentinels() ? " with Sentinels at " : " as a cluster at ") + endpoints.nodeList() + ".");
        console.progress("It starts your application and plays "
                + Counted.of(options.played().size(), "fault") + ". Ctrl-C stops the test.");
        List<Outcome> outcomes = new ArrayList<>();
        Optional<String> problem = Optional.empty();
        try {
            lab.run(program, outcome -> {
                outcomes.add(outcome);
                if (!lab.isClosed()) {
                    print(outcome);
                }
            });
        } catch (LabTestException e) {
            problem = Optional.of(String.valueOf(e.getMessage()));
        }
        if (lab.isClosed()) {
            return 1;
        } else if (outcomes.isEmpty()) {
            return console.failed(problem.orElseThrow());
        }
        problem.ifPresent(console::warn);
        return save(new LabTestReport(options, limits(), servers, outcomes, problem));
    }

    private Map<String, String> variables(Endpoints endpoints) throws IOException {
        Map<String, String> all = endpoints.environment();
        variables.forEach((name, text) -> all.put(name, endpoints.fill(text)));
        if (variablesFile.isPresent()) {
            List<String> lines = all.entrySet().stream()
                    .map(one -> one.getKey() + "=" + one.getValue())
                    .toList();
            Files.write(variablesFile.get(), lines, StandardOpenOption.CREATE_NEW)
                    .toFile()
                    .deleteOnExit();
        }
        return all;
    }

    private void print(Outcome outcome) {
        List<String> violations = limits().violations(outcome);
        String mark = !violations.isEmpty() ? "[ERR] " : outcome.lost().isEmpty() ? "[OK] " : "[WARNING] ";
        console.progress("");
        console.progress(mark + outcome.summary());
        outcome.why().forEach(sentence -> console.progress("  " + sentence));
        outcome.errors().stream()
                .limit(3)
                .forEach(error -> console.progress(
                        "  Received " + error.count() + " x: " + error.text().split("\\. ", 2)[0]));
        if (!violations.isEmpty()) {
            console.progress("  Not passed: " + String.join(" ", violations));
        }
    }

    private int save(LabTestReport report) throws IOException, XMLStreamException {

        Path page = Files.writeString(folder.resolve(PAGE), LabTestPage.html(report));
        Files.writeString(folder.resolve(JSON), Json.write(report.document()) + "\n");
        Files.writeString(folder.resolve(XML), report.junitXml());
        console.printResult(report::document, () -> {
            console.progress("");
            console.progress(report.answer());
            console.progress("The report is " + page + ".");
        });
        return report.isPassed() ? 0 : 1;
    }
}
