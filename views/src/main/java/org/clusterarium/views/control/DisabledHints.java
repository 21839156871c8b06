package org.clusterarium.views.control;

import javafx.scene.control.Control;
import javafx.scene.layout.Pane;

/** Tooltips that work on disabled controls too: a disabled control takes no mouse events, the box around it does. */
public final class DisabledHints {
    private DisabledHints() {}

    /** Sets the tooltip on the control and on its box: the control gets the mouse events while it is enabled, the box otherwise. */
    public static void explain(Pane box, Control control, String text) {
        Hint.explain(box, text);
        Hint.explain(control, text);
    }
}
