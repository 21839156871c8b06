package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/**
 * Derives events by comparing two snapshots of remote servers: which servers stopped answering, are suspected or failed, and which replicas were promoted. Labs
 * report such events directly, and more exactly.
 */
public final class ChangeDetector {
    private final DeploymentSnapshot before;
    private final DeploymentSnapshot now;
    private final List<TraceEvent> events = new ArrayList<>();

    private ChangeDetector(DeploymentSnapshot before, DeploymentSnapshot now) {
        this.before = before;
        this.now = now;
    }

    /** Returns the events between two snapshots, dated at the later one. If the earlier one is empty, only refused writes are reported. */
    public static List<TraceEvent> between(DeploymentSnapshot before, DeploymentSnapshot now) {
        return between(before, now, Map.of());
    }

    /** @param sinceMicros when each node stopped or resumed answering, if the poller knows that more exactly than the snapshots */
    public static List<TraceEvent> between(
            DeploymentSnapshot before, DeploymentSnapshot now, Map<NodeId, Long> sinceMicros) {
        ChangeDetector detector = new ChangeDetector(before, now);
        if (!before.topology().nodes().isEmpty()) {
            detector.addAnswerEvents(sinceMicros);
            now.sentinels().all().forEach(detector::addAnswerEvent);
            now.views().forEach(detector::addFailureFlagEvents);
            detector.addClusterStateEvents();
            detector.addRoleEvents();
        }
        detector.addRefusalEvents(sinceMicros);
        return detector.events;
    }

    /** Returns only the events that lab nodes do not report themselves: refused writes, and role changes outside a cluster. */
    public static List<TraceEvent> inLab(DeploymentSnapshot before, DeploymentSnapshot now) {
        ChangeDetector detector = new ChangeDetector(before, now);
        if (!now.topology().has(Capability.BUS)) {
            detector.addRoleEvents();
        }
        detector.addRefusalEvents(Map.of());
        return detector.events;
    }

    /** Whether a promotion only gives a server its own role back, after a mistyped REPLICAOF. The server that it followed was no master meanwhile. */
    public static boolean isOwnRoleAgain(TraceEvent event, Timeline past) {
        return event instanceof TraceEvent.Promoted promoted
                && past.snapshots(Long.MIN_VALUE, Long.MAX_VALUE).reversed().stream()
                        .filter(poll -> !poll.topology().has(Capability.BUS))
                        .filter(poll -> answersAsMaster(poll, promoted.node())
                                || answersAsMaster(poll, promoted.formerMaster()))
                        .findFirst()
                        .filter(poll -> !answersAsMaster(poll, promoted.formerMaster()))
                        .isPresent();
    }

    private static boolean answersAsMaster(DeploymentSnapshot poll, NodeId node) {
        return poll.answers(node)
                && poll.topology().node(node).filter(ClusterNode::isMaster).isPresent();
    }

    private void addRefusalEvents(Map<NodeId, Long> sinceMicros) {
        Map<NodeId, WriteObstacle> ended = before.refusals();
        now.refusals().forEach((master, reason) -> {
            WriteObstacle earlierReason = ended.remove(master);
            if (earlierReason != reason) {
                events.add(new TraceEvent.Refusing(now.timeMicros(), master, Optional.of(reason)));
            }
        });
        for (NodeId master : ended.keySet()) {
            // a master that hangs has refused nothing since it fell silent
            boolean fellSilent = before.answers(master) && !now.answers(master);
            long end = fellSilent
                    ? Math.min(now.timeMicros(), sinceMicros.getOrDefault(master, Long.MAX_VALUE))
                    : now.timeMicros();
            events.add(new TraceEvent.Refusing(end, master, Optional.empty()));
        }
    }

