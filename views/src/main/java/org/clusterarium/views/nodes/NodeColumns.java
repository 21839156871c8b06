package org.clusterarium.views.nodes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.scene.control.TableColumn;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;
import org.clusterarium.model.topology.NodeId;

/**
 * Shows as many columns of the table of nodes as fit beside each other, the most useful ones first. The user's choices in the table's menu take precedence. The
 * table only scrolls sideways if the user wants more columns than fit.
 */
final class NodeColumns {
    /** The most useful first. */
    private static final List<String> ORDER = List.of(
            "name",
            "role",
            "memory",
            "commands",
            "keys",
            "slots",
            "lag",
            "shard",
            "answer",
            "clients",
            "slowlog",
            "uptime",
            "worst",
            "version",
            "unsaved",
            "hits",
            "fragmentation");
    /** The padding around a cell's text. */
    private static final double PADDING_EM = 1.7;
    /** The sign of a node beside its role. */
    private static final double GLYPH_EM = 1.6;
    /** The room for the button of the menu, and for a scroll bar below it. */
    private static final double MENU_EM = 1.4;

    /**
     * @param text of a cell
     * @param standsOut whether the figure of a row is much worse than usual
     */
    record Column(
            String id,
            TableColumn<NodeRow, NodeRow> view,
            Function<NodeRow, String> text,
            Predicate<NodeRow> standsOut) {}

    private final List<Column> columns = new ArrayList<>();
    private final Map<Column, Boolean> userVisibility = new HashMap<>();
    /** The longest text of each column. It never shrinks while the same nodes are shown: figures change all the time, and columns must not jump. */
    private final Map<Column, String> longest = new HashMap<>();

    /** The columns in which a value has stood out. They get room before the other automatic columns. */
    private final Set<Column> urgent = new HashSet<>();

    private Set<NodeId> nodes = Set.of();
    private List<Object> lastFitInputs = List.of();
    private boolean isFitting;
    private final Runnable onChoice;

    /** @param onChoice called when the user has shown or hidden a column */
    NodeColumns(Runnable onChoice) {
        this.onChoice = onChoice;
    }

    void add(Column column) {
        columns.add(column);
        columns.sort(Comparator.comparingInt(one -> ORDER.indexOf(one.id())));
        column.view().visibleProperty().subscribe((before, isVisible) -> {
            if (!isFitting) {
                userVisibility.put(column, isVisible);
                onChoice.run();
            }
        });
    }

    /** @param width of the table in pixels */
    void fit(List<NodeRow> rows, double width, Font font) {
        updateLongestAndUrgent(rows);
        List<Object> now = List.of(Map.copyOf(longest), Map.copyOf(userVisibility), Set.copyOf(urgent), width, font);
        if (now.equals(lastFitInputs) || rows.isEmpty()) {
            return;
        }
        lastFitInputs = now;
        Map<Column, Double> shown = new HashMap<>();
        double room = width - MENU_EM * font.getSize();
        for (Column column : columns.stream()
                .sorted(Comparator.comparing((Column one) -> !userVisibility.containsKey(one))
                        .thenComparing(one -> !one.id().equals("name") && !urgent.contains(one)))
                .toList()) {
            double neededWidth = width(column, font);
            boolean isShownByDefault = longest.containsKey(column) && (neededWidth <= room || shown.isEmpty());
            if (userVisibility.getOrDefault(column, isShownByDefault)) {
                shown.put(column, neededWidth);
                room -= neededWidth;
            }
        }
        double spare = Math.floor(Math.max(0, room) / Math.max(1, shown.size()));
        isFitting = true;
        columns.forEach(column -> column.view().setVisible(shown.containsKey(column)));
        shown.forEach((column, neededWidth) -> column.view().setPrefWidth(neededWidth + spare));
        isFitting = false;
    }

    private void updateLongestAndUrgent(List<NodeRow> rows) {
        Set<NodeId> ids = rows.stream().map(NodeRow::id).collect(Collectors.toSet());
        if (!ids.equals(nodes)) {
            nodes = ids;
            longest.clear();
            urgent.clear();
        }
        for (Column column : columns) {
            rows.stream()
                    .map(column.text())
                    .max(Comparator.comparingInt(String::length))
                    .filter(text ->
                            text.length() > longest.getOrDefault(column, "").length())
                    .ifPresent(text -> longest.put(column, text));
            if (rows.stream().anyMatch(column.standsOut())) {
                urgent.add(column);
            }
        }
    }

    private double width(Column column, Font font) {
        double glyph = column.id().equals("role") ? GLYPH_EM * font.getSize() : 0;
        // measure in bold: a figure that stands out is bold, and another name of the same length can be wider
        double text =
                width(longest.getOrDefault(column, ""), Font.font(font.getFamily(), FontWeight.BOLD, font.getSize()))
                        + glyph;
        return Math.ceil(Math.max(text, width(column.view().getText(), font)) + PADDING_EM * font.getSize());
    }

    private static double width(String text, Font font) {
        Text measured = new Text(text);
        measured.setFont(font);
        return measured.getLayoutBounds().getWidth();
    }
}
