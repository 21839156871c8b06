package org.clusterarium.views.control;

import javafx.application.Platform;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/** A scroll pane for details. It prefers the height of its content and scrolls only if there is less room. */
public final class DetailsScroll extends ScrollPane {
    private final Region content;
    private @Nullable Node partToReveal;
    private double lastContentHeight;

    public DetailsScroll(Region content) {
        super(content);
        this.content = content;
        // one part that cannot shrink must not push the others over the edge
        content.setMinWidth(0);
        getStyleClass().add("bare-scroll");
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
    }

    /** Scrolls until this part of the content is the first one seen, or the last page is. */
    public void reveal(Node part) {
        partToReveal = part;
        lastContentHeight = 0;
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        Node part = partToReveal;
        double viewportHeight = getViewportBounds().getHeight();
        if (part != null && viewportHeight > 0 && content.getHeight() > 0) {
            content.layout();
            if (content.getHeight() == lastContentHeight) {
                partToReveal = null;
            } else {
                // lay out again until the height is stable: a scroll bar that has just appeared may rewrap the text
                lastContentHeight = content.getHeight();
                Platform.runLater(this::requestLayout);
            }
            double hidden = content.getHeight() - viewportHeight;
            setVvalue(hidden <= 0 ? 0 : Math.min(1, part.getBoundsInParent().getMinY() / hidden));
        }
    }

    /** Wrapped text makes the height depend on the width. */
    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    /** Uses the content's height; the JavaFX default is the same for every content. */
    @Override
    protected double computePrefHeight(double width) {
        return snappedTopInset() + content.prefHeight(width) + snappedBottomInset();
    }
}
