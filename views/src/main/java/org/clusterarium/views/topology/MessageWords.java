package org.clusterarium.views.topology;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** What the timeline knows of a message that the user clicks. Needs no toolkit. */
final class MessageWords {
    /** In pixels at 100 %: messages are small, and they move. */
    private static final double NEAR = 16;

    private final Messages texts;
    private final Quantities quantities;

    /** @param texts of the bundle {@code Topology} */
    MessageWords(Messages texts) {
        this.texts = texts;
        quantities = new Quantities(texts.locale());
    }

    /** Of the nearest message; empty if none is near. */
    Optional<String> at(TopologyFrame frame, Timeline timeline, double x, double y) {
        TopologyLayout layout = frame.layout();
        TopologyLinks links = new TopologyLinks(layout);
        ToDoubleFunction<Particle> distance =
                one -> Optional.ofNullable(layout.nodes().get(one.from()))
                        .flatMap(from -> Optional.ofNullable(layout.nodes().get(one.to()))
                                .map(to -> links.lane(from, to)))
                        .map(lane -> Math.hypot(lane.xAt(one.progress()) - x, lane.yAt(one.progress()) - y))
                        .orElse(Double.MAX_VALUE);
        return frame.particles().stream()
                .filter(one -> distance.applyAsDouble(one) <= NEAR * layout.zoom())
                .min(Comparator.comparingDouble(distance))
                .flatMap(one -> timeline.traffic(one.sentMicros(), one.sentMicros() + 1).stream()
                        .filter(sent -> sent.from().equals(one.from())
                                && sent.to().equals(one.to())
                                && MessageKind.of(sent.type()) == one.kind())
                        .findFirst()
                        .map(sent -> tell(sent, one, NodeNames.of(timeline.snapshotAt(frame.timeMicros())))));
    }

    private String tell(BusTraffic sent, Particle drawn, NodeNames names) {
        return String.join(
                "\n",
                texts.get("step.message", sent.type().name(), names.of(sent.from()), names.of(sent.to())),
                texts.get("legend." + drawn.kind().name() + ".tooltip"),
                drawn.inferred() ? texts.get("message.inferred") : fate(sent));
    }

    private String fate(BusTraffic sent) {
        String size = quantities.count(sent.sizeBytes());
        if (sent.receivedMicros().isPresent()) {
            long took = sent.receivedMicros().getAsLong() - sent.timeMicros();
            return texts.get("message.arrived", size, quantities.count(took));
        }
        return texts.get(sent.lost() ? "message.lost" : "message.underWay", size);
    }
}
