package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.FaultLines;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.SampleSimulation;
import org.clusterarium.views.chaos.FaultItems;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The frame around the picture: how the room is shared, and that nothing moves. */
class LiveTabTest extends LiveTabFixture {
    private void stageMaintenance() {
        ClusterSurvey now = SampleOperations.survey(window.moment().snapshot().get());
        port.showing(now);
        window.staged().stage(MaintenancePlanner.plan(now.picture(), List.of("host01"), true));
    }

    @ParameterizedTest
    @CsvSource({"1440, 900, false, 0.5", "1280, 720, false, 0.45", "1280, 720, true, 0.4"})
    void thePictureHasItsShareAndAPlanMovesNothing(int width, int height, boolean hasLesson, double share) {
        openLab(width, height);
        if (hasLesson) {
            act(this::giveLesson);
            assertThat(isShown("#lesson")).isTrue();
            assertThat(isShown("#side-column")).isFalse();
        }
        List<Bounds> before = List.of(picture(), place(".headline"), place(".timeline-view"));
        assertThat(picture().getWidth() * picture().getHeight()).isGreaterThanOrEqualTo(share * width * height);

        act(this::stageMaintenance);
        FxStage.picture(stage, "live-plan-" + width + (hasLesson ? "-lesson" : ""));

        assertThat(List.of(picture(), place(".headline"), place(".timeline-view")))
                .isEqualTo(before);
        assertThat(isShown("#operation-apply")).isTrue();
        assertThat(place("#operation-apply").getMaxY()).isLessThan(height);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 150})
    void aLongSentenceFitsTheSameRoom(int zoomPercent) {
        open(10 * zoomPercent, 1100, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        act(() -> window.appearance().zoomPercent().set(zoomPercent));
        double height = place(".headline").getHeight();

        act(this::giveLesson);
        FxStage.picture(stage, "live-long-" + zoomPercent);

        Labeled sentence = (Labeled) view.lookup("#health-reason");
        assertThat(sentence.getHeight())
                .as("two lines")
                .isGreaterThan(2 * sentence.getFont().getSize());
        assertThat(sentence.isTextTruncated()).isFalse();
        assertThat(place(".headline").getHeight()).isEqualTo(height);
    }

    private void giveLesson() {
        Deployment lab = window.moment().deployment().get().orElseThrow();
        window.labs().set(Optional.of(WindowViewTest.NO_LABS));
        window.lesson().open(LessonCatalog.lesson("a-host-dies", Locale.ENGLISH));
        window.watch(lab);
    }

    @Test
    void aLessonOpensBesideThePicture() {
        openLab(1280, 720);
        act(() -> window.navigation().tab().set(Place.CONFIGURATION));

        act(this::giveLesson);

        assertThat(window.navigation().tab().get()).isEqualTo(Place.LIVE);
    }

    @Test
    void nothingMovesDuringAFailover() {
        openLab(1280, 720);
        List<Bounds> before = List.of(picture(), place("#weather"), place("#timeline-phases"));

        for (long micros : List.of(SampleDeployment.KILL - 1, SampleDeployment.FAIL, SampleDeployment.COVERED)) {
            act(() -> window.moment().seek(micros));
            assertThat(List.of(picture(), place("#weather"), place("#timeline-phases")))
                    .isEqualTo(before);
        }
    }

    @Test
    void theStoryIsReadBelowTheChaosPanelAndGetsItsRoomWhenThatIsFolded() {
        open(1440, 900, Locale.ENGLISH, new SampleDeployment(SampleDeployment.BOOT - 1));
        Bounds room = place(".story-scroll");

        assertThat(room.getMinY()).isGreaterThan(place("#weather").getMaxY());
        assertThat(FxStage.onFx(() -> view.lookupAll("#story .story-line").stream()
                        .filter(line -> room.contains(place(line)))
                        .count()))
                .isGreaterThanOrEqualTo(8);

        press("#chaos-toggle");
        assertThat(isShown(".chaos")).isFalse();
        assertThat(place(".story-scroll").getHeight()).isGreaterThan(room.getHeight() + 50);
    }

    @Test
    void besideAFailedPlanTheStoryKeepsItsRoomAndTheSwitchesStayInSight() {
        SampleDeployment lab = new SampleDeployment(SampleDeployment.START);
        open(1280, 720, Locale.ENGLISH, lab.offering(port));
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(0, 9)), SampleDeployment.HOST02_6381));
        act(() -> window.operations().apply());
        act(() -> port.happens(
                new OperationEvent.Begun(0), new OperationEvent.Failed(0, Reason.of(StepObstacle.SAID, "BUSYKEY"))));
        act(() -> {
            lab.setNow(SampleDeployment.FAIL);
            view.renderFrame(SampleDeployment.FAIL - SampleDeployment.START);
        });
        FxStage.picture(stage, "live-crowded");

        assertThat(place(".story-scroll").getHeight()).isGreaterThan(160);
        assertThat(isShown("#writes-running")).isTrue();
        assertThat(isShown("#heal-all")).isTrue();
        assertThat(isShown("#picture-kill-host03")).isTrue();
    }

    @Test
    void aLineOfTheStoryLeadsToItsMomentAndOneClickReplaysTheFailover() {
        openLab(1440, 900);

        act(() -> clickLine("#story", "promoted"));
        assertThat(window.moment().timeMicros().get()).isEqualTo(SampleDeployment.PROMOTION);
        act(() -> clickLine("#story", "killed"));
        assertThat(window.moment().timeMicros().get()).isEqualTo(SampleDeployment.KILL);
        act(() -> clickLine("#story-later", "promoted"));
        assertThat(window.moment().timeMicros().get()).isEqualTo(SampleDeployment.PROMOTION);

        FxStage.onFx(() -> {
            ((ButtonBase) view.lookup("#story-replay")).fire();
            assertThat(window.moment().timeMicros().get()).isEqualTo(SampleDeployment.KILL - 1_000_000);
            assertThat(window.moment().playing().get()).isTrue();
        });
    }

    private void clickLine(String story, String word) {
        view.lookupAll(story + " .story-text").stream()
                .filter(text -> ((Labeled) text).getText().contains(word))
                .findFirst()
                .orElseThrow()
                .fireEvent(new MouseEvent(
                        MouseEvent.MOUSE_CLICKED,
                        0,
                        0,
                        0,
                        0,
                        MouseButton.PRIMARY,
                        1,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        true,
                        null));
    }

    @Test
    void aLongStoryAndTheStepsOfAnOperationShareTheColumn() {
        openLab(1440, 900);
        act(this::stageMaintenance);
        act(() -> window.operations().apply());
        act(() -> port.happens(new OperationEvent.Begun(0)));
        FxStage.picture(stage, "live-running");

        Region strip = (Region) view.lookup("#operation-strip");
        assertThat(strip.getHeight())
                .isGreaterThan(0.9 * Math.min(strip.prefHeight(strip.getWidth()), strip.getMaxHeight()));
        assertThat(isShown("#story")).isTrue();
        assertThat(place(".story-scroll").getHeight()).isGreaterThan(100);
        assertThat(place(".story-scroll").getMaxY())
                .isLessThan(place("#operation-strip").getMinY());
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void everyPageLeadsToItsTabAndTheTopBarIsNotCut(String language) {
        open(1280, 720, Locale.of(language), new SampleRemote(ConnectionLabel.PROD).offering(port));
        Bounds last = place("#tab-configuration");
        assertThat(DeploymentPages.of(window.moment()))
                .extracting(DeploymentPage::place)
                .containsAll(Place.TABS);

        for (DeploymentPage page : DeploymentPages.of(window.moment())) {
            act(() -> view.run("show." + page.id()));
            FxStage.picture(stage, "page-" + page.id() + "-" + language);
            if (page.place() != Place.DRAWER) {
                String tab =
                        page.place() == Place.TABLES ? "live" : page.place().id();
                assertThat(((ToggleButton) view.lookup("#tab-" + tab)).isSelected())
                        .as(page.id())
                        .isTrue();
                assertThat(((ToggleButton) view.lookup("#section-" + page.id())).isSelected())
                        .as(page.id())
                        .isTrue();
            }
            assertThat(place("#tab-configuration")).isEqualTo(last);
        }

        Region bar = (Region) view.lookup(".top-bar");
        assertThat(FxStage.onFx(() -> bar.prefWidth(-1))).isLessThanOrEqualTo(1280);
        assertThat(isShown("#console-line")).isTrue();
        press("#console-toggle");
        assertThat(isShown("#console-line")).isFalse();
    }

    @Test
    void aPlanIsShownOnEveryTab() {
        openLab(1280, 720);
        press("#tab-configuration");
        assertThat(isShown("#side-column")).isFalse();

        act(this::stageMaintenance);

        assertThat(isShown("#operation-apply")).isTrue();
    }

    @Test
    void aTabWithoutPagesIsDisabled() {
        open(1280, 720, Locale.ENGLISH, new SampleRemote(ConnectionLabel.NONE).offering(port));
        press("#tab-data");

        act(() -> window.watch(SampleSimulation.at(SampleDeployment.END)));

        assertThat(Stream.of("#tab-data", "#tab-configuration"))
                .allMatch(
                        id -> isShown(id) && FxStage.onFx(() -> view.lookup(id).isDisabled()));
        assertThat(isShown("#console-toggle")).isFalse();
        assertThat(isShown(".headline")).isTrue();
    }

    @Test
    void theMenuOfAHostHasAllItsFaults() {
        SampleDeployment lab = new SampleDeployment(SampleDeployment.START);
        open(1280, 720, Locale.ENGLISH, lab);
        FaultItems items =
                new FaultItems(new LabControl(window.moment(), Runnable::run, (fault, reason) -> {}), Locale.ENGLISH);

        FxStage.onFx(() -> items.ofHost("host02").forEach(MenuItem::fire));

        assertThat(lab.injected())
                .startsWith(
                        new Fault.KillHost("host02"),
                        new Fault.PowerOffHost("host02"),
                        new Fault.Partition(List.of("host02")))
                .containsAll(FaultLines.usual("host02", true).stream()
                        .filter(fault -> fault.isPossibleIn(lab.kind()))
                        .toList());
    }

    @Test
    void aFinishedPlanLeavesOtherTabsTheirWidth() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(0, 9)), SampleDeployment.HOST02_6381));
        act(() -> window.operations().apply());
        act(() -> port.finishSteps(2));
        assertThat(isShown("#operation-close")).isTrue();

        press("#tab-configuration");
        assertThat(isShown("#side-column")).isFalse();
        press("#tab-live");
        assertThat(isShown("#operation-close")).isTrue();
    }

    @Test
    void aFinishedPlanGivesItsRoomToTheStoryOfAFailure() {
        SampleDeployment lab = new SampleDeployment(SampleDeployment.START);
        open(1280, 720, Locale.ENGLISH, lab.offering(port));
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(0, 9)), SampleDeployment.HOST02_6381));
        act(() -> window.operations().apply());
        act(() -> port.finishSteps(2));
        assertThat(isShown("#operation-close")).isTrue();

        act(() -> {
            lab.setNow(SampleDeployment.FAIL);
            view.renderFrame(SampleDeployment.FAIL - SampleDeployment.START);
        });
        assertThat(isShown("#operation-close")).isFalse();

        press("#chaos-toggle");
        assertThat(isShown("#operation-close")).isTrue();
    }

    @Test
    void theSecondHalfOfADoubleClickOnCancelDoesNotPressClose() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(0, 9)), SampleDeployment.HOST02_6381));
        act(() -> window.operations().apply());
        // all in one task of the window's thread, so that no time passes for animations
        act(() -> {
            view.lookup("#operation-cancel").fireEvent(mousePress(100));
            port.happens(new OperationEvent.Cancel());
            view.renderFrame(0);
            view.applyCss();
            Button close = (Button) view.lookup("#operation-close");

            close.fireEvent(mousePress(107));
            assertThat(close.isArmed()).isFalse();
            close.fireEvent(mousePress(130));
            assertThat(close.isArmed()).isTrue();
        });
    }

    private static MouseEvent mousePress(double x) {
        return new MouseEvent(
                MouseEvent.MOUSE_PRESSED,
                0,
                0,
                x,
                0,
                MouseButton.PRIMARY,
                1,
                false,
                false,
                false,
                false,
                true,
                false,
                false,
                false,
                false,
                true,
                null);
    }

    @Test
    void aFailedPlanCanBeClosedAndFoldedToItsReason() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(0, 9)), SampleDeployment.HOST02_6381));
        act(() -> window.operations().apply());
        act(() -> port.happens(
                new OperationEvent.Begun(0), new OperationEvent.Failed(0, Reason.of(StepObstacle.SAID, "BUSYKEY"))));
        FxStage.picture(stage, "live-failed");

        assertThat(place("#operation-strip").getHeight()).isLessThan(160);
        assertThat(place("#operation-strip").contains(place("#operation-end"))).isTrue();
    }

    @Test
    void theLegendCoversNothingAndEscClosesIt() {
        openLab(1280, 720);
        press("#picture-legend");
        assertThat(place(".legend").getMinX())
                .isGreaterThanOrEqualTo(place("#picture .canvas-view").getMaxX());

        act(() -> view.lookup("#picture-legend")
                .fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ESCAPE, false, false, false, false)));
        assertThat(isShown(".legend")).isFalse();
    }

    @Test
    void aQuestionOfTheConsoleStaysInItsDrawer() {
        open(1280, 720, Locale.ENGLISH, new SampleRemote(ConnectionLabel.NONE).offering(port));
        press("#console-toggle");
        act(() -> {
            Parts.show(view.lookup(".console-waiting"), true);
            ((Labeled) view.lookup(".console-waiting .label"))
                    .setText("This command changes something. Send it to all nodes of the deployment?");
        });
        FxStage.picture(stage, "live-console");

        assertThat(place(".drawer").contains(place("#console-line"))).isTrue();
        assertThat(place(".drawer").contains(place(".drawer #page-answer"))).isTrue();
    }
}
