package org.clusterarium.model.trace;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;

/** Detects split brain: a master and its former replica are both masters. */
public final class SplitBrain {
    /** An event can be earlier than the poll that shows it. */
    private static final long POLL_MICROS = 3_000_000;

    private static final long HANDOVER_MICROS = 1_000_000;

    /** A chosen margin. The answers of one poll come at different moments, so it can show two masters that never existed together. */
    private static final long ROUND_MICROS = 100_000;

    private SplitBrain() {}

    /** The latest promotion after which both masters still take writes, and no cluster or Sentinel will end that. */
    public static Optional<TraceEvent.Promoted> unwatched(DeploymentSnapshot shown, Timeline timeline) {
        return unwatchedPromotions(shown, timeline).reduce((earlier, later) -> later);
    }

    private static Stream<TraceEvent.Promoted> unwatchedPromotions(DeploymentSnapshot shown, Timeline timeline) {
        if (!isUnwatched(shown)) {
            return Stream.empty();
        }
        return timeline.events(Long.MIN_VALUE, shown.timeMicros() + 1).stream()
                .filter(TraceEvent.Promoted.class::isInstance)
                .map(TraceEvent.Promoted.class::cast)
                .filter(promoted -> bothWrite(promoted.formerMaster(), promoted.node(), shown));
    }

    /** A split-brain story step, if both nodes are masters after the event. */
    static Optional<StoryStepBuilder> between(NodeId former, NodeId successor, TraceEvent event, Timeline timeline) {
        if (event instanceof TraceEvent.Promoted
                && timeline.snapshotAt(event.timeMicros()).process(former) == ProcessState.KILLED) {
            // it may boot before the last of these polls, and then has a step of its own
            return Optional.empty();
        }
        List<DeploymentSnapshot> polls =
                timeline.snapshots(event.timeMicros(), event.timeMicros() + POLL_MICROS).stream()
                        .filter(then -> event instanceof TraceEvent.Promoted || then.answers(former))
                        .toList();
        if (event instanceof TraceEvent.Promoted
                && polls.stream()
                        .filter(poll -> poll.timeMicros() - event.timeMicros()
                                <= (poll.sentinels().isEmpty() ? ROUND_MICROS : HANDOVER_MICROS))
                        .anyMatch(poll -> hasHandedOver(former, poll))) {
            return Optional.empty();
        }
        if (event instanceof TraceEvent.Promoted
                && polls.stream().anyMatch(poll -> !poll.sentinels().isEmpty() && poll.isPaused(former))) {
            return Optional.empty();
        }
        // With a cluster or Sentinels, require two polls in a row. The first ones may have begun before the event.
        // In a planned failover, one poll can find the new master before the old one has stepped down.
        boolean isSplit = !polls.isEmpty()
                && (bothWrite(former, successor, polls.getFirst())
                        || IntStream.range(1, polls.size())
                                .anyMatch(i -> areRivals(former, successor, polls.get(i - 1))
                                        && areRivals(former, successor, polls.get(i))));
        return isSplit
                ? Optional.of(new StoryStepBuilder(StoryKind.SPLIT_BRAIN, event)
                        .subject(former)
                        .actor(successor))
                : Optional.empty();
    }

    /**
     * The server that a Sentinel finds working again, and the master that it should follow; empty for other events. Sentinels also replace a master that only
     * refused writes. No other event shows that it takes them again.
     */
    static Optional<List<NodeId>> afterRecovery(TraceEvent.SentinelPublished event, Timeline timeline) {
        return ParsedSentinelEvent.of(event.event(), event.text())
                .subject()
                .filter(any -> event.event().equals("-sdown"))
                .map(AddressId::of)
                .flatMap(server -> masterBySentinels(server, timeline.snapshotAt(event.timeMicros()))
                        .map(master -> List.of(server, master)));
    }

    /** The other master that a returning server meets: the one that Sentinels name or, without them, the other side of an earlier promotion. */
    static Optional<NodeId> rivalOf(NodeId server, long backMicros, Timeline timeline) {
        return masterBySentinels(server, timeline.snapshotAt(backMicros))
                .or(() -> timeline.snapshots(backMicros, backMicros + POLL_MICROS).stream()
                        .filter(poll -> poll.answers(server))
                        .findFirst()
                        .flatMap(poll -> unwatched(poll, timeline))
                        .filter(promoted -> server.equals(promoted.node()) || server.equals(promoted.formerMaster()))
                        .map(promoted -> server.equals(promoted.node()) ? promoted.formerMaster() : promoted.node()));
    }

    /** The master under which a Sentinel that answers lists the server as a replica. */
    private static Optional<NodeId> masterBySentinels(NodeId server, DeploymentSnapshot snapshot) {
        return snapshot.sentinels().all().stream()
                .filter(SentinelReports.SentinelReport::answers)
                .flatMap(sentinel -> sentinel.masters().stream())
                .filter(master -> master.replicas().stream()
                        .anyMatch(replica ->
                                AddressId.of(replica.instance().address()).equals(server)))
                .findFirst()
                .map(master -> AddressId.of(master.instance().address()));
    }

    /** Whether neither a cluster nor Sentinels exist, so that only an operator can end a split brain. */
    public static boolean isUnwatched(DeploymentSnapshot snapshot) {
        return !snapshot.topology().has(Capability.SHARDS)
                && snapshot.sentinels().isEmpty();
    }

    /** Sentinels wait eight seconds before they demote an old master. A planned failover does it at once, and pauses its writes meanwhile, which INFO may not tell. */
    private static boolean hasHandedOver(NodeId former, DeploymentSnapshot poll) {
        return (!poll.sentinels().isEmpty() || isUnwatched(poll))
                && poll.answers(former)
                && poll.topology().node(former).filter(ClusterNode::isReplica).isPresent();
    }

    private static boolean areRivals(NodeId former, NodeId successor, DeploymentSnapshot snapshot) {
        if (!snapshot.topology().has(Capability.SLOTS)) {
            return areMasters(former, successor, snapshot);
        }
        ClusterTopology old = snapshot.views().getOrDefault(former, ClusterTopology.EMPTY);
        SlotSet taken =
                snapshot.views().getOrDefault(successor, ClusterTopology.EMPTY).slotsOf(successor);
        return snapshot.answers(former)
                && !snapshot.isRejoining(former)
                && !old.slotsOf(former).and(taken).isEmpty();
    }

    private static boolean bothWrite(NodeId one, NodeId other, DeploymentSnapshot snapshot) {
        return isUnwatched(snapshot) && areMasters(one, other, snapshot);
    }

    private static boolean areMasters(NodeId one, NodeId other, DeploymentSnapshot snapshot) {
        return snapshot.topology().masters().stream()
                .map(ClusterNode::id)
                .filter(snapshot::acceptsWrites)
                .toList()
                .containsAll(List.of(one, other));
    }
}
