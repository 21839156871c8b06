package org.clusterarium.web.browser;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.lesson.KeyClient;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.chaos.MomentSentence;
import org.clusterarium.views.chaos.Narrator;
import org.clusterarium.views.lesson.ExperimentWords;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.SceneSvg;
import org.clusterarium.views.scene.TextWidths;
import org.clusterarium.views.timeline.Phase;
import org.clusterarium.views.timeline.PhaseScale;
import org.clusterarium.views.topology.ClientLine;
import org.clusterarium.views.words.Messages;

/** The window's sentences, story and timeline at the moment of a page, in one language, as JSON. */
final class PageWords {
    /** The gap between the names of two phases, in pixels. */
    private static final double PHASE_GAP = 10;

    private final PageLab lab;
    private final PagePlayer player;
    private final Locale language;
    private final Narrator narrator;
    private final PageStory story;

    PageWords(PageLab lab, PagePlayer player, Locale language) {
        this.lab = lab;
        this.player = player;
        this.language = language;
        narrator = new Narrator(language);
        story = new PageStory(lab, language);
    }

    /**
     * The headline that describes the current moment.
     *
     * @param isAsking whether a question of a lesson is open
     * @param showsResult whether the page of the lesson has the latest experiment
     */
    MomentSentence sentence(boolean isAsking, boolean showsResult) {
        if (player.chosenLine() >= 0 && player.chosenLine() < story.lines().size()) {
            return story.lines().get(player.chosenLine()).large();
        }
        MomentSentence usual = narrator.say(lab.timeline(), player.momentMicros(), player.explainedStep());
        return player.explainedStep().isPresent()
                ? usual
                : new ExperimentWords(language)
                        .sentence(
                                usual,
                                isAsking,
                                lab.resultAt(player.momentMicros()).filter(any -> showsResult));
    }

    /** The texts around the picture (headline, client status, story), as JSON. The arguments are those of {@link #sentence}. */
    String json(boolean isAsking, boolean showsResult) {
        MomentSentence sentence = sentence(isAsking, showsResult);
        JsonText json = new JsonText().begin('{').put("say", sentence.now()).put("why", sentence.next());
        json.put("live", player.isLive()).put("quiet", player.isLive() && lab.nowMicros() > lab.timeoutMicros());
        json.put("suggestion", KeyClient.suggestion(lab.deployment()));
        json.put("hasSlots", lab.deployment().latest().topology().has(Capability.SLOTS));
        writeClient(json);
        json.put("current", player.currentLine(story.lines())).name("story").begin('[');
        // while the live view lags behind during an election, it must not reveal the result
        story.lines().stream()
                .filter(line -> !player.isLive() || line.timeMicros() <= player.momentMicros())
                .forEach(line -> json.begin('{')
                        .put("time", line.time())
                        .put("text", line.text())
                        .put("mood", line.mood().name())
                        .put("kind", line.kind())
                        .end('}'));
        return json.end(']').end('}').toString();
    }

    private void writeClient(JsonText json) {
        long now = player.momentMicros();
        Optional<ClientLine> writes = ClientLine.of(
                lab.timeline().snapshotAt(now),
                !LastingFaults.at(lab.timeline(), now).cutOff().isEmpty(),
                lostBefore(now),
                Messages.of(ClientLine.class, "Topology", language));
        json.put("hasLost", writes.filter(ClientLine::hasLost).isPresent())
                .name("writes")
                .begin('[');
        writes.map(ClientLine::wordings).orElse(List.of("")).forEach(json::value);
        json.end(']');
    }

    /** The highest count of lost writes before any earlier fault. Each fault resets the count, so it is read from the snapshot just before. */
    private long lostBefore(long nowMicros) {
        return lab.timeline().events(Long.MIN_VALUE, nowMicros + 1).stream()
                .filter(TraceEvent.FaultInjected.class::isInstance)
                .mapToLong(fault -> lab.timeline()
                        .snapshotAt(fault.timeMicros() - 1)
                        .probe()
                        .lost()
                        .orElse(0))
                .reduce(0, Math::max);
    }

    /** Where the phases of the latest incident stand on a bar of this width, in pixels. */
    PhaseScale scale(double width) {
        List<Phase> phases = Phase.of(lab.timeline(), player.isLive() ? player.momentMicros() : lab.nowMicros());
        return PhaseScale.of(phases, phase -> TextWidths.of(name(phase), Face.TEXT) + PHASE_GAP, width);
    }

    private String name(Phase phase) {
        return Messages.of(Phase.class, "Timeline", language)
                .get(phase.kind().textKey(lab.deployment().latest()));
    }

    /** The bar of the timeline, with the place of the moment. */
    String phases(double width) {
        PhaseScale scale = scale(width);
        JsonText json = new JsonText().begin('{').put("at", Math.round(scale.x(player.momentMicros())));
        json.name("phases").begin('[');
        for (int i = 0; i < scale.phases().size(); i++) {
            Phase phase = scale.phases().get(i);
            json.begin('{')
                    .put("name", name(phase))
                    .put("colour", SceneSvg.colour(phase.colour()))
                    .put("width", Math.round(scale.width(i)))
                    .end('}');
        }
        return json.end(']').end('}').toString();
    }
}
