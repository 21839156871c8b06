package org.clusterarium.views.shell;

import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;

/** With large text on a small screen, a page keeps a size at which all its parts can be read, and scrolls. */
final class RoomyPane extends StackPane {
    /** A window that is smaller than this counts as small. */
    private static final double SMALL_BELOW_EM = 50;
    /** The least height of the page. */
    private static final double HEIGHT_EM = 50;

    private static final double WIDTH_EM = 62;

    private final WindowViewModel window;
    private final Region page;
    private final ScrollPane scroll = new ScrollPane();
    private final Subscription updates;
    private boolean isWanted;

    RoomyPane(WindowViewModel window, Region page) {
        this.window = window;
        this.page = page;
        scroll.getStyleClass().add("bare-scroll");
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        getChildren().setAll(page);
        updates = window.zoomPercent().subscribe(percent -> requestLayout());
    }

    /** Tables fit themselves into any room, and a class cannot scroll. */
    void setWanted(boolean wanted) {
        isWanted = wanted;
        requestLayout();
    }

    void dispose() {
        updates.unsubscribe();
    }

    /** Decides here, when zoom, size and presentation all have their new values. */
    @Override
    protected void layoutChildren() {
        double em = window.em();
        boolean isSmall = isWanted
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
