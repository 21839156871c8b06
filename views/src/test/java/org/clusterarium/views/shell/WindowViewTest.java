package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.stage.Stage;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Labs;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.sentinel.SampleSentinels;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.util.WaitForAsyncUtils;

/** The whole window, driven by keys and clicks on the headless platform. */
@Tag("slow")
class WindowViewTest {
    /** Can be asked for labs, and starts none. */
    static final Labs NO_LABS = new Labs() {
        @Override
        public void start(NewLab wanted) {}

        @Override
        public boolean canEnd(Deployment deployment) {
            return false;
        }

        @Override
        public void end(Deployment deployment) {}
    };

    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.COVERED + 500_000);
    private final FxRobot robot = new FxRobot();
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Platform::runLater);
    private Stage stage;

    @BeforeEach
    void open() {
        stage = FxStage.onFx(() -> {
            window.watch(sample);
            Stage made = new Stage();
            made.setScene(new Scene(new WindowView(window), 1440, 900));
            made.show();
            made.requestFocus();
            return made;
        });
        WaitForAsyncUtils.waitForFxEvents();
        robot.targetWindow(stage);
    }

    @AfterEach
    void close() {
        FxStage.onFx(() -> {
            ((WindowView) stage.getScene().getRoot()).dispose();
            stage.close();
        });
    }

    private Node find(String selector) {
        return FxStage.onFx(() -> {
            Node node = stage.getScene().getRoot().lookup(selector);
            assertThat(node).as(selector).isNotNull();
            return node;
        });
    }

    private String text(String selector) {
        return FxStage.onFx(() -> ((Labeled) find(selector)).getText());
    }

    private boolean live() {
        return FxStage.onFx(() -> window.moment().live().get());
    }

    @Test
    void inAMinimisedWindowTimeGoesOnButNothingIsDrawn() {
        FxStage.onFx(() -> {
            WindowView view = (WindowView) stage.getScene().getRoot();
            window.moment().seek(SampleDeployment.KILL);
            window.moment().play(1);
            List<FrameView> canvases = view.lookupAll("*").stream()
                    .filter(FrameView.class::isInstance)
                    .map(FrameView.class::cast)
                    .toList();
            view.onFrame(1_000_000_000);
            List<Integer> drawn = frames(canvases);
            assertThat(drawn).hasSizeGreaterThan(2);

            stage.setIconified(true);
            long before = window.moment().timeMicros().get();
            view.onFrame(1_000_000_000);
            assertThat(window.moment().timeMicros().get()).isGreaterThan(before);
            assertThat(frames(canvases)).isEqualTo(drawn);

            stage.setIconified(false);
            view.onFrame(1_000_000_000);
            assertThat(frames(canvases)).isNotEqualTo(drawn);
        });
    }

    private static List<Integer> frames(List<FrameView> canvases) {
        return canvases.stream().map(canvas -> canvas.frameTimer().count()).toList();
    }

    @Test
    void spacePausesTimeAndEndGoesLiveAgain() {
        robot.type(KeyCode.SPACE);
        assertThat(live()).isFalse();
        assertThat(text("#moment-pill")).startsWith("Paused");

        robot.type(KeyCode.END);
        assertThat(live()).isTrue();
    }

    @Test
    void thePaletteRunsTheActionWhoseNameWasTyped() {
        robot.push(KeyCode.SHORTCUT, KeyCode.K);
        assertThat(find("#palette").isVisible()).isTrue();

        FxStage.onFx(() -> ((TextField) find("#palette-field")).setText("light dark"));
        robot.type(KeyCode.ENTER);

        assertThat(find("#palette").isVisible()).isFalse();
        assertThat(FxStage.onFx(() -> window.appearance().theme().get())).isEqualTo(Theme.LIGHT);
    }

    @Test
    void escapeClosesThePaletteWithoutDoingAnything() {
        robot.push(KeyCode.SHORTCUT, KeyCode.K);
        robot.type(KeyCode.ESCAPE);

        assertThat(find("#palette").isVisible()).isFalse();
        assertThat(live()).isTrue();
    }

    @Test
    void arrowKeysDoNotCarryTheFocusOutOfADialogSoThatEscapeStillClosesIt() {
        openNewLab();
        robot.type(KeyCode.RIGHT, KeyCode.RIGHT, KeyCode.UP, KeyCode.RIGHT);
        assertThat(FxStage.onFx(() -> find("#new-lab").isVisible())).isTrue();
        robot.type(KeyCode.ESCAPE);
        assertThat(FxStage.onFx(() -> find("#new-lab").isVisible())).isFalse();
    }

    private void openNewLab() {
        FxStage.onFx(() -> {
            WindowView view = (WindowView) stage.getScene().getRoot();
            window.labs().set(Optional.of(NO_LABS));
            view.run("newLab");
        });
    }

    @Test
    void enterOnABoxStartsTheLabAndLeavesTheBoxAsItIs() {
        openNewLab();
        robot.clickOn("#new-lab-simulated");
        robot.type(KeyCode.ENTER);
        assertThat(FxStage.onFx(() -> find("#new-lab").isVisible())).isFalse();
        assertThat(FxStage.onFx(() -> ((CheckBox) find("#new-lab-simulated")).isSelected()))
                .isTrue();
    }

    @Test
    void theLanguageSwitchTurnsEveryTextAndKeepsTheState() {
        FxStage.onFx(() -> {
            window.selection().node().set(Optional.of(SampleDeployment.HOST01_6382));
            ((WindowView) stage.getScene().getRoot()).run("show.state", "show.keys", "show.beliefs");
        });

        FxStage.onFx(window::switchLanguage);

        assertThat(FxStage.onFx(() -> window.appearance().language().get())).isEqualTo(Locale.SIMPLIFIED_CHINESE);
        // the votes of the sample's election are still on their way
        assertThat(text("#moment-pill")).startsWith("慢放");
        assertThat(Stream.of("#section-beliefs", "#section-state", "#slot-map-toggle"))
                .allMatch(id -> ((ToggleButton) find(id)).isSelected());
        assertThat(window.navigation().slotColour().get()).isEqualTo(Measure.KEYS);
        assertThat(FxStage.onFx(() -> window.selection().node().get())).contains(SampleDeployment.HOST01_6382);
    }

    @Test
    void killingAHostReachesTheLab() {
        robot.clickOn("#picture-kill-host03");

        assertThat(sample.injected()).containsExactly(new Fault.KillHost("host03"));
    }

    @Test
    void inThePastNothingCanBeKilled() {
        FxStage.onFx(() -> window.moment().seek(SampleDeployment.KILL - 1_000_000));
        WaitForAsyncUtils.waitForFxEvents();

        assertThat(find("#picture-kill-host02").isDisabled()).isTrue();
        assertThat(text("#health-state")).isEqualTo("Healthy");
    }

    @Test
    void aKeyHidesAndShowsTheColumnAtTheRight() {
        robot.push(KeyCode.SHORTCUT, KeyCode.B);
        assertThat(find("#side-column").isVisible()).isFalse();

        robot.push(KeyCode.SHORTCUT, KeyCode.B);
        assertThat(find("#side-column").isVisible()).isTrue();
    }

    @Test
    void everyPartHasItsRoomAgainAfterAPresentationAndAfterTheTableOfSentinels() {
        List<Bounds> before = places();
        robot.type(KeyCode.F11);
        WaitForAsyncUtils.waitForFxEvents();
        FxStage.onFx(() -> find(".pictures").lookup(".canvas-view").requestFocus());
        robot.type(KeyCode.ESCAPE);
        assertThat(window.appearance().presenting().get())
                .as("some remotes send Escape")
                .isTrue();
        robot.type(KeyCode.ESCAPE);
        assertSameRoom(before);

        FxStage.onFx(() -> window.watch(SampleSentinels.recorded()));
        WaitForAsyncUtils.waitForFxEvents();
        FxStage.onFx(() -> window.watch(sample));
        assertSameRoom(before);
    }

    @Test
    void theViewsOfAnotherLanguageLeaveMemory() throws TimeoutException {
        FxStage.onFx(() -> ((WindowView) stage.getScene().getRoot()).run("show.state", "show.whatif", "show.slotmap"));
        FxStage.settle(stage, () -> {});
        List<WeakReference<Node>> canvases =
                FxStage.onFx(() -> stage.getScene().getRoot().lookupAll(".canvas-view").stream()
                        .map(WeakReference::new)
                        .toList());
        assertThat(canvases).hasSizeGreaterThanOrEqualTo(3);

        FxStage.onFx(window::switchLanguage);

        WaitForAsyncUtils.waitFor(20, TimeUnit.SECONDS, () -> {
            FxStage.settle(stage, System::gc);
            return canvases.stream().allMatch(canvas -> canvas.refersTo(null));
        });
    }

    private void assertSameRoom(List<Bounds> before) {
        assertThat(places()).isEqualTo(before);
    }

    private List<Bounds> places() {
        FxStage.settle(stage, () -> ((WindowView) stage.getScene().getRoot()).renderFrame(0));
        return FxStage.onFx(() -> Stream.of(".headline", "#side-column", ".timeline-view")
                .map(this::find)
                .map(part -> part.localToScene(part.getLayoutBounds()))
                .toList());
    }

    /** JavaFX paints it nevertheless, for each message that moves above it. */
    @Test
    void nothingLargeHasATransparentGround() {
        List<Region> large = FxStage.onFx(() -> stage.getScene().getRoot().lookupAll("*").stream()
                .filter(Region.class::isInstance)
                .map(Region.class::cast)
                .filter(region -> region.getWidth() * region.getHeight() > 50_000)
                .toList());

        assertThat(large).hasSizeGreaterThan(10).noneMatch(WindowViewTest::hasTransparentGround);
    }

    private static boolean hasTransparentGround(Region region) {
        return region.getBackground() != null
                && region.getBackground().getFills().stream()
                        .anyMatch(fill -> fill.getFill() instanceof Color colour && colour.getOpacity() == 0);
    }

    @Test
    void aFailurePageOffersToTryAgain() {
        int[] tries = new int[1];
        FxStage.onFx(
                () -> window.show(new Page.Failure("no lab", "port in use", "free it", "details", () -> tries[0]++)));
        WaitForAsyncUtils.waitForFxEvents();

        robot.clickOn("#failure-retry");

        assertThat(tries[0]).isEqualTo(1);
    }
}
