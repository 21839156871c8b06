package org.clusterarium.views.control;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Control;
import org.jspecify.annotations.Nullable;

/** The controls at which the Tab key stops. */
public final class TabStops {
    private TabStops() {}

    /** Those of a part of the window, in their order. A control is there only after its first layout. */
    public static List<Node> in(Node part) {
        return stops(part).toList();
    }

    private static Stream<Node> stops(Node node) {
        if (!node.isVisible() || node.isDisabled()) {
            return Stream.empty();
        }
        Stream<Node> own = node.isFocusTraversable() ? Stream.of(node) : Stream.empty();
        boolean isWhole = node.isFocusTraversable() && node instanceof Control;
        return node instanceof Parent parent && !isWhole
                ? Stream.concat(own, parent.getChildrenUnmodifiable().stream().flatMap(TabStops::stops))
                : own;
    }

    /** Whether a node is this part, or lies inside it. */
    public static boolean isWithin(Node part, @Nullable Node node) {
        Node at = node;
        while (at != null && at != part) {
            at = at.getParent();
        }
        return at != null;
    }
}
