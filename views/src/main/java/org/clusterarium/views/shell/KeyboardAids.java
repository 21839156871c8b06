package org.clusterarium.views.shell;

import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.geometry.Bounds;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Tooltip;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.util.Duration;
import javafx.util.Subscription;
import org.clusterarium.model.text.OperatingSystem;
import org.jspecify.annotations.Nullable;

/** Gives keyboard users what JavaFX gives only to the mouse: context menus, and the tooltips of buttons without words. */
final class KeyboardAids {
    private static final Duration TOOLTIP_AFTER = Duration.millis(600);
    /** On Windows, JavaFX itself opens context menus from the keyboard. */
    private static final boolean IS_WINDOWS = OperatingSystem.of(System.getProperties()) == OperatingSystem.WINDOWS;

    private final PauseTransition tooltipDelay = new PauseTransition(TOOLTIP_AFTER);
    private final Subscription subscription;
    private @Nullable Tooltip shown;

    KeyboardAids(Parent root, BooleanSupplier isKeyboardUsed) {
        root.addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
        subscription = root.sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe(owner -> {
            hide();
            if (isKeyboardUsed.getAsBoolean() && owner instanceof ButtonBase button && hasNoText(button)) {
                tooltipDelay.setOnFinished(event -> explain(button));
                tooltipDelay.playFromStart();
            }
        });
    }

    void dispose() {
        subscription.unsubscribe();
        hide();
    }

    private static boolean hasNoText(ButtonBase button) {
        return button.getContentDisplay() == ContentDisplay.GRAPHIC_ONLY
                || button.getText() == null
                || button.getText().isEmpty();
    }

    private void explain(ButtonBase button) {
        Bounds place = button.localToScreen(button.getLayoutBounds());
        Optional<String> help = Stream.of(AccessibleAttribute.HELP, AccessibleAttribute.TEXT)
                .map(attribute -> Objects.toString(button.queryAccessibleAttribute(attribute), ""))
                .filter(text -> !text.isBlank())
                .findFirst();
        if (place != null && button.isFocused() && help.isPresent()) {
            Tooltip tooltip = new Tooltip(help.get());
            tooltip.setAutoHide(true);
            tooltip.addEventFilter(KeyEvent.KEY_PRESSED, pressed -> tooltip.hide());
            tooltip.setConsumeAutoHidingEvents(false);
            tooltip.show(button, place.getMinX(), place.getMaxY());
            shown = tooltip;
        }
    }

    private void hide() {
        tooltipDelay.stop();
        if (shown != null) {
            shown.hide();
            shown = null;
        }
    }

    private void onKey(KeyEvent event) {
        // a key that has just moved the focus leaves the next tooltip alone
        if (!event.isConsumed()) {
            hide();
        }
        boolean asksForMenu =
                event.getCode() == KeyCode.CONTEXT_MENU || event.getCode() == KeyCode.F10 && event.isShiftDown();
        if (asksForMenu && !IS_WINDOWS && event.getTarget() instanceof Node owner) {
            Bounds scene = owner.localToScene(owner.getLayoutBounds());
            Bounds screen = owner.localToScreen(owner.getLayoutBounds());
            event.consume();
            owner.fireEvent(new ContextMenuEvent(
                    ContextMenuEvent.CONTEXT_MENU_REQUESTED,
                    scene.getCenterX(),
                    scene.getCenterY(),
                    screen.getCenterX(),
                    screen.getCenterY(),
                    true,
                    null));
        }
    }
}