    private void addAnswerEvents(Map<NodeId, Long> sinceMicros) {
        now.restartedSince(before).stream()
                .filter(before::answers)
                .forEach(master -> events.add(new TraceEvent.Restarted(now.timeMicros(), master)));
        for (NodeStatus status : now.nodes().values()) {
            NodeStatus earlier = before.nodes().get(status.id());
            if (earlier != null && answers(before, status.id()) != answers(now, status.id())) {
                long since = Math.min(now.timeMicros(), sinceMicros.getOrDefault(status.id(), Long.MAX_VALUE));
                events.add(new TraceEvent.Answering(since, status.id(), status.reachable()));
            }
        }
        // otherwise the story would say that it was removed
        AddressId.renames(before.topology(), now.topology()).forEach((former, same) -> {
            if (now.answers(same) && !before.answers(former)) {
                events.add(new TraceEvent.Answering(now.timeMicros(), former, true));
            }
        });
    }

    /** Dates a silence back to the last sign of life, because the question to a hanging Sentinel takes seconds to fail. */
    private void addAnswerEvent(SentinelReports.SentinelReport sentinel) {
        before.sentinels()
                .byKey(sentinel.key())
                .filter(earlier -> earlier.answers() != sentinel.answers())
                .ifPresent(earlier -> {
                    long since = sentinel.answers()
                            ? sentinel.asOfMicros()
                            : now.sentinels().stoppedMicros(sentinel, now.timeMicros());
                    events.add(new TraceEvent.Answering(
                            Math.min(since, now.timeMicros()), sentinel.key(), sentinel.answers()));
                });
    }

    private void addFailureFlagEvents(NodeId observer, ClusterTopology view) {
        ClusterTopology earlier = before.views().get(observer);
        if (earlier == null || earlier.equals(view)) {
            return;
        }
        Map<NodeId, ClusterNode> known = earlier.byId();
        // only masters with slots vote, and one that was replaced has none any more
        int needed = (int) now.topology().masters().stream()
                                .filter(master -> !master.slots().isEmpty())
                                .count()
                        / 2
                + 1;
        for (ClusterNode node : view.nodes()) {
            Optional<ClusterNode> last = Optional.ofNullable(known.get(node.id()));
            boolean wasSuspected = last.filter(one -> one.has(NodeFlag.PFAIL)).isPresent();
            boolean hadFailed = last.filter(one -> one.has(NodeFlag.FAIL)).isPresent();
            boolean hasFailed = node.has(NodeFlag.FAIL);
            // an observer that restarts forgets its flags, so their end proves no answer of a node that is still silent
            boolean isForgotten = !hasFailed
                    && !node.has(NodeFlag.PFAIL)
                    && now.nodes().containsKey(node.id())
                    && !now.answers(node.id());
            if (isForgotten && !(hadFailed && hasKeptRunning(observer))) {
                continue;
            }
            if (last.isPresent() && hasFailed != hadFailed) {
                events.add(new TraceEvent.Failed(
                        now.timeMicros(), node.id(), observer, hasFailed, hasFailed ? needed : 0, needed));
            } else if (last.isPresent() && !hasFailed && node.has(NodeFlag.PFAIL) != wasSuspected) {
                events.add(new TraceEvent.Suspected(now.timeMicros(), node.id(), observer, !wasSuspected));
            }
        }
    }

    /** Whether the same process has answered both polls. It clears a FAIL flag only after an answer, which it may get before this program does. */
    private boolean hasKeptRunning(NodeId node) {
        NodeStatus earlier = before.nodes().get(node);
        NodeStatus status = now.nodes().get(node);
        return earlier != null
                && status != null
                && earlier.reachable()
                && status.reachable()
                && !status.hasRestartedSince(earlier);
    }

    private void addClusterStateEvents() {
        for (NodeStatus status : now.nodes().values()) {
            boolean refuses = refuses(now, status.id());
            if (status.reachable() && refuses != refuses(before, status.id())) {
                events.add(new TraceEvent.ClusterStateChanged(now.timeMicros(), status.id(), !refuses));
            }
        }
    }

    /** Infers {@code cluster_state:fail} for a master that answers but whose slots are not served. */
    private static boolean refuses(DeploymentSnapshot snapshot, NodeId master) {
        NodeStatus status = snapshot.nodes().get(master);
        return status != null
                && status.reachable()
                && snapshot.topology()
                        .node(master)
                        .filter(one -> !one.has(NodeFlag.PFAIL) && !one.has(NodeFlag.FAIL))
                        .filter(one -> !one.slots().isEmpty())
                        .filter(one -> one.slots()
                                .and(snapshot.health().coveredSlots())
                                .isEmpty())
                        .isPresent();
    }

