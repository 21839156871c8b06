package org.clusterarium.views.chaos;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.KeyJourney;
import org.clusterarium.model.trace.KeyTrail;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent.KeyCommand;
import org.clusterarium.model.trace.TraceEvent.KeyReply;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Describes what happens to the key that the user follows, as long as no later event has occurred. */
final class KeySentences {
    /** A loss is news for this long. Later it would read as the result of the user's next action. */
    private static final long LOSS_MICROS = 120_000_000;

    private final Messages texts;

    /** @param texts of the bundle {@code Chaos} */
    KeySentences(Messages texts) {
        this.texts = texts;
    }

    /** The sentence about the followed key; empty if no key is followed, or something else has happened since. */
    Optional<MomentSentence> write(Timeline timeline, long nowMicros) {
        return KeyTrail.at(timeline, nowMicros).flatMap(trail -> {
            DeploymentSnapshot shown = timeline.snapshotAt(nowMicros);
            NodeNames names = NodeNames.of(shown);
            KeyJourney journey = KeyJourney.of(trail, shown.topology().has(Capability.SLOTS));
            Optional<KeyTrail.Loss> loss = trail.loss()
                    .filter(known -> known.timeMicros() > Math.max(trail.lastFaultMicros(), journey.startMicros()))
                    .filter(known -> nowMicros - known.timeMicros() <= LOSS_MICROS);
            if (loss.isPresent()) {
                return Optional.of(lost(trail, loss.get(), shown, names));
            }
            boolean isNews = nowMicros < journey.endMicros()
                    || trail.lastEventMicros() < journey.endMicros()
                            && !hasLostLink(timeline.snapshotAt(journey.endMicros()), shown);
            return Optional.of(journey)
                    .filter(any -> isNews && !journey.isCutShort())
                    .map(any -> inTransit(trail, journey, nowMicros, names));
        });
    }

    /** Whether a replica has lost its link in between. No event tells of that. */
    private static boolean hasLostLink(DeploymentSnapshot before, DeploymentSnapshot now) {
        return now.topology().nodes().stream()
                .anyMatch(node -> node.masterId()
                        .filter(master -> now.hasLostLink(node.id(), master) && !before.hasLostLink(node.id(), master))
                        .isPresent());
    }

    MomentSentence lost(KeyTrail trail, KeyTrail.Loss loss, DeploymentSnapshot shown, NodeNames names) {
        KeyTrail.Write write = trail.write().orElseThrow();
        NodeId former = write.acknowledgedBy();
        boolean isKept = trail.holders().contains(former) && shown.answers(former);
        String key = isKept ? "key.doomed" : former.equals(loss.master()) ? "key.forgotten" : "key.lost";
        String command =
                write.value().map(value -> "SET " + trail.key() + " " + value).orElse("DEL " + trail.key());
        return say(key, command, names.of(former), names.of(loss.master()));
    }

    /** Describes the command's progress. A reply stays until the next one arrives, so that it can be read. */
    private MomentSentence inTransit(KeyTrail trail, KeyJourney journey, long nowMicros, NodeNames names) {
        List<KeyJourney.Leg> answers = journey.legs().stream()
                .filter(leg -> leg.way() == KeyJourney.Direction.TO_CLIENT && leg.leavesMicros() <= nowMicros)
                .toList();
        KeyCommand hop = answers.isEmpty()
                ? journey.legs().getFirst().hop()
                : answers.getLast().hop();
        String command = String.join(" ", hop.words());
        String node = names.of(hop.node());
        String slot = Integer.toString(trail.slot());
        if (answers.isEmpty()) {
            boolean hasSlots = journey.legs().getFirst().way() == KeyJourney.Direction.TO_SLOT;
            String key = nowMicros >= journey.endMicros() ? "key.PENDING" : hasSlots ? "key.sent.slot" : "key.sent";
            return say(key, command, node, trail.key(), slot);
        }
        String detail = switch (hop.reply()) {
            case MOVED, ASK -> names.ofRedirection(hop.text());
            case REFUSED -> hop.text().split(" ", -1)[0];
            default -> hop.text();
        };
        MomentSentence answer = say("key." + hop.reply(), command, node, trail.key(), slot, detail);
        boolean hasSettled = nowMicros >= journey.endMicros() && hop.reply() == KeyReply.DONE;
        return hasSettled ? new MomentSentence(answer.now(), holders(trail, names)) : answer;
    }

    private String holders(KeyTrail trail, NodeNames names) {
        List<String> holders = trail.holders().stream().map(names::of).sorted().toList();
        return holders.isEmpty()
                ? ""
                : texts.get(
                        holders.size() == 1 ? "key.holder" : "key.holders",
                        holders.getLast(),
                        String.join(", ", holders.subList(0, holders.size() - 1)));
    }

    private MomentSentence say(String key, Object... facts) {
        return new MomentSentence(
                texts.get(key, facts), texts.has(key + ".next") ? texts.get(key + ".next", facts) : "");
    }
}
