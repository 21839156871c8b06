package org.clusterarium.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualTerminal;
import org.clusterarium.simulator.workload.WriteCheck;
import org.clusterarium.views.chaos.MomentWriter;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.lesson.ExperimentWords;
import org.clusterarium.views.lesson.LessonReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays every file of {@code src/test/transcripts} in the simulation. The README in that folder describes the format. */
class TranscriptsTest {
    private static final Path FOLDER = Path.of("src", "test", "transcripts");
    private static final String EXPECTED = "\n----\n";
    private static final int WRITES_PER_SECOND = 50;
    private static final long TICK_MICROS = 100_000;
    private static final long TIMEOUT_MICROS = 120_000_000;

    static List<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void theSimulationTellsTheExpectedStory(Path file) throws IOException {
        String expected = Files.readString(file).replace("\r", "");
        String actual = play(expected);
        if (Boolean.getBoolean("transcripts.rewrite")) {
            Files.writeString(file, actual);
        } else {
            assertThat(actual)
                    .as("%s; -Dtranscripts.rewrite=true accepts the change", file)
                    .isEqualTo(expected);
        }
    }

    /** The same transcript with the output of this run. */
    private static String play(String transcript) {
        List<String> blocks = List.of(transcript.strip().split("\n\n+"));
        Player player = new Player(blocks.getFirst());
        StringBuilder text = new StringBuilder(blocks.getFirst()).append('\n');
        for (String block : blocks.subList(1, blocks.size())) {
            String commands = (block + "\n").split(EXPECTED, 2)[0].strip();
            text.append('\n').append(commands).append(EXPECTED);
            player.play(Experiment.read(commands, 1))
                    .forEach(line -> text.append(line).append('\n'));
        }
        return text.toString();
    }

    private static final class Player {
        private final VirtualLab lab;
        private final WriteCheck writes;

        /** @param head comments, and the settings of a lesson */
        Player(String head) {
            NewLab wanted = LessonReader.read("<!--\n" + head.replaceAll("(?m)^#.*", "") + "\n-->\n# Lab\n## Lab")
                    .lab();
            Scenario scenario =
                    Scenario.of(LabOptions.of(wanted), wanted.seed()).withWrites(WRITES_PER_SECOND);
            lab = VirtualLab.form(new VirtualLab.Options("transcript", scenario));
            writes = new WriteCheck(lab::verifyWrites);
        }

        List<String> play(Experiment experiment) {
            ExperimentDriver driver = new ExperimentDriver(
                    experiment, lab, Optional.of(new VirtualTerminal(lab)), Runnable::run, failure -> {
                        throw new AssertionError(failure);
                    });
            long begin = lab.nowMicros();
            while (!driver.run().isDone()) {
                assertThat(lab.nowMicros())
                        .as("%s never ends", driver.run().waitsFor())
                        .isLessThan(begin + TIMEOUT_MICROS);
                lab.runFor(driver.advance() ? 1 : TICK_MICROS);
                writes.startIfDue(lab.latest(), lab.timeline());
            }
            List<String> lines = new ArrayList<>();
            driver.run().typed().forEach(typed -> typed.output().lines().forEach(line -> lines.add("> " + line)));
            Optional<FailoverStory> story = FailoverStory.latest(lab.timeline(), lab.nowMicros());
            long start = story.map(FailoverStory::startMicros).orElse(0L);
            new StoryFormatter(Locale.ENGLISH)
                    .sentences(story, lab.latest()).stream()
                            .filter(sentence -> start + sentence.sinceFaultMicros() >= begin)
                            .forEach(sentence -> lines.add("%7s  %s".formatted(sentence.time(), sentence.text())));
            lines.add("Now: "
                    + new MomentWriter(Locale.ENGLISH)
                            .write(lab.timeline(), lab.nowMicros())
                            .whole());
            List<String> outcome = new ExperimentWords(Locale.ENGLISH).outcome(driver.result());
            lines.add("Client: " + String.join(" ", outcome.subList(1, outcome.size())));
            return lines;
        }
    }
}
