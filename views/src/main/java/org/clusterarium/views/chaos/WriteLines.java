package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.trace.KeyJourney;
import org.clusterarium.model.trace.KeyTrail;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.KeyCommand;
import org.clusterarium.model.trace.TraceEvent.KeyReply;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Tells of each write of a followed key that a node has acknowledged, and of its loss. Needs no toolkit. */
public final class WriteLines {
    private final Messages texts;

    /** @param timeMicros from when on the picture shows it, on the deployment's clock */
    public record Line(long timeMicros, MomentSentence sentence, boolean isLoss) {}

    public WriteLines(Locale language) {
        texts = Messages.of(WriteLines.class, "Chaos", language);
    }

    /** The lines of a whole timeline. */
    public List<Line> of(Timeline timeline) {
        List<KeyCommand> commands = timeline.events(Long.MIN_VALUE, Long.MAX_VALUE).stream()
                .filter(KeyCommand.class::isInstance)
                .map(KeyCommand.class::cast)
                .toList();
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            KeyCommand write = commands.get(i);
            if (write.reply() == KeyReply.DONE) {
                long followedUntil = commands.stream()
                        .skip(i + 1L)
                        .filter(later ->
                                later.reply() == KeyReply.DONE || !later.key().equals(write.key()))
                        .mapToLong(later -> later.timeMicros() - 1)
                        .findFirst()
                        .orElse(Long.MAX_VALUE - 1);
                acknowledgement(timeline, write, followedUntil).ifPresent(lines::add);
                loss(timeline, followedUntil).ifPresent(lines::add);
            }
        }
        return lines;
    }

    /** The line comes when the animated reply has reached the client, but before any later fault. */
    private Optional<Line> acknowledgement(Timeline timeline, KeyCommand write, long followedUntil) {
        DeploymentSnapshot then = timeline.snapshotAt(write.timeMicros());
        long arrives = KeyTrail.at(timeline, write.timeMicros())
                .map(trail -> KeyJourney.of(trail, then.topology().has(Capability.SLOTS))
                        .endMicros())
                .orElse(write.timeMicros());
        long shown = timeline.events(write.timeMicros() + 1, arrives + 1).stream()
                .filter(TraceEvent.FaultInjected.class::isInstance)
                .mapToLong(fault -> fault.timeMicros() - 1)
                .reduce(Math.min(arrives, followedUntil), Math::min);
        String text = texts.get(
                "key.DONE", String.join(" ", write.words()), NodeNames.of(then).of(write.node()));
        return Optional.of(new Line(shown, new MomentSentence(text, texts.get("key.DONE.next")), false))
                .filter(any -> shown <= timeline.endMicros());
    }

    private Optional<Line> loss(Timeline timeline, long followedUntil) {
        return KeyTrail.at(timeline, followedUntil)
                .flatMap(trail -> trail.loss().map(loss -> {
                    DeploymentSnapshot then = timeline.snapshotAt(loss.timeMicros());
                    return new Line(
                            loss.timeMicros(),
                            new KeySentences(texts).lost(trail, loss, then, NodeNames.of(then)),
                            true);
                }));
    }
}
