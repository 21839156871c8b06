package org.clusterarium.views.chaos;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.news.ChangeHistory;
import org.clusterarium.model.news.ChangeStep;
import org.clusterarium.model.news.ChangeStep.Kind;
import org.clusterarium.model.news.ChangeStory;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.trace.Carrier;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.scene.NewsWords;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Writes the stories of joins, removals and slot moves, and what else only the news can tell. Needs no toolkit. Not thread-safe. */
final class ChangeWriter {

    private static final int MAX_LISTED = 3;

    /** The large sentence tells of a step for this long. */
    private static final long LINGER_MICROS = 5_000_000;

    private final Messages texts;
    private final Quantities quantities;
    private Optional<ChangeHistory> history = Optional.empty();

    ChangeWriter(Locale language) {
        texts = Messages.of(ChangeWriter.class, "Chaos", language);
        quantities = new Quantities(language);
    }

    ChangeHistory history(Timeline timeline) {
        ChangeHistory kept = history.filter(one -> one.isOf(timeline)).orElseGet(() -> new ChangeHistory(timeline));
        history = Optional.of(kept);
        return kept;
    }

    /** The sentences of a story, with the names that its nodes have in a snapshot, as far as it has them. */
    List<StorySentence> sentences(ChangeStory story, DeploymentSnapshot snapshot) {
        return story.steps().stream()
                .map(step -> sentence(story, step, snapshot))
                .toList();
    }

    StorySentence sentence(ChangeStory story, ChangeStep step, DeploymentSnapshot snapshot) {
        DeploymentSnapshot naming = step.named().allMatch(snapshot.nodes()::containsKey) ? snapshot : step.poll();
        long since = step.timeMicros() - story.startMicros();
        String key = "change." + step.kind().name().toLowerCase(Locale.ROOT) + variant(story, step);
        boolean isEnd = step.kind() == Kind.KNOWN
                || step.kind() == Kind.MOVED && !step.slots().isEmpty();
        return new StorySentence(
                since,
                quantities.seconds(since),
                text(key, step, naming),
                isEnd ? StorySentence.Mood.GOOD : StorySentence.Mood.NEUTRAL,
                step.kind(),
                texts.get(key + ".why"));
    }

    private static String variant(ChangeStory story, ChangeStep step) {
        boolean isOfNode =
                step.news().filter(news -> news.kind() == NewsKind.NODE).isPresent();
        return switch (step.kind()) {
            case TOLD -> !isOfNode ? ".slots" : isMeet(step) ? ".meet" : ".node";
            case KNOWN -> isOfNode ? ".node" : ".slots";
            case MOVED -> step.slots().isEmpty() ? ".none" : "";
            // newer servers can also move slots without marks and SETSLOT
            case OWNS -> before(story, step).anyMatch(earlier -> earlier.kind() == Kind.IMPORTING) ? ".setslot" : "";
            // the first slots of a quick move change their owner before a poll has seen any marks
            case IMPORTING, KEYS ->
                before(story, step)
                                .anyMatch(earlier -> earlier.kind() == Kind.OWNS
                                        && earlier.node().equals(step.node()))
                        ? ".more"
                        : "";
            default -> "";
        };
    }

    private static Stream<ChangeStep> before(ChangeStory story, ChangeStep step) {
        return story.steps().stream().takeWhile(earlier -> earlier != step);
    }

    private static boolean isMeet(ChangeStep step) {
        return step.arrow()
                .flatMap(TraceEvent.BeliefChanged::carrier)
                .filter(carrier -> carrier instanceof Carrier.Bus bus && bus.type() == BusMessageType.MEET)
                .isPresent();
    }

    private String text(String key, ChangeStep step, DeploymentSnapshot naming) {
        if (step.arrow().isPresent()) {
            return new NewsWords(naming, texts.locale())
                    .line(step.news().orElseThrow(), step.arrow().get());
        }
        NodeNames names = NodeNames.of(naming);
        FindingWords words = new FindingWords(texts.locale(), names, MAX_LISTED);
        return texts.get(
                key,
                names.of(step.node()),
                step.others().isEmpty() ? "" : words.nodes(step.others()),
                step.slots().isEmpty() ? "" : words.slots(step.slots()),
                step.others().size());
    }

    /** The large sentence while a change goes on, and shortly after it. */
    Optional<MomentSentence> current(Timeline timeline, long nowMicros) {
        List<ChangeStep> steps = history(timeline).until(nowMicros);
        if (steps.isEmpty()
                || !isRecent(steps.getLast(), nowMicros)
                        && new ChangeStory(steps).openMove().isEmpty()) {
            return Optional.empty();
        }
        DeploymentSnapshot shown = timeline.snapshotAt(nowMicros);
        return ChangeStory.latest(steps, FailoverStory.latest(timeline, nowMicros))
                .flatMap(story -> {
                    ChangeStep last = story.steps().getLast();
                    if (isRecent(last, nowMicros)) {
                        StorySentence said = sentence(story, last, shown);
                        return Optional.of(new MomentSentence(said.text() + texts.get("moment.stop"), said.why()));
                    }
                    return story.openMove()
                            .map(move -> new MomentSentence(
                                    text("change.open", move, shown), texts.get("change.open.next")));
                });
    }

    private static boolean isRecent(ChangeStep step, long nowMicros) {
        return nowMicros - step.shownMicros() < LINGER_MICROS;
    }

    /** Why there is no FAIL yet, although several masters suspect a node. */
    Optional<MomentSentence> untold(Timeline timeline, long nowMicros) {
        return history(timeline).untold(nowMicros).map(suspicions -> {
            NodeNames names = NodeNames.of(timeline.snapshotAt(nowMicros));
            String masters = new FindingWords(texts.locale(), names, MAX_LISTED).nodes(suspicions.masters());
            return new MomentSentence(
                    texts.get("moment.untold", masters, names.of(suspicions.subject())),
                    texts.get("moment.untold.next"));
        });
    }
}