    /** Reports promotions and new replicas. Sentinels list a dead master as a replica at once, but the event waits until it answers again. */
    private void addRoleEvents() {
        Map<NodeId, ClusterNode> known = before.topology().byId();
        // report new replicas after the promotions, even if one poll shows both
        List<TraceEvent> followers = new ArrayList<>();
        for (ClusterNode node : now.topology().nodes()) {
            ClusterNode earlier = known.get(node.id());
            if (earlier == null) {
                continue;
            }
            if (earlier.masterId().isPresent() && now.topology().isServing(node)) {
                if (isReturningOldMaster(earlier.masterId().get(), node.id())) {
                    continue;
                }
                events.add(new TraceEvent.Promoted(
                        now.timeMicros(), node.id(), formerMaster(earlier), node.configEpoch()));
            } else if (answers(now, node.id()) && !isOnlyNamed(node)) {
                masterOf(now, node)
                        .filter(master -> !answers(before, node.id())
                                || !masterOf(before, earlier).equals(Optional.of(master)))
                        .ifPresent(master ->
                                followers.add(new TraceEvent.BecameReplica(now.timeMicros(), node.id(), master)));
            }
        }
        events.addAll(followers);
    }

    /** The master whose place a replica takes. In a chain outside a cluster, that is the one at the top. */
    private NodeId formerMaster(ClusterNode replica) {
        ClusterTopology then = before.topology();
        return then.mastersAbove(replica.id())
                .filter(above -> !then.has(Capability.BUS)
                        && then.node(above).filter(ClusterNode::isMaster).isPresent())
                .findFirst()
                .or(replica::masterId)
                .orElseThrow();
    }

    /** Whether a server outside a cluster has never answered. Its role is then only what the Sentinels plan for it. */
    private boolean isOnlyNamed(ClusterNode node) {
        return !now.topology().has(Capability.BUS) && now.nodes().containsKey(node.id()) && !now.answers(node.id());
    }

    /** Returns a node's master, falling back to its own view. A master without slots knows first that it has become a replica; peers learn it from its next ping. */
    private static Optional<NodeId> masterOf(DeploymentSnapshot snapshot, ClusterNode node) {
        return node.masterId()
                .or(() -> Optional.ofNullable(snapshot.views().get(node.id()))
                        .filter(own -> own.has(Capability.BUS) && node.slots().isEmpty())
                        .flatMap(own -> own.node(node.id()))
                        .flatMap(ClusterNode::masterId));
    }

    /** Whether an old master has returned while its successor is still a master, or the one that Sentinels name. That is no promotion: Sentinels will demote it. */
    private boolean isReturningOldMaster(NodeId successor, NodeId node) {
        return !answers(before, node)
                && now.topology()
                        .node(successor)
                        .filter(known ->
                                answers(now, successor) && now.topology().isServing(known) || isNamedByASentinel(known))
                        .isPresent();
    }

    /** One is enough: a Sentinel that has started with the old master still names that one. */
    private boolean isNamedByASentinel(ClusterNode master) {
        return now.sentinels().all().stream()
                .filter(SentinelReports.SentinelReport::answers)
                .flatMap(sentinel -> sentinel.masters().stream())
                .anyMatch(named -> AddressId.of(named.instance().address()).equals(master.id()));
    }

    /** Whether a node counts as answering. A node that was not polled yet, right after connecting, counts unless others suspect it. */
    private static boolean answers(DeploymentSnapshot snapshot, NodeId node) {
        NodeStatus status = snapshot.nodes().get(node);
        boolean isNew = status != null
                && status.asOfMicros() == 0
                && snapshot.topology()
                        .node(node)
                        .filter(one -> one.has(NodeFlag.PFAIL) || one.has(NodeFlag.FAIL))
                        .isEmpty();
        return status == null || status.reachable() || isNew || snapshot.refusesLogin(node);
    }
}
