package org.clusterarium.views.investigate;

import java.util.List;
import java.util.function.BiConsumer;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.views.words.InvestigationWords;

/** A row that the user has chosen, with the table it is from. */
public record Row(Table table, List<Object> cells) {
    /** The text of the cell in the named column; empty if the table has no such column. */
    public String text(String column) {
        for (int i = 0; i < cells.size(); i++) {
            if (table.columns().get(i).name().equals(column)) {
                return cells.get(i).toString();
            }
        }
        return "";
    }

    /**
     * Passes the heading and text of each non-empty cell to {@code fields}.
     *
     * @param first index of the column to begin with
     */
    public void describe(InvestigationWords words, int first, BiConsumer<String, String> fields) {
        for (int i = first; i < cells.size(); i++) {
            String value = words.cell(table, cells, i);
            if (!value.isEmpty()) {
                fields.accept(words.heading(table.columns().get(i)), value);
            }
        }
    }
}
