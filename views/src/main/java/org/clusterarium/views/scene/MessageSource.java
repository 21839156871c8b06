package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;

/** Selects from the timeline the messages that are in flight at a moment. */
public final class MessageSource {
    /** Of more messages than this, only a share of the pings and pongs is drawn. A move of slots causes thousands. */
    private static final int MAX_PARTICLES = 500;
    /** With more nodes than this, only the messages of one node are shown. */
    private static final int MANY_NODES = 12;

    private static final long SECOND = 1_000_000;

    private final NodeTraffic nodeTraffic = new NodeTraffic();

    /**
     * The user's display options for messages.
     *
     * @param pointed the hovered or selected node
     * @param hidden the kinds that are switched off in the legend
     * @param asFlows whether lines replace the messages
     */
    public record DisplayOptions(Optional<NodeId> pointed, Set<MessageKind> hidden, boolean asFlows) {}

    /** The message that was sent or delivered in this very microsecond. */
    public static Optional<Particle> step(Timeline timeline, long nowMicros) {
        return timeline.traffic(nowMicros - ParticlePositions.MAX_SHOWN_MICROS, nowMicros + 1).stream()
                .filter(message -> message.timeMicros() == nowMicros
                        || message.receivedMicros().orElse(nowMicros - 1) == nowMicros)
                .findFirst()
                .map(message -> ParticlePositions.step(message, nowMicros));
    }

    /** @param messageMicros the time at which labelled messages are drawn; see {@link SlowMotion} */
    public void addTo(Motion motion, Timeline timeline, long messageMicros, DisplayOptions options) {
        long now = motion.nowMicros();
        List<BusTraffic> sent = sent(timeline, motion, messageMicros, options.pointed()).stream()
                .filter(message -> !options.hidden().contains(MessageKind.of(message.type())))
                .toList();
        List<Particle> sentinelMessages = SentinelMessages.at(timeline, now, messageMicros).stream()
                .filter(message -> !options.hidden().contains(message.kind()))
                // a lab runs our own Sentinels, so their events tell what they send
                .map(message -> motion.scene().moment().isLab() ? message.certain() : message)
                .toList();
        if (options.asFlows()) {
            addFlows(motion, sent, now);
            sentinelMessages.stream()
                    .filter(message -> !message.kind().isGossip())
                    .forEach(message -> motion.addMessage(message.at(0.5)));
        } else {
            sequenceVotes(particles(thinned(sent), motion.scene(), now, messageMicros))
                    .forEach(motion::addMessage);
            sentinelMessages.forEach(motion::addMessage);
        }
    }

    /** The recent bus messages. With many nodes, only those of the hovered or selected node, or else of the scene's featured node. */
    private List<BusTraffic> sent(Timeline timeline, Motion motion, long messageMicros, Optional<NodeId> pointed) {
        if (motion.scene().actors().size() <= MANY_NODES) {
            return timeline.traffic(motion.nowMicros() - ParticlePositions.MAX_SHOWN_MICROS, messageMicros + 1);
        }
        return pointed.or(motion.scene()::featuredNode)
                .map(node -> nodeTraffic.until(timeline, node, messageMicros))
                .orElse(List.of());
    }

    /** Keeps every second, fourth … ping and pong until they are few enough. The choice depends only on the message, so a dot stays from frame to frame. */
    private static List<BusTraffic> thinned(List<BusTraffic> sent) {
        int every = Integer.highestOneBit(Math.max(1, 2 * sent.size() / MAX_PARTICLES));
        return sent.stream()
                .filter(message -> !MessageKind.of(message.type()).isGossip()
                        || Math.floorMod(
                                        Long.hashCode(message.timeMicros())
                                                + message.to().hashCode(),
                                        every)
                                == 0)
                .toList();
    }

