package org.clusterarium.model.observe;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** Gives stretches to what earlier releases have stored, which no ledger has watched. Snapshots must come in the order of time. */
public final class Hindsight {
    /** The ledger proves two masters, or none, only by a sequence of answers. */
    private static final int ROUNDS = 3;

    private final Testimony testimony = new Testimony();

    /** Judges the snapshots of a recording, which was made either from polls or from logs. */
    public static List<DeploymentSnapshot> ofRecording(List<DeploymentSnapshot> snapshots) {
        return snapshots.stream().flatMap(one -> one.nodes().values().stream()).anyMatch(NodeStatus::hasFigures)
                ? snapshots.stream().map(new Testimony()::judge).toList()
                : ofLogs(snapshots);
    }

    /** Judges the states that logs describe. Each began at its moment, and lasted until the next. */
    private static List<DeploymentSnapshot> ofLogs(List<DeploymentSnapshot> states) {
        Hindsight hindsight = new Hindsight();
        return states.stream()
                .map(state -> state.withStretches(hindsight
                        .judge(asAnswers(state), hasHang(state) ? state.timeMicros() : 0)
                        .stretches()))
                .toList();
    }

    /** Judges the next state of a history, which stores a poll only if it differs from the one before. A state that has stretches stays as it is. */
    public DeploymentSnapshot judgeState(DeploymentSnapshot state) {
        return state.stretches().isEmpty()
                ? judge(state, Tolerances.answerMicros(state.nodes().size()))
                : state;
    }

    /** @param unseenMicros how long before its own time the state may have begun */
    private DeploymentSnapshot judge(DeploymentSnapshot state, long unseenMicros) {
        testimony.holdUntil(state.timeMicros() - unseenMicros - 1);
        DeploymentSnapshot judged = state;
        for (int round = 0; round < ROUNDS; round++) {
            Question question = Question.at(Span.at(state.timeMicros() + round));
            judged = testimony.judge(
                    state, state.nodes().keySet().stream().collect(Collectors.toMap(id -> id, _ -> question)));
        }
        return judged;
    }

    /** What the servers would have answered. Nobody has asked them, so each one that the logs do not miss counts as answering in the state itself. */
    private static DeploymentSnapshot asAnswers(DeploymentSnapshot state) {
        Map<NodeId, NodeStatus> answers = new LinkedHashMap<>(state.nodes());
        for (ClusterNode node : state.topology().nodes()) {
            answers.computeIfPresent(node.id(), (_, status) -> answer(node, status, state));
        }
        return state.withNodes(answers);
    }

    /** A master that hangs logs nothing, so the others miss it only some time after it has stopped. */
    private static boolean hasHang(DeploymentSnapshot state) {
        return state.topology().masters().stream().anyMatch(master -> isMissed(master) && state.answers(master.id()));
    }

    private static boolean isMissed(ClusterNode node) {
        return node.has(NodeFlag.PFAIL) || node.has(NodeFlag.FAIL);
    }

    private static NodeStatus answer(ClusterNode node, NodeStatus status, DeploymentSnapshot state) {
        if (!status.reachable()) {
            return status.silent(ProcessState.KILLED);
        }

        // the master of such a replica is in no log, so nothing is known about its keys
        if (isMissed(node) || node.isReplica() && node.masterId().isEmpty()) {
            return status.silent(ProcessState.UNKNOWN);
        }
        return node.slots().minus(state.health().coveredSlots()).isEmpty()
                ? status
                : status.with(WriteObstacle.CLUSTER_DOWN);
    }
}
