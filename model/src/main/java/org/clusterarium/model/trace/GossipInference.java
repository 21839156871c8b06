package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.clusterarium.model.topology.BusLink;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.model.trace.TraceEvent.Evidence;

/**
 * Infers the bus messages between two polls of a cluster whose bus is not observed. A newer PONG time in CLUSTER NODES means that a PING was answered at that time.
 * Times in whole seconds come from gossip ({@code cluster.c}, clusterProcessGossipSection) and prove nothing. A pending PING counts as lost while its receiver is
 * considered down. The rare FAIL, FAILOVER_AUTH_REQUEST and FAILOVER_AUTH_ACK are inferred from the counters of CLUSTER INFO. All results are
 * {@link Evidence#INFERRED}. A new, unanswered link in CLUSTER LINKS means a PING sent when it was created ({@code cluster.c}, clusterLinkConnectHandler). Only the
 * latest PING of each link between two polls is seen. Not thread-safe.
 */
public final class GossipInference {
    /** The maximum number of messages inferred from one poll; the latest are kept. */
    static final int MAX_PER_POLL = 1_000;

    /** The assumed travel time of a message in microseconds; it is not measured. */
    static final long FLIGHT_MICROS = 500;

    private static final long WHOLE_SECOND_MILLIS = 1_000;
    private static final List<BusMessageType> BROADCAST =
            List.of(BusMessageType.FAIL, BusMessageType.FAILOVER_AUTH_REQUEST);

    private final Map<NodeId, ObserverState> known = new TreeMap<>();

    /**
     * One node's replies in a poll.
     *
     * @param askedMicros when it answered, by our clock
     * @param view its CLUSTER NODES, with times
     * @param sent its counters of messages sent since its start
     * @param links its bus connections; empty if it does not report them
     */
    public record NodePoll(
            NodeId observer,
            long askedMicros,
            ClusterTopology view,
            Map<BusMessageType, Long> sent,
            List<BusLink> links) {}

    /** What is remembered of an observer. */
    private static final class ObserverState {
        private final Map<NodeId, Long> pongReceivedMillis = new TreeMap<>();
        private final Map<NodeId, Long> reportedPingMillis = new TreeMap<>();
        private final Map<NodeId, Long> linkCreatedMillis = new TreeMap<>();
        private Map<BusMessageType, Long> sent = Map.of();
        private long askedMicros;
        /** An upper bound on how far our clock is ahead of the observer's: no pong can arrive after the reply that reports it. */
        private long aheadMicros = Long.MAX_VALUE;
    }

    /** The messages concluded from a poll, in order of sending; none from the first poll of an observer. */
    public List<BusTraffic> infer(List<NodePoll> poll) {
        List<BusTraffic> messages = new ArrayList<>();
        List<NodeId> candidates = candidates(poll);
        for (NodePoll nodePoll : poll) {
            ObserverState before = known.computeIfAbsent(nodePoll.observer(), id -> new ObserverState());
            if (nodePoll.askedMicros() > before.askedMicros) {
                boolean isFirst = before.askedMicros == 0;
                adjustClock(before, nodePoll);
                inferFromLinks(before, nodePoll, messages);
                inferFromPongs(before, nodePoll, isFirst, messages);
                if (!isFirst) {
                    inferFromCounters(before, nodePoll, candidates, messages);
                }
                before.sent = nodePoll.sent();
                before.askedMicros = nodePoll.askedMicros();
            }
        }
        messages.sort(Comparator.comparingLong(BusTraffic::timeMicros));
        return List.copyOf(messages.subList(Math.max(0, messages.size() - MAX_PER_POLL), messages.size()));
    }

    private static void adjustClock(ObserverState before, NodePoll nodePoll) {
        long newest = nodePoll.view().nodes().stream()
                .mapToLong(peer -> Math.max(peer.pongReceivedMillis(), peer.pingSentMillis()))
                .max()
                .orElse(0);
        if (newest > 0) {
            before.aheadMicros = Math.min(before.aheadMicros, nodePoll.askedMicros() - newest * 1_000);
        }
    }

    /** Infers a PING for each new outgoing link, unless the peer has replied since. Runs before the pongs are recorded. */
    private static void inferFromLinks(ObserverState before, NodePoll nodePoll, List<BusTraffic> messages) {
        Map<NodeId, ClusterNode> peers = nodePoll.view().byId();
        for (BusLink link : nodePoll.links()) {
            Long madeBefore = link.outgoing() ? before.linkCreatedMillis.put(link.peer(), link.createdMillis()) : null;
            ClusterNode peer = peers.get(link.peer());
            boolean isNew = madeBefore != null && link.createdMillis() > madeBefore;
            if (isNew && peer != null && peer.pongReceivedMillis() < link.createdMillis()) {
                long sent = link.createdMillis() * 1_000 + before.aheadMicros;
                messages.add(unanswered(Math.min(sent, nodePoll.askedMicros()), nodePoll.observer(), link.peer()));
            }
        }
    }

