package org.clusterarium.views.topology;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.scene.ParticlePositions;
import org.clusterarium.views.scene.SentinelMessages;

/** Picks the messages that are on their way at the window's moment from the timeline. Needs no toolkit. */
final class MessageSource {
    /** More messages than this are drawn as the intensity of links. */
    private static final int MAX_PARTICLES = 500;
    /** Among more nodes, only the messages of one are shown. */
    static final int MANY_NODES = 12;

    private static final long SECOND = 1_000_000;

    private final MomentViewModel moment;
    private final ObservableSet<MessageKind> hidden = FXCollections.observableSet(EnumSet.noneOf(MessageKind.class));
    private final NodeTraffic ofObserved = new NodeTraffic();

    MessageSource(MomentViewModel moment) {
        this.moment = moment;
    }

    ObservableSet<MessageKind> hidden() {
        return hidden;
    }

    /** The message that a simulation has just sent or delivered, if it stands because of that. */
    Optional<Particle> step() {
        long now = moment.timeMicros().get();
        boolean stands = moment.live().get()
                && moment.clock().filter(clock -> clock.speed() == 0).isPresent();
        return moment.timeline().filter(any -> stands).stream()
                .flatMap(timeline -> timeline.traffic(now - ParticlePositions.MAX_SHOWN_MICROS, now + 1).stream())
                .filter(message ->
                        message.timeMicros() == now || message.receivedMicros().orElse(now - 1) == now)
                .findFirst()
                .map(message -> ParticlePositions.step(message, now));
    }

    /**
     * Adds the messages to a picture.
     *
     * @param pointed the node that the user looks at
     * @param asFlows whether lines replace them
     */
    void addTo(Motion motion, LiveScene scene, Moment shown, Optional<NodeId> pointed, boolean asFlows) {
        long now = moment.timeMicros().get();
        Optional<Timeline> timeline = moment.timeline();
        // a window that watches real servers all day shall cost next to nothing; any news wakes it up
        boolean rests = moment.unattended().get()
                && moment.live().get()
                && moment.deployment().get().flatMap(Deployment::remote).isPresent();
        if (timeline.isEmpty() || rests) {
            return;
        }
        List<BusTraffic> sent = sent(timeline.get(), scene, pointed).stream()
                .filter(message -> !hidden.contains(MessageKind.of(message.type())))
                .toList();
        List<Particle> ofSentinels = SentinelMessages.at(timeline.get(), now, moment.messageMicros()).stream()
                .filter(message -> !hidden.contains(message.kind()))
                .toList();
        if (asFlows || sent.size() > MAX_PARTICLES) {
            addFlows(motion, sent, now);
            ofSentinels.stream()
                    .filter(message -> !message.kind().isGossip())
                    .forEach(message -> motion.addMessage(message.at(0.5)));
        } else {
            inTurn(particles(sent, shown, now)).forEach(motion::addMessage);
            ofSentinels.forEach(motion::addMessage);
        }
    }

    /** Among many nodes those of one: that which the user looks at, or else the scene's protagonist. */
    private List<BusTraffic> sent(Timeline timeline, LiveScene scene, Optional<NodeId> pointed) {
        long now = moment.timeMicros().get();
        if (scene.actors().size() <= MANY_NODES) {
            return timeline.traffic(now - ParticlePositions.MAX_SHOWN_MICROS, moment.messageMicros() + 1);
        }
        return pointed.or(scene::protagonist)
                .map(node -> ofObserved.until(timeline, node, moment.messageMicros()))
                .orElse(List.of());
    }

    private List<Particle> particles(List<BusTraffic> sent, Moment shown, long now) {
        Set<NodeId> slowed = shown.faults().all().stream()
                .flatMap(fault -> fault instanceof Fault.SlowLine slow ? Stream.of(slow.host()) : Stream.empty())
                .flatMap(name -> shown.snapshot().hosts().stream()
                        .filter(host -> host.host().name().equals(name)))
                .flatMap(host -> host.nodes().stream())
                .collect(Collectors.toSet());
        List<TraceEvent.Failed> counted = shown.events().stream()
                .flatMap(event -> event instanceof TraceEvent.Failed it && it.failed() && it.reports() > 0
                        ? Stream.of(it)
                        : Stream.empty())
                .toList();
        List<Particle> particles = new ArrayList<>();
        for (BusTraffic message : sent) {
            boolean isSlow = slowed.contains(message.from()) || slowed.contains(message.to());
            MessageKind kind = MessageKind.of(message.type());
            long least = isSlow ? ParticlePositions.SLOW_FLIGHT_MICROS : flightMicros(kind);
            ParticlePositions.at(message, kind.isGossip() ? now : moment.messageMicros(), least)
                    .map(one -> one.about(failed(message, counted)))
                    .ifPresent(particles::add);
        }
        return particles;
    }

    /** Words need time to be read. A request for votes shares its time with the votes. */
    private static long flightMicros(MessageKind kind) {
        if (kind == MessageKind.AUTH_REQUEST || kind == MessageKind.AUTH_ACK) {
            return 2 * ParticlePositions.WORDED_FLIGHT_MICROS;
        }
        return kind.isGossip() ? ParticlePositions.MIN_FLIGHT_MICROS : ParticlePositions.WORDED_FLIGHT_MICROS;
    }

    /** A FAIL message is about the node whose reports its sender has counted at that time. */
    private static Optional<NodeId> failed(BusTraffic message, List<TraceEvent.Failed> counted) {
        if (message.type() != BusMessageType.FAIL) {
            return Optional.empty();
        }
        return counted.stream()
                .filter(it ->
                        it.by().equals(message.from()) && Math.abs(it.timeMicros() - message.timeMicros()) < SECOND)
                .min(Comparator.comparingLong(it -> Math.abs(it.timeMicros() - message.timeMicros())))
                .map(TraceEvent.Failed::subject);
    }

    /** A vote comes back within a millisecond. The viewer sees the question go first, and then the answer return. */
    private static List<Particle> inTurn(List<Particle> particles) {
        List<Particle> votes = particles.stream()
                .filter(one -> one.kind() == MessageKind.AUTH_ACK)
                .toList();
        List<Particle> shown = new ArrayList<>();
        for (Particle one : particles) {
            boolean isAnswered = one.kind() == MessageKind.AUTH_REQUEST && !votes.isEmpty() && one.death() == 0;
            boolean isAnswer =
                    one.kind() == MessageKind.AUTH_ACK && particles.stream().anyMatch(one::answers);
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
