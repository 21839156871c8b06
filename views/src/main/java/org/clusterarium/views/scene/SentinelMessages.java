package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.SentinelPublished;

/**
 * The Sentinel messages in flight at a moment. They are inferred from the Sentinels' events and reports, so they count as estimated on real servers. A failover sends most of them
 * within a tenth of a second. Here each kind waits for the previous one, so that the viewer sees them in order.
 */
public final class SentinelMessages {
    private static final long SECOND = 1_000_000;
    /** The flight time of a labelled message: just long enough to read it, so that six kinds in a row do not lag far behind the failover. */
    private static final long FLIGHT_MICROS = 700_000;
    /** The messages of older events have all arrived, even if every kind had to wait. */
    private static final long LOOK_BACK_MICROS = 10 * SECOND;
    /** A Sentinel pings once a second, so an older answer is not that of the latest ping. */
    private static final long ANSWERED_MILLIS = 1_500;

    /** A poll shows a promotion within this time after the Sentinel has seen it. */
    private static final long POLL_LAG_MICROS = 2 * SECOND;

    /** A labelled message behind a cut begins to fade after this share of its time. */
    private static final double FADES_FROM = 0.56;

    private static final long HELLO_MICROS = 2 * SECOND;

    private final Timeline timeline;
    private final SentinelReports reports;
    private final long messageMicros;
    private final List<Particle> particles = new ArrayList<>();
    private final List<SlowMotion.Flight> flights = new ArrayList<>();
    private final Map<NodeId, NodeId> promotedReplicaByLeader = new HashMap<>();
    private final Set<NodeId> sdownSentinels = new LinkedHashSet<>();
    private MessageKind currentKind = MessageKind.PING;

    /** When the messages of {@link #currentKind} start to fly. It begins far in the past, so that the first message does not wait. */
    private long currentKindStartMicros = Long.MIN_VALUE / 2;

    private SentinelMessages(Timeline timeline, long messageMicros) {
        this.timeline = timeline;
        this.reports = timeline.snapshotAt(messageMicros).sentinels();
        this.messageMicros = messageMicros;
    }

    private static SentinelMessages ofEvents(Timeline timeline, long nowMicros) {
        SentinelMessages messages = new SentinelMessages(timeline, nowMicros);
        if (!messages.reports.isEmpty()) {
            for (TraceEvent event : timeline.events(nowMicros - LOOK_BACK_MICROS, nowMicros + 1)) {
                if (event instanceof SentinelPublished sentinelEvent) {
                    messages.read(sentinelEvent);
                }
            }
        }
        return messages;
    }

    /** The display intervals of the labelled messages that were sent shortly before a time. */
    static List<SlowMotion.Flight> flights(Timeline timeline, long nowMicros) {
        return ofEvents(timeline, nowMicros).flights;
    }

    /**
     * The Sentinel messages in flight. Times are microseconds of the deployment's clock.
     *
     * @param nowMicros the time at which pings and their replies are drawn
     * @param messageMicros the time at which labelled messages are drawn; see {@link SlowMotion}
     */
    public static List<Particle> at(Timeline timeline, long nowMicros, long messageMicros) {
        SentinelMessages messages = ofEvents(timeline, messageMicros);
        long second = Math.floorDiv(nowMicros, SECOND) * SECOND;
        if (messages.reports.isEmpty()) {
            return messages.particles;
        }
        Reach reach = Reach.at(timeline, nowMicros);
        for (long from = second - 2 * SECOND; from <= second; from += SECOND) {
            long start = from;
            for (SentinelReport sentinel : timeline.snapshotAt(from).sentinels().all()) {
                messages.ping(sentinel, reach, from, nowMicros);
                if (sentinel.answers() && reach.isRunning(sentinel.address())) {
                    sentinel.masters().forEach(master -> messages.discover(sentinel, master, reach, start, nowMicros));
                }
            }
        }
        return messages.particles;
    }

    /** Which servers can answer which Sentinels now. A Sentinel's own report shows a failure only seconds later. */
    private record Reach(DeploymentSnapshot now, Set<String> cutOffHosts) {
        static Reach at(Timeline timeline, long micros) {
            return new Reach(
                    timeline.snapshotAt(micros),
                    LastingFaults.at(timeline, micros).cutOff());
        }

        boolean isRunning(NodeAddress sentinel) {
            return host(sentinel)
                    .filter(host -> host.state() == ProcessState.KILLED || host.state() == ProcessState.PAUSED)
                    .isEmpty();
        }

