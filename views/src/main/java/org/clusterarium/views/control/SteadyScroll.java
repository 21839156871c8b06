package org.clusterarium.views.control;

import javafx.scene.Node;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.ScrollPane;

/** Scroll panes whose content keeps its width. */
public final class SteadyScroll {
    /** The fraction of the viewport that one page scrolls. Some lines stay visible, so that the reader finds the place again. */
    private static final double PAGE_FRACTION = 0.85;

    private SteadyScroll() {}

    /** Always reserves space for the scroll bar. Otherwise text would rewrap when it appears, and move the buttons that the user is about to press. */
    public static ScrollPane of(ScrollPane pane) {
        pane.setVbarPolicy(ScrollPane.ScrollBarPolicy.ALWAYS);
        pane.skinProperty().subscribe(skin -> {
            if (pane.lookup(".scroll-bar:vertical") instanceof ScrollBar bar) {
                // make the bar transparent while the whole content fits
                bar.opacityProperty().bind(bar.visibleAmountProperty().map(part -> part.doubleValue() < 0.999 ? 1 : 0));
            }
        });
        return pane;
    }

    /** Scrolls the pane around a part so that the part is at its top, as far as that is possible. Does nothing outside a scroll pane. */
    public static void toTop(Node part) {
        Node around = part;
        while (around != null && !(around instanceof ScrollPane)) {
            around = around.getParent();
        }
        if (around instanceof ScrollPane pane) {
            pane.applyCss();
            pane.layout();
            Node content = pane.getContent();
            double hidden = content.getLayoutBounds().getHeight()
                    - pane.getViewportBounds().getHeight();
            double top = content.sceneToLocal(part.localToScene(0, 0)).getY();
            pane.setVvalue(hidden <= 0 ? 0 : Math.min(1, top / hidden));
        }
    }

    /**
     * Scrolls by almost a screen; false if that end was visible already.
     *
     * @param direction 1 for down, -1 for up
     */
    public static boolean page(ScrollPane pane, int direction) {
        double visible = pane.getViewportBounds().getHeight();
        double hidden = pane.getContent() == null || visible == 0
                ? 0
                : pane.getContent().getLayoutBounds().getHeight() - visible;
        double pixelsToEnd = hidden * (direction > 0 ? 1 - pane.getVvalue() : pane.getVvalue());
        if (pixelsToEnd < 1) {
            return false;
        }
        pane.setVvalue(Math.clamp(pane.getVvalue() + direction * PAGE_FRACTION * visible / hidden, 0, 1));
        return true;
    }
}
