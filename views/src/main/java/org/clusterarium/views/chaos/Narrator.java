package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.check.Situation;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.news.ChangeStory;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.scene.StepPace;
import org.clusterarium.views.words.Messages;

/** Chooses the large sentence, in the window and in web pages: the step that is explained, news of the followed key, or else what happens now. Needs no toolkit. Not thread-safe. */
public final class Narrator {
    /** Kinds of steps that appear in the picture only with the next snapshot. */
    private static final Set<StoryKind> SEEN_BY_POLLING =
            Set.of(StoryKind.FAULT, StoryKind.REPAIR, StoryKind.PROMOTED, StoryKind.RETURNED_AS_REPLICA);

    private static final long POLL_MICROS = 1_000_000;
    private static final long NOT_SHOWN_YET = Long.MAX_VALUE;

    private final Messages texts;
    private final StoryFormatter stories;
    private final MomentWriter moments;
    private final KeySentences keys;
    private final ChangeWriter changes;

    /**
     * A sentence of a story.
     *
     * @param timeMicros from when on the picture shows it, on the deployment's clock
     */
    public record Line(long timeMicros, StorySentence sentence) {}

    public Narrator(Locale language) {
        texts = Messages.of(Narrator.class, "Chaos", language);
        stories = new StoryFormatter(language);
        moments = new MomentWriter(language);
        keys = new KeySentences(texts);
        changes = new ChangeWriter(language);
    }

    /** @param pausedStep the step of {@link #explained} at which playback is paused */
    public MomentSentence say(Timeline timeline, long nowMicros, Optional<StepPace.Step> pausedStep) {
        return news(timeline, nowMicros, pausedStep).orElseGet(() -> state(timeline, nowMicros));
    }

    /** What happens now. A join, a removal or a move is told only while nothing is more urgent. */
    MomentSentence state(Timeline timeline, long nowMicros) {
        return changes.current(timeline, nowMicros)
                .filter(any -> Situation.at(timeline, nowMicros)
                        .filter(Narrator::isCalm)
                        .isPresent())
                .or(() -> changes.untold(timeline, nowMicros)
                        .filter(any -> Situation.at(timeline, nowMicros).orElse(null) instanceof Situation.Suspected))
                .orElseGet(() -> moments.write(timeline, nowMicros));
    }

    private static boolean isCalm(Situation situation) {
        return switch (situation) {
            case Situation.Served _, Situation.Replaced _, Situation.Away _, Situation.Copying _ -> true;
            case Situation.Unassigned it -> it.slots().size() == HashSlot.COUNT;
            default -> false;
        };
    }

    ChangeWriter changes() {
        return changes;
    }

    /** How many steps of joins, removals and moves there are. They come without an event. */
    public int changeCount(Timeline timeline) {
        return changes.history(timeline).until(Long.MAX_VALUE).size();
    }

    /** The large sentence if it is about a step or the followed key; otherwise empty. */
    Optional<MomentSentence> news(Timeline timeline, long nowMicros, Optional<StepPace.Step> pausedStep) {
        return pausedStep
                .flatMap(step -> explained(timeline, step.timeMicros()).stream()
                        .filter(line -> line.timeMicros() == step.timeMicros())
                        .skip(step.index())
                        .findFirst())
                .map(line -> say(asKnownThen(timeline, line)))
                .or(() -> keys.write(timeline, nowMicros));
    }

    /** A sentence joins the same step of several nodes. The picture rests at the first of them, so the later ones must not be named yet. */
    private StorySentence asKnownThen(Timeline timeline, Line line) {
        StorySentence whole = line.sentence();
        return stories
                .sentences(
                        FailoverStory.whole(timeline, line.timeMicros()),
                        timeline.snapshotAt(timeline.endMicros()),
                        timeline)
                .stream()
                .filter(then -> then.sinceFaultMicros() == whole.sinceFaultMicros()
                        && then.why().equals(whole.why()))
                .findFirst()
                .orElse(whole);
    }

    String fullStop() {
        return texts.get("moment.stop");
    }

    /** A sentence of a story, with its reason. */
    public MomentSentence say(StorySentence sentence) {
        return new MomentSentence(sentence.text() + fullStop(), sentence.why());
    }

