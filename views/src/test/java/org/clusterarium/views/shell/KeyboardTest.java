package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import javafx.application.Platform;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.control.TabStops;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.testfx.api.FxRobot;
import org.testfx.util.WaitForAsyncUtils;

/** A user without a mouse. */
@Tag("slow")
class KeyboardTest {
    private static final String PICTURE = ".pictures .canvas-view";

    private final SampleOperations operations = new SampleOperations();
    private final FxRobot robot = new FxRobot();
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Platform::runLater);
    private WindowView view;
    private Stage stage;

    @BeforeEach
    void open() {
        view = FxStage.onFx(() -> {
            window.watch(new SampleDeployment(SampleDeployment.START + 1_000_000).offering(operations));
            return new WindowView(window);
        });
        stage = FxStage.show(view, Theme.DARK, 1440, 900);
        FxStage.onFx(stage::requestFocus);
        FxStage.settle(stage, () -> view.renderFrame(0));
        robot.targetWindow(stage);
    }

    @AfterEach
    void close() {
        FxStage.onFx(() -> {
            view.dispose();
            stage.close();
        });
    }

    private static void until(BooleanSupplier condition) throws TimeoutException {
        WaitForAsyncUtils.waitFor(20, TimeUnit.SECONDS, () -> FxStage.onFx(condition::getAsBoolean));
    }

    private Node owner() {
        return stage.getScene().getFocusOwner();
    }

    private void awaitFocusIn(String selector) throws TimeoutException {
        until(() -> view.lookupAll(selector).stream().anyMatch(part -> TabStops.isWithin(part, owner())));
    }

    private void focus(String selector) {
        FxStage.onFx(() -> view.lookup(selector).requestFocus());
    }

    private void search(String words) throws TimeoutException {
        robot.type(KeyCode.F1);
        awaitFocusIn("#palette-field");
        FxStage.onFx(() -> ((TextField) owner()).setText(words));
    }

    private static boolean isShowing(Class<? extends Window> kind) {
        return Window.getWindows().stream().anyMatch(kind::isInstance);
    }

    @Test
    void theFocusGoesIntoThePageThatWasOpenedAndF6LeadsOn() throws TimeoutException {
        search("show.events");
        robot.type(KeyCode.ENTER);
        awaitFocusIn("#events-list");
        robot.type(KeyCode.F6);
        awaitFocusIn(".top-bar");

        search("show.slotmap");
        robot.type(KeyCode.ENTER);
        awaitFocusIn(".slot-map");
        robot.type(KeyCode.HOME, KeyCode.RIGHT);
        until(() -> owner().getAccessibleText().startsWith("slot 1 →"));

        robot.type(KeyCode.F6);
        until(() -> !view.lookup(".slot-map").isFocusWithin());
        focus("#timeline-speed");
        robot.type(KeyCode.SPACE);
        until(() -> ((ChoiceBox<?>) owner()).isShowing());
        assertThat(FxStage.onFx(() -> window.moment().playing().get())).isTrue();
        robot.type(KeyCode.ESCAPE);
    }

    @Test
    void aDialogGivesTheFocusBackAndAStagedPlanTakesIt() throws TimeoutException {
        FxStage.onFx(() -> window.selection().node().set(Optional.of(SampleDeployment.HOST02_6381)));
        focus(PICTURE);
        robot.type(KeyCode.DELETE);
        awaitFocusIn(".wizard-form");
        Node wizard = FxStage.onFx(() -> view.lookup("#wizard"));
        assertThat(wizard.getAccessibleRole()).isEqualTo(AccessibleRole.DIALOG);
        assertThat(wizard.getAccessibleText()).isEqualTo("Remove a node");
        robot.type(KeyCode.ESCAPE);
        awaitFocusIn(PICTURE);

        robot.type(KeyCode.DELETE);
        awaitFocusIn(".wizard-form");
        until(() -> !view.lookup("#wizard-next").isDisabled());
        robot.type(KeyCode.ENTER);
        awaitFocusIn("#operation-strip");
        robot.type(KeyCode.ENTER);
        assertThat(operations.started()).as("a second Enter applies nothing").isEmpty();

        focus(PICTURE);
        robot.push(KeyCode.SHORTCUT, KeyCode.ENTER);
        until(() -> !operations.started().isEmpty()
                || window.operations().confirmation().get().isPresent());
    }

    @Test
    void theSearchAnnouncesEachChoiceAndTypingGoesOn() throws TimeoutException {
        search("zoom");
        assertThat(FxStage.onFx(() -> ((Node) owner().queryAccessibleAttribute(AccessibleAttribute.LABELED_BY))
                        .queryAccessibleAttribute(AccessibleAttribute.TEXT)))
                .asString()
                .startsWith("What do you want to do?");
        robot.type(KeyCode.DOWN);
        until(() -> owner().queryAccessibleAttribute(AccessibleAttribute.FOCUS_ITEM) instanceof Node row
                && row.getAccessibleText().startsWith("Zoom out"));
        robot.type(KeyCode.I);
        until(() -> owner() instanceof TextField field && field.getText().equals("zoomi"));
        robot.type(KeyCode.ENTER);
        until(() -> window.appearance().zoomPercent().get() == 110);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows opens the menu itself, but not in a headless test")
    void menusAndTooltipsNeedNoMouse() throws TimeoutException {
        robot.type(KeyCode.TAB);
        awaitFocusIn("#fleet-button");
        until(() -> isShowing(Tooltip.class));

        FxStage.onFx(() -> window.selection().node().set(Optional.of(SampleDeployment.HOST02_6381)));
        focus(PICTURE);
        robot.push(KeyCode.SHIFT, KeyCode.F10);
        until(() -> isShowing(ContextMenu.class));
        robot.type(KeyCode.ESCAPE);
    }

    @Test
    void theLegendAndTheValuesOfANodeAreOneStopEach() throws TimeoutException {
        FxStage.onFx(() -> {
            view.run("show.state");
            ((ButtonBase) view.lookup("#picture-legend")).fire();
            window.selection().node().set(Optional.of(SampleDeployment.HOST02_6381));
        });
        FxStage.settle(stage, () -> view.renderFrame(0));
        for (String selector : List.of(".legend", ".inspector-grid")) {
            List<Node> members = FxStage.onFx(() -> TabStops.in(view.lookup(selector)));
            FxStage.onFx(() -> members.getFirst().requestFocus());
            robot.type(KeyCode.DOWN);
            until(() -> owner() == members.get(1));
            robot.type(KeyCode.TAB);
            until(() -> !members.contains(owner()));
            robot.push(KeyCode.SHIFT, KeyCode.TAB);
            until(() -> owner() == members.getLast());
            robot.push(KeyCode.SHIFT, KeyCode.TAB);
            until(() -> !members.contains(owner()));
        }
    }

    @Test
    void theFocusDoesNotJumpToTheTopBarWhenItsControlVanishes() throws TimeoutException {
        FxStage.settle(stage, () -> view.renderFrame(0));
        Node kill = FxStage.onFx(() -> view.lookup("#picture-kill-host01"));
        FxStage.onFx(kill::requestFocus);
        until(() -> owner() == kill);

        FxStage.onFx(() -> window.show(new Page.Empty()));

        until(() -> owner() == view.content());
    }

    @Test
    void zoomLeavesNothingOutsideTheWindowAndWideWindowsHaveLargerText() throws TimeoutException {
        for (int percent : new int[] {200, 100}) {
            FxStage.onFx(() -> window.appearance().zoomPercent().set(percent));
            FxStage.settle(stage, () -> view.renderFrame(0));
            Node bar = FxStage.onFx(() -> view.lookup(".top-bar"));
            assertThat(FxStage.onFx(
                            () -> bar.localToScene(bar.getLayoutBounds()).getMaxX()))
                    .isEqualTo(1440);
        }
        FxStage.onFx(() -> stage.setWidth(1920));
        until(() ->
                Math.abs(((Labeled) view.lookup("#palette-button")).getFont().getSize() - 15.6) < 0.01);
    }

    @Test
    void theSpaceBarDoesNotCloseALessonThatWasOpenedByKeys() throws TimeoutException {
        robot.type(KeyCode.SHIFT);
        FxStage.onFx(() -> window.lesson().open(LessonCatalog.lesson("a-host-dies", Locale.ENGLISH)));
        awaitFocusIn("#lesson");

        robot.type(KeyCode.SPACE);

        assertThat(FxStage.onFx(() -> window.lesson().lesson().get())).isPresent();
    }
}
