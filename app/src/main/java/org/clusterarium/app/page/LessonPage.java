package org.clusterarium.app.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.NodeReferences;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualTerminal;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;

/**
 * A lesson as a {@link WebPage}. Its lab is always simulated there.
 *
 * @param name of its file, without {@code .html}
 * @param chinese has the same pages, questions and experiments; the same lesson if there is no translation
 */
public record LessonPage(String name, Lesson english, Lesson chinese) {
    private static final String PLACE = "<script type=\"application/json\" id=\"course\">";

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
                .filter(Lesson.Trial.class::isInstance)
                .flatMap(block -> ((Lesson.Trial) block).experiment().steps().stream())
                .noneMatch(step -> step instanceof Experiment.Type typed && VirtualTerminal.needsSockets(typed.line()));
    }

    /** @throws IllegalArgumentException if the lesson asks for a lab that is not possible */
    Scenario scenario() {
        return Scenario.of(
                LabOptions.of(english.lab()), Math.max(1, english.lab().seed()));
    }

    /**
     * The file.
     *
     * @param next is offered on the last page
     * @throws IOException as {@link WebPage#of}
     */
    public byte[] html(WebPage.Kind kind, Optional<LessonPage> next) throws IOException {
        ObjectNode course = JsonNodeFactory.instance.objectNode().put("runs", runsInBrowser());
        write(Locale.ENGLISH, next, course.putObject("en"));
        write(Locale.SIMPLIFIED_CHINESE, next, course.putObject("zh"));
        return new String(WebPage.of(scenario(), kind), StandardCharsets.UTF_8)
                .replace(PLACE, PLACE + course.toString().replace("<", "\\u003c"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private void write(Locale language, Optional<LessonPage> next, ObjectNode json) {
        Lesson lesson = in(language);
        json.put("title", lesson.title()).put("gallery", LessonGallery.file(language));
        next.ifPresent(following -> json.putObject("next")
                .put("title", following.in(language).title())
                .put("link", LessonGallery.link(following, language)));
        ArrayNode pages = json.putArray("pages");
        for (Lesson.Page page : lesson.pages()) {
            ArrayNode blocks = pages.addObject().put("title", page.title()).putArray("blocks");
            page.blocks().forEach(block -> write(block, blocks.addObject()));
        }
    }

    private String withAddresses(String text) {
        return NodeReferences.preview(
                text, VirtualLab.form(new VirtualLab.Options(name, scenario())), Optional.empty());
    }

    private void write(Lesson.Block block, ObjectNode json) {
        switch (block) {
            case Lesson.Prose prose ->
                json.put("html", prose.with(this::withAddresses).html());
            case Lesson.Trial trial -> json.put("experiment", trial.text());
            case Lesson.Question question -> {
                ArrayNode choices = json.putArray("choices");
                question.choices()
                        .forEach(choice ->
                                choices.addObject().put("text", choice.text()).put("isRight", choice.isRight()));
            }
        }
    }
}