        boolean answers(NodeAddress server, NodeAddress sentinel) {
            NodeId id = AddressId.of(server);
            boolean isAlive = now.answers(id)
                    || !now.nodes().containsKey(id)
                    || now.topology()
                            .node(id)
                            .filter(now::isReachedOnlyBySentinels)
                            .isPresent();
            return isAlive && isCutOff(server) == isCutOff(sentinel);
        }

        private boolean isCutOff(NodeAddress address) {
            return host(address)
                    .filter(host -> cutOffHosts.contains(host.host().name()))
                    .isPresent();
        }

        private Optional<HostStatus> host(NodeAddress address) {
            return now.hosts().stream().filter(host -> host.has(address)).findFirst();
        }
    }

    private void read(SentinelPublished sentinelEvent) {
        NodeId sender = sentinelEvent.sentinel();
        long sentMicros = sentinelEvent.timeMicros();
        ParsedSentinelEvent news = ParsedSentinelEvent.of(sentinelEvent.event(), sentinelEvent.text());
        Optional<NodeId> subject = news.subject().map(AddressId::of);
        switch (sentinelEvent.event()) {
            case "+sdown" -> {
                if (news.type().equals("master")) {
                    sdownSentinels.add(sender);
                    others(sender).forEach(other -> send(sentMicros, MessageKind.IS_DOWN, sender, other, subject));
                }
            }
            case "+odown" ->
                others(sender)
                        .filter(sdownSentinels::contains)
                        .forEach(other -> send(sentMicros, MessageKind.DOWN, other, sender, subject));
            case "+try-failover" -> {
                // show vote requests only after +sdown: a manual SENTINEL FAILOVER asks no other Sentinel
                if (sdownSentinels.contains(sender)) {
                    others(sender).forEach(other -> send(sentMicros, MessageKind.AUTH_REQUEST, sender, other, subject));
                }
            }
            case "+vote-for-leader" ->
                SentinelActors.Vote.of(sentinelEvent)
                        .receiver(reports)
                        .filter(candidate -> !candidate.equals(sender))
                        .ifPresent(candidate -> send(sentMicros, MessageKind.AUTH_ACK, sender, candidate, subject));
            case "+failover-state-send-slaveof-noone" ->
                subject.ifPresent(replica -> {
                    promotedReplicaByLeader.put(sender, replica);
                    send(sentMicros, MessageKind.PROMOTE, sender, replica, subject);
                });
            case "+slave-reconf-sent" -> subject.ifPresent(replica -> sendReplicaOf(sentinelEvent, replica));
            default -> {}
        }
    }

    /** Holds the order to follow a new master back until a poll has shown its promotion. Events arrive earlier than polls. */
    private void sendReplicaOf(SentinelPublished order, NodeId replica) {
        NodeId promoted = promotedReplicaByLeader.get(order.sentinel());
        if (promoted == null) {
            return;
        }
        long latest = order.timeMicros() + POLL_LAG_MICROS;
        long shown = Stream.concat(
                        Stream.of(timeline.snapshotAt(order.timeMicros())),
                        timeline.snapshots(order.timeMicros(), latest).stream())
                .filter(poll -> poll.topology()
                        .node(promoted)
                        .filter(ClusterNode::isReplica)
                        .isEmpty())
                .mapToLong(poll -> Math.max(order.timeMicros(), poll.timeMicros()))
                .findFirst()
                .orElse(latest);
        if (shown <= messageMicros) {
            send(shown, MessageKind.FOLLOW, order.sentinel(), replica, Optional.of(promoted));
        }
    }

    private Stream<NodeId> others(NodeId sentinel) {
        return reports.all().stream()
                .filter(SentinelReport::answers)
                .map(SentinelReport::key)
                .filter(other -> !other.equals(sentinel));
    }

    /** Schedules a message after those of the previous kind. A kind that was already shown does not delay the later kinds again. */
    private void send(long sentMicros, MessageKind kind, NodeId from, NodeId to, Optional<NodeId> about) {
        boolean startsNextKind =
                kind.compareTo(currentKind) > 0 || sentMicros >= currentKindStartMicros + FLIGHT_MICROS;
        if (startsNextKind) {
            // wait for the picture too, or a Sentinel would give orders while it is still drawn as a candidate
            currentKindStartMicros = flights.stream()
                    .mapToLong(earlier -> earlier.caughtUpMicros(sentMicros))
                    .reduce(sentMicros, Math::max);
            currentKind = kind;
        }
        long start = kind == currentKind ? Math.max(currentKindStartMicros, sentMicros) : sentMicros;
        flights.add(new SlowMotion.Flight(sentMicros, start, start + FLIGHT_MICROS));
        double progress = (messageMicros - start) / (double) FLIGHT_MICROS;
        if (progress >= 0 && progress < 1) {
            double reached = isCut(from, to, sentMicros) ? Math.min(progress, FADES_FROM) : progress;
            double fadeOut = (progress - reached) / (1 - reached);
            particles.add(new Particle(kind, from, to, start, reached, fadeOut, true, about, Optional.empty()));
        }
    }

