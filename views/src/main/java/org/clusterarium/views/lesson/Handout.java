package org.clusterarium.views.lesson;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.views.lesson.Lesson.Page;
import org.clusterarium.views.words.Messages;

/** A lesson as one HTML file for the participants: all pages, the right answers, the results of the experiments, and a picture. */
final class Handout {
    private static final String STYLE =
            "body{font:16px/1.5 sans-serif;max-width:46em;margin:2em auto;padding:0 1em;color:#1f2328}"
                    + "h1{font-size:1.8em}h2{margin-top:1.8em}pre{background:#f3f4f6;padding:.8em;border-radius:6px}"
                    + "table{border-collapse:collapse}th,td{border:1px solid #d1d9e0;padding:.3em .7em}li.right{font-weight:bold}.happened{border-left:4px solid #1a7f37;padding-left:1em}img{max-width:100%}"
                    + "h2,pre,img,.happened{break-inside:avoid}";

    private final Messages texts;
    private final UnaryOperator<String> addresses;
    private final StringBuilder html = new StringBuilder();

    /**
     * @param texts of the bundle {@code Lesson}
     * @param addresses replaces placeholders with the addresses of the lab
     */
    Handout(Messages texts, UnaryOperator<String> addresses) {
        this.texts = texts;
        this.addresses = addresses;
    }

    /** What one page led to. */
    record Outcome(Lesson.Page page, ExperimentRun.Result result, List<ExperimentRun.Typed> typed) {}

    /** @param picture of the lab, as PNG; empty for none */
    String write(Lesson lesson, List<Outcome> outcomes, byte[] picture) {
        html.setLength(0);
        html.append("<!doctype html>\n<html lang=\"")
                .append(texts.locale().toLanguageTag())
                .append("\"><head><meta charset=\"utf-8\"><title>");
        appendEscaped(lesson.title());
        html.append("</title><style>").append(STYLE).append("</style></head><body>\n");
        appendElement("h1", lesson.title());
        if (picture.length > 0) {
            html.append("<img alt=\"\" src=\"data:image/png;base64,")
                    .append(Base64.getEncoder().encodeToString(picture))
                    .append("\">\n");
        }
        for (Lesson.Page page : lesson.pages()) {
            appendElement("h2", page.title());
            page.blocks().forEach(this::appendBlock);
            outcomes.stream().filter(outcome -> outcome.page().equals(page)).forEach(outcome -> {
                outcome.typed().forEach(one -> appendElement("pre", "$ " + one.line() + "\n" + one.output()));
                if (outcome.page().experiment().filter(Experiment::disturbs).isPresent()) {
                    appendResult(outcome.result());
                }
            });
        }
        return html.append("</body></html>\n").toString();
    }

    private void appendBlock(Lesson.Block block) {
        switch (block) {
            case Lesson.Prose prose -> html.append(prose.with(addresses).html());
            case Lesson.Question question -> {
                html.append("<ul>\n");
                for (Lesson.Choice choice : question.choices()) {
                    html.append(choice.isRight() ? "<li class=\"right\">✓ " : "<li>");
                    appendEscaped(choice.text());
                    html.append("</li>\n");
                }
                html.append("</ul>\n");
            }
            case Lesson.ChallengeBlock goal -> {
                // the text before it states the goal
            }
            case Lesson.ExperimentBlock trial -> {
                // its result is written below the page's blocks
            }
        }
    }

    private void appendResult(ExperimentRun.Result result) {
        html.append("<div class=\"happened\">\n");
        new ExperimentWords(texts.locale()).outcome(result).forEach(sentence -> appendElement("p", sentence));
        html.append("</div>\n");
    }

    private void appendElement(String name, String content) {
        html.append('<').append(name).append('>');
        appendEscaped(content);
        html.append("</").append(name).append(">\n");
    }

    private void appendEscaped(String text) {
        html.append(text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
    }

    /** The outcomes of the experiments that are done, in the order of their pages. */
    static List<Outcome> outcomes(Lesson lesson, Map<Experiment, ExperimentDriver> runs) {
        List<Outcome> outcomes = new ArrayList<>();
        for (Page page : lesson.pages()) {
            page.experiment()
                    .map(runs::get)
                    .filter(driver -> driver.run().isDone())
                    .ifPresent(driver -> outcomes.add(
                            new Outcome(page, driver.result(), driver.run().typed())));
        }
        return outcomes;
    }
}
