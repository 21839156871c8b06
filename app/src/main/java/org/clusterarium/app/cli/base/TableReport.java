package org.clusterarium.app.cli.base;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.views.words.InvestigationWords;
import picocli.CommandLine.Option;

/** Writes an answer and its table. Its options say how the table is sorted, filtered and written. */
public final class TableReport {
    /** Maximum column width. Longer cells push the rest of their row to the right. */
    private static final int MAX_COLUMN_WIDTH = 40;

    @Option(names = "--sort", paramLabel = "COLUMN", defaultValue = "", description = "Sort by this column of --csv.")
    private String sort = "";

    @Option(
            names = "--filter",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Only rows with this text. A * stands for any text: \"maxmemory*\"")
    private String filter = "";

    @Option(names = "--csv", description = "Write the table as CSV.")
    private boolean csv;

    public void validate(BaseCommand command) {
        if (csv && command.console.json()) {
            throw command.usageError("Choose --csv or --json.");
        }
    }

    /**
     * Prints the summary and the sorted, filtered table as text, CSV or JSON.
     *
     * @param notes remarks, for example about missing data
     */
    public void write(Console console, InvestigationWords.Summary summary, Table whole, List<String> notes) {
        Table sorted = sort.isEmpty() ? whole : whole.sortedBy(sort);
        Table table = filter.isEmpty() ? sorted : sorted.matching(filter);
        if (!console.json()) {
            notes.forEach(console::warn);
        }
        console.printResult(() -> new Document(summary.answer(), summary.detail(), notes, rows(table)), () -> {
            if (csv) {
                console.println(table.csv());
            } else {
                console.println(summary.answer());
                if (!summary.detail().isEmpty()) {
                    console.println(summary.detail());
                }
                print(console, table);
            }
        });
    }

    record Document(String answer, String detail, List<String> notes, List<Map<String, Object>> rows) {}

    private static List<Map<String, Object>> rows(Table table) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (List<Object> row : table.rows()) {
            rows.add(new LinkedHashMap<>());
            for (int i = 0; i < row.size(); i++) {
                rows.getLast().put(table.columns().get(i).name(), table.exact(i, row.get(i)));
            }
        }
        return rows;
    }

    /** Prints the table as text, without its empty columns. */
    private static void print(Console console, Table table) {
        InvestigationWords words = new InvestigationWords(Locale.ENGLISH);
        int[] columns = IntStream.range(0, table.columns().size())
                .filter(i -> table.rows().stream().anyMatch(row -> !isEmptyCell(row.get(i))))
                .toArray();
        List<List<String>> lines = new ArrayList<>();
        lines.add(IntStream.of(columns)
                .mapToObj(i -> words.heading(table.columns().get(i)))
                .toList());
        for (List<Object> row : table.rows()) {
            lines.add(IntStream.of(columns)
                    .mapToObj(i -> words.cell(table.columns().get(i), row.get(i)))
                    .toList());
        }
        int[] widths = IntStream.range(0, columns.length)
                .map(i -> lines.stream()
                        .mapToInt(line -> line.get(i).length())
                        .filter(width -> width <= MAX_COLUMN_WIDTH)
                        .max()
                        .orElse(0))
                .toArray();
        if (columns.length > 0) {
            console.println("");
        }
        for (List<String> line : lines) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < columns.length; i++) {
                boolean isText = table.columns().get(columns[i]).unit() == Table.Unit.TEXT;
                String space = " ".repeat(Math.max(0, widths[i] - line.get(i).length()));
                text.append(isText ? line.get(i) + space : space + line.get(i)).append("  ");
            }
            console.println(text.toString().stripTrailing());
        }
    }

    private static boolean isEmptyCell(Object cell) {
        return cell.equals(Table.UNKNOWN) || cell.equals(0L);
    }
}
