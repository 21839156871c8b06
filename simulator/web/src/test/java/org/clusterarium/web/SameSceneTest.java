package org.clusterarium.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.testservers.Browser;
import org.clusterarium.views.chaos.MomentSentence;
import org.clusterarium.views.chaos.Narrator;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.SceneSvg;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.topology.TopologyViewModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The window's view models on the JVM, and the page in Chromium, give the same scene and the same sentences. */
@Tag("slow")
class SameSceneTest {
    private static final int SEEDS = 20;
    private static final int MOMENTS = 50;
    private static final long STEP_MICROS = 300_007;
    private static final int WIDTH = 900;
    private static final int HEIGHT = 450;

    /** The result goes through a form, so each scene is told by its hash. */
    private static final String IN_BROWSER = """
            const hash = text => [...text].reduce((sum, letter) => (31 * sum + letter.charCodeAt(0)) | 0, 0);
            const lines = [];
            for (const [seed, scenario] of [%1$s].entries()) {
              const tongue = seed %% 2 ? 'zh' : 'en';
              simulator.open(scenario);
              simulator.seek((%2$d + 1) * %3$d);
              for (let moment = 1, told = 0; moment <= %2$d; moment++) {
                simulator.seek(moment * %3$d);
                const still = JSON.parse(simulator.still(%4$d, %5$d, tongue, true, true)).svg;
                const {say, why, story, current} = JSON.parse(simulator.sentences(tongue, false, false));
                const news = story.slice(told, current + 1).filter(line => line.kind !== 'CLIENT').map(line => line.text).join('/');
                told = current + 1;
                lines.push([seed, moment, hash(still), hash(simulator.motion(false)), say, why, news].join('|'));
              }
            }
            return lines.join('\\n');
            """;

    @Test
    void killsCutsSlotMovesAndKeys(@TempDir Path folder) throws IOException {
        String page = PageFiles.wasm();
        List<Scenario> scenarios =
                IntStream.range(0, SEEDS).mapToObj(SameSceneTest::scenario).toList();
        List<String> here = IntStream.range(0, SEEDS)
                .boxed()
                .flatMap(seed -> inWindow(seed, scenarios.get(seed)).stream())
                .toList();
        String quoted = scenarios.stream()
                .map(one -> "'" + ScenarioText.line(one) + "'")
                .collect(Collectors.joining(","));

        List<String> there = Browser.CHROMIUM
                .run(page, IN_BROWSER.formatted(quoted, MOMENTS, STEP_MICROS, WIDTH, HEIGHT), folder)
                .lines()
                .toList();

        assertThat(there).hasSize(SEEDS * MOMENTS);
        assertThat(IntStream.range(0, here.size())
                        .filter(i -> !here.get(i).equals(there.get(i)))
                        .limit(5)
                        .mapToObj(i -> here.get(i) + " ≠ " + there.get(i)))
                .isEmpty();
        assertThat(Stream.of("answered ASK", "is cut off", "promoted", "voted for"))
                .allMatch(String.join("\n", here)::contains);
    }

    /** Every fifth has Sentinels. The others move a slot with a key in it. */
    private static Scenario scenario(int seed) {
        Random chance = new Random(seed);
        boolean hasSentinels = seed % 5 == 4;
        LabOptions options = hasSentinels
                ? new LabOptions(3, 1, 2, 6379, 1_000, "redis-7.0", 3)
                : new LabOptions(3, 3, 1, 7000, 1_000);
        VirtualLab lab = VirtualLab.form(
                new VirtualLab.Options("seed", Scenario.of(options, seed + 1).withWrites(20)));
        String host = "host0" + (hasSentinels ? 1 : 1 + chance.nextInt(3));
        String move = hasSentinels ? "" : """
                redis-cli -h {3.ip} -p {3.port} cluster setslot 866 importing {1.id}
                redis-cli -h {1.ip} -p {1.port} cluster setslot 866 migrating {3.id}
                redis-cli -c -h {1.ip} -p {1.port} set hello 3
                redis-cli -h {3.ip} -p {3.port} cluster setslot 866 node {3.id}
                redis-cli -h {1.ip} -p {1.port} cluster setslot 866 node {3.id}
                """;
        String fault = chance.nextBoolean() ? "kill " : "cut off ";
        String lines = move + "wait 1\n" + fault + host + "\nwait " + (2 + chance.nextInt(4)) + "\nheal";
        assertThat(VirtualExperiment.play(Experiment.read(lines, 1), lab, 60_000_000)
                        .result())
                .isPresent();
        return lab.scenario();
    }

    private static List<String> inWindow(int seed, Scenario scenario) {
        Locale language = seed % 2 == 1 ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("window", scenario));
        long start = lab.nowMicros();
        lab.runFor((MOMENTS + 1) * STEP_MICROS);
        MomentViewModel moment = new MomentViewModel();
        moment.slowsElections().set(true);
        moment.deployment().set(Optional.of(lab));
        TopologyViewModel picture = new TopologyViewModel(moment, new SelectionViewModel());
        Narrator narrator = new Narrator(language);
        List<Narrator.Line> story = narrator.lines(lab.timeline(), start);
        return IntStream.rangeClosed(1, MOMENTS)
                .mapToObj(number -> {
                    long now = start + number * STEP_MICROS;
                    moment.seek(now);
                    String still = SceneSvg.of(picture.scene(new Viewport(WIDTH, HEIGHT, language, true, false)));
                    String motion = SceneSvg.of(picture.motion(message -> ""));
                    MomentSentence large = narrator.say(lab.timeline(), now, moment.explainedStep());
                    String news = story.stream()
                            .filter(one -> one.timeMicros() <= now)
                            .filter(one -> number == 1 || one.timeMicros() > now - STEP_MICROS)
                            .map(one -> one.sentence().text())
                            .collect(Collectors.joining("/"));
                    return String.join(
                            "|",
                            seed + "|" + number,
                            still.hashCode() + "|" + motion.hashCode(),
                            large.now(),
                            large.next(),
                            news);
                })
                .toList();
    }
}
