package org.clusterarium.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.testservers.Browser;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.web.browser.BrowserPage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In a browser, the experiments of lessons print, draw and say what they do here. TeaVM's class library differs from the JDK's in small ways. */
@Tag("slow")
class SameLessonTest {
    private static final String IN_BROWSER = """
            simulator.open('%s');
            const lines = [];
            for (const [number, text] of [%s].entries()) {
              simulator.define(number, text);
              simulator.begin(number);
              while (!simulator.experiment(number, 'en').includes('"waiting":""')) {
                simulator.play(1e6, 1);
                lines.push(simulator.still(900, 450, 'en', true, true), simulator.sentences('en', false, true), simulator.sentences('zh', false, true));
              }
              lines.push(simulator.experiment(number, 'en'));
            }
            return lines.join('\\n');
            """;

    @TempDir
    private Path folder;

    @Test
    void aClusterByHand() throws IOException {
        compare("by-hand", 20);
    }

    static Stream<String> lessons() {
        return LessonCatalog.IDS.stream().filter(id -> !id.equals("grow-and-shrink"));
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("lessons")
    void everyLessonThatRunsThere(String id) throws IOException {
        compare(id, Scenario.DEFAULT_WRITES);
    }

    private void compare(String id, int writesPerSecond) throws IOException {
        Lesson lesson = LessonCatalog.lesson(id, Locale.ENGLISH);
        String scenario = ScenarioText.line(Scenario.of(
                        LabOptions.of(lesson.lab()), Math.max(1, lesson.lab().seed()))
                .withWrites(writesPerSecond));
        List<String> experiments = lesson.pages().stream()
                .flatMap(page -> page.blocks().stream())
                .filter(Lesson.ExperimentBlock.class::isInstance)
                .map(block -> ((Lesson.ExperimentBlock) block).text())
                .toList();
        String page = PageFiles.wasm();

        List<String> here = here(scenario, experiments);
        String quoted = experiments.stream().map(text -> "`" + text + "`").collect(Collectors.joining(","));
        List<String> there = Browser.CHROMIUM
                .run(page, IN_BROWSER.formatted(scenario, quoted), folder)
                .lines()
                .toList();

        for (int i = 0; i < Math.min(here.size(), there.size()); i++) {
            assertThat(there.get(i)).isEqualTo(here.get(i));
        }
        assertThat(there.size()).isEqualTo(here.size());
    }

    private static List<String> here(String scenario, List<String> experiments) {
        BrowserPage.open(scenario);
        List<String> told = new ArrayList<>();
        for (int number = 0; number < experiments.size(); number++) {
            String text = experiments.get(number);
            BrowserPage.define(number, text);
            BrowserPage.begin(number);
            while (!BrowserPage.experiment(number, "en").contains("\"waiting\":\"\"")) {
                BrowserPage.play(1e6, 1);
                assertThat(BrowserPage.now()).as("the end of " + text).isLessThan(120e6);
                told.addAll(List.of(
                        BrowserPage.still(900, 450, "en", true, true),
                        BrowserPage.sentences("en", false, true),
                        BrowserPage.sentences("zh", false, true)));
            }
            assertThat(BrowserPage.experiment(number, "en")).contains("\"done\":1");
            told.add(BrowserPage.experiment(number, "en"));
        }
        return told;
    }
}
