package org.clusterarium.views.control;

import javafx.event.EventHandler;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Control;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

/** Lazily created tooltips. Each tooltip is a window with its own scene, so it is created only when the pointer first enters its node. */
public final class Hint {
    private static final String KEY = "hint";

    private Hint() {}

    /** Sets or changes a node's tooltip text, and its help text for screen readers. */
    public static void explain(Node node, String text) {
        node.setAccessibleHelp(text);
        Object known = node.getProperties().get(KEY);
        if (known instanceof Tooltip tooltip) {
            tooltip.setText(text);
            return;
        }
        node.getProperties().put(KEY, text);
        if (known == null) {
            node.addEventHandler(MouseEvent.MOUSE_ENTERED, new FirstVisit(node));
        }
    }

    /** Shows the help text of a node now, until the next click or key. */
    public static void showBelow(Node node) {
        Tooltip tooltip = new Tooltip(node.getAccessibleHelp());
        tooltip.setAutoHide(true);
        tooltip.setConsumeAutoHidingEvents(false);
        tooltip.addEventFilter(KeyEvent.KEY_PRESSED, pressed -> tooltip.hide());
        Bounds bounds = node.localToScreen(node.getLayoutBounds());
        tooltip.show(node, bounds.getMinX(), bounds.getMaxY());
    }

    private record FirstVisit(Node node) implements EventHandler<MouseEvent> {
        @Override
        public void handle(MouseEvent entered) {
            node.removeEventHandler(MouseEvent.MOUSE_ENTERED, this);
            Tooltip tooltip = new Tooltip(String.valueOf(node.getProperties().get(KEY)));
            node.getProperties().put(KEY, tooltip);
            if (node instanceof Control control) {
                control.setTooltip(tooltip);
            } else {
                Tooltip.install(node, tooltip);
            }
        }
    }
}
