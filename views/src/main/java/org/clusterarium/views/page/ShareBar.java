package org.clusterarium.views.page;

import javafx.scene.layout.Region;

/** A bar beside a figure in a table. Its length is the figure's share of a whole. */
public final class ShareBar extends Region {
    private static final double MIN_PIXELS = 2;

    private final Region fill = new Region();
    private final double share;

    /** @param part from 0 to the whole; 0 shows no bar */
    public ShareBar(double part, double whole) {
        share = whole > 0 ? Math.clamp(part / whole, 0, 1) : 0;
        getStyleClass().add("share-bar");
        fill.getStyleClass().add("fill");
        fill.setVisible(share > 0);
        getChildren().add(fill);
    }

    @Override
    protected void layoutChildren() {
        fill.resizeRelocate(0, 0, Math.max(MIN_PIXELS, share * getWidth()), getHeight());
    }
}
