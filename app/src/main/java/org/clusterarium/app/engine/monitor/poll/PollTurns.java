package org.clusterarium.app.engine.monitor.poll;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Chooses which nodes a poller asks in a round, and for what. CLUSTER NODES prints a line for every node, so asking all nodes has quadratic cost. Up to
 * {@link PollRhythm#NODES_AT_FULL_PACE} nodes are all asked for their views in every round. In larger clusters only a few witness nodes are, which is enough to see
 * failures and promotions. The others get a liveness check every few seconds, and report their views in turns. Time is passed in. Not thread-safe.
 */
final class PollTurns {
    /** Number of nodes that report their views in every round; several, in case one is cut off. */
    static final int WITNESSES = 3;
    /** Budget of CLUSTER NODES lines per second in a large cluster: as many as the largest cluster that is polled at full pace prints. */
    static final int LINES_PER_SECOND = PollRhythm.NODES_AT_FULL_PACE * PollRhythm.NODES_AT_FULL_PACE;

    static final int LIVENESS_CHECKS_PER_SECOND = 150;

    private static final double MICROS_PER_SECOND = 1_000_000;

    private final Map<NodeAddress, Long> lastViewMicros = new HashMap<>();
    private final Map<NodeAddress, Long> lastAskedMicros = new HashMap<>();
    private long lastRefillMicros;
    private double viewBudget;
    private double livenessBudget;

    /** What a node is asked. */
    enum Question {
        /** The poll asks for the node's view of all nodes, and for its figures. */
        VIEW,
        /** The poll asks only for the node's figures. */
        SIGN
    }

    /**
     * Returns the questions for the round that begins now.
     *
     * @param known the nodes that answered their last poll; all others are asked for their views
     */
    Map<NodeAddress, Question> next(Collection<NodeAddress> targets, Set<NodeAddress> known, long nowMicros) {
        Map<NodeAddress, Question> questions = new LinkedHashMap<>();
        lastViewMicros.keySet().retainAll(known);
        lastAskedMicros.keySet().retainAll(known);
        boolean isLarge = targets.size() > PollRhythm.NODES_AT_FULL_PACE;
        targets.stream()
                .filter(target -> !isLarge || !known.contains(target))
                .forEach(target -> questions.put(target, Question.VIEW));
        if (isLarge) {
            List<NodeAddress> answeringNodes =
                    targets.stream().filter(known::contains).toList();
            refillBudgets(nowMicros, targets.size());
            answeringNodes.stream()
                    .sorted(Comparator.comparing(NodeAddress::hostAndPort))
                    .limit(WITNESSES)
                    .forEach(witness -> questions.put(witness, Question.VIEW));
            viewBudget = Math.max(0, viewBudget - WITNESSES);
            viewBudget -= take(answeringNodes, lastViewMicros, (int) viewBudget, Question.VIEW, questions);
            livenessBudget -= take(answeringNodes, lastAskedMicros, (int) livenessBudget, Question.SIGN, questions);
        }
        questions.forEach((node, question) -> {
            lastAskedMicros.put(node, nowMicros);
            if (question == Question.VIEW) {
                lastViewMicros.put(node, nowMicros);
            }
        });
        return questions;
    }

    /** Refills the budgets of views and liveness checks. They hold at most one second's worth, so that there is no burst after a pause. */
    private void refillBudgets(long nowMicros, int nodes) {
        double seconds = Math.clamp((nowMicros - lastRefillMicros) / MICROS_PER_SECOND, 0, 1);
        lastRefillMicros = nowMicros;
        double viewsPerSecond = Math.max(WITNESSES + 1, LINES_PER_SECOND / (double) nodes);
        viewBudget = Math.min(viewsPerSecond, viewBudget + seconds * viewsPerSecond);
        livenessBudget = Math.min(LIVENESS_CHECKS_PER_SECOND, livenessBudget + seconds * LIVENESS_CHECKS_PER_SECOND);
    }

    /** Assigns the question to the nodes that have waited longest for it, and returns their number. */
    private static int take(
            List<NodeAddress> answeringNodes,
            Map<NodeAddress, Long> turns,
            int maxNodes,
            Question question,
            Map<NodeAddress, Question> questions) {
        List<NodeAddress> taken = answeringNodes.stream()
                .filter(node -> !questions.containsKey(node))
                .sorted(Comparator.comparingLong(node -> turns.getOrDefault(node, 0L)))
                .limit(maxNodes)
                .toList();
        taken.forEach(node -> questions.put(node, question));
        return taken.size();
    }
}
