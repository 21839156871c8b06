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
 * Which nodes a poller asks in a round, and how much. Every node prints a line about every other, so that asking all for their views costs the square of
 * their number. Up to {@link PollRhythm#NODES_AT_FULL_PACE} nodes tell all they know in every round. Of a crowd only a few witnesses do, who know who
 * died and who was promoted; the others show every few seconds that they live, and tell their views in turns. Pure: time is an argument. Not
 * thread-safe.
 */
final class PollTurns {
    /** Nodes that tell their views in every round; several, in case one is cut off. */
    static final int WITNESSES = 3;
    /** Lines of CLUSTER NODES that a crowd prints for us, as many as the largest cluster at full pace. */
    static final int LINES_PER_SECOND = PollRhythm.NODES_AT_FULL_PACE * PollRhythm.NODES_AT_FULL_PACE;

    static final int SIGNS_PER_SECOND = 150;

    private static final double MICROS_PER_SECOND = 1_000_000;

    private final Map<NodeAddress, Long> viewed = new HashMap<>();
    private final Map<NodeAddress, Long> asked = new HashMap<>();
    private long lastMicros;
    private double views;
    private double signs;

    /** What a node is asked. */
    enum Question {
        /** Its view of all nodes, and its figures. */
        VIEW,
        /** Its figures only. */
        SIGN
    }

    /**
     * The questions of the round that begins now.
     *
     * @param known the nodes that answered when they were asked last; all others are asked for everything
     */
    Map<NodeAddress, Question> next(Collection<NodeAddress> targets, Set<NodeAddress> known, long nowMicros) {
        Map<NodeAddress, Question> questions = new LinkedHashMap<>();
        viewed.keySet().retainAll(known);
        asked.keySet().retainAll(known);
        boolean isCrowd = targets.size() > PollRhythm.NODES_AT_FULL_PACE;
        targets.stream()
                .filter(target -> !isCrowd || !known.contains(target))
                .forEach(target -> questions.put(target, Question.VIEW));
        if (isCrowd) {
            List<NodeAddress> crowd = targets.stream().filter(known::contains).toList();
            earn(nowMicros, targets.size());
            crowd.stream()
                    .sorted(Comparator.comparing(NodeAddress::hostAndPort))
                    .limit(WITNESSES)
                    .forEach(witness -> questions.put(witness, Question.VIEW));
            views = Math.max(0, views - WITNESSES);
            views -= take(crowd, viewed, (int) views, Question.VIEW, questions);
            signs -= take(crowd, asked, (int) signs, Question.SIGN, questions);
        }
        questions.forEach((node, question) -> {
            asked.put(node, nowMicros);
            if (question == Question.VIEW) {
                viewed.put(node, nowMicros);
            }
        });
        return questions;
    }

    /** What was not spent within a second is lost: after a pause no node is asked more than usual. */
    private void earn(long nowMicros, int nodes) {
        double seconds = Math.clamp((nowMicros - lastMicros) / MICROS_PER_SECOND, 0, 1);
        lastMicros = nowMicros;
        double viewsPerSecond = Math.max(WITNESSES + 1, LINES_PER_SECOND / (double) nodes);
        views = Math.min(viewsPerSecond, views + seconds * viewsPerSecond);
        signs = Math.min(SIGNS_PER_SECOND, signs + seconds * SIGNS_PER_SECOND);
    }

    /** Those whose turn was the longest ago. */
    private static int take(
            List<NodeAddress> crowd,
            Map<NodeAddress, Long> turns,
            int most,
            Question question,
            Map<NodeAddress, Question> questions) {
        List<NodeAddress> taken = crowd.stream()
                .filter(node -> !questions.containsKey(node))
                .sorted(Comparator.comparingLong(node -> turns.getOrDefault(node, 0L)))
                .limit(most)
                .toList();
        taken.forEach(node -> questions.put(node, question));
        return taken.size();
    }
}
