package org.clusterarium.views.control;

import javafx.scene.control.ScrollBar;
import javafx.scene.control.ScrollPane;

/** Scroll panes whose content keeps its width. */
public final class SteadyScroll {
    /** Some lines stay visible, so that the reader finds the place again. */
    private static final double SCREEN = 0.85;

    private SteadyScroll() {}

    /** Keeps the place of the scroll bar free: words would be wrapped anew when it comes, and move the buttons that the user is about to press. */
    public static ScrollPane of(ScrollPane pane) {
        pane.setVbarPolicy(ScrollPane.ScrollBarPolicy.ALWAYS);
        pane.skinProperty().subscribe(skin -> {
            if (pane.lookup(".scroll-bar:vertical") instanceof ScrollBar bar) {
                bar.opacityProperty().bind(bar.visibleAmountProperty().map(part -> part.doubleValue() < 0.999 ? 1 : 0));
            }
        });
        return pane;
    }

    /** Scrolls down by almost a screen; false if the end was visible already. */
    public static boolean down(ScrollPane pane) {
        double visible = pane.getViewportBounds().getHeight();
        double hidden = pane.getContent() == null || visible == 0
                ? 0
                : pane.getContent().getLayoutBounds().getHeight() - visible;
        if (hidden * (1 - pane.getVvalue()) < 1) {
            return false;
        }
        pane.setVvalue(Math.min(1, pane.getVvalue() + SCREEN * visible / hidden));
        return true;
    }
}
