package org.clusterarium.views.topology;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.trace.BusContent;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Describes a message that the user clicks, from the timeline's data. Needs no UI toolkit. */
final class MessageWords {
    private static final int MAX_LISTED = 5;

    private final Messages texts;
    private final Quantities quantities;

    /** @param texts of the bundle {@code Topology} */
    MessageWords(Messages texts) {
        this.texts = texts;
        quantities = new Quantities(texts.locale());
    }

    /** Describes a message in a few lines. Sentinel messages are inferred from events, so only their kind is known. */
    String describe(Particle message, Timeline timeline) {
        NodeNames names = NodeNames.of(timeline.snapshotAt(message.sentMicros()));
        return timeline.traffic(message.sentMicros(), message.sentMicros() + 1).stream()
                .filter(sent -> sent.from().equals(message.from())
                        && sent.to().equals(message.to())
                        && MessageKind.of(sent.type()) == message.kind())
                .findFirst()
                .map(sent -> describe(sent, message, names))
                .orElseGet(() -> texts.get(
                                "step.message",
                                texts.get("legend." + message.kind()),
                                names.of(message.from()),
                                names.of(message.to()))
                        + "\n" + texts.get("rate.sentinels"));
    }

    /** One line for the message of a single step. */
    String step(Particle message, NodeNames names) {
        String header =
                texts.get("step.message", message.kind().name(), names.of(message.from()), names.of(message.to()));
        return message.content()
                .map(content -> texts.get("step.epoch", header, Long.toString(content.currentEpoch())))
                .orElse(header);
    }

    private String describe(BusTraffic sent, Particle drawn, NodeNames names) {
        List<String> lines = new ArrayList<>();
        lines.add(texts.get("step.message", sent.type().name(), names.of(sent.from()), names.of(sent.to())));
        lines.add(texts.get("legend." + drawn.kind()));
        sent.content().ifPresent(content -> lines.addAll(fields(content, sent, names)));
        lines.add(drawn.inferred() ? texts.get("message.inferred") : deliveryText(sent));
        return String.join("\n", lines);
    }

    private List<String> fields(BusContent content, BusTraffic sent, NodeNames names) {
        FindingWords lists = new FindingWords(texts.locale(), names::of, MAX_LISTED);
        String claim = sent.type() == BusMessageType.UPDATE
                ? "owner"
                : content.master().isPresent() ? "replica" : "master";
        List<String> lines = new ArrayList<>();
        lines.add(
                texts.get("message.header", Long.toString(content.currentEpoch()), quantities.count(content.offset())));
        lines.add(texts.get(
                "message." + claim,
                names.of(content.master().orElse(sent.from())),
                quantities.count(content.slots()),
                Long.toString(content.configEpoch())));
        int unnamed = content.gossip() - content.named().size();
        if (content.gossip() > 0) {
            lines.add(texts.get(
                    unnamed > 0 ? "message.gossip.more" : "message.gossip", lists.nodes(content.named()), unnamed));
        }
        if (!content.suspected().isEmpty()) {
            lines.add(texts.get("message.suspected", lists.nodes(content.suspected())));
        }
        if (!content.failed().isEmpty()) {
            lines.add(texts.get("message.failed", lists.nodes(content.failed())));
        }
        return lines;
    }

    private String deliveryText(BusTraffic sent) {
        String size = quantities.count(sent.sizeBytes());
        if (sent.receivedMicros().isPresent()) {
            long took = sent.receivedMicros().getAsLong() - sent.timeMicros();
            return texts.get("message.arrived", size, quantities.count(took));
        }
        return texts.get(sent.lost() ? "message.lost" : "message.underWay", size);
    }
}
