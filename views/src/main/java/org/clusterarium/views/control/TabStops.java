package org.clusterarium.views.control;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Control;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/** The controls at which the Tab key stops. */
public final class TabStops {
    private TabStops() {}

    /** The tab stops inside a node, in order. A control is included only after its first layout. */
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

    /** Makes many controls of one kind a single stop: Tab leaves them, and the arrow keys go from one to the next. */
    public static void join(Parent group) {
        group.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            boolean isTab = event.getCode() == KeyCode.TAB;
            // in a text, left and right move the caret
            boolean isText = event.getTarget() instanceof TextInputControl;
            boolean isBack = isTab
                    ? event.isShiftDown()
                    : event.getCode() == KeyCode.UP || event.getCode() == KeyCode.LEFT && !isText;
            boolean isForward = event.getCode() == KeyCode.DOWN || event.getCode() == KeyCode.RIGHT && !isText;
            boolean hasOtherModifier = event.isShortcutDown() || event.isAltDown() || (!isTab && event.isShiftDown());
            if (!(isTab || isBack || isForward) || hasOtherModifier) {
                return;
            }
            List<Node> tabOrder = isBack ? in(group).reversed() : in(group);
            if (event.getTarget() instanceof Node owner && tabOrder.contains(owner)) {
                // Tab moves on from the last control, so it leaves the group; an arrow key stops there
                if (isTab || owner != tabOrder.getLast()) {
                    (isTab ? tabOrder.getLast() : owner)
                            .requestFocusTraversal(isBack ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
                }
                event.consume();
            }
        });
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
