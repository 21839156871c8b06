package org.clusterarium.model.incident;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;

/**
 * The result of one poll, with tests for which servers have failed.
 *
 * @param timeMicros of the newest answer; of the poll if no server answers
 */
record PollResult(DeploymentSnapshot snapshot, long timeMicros) {
    /** Servers are asked once a second, so a server stops half a second after its last answer on average. */
    private static final long HALF_A_POLL_MICROS = 500_000;
    /** A server that is so far behind the others may hang, although its connection has not timed out yet. */
    private static final long HANGING_MICROS = 2_500_000;
    /** Extra timeout per node, because the servers of a large cluster are polled in turns. */
    private static final long TURN_MICROS = 10_000;

    private static final int ASKED_TOGETHER = 60;

    static PollResult of(DeploymentSnapshot snapshot) {
        return new PollResult(
                snapshot,
                snapshot.nodes().values().stream()
                        .filter(NodeStatus::reachable)
                        .mapToLong(NodeStatus::asOfMicros)
                        .max()
                        .orElse(snapshot.timeMicros()));
    }

    ClusterTopology topology() {
        return snapshot.topology();
    }

    /** Whether no server answers. The fault may then be in the network between this program and the servers. */
    boolean hasNoAnswer() {
        return snapshot.nodes().values().stream().noneMatch(NodeStatus::reachable);
    }

    /**
     * Returns this poll as the next one must see it. While no server answers, Sentinels can replace a master and list it as a replica.
     * The result then has the roles and reports of the last poll with answers, so that the comparison finds a failed master.
     */
    PollResult withRolesOf(PollResult lastAnswered) {
        boolean hasDemotion = lastAnswered.topology().masters().stream()
                .anyMatch(master -> topology()
                        .node(master.id())
                        .filter(ClusterNode::isReplica)
                        .isPresent());
        return hasDemotion
                ? new PollResult(
                        snapshot.with(lastAnswered.topology()).with(lastAnswered.snapshot.sentinels()), timeMicros)
                : this;
    }

    /** When the latest answer of each answering server arrived. */
    Map<NodeId, Long> serverAnswerMicros() {
        return snapshot.nodes().values().stream()
                .filter(NodeStatus::reachable)
                .collect(Collectors.toMap(NodeStatus::id, NodeStatus::asOfMicros));
    }

    /** When the latest report of each answering Sentinel arrived. */
    Map<NodeId, Long> sentinelAnswerMicros() {
        return snapshot.sentinels().all().stream()
                .filter(SentinelReports.SentinelReport::answers)
                .collect(Collectors.toMap(
                        SentinelReports.SentinelReport::key, SentinelReports.SentinelReport::asOfMicros, Math::min));
    }

    /** Whether a server or Sentinel answers that did not at an earlier poll. */
    boolean hasReturnSince(PollResult before) {
        return !before.serverAnswerMicros()
                        .keySet()
                        .containsAll(serverAnswerMicros().keySet())
                || !before.sentinelAnswerMicros()
                        .keySet()
                        .containsAll(sentinelAnswerMicros().keySet());
    }

    /** Whether the cluster (PFAIL or FAIL) or a majority of the Sentinels considers the node down. */
    boolean isReportedDown(ClusterNode node) {
        SentinelReports sentinels = snapshot.sentinels();
        return node.has(NodeFlag.PFAIL)
                || node.has(NodeFlag.FAIL)
                || 2 * sentinels.reportingDown(node.address()).size()
                        > sentinels.answering().size();
    }

    /** Whether Sentinels still name this master to clients. They do so for up to a second after its successor has taken the role. */
    boolean isStillAnnounced(NodeId master) {
        return topology()
                .node(master)
                .filter(node -> snapshot.sentinels().stillSendClientsTo(node.address()))
                .isPresent();
    }

    /** Whether the node has stopped answering this program. One that refuses the login still answers. */
    boolean isSilent(ClusterNode node) {
        if (snapshot.refusesLogin(node.id())) {
            return false;
        }
        NodeStatus status = snapshot.nodes().get(node.id());
        int nodes = snapshot.nodes().size();
        long timeout = (isReportedDown(node) ? HALF_A_POLL_MICROS : HANGING_MICROS)
                + (nodes > ASKED_TOGETHER ? nodes * TURN_MICROS : 0);
        return status == null || !status.reachable() || timeMicros - status.asOfMicros() > timeout;
    }

    /** Whether the ledger says that clients are refused because this master is lost. */
    boolean isLostToClients(NodeId master) {
        Service lost = new Service.Refused(Cause.LOST, Optional.of(master));
        return snapshot.stretches().stream().map(Stretch::service).anyMatch(lost::equals);
    }

    /** Whether the node does not answer, or its peers report it as down. */
    boolean isLost(ClusterNode node) {
        return isSilent(node) || isReportedDown(node);
    }

    /** When a silent node stopped, as far as polls can tell. */
    long stoppedMicros(NodeId node) {
        NodeStatus status = snapshot.nodes().get(node);
        return status == null || status.asOfMicros() == 0 ? timeMicros : estimatedStopMicros(status.asOfMicros());
    }

    /** The likeliest moment of a change that the next answer of this server shows. It must have answered this poll. */
    long nextChangeMicros(NodeId node) {
        return Objects.requireNonNull(snapshot.nodes().get(node)).asOfMicros() + HALF_A_POLL_MICROS;
    }

    /** Estimates when a failure began, given the time of the last successful reply. */
    long estimatedStopMicros(long lastAnswerMicros) {
        return Math.min(lastAnswerMicros + HALF_A_POLL_MICROS, timeMicros);
    }

    /** Whether a master has gained or lost slots, by a reshard or a failover. */
    boolean hasOtherSlotsThan(PollResult before) {
        Map<NodeId, ClusterNode> earlier = before.topology().byId();
        return topology().masters().stream()
                .anyMatch(master -> Optional.ofNullable(earlier.get(master.id()))
                        .filter(was -> !was.slots().equals(master.slots()))
                        .isPresent());
    }

    /** Whether a replica has become a master. */
    boolean hasPromotionSince(PollResult before) {
        return topology().masters().stream()
                .anyMatch(master -> before.topology()
                        .node(master.id())
                        .filter(ClusterNode::isReplica)
                        .isPresent());
    }

    /** Whether all these slots have a master that is not lost. */
    boolean serves(SlotSet slots) {
        SlotSet left = slots;
        for (ClusterNode master : topology().masters()) {
            left = isLost(master) ? left : left.minus(master.slots());
        }
        return left.isEmpty();
    }

    /** The replicas of a master that are not lost. */
    Stream<ClusterNode> replicasOf(NodeId master) {
        return topology().replicasOf(master).stream().filter(replica -> !isLost(replica));
    }

    boolean hasLinkedReplica(NodeId master) {
        return replicasOf(master)
                .map(replica -> snapshot.nodes().get(replica.id()))
                .anyMatch(status -> status != null && status.masterLinkUp());
    }
}