    /** Whether a lab had cut the network between two Sentinels at this time. */
    private boolean isCut(NodeId one, NodeId other, long micros) {
        Reach reach = Reach.at(timeline, micros);
        return reports.byKey(one)
                .flatMap(from -> reports.byKey(other)
                        .filter(to -> reach.isCutOff(from.address()) != reach.isCutOff(to.address())))
                .isPresent();
    }

    /** Adds one ping and its reply per second and server, at the same offset within the second as the last real reply. */
    private void ping(SentinelReport sentinel, Reach reach, long second, long nowMicros) {
        List<InstanceReport> servers = new ArrayList<>();
        for (MasterReport master : sentinel.answers() && reach.isRunning(sentinel.address())
                ? sentinel.masters()
                : List.<MasterReport>of()) {
            servers.add(master.instance());
            master.replicas().forEach(replica -> servers.add(replica.instance()));
        }
        for (InstanceReport server : servers) {
            NodeId id = AddressId.of(server.address());
            long start = second + Math.floorMod(sentinel.asOfMicros() - server.okMillis() * 1_000, SECOND);
            boolean isAnswered =
                    server.okMillis() < ANSWERED_MILLIS && reach.answers(server.address(), sentinel.address());
            ParticlePositions.at(exchange(BusMessageType.PING, sentinel.key(), id, start, isAnswered), nowMicros)
                    .ifPresent(particles::add);
            if (isAnswered) {
                ParticlePositions.at(
                                exchange(
                                        BusMessageType.PONG,
                                        id,
                                        sentinel.key(),
                                        start + ParticlePositions.MIN_FLIGHT_MICROS,
                                        true),
                                nowMicros)
                        .ifPresent(particles::add);
            }
        }
    }

    /** Adds the hello messages and the INFO reply that leave in one second. Every server passes hello messages on; the picture shows those through the master. */
    private void discover(SentinelReport sentinel, MasterReport master, Reach reach, long second, long nowMicros) {
        NodeAddress address = master.instance().address();
        if (!reach.answers(address, sentinel.address())) {
            return;
        }
        NodeId server = AddressId.of(address);
        // no report tells when a Sentinel has published, so each gets a turn of its own
        long turn = HELLO_MICROS
                * reports.all().stream().map(SentinelReport::key).toList().indexOf(sentinel.key())
                / reports.all().size();
        long hello = second + Math.floorMod(turn - second, HELLO_MICROS);
        if (hello < second + SECOND) {
            routine(MessageKind.HELLO, sentinel.key(), server, hello, nowMicros);
            reports.all().stream()
                    .filter(other -> other.answers()
                            && !other.key().equals(sentinel.key())
                            && reach.answers(address, other.address()))
                    .forEach(other -> routine(
                            MessageKind.HELLO,
                            server,
                            other.key(),
                            hello + ParticlePositions.MIN_FLIGHT_MICROS,
                            nowMicros));
        }
        long info = sentinel.asOfMicros() - master.infoMillis() * 1_000 + SECOND;
        if (second <= info && info < second + SECOND) {
            routine(MessageKind.INFO, server, sentinel.key(), info, nowMicros);
        }
    }

    private void routine(MessageKind kind, NodeId from, NodeId to, long shownMicros, long nowMicros) {
        ParticlePositions.at(exchange(BusMessageType.PING, from, to, shownMicros, true), nowMicros)
                .ifPresent(particle -> particles.add(particle.as(kind)));
    }

    private static TraceEvent.BusTraffic exchange(
            BusMessageType type, NodeId from, NodeId to, long shownMicros, boolean arrives) {
        long sent = shownMicros - ParticlePositions.INFERRED_DELAY_MICROS;
        return new TraceEvent.BusTraffic(
                sent,
                type,
                from,
                to,
                arrives ? OptionalLong.of(sent) : OptionalLong.empty(),
                !arrives,
                0,
                TraceEvent.Evidence.INFERRED);
    }
}
