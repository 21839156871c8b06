package org.clusterarium.app.page;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.app.engine.storage.Json;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.NodeReferences;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualTerminal;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.scene.Moment;

/**
 * A lesson as a {@link WebPage}. Its lab is always simulated there.
 *
 * @param name of its file, without {@code .html}
 * @param chinese has the same pages, questions and experiments; the same lesson if there is no translation
 */
public record LessonPage(String name, Lesson english, Lesson chinese) {
    /** Writes per second for previews and challenges. Kept low, because the browser simulates a challenge again for each check. */
    private static final int FEW_WRITES = 100;

    private static final long PREVIEW_MICROS = 30_000_000;
    private static final long PREVIEW_REST_MICROS = 1_500_000;
    private static final String COURSE_TAG = "<script type=\"application/json\" id=\"course\">";

    /** One of {@link LessonCatalog#IDS}. */
    public static LessonPage builtIn(String id) {
        return new LessonPage(
                id, LessonCatalog.lesson(id, Locale.ENGLISH), LessonCatalog.lesson(id, Locale.SIMPLIFIED_CHINESE));
    }

    Lesson in(Locale language) {
        return language.equals(Locale.SIMPLIFIED_CHINESE) ? chinese : english;
    }

    String file() {
        return name + ".html";
    }

    /** Whether a browser can carry out all its experiments. If not, the page carries out none, and says so. */
    public boolean runsInBrowser() {
        return english.pages().stream()
                .flatMap(page -> page.blocks().stream())
                .filter(Lesson.ExperimentBlock.class::isInstance)
                .flatMap(block -> ((Lesson.ExperimentBlock) block).experiment().steps().stream())
                .noneMatch(step -> step instanceof Experiment.Type typed && VirtualTerminal.needsSockets(typed.line()));
    }

    /** @throws IllegalArgumentException if the lesson asks for a lab that is not possible */
    Scenario scenario() {
        Scenario usual = Scenario.of(
                LabOptions.of(english.lab()), Math.max(1, english.lab().seed()));
        boolean isChallenge = english.pages().stream()
                .flatMap(page -> page.blocks().stream())
                .anyMatch(Lesson.ChallengeBlock.class::isInstance);
        return isChallenge ? usual.withWrites(FEW_WRITES) : usual;
    }

    /**
     * The content of the HTML file.
     *
     * @param next is offered on the last page
     * @throws IOException as {@link WebPage#of}
     */
    public byte[] html(WebPage.Kind kind, Optional<LessonPage> next) throws IOException {
        Course course =
                new Course(runsInBrowser(), version(Locale.ENGLISH, next), version(Locale.SIMPLIFIED_CHINESE, next));
        return new String(WebPage.of(scenario(), kind), StandardCharsets.UTF_8)
                .replace(COURSE_TAG, COURSE_TAG + Json.write(course).replace("<", "\\u003c"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the lesson's lab right after the first experiment, as the gallery shows it. */
    Moment preview() {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options(name, scenario().withWrites(FEW_WRITES)));
        english.pages().stream()
                .flatMap(page -> page.experiment().stream())
                .filter(any -> runsInBrowser())
                .findFirst()
                .ifPresent(first -> VirtualExperiment.play(first, lab, PREVIEW_MICROS));
        // let the animation of a promotion finish
        lab.runFor(PREVIEW_REST_MICROS);
        return Moment.of(lab, lab.nowMicros(), new ShardHistory(lab.timeline()).at(lab.nowMicros()));
    }

    private String withAddresses(String text) {
        return NodeReferences.preview(
                text, VirtualLab.form(new VirtualLab.Options(name, scenario())), Optional.empty());
    }

    private Version version(Locale language, Optional<LessonPage> next) {
        Lesson lesson = in(language);
        // without a translation, the script shows the same pages in both languages, so that no image is in the file
        // twice
        List<Lesson.Page> pages =
                language.equals(Locale.ENGLISH) || !lesson.equals(english) ? lesson.pages() : List.of();
        return new Version(
                lesson.title(),
                LessonGallery.file(language),
                next.map(one -> new Link(one.in(language).title(), LessonGallery.link(one, language))),
                pages.stream()
                        .map(page -> new Page(
                                page.title(),
                                page.blocks().stream().map(this::block).toList(),
                                page.picture().text()))
                        .toList());
    }

    private Record block(Lesson.Block block) {
        return switch (block) {
            case Lesson.Prose prose -> new Prose(prose.with(this::withAddresses).html());
            case Lesson.ExperimentBlock trial -> new Trial(trial.text());
            case Lesson.ChallengeBlock goal -> new Goal(goal.text());
            case Lesson.Question question ->
                new Question(question.choices().stream()
                        .map(one -> new Choice(one.text(), one.isRight()))
                        .toList());
        };
    }

    /** The lesson as the script of the page reads it. */
    record Course(boolean runs, Version en, Version zh) {}

    record Version(String title, String gallery, Optional<Link> next, List<Page> pages) {}

    record Link(String title, String link) {}

    record Page(String title, List<Record> blocks, String picture) {}

    record Prose(String html) {}

    record Trial(String experiment) {}

    record Goal(String challenge) {}

    record Question(List<Choice> choices) {}

    record Choice(String text, boolean isRight) {}
}
