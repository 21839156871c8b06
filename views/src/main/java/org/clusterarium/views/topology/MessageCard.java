package org.clusterarium.views.topology;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.NewsWords;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Describes a message that the user clicks, from the timeline's data. Needs no UI toolkit. */
public final class MessageCard {

    private final Messages texts;
    private final Quantities quantities;

    /** @param texts of the bundle {@code Topology} */
    public MessageCard(Messages texts) {
        this.texts = texts;
        quantities = new Quantities(texts.locale());
    }

    /** Describes a message in a few lines. Sentinel messages are inferred from events, so only their kind is known. */
    public String describe(Particle message, Timeline timeline) {
        NodeNames names = NodeNames.of(timeline.snapshotAt(message.sentMicros()));
        return timeline.traffic(message.sentMicros(), message.sentMicros() + 1).stream()
                .filter(sent -> sent.from().equals(message.from())
                        && sent.to().equals(message.to())
                        && MessageKind.of(sent.type()) == message.kind())
                .findFirst()
                .map(sent -> describe(sent, message, timeline.snapshotAt(message.sentMicros())))
                .orElseGet(() -> texts.get(
                                "step.message",
                                purpose(texts, message.kind(), false),
                                names.of(message.from()),
                                names.of(message.to()))
                        + "\n" + texts.get("rate.sentinels"));
    }

    private String describe(BusTraffic sent, Particle drawn, DeploymentSnapshot then) {
        NodeNames names = NodeNames.of(then);
        List<String> lines = new ArrayList<>();
        lines.add(texts.get("step.message", sent.type().name(), names.of(sent.from()), names.of(sent.to())));
        lines.add(texts.get("legend." + drawn.kind()));
        sent.content()
                .ifPresent(content ->
                        lines.addAll(new NewsWords(then, texts.locale()).fields(sent.type(), sent.from(), content)));
        lines.add(drawn.inferred() ? texts.get("message.inferred") : deliveryText(sent));
        return String.join("\n", lines);
    }

    private String deliveryText(BusTraffic sent) {
        String size = quantities.count(sent.sizeBytes());
        if (sent.receivedMicros().isPresent()) {
            long took = sent.receivedMicros().getAsLong() - sent.timeMicros();
            return texts.get("message.arrived", size, quantities.count(took));
        }
        return texts.get(sent.lost() ? "message.lost" : "message.underWay", size);
    }

    /** What a kind of message is for. Only the PING and PONG of a cluster carry gossip. */
    static String purpose(Messages texts, MessageKind kind, boolean onBus) {
        String ofSentinels = "legend." + kind + ".sentinel";
        return texts.get(!onBus && texts.has(ofSentinels) ? ofSentinels : "legend." + kind);
    }
}
