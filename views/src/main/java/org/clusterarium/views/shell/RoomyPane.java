package org.clusterarium.views.shell;

import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;

/** Keeps a page at a readable minimum size, and scrolls it if the window is smaller, as with large text on a small screen. */
final class RoomyPane extends StackPane {
    /** A window that is smaller than this counts as small. */
    private static final double SMALL_BELOW_EM = 50;
    /** The minimum height of the page. */
    private static final double HEIGHT_EM = 50;

    private static final double WIDTH_EM = 62;

    private final WindowViewModel window;
    private final Region page;
    private final ScrollPane scroll = new ScrollPane();
    private final Subscription updates;
    private boolean isMinSizeEnabled;

    RoomyPane(WindowViewModel window, Region page) {
        this.window = window;
        this.page = page;
        scroll.getStyleClass().add("bare-scroll");
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        getChildren().setAll(page);
        updates = window.appearance().zoomPercent().subscribe(percent -> requestLayout());
    }

    /** Enables the minimum size. It is off for tables, which fit any size, and for presentations, where the audience cannot scroll. */
    void setMinSizeEnabled(boolean wanted) {
        isMinSizeEnabled = wanted;
        requestLayout();
    }

    void dispose() {
        updates.unsubscribe();
    }

    /** Decides whether to scroll. By the time of the layout, zoom, size and presentation mode all have their new values. */
    @Override
    protected void layoutChildren() {
        double em = window.appearance().em();
        boolean isSmall = isMinSizeEnabled
                && (getScene().getHeight() < SMALL_BELOW_EM * em || getScene().getWidth() < WIDTH_EM * em);
        page.setMinSize(isSmall ? WIDTH_EM * em : USE_COMPUTED_SIZE, isSmall ? HEIGHT_EM * em : USE_COMPUTED_SIZE);
        if (isSmall != (scroll.getContent() != null)) {
            scroll.setContent(isSmall ? page : null);
            getChildren().setAll(isSmall ? scroll : page);
            applyCss();
        }
        super.layoutChildren();
    }
}
