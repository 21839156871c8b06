package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.ElectionScheduled;
import org.clusterarium.model.trace.TraceEvent.Promoted;

/** The state of each server that only recent events show, not a snapshot: which nodes suspect it, its election, its vote and its promotion. */
final class RecentEvents {
    /** How long a node is labelled as promoted. */
    static final long PROMOTED_MICROS = 8_000_000;

    private static final long VOTED_MICROS = 3_000_000;
    /** A candidate gives up after twice the node timeout, but not before this time ({@code cluster.c}, clusterHandleSlaveFailover). */
    private static final long MIN_ELECTION_MICROS = 2_000_000;

    /** The Sentinel events that change a server's down state. -odown is left out: a Sentinel ends sdown before odown. */
    private static final Map<String, DownState> DOWN_STATES =
            Map.of("+sdown", DownState.SDOWN, "+odown", DownState.ODOWN, "-sdown", DownState.UP);

    private final long nowMicros;
    private final long electionMicros;
    private final Map<NodeId, NodeStatus> nodes;
    private final Map<NodeId, Long> silentSince = new HashMap<>();
    private final Map<NodeId, Set<NodeId>> suspecters = new HashMap<>();
    private final Map<NodeId, Integer> failureReports = new HashMap<>();
    private final Map<NodeId, List<TraceEvent.Failed>> verdictsByJudge = new HashMap<>();
    private final Map<NodeId, ElectionScheduled> scheduledElections = new HashMap<>();
    private final Map<NodeId, Integer> votes = new HashMap<>();
    private final Map<NodeId, NodeId> votedFor = new HashMap<>();
    private final Map<NodeId, TraceEvent.Synchronised> syncs = new HashMap<>();
    private final Map<NodeId, Promoted> promotions = new HashMap<>();

    /** The latest of the {@link #DOWN_STATES} events, keyed by the pair of Sentinel and server. */
    private final Map<List<NodeId>, TraceEvent.SentinelPublished> downStateEvents = new HashMap<>();

    private OptionalLong cutSince = OptionalLong.empty();

    RecentEvents(Moment moment) {
        nowMicros = moment.nowMicros();
        nodes = moment.snapshot().nodes();
        electionMicros =
                Math.max(MIN_ELECTION_MICROS, 2_000 * moment.nodeTimeoutMillis().orElse(0));
        moment.events().forEach(this::read);
    }

    private void read(TraceEvent event) {
        long age = nowMicros - event.timeMicros();
        switch (event) {
            case TraceEvent.ProcessChanged it -> processChanged(it);
            case TraceEvent.Answering it when it.answers() -> silentSince.remove(it.node());
            case TraceEvent.Answering it -> silentSince.putIfAbsent(it.node(), it.timeMicros());
            case TraceEvent.FaultInjected it
            when it.fault() instanceof Fault.Cut -> cutSince = OptionalLong.of(it.timeMicros());
            case TraceEvent.Suspected it
            when it.suspected() ->
                suspecters
                        .computeIfAbsent(it.subject(), first -> new LinkedHashSet<>())
                        .add(it.by());
            case TraceEvent.Suspected it ->
                suspecters.getOrDefault(it.subject(), new HashSet<>()).remove(it.by());
            case TraceEvent.Failed it when it.failed() -> failed(it);
            case TraceEvent.Failed it -> {
                failureReports.remove(it.subject());
                // also drop the suspicions: FAIL has replaced them, so no event of their own ends them
                suspecters.remove(it.subject());
            }
            case ElectionScheduled it when age < it.delayMillis() * 1_000 -> scheduledElections.put(it.candidate(), it);
            case TraceEvent.ElectionStarted it when age < electionMicros -> votes.put(it.candidate(), 0);
            case TraceEvent.VoteGranted it -> voteGranted(it);
            case TraceEvent.VoteCounted it -> votes.replace(it.candidate(), it.votes());
            case TraceEvent.Synchronised it when age < ReplicationFlow.SYNC_MICROS -> syncs.put(it.replica(), it);
            case TraceEvent.BecameReplica it -> endElection(it.node());
            case TraceEvent.SentinelPublished it
            when DOWN_STATES.containsKey(it.event()) ->
                ParsedSentinelEvent.of(it.event(), it.text())
                        .subject()
                        .ifPresent(server -> downStateEvents.put(List.of(it.sentinel(), AddressId.of(server)), it));
            case Promoted it -> {
                endElection(it.node());
                promotions.put(it.node(), it);
            }
            default -> {}
        }
    }

