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
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.logs.LogFiles;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.serverlog.LogReport;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.chaos.StorySentence;
import org.clusterarium.views.words.LogGapWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code incident read}. */
@Command(
        name = "read",
        description = {
            "Reads log files of Redis or Valkey servers and Sentinels, and tells the last failover.",
            "Name the logs of all servers: plain, rotated or compressed files, or folders with them.",
            "Logs do not say who owns which slots. To add that, name a nodes.conf, too."
        })
public final class ReadLogsCommand extends BaseCommand {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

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

    /** The sentences that describe the last failover in the logs, in chronological order. */
    private record Story(long startMicros, List<StorySentence> sentences) {
        static Story of(LogReport report) {
            Timeline timeline = report.recording().timeline();
            long end = report.recording().toMicros();
            Optional<FailoverStory> story = FailoverStory.latest(timeline, end);
            return new Story(
                    story.map(FailoverStory::startMicros).orElse(0L),
                    new StoryFormatter(Locale.ENGLISH).sentences(story, timeline.snapshotAt(end), timeline));
        }

        Instant at(StorySentence sentence) {
            return Instant.EPOCH.plus(startMicros + sentence.sinceFaultMicros(), ChronoUnit.MICROS);
        }
    }

    /** Returns 0 if there was something to read, 1 otherwise. */
    @Override
    protected int run() throws IOException {
        ZoneId zone = zoneName.map(this::zone).orElseGet(ZoneId::systemDefault);
        LogFiles read = LogFiles.read(files, zone);
        read.complaints().forEach(console::warn);
        if (read.files().isEmpty()) {
            return console.failed("There is nothing to tell. Name log files of Redis or Valkey servers.");
        }
        String name =
                String.valueOf(files.getFirst().toAbsolutePath().normalize().getFileName());
        LogReport report = LogReading.read(name, read.files());
        if (out.isPresent()) {
            RecordingStore.save(report.recording(), out.get());
        }
        Story failoverStory = Story.of(report);
        LogGapWords gaps = new LogGapWords(Locale.ENGLISH, zone);
        console.printResult(
                () -> new Document(
                        List.copyOf(report.servers()),
                        failoverStory.sentences().stream()
                                .map(one -> new Line(failoverStory.at(one), one.text()))
                                .toList(),
                        report.gaps().stream().map(gaps::of).toList()),
                () -> {
                    print(report, read.files(), failoverStory, zone);
                    report.gaps().forEach(gap -> console.println(gaps.of(gap)));
                    out.ifPresent(file -> console.println("Saved as " + file + "."));
                });
        return 0;
    }

    private void print(LogReport report, List<LogFile> files, Story failoverStory, ZoneId zone) {

        long lines = files.stream().mapToLong(LogFile::lines).sum();
        console.println(
                Counted.of(lines, "line") + " of " + Counted.of(report.servers().size(), "server") + " read.");
        if (failoverStory.sentences().isEmpty()) {
            console.println("No server failed, and no replica took over.");
        }
        failoverStory
                .sentences()
                .forEach(sentence ->
                        console.println(TIME.format(failoverStory.at(sentence).atZone(zone)) + "  " + sentence.text()));
    }

    private ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (java.time.DateTimeException e) {
            throw usageError("There is no time zone " + name + ".");
        }
    }

    record Document(List<String> servers, List<Line> story, List<String> gaps) {}

    record Line(Instant time, String text) {}
}
