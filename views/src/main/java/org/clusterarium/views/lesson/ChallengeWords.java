package org.clusterarium.views.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.Challenge.Verdict;
import org.clusterarium.model.lesson.Condition;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.chaos.MomentWriter;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** The moves of an attempt at a challenge, and what the simulator says about it: the same words in the window and in web pages. Needs no toolkit. */
public final class ChallengeWords {
    private final Messages texts;
    private final FaultWords faults;

    public ChallengeWords(Locale language) {
        texts = Messages.of(ChallengeWords.class, "Lesson", language);
        faults = new FaultWords(language);
    }

    /** How many moves were made, and which. Empty if there are none and the challenge counts none. */
    public String moves(Challenge challenge, List<Fault> made, NodeNames names) {
        if (made.isEmpty() && challenge.moves().isEmpty()) {
            return "";
        }
        String count = challenge.moves().isPresent()
                ? texts.get("challenge.moves.of", made.size(), challenge.moves().getAsInt())
                : texts.get("challenge.moves", made.size());
        return Stream.concat(Stream.of(count), made.stream().map(move -> faults.done(move, names::of)))
                .collect(Collectors.joining(" · "));
    }

    /** A verdict as sentences: whether the challenge is solved, and then why. */
    public List<String> verdict(Verdict verdict, NodeNames names) {
        String missed = texts.get("challenge.missed");
        return switch (verdict) {
            case Verdict.Solved it -> explain(true, it.check(), it.run(), it.sinceMicros());
            case Verdict.Missed it -> explain(false, it.check(), it.run(), it.sinceMicros());
            case Verdict.WrongCount it -> List.of(missed, texts.get("challenge.count", it.made(), it.wanted()));
            case Verdict.NotAllowed it ->
                List.of(missed, texts.get("challenge.forbidden", faults.done(it.move(), names::of)));
        };
    }

    private List<String> explain(boolean isSolved, Challenge.Check check, Timeline run, long sinceMicros) {
        DeploymentSnapshot end = run.snapshotAt(run.endMicros());
        List<String> sentences =
                new ArrayList<>(List.of(texts.get(isSolved ? "challenge.solved" : "challenge.missed")));
        String tried = check.steps().steps().stream()
                .flatMap(step -> step instanceof Experiment.Do it ? Stream.of(it.fault()) : Stream.empty())
                .map(fault -> faults.done(fault, NodeNames.of(end)::of))
                .collect(Collectors.joining(" · "));
        if (!tried.isEmpty()) {
            sentences.add(texts.get(isSolved ? "challenge.triedLast" : "challenge.tried", tried));
        }
        sentences.add(texts.get(
                "challenge.end",
                new MomentWriter(texts.locale()).write(run, run.endMicros()).whole()));
        if (check.expected() == Condition.WRITES_LOST) {
            sentences.add(lost(Challenge.lostWrites(run, sinceMicros, run.endMicros())));
        } else if (check.expected() == Condition.PROMOTED) {
            sentences.add(texts.get(isSolved ? "challenge.promoted" : "challenge.unpromoted"));
        }
        return sentences;
    }

    private String lost(OptionalLong writes) {
        if (writes.isEmpty()) {
            return texts.get("challenge.uncounted");
        }
        return writes.getAsLong() == 0
                ? texts.get("lost.none")
                : texts.get("lost", new Quantities(texts.locale()).count(writes.getAsLong()), writes.getAsLong());
    }
}
