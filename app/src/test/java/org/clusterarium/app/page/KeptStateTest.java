package org.clusterarium.app.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.testservers.Browser;
import org.clusterarium.testservers.Needed;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.lesson.LessonReader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reload, Back and Share keep the state on each page of a lesson, in a real browser. */
@Tag("slow")
class KeptStateTest {
    /** The lesson list: it sends the reader back at once, or on to a link. */
    private static final String OTHER_PAGE = """
            <script>
            addEventListener('load', () => setTimeout(() => location.hash ? location.replace(decodeURIComponent(location.hash.slice(1))) : history.back()));
            </script>
            """;

    /** Runs again after each load. The storage says what to do next, and what the page must show. */
    private static final String READER = """
            const check = (holds, what) => { if (!holds) throw new Error(`page ${course.at}: ${what}`); };
            const state = () => {
              // buttons come and go with the page, and the picture takes the rest of the room
              draw(true);
              picture.measure();
              draw(true);
              return JSON.stringify([link(), $('lesson').innerText, $('now').innerText, $('writes').innerText, $('story').textContent, $('still').innerHTML]);
            };
            const leave = async (way, go) => {
              play(false);
              await until(() => location.href === link() && !picture.isTurning);
              Object.assign(sessionStorage, {way, state: state(), log: (sessionStorage.log ?? '') + `${way} ${course.at};`});
              // a page that the browser has kept in memory would prove nothing
              addEventListener('pageshow', () => location.reload());
              go();
              await new Promise(() => {});
            };
            const share = () => {
              $('share').click();
              location.href = 'index.html#' + encodeURIComponent($('link').value);
            };
            const finish = async () => {
              for (const end = simulator.now() + 120e6; course.running; advance(5e5)) check(simulator.now() < end, 'the experiment does not end');
              if (!$('check') || !course.content.runs) return;
              draw(true);
              document.querySelector('#switches .power').click();
              advance(2e5);
              $('check').click();
              await until(() => !$('check').disabled);
              check(document.querySelector('.challenge .outcome, .challenge .notice'), 'there is no verdict');
            };

            const way = sessionStorage.way;
            const [now, before] = [state(), sessionStorage.state];
            const differs = way ? now.split('').findIndex((letter, index) => letter !== before[index]) : -1;
            const near = text => text.slice(Math.max(0, differs - 100), differs + 200);
            check(differs < 0, way && `${way} made ${near(now)} of ${near(before)}`);
            check($('play').checkVisibility() && $('time').checkVisibility(), 'the timeline is hidden');
            if (way === 'reload') await leave('back', () => $('gallery').click());
            if (way === 'back') await leave('share', share);
            if (way === 'first') return sessionStorage.log;
            if (way === 'share' && course.at === course.lesson.pages.length - 1) {
              while (course.at > 0) $('before').click();
              await leave('first', () => location.reload());
            }
            if (way === 'share') $('after').click();
            if (!way) speak('zh');
            if (way !== 'running') {
              $('answer-1')?.click();
              $('begin')?.click();
              advance(3e5);
              if (course.running) await leave('running', share);
            }
            await finish();
            await leave('reload', () => location.reload());
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void needsThePage() {
        Needed.that(
                WebPage.class.getClassLoader().getResource("clusterarium-page/wasm.html") != null,
                "The page was left out of this build: build without -Dquick");
    }

    private static String html(LessonPage lesson) throws IOException {
        return new String(lesson.html(WebPage.Kind.WASM, Optional.empty()), StandardCharsets.UTF_8);
    }

    private String read(String id, Browser browser) throws IOException {
        LessonPage lesson = LessonPage.builtIn(id);
        Files.writeString(folder.resolve(LessonGallery.file(Locale.ENGLISH)), OTHER_PAGE);
        Files.writeString(folder.resolve(LessonGallery.file(Locale.SIMPLIFIED_CHINESE)), OTHER_PAGE);
        // each load repeats the run, which takes longer with more writes
        String html = html(lesson).replace("writesPerSecond " + Scenario.DEFAULT_WRITES, "writesPerSecond 100");
        String log = browser.run(html, READER, folder);
        assertThat(log)
                .containsSubsequence(IntStream.range(0, lesson.english().pages().size())
                        .mapToObj(page -> "reload %d;back %<d;share %<d;".formatted(page))
                        .toList());
        return log;
    }

    @Tag("nightly")
    @Test
    void anExperimentWithItsVotesAndResultOnAPhone() throws IOException {
        assertThat(read("who-is-right", Browser.PHONE)).contains("running");
    }

    @Test
    void aChallengeWithItsVerdict() throws IOException {
        read("two-sentinel-masters", Browser.CHROMIUM);
    }

    /** Every other lesson is read on a phone. */
    static IntStream lessons() {
        return IntStream.range(0, LessonCatalog.IDS.size());
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("lessons")
    void everyPageOfEveryLesson(int number) throws IOException {
        read(LessonCatalog.IDS.get(number), number % 2 == 0 ? Browser.CHROMIUM : Browser.PHONE);
    }

    /** Such a link has the faults of the experiment in its run. */
    @Test
    void aLinkThatAnEarlierReleaseMadeDuringAnExperimentRunsItOnce() throws IOException {
        Lesson lesson = LessonReader.read("# Title\n## Read\n## Try\n```experiment\nkill host02\nwait 1\n```\n");
        LessonPage page = new LessonPage("earlier", lesson, lesson);
        Scenario run = page.scenario()
                .with(List.of(new Scenario.Moment(4_000_000, new Happening.Injected(new Fault.KillHost("host02")))));
        String hash = "#en&page=1&done=0&since=0&at=3000000&run="
                + URLEncoder.encode(ScenarioText.line(run), StandardCharsets.UTF_8);
        String linked =
                html(page).replace("<head>", "<head><script>history.replaceState(null, '', '" + hash + "')</script>");
        String script = """
                $('begin').click();
                advance(4e6);
                return $('heading').textContent + ' ' + $('news').textContent + simulator.scenario();
                """;

        assertThat(Browser.CHROMIUM.run(linked, script, folder))
                .startsWith("Try What happened")
                .containsOnlyOnce("host02");
    }
}
