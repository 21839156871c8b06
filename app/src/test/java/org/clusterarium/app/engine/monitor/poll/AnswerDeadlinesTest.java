package org.clusterarium.app.engine.monitor.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class AnswerDeadlinesTest {
    private static final long MILLI = 1_000;
    private static final NodeAddress ONE = new NodeAddress("10.0.0.1", 6_379, 0);
    private static final NodeAddress OTHER = new NodeAddress("10.0.0.2", 6_379, 0);
    private static final Set<NodeAddress> BOTH = Set.of(ONE, OTHER);

    private final AnswerDeadlines deadlines = new AnswerDeadlines();

    private void answers(NodeAddress node, long askedMillis, long takesMillis) {
        deadlines.asked(node, askedMillis * MILLI);
        deadlines.ended(node, true, (askedMillis + takesMillis) * MILLI);
    }

    @Test
    void aNodeHangsASecondAfterItsQuestionIfAnotherAnswersMeanwhile() {
        answers(ONE, 0, 1);
        deadlines.asked(ONE, 1_000 * MILLI);
        answers(OTHER, 1_650, 1);

        assertThat(deadlines.isAnyLate(BOTH, 1_400 * MILLI)).isTrue();
        assertThat(deadlines.overdue(BOTH, 1_900 * MILLI)).isEmpty();
        assertThat(deadlines.overdue(BOTH, 2_050 * MILLI)).isEqualTo(Map.of(ONE, 1_000 * MILLI));
    }

    @Test
    void aSlowLinkGetsMoreTime() {
        answers(ONE, 0, 900);
        deadlines.asked(ONE, 1_000 * MILLI);
        answers(OTHER, 2_400, 1);

        assertThat(deadlines.isAnyLate(BOTH, 2_500 * MILLI)).isFalse();
        assertThat(deadlines.overdue(BOTH, 5_500 * MILLI))
                .as("it may have to connect and log in again")
                .isEmpty();
        assertThat(deadlines.overdue(BOTH, 5_600 * MILLI)).containsOnlyKeys(ONE);
    }

    @Test
    void whileAllAnswersAreHeldUpNoNodeIsBlamed() {
        answers(ONE, 0, 1);
        deadlines.asked(ONE, 1_000 * MILLI);
        answers(OTHER, 1_001, 3_000);

        assertThat(deadlines.overdue(BOTH, 4_002 * MILLI)).isEmpty();
        assertThat(deadlines.overdue(Set.of(ONE), 4_002 * MILLI))
                .as("a single server has no other to compare with")
                .containsOnlyKeys(ONE);
    }

    @Test
    void nodesThatAllHangAreOverdueTogetherAfterTwoSeconds() {
        answers(ONE, 0, 1);
        answers(OTHER, 0, 1);
        deadlines.asked(ONE, 1_000 * MILLI);
        deadlines.asked(OTHER, 1_000 * MILLI);

        assertThat(deadlines.overdue(BOTH, 2_900 * MILLI)).isEmpty();
        assertThat(deadlines.overdue(BOTH, 3_100 * MILLI)).containsOnlyKeys(ONE, OTHER);
    }
}
