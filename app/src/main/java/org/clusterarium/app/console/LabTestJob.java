package org.clusterarium.app.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;
import org.clusterarium.simulator.labtest.Endpoints;
import org.clusterarium.simulator.labtest.ExternalProgram;
import org.clusterarium.simulator.labtest.LabTest;
import org.clusterarium.simulator.labtest.LabTestException;
import org.clusterarium.simulator.labtest.LabTestOptions;
import org.clusterarium.simulator.survival.Limits;
import org.clusterarium.simulator.survival.Outcome;

/** Tests an application in a lab, prints each outcome, and saves the reports. */
public final class LabTestJob {
    private static final String PAGE = "report.html";
    private static final String JSON = "report.json";
    private static final String XML = "junit.xml";
    private static final String LOG = "application.log";

    private final Request request;
    private final Jobs.Console console;
    /** Standard output belongs to the document, if there is one. */
    private final PrintWriter progress;

    /**
     * @param command of the application, with placeholders
     * @param variables further ones for its environment, with placeholders
     * @param variablesFile that holds all variables while the test runs
     * @param folder for the reports
     */
    public record Request(
            LabTestOptions options,
            Limits limits,
            List<String> command,
            Map<String, String> variables,
            Optional<Path> variablesFile,
            Path folder) {}

    public LabTestJob(Request request, Jobs.Console console) {
        this.request = request;
        this.console = console;
        progress = console.json() ? console.err() : console.out();
    }

    /** Returns 0 if the application passed all faults, 1 otherwise. */
    public int run() {
        Optional<Path> taken = request.variablesFile().filter(Files::exists);
        if (taken.isPresent()) {
            return console.failed(
                    taken.get() + " exists, and the test does not overwrite it. Name another file, or leave out"
                            + " --env-file: most programs prefer their environment to the file.");
        }
        try {
            Files.createDirectories(request.folder());
            // an old report must not pass for the result of this run
            for (String name : List.of(PAGE, JSON, XML, LOG)) {
                Files.deleteIfExists(request.folder().resolve(name));
            }
            try (LabTest lab = LabTest.start(request.options())) {
                return test(lab);
            }
        } catch (IOException | XMLStreamException e) {
            return console.failed("A file cannot be written: " + e);
        } catch (LabTestException e) {
            return console.failed(String.valueOf(e.getMessage()));
        }
    }

    private int test(LabTest lab) throws IOException, XMLStreamException {
        Endpoints endpoints = lab.endpoints();
        ExternalProgram program = new ExternalProgram(
                request.command().stream().map(endpoints::fill).toList(),
                environment(endpoints),
                request.folder().resolve(LOG));
        String servers = lab.serverName();
        say("The lab runs " + servers + (request.options().hasSentinels() ? " with Sentinels at " : " as a cluster at ")
                + endpoints.nodeList() + ".");
        say("It starts your application and plays "
                + Counted.of(request.options().played().size(), "fault") + ". Ctrl-C stops the test.");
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
        problem.ifPresent(console::complain);
        return save(new LabTestReport(request, servers, outcomes, problem));
    }

    private Map<String, String> environment(Endpoints endpoints) throws IOException {
        Map<String, String> variables = endpoints.environment();
        request.variables().forEach((name, text) -> variables.put(name, endpoints.fill(text)));
        if (request.variablesFile().isPresent()) {
            List<String> lines = variables.entrySet().stream()
                    .map(one -> one.getKey() + "=" + one.getValue())
                    .toList();
            Files.write(request.variablesFile().get(), lines, StandardOpenOption.CREATE_NEW)
                    .toFile()
                    .deleteOnExit();
        }
        return variables;
    }

    private void print(Outcome outcome) {
        List<String> violations = request.limits().violations(outcome);
        String mark = !violations.isEmpty() ? "[ERR] " : outcome.lost().isEmpty() ? "[OK] " : "[WARNING] ";
        say("");
        say(mark + outcome.summary());
        outcome.why().forEach(sentence -> say("  " + sentence));
        outcome.errors().stream()
                .limit(3)
                .forEach(error -> say(
                        "  Received " + error.count() + " x: " + error.text().split("\\. ", 2)[0]));
        if (!violations.isEmpty()) {
            say("  Not passed: " + String.join(" ", violations));
        }
    }

    private int save(LabTestReport report) throws IOException, XMLStreamException {
        String json = report.json().toString();
        Path page = Files.writeString(request.folder().resolve(PAGE), LabTestPage.html(report));
        Files.writeString(request.folder().resolve(JSON), json + "\n");
        Files.writeString(request.folder().resolve(XML), report.junitXml());
        console.tell(() -> json, () -> {
            say("");
            say(report.answer());
            say("The report is " + page + ".");
        });
        return report.isPassed() ? 0 : 1;
    }

    private void say(String line) {
        progress.println(line);
        progress.flush();
    }
}