    /** The lines that have a reason, from a moment on. */
    public List<Line> explained(Timeline timeline, long sinceMicros) {
        return lines(timeline, sinceMicros).stream()
                .filter(line -> !line.sentence().why().isEmpty())
                .toList();
    }

    /** The lines of all stories from a moment on, in order. A line that the picture cannot show yet is left out, with all after it. */
    public List<Line> lines(Timeline timeline, long sinceMicros) {
        List<Line> all = new ArrayList<>(ofIncidents(timeline, sinceMicros));
        for (ChangeStory story : ChangeStory.of(changes.history(timeline).until(Long.MAX_VALUE))) {
            story.steps().stream()
                    .filter(step -> step.shownMicros() >= sinceMicros)
                    .map(step -> new Line(step.shownMicros(), changes.sentence(story, step, step.poll())))
                    .forEach(line -> {
                        // the story of an earlier incident also lists a new replica
                        all.removeIf(other -> other.sentence().kind() == StoryKind.REPLICA_FOLLOWS
                                && other.sentence()
                                        .text()
                                        .equals(line.sentence().text())
                                && Math.abs(other.timeMicros() - line.timeMicros()) <= POLL_MICROS);
                        all.add(line);
                    });
        }
        all.sort(Comparator.comparingLong(Line::timeMicros));
        return all;
    }

    /** Gives the suspicion of a second master a reason, if FAIL does not follow from it yet. */
    private StorySentence withUntold(StorySentence line, Timeline timeline, long micros) {
        if (line.kind() != StoryKind.PFAIL || !line.why().isEmpty()) {
            return line;
        }
        return changes.untold(timeline, micros)
                .filter(untold -> changes.untold(timeline, micros - 1).isEmpty())
                .map(untold -> new StorySentence(
                        line.sinceFaultMicros(), line.time(), line.text(), line.mood(), line.kind(), untold.whole()))
                .orElse(line);
    }

    private List<Line> ofIncidents(Timeline timeline, long sinceMicros) {
        List<FailoverStory> allStories = new ArrayList<>();
        Optional<FailoverStory> story = FailoverStory.whole(timeline, timeline.endMicros());
        while (story.isPresent()) {
            allStories.addFirst(story.get());
            long before = story.get().startMicros() - 1;
            story = before < sinceMicros - POLL_MICROS ? Optional.empty() : FailoverStory.whole(timeline, before);
        }
        List<Line> lines = new ArrayList<>();
        DeploymentSnapshot last = timeline.snapshotAt(timeline.endMicros());
        for (FailoverStory one : allStories) {
            for (StorySentence sentence : stories.sentences(Optional.of(one), last, timeline)) {
                long shown = shownMicros(timeline, one.startMicros() + sentence.sinceFaultMicros(), sentence);
                long notBeforePrevious = lines.isEmpty()
                        ? shown
                        : Math.max(shown, lines.getLast().timeMicros());
                lines.add(new Line(notBeforePrevious, withUntold(sentence, timeline, shown)));
            }
        }
        return lines.stream()
                .filter(line -> line.timeMicros() >= sinceMicros && line.timeMicros() < NOT_SHOWN_YET)
                .toList();
    }

    private static long shownMicros(Timeline timeline, long micros, StorySentence sentence) {
        // a Sentinel tells of a promotion or a return before a poll shows it
        boolean isRecovery = sentence.kind() == StoryKind.SENTINEL_EVENT && sentence.mood() == StorySentence.Mood.GOOD;
        if (!SEEN_BY_POLLING.contains(sentence.kind()) && !isRecovery) {
            return micros + ShownMoments.lagMicros(sentence.event());
        }
        boolean isNewRole = sentence.kind() == StoryKind.PROMOTED || sentence.kind() == StoryKind.RETURNED_AS_REPLICA;
        OptionalLong poll = isNewRole
                ? ShownMoments.nextPollOfChanges(timeline, micros, POLL_MICROS)
                : ShownMoments.nextPoll(timeline, micros, POLL_MICROS);
        return poll.orElse(timeline.endMicros() < micros + POLL_MICROS ? NOT_SHOWN_YET : micros);
    }
}
