package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.app.logs.LogFiles;
import org.clusterarium.app.storage.RecordingStore;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.serverlog.LogReport;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.chaos.StorySentence;
import org.clusterarium.views.words.LogGapWords;

/** Tells the last failover from the logs of the servers. */
public final class LogJob {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    private final Jobs.Console console;

    public LogJob(Jobs.Console console) {
        this.console = console;
    }

    /** What happened, in the order in which it did. */
    private record Told(long startMicros, List<StorySentence> sentences) {
        static Told of(LogReport report) {
            Timeline timeline = report.recording().timeline();
            long end = report.recording().toMicros();
            Optional<FailoverStory> story = FailoverStory.latest(timeline, end);
            return new Told(
                    story.map(FailoverStory::startMicros).orElse(0L),
                    new StoryFormatter(Locale.ENGLISH).sentences(story, timeline.snapshotAt(end), timeline));
        }

        Instant at(StorySentence sentence) {
            return Instant.EPOCH.plus(startMicros + sentence.sinceFaultMicros(), ChronoUnit.MICROS);
        }
    }

    /** Returns 0 if there was something to read, 1 otherwise. */
    public int run(LogRequest request) {
        LogFiles read = LogFiles.read(request.files(), request.zone());
        read.complaints().forEach(console::complain);
        if (read.files().isEmpty()) {
            return console.failed("There is nothing to tell. Name log files of Redis or Valkey servers.");
        }
        try {
            LogReport report = LogReading.read(name(request), read.files());
            if (request.out().isPresent()) {
                RecordingStore.save(report.recording(), request.out().get());
            }
            Told told = Told.of(report);
            LogGapWords gaps = new LogGapWords(Locale.ENGLISH, request.zone());
            console.tell(() -> json(report, told, gaps), () -> {
                print(report, read.files(), told, request.zone());
                report.gaps().forEach(gap -> console.out().println(gaps.of(gap)));
                request.out().ifPresent(file -> console.out().println("Saved as " + file + "."));
            });
            return 0;
        } catch (IOException | IllegalArgumentException e) {
            return console.failed(String.valueOf(e.getMessage()));
        }
    }

    private static String name(LogRequest request) {
        return String.valueOf(
                request.files().getFirst().toAbsolutePath().normalize().getFileName());
    }

    private void print(LogReport report, List<LogFile> files, Told told, ZoneId zone) {
        PrintWriter out = console.out();
        long lines = files.stream().mapToLong(LogFile::lines).sum();
        out.println(
                Counted.of(lines, "line") + " of " + Counted.of(report.servers().size(), "server") + " read.");
        if (told.sentences().isEmpty()) {
            out.println("No server failed, and no replica took over.");
        }
        told.sentences()
                .forEach(sentence -> out.println(TIME.format(told.at(sentence).atZone(zone)) + "  " + sentence.text()));
    }

    private static ObjectNode json(LogReport report, Told told, LogGapWords gaps) {
        ObjectNode json = new ObjectMapper().createObjectNode();
        report.servers().forEach(json.putArray("servers")::add);
        ArrayNode lines = json.putArray("story");
        told.sentences()
                .forEach(sentence -> lines.addObject()
                        .put("time", told.at(sentence).toString())
                        .put("text", sentence.text()));
        ArrayNode missing = json.putArray("gaps");
        report.gaps().forEach(gap -> missing.add(gaps.of(gap)));
        return json;
    }
}
