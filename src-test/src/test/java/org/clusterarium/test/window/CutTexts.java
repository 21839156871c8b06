package org.clusterarium.test.window;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.text.Text;

/** Texts that end in an ellipsis, or lie beyond an edge to which the user cannot scroll (WCAG 1.4.4). */
final class CutTexts {
    /** Pixels; the box of a text is a little larger than its letters. */
    private static final double SLACK = 3;

    private static final double FAR = 1e6;

    private final List<String> found = new ArrayList<>();

    private CutTexts() {}

    /** One line for each text. On the window's thread. */
    static List<String> in(Parent root) {
        CutTexts texts = new CutTexts();
        texts.look(
                root,
                new BoundingBox(
                        0, 0, root.getScene().getWidth(), root.getScene().getHeight()),
                true);
        return texts.found;
    }

    /** @param clips false for the viewport of something that scrolls */
    private void look(Node node, Bounds room, boolean clips) {
        // the caret leads to all of a field, and a menu to all tabs
        if (!node.isVisible()
                || node instanceof TextInputControl
                || node.getStyleClass().contains("headers-region")) {
            return;
        }
        if (node instanceof TableView<?> table && hidesColumns(table)) {
            found.add(SilentControls.name(node) + " has columns beyond its edge, and does not scroll");
        }
        // the user can widen a column
        if (node instanceof Labeled label
                && label.isTextTruncated()
                && label.getContentDisplay() != ContentDisplay.GRAPHIC_ONLY
                && !(node instanceof TableCell)) {
            found.add(SilentControls.name(node) + " is shortened: " + label.getText());
        } else if (node instanceof Text text && !text.getText().isBlank() && !fits(text, room)) {
            found.add(SilentControls.name(node.getParent()) + " is beyond the edge: " + text.getText());
        } else if (node instanceof Parent parent) {
            boolean scrolls = node instanceof ScrollPane || node instanceof VirtualFlow;
            Bounds inner = scrolls || node.getStyleClass().contains("column-header-background")
                    ? reach(node, room)
                    : clips && node.getClip() != null
                            ? common(room, node.localToScene(node.getClip().getBoundsInParent()))
                            : room;
            parent.getChildrenUnmodifiable().forEach(child -> look(child, inner, !scrolls));
        }
    }

    private static boolean hidesColumns(TableView<?> table) {
        return !TableView.UNCONSTRAINED_RESIZE_POLICY.equals(table.getColumnResizePolicy())
                && table.getVisibleLeafColumns().stream()
                                .mapToDouble(TableColumn::getWidth)
                                .sum()
                        > table.getWidth() + SLACK;
    }

    private Bounds reach(Node scroller, Bounds room) {
        Bounds own = scroller.localToScene(scroller.getLayoutBounds());
        if (scroller instanceof ScrollPane pane && pane.getHbarPolicy() == ScrollPane.ScrollBarPolicy.NEVER) {
            Bounds shown = common(own, room);
            return new BoundingBox(shown.getMinX(), -FAR, shown.getWidth(), 2 * FAR);
        }
        return new BoundingBox(-FAR, -FAR, 2 * FAR, 2 * FAR);
    }

    private static boolean fits(Text text, Bounds room) {
        Bounds own = text.localToScene(text.getLayoutBounds());
        return own.getMinX() >= room.getMinX() - SLACK
                && own.getMaxX() <= room.getMaxX() + SLACK
                && own.getMinY() >= room.getMinY() - SLACK
                && own.getMaxY() <= room.getMaxY() + SLACK;
    }

    private static Bounds common(Bounds one, Bounds other) {
        double x = Math.max(one.getMinX(), other.getMinX());
        double y = Math.max(one.getMinY(), other.getMinY());
        return new BoundingBox(
                x,
                y,
                Math.max(0, Math.min(one.getMaxX(), other.getMaxX()) - x),
                Math.max(0, Math.min(one.getMaxY(), other.getMaxY()) - y));
    }
}