    private static List<Particle> particles(List<BusTraffic> sent, LiveScene scene, long now, long messageMicros) {
        Moment shown = scene.moment();
        Set<NodeId> nodesOnSlowHosts = shown.faults().all().stream()
                .flatMap(fault -> fault instanceof Fault.SlowLine slow ? Stream.of(slow.host()) : Stream.empty())
                .flatMap(name -> shown.snapshot().hosts().stream()
                        .filter(host -> host.host().name().equals(name)))
                .flatMap(host -> host.nodes().stream())
                .collect(Collectors.toSet());

        List<Particle> particles = new ArrayList<>();
        for (BusTraffic message : sent) {
            boolean isSlow = nodesOnSlowHosts.contains(message.from()) || nodesOnSlowHosts.contains(message.to());
            MessageKind kind = MessageKind.of(message.type());
            long minFlightMicros = isSlow ? ParticlePositions.SLOW_FLIGHT_MICROS : flightMicros(kind);
            ParticlePositions.at(message, kind.isGossip() ? now : messageMicros, minFlightMicros)
                    .map(one -> one.about(failSubject(message, scene)))
                    .ifPresent(particles::add);
        }
        return particles;
    }

    /** The minimum flight time. Labelled messages fly longer so that they can be read; a vote request and its votes share a double time. */
    private static long flightMicros(MessageKind kind) {
        if (kind == MessageKind.AUTH_REQUEST || kind == MessageKind.AUTH_ACK) {
            return 2 * ParticlePositions.LABELLED_FLIGHT_MICROS;
        }
        return kind.isGossip() ? ParticlePositions.MIN_FLIGHT_MICROS : ParticlePositions.LABELLED_FLIGHT_MICROS;
    }

    /** The subject of a FAIL message: the node that its sender marked as failed within a second of sending it. */
    private static Optional<NodeId> failSubject(BusTraffic message, LiveScene scene) {
        if (message.type() != BusMessageType.FAIL) {
            return Optional.empty();
        }
        // the messages about two nodes of one host fly together, and have room for one label
        Comparator<TraceEvent.Failed> mastersFirst = Comparator.comparing(it -> scene.actor(it.subject())
                .filter(actor -> !actor.slots().isEmpty())
                .isEmpty());
        return scene.events().verdictsOf(message.from()).stream()
                .filter(it -> Math.abs(it.timeMicros() - message.timeMicros()) < SECOND)
                .min(Comparator.<TraceEvent.Failed>comparingLong(it -> Math.abs(it.timeMicros() - message.timeMicros()))
                        .thenComparing(mastersFirst))
                .map(TraceEvent.Failed::subject);
    }

    /** Animates a vote request first and its vote afterwards. In reality the vote arrives within a millisecond. */
    private static List<Particle> sequenceVotes(List<Particle> particles) {
        boolean hasVotes = particles.stream().anyMatch(one -> one.kind() == MessageKind.AUTH_ACK);
        List<Particle> requests = particles.stream()
                .filter(one -> one.kind() == MessageKind.AUTH_REQUEST)
                .toList();
        List<Particle> shown = new ArrayList<>();
        for (Particle one : particles) {
            boolean isAnswered = one.kind() == MessageKind.AUTH_REQUEST && hasVotes && one.fadeOut() == 0;
            boolean isAnswer =
                    one.kind() == MessageKind.AUTH_ACK && requests.stream().anyMatch(one::answers);
            // the request flies in the first half of the time, and the vote in the second half
            double progress = isAnswered ? 2 * one.progress() : isAnswer ? 2 * one.progress() - 1 : one.progress();
            if (progress >= 0 && progress <= 1) {
                shown.add(one.at(progress));
            }
        }
        return shown;
    }

    private static void addFlows(Motion motion, List<BusTraffic> sent, long now) {
        record Flow(NodeId from, NodeId to, MessageKind kind) {}
        Map<Flow, Integer> counts = new LinkedHashMap<>();
        sent.stream()
                .filter(message -> message.timeMicros() > now - SECOND)
                .forEach(message -> counts.merge(
                        new Flow(message.from(), message.to(), MessageKind.of(message.type())), 1, Integer::sum));
        counts.forEach((flow, count) -> motion.addFlow(flow.from(), flow.to(), flow.kind(), count));
    }
}