    private void failed(TraceEvent.Failed verdict) {
        failureReports.merge(verdict.subject(), verdict.reports(), Math::max);
        if (verdict.reports() > 0) {
            verdictsByJudge
                    .computeIfAbsent(verdict.by(), first -> new ArrayList<>())
                    .add(verdict);
        }
    }

    private void voteGranted(TraceEvent.VoteGranted vote) {
        // a lab's candidate counts a vote when it arrives; logs show only that it was given
        NodeStatus candidate = nodes.get(vote.candidate());
        if (candidate == null || candidate.process() == ProcessState.UNKNOWN) {
            votes.computeIfPresent(vote.candidate(), (same, before) -> before + 1);
        }
        if (nowMicros - vote.timeMicros() < VOTED_MICROS) {
            votedFor.put(vote.voter(), vote.candidate());
        }
    }

    private void processChanged(TraceEvent.ProcessChanged change) {
        endElection(change.node());
        if (change.state() == ProcessState.RUNNING) {
            silentSince.remove(change.node());
            suspecters.remove(change.node());
        } else {
            silentSince.putIfAbsent(change.node(), change.timeMicros());
        }
    }

    private void endElection(NodeId node) {
        scheduledElections.remove(node);
        votes.remove(node);
        promotions.remove(node);
    }

    /** A server's down state according to a Sentinel. The Sentinel's latest event overrides its report if the event is newer. */
    DownState downState(SentinelReports.SentinelReport sentinel, InstanceReport server) {
        TraceEvent.SentinelPublished latest =
                downStateEvents.get(List.of(sentinel.key(), AddressId.of(server.address())));
        return latest == null || latest.timeMicros() < sentinel.asOfMicros()
                ? server.state()
                : DOWN_STATES.getOrDefault(latest.event(), server.state());
    }

    /** When a lab killed or paused the node, or when its first unanswered request was sent. Without a recent event, the time of its last answer. */
    Optional<Long> silentSince(NodeId node, DeploymentSnapshot snapshot) {
        return Optional.ofNullable(silentSince.get(node))
                .or(() -> Optional.ofNullable(snapshot.nodes().get(node))
                        .filter(NodeStatus::hasFigures)
                        .map(NodeStatus::asOfMicros));
    }

    /** When the network was cut last. */
    OptionalLong cutSince() {
        return cutSince;
    }

    /** The nodes that have set PFAIL on this one, the earliest first. */
    Set<NodeId> suspecters(NodeId node) {
        return suspecters.getOrDefault(node, Set.of());
    }

    /** How many masters agreed that the node has failed; 0 if no node reported its count. */
    int reports(NodeId node) {
        return failureReports.getOrDefault(node, 0);
    }

    /** Whether masters have agreed since this time that the node has failed, and none has taken that back. */
    boolean hasFailedSince(NodeId node, long micros) {
        return reports(node) > 0
                && verdictsByJudge.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(verdict -> verdict.subject().equals(node) && verdict.timeMicros() >= micros);
    }

    /** The FAIL flags that this node has set by counting reports itself. */
    List<TraceEvent.Failed> verdictsOf(NodeId judge) {
        return verdictsByJudge.getOrDefault(judge, List.of());
    }

    /** The delay before the replica asks for votes, while it lasts. */
    Optional<Actor.Timer> electionDelay(NodeId replica) {
        return Optional.ofNullable(scheduledElections.get(replica))
                .map(it -> new Actor.Timer(it.timeMicros(), it.delayMillis() * 1_000));
    }

    /** The votes that the replica was given, as the story counts them; empty if it is no candidate. */
    Optional<Integer> votes(NodeId replica) {
        return Optional.ofNullable(votes.get(replica));
    }

    /** Whether the node is a candidate, or was promoted a short while ago. */
    boolean isElecting(NodeId node) {
        return votes.containsKey(node) || promotion(node).isPresent();
    }

    Optional<NodeId> votedFor(NodeId master) {
        return Optional.ofNullable(votedFor.get(master));
    }

    /** The node's promotion within the last {@link #PROMOTED_MICROS}. */
    Optional<Promoted> promotion(NodeId node) {
        return Optional.ofNullable(promotions.get(node)).filter(it -> nowMicros - it.timeMicros() < PROMOTED_MICROS);
    }

    /** The sync that a replica has just finished. */
    Optional<TraceEvent.Synchronised> sync(NodeId replica) {
        return Optional.ofNullable(syncs.get(replica));
    }
}
