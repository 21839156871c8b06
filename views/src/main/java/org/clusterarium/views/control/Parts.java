package org.clusterarium.views.control;

import javafx.scene.Node;

/** Shows and hides parts of a view. */
public final class Parts {
    private Parts() {}

    /** A hidden part takes no room, and neither the Tab key nor a screen reader finds it. */
    public static void show(Node part, boolean isShown) {
        part.setVisible(isShown);
        part.setManaged(isShown);
    }
}
