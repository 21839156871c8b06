package org.clusterarium.app.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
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

/** Lessons are played as web pages in a real browser without a network, in both languages, with the keys of a presenter's remote. */
@Tag("slow")
class LessonPageTest {
    /** Votes for the first answer of each question. Returns the text of all pages, first in English. */
    private static final String CLASS = """
            const press = key => document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
            const check = (holds, what) => { if (!holds) throw new Error(what + ': ' + $('lesson').textContent); };
            const pages = [];
            for (const tongue of ['en', 'zh']) {
              speak(tongue);
              let text = '';
              for (let page = 0; page < course.lesson.pages.length; page++) {
                const unread = () => $('blocks').scrollHeight - $('blocks').scrollTop - $('blocks').clientHeight > 2;
                for (let presses = 0; page > 0 && unread(); presses++) {
                  press('PageDown');
                  check(course.at === page - 1 && presses < 20, 'the end of a long page was not shown');
                }
                if (page > 0) press('PageDown');
                check(course.at === page, 'the page did not turn');
                press('1');
                while ($('begin')) {
                  check(!document.querySelector('.right'), 'the answer is given away');
                  press('PageDown');
                  for (const end = simulator.now() + 90e6; course.running; draw(true)) {
                    check(simulator.now() < end, 'the experiment does not end');
                    // a teacher presses too often
                    press('PageDown');
                    check(course.at === page && course.running, 'the experiment was skipped');
                    advance(5e5);
                    text += '\\n' + $('say').textContent;
                  }
                }
                check(!course.asks() || document.querySelectorAll('.right').length === 1, 'no answer is shown');
                check(!document.querySelector('.experiment .notice'), 'the experiment failed');
                text += '\\n' + $('heading').textContent + '\\n' + $('blocks').innerText;
              }
              pages.push(text);
              if (tongue === 'en') $('again').click();
            }
            return pages.join('\\f');
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void needsThePage() {
        Needed.that(
                WebPage.class.getClassLoader().getResource("clusterarium-page/wasm.html") != null,
                "The page was left out of this build: build without -Dquick");
    }

    private List<String> play(LessonPage page, Browser browser, WebPage.Kind kind) throws IOException {
        byte[] html = page.html(kind, Optional.empty());
        assertThat(html.length).isLessThan(2_000_000);
        List<String> told = List.of(browser.run(new String(html, StandardCharsets.UTF_8), CLASS, folder)
                .split("\f"));
        assertThat(told.getFirst()).containsSubsequence(titles(page.english()));
        assertThat(told.getLast()).containsSubsequence(titles(page.chinese()));
        return told;
    }

    private static List<String> titles(Lesson lesson) {
        return lesson.pages().stream().map(Lesson.Page::title).toList();
    }

    @Test
    void picturesSentencesAndOutcomesAreThoseOfTheSimulation() throws IOException {
        List<String> told = play(LessonPage.builtIn("split-brain"), Browser.CHROMIUM, WebPage.Kind.WASM);

        assertThat(told.getFirst())
                .containsSubsequence(
                        "A acknowledged SET hello world.", "Votes: 1", "right answer", "acknowledged writes were lost");
        assertThat(told.getLast()).containsSubsequence("票数：1", "正确答案", "次已确认的写入");
    }

    @Test
    void aChallengeIsMissedAndSolvedWithTheButtonsOfThePage() throws IOException {
        String script = """
                const attempt = async host => {
                  $('retry').click();
                  $('link-' + host).click();
                  advance(1e5);
                  $('check').click();
                  await until(() => !$('check').disabled);
                  return document.querySelector('.challenge').innerText;
                };
                speak('en');
                return await attempt('host03') + await attempt('host01');
                """;
        byte[] html = LessonPage.builtIn("two-sentinel-masters").html(WebPage.Kind.WASM, Optional.empty());

        assertThat(Browser.CHROMIUM.run(new String(html, StandardCharsets.UTF_8), script, folder))
                .containsSubsequence("Moves: 1 of 1", "Not solved yet.", "A is the master.", "Solved.", "Split brain");
    }

    static Stream<String> lessons() {
        return LessonCatalog.IDS.stream();
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("lessons")
    void everyLessonPlaysOrSaysThatItCannot(String id) throws IOException {
        List<String> told = play(LessonPage.builtIn(id), Browser.CHROMIUM, WebPage.Kind.WASM);

        assertThat(told.getFirst().contains("cannot run in a browser")).isEqualTo(id.equals("grow-and-shrink"));
        assertThat(told.getFirst()).doesNotContain("[ERR]");
    }

    @Tag("nightly")
    @Test
    void inOtherBrowsersToo() throws IOException {
        assertThat(play(LessonPage.builtIn("one-command"), Browser.FIREFOX, WebPage.Kind.WASM))
                .allMatch(text -> text.contains("MOVED 12182"));
        assertThat(play(LessonPage.builtIn("one-command"), Browser.CHROMIUM, WebPage.Kind.JAVASCRIPT))
                .allMatch(text -> text.contains("MOVED 12182"));
    }

    private static LessonPage own(String name, String text) {
        Lesson lesson = LessonReader.read(text);
        return new LessonPage(name, lesson, lesson);
    }

    @Test
    void aGalleryLinksItsLessonsAndTextsOfAuthorsStayText() throws IOException {
        LessonPage hostile = own("my lesson", "# a \\<script> b\n## Page\n[(X)] </script><script>alert(1)\n");

        new LessonGallery(List.of(LessonPage.builtIn("grow-and-shrink"), hostile)).save(folder, WebPage.Kind.WASM);

        assertThat(Files.readString(folder.resolve("index.html")))
                .containsSubsequence(
                        "The course in 90 minutes",
                        "<svg",
                        ">host01<",
                        "grow-and-shrink.html#en",
                        "For reading only",
                        "my%20lesson.html#en")
                .doesNotContain("<script>");
        assertThat(folder.resolve(LessonGallery.file(Locale.SIMPLIFIED_CHINESE)))
                .content(StandardCharsets.UTF_8)
                .contains("grow-and-shrink.html#zh", "仅供阅读");
        assertThat(Files.readString(folder.resolve("my lesson.html")))
                .contains("alert(1)")
                .doesNotContain("<script>alert");
    }

    @Test
    void aLessonWithoutATranslationIsInItsPageOnce() throws IOException {
        LessonPage page = own("once", "# Title\n## Page\nWhere is my cart?\n");

        assertThat(new String(page.html(WebPage.Kind.WASM, Optional.empty()), StandardCharsets.UTF_8))
                .containsOnlyOnce("Where is my cart?");
        assertThat(play(page, Browser.CHROMIUM, WebPage.Kind.WASM))
                .hasSize(2)
                .allMatch(text -> text.contains("Where is my cart?"));
    }

    @Test
    void noPageReplacesAnother() {
        LessonGallery gallery = new LessonGallery(List.of(own("Index", "# Title\n## Page\n")));

        assertThatThrownBy(() -> gallery.save(folder, WebPage.Kind.WASM)).hasMessageContaining("Index.html");
        assertThat(folder).isEmptyDirectory();
    }
}
