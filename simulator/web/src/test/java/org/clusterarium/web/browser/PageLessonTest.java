package org.clusterarium.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Viewport;
import org.junit.jupiter.api.Test;

class PageLessonTest {
    private static final LabOptions SIX = new LabOptions(3, 3, 1, 7000, 2_000);
    private static final String CREATE = "redis-cli --cluster create {1} {2} {3} {4} {5} {6} --cluster-replicas 1\n";

    private static PageLab lab(LabOptions options) {
        return new PageLab(ScenarioText.write(Scenario.of(options, 5).withWrites(50)));
    }

    private static String play(PageLab lab, String text, long frameMicros) {
        PageLesson lesson = new PageLesson(lab, new PagePlayer(lab));
        int number = lab.moves().size();
        lab.define(number, text);
        lesson.begin(number);
        long end = lab.nowMicros() + 60_000_000;
        while (!lesson.experiment(number, Locale.ENGLISH).contains("\"waiting\":\"\"")) {
            assertThat(lab.nowMicros())
                    .as(lesson.experiment(number, Locale.ENGLISH))
                    .isLessThan(end);
            lab.runTo(lab.nowMicros() + frameMicros);
        }
        return lesson.experiment(number, Locale.ENGLISH);
    }

    private static LiveScene scene(PageLab lab, long micros) {
        return new LiveScene(lab.moment(micros), Focus.NONE, new Viewport(900, 450, Locale.ENGLISH, true, false));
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
    void writesThatAreCountedAfterTheEndJoinTheOutcome() {
        PageLab lab = lab(SIX);
        PageLesson lesson = new PageLesson(lab, new PagePlayer(lab));
        int number = 0;
        lab.define(number, "wait 3\nkill host01\nempty host01\nboot host01");
        lesson.begin(number);
        lab.runTo(lab.nowMicros() + 3_500_000);
        assertThat(lesson.experiment(number, Locale.ENGLISH))
                .contains("What happened")
                .doesNotContain("were lost");

        lab.runTo(lab.nowMicros() + 30_000_000);

        assertThat(lesson.experiment(number, Locale.ENGLISH)).contains("were lost");
    }

    @Test
    void flushedKeysAreCountedAsLostWithoutAnyFault() {
        PageLab lab = lab(SIX);

        play(lab, "wait 5\nredis-cli -h {1.ip} -p {1.port} flushall\nwait 3");

        assertThat(lab.deployment().latest().probe().lost().orElse(0)).isGreaterThan(50);
    }

    @Test
    void emptyServersBecomeAClusterOnce() {
        PageLab lab = lab(SIX.unformed());
        assertThat(play(lab, "redis-cli -h {1.ip} -p {1.port} cluster info")).contains("cluster_known_nodes:1");

        assertThat(play(lab, CREATE + "until healed\nredis-cli -c -h {1.ip} -p {1.port} set foo bar"))
                .containsSubsequence("[OK] All 16384 slots covered.", "-> Redirected to slot [12182]", "OK");
        assertThat(scene(lab, lab.nowMicros()).actors())
                .filteredOn(actor -> actor.kind() == Actor.Kind.REPLICA)
                .hasSize(3);
        assertThat(play(lab, CREATE)).contains("is not empty");
    }

    @Test
    void serversThatHaveNotJoinedYetStayInThePicture() {
        PageLab lab = lab(SIX.unformed());

        play(lab, "redis-cli -h {1.ip} -p {1.port} cluster meet {2.ip} {2.port}\nwait 3");

        assertThat(lab.deployment().latest().views().values())
                .map(ClusterTopology::memberCount)
                .containsExactlyInAnyOrder(2, 2, 1, 1, 1, 1);
        assertThat(lab.timeline().snapshots(lab.startMicros(), Long.MAX_VALUE))
                .allSatisfy(snapshot ->
                        assertThat(scene(lab, snapshot.timeMicros()).actors()).hasSize(6));
    }

    @Test
    void serversWithAPasswordWantItFromEveryCommand() {
        PageLab lab = lab(LabOptions.of(
                LessonCatalog.lesson("restart-everything", Locale.ENGLISH).lab()));

        assertThat(play(lab, CREATE)).contains("The servers have a password");
        assertThat(
                        play(
                                lab,
                                CREATE.strip()
                                        + " -a 123456\nuntil healed\nredis-cli -h {1.ip} -p {1.port} ping\nkill host01\nuntil promoted\nuntil writes go on"))
                .containsSubsequence("\"done\":1", "[OK] All 16384 slots covered.", "-p 6381 ping", "NOAUTH");
    }

    @Test
    void theResultIsTheLargeSentence() {
        PageLab lab = lab(SIX);

        play(lab, "cut off host01\nuntil two masters\nconnect\nuntil healed");

        assertThat(new PageWords(lab, new PagePlayer(lab), Locale.ENGLISH)
                        .sentence(false, true)
                        .now())
                .endsWith(" acknowledged writes were lost.");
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

        assertThat(scene(lab, lab.nowMicros()).ribbons())
                .filteredOn(ribbon -> ribbon.range().first() == 0)
                .hasSize(2);
        assertThat(new PageWords(lab, new PagePlayer(lab), Locale.ENGLISH)
                        .sentence(false, false)
                        .whole())
                .contains("A and A2 both claim", "5460");
    }

    @Test
    void aStepThatIsNotPossibleEndsTheExperimentWithItsReason() {
        assertThat(play(lab(SIX), "kill host09\nwait 100")).contains("\"done\":0", "host09");
    }
}
