package org.clusterarium.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.junit.jupiter.api.Test;

class PageLabTest {
    private static final long SECOND = 1_000_000;

    private final PageLab lab = new PageLab(ScenarioText.write(
            Scenario.of(new LabOptions(3, 3, 1, 7000, 2_000), 5).withWrites(50)));

    private String story() {
        return lab.story(Locale.ENGLISH);
    }

    private void runFor(long micros) {
        for (long end = lab.now() + micros; lab.now() < end; ) {
            lab.run(end - lab.now());
            // readers see the story at each of these moments
            assertThat(story()).doesNotContain("of 0 needed");
        }
    }

    @Test
    void eachMomentOfAFailoverIsToldAndExplained() {
        lab.act("kill", "host01", lab.now());
        runFor(8 * SECOND);

        assertThat(story())
                .contains(
                        "host01 is off.",
                        "no answer for 2 s",
                        "1 of 2 needed votes",
                        "is the new master, with 2 votes.")
                .contains("All slots are online again")
                .doesNotContain("no replica can take over");
    }

    @Test
    void whereSentinelsDecideTheyAreNamed() {
        PageLab watched =
                new PageLab(ScenarioText.write(Scenario.of(new LabOptions(3, 1, 2, 6379, 2_000, "redis-7.0", 3), 5)
                        .withWrites(50)));
        assertThat(watched.picture(watched.now())).contains("\"sentinel\":1");

        watched.act("kill", "host01", watched.now());
        for (long end = watched.now() + 10 * SECOND; watched.now() < end; ) {
            watched.run(end - watched.now());
        }

        assertThat(watched.story(Locale.ENGLISH))
                .contains("The Sentinels do not know it yet.")
                .containsSubsequence("is the new master.", "The Sentinels agreed that A was down", "copies the data");
    }

    @Test
    void withoutAMajorityThePageSaysWhyNothingHappens() {
        lab.act("kill", "host01", lab.now());
        runFor(8 * SECOND);
        long whole = lab.now();
        lab.act("kill", "host02", whole);
        assertThat(story()).contains("Masters left: 1 of 3. 2 must agree, so no replica can take over.");

        lab.act("cut", "host03", whole);
        assertThat(story()).contains("host03 is cut off").doesNotContain("host02 is off");
        assertThat(lab.scenario())
                .contains("kill-host host01", "partition 1 host03")
                .doesNotContain("kill-host host02");
    }
}
