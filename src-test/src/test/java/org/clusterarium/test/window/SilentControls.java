package org.clusterarium.test.window;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Cell;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.ListCell;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.Spinner;
import javafx.scene.control.TableCell;
import javafx.scene.control.TreeCell;

/** Asks each control for what JavaFX hands to screen readers: role, name and value (WCAG 4.1.2). */
final class SilentControls {
    /** The text of these is their value. Only a label can name them. */
    private static final Set<AccessibleRole> FIELDS = Set.of(
            AccessibleRole.TEXT_FIELD,
            AccessibleRole.TEXT_AREA,
            AccessibleRole.PASSWORD_FIELD,
            AccessibleRole.COMBO_BOX,
            AccessibleRole.SPINNER);
    /** Screen readers skip these. */
    private static final Set<AccessibleRole> HIDDEN = Set.of(AccessibleRole.NODE, AccessibleRole.PARENT);
    /** What a record or an object prints of itself. */
    private static final Pattern JAVA = Pattern.compile("[A-Z]\\w+\\[\\w*=?|@[0-9a-f]{6,}|, ,");

    private final List<String> found = new ArrayList<>();

    private SilentControls() {}

    /** One line for each fault. On the window's thread. */
    static List<String> in(Parent root) {
        SilentControls controls = new SilentControls();
        controls.look(root);
        return controls.found;
    }

    private void look(Node node) {
        if (!node.isVisible()) {
            return;
        }
        if (node instanceof ListCell || node instanceof TreeCell || node instanceof TableCell) {
            askCell((Cell<?>) node);
        } else if (node.isFocusTraversable() || node instanceof ProgressIndicator) {
            ask(node);
        }
        if (node instanceof Parent parent && !(node instanceof ComboBoxBase || node instanceof Spinner)) {
            parent.getChildrenUnmodifiable().forEach(this::look);
        }
    }

    private void askCell(Cell<?> cell) {
        if (!cell.isEmpty() && cell.getGraphic() != null && text(cell).isBlank()) {
            fault(cell, "says nothing");
        }
    }

    private void ask(Node control) {
        AccessibleRole role = (AccessibleRole) control.queryAccessibleAttribute(AccessibleAttribute.ROLE);
        String label =
                control.queryAccessibleAttribute(AccessibleAttribute.LABELED_BY) instanceof Node by ? text(by) : "";
        boolean isField = FIELDS.contains(role);
        if (HIDDEN.contains(role)) {
            fault(control, "has no role");
        }
        if (label.isBlank() && (isField || text(control).isBlank())) {
            fault(control, "has no name");
        }
        if (isField && control.getAccessibleText() != null) {
            fault(control, "hides its value");
        }
        if (JAVA.matcher(text(control)).find() && !(isField && role != AccessibleRole.COMBO_BOX)) {
            fault(control, "says " + text(control));
        }
    }

    private static String text(Node node) {
        return Objects.toString(node.queryAccessibleAttribute(AccessibleAttribute.TEXT), "");
    }

    private void fault(Node node, String what) {
        found.add(name(node) + " " + what);
    }

    /** Enough to find it in the code. */
    static String name(Node node) {
        Node known = node;
        while (known.getId() == null && known.getParent() != null) {
            known = known.getParent();
        }
        return "#" + known.getId() + " " + node.getClass().getName().replaceAll(".*\\.", "") + node.getStyleClass();
    }
}
