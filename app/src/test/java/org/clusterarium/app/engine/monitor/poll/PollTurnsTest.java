package org.clusterarium.app.engine.monitor.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.app.engine.monitor.poll.PollTurns.Question;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class PollTurnsTest {
    private static final long SECOND = 1_000_000;
    private static final int CROWD = 300;

    private final PollTurns turns = new PollTurns();

    @Test
    void aSmallClusterIsPolledCompletelyInEveryRound() {
        List<NodeAddress> nodes = nodes(PollRhythm.NODES_AT_FULL_PACE);
        for (int round = 1; round < 5; round++) {
            assertThat(turns.next(nodes, Set.copyOf(nodes), round * SECOND / 4))
                    .containsOnlyKeys(nodes)
                    .doesNotContainValue(Question.SIGN);
        }
    }

    @Test
    void aCrowdShowsEveryFewSecondsWhoLivesForFewCommandsAndLines() {
        List<NodeAddress> nodes = nodes(CROWD);
        assertThat(turns.next(nodes, Set.of(), SECOND))
                .as("at first sight")
                .containsOnlyKeys(nodes)
                .doesNotContainValue(Question.SIGN);
        Map<NodeAddress, Long> answered = new HashMap<>();
        Map<NodeAddress, Long> viewed = new HashMap<>();
        nodes.forEach(node -> answered.put(node, SECOND));
        nodes.forEach(node -> viewed.put(node, SECOND));
        Set<NodeAddress> witnesses = new HashSet<>(nodes);
        for (long now = 2 * SECOND; now < 120 * SECOND; now += SECOND) {
            Map<NodeAddress, Question> questions = turns.next(nodes, Set.copyOf(nodes), now);
            List<NodeAddress> views = new ArrayList<>();
            questions.forEach((node, question) -> {
                if (question == Question.VIEW) {
                    views.add(node);
                }
            });
            witnesses.retainAll(views);
            assertThat(views.size() * CROWD).as("lines").isLessThanOrEqualTo(PollTurns.LINES_PER_SECOND);
            assertThat(questions).hasSizeLessThanOrEqualTo(PollTurns.LIVENESS_CHECKS_PER_SECOND + views.size());
            for (NodeAddress node : questions.keySet()) {
                assertThat(now - answered.put(node, now)).as("age of a death").isLessThanOrEqualTo(2 * SECOND);
            }
            for (NodeAddress node : views) {
                assertThat(now - viewed.put(node, now)).as("age of a view").isLessThanOrEqualTo(35 * SECOND);
            }
        }
        assertThat(witnesses).hasSize(PollTurns.WITNESSES);
        assertThat(answered.values()).allMatch(last -> last >= 117 * SECOND);
        assertThat(viewed.values()).allMatch(last -> last >= 84 * SECOND);
    }

    @Test
    void aSilentNodeIsAskedInEveryRoundAndAWitnessIsReplaced() {
        List<NodeAddress> nodes = nodes(CROWD);
        Set<NodeAddress> alive = new HashSet<>(nodes);
        List<NodeAddress> before = witnesses(alive, nodes);
        alive.remove(before.get(0));
        for (int round = 0; round < 5; round++) {
            assertThat(turns.next(nodes, alive, (10 + round) * SECOND)).containsEntry(before.get(0), Question.VIEW);
        }
        assertThat(witnesses(alive, nodes)).hasSize(PollTurns.WITNESSES).doesNotContain(before.get(0));
    }

    @Test
    void aQuickSeriesOfRoundsAsksNoMoreThanACalmOne() {
        List<NodeAddress> nodes = nodes(CROWD);
        turns.next(nodes, Set.copyOf(nodes), 100 * SECOND);
        int commands = 0;
        for (int round = 1; round <= 10; round++) {
            commands += turns.next(nodes, Set.copyOf(nodes), 100 * SECOND + round * SECOND / 10)
                    .size();
        }
        assertThat(commands).isLessThanOrEqualTo(PollTurns.LIVENESS_CHECKS_PER_SECOND + 12 + 10 * PollTurns.WITNESSES);
    }

    /** Who tells everything in two rounds that follow each other at once. */
    private List<NodeAddress> witnesses(Set<NodeAddress> alive, List<NodeAddress> nodes) {
        turns.next(nodes, alive, 50 * SECOND);
        return turns.next(nodes, alive, 50 * SECOND).entrySet().stream()
                .filter(entry -> entry.getValue() == Question.VIEW && alive.contains(entry.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<NodeAddress> nodes(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new NodeAddress("10.0.0." + number % 10, 7_000 + number, 0))
                .toList();
    }
}
