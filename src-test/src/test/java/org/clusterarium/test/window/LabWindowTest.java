package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.image.WritableImage;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Window;
import org.clusterarium.model.check.StatusLight;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.views.topology.TopologyView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user before the real window on a real lab. */
class LabWindowTest {
    private LabWindow lab;

    @BeforeEach
    void openTheWindow() throws LabStartException {
        lab = LabWindow.open(new LabOptions(3, 3, 1, FreePorts.next(2), 2000));
        Await.until(
                "six nodes are shown", 20, () -> lab.shown().topology().nodes().size() == 6);
    }

    @AfterEach
    void closeTheWindow() {
        lab.close();
    }

    @Test
    void aKilledHostIsReplacedAndComesBack() {
        lab.click("picture-kill-host02");

        Await.until(
                "host02 is shown as killed",
                10,
                () -> lab.shown().hosts().get(1).state() == ProcessState.KILLED);
        Await.until(
                "its master is shown as failed",
                20,
                () -> lab.shown().topology().nodes().stream()
                        .anyMatch(node -> node.isMaster() && node.has(NodeFlag.FAIL)));
        Await.until("the story tells of the promotion", 20, () -> storyContains("promoted"));
        Await.until(
                "all slots are served again, but one node is down",
                20,
                () -> lab.text("health-state").equals("At risk")
                        && lab.text("health-reason").contains("down"));

        lab.click("picture-boot-host02");

        Await.until(
                "six healthy nodes",
                30,
                () -> lab.shown().topology().nodes().stream()
                        .noneMatch(node -> node.has(NodeFlag.FAIL) || node.has(NodeFlag.PFAIL)));
        Await.until(
                "acknowledged writes were checked",
                40,
                () -> lab.latest().probe().lost().isPresent());
        Await.until(
                "two replicas again",
                20,
                () -> lab.shown().topology().nodes().stream()
                                .filter(node -> node.isReplica())
                                .count()
                        == 3);
    }

    /** Cuts the host off, or connects it again. */
    private void turnNetwork(String host) {
        Button menu = (Button) lab.node("picture-menu-" + host);
        LabWindow.onFx(() -> {
            menu.fire();
            ContextMenu shown = (ContextMenu) Window.getWindows().stream()
                    .filter(ContextMenu.class::isInstance)
                    .findFirst()
                    .orElseThrow();
            // the first two kill it and power it off
            shown.getItems().get(2).fire();
            shown.hide();
            return true;
        });
    }

    @Test
    void aHostThatIsCutOffLeavesTwoMastersUntilItIsConnectedAgain() {
        Await.until(
                "writes go on", 20, () -> answers().get(StatusLight.Question.TAKES_WRITES) == StatusLight.Answer.YES);
        turnNetwork("host01");

        Await.until(
                "there are two masters",
                20,
                () -> lab.text("moment").matches("(?s).*(Two masters claim|both claim).*"));
        assertThat(texts("lasting-faults")).contains("cut off");
        ToggleButton groups = (ToggleButton) lab.node("network-groups");
        LabWindow.onFx(() -> {
            groups.fire();
            return true;
        });
        Await.until("the two sides are shown", 10, () -> texts("network-apart").contains("host01"));
        Pictures.write(lab.picture(lab.node("window")), "lab-partition");
        LabWindow.onFx(() -> {
            groups.fire();
            return true;
        });
        turnNetwork("host01");

        Await.until(
                "all is well again",
                40,
                () -> Stream.of(
                                        StatusLight.Question.SERVED,
                                        StatusLight.Question.ONE_MASTER,
                                        StatusLight.Question.AGREED,
                                        StatusLight.Question.TAKES_WRITES)
                                .allMatch(question -> answers().get(question) == StatusLight.Answer.YES)
                        && lab.text("moment").contains("All slots are served"),
                () -> answers() + lab.text("moment"));
    }

