package org.clusterarium.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.views.timeline.TimelineViewModel;
import org.junit.jupiter.api.Test;

/** The state of a page is a function of its address. */
class PageAddressTest {
    private static final String CLUSTER = scenario(new LabOptions(3, 3, 1, 7000, 2_000));
    private static final String FAILOVER =
            "redis-cli -c -h {1.ip} -p {1.port} set a 1\nkill host02\nuntil promoted\nuntil writes go on";
    private static final String CHALLENGE = "moves 1\nallow kill\nexpect writes go on";

    private static String scenario(LabOptions options) {
        return ScenarioText.line(Scenario.of(options, 5).withWrites(50));
    }

    private static void open(String scenario) {
        BrowserPage.open(scenario);
        BrowserPage.define(1, FAILOVER);
    }

    /** Plays in frames of odd lengths. */
    private static void watch(double seconds, double speed) {
        for (int frame = 0; frame < seconds * 10; frame++) {
            BrowserPage.play(93_001 + frame % 7 * 2_333, speed);
        }
    }

    private static void press(String id) {
        BrowserPage.still(900, 450, "en", true, true);
        BrowserPage.press(id);
    }

    private static String all() {
        return String.join(
                "\n",
                BrowserPage.address(),
                BrowserPage.scenario(),
                BrowserPage.events(),
                BrowserPage.still(901, 450, "en", true, true),
                BrowserPage.sentences("en", false, true),
                BrowserPage.experiment(1, "en"),
                BrowserPage.challenge(2, CHALLENGE, "en"));
    }

    private static String part(String address, String name) {
        Matcher value = Pattern.compile('"' + name + "\":\"?([^\"]*)\"?[,}]").matcher(address);
        assertThat(value.find()).as(name).isTrue();
        return value.group(1).replace("\\u000a", "\n").replaceFirst(",$", "");
    }

    /** Opens the address anew, expects the same state, and returns it. */
    private static String reload() {
        String before = all();
        String address = BrowserPage.address();
        open(part(address, "run"));
        BrowserPage.repeat(part(address, "moves"));
        BrowserPage.seek(Double.parseDouble(part(address, "at")));
        BrowserPage.show(part(address, "shown"));
        BrowserPage.choose(part(address, "picture"));
        assertThat(all()).isEqualTo(before);
        return before;
    }

    @Test
    void anExperimentGoesOnAfterAReloadAndKeepsItsOutputAndResult() {
        open(CLUSTER);
        BrowserPage.choose("layout ring\nseen by A");
        watch(1, 1);
        BrowserPage.begin(1);
        watch(6, 1);
        assertThat(reload()).contains("Waiting until a replica is promoted");
        watch(12, 1);
        assertThat(reload()).contains("\"done\":1", "OK", "writes were refused").containsOnlyOnce("kill-host host02");
    }

    @Test
    void anExplainedStepALineOfTheStoryAndAForkAreKept() {
        open(CLUSTER);
        press("power-host01");
        watch(8, TimelineViewModel.EXPLAIN);
        assertThat(reload()).as("rests at a step").containsPattern("\"shown\":\"[0-9.]+\\.[1-9]\"");
        watch(5, 4);
        BrowserPage.goTo(2);
        reload();
        press("link-host03");
        BrowserPage.send("SET a 'b; c'");
        watch(3, 1);
        assertThat(reload()).contains("fault partition 1 host03");
    }

    @Test
    void aMoveInsideAnEarlierExperimentEndsThatExperiment() {
        open(CLUSTER);
        BrowserPage.begin(1);
        watch(5, 4);
        BrowserPage.seek(1_000_000);
        press("power-host03");
        watch(3, 4);
        assertThat(reload()).contains("kill-host host03").doesNotContain("kill-host host02");
    }

    @Test
    void aVerdictIsKeptUntilTheReaderTriesAgain() {
        open(CLUSTER);
        BrowserPage.begin(1);
        watch(5, 4);
        press("power-host01");
        BrowserPage.check(2);
        String verdict = BrowserPage.verdict(2, CHALLENGE, "en");
        watch(1, 1);
        assertThat(reload()).contains("\"isChecked\":1", "\"hasMoves\":1");
        assertThat(BrowserPage.verdict(2, CHALLENGE, "en")).isEqualTo(verdict).contains("Not solved yet.");

        BrowserPage.tryAgain();
        assertThat(reload())
                .contains("Moves: 0 of 1", "\"isChecked\":0", "\"hasMoves\":0", "\"done\":1")
                .doesNotContain("kill-host host01");
    }

    @Test
    void aSlotMoveGoesOnAfterAReload() {
        open(CLUSTER);
        BrowserPage.still(900, 450, "en", true, true);
        BrowserPage.grab(100, 20);
        BrowserPage.drag(116, 20);
        BrowserPage.drag(450, 200);
        assertThat(BrowserPage.drop()).isEqualTo("MOVED");
        watch(2, 1);
        String halfWay = reload();
        watch(6, 1);
        assertThat(reload()).contains("SETSLOT").hasSizeGreaterThan(halfWay.length());
    }

    @Test
    void theStorySaysHowLongWritesStopped() {
        open(CLUSTER);
        press("power-host01");
        watch(3, 4);
        assertThat(BrowserPage.sentences("en", false, false))
                .containsSubsequence("\"story\"", "A2 promoted", "Writes to some slots stopped for")
                .containsOnlyOnce("Writes to some slots stopped for");
    }

    @Test
    void theStoryTellsOfTheReadersWriteAndItsLoss() {
        open(scenario(new LabOptions(3, 1, 2, 6379, 2_000, "redis-7.0", 3)));
        press("link-host01");
        watch(0.5, 1);
        BrowserPage.send("SET cart 3");
        watch(4, 4);
        press("link-host01");
        watch(8, 4);
        assertThat(BrowserPage.sentences("en", false, false))
                .containsSubsequence(
                        "\"story\"", "host01 cut off", "A acknowledged SET cart 3\"", "SET cart 3 is lost\"");
    }

    @Test
    void damagedMovesAreRefused() {
        open(CLUSTER);
        for (String moves : List.of("x", "1 dance", "1 begin 7", "1 send FLUSHALL")) {
            assertThatThrownBy(() -> {
                        BrowserPage.repeat(moves);
                        BrowserPage.seek(2);
                    })
                    .as(moves)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