    private static BusTraffic unanswered(long sentMicros, NodeId from, NodeId to) {
        return new BusTraffic(
                sentMicros, BusMessageType.PING, from, to, OptionalLong.empty(), true, 0, Evidence.INFERRED);
    }

    private static void inferFromPongs(
            ObserverState before, NodePoll nodePoll, boolean isFirst, List<BusTraffic> messages) {
        for (ClusterNode peer : nodePoll.view().nodes()) {
            if (peer.id().equals(nodePoll.observer()) || peer.has(NodeFlag.HANDSHAKE)) {
                continue;
            }
            long pong = peer.pongReceivedMillis();
            Long oldPong = before.pongReceivedMillis.put(peer.id(), pong);
            boolean isFromGossip = pong % WHOLE_SECOND_MILLIS == 0;
            if (!isFirst && !isFromGossip && oldPong != null && pong > oldPong) {
                long arrived = pong * 1_000 + before.aheadMicros;
                NodeId observer = nodePoll.observer();
                messages.add(answered(
                        BusMessageType.PING,
                        observer,
                        peer.id(),
                        arrived - 2 * FLIGHT_MICROS,
                        arrived - FLIGHT_MICROS));
                messages.add(answered(BusMessageType.PONG, peer.id(), observer, arrived - FLIGHT_MICROS, arrived));
            }
            inferFromPendingPing(before, nodePoll, peer, isFirst, messages);
        }
    }

    /** Reports an unanswered PING once, when its receiver is considered down. Until then its PONG may still arrive. */
    private static void inferFromPendingPing(
            ObserverState before, NodePoll nodePoll, ClusterNode peer, boolean isFirst, List<BusTraffic> messages) {
        boolean isDead = peer.has(NodeFlag.PFAIL) || peer.has(NodeFlag.FAIL);
        long ping = peer.pingSentMillis();
        if (ping == 0 || !isDead) {
            return;
        }
        Long reportedPing = before.reportedPingMillis.put(peer.id(), ping);
        if (!isFirst && (reportedPing == null || reportedPing != ping)) {
            // sent long ago; shown when it became clear that there is no answer
            messages.add(unanswered(nodePoll.askedMicros(), nodePoll.observer(), peer.id()));
        }
    }

    private static BusTraffic answered(
            BusMessageType type, NodeId from, NodeId to, long sentMicros, long receivedMicros) {
        return new BusTraffic(sentMicros, type, from, to, OptionalLong.of(receivedMicros), false, 0, Evidence.INFERRED);
    }

    private static void inferFromCounters(
            ObserverState before, NodePoll nodePoll, List<NodeId> candidates, List<BusTraffic> messages) {
        long middle = before.askedMicros + (nodePoll.askedMicros() - before.askedMicros) / 2;
        for (BusMessageType type : BROADCAST) {
            if (hasSent(type, before, nodePoll)) {
                nodePoll.view().nodes().stream()
                        .filter(peer -> peer.isUsable() && !peer.id().equals(nodePoll.observer()))
                        .forEach(peer -> messages.add(
                                answered(type, nodePoll.observer(), peer.id(), middle, middle + FLIGHT_MICROS)));
            }
        }
        if (candidates.size() == 1 && hasSent(BusMessageType.FAILOVER_AUTH_ACK, before, nodePoll)) {
            messages.add(answered(
                    BusMessageType.FAILOVER_AUTH_ACK,
                    nodePoll.observer(),
                    candidates.get(0),
                    middle + FLIGHT_MICROS,
                    middle + 2 * FLIGHT_MICROS));
        }
    }

    /** The nodes that asked for votes since the previous poll. Votes are only inferred if there is exactly one candidate. */
    private List<NodeId> candidates(List<NodePoll> poll) {
        return poll.stream()
                .filter(nodePoll -> {
                    ObserverState before = known.get(nodePoll.observer());
                    return before != null && hasSent(BusMessageType.FAILOVER_AUTH_REQUEST, before, nodePoll);
                })
                .map(NodePoll::observer)
                .toList();
    }

    private static boolean hasSent(BusMessageType type, ObserverState before, NodePoll nodePoll) {
        return nodePoll.sent().getOrDefault(type, 0L) > before.sent.getOrDefault(type, 0L);
    }
}