    @Test
    void anExperimentIsCarriedOutLineByLine() {
        LabWindow.onFx(() -> {
            lab.view().run("show.experiment");
            return true;
        });
        write("kill nowhere");
        lab.click("experiment-begin");
        Await.until(
                "the reason is told", 10, () -> lab.text("experiment-problem").contains("nowhere"));

        write("delay 20 40\nwait 2\ndelay off\nuntil healed");
        lab.click("experiment-begin");
        Await.until(
                "it is over",
                90,
                () -> LabWindow.onFx(() -> lab.window().experiment().result().isPresent()));

        assertThat(LabWindow.onFx(
                        () -> lab.window().experiment().asLesson(Locale.ENGLISH).orElseThrow()))
                .contains("delay 20 40\n", "delay off\n");
    }

    private void write(String experiment) {
        LabWindow.onFx(() -> {
            lab.window().experiment().text().set(experiment);
            return true;
        });
    }

    @Test
    void aNodeInThePictureOffersItsFaults() {
        NodeId node = lab.shown().topology().nodes().getFirst().id();
        TopologyView picture =
                lab.robot().lookup(TopologyView.class::isInstance).query();
        Await.until(
                "it is drawn",
                20,
                () -> LabWindow.onFx(() -> picture.placeOf(node)).isPresent());

        lab.robot().rightClickOn(LabWindow.onFx(() -> picture.placeOf(node)).orElseThrow());

        Await.until("its menu", 10, () -> menuTexts().anyMatch(text -> text != null && text.startsWith("Kill")));
        lab.robot().press(KeyCode.ESCAPE).release(KeyCode.ESCAPE);
        Await.until("no menu", 10, () -> menuTexts().findAny().isEmpty());
    }

    private Map<StatusLight.Question, StatusLight.Answer> answers() {
        DeploymentSnapshot shown = lab.shown();
        return StatusLight.of(shown).stream().collect(Collectors.toMap(StatusLight::question, StatusLight::answer));
    }

    private static Stream<String> menuTexts() {
        return LabWindow.onFx(() -> Window.getWindows().stream()
                        .filter(ContextMenu.class::isInstance)
                        .flatMap(menu -> ((ContextMenu) menu).getItems().stream())
                        .map(MenuItem::getText)
                        .toList())
                .stream();
    }

    @Test
    void scrubbingShowsThePastAndLiveReturns() {
        Await.until(
                "there is a past",
                20,
                () -> lab.session().cluster().timeline().endMicros()
                                - lab.session().cluster().timeline().startMicros()
                        > 3_000_000);
        Node canvas = lab.node("timeline-phases");
        lab.robot().moveTo(canvas).press(MouseButton.PRIMARY).moveBy(-60, 0).release(MouseButton.PRIMARY);

        assertThat(LabWindow.onFx(() -> lab.window().moment().live().get())).isFalse();
        assertThat(LabWindow.onFx(() -> lab.window().moment().timeMicros().get()))
                .isLessThan(lab.session().cluster().nowMicros());

        lab.click("timeline-live");

        assertThat(LabWindow.onFx(() -> lab.window().moment().live().get())).isTrue();
    }

    @Test
    void aTypedKeyFindsItsSlotAndNode() {
        lab.click("slot-map-toggle");
        lab.click("slot-key");
        lab.robot().write("foo");

        Await.until(
                "slot of foo",
                10,
                () -> lab.text("slot-readout").replace(",", "").contains("12182"));

        lab.robot().eraseText(3).write("x{foo}y");

        Await.until(
                "same slot by its hash tag",
                10,
                () -> lab.text("slot-readout").replace(",", "").contains("12182"));
        lab.robot().eraseText(7);
        lab.click("slot-map-toggle");
    }

    @Test
    void theLegendFiltersMessagesFromThePicture() {
        Await.until("messages were sent a while ago", 20, () -> !traffic().isEmpty());
        LabWindow.onFx(() -> {
            lab.window().moment().togglePlaying();
            return true;
        });
        seekToABusyMoment();
        lab.click("picture-legend");
        Node window = lab.node("picture").lookup(".canvas-view");
        WritableImage all = lab.picture(window);
        String[] kinds = {"ping", "pong"};
        for (String kind : kinds) {
            lab.click("legend-" + kind);
        }
        lab.robot().moveTo("#health-state");
        WritableImage filtered = lab.picture(window);
        for (String kind : kinds) {
            assertThat(((ToggleButton) lab.node("legend-" + kind)).isSelected()).isFalse();
            lab.click("legend-" + kind);
        }

        lab.click("picture-legend");

        assertThat(differences(all, filtered))
                .as("pixels of the hidden messages")
                .isGreaterThan(20);
        assertThat(((ToggleButton) lab.node("legend-ping")).isSelected()).isTrue();
    }

