package org.clusterarium.app.cli.incident;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.cli.base.NameChoice;
import org.clusterarium.app.cli.base.ProgressNotes;
import org.clusterarium.app.collector.IncidentDocument;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.history.CollectorHistory;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.app.engine.operation.run.PastOperations;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.app.report.Report;
import org.clusterarium.model.deployment.HistorySource;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.history.Chronicle;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.report.ReportFormat;
import org.clusterarium.views.words.IncidentWords;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base of the commands that print the incidents which the window or the collector has recorded. */
public abstract class IncidentCommand extends BaseCommand {
    @Option(names = "--deployment", paramLabel = "NAME", description = "Only the incidents of this deployment.")
    private Optional<String> deployment = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "URL",
            description = "Ask a collector: http://127.0.0.1:" + CollectorHistory.PORT
                    + " on this computer, or ssh://USER@HOST.")
    private String from = "";

    @SuppressWarnings("UnusedVariable") // picocli acts on it
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    private boolean help;

    final IncidentWords words = new IncidentWords(Locale.ENGLISH, ZoneId.systemDefault());

    /** The changes of the period that was read, each with the name of its deployment. */
    final List<Map.Entry<String, Change>> changes = new ArrayList<>();

    /** Prints incidents, each with the name of its deployment. Returns the exit code. */
    abstract int printIncidents(List<Map.Entry<String, Incident>> found, History history) throws IOException;

    /** Reads the incidents of the last days, and prints them. */
    final int read(int days) throws IOException {
        HistorySource source = new HistorySource(from);
        if (!source.isValid()) {
            throw usageError("--from needs http://HOST:PORT or ssh://USER@HOST, without a password.");
        }

        try (HistoryStore local = new HistoryStore(environment.history(), Clock.systemUTC())
                        .including(new PastOperations(environment.journals()));
                Tunnel tunnel = source.ssh().enabled() ? environment.ssh(source.ssh(), "") : Tunnel.NONE) {
            History history = source.isLocal() ? local : new CollectorHistory(source, tunnel, List::of);
            List<Map.Entry<String, Incident>> found;
            try (ProgressNotes _ = new ProgressNotes(console, "Reading the history.")) {
                found = read(history, days);
            }
            return printIncidents(found, history);
        }
    }

    /** Returns the incidents of the last days, newest first, each with the name of its deployment. */
    private List<Map.Entry<String, Incident>> read(History history, int days) throws IOException {
        List<String> names = history.deployments();
        if (names.isEmpty()) {
            throw new IOException(
                    "Nothing is recorded here. The window and clusterarium watch record what they watch. For the history of a service, add --from http://127.0.0.1:"
                            + CollectorHistory.PORT + ".");
        } else if (deployment.filter(name -> !names.contains(name)).isPresent()) {
            throw new IOException(
                    "Nothing is recorded of " + deployment.get() + ". There are: " + String.join(", ", names) + ".");
        }
        long since = Time.REAL.nowMicros() - TimeUnit.DAYS.toMicros(days);
        List<Map.Entry<String, Incident>> found = new ArrayList<>();
        for (String name : deployment.map(List::of).orElse(names)) {
            Chronicle chronicle = Chronicle.read(history, name, since, Long.MAX_VALUE);
            chronicle.incidents().forEach(incident -> found.add(Map.entry(name, incident)));
            chronicle.changes().forEach(change -> changes.add(Map.entry(name, change)));
        }
        found.sort(Comparator.comparingLong(one -> -one.getValue().startMicros()));
        return found;
    }

    final String heading(Map.Entry<String, Incident> one) {
        Incident incident = one.getValue();
        String end = incident.isResolved()
                ? "resolved after " + words.wholeLength(incident)
                : incident.endMicros().isEmpty() ? "not resolved" : "not watched to its end";
        if (incident.longerSilenceMicros().isPresent()) {
            end = "no server could be read for "
                    + words.lengthOf(incident, incident.longerSilenceMicros().getAsLong()) + "; the whole incident: "
                    + end;
        } else if (incident.refusalMicros().isPresent()) {
            end = (incident.outages().size() > 1
                            ? "writes refused " + incident.outages().size() + " times, the longest for "
                            : "writes refused for ")
                    + words.lengthOf(incident, incident.refusalMicros().getAsLong()) + "; the whole incident: " + end;
        } else if (incident.hadUnseenOutage()) {
            end = "over, of unknown length; the whole incident: " + end;
        } else if (loss(incident).isPresent() || incident.headlineMicros() != incident.startMicros()) {
            end = "the whole incident: " + end;
        }
        if (incident.hasUnseenTakeover() && !incident.hadUnseenOutage()) {
            end = "a failover of unknown length; " + end;
        }
        if (loss(incident).isPresent()) {
            // a loss has no length of its own
            end = loss(incident).get()
                    + (incident.endMicros().equals(OptionalLong.of(incident.startMicros())) ? "" : "; " + end);
        }
        return "%s  %s  %s, %s  (id %s)"
                .formatted(
                        words.dateAndTime(incident.headlineMicros()),
                        one.getKey(),
                        words.state(incident.worst()),
                        end,
                        IncidentDocument.id(incident));
    }

    private static Optional<String> loss(Incident incident) {
        long writes = incident.lostWrites();
        if (incident.hasLostKeys()) {
            return Optional.of("keys are missing");
        }
        return writes == 0
                ? Optional.empty()
                : Optional.of(
                        String.format(Locale.ROOT, "at least %,d %s lost", writes, writes == 1 ? "write" : "writes"));
    }

    /** {@code incident list}. */
    @Command(
            name = "list",
            description = "Lists the incidents and changes that the window or clusterarium watch has recorded.")
    public static final class ListAll extends IncidentCommand {
        /** Earlier incidents are only counted. The JSON answer has all. */
        private static final int MAX_LISTED = 200;

        @Option(
                names = "--days",
                paramLabel = "N",
                defaultValue = "7",
                description = "How far to look back (default 7).")
        private int days;

        @Override
        protected int run() throws IOException {
            if (days < 1) {
                throw usageError("--days needs at least 1.");
            }
            return read(days);
        }

        @Override
        int printIncidents(List<Map.Entry<String, Incident>> found, History history) {
            console.printResult(() -> document(found), () -> {
                PrintWriter out = console.out();
                String period = days == 1 ? "24 hours" : days + " days";
                out.println((found.isEmpty()
                                ? "No incident was"
                                : Counted.of(found.size(), "incident") + (found.size() == 1 ? " was" : " were"))
                        + " recorded in the last " + period + ".");
                Stream.concat(
                                found.stream()
                                        .limit(MAX_LISTED)
                                        .map(one -> Map.entry(
                                                one.getValue().headlineMicros(),
                                                heading(one) + "\n  " + words.summary(one.getValue()))),
                                changes.stream()
                                        .map(one -> Map.entry(
                                                one.getValue().timeMicros(),
                                                words.dateAndTime(one.getValue().timeMicros()) + "  " + one.getKey()
                                                        + "  " + words.change(one.getValue(), NodeId::shortForm))))
                        .sorted(Map.Entry.<Long, String>comparingByKey().reversed())
                        .forEach(entry -> ("\n" + entry.getValue()).lines().forEach(out::println));
                printEarlier(found.subList(Math.min(MAX_LISTED, found.size()), found.size()));
            });
            return 0;
        }

        private IncidentDocument.ListDocument document(List<Map.Entry<String, Incident>> found) {
            try (ProgressNotes _ =
                    new ProgressNotes(console, "Describing " + Counted.of(found.size(), "incident") + ".")) {
                return IncidentDocument.of(found, words);
            }
        }

        private void printEarlier(List<Map.Entry<String, Incident>> earlier) {
            if (earlier.isEmpty()) {
                return;
            }
            console.println("");
            console.println("… and " + Counted.of(earlier.size(), "earlier incident") + ", since "
                    + words.dateAndTime(earlier.getLast().getValue().startMicros()) + ". --json lists all.");
            earlier.stream()
                    .collect(Collectors.groupingBy(
                            Map.Entry::getKey,
                            TreeMap::new,
                            Collectors.groupingBy(one -> one.getValue().worst(), TreeMap::new, Collectors.counting())))
                    .forEach((name, counts) -> counts.forEach((state, count) -> console.println(
                            "  " + name + "  " + words.state(state) + ": " + Counted.of(count, "incident"))));
        }
    }

    /** {@code incident show}. */
    @Command(name = "show", description = "Tells a recorded incident from its beginning to its end.")
    public static final class Show extends IncidentCommand {
        private static final String LAST = "last";
        private static final int DAYS_KEPT = 366;

        /** Time that the charts show before and after the incident. */
        private static final long MARGIN_MICROS = 30 * Period.MINUTE;

        @Parameters(
                paramLabel = "ID",
                defaultValue = LAST,
                description = "As incident list shows it (default: the last incident).")
        private String id = "";

        @Option(
                names = "--out",
                paramLabel = "FILE",
                description = "Save a report with charts and a replay: HTML, or Markdown if FILE ends in .md.")
        private Optional<Path> out = Optional.empty();

        @ArgGroup
        private final NameChoice names = new NameChoice();

        @Override
        protected int run() throws IOException {
            return read(DAYS_KEPT);
        }

        @Override
        int printIncidents(List<Map.Entry<String, Incident>> found, History history) throws IOException {
            List<Map.Entry<String, Incident>> named = id.equals(LAST)
                    ? found.stream().limit(1).toList()
                    : found.stream()
                            .filter(one -> IncidentDocument.id(one.getValue()).equals(id))
                            .toList();
            if (named.isEmpty()) {
                return console.failed(
                        (found.isEmpty()
                                ? "No incident was recorded."
                                : "There is no incident " + id + ". clusterarium incident list shows the ids."));
            }
            if (out.isPresent() && named.size() > 1) {
                return console.failed("Several deployments have this incident. Choose one with --deployment.");
            } else if (out.isPresent()) {
                save(
                        out.get(),
                        history,
                        named.getFirst().getKey(),
                        named.getFirst().getValue());
            }
            // one host may fail for several deployments in the same second
            console.printResult(() -> IncidentDocument.of(named, words), () -> {
                named.forEach(this::print);
                out.ifPresent(saved -> console.println("Saved as " + saved + "."));
            });
            return 0;
        }

        private void print(Map.Entry<String, Incident> one) {
            console.println(heading(one));
            words.lines(one.getValue())
                    .forEach(line -> console.println("  " + words.time(line.timeMicros()) + "  " + line.text()));
        }

        /** Saves the report: as Markdown if the name of the file says so, otherwise as HTML. */
        private void save(Path file, History history, String deployment, Incident incident) throws IOException {
            long nowMicros = Time.REAL.nowMicros();
            long end = Math.min(nowMicros, incident.endMicros().orElse(nowMicros) + MARGIN_MICROS);
            Period period =
                    new Period(incident.startMicros() - MARGIN_MICROS, Math.max(end, incident.startMicros() + 1));
            Report report = Report.gather(
                    new Report.Subject(
                            history, deployment, Optional.empty(), period, Optional.of(incident.startMicros())),
                    nowMicros);

            byte[] content = (names.replaces("report", report.realNames()) ? report.withInventedNames() : report)
                    .write(
                            FileKind.MARKDOWN.isNameOf(file) ? ReportFormat.MARKDOWN : ReportFormat.HTML,
                            Locale.ENGLISH,
                            ZoneId.systemDefault());
            AtomicFile.publish(file, content);
        }
    }
}
