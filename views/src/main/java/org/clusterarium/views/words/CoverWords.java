package org.clusterarium.views.words;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.UndoPlanner;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.preview.SavedPlan.Caution;
import org.clusterarium.model.preview.SavedPlan.Cover;
import org.clusterarium.model.preview.SavedPlan.Sentence;
import org.clusterarium.model.topology.ClusterTopology;

/** Writes and tells the cover of a saved plan. */
public final class CoverWords {
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Messages texts;
    private final Plan plan;
    private final PlanWords words;

    public CoverWords(Plan plan, Locale language) {
        this.plan = plan;
        texts = Messages.of(PlanWords.class, "Plan", language);
        // the short names of the window mean nothing without a connection
        words = new PlanWords(
                language,
                id -> plan.node(id).map(node -> node.address().hostAndPort()).orElseGet(id::shortForm));
    }

    /** @param before the deployment before the plan */
    public Cover cover(String deployment, long nowMillis, ClusterTopology before, List<Risk> risks) {
        UndoPlanner.Undo undo = UndoPlanner.undo(plan, before);
        return new Cover(
                deployment,
                nowMillis,
                risks.stream()
                        .filter(risk -> !(risk instanceof Risk.Irreversible))
                        .map(risk -> new Caution(risk.level(), words.risk(risk)))
                        .toList(),
                sentences(undo.plan().steps()),
                sentences(undo.irreversible()));
    }

    private List<Sentence> sentences(List<PlanStep> steps) {
        return steps.stream().map(step -> new Sentence(words.step(step))).toList();
    }

    /** What the plan is, for which deployment, and of when. */
    public String heading(Cover cover) {
        return texts.get(
                "cover.heading",
                words.kind(plan.kind()),
                cover.deployment(),
                DATE.format(Instant.ofEpochMilli(cover.savedMillis())));
    }

    /** The cautions and the way back, as lines under their headings. */
    public List<String> sections(Cover cover) {
        return Stream.of(
                        section(
                                "cover.cautions",
                                cover.cautions().stream()
                                        .map(one -> texts.get("cover.caution", words.level(one.level()), one.text()))),
                        section("cover.wayBack", cover.wayBack().stream().map(Sentence::text)),
                        section("cover.lasting", cover.lasting().stream().map(Sentence::text)))
                .flatMap(List::stream)
                .toList();
    }

    private List<String> section(String heading, Stream<String> entries) {
        List<String> lines = entries.map(entry -> "  " + entry).toList();
        return lines.isEmpty()
                ? lines
                : Stream.concat(Stream.of(texts.get(heading)), lines.stream()).toList();
    }
}
