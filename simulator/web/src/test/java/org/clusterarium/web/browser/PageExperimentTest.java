package org.clusterarium.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.junit.jupiter.api.Test;

class PageExperimentTest {
    private static final LabOptions SIX = new LabOptions(3, 3, 1, 7000, 2_000);
    private static final String CREATE = "redis-cli --cluster create {1} {2} {3} {4} {5} {6} --cluster-replicas 1\n";

    private static PageLab lab(LabOptions options) {
        return new PageLab(ScenarioText.write(Scenario.of(options, 5).withWrites(50)));
    }

    private static String play(PageLab lab, String text, long frameMicros) {
        PageExperiment experiment = lab.begin(text);
        for (long end = lab.now() + 60_000_000; experiment.isRunning(); lab.run(frameMicros)) {
            assertThat(lab.now()).as(experiment.json(Locale.ENGLISH, false)).isLessThan(end);
        }
        return experiment.json(Locale.ENGLISH, false);
    }

    private static String play(PageLab lab, String text) {
        return play(lab, text, 1_000_000);
    }

    @Test
    void theOutcomeDoesNotDependOnTheFramesOfTheBrowser() {
        String text = "kill host02\nuntil promoted\nuntil writes go on";

        assertThat(play(lab(SIX), text, 16_667))
                .contains("Writes to some slots stopped for")
                .isEqualTo(play(lab(SIX), text, 100_000));
    }

    @Test
    void emptyServersBecomeAClusterOnce() {
        PageLab lab = lab(SIX.apart());
        assertThat(play(lab, "redis-cli -h {1.ip} -p {1.port} cluster info")).contains("cluster_known_nodes:1");

        assertThat(play(lab, CREATE + "until healed\nredis-cli -c -h {1.ip} -p {1.port} set foo bar"))
                .containsSubsequence("[OK] All 16384 slots covered.", "-> Redirected to slot [12182]", "OK");
        assertThat(lab.picture(lab.now()).split("\"master\":0", -1)).hasSize(4);
        assertThat(play(lab, CREATE)).contains("is not empty");
    }

    @Test
    void eachCommandHasItsOwnLogin() {
        assertThat(play(lab(SIX), """
                        redis-cli -h {1.ip} -p {1.port} config set requirepass secret
                        redis-cli -h {1.ip} -p {1.port} -a secret ping
                        redis-cli -h {1.ip} -p {1.port} ping
                        """)).containsSubsequence("PONG", "NOAUTH");
    }

    @Test
    void twoMastersOfTheSameSlotsAreBothInThePictureAndInTheSentence() {
        PageLab lab = lab(SIX);

        play(lab, "cut off host01\nuntil two masters\nwait 1");

        assertThat(lab.picture(lab.now()).split("\\[0,5460]", -1)).hasSize(3);
        assertThat(lab.sentence(lab.now(), Locale.ENGLISH)).contains("A and A2 both claim", "5460");
    }

    @Test
    void aStepThatIsNotPossibleEndsTheExperimentWithItsReason() {
        assertThat(play(lab(SIX), "kill host09\nwait 100")).contains("\"done\":0", "host09");
    }
}
