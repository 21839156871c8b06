package org.clusterarium.app.cli.incident;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.cli.base.ProgressNotes;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.logs.LogFiles;
import org.clusterarium.model.serverlog.Claim;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogIncident;
import org.clusterarium.model.serverlog.LogQuote;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.serverlog.LogReport;
import org.clusterarium.views.words.LogGapWords;
import org.clusterarium.views.words.LogIncidentWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code incident read}. */
@Command(
        name = "read",
        mixinStandardHelpOptions = true,
        description = {
            "Reads log files of Redis or Valkey servers and Sentinels, and tells what happened, and why.",
            "Name the logs of all servers: plain, rotated or compressed files, or folders with them.",
            "Logs do not say who owns which slots. To add that, name a nodes.conf, too."
        })
public final class ReadLogsCommand extends BaseCommand {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    /** Milder incidents get only their headline. */
    private static final int MAX_INCIDENTS_IN_FULL = 5;

    /** Most stories, and most paragraphs and lines of evidence for one of them. The JSON answer has all. */
    private static final int MAX_LINES = 40;

    private static final int MAX_QUOTE_LENGTH = 140;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Log files, or folders with them.")
    private List<Path> files = List.of();

    @Option(names = "--out", paramLabel = "FILE", description = "Save it as a recording, which the window replays.")
    private Optional<Path> out = Optional.empty();

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description =
                    "Time zone of servers whose logs do not tell it, such as Europe/Berlin or UTC (default: that of this computer).")
    private Optional<String> zoneName = Optional.empty();

    private final LogIncidentWords words = new LogIncidentWords(Locale.ENGLISH);

    /** Returns 0 if there was something to read, 1 otherwise. */
    @Override
    protected int run() throws IOException {
        ZoneId zone = zoneName.map(this::zone).orElseGet(ZoneId::systemDefault);
        LogFiles read;
        try (ProgressNotes notes = new ProgressNotes(console, "Looking for log files.")) {
            read = LogFiles.read(files, zone, lines -> notes.tell(lines + " lines read so far."));
        }
        LogGapWords gapWords = new LogGapWords(Locale.ENGLISH, zone);
        read.complaints().stream().map(gapWords::of).forEach(console::warn);
        if (read.files().isEmpty()) {
            return console.failed("There is nothing to tell. Name log files of Redis or Valkey servers.");
        }
        String name =
                String.valueOf(files.getFirst().toAbsolutePath().normalize().getFileName());
        LogReport report;
        try (ProgressNotes _ = new ProgressNotes(console, "All lines are read. Looking for incidents.")) {
            report = LogReading.read(name, read.files());
            if (out.isPresent()) {
                RecordingStore.save(report.recording(), out.get());
            }
        }
        List<String> gaps = report.gaps().stream().map(gapWords::of).toList();
        console.printResult(
                () -> new Document(
                        report.servers(),
                        report.incidents().stream()
                                .map(incident -> story(incident, zone))
                                .toList(),
                        gaps),
                () -> {
                    printIncidents(report.incidents(), zone);
                    long lines = read.files().stream().mapToLong(LogFile::lines).sum();
                    console.println(Counted.of(lines, "line") + " of "
                            + Counted.of(report.servers().size(), "server") + " read.");
                    gaps.forEach(console::println);
                    out.ifPresent(file -> console.println("Saved as " + file + "."));
                });
        return 0;
    }

    private void printIncidents(List<LogIncident> incidents, ZoneId zone) {
        if (incidents.isEmpty()) {
            console.println(words.none());
        }
        List<Repeated> stories = Repeated.fold(
                incidents.stream().map(one -> one.outcomes().getFirst()).toList());
        for (int i = 0; i < Math.min(stories.size(), MAX_LINES); i++) {
            printStory(incidents, stories.get(i), i < MAX_INCIDENTS_IN_FULL, zone);
        }
        long untold =
                stories.stream().skip(MAX_LINES).mapToLong(Repeated::times).sum();
        if (untold > 0) {
            console.println("… and " + Counted.of(untold, "milder incident") + ". --json lists all.");
            console.println("");
        }
    }

    private void printStory(List<LogIncident> incidents, Repeated story, boolean isInFull, ZoneId zone) {
        LogIncident incident = incidents.get(story.index());
        console.println(words.headline(incident));
        if (story.times() > 1) {
            console.println("The logs have " + Counted.of(story.times(), "such incident") + period(story, zone));
        }
        String place = incidents.size() == 1
                ? ""
                : "This is incident " + (story.index() + 1) + " of " + incidents.size() + ", the worst first. ";
        // events that overlap are one incident, and the headline is about the worst of them
        String subject = incident.outcomes().size() == 1 ? "It" : "The first of these events";
        printAtMost(isInFull ? details(incident, zone) : List.of());
        console.println(place + subject + " began at " + time(incident.startMicros(), zone)
                + (isInFull ? ". The evidence:" : "."));
        printAtMost(incident.evidence().stream()
                .filter(any -> isInFull)
                .map(line -> evidence(line, zone))
                .toList());
        console.println("");
    }

    /** The paragraphs about an incident. An event that repeats within it, as in a crash loop, is told once and then counted. */
    private List<String> details(LogIncident incident, ZoneId zone) {
        List<LogIncident.Outcome> all = incident.outcomes();
        List<Repeated> events = Repeated.fold(all);
        LogIncident once = new LogIncident(
                incident.startMicros(),
                events.stream().map(event -> all.get(event.index())).toList(),
                List.of());
        Stream<String> counts = events.stream()
                .filter(event -> event.times() > 1)
                .map(event -> words.of(all.get(event.index()).result()) + " This happened "
                        + Counted.of(event.times(), "time") + period(event, zone));
        return Stream.concat(words.details(once, zone).stream(), counts).toList();
    }

    private static String period(Repeated story, ZoneId zone) {
        return ", from " + time(story.startMicros().getMin(), zone) + " to "
                + time(story.startMicros().getMax(), zone) + ". --json lists all.";
    }

    private void printAtMost(List<String> lines) {
        lines.stream().limit(MAX_LINES).forEach(console::println);
        if (lines.size() > MAX_LINES) {
            console.println("  … and " + (lines.size() - MAX_LINES) + " more. --json lists all.");
        }
    }

    private static String evidence(LogIncident.Evidence line, ZoneId zone) {
        LogQuote quote = line.quote();
        String text = quote.text().length() > MAX_QUOTE_LENGTH
                ? quote.text().substring(0, MAX_QUOTE_LENGTH) + "…"
                : quote.text();
        String writer = line.server().equals(quote.file()) ? "" : line.server() + "  ";
        return "  " + time(line.micros(), zone) + "  " + writer + text + "  (" + quote.file() + ":" + quote.line()
                + ")";
    }

    private static String time(long micros, ZoneId zone) {
        return TIME.format(instant(micros).atZone(zone));
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private Story story(LogIncident incident, ZoneId zone) {
        LogIncident.Outcome worst = incident.outcomes().getFirst();
        return new Story(
                instant(incident.startMicros()),
                worst.result().kind(),
                worst.causes().getFirst().kind(),
                words.headline(incident),
                words.details(incident, zone),
                incident.evidence().stream()
                        .map(line -> new Line(
                                instant(line.micros()),
                                line.server(),
                                line.quote().text(),
                                line.quote().file(),
                                line.quote().line()))
                        .toList());
    }

    private ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (java.time.DateTimeException e) {
            throw usageError("There is no time zone " + name + ".");
        }
    }

    record Document(List<String> servers, List<Story> incidents, List<String> gaps) {}

    record Story(
            Instant start,
            Claim.Kind result,
            Claim.Kind cause,
            String headline,
            List<String> details,
            List<Line> evidence) {}

    record Line(Instant time, String server, String text, String file, long line) {}
}
