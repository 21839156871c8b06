package org.clusterarium.views.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.chaos.MomentSentence;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** What an experiment waits for and what it led to: the same words in the window, in handouts and in web pages. Needs no toolkit. */
public final class ExperimentWords {
    /** A shorter outage would be shown as 0.0 s. The number of refused writes says more. */
    private static final long SHORTEST_OUTAGE_MICROS = 50_000;
    /** A chosen limit. An ordinary failover also stops all slots for a moment, which needs no sentence. */
    private static final long SHORTEST_TOTAL_OUTAGE_MICROS = 1_000_000;

    private final Messages texts;
    private final Quantities quantities;

    public ExperimentWords(Locale language) {
        texts = Messages.of(ExperimentWords.class, "Lesson", language);
        quantities = new Quantities(language);
    }

    /** An experiment's result as sentences; the first is a heading. */
    public List<String> outcome(ExperimentRun.Result result) {
        List<String> sentences = new ArrayList<>();
        sentences.add(texts.get("happened"));
        List<String> outage = outage(result);
        sentences.addAll(outage);
        if (outage.isEmpty() && result.refused() == 0) {
            sentences.add(texts.get("outage.none"));
        }
        if (result.refused() > 0) {
            sentences.add(texts.get("refused", quantities.count(result.refused())));
        }
        result.lost()
                .ifPresent(lost -> sentences.add(
                        lost == 0 ? texts.get("lost.none") : texts.get("lost", quantities.count(lost), lost)));
        return sentences;
    }

    /** Says for how long writes stopped; empty if they did not, or only for an instant. */
    public List<String> outage(ExperimentRun.Result result) {
        if (result.outageMicros() < SHORTEST_OUTAGE_MICROS) {
            return List.of();
        }
        String length = texts.get(outageKey(result), quantities.roughSeconds(result.outageMicros()));
        return !result.affectsAllSlots() && result.allSlotsMicros() >= SHORTEST_TOTAL_OUTAGE_MICROS
                ? List.of(length, texts.get("outage.meanwhile", quantities.roughSeconds(result.allSlotsMicros())))
                : List.of(length);
    }

    /**
     * The large sentence beside a page of a lesson.
     *
     * @param usual what happens now
     * @param isAsking whether a question is open on this page or the next: what comes next would give its answer away
     * @param result of the experiment of the page, if it is over and nothing was done since
     */
    public MomentSentence sentence(MomentSentence usual, boolean isAsking, Optional<ExperimentRun.Result> result) {
        // use the result only once the lost writes are counted; until then, describe the current state
        return result.filter(known -> known.lost().isPresent())
                .map(known -> {
                    List<String> all = outcome(known);
                    // omit "Writes did not stop" if writes were lost: it would sound like good news
                    boolean isCalm = known.refused() == 0 && known.outageMicros() < SHORTEST_OUTAGE_MICROS;
                    String outage = all.size() > 2 && !(isCalm && known.lost().orElseThrow() > 0) ? all.get(1) : "";
                    return known.lost().orElseThrow() > 0 || outage.isEmpty()
                            ? new MomentSentence(all.getLast(), outage)
                            : new MomentSentence(outage, all.getLast());
                })
                .orElse(isAsking ? new MomentSentence(usual.now(), "") : usual);
    }

    /** What a running experiment waits for. */
    public String waiting(ExperimentRun run) {
        return run.waitsFor().map(this::waitsFor).orElse(texts.get("waits.picture"));
    }

    /** Clock, seed and ports of a lab, which a teacher needs to repeat a run or to connect to it. */
    String lab(Lab lab) {
        String ports = lab.nodes().stream()
                .map(node -> node.address().port())
                .distinct()
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return lab.seed().isPresent()
                ? texts.get("lab.virtual", ports, Long.toString(lab.seed().getAsLong()))
                : texts.get("lab.real", ports);
    }

    /** What was done to hosts and the network so far; empty if nothing was. */
    String faults(Experiment experiment, ExperimentRun run) {
        FaultWords words = new FaultWords(texts.locale());
        return run.injected().entrySet().stream()
                .map(done -> words.done(
                        done.getValue(), node -> name(experiment.steps().get(done.getKey()), node)))
                .collect(Collectors.joining(" · "));
    }

    private String name(Experiment.Step step, NodeId node) {
        return step instanceof Experiment.DoToNode named
                ? texts.get("node", named.host(), named.number())
                : node.shortForm();
    }

    private String waitsFor(Experiment.Step step) {
        return switch (step) {
            case Experiment.Until until ->
                texts.get("waits." + until.condition().name());
            case Experiment.Wait wait -> texts.get("waits", quantities.roughSeconds(wait.micros()));
            default -> texts.get("waits.command");
        };
    }

    /** Says what is wrong with a lesson or an experiment, with the number of the line if the failure has one. */
    public String problem(Throwable failure) {
        if (!(failure instanceof ExperimentProblem wrong)) {
            return Failures.message(failure);
        }
        Messages mistakes = Messages.of(ExperimentWords.class, "Mistake", texts.locale());
        String key = wrong.mistake().name();
        String what = mistakes.has(key) ? mistakes.get(key, wrong.facts().toArray()) : Failures.message(wrong);
        return texts.get("problem", Integer.toString(wrong.line()), what);
    }

    private static String outageKey(ExperimentRun.Result result) {
        if (result.isClusterDown() && !result.affectsAllSlots()) {
            return "outage.spread";
        }
        return (result.isDown() ? "outage.lasts" : "outage") + (result.affectsAllSlots() ? ".all" : "");
    }
}
