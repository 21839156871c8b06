package org.clusterarium.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.views.timeline.TimelineViewModel;
import org.junit.jupiter.api.Test;

/** What the script of a page sees, without a browser. */
class BrowserPageTest {
    private static final double FRAME = 50_000;
    private static final LabOptions CLUSTER = new LabOptions(3, 3, 1, 7000, 2_000);
    private static final Pattern LARGE = Pattern.compile("\"say\":\"([^\"]*)\",\"why\":\"([^\"]*)\"");

    @Test
    void hostsOfMoreThanTwelveNodesCanBeKilledToo() {
        open(new LabOptions(4, 7, 1, 7000, 2_000));
        press("power-host01");
        BrowserPage.play(8_000_000, 1);

        assertThat(BrowserPage.events()).contains("Promoted");
    }

    private static void open(LabOptions options) {
        BrowserPage.open(ScenarioText.write(Scenario.of(options, 5).withWrites(50)));
    }

    private static void press(String id) {
        BrowserPage.still(900, 450, "en", true, true);
        BrowserPage.press(id);
    }

    /** Returns each large sentence with its reason. */
    private static String watch(int wallSeconds, double speed) {
        List<String> said = new ArrayList<>(List.of(""));
        for (int frame = 0; frame < wallSeconds * 1e6 / FRAME; frame++) {
            BrowserPage.play(FRAME, speed);
            Matcher large = LARGE.matcher(BrowserPage.sentences("en", false, false));
            assertThat(large.find()).isTrue();
            String whole = large.group(1) + " " + large.group(2);
            if (!whole.equals(said.getLast())) {
                said.add(whole);
            }
        }
        return String.join("\n", said);
    }

    @Test
    void eachStepOfAFailoverIsReportedAndExplained() {
        open(CLUSTER);
        press("power-host01");

        assertThat(watch(70, TimelineViewModel.EXPLAIN))
                .containsSubsequence(
                        "host01 killed. The connections close at once.",
                        "suspects A",
                        "One node can be wrong.",
                        "1 of 2 needed votes. A master votes once",
                        "2 of 2 needed votes.",
                        "A2 promoted: 2 votes, 2 needed. It claims the slots",
                        "All 16,384 slots answer again.",
                        "A2 is the master in place of A.")
                .doesNotContain("of 0 needed", "no replica");
    }

    @Test
    void sentinelsAreDrawnAndVote() {
        open(new LabOptions(3, 1, 2, 6379, 2_000, "redis-7.0", 3));
        assertThat(BrowserPage.still(900, 450, "en", true, true)).contains(">S1<", ">S3<");
        press("power-host01");

        assertThat(watch(70, TimelineViewModel.EXPLAIN))
                .containsSubsequence(
                        "The Sentinels still wait for down-after-milliseconds.",
                        "(SDOWN)",
                        "(ODOWN",
                        "A Sentinel votes once",
                        "is the master");
    }

    @Test
    void aHostThatIsCutOffIsNeverCalledServedBeforeTheElection() {
        open(CLUSTER);
        press("link-host01");

        String said = watch(70, TimelineViewModel.EXPLAIN);

        assertThat(said.substring(said.indexOf("cut off"), said.indexOf("promoted")))
                .doesNotContain("answer again", "are served");
    }

    @Test
    void aMoveInThePastForgetsWhatCameLater() {
        open(CLUSTER);
        press("power-host01");
        watch(12, 1);
        double whole = BrowserPage.moment();
        watch(1, 1);
        press("power-host02");
        assertThat(watch(1, 1)).contains("1 of 3 masters is left to vote. 2 masters must agree");

        BrowserPage.seek(whole);
        press("link-host03");
        watch(1, 1);

        assertThat(BrowserPage.sentences("en", false, false))
                .contains("host03 cut off")
                .doesNotContain("host02 killed");
        assertThat(BrowserPage.scenario())
                .contains("kill-host host01", "partition 1 host03")
                .doesNotContain("kill-host host02");
    }
}