    @Test
    void spacePausesAndTheLanguageFollowsItsSwitch() {
        LabWindow.onFx(() -> {
            lab.view().requestFocus();
            return true;
        });
        lab.robot().press(KeyCode.SPACE).release(KeyCode.SPACE);
        assertThat(LabWindow.onFx(() -> lab.window().moment().playing().get())).isFalse();
        lab.robot().press(KeyCode.SPACE).release(KeyCode.SPACE);
        assertThat(LabWindow.onFx(() -> lab.window().moment().playing().get())).isTrue();

        switchLanguage();
        assertThat(LabWindow.onFx(() -> lab.window().appearance().language().get()))
                .isEqualTo(Locale.SIMPLIFIED_CHINESE);
        Await.until(
                "Chinese on the button of the search",
                10,
                () -> !lab.text("palette-button").equals("Search"));
        switchLanguage();
        Await.until("English again", 10, () -> lab.text("palette-button").equals("Search"));
    }

    private void switchLanguage() {
        LabWindow.onFx(() -> {
            lab.view().run("language");
            return true;
        });
    }

    /** Rests at a moment shortly after a message was sent, so that one is on its way in the picture. */
    private void seekToABusyMoment() {
        long moment = traffic().getLast().timeMicros() + 150_000;
        LabWindow.onFx(() -> {
            lab.window().moment().seek(moment);
            return true;
        });
    }

    /** All but the newest: what is drawn lags behind. */
    private List<TraceEvent.BusTraffic> traffic() {
        Timeline timeline = lab.session().cluster().timeline();
        return timeline.traffic(timeline.startMicros(), timeline.endMicros() - 1_500_000);
    }

    private boolean storyContains(String word) {
        return LabWindow.onFx(() -> lab.view().lookupAll("#story .label").stream()
                .anyMatch(
                        label -> label instanceof Labeled text && text.getText().contains(word)));
    }

    private String texts(String id) {
        return LabWindow.onFx(() -> lab.view().lookupAll("#" + id + " .label").stream()
                .filter(Labeled.class::isInstance)
                .map(label -> ((Labeled) label).getText())
                .collect(Collectors.joining(" · ")));
    }

    private static long differences(WritableImage a, WritableImage b) {
        long count = 0;
        for (int y = 0; y < (int) Math.min(a.getHeight(), b.getHeight()); y++) {
            for (int x = 0; x < (int) Math.min(a.getWidth(), b.getWidth()); x++) {
                if (a.getPixelReader().getArgb(x, y) != b.getPixelReader().getArgb(x, y)) {
                    count++;
                }
            }
        }
        return count;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void spaceAfterAClickPausesInsteadOfPressingTheButtonAgain(boolean hasSearchedMeanwhile) {
        lab.click("picture-kill-host02");
        Await.until(
                "host02 is shown as killed",
                10,
                () -> lab.shown().hosts().get(1).state() == ProcessState.KILLED);
        if (hasSearchedMeanwhile) {
            Node clicked = LabWindow.onFx(lab.node("palette-button").getScene()::getFocusOwner);
            lab.key(KeyCode.F1);
            Await.until("the search has the focus", 10, () -> !LabWindow.onFx(clicked::isFocused));
            lab.key(KeyCode.ESCAPE);
            Await.until("the button has it again", 10, () -> LabWindow.onFx(clicked::isFocused));
        }

        lab.key(KeyCode.SPACE);

        Await.until(
                "the window is paused",
                10,
                () -> !LabWindow.onFx(() -> lab.window().moment().playing().get()));
        assertThat(lab.latest().hosts().get(1).state()).isEqualTo(ProcessState.KILLED);
    }
}
