package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.model.preview.SavedPlan;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.recording.RecordingCodec;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.serverlog.LogReport;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.trace.Disruption;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.views.lesson.LessonReader;
import org.clusterarium.views.words.LogGapWords;
import org.clusterarium.views.words.LogIncidentWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Damaged files are read, or refused with the line that is wrong. No other exception or error comes out of a reader. {@code -Dfuzz.texts} sets the number of
 * inputs of each kind, and {@code -Dfuzz.seed} the seed of the first.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ReadersFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.texts", 300);
    private static final long FIRST_SEED = Long.getLong("fuzz.seed", 1);
    private static final Path OF_APP = Path.of("src/test/resources");
    private static final Path OF_MODEL = Path.of("../model/src/test/resources");

    @Test
    void logs() throws IOException {
        List<List<String>> deployments = new ArrayList<>();
        try (Stream<Path> folders = Files.list(OF_MODEL.resolve("server-logs"))) {
            for (Path folder : folders.sorted().toList()) {
                deployments.add(texts("", folder));
            }
        }
        fuzz(mutations -> {
            List<LogFile> files = new ArrayList<>();
            for (String text : mutations.any(deployments)) {
                LogFile file =
                        new LogFile(files.size() + ".log", ZoneOffset.UTC, Instant.parse("2026-12-27T00:00:00Z"));
                mutations.of(text).lines().forEach(file::add);
                files.add(file);
            }
            LogReport report = LogReading.read("logs", files);
            LogIncidentWords words = new LogIncidentWords(Locale.ENGLISH);
            report.incidents()
                    .forEach(incident -> assertThat(words.headline(incident) + words.details(incident, ZoneOffset.UTC))
                            .isNotBlank());
            report.gaps()
                    .forEach(gap -> assertThat(new LogGapWords(Locale.ENGLISH, ZoneOffset.UTC).of(gap))
                            .isNotBlank());
            StringBuilder saved = new StringBuilder();
            RecordingCodec.write(report.recording(), saved);
            assertThat(RecordingCodec.read(new StringReader(saved.toString())).events())
                    .hasSameSizeAs(report.recording().events());
        });
    }

    @Test
    void plans() throws IOException {
        List<String> plans = new ArrayList<>(texts(".clusterarium-plan", OF_APP, OF_MODEL));
        for (String earlier : List.copyOf(plans)) {
            plans.add(written(SavedPlan.read(new StringReader(earlier))));
        }
        fuzzFiles(plans, text -> {
            SavedPlan plan = SavedPlan.read(new StringReader(text));
            assertThat(written(plan)).startsWith("clusterarium-plan");
        });
    }

    @Test
    void recordings() throws IOException {
        List<String> recordings = new ArrayList<>();
        for (String earlier : texts(".clusterarium", OF_APP)) {
            StringBuilder present = new StringBuilder();
            RecordingCodec.write(RecordingCodec.read(new StringReader(earlier)), present);
            recordings.addAll(List.of(earlier, present.toString()));
        }
        fuzzFiles(recordings, text -> {
            Recording recording = RecordingCodec.read(new StringReader(text));
            assertThat(Disruption.upTo(recording.timeline(), Long.MAX_VALUE)).doesNotContainNull();
        });
    }

    @Test
    void simulations() throws IOException {
        fuzzFiles(
                texts(".clusterarium-simulation", OF_APP),
                text -> assertThat(ScenarioText.write(ScenarioText.read(text))).isNotBlank());
    }

    @Test
    void lessons() throws IOException {
        fuzzFiles(
                texts(".md", Path.of("../views/src/main/resources/org/clusterarium/views/lesson")),
                text -> assertThat(LessonReader.read(text).pages()).isNotEmpty());
    }

    private static String written(SavedPlan plan) throws IOException {
        StringBuilder text = new StringBuilder();
        plan.write(text);
        return text.toString();
    }

    private static void fuzzFiles(List<String> texts, IOConsumer<String> reader) {
        int[] refused = {0};
        fuzz(mutations -> {
            try {
                reader.accept(mutations.of(mutations.any(texts)));
            } catch (MalformedTextException | ExperimentProblem named) {
                refused[0]++;
            }
        });
        assertThat(refused[0])
                .as("some inputs are refused, and some are read")
                .isBetween(INPUTS / 20, INPUTS - INPUTS / 100);
    }

    /** Plays all seeds, and then names the first seed of each place that has failed. */
    private static void fuzz(IOConsumer<TextMutations> round) {
        Map<String, String> failures = new TreeMap<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + INPUTS; seed++) {
            try {
                round.accept(new TextMutations(seed));
            } catch (IOException | RuntimeException | StackOverflowError | AssertionError e) {
                List<StackTraceElement> place = Stream.of(e.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith("org.clusterarium"))
                        .limit(3)
                        .toList();
                failures.putIfAbsent(place.toString(), "-Dfuzz.seed=%d: %.200s".formatted(seed, e));
            }
        }
        assertThat(failures).isEmpty();
    }

    private static List<String> texts(String suffix, Path... folders) throws IOException {
        List<String> texts = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(one ->
                                Files.isRegularFile(one) && one.toString().endsWith(suffix))
                        .sorted()
                        .toList()) {
                    texts.add(Files.readString(file));
                }
            }
        }
        return texts;
    }
}
