package org.clusterarium.app.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.testservers.Browser;
import org.clusterarium.testservers.Needed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Readers use a saved page in a real browser; the program continues from the text that the page shows. */
@Tag("slow")
class SavedPageTest {
    /** Kills two hosts, goes back to the moment before the second one, and kills the third instead. */
    private static final String READER = """
            const press = name => {
              const button = [...document.querySelectorAll('button')].find(each => each.getAttribute('aria-label') === name);
              if (!button || button.disabled) throw new Error('no button ' + name);
              button.click();
            };
            const stepTo = kind => {
              for (let tries = 0; told.story[told.current]?.kind !== kind; tries++) {
                if (tries > 40) throw new Error(kind + ' did not happen: ' + $('story').textContent);
                press('Next step');
              }
            };
            speak('en');
            press('Kill host01');
            stepTo('PROMOTED');
            if (!/promoted/.test($('say').textContent)) throw new Error('it says ' + $('say').textContent);
            press('Kill host02');
            stepTo('NO_MAJORITY');
            const promoted = [...document.querySelectorAll('#story button')].find(step => /promoted:/.test(step.textContent));
            promoted.click();
            press('Kill host03');
            stepTo('NO_REPLICA');
            press('Next step');
            press('Next step');
            press('Boot host03');
            press('Next step');
            press('Boot host01');
            stepTo('ALL_RETURNED');
            $('share').click();
            return simulator.now() + '\\f' + $('text').value + '\\f' + simulator.events() + '\\f' + new URL($('link').value).hash;
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void needsThePage() {
        Needed.that(
                WebPage.class.getClassLoader().getResource("clusterarium-page/wasm.html") != null,
                "The page was left out of this build: build without -Dquick");
    }

    @ParameterizedTest
    @CsvSource({"CHROMIUM, WASM", "FIREFOX, WASM", "CHROMIUM, JAVASCRIPT"})
    void theActionsOfAReaderAreRepeatedEventByEvent(Browser browser, WebPage.Kind kind) throws IOException {
        Scenario scenario = Scenario.of(LabOptions.DEFAULT, 7).withWrites(50);
        String page = new String(WebPage.of(scenario, kind), StandardCharsets.UTF_8);

        List<String> told = List.of(browser.run(page, READER, folder).split("\f"));

        Scenario continued = ScenarioText.read(told.get(1));
        assertThat(continued.with(List.of())).isEqualTo(scenario);
        assertThat(continued.moments()).hasSize(4);
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("continued", continued));
        lab.runFor((long) Double.parseDouble(told.get(0)));
        assertThat(told.get(2).lines().filter(SavedPageTest::isOfNodes))
                .containsExactlyElementsOf(lab.timeline().events(0, Long.MAX_VALUE).stream()
                        .map(TraceEvent::toString)
                        .filter(SavedPageTest::isOfNodes)
                        .toList());
    }

    /** A link is the whole story: the page of another scenario, in another browser, repeats the run. */
    @Tag("nightly")
    @Test
    void theAddressOpensTheSameRunInAnotherBrowser() throws IOException {
        List<String> first = List.of(Browser.FIREFOX
                .run(page(7), READER, Files.createDirectory(folder.resolve("first")))
                .split("\f"));
        String linked = page(8).replace(
                        "<head>", "<head><script>history.replaceState(null, '', '" + first.get(3) + "')</script>");

        String second = Browser.CHROMIUM.run(
                linked, "simulator.seek(" + first.get(0) + "); return simulator.events();", folder);

        assertThat(second.lines().filter(SavedPageTest::isOfNodes))
                .anyMatch(event -> event.startsWith("Promoted"))
                .containsExactlyElementsOf(
                        first.get(2).lines().filter(SavedPageTest::isOfNodes).toList());
    }

    @Test
    void aDamagedLinkSaysSoAndThePageStillWorks() throws IOException {
        String linked = page(7).replace(
                        "<head>", "<head><script>history.replaceState(null, '', '#en&run=clusterarium-sim')</script>");

        assertThat(Browser.CHROMIUM.run(linked, "return $('why').textContent + $('switches').children.length;", folder))
                .isEqualTo("The link is damaged, so the page begins anew.6");
    }

    /** Its run has the moves, and it names no moment. */
    @Test
    void aLinkOfAnEarlierReleaseBeginsJustBeforeItsFirstMove() throws IOException {
        Scenario scenario = Scenario.of(LabOptions.DEFAULT, 7)
                .withWrites(50)
                .with(List.of(new Scenario.Moment(25_000_000, new Happening.Injected(new Fault.KillHost("host01")))));
        String linked = page(7).replace(
                        "<head>",
                        "<head><script>history.replaceState(null, '', '#en&run="
                                + URLEncoder.encode(ScenarioText.line(scenario), StandardCharsets.UTF_8)
                                + "')</script>");
        String script = """
                advance(15e5);
                advance(3e6);
                draw(true);
                const stops = [...$('story').querySelectorAll('button')].filter(line => line.tabIndex === 0);
                return $('story').textContent + ' stops: ' + stops.length + ' of ' + told.story.length;
                """;

        assertThat(Browser.CHROMIUM.run(linked, script, folder))
                .contains("host01")
                .containsPattern("stops: 1 of ([2-9]|\\d\\d)");
    }

    @Test
    void aPageLinksToTheLessonsBesideItOnlyIfTheyAreThere() throws IOException {
        byte[] page = page(7).getBytes(StandardCharsets.UTF_8);
        Path file = folder.resolve("page.html");
        assertThat(WebPage.withLessonsBeside(file, page)).isEqualTo(page);

        Files.createFile(Files.createDirectory(folder.resolve("lessons")).resolve("index.html"));
        assertThat(new String(WebPage.withLessonsBeside(file, page), StandardCharsets.UTF_8))
                .containsOnlyOnce("<a id=\"lessons\" href=");
    }

    private static String page(long seed) throws IOException {
        return new String(
                WebPage.of(Scenario.of(LabOptions.DEFAULT, seed).withWrites(50), WebPage.Kind.WASM),
                StandardCharsets.UTF_8);
    }

    /** Coverage is measured when the observer polls, which a new future changes. */
    private static boolean isOfNodes(String event) {
        return !event.startsWith("CoverageChanged");
    }
}
