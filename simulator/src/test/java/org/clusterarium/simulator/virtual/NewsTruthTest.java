package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each arrow of news was a real message that has changed that belief, and each counter equals the nodes' own tables. */
class NewsTruthTest {
    @Test
    void aFewRunsCoverAllKindsOfNews() {
        check(0, 16);
    }

    @Test
    @Tag("nightly")
    void arrowsAndCountersAreTrueInFiveHundredRuns() {
        check(16, 516);
    }

    private static void check(int firstSeed, int endSeed) {
        Set<String> checked = new TreeSet<>();
        for (int seed = firstSeed; seed < endSeed; seed++) {
            NewsRun run = new NewsRun(seed);
            assertThatCode(run::play).as("seed %d", seed).doesNotThrowAnyException();
            checked.addAll(run.checked);
        }
        assertThat(checked)
                .containsExactlyInAnyOrder(
                        "NODE",
                        "SUSPICION",
                        "FAILURE",
                        "MASTER",
                        "SLOTS",
                        "Sentinels: SENTINEL",
                        "Sentinels: REPLICA",
                        "Sentinels: MASTER");
    }
}
