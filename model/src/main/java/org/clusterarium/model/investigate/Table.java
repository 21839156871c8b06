package org.clusterarium.model.investigate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.text.PlainText;

/**
 * The result of an investigation as a table, used for display, CSV and JSON.
 *
 * @param rows a text or a number for each column; {@link #UNKNOWN} where the server does not report the value
 */
public record Table(List<Column> columns, List<List<Object>> rows) {
    public static final String UNKNOWN = "";

    /** Matches text that spreadsheets would run as a formula. Client names are untrusted input. */
    private static final Pattern FORMULA = Pattern.compile("[=+@-](?![0-9.]+$).*");

    /** Columns that, together with the first one, identify a row. */
    private static final Set<String> IDENTITY = Set.of("node", "id", "client");

    /** @param name in CSV and JSON; scripts rely on it */
    public record Column(String name, Unit unit) {}

    /** What the numbers of a column count. */
    public enum Unit {
        TEXT,
        COUNT,
        MICROS,
        SECONDS,
        BYTES,
        /** Seconds of Unix time. */
        TIME
    }

    public Table {
        columns = List.copyOf(columns);
        rows = rows.stream().map(List::copyOf).toList();
    }

    /**
     * Returns a copy sorted by a column: texts from A to Z, numbers descending, unknown values last.
     *
     * @throws IllegalArgumentException if there is no such column
     */
    public Table sortedBy(String name) {
        List<String> names = columns.stream().map(Column::name).toList();
        int at = names.indexOf(name);
        if (at < 0) {
            throw new IllegalArgumentException(
                    "There is no column " + name + ". The columns are: " + String.join(", ", names));
        }
        Comparator<List<Object>> isUnknown = Comparator.comparing(row -> UNKNOWN.equals(row.get(at)));
        return with(rows.stream()
                .sorted(isUnknown.thenComparing(row -> row.get(at), Table::compare))
                .toList());
    }

    private static int compare(Object one, Object other) {
        return one instanceof Number first && other instanceof Number second
                ? Double.compare(second.doubleValue(), first.doubleValue())
                : one.toString().compareToIgnoreCase(other.toString());
    }

    /** Rows with the text in one of their cells; with {@code *} it must match the whole cell. */
    public Table matching(String text) {
        return matching(text, (column, cell) -> cell);
    }

    /** @param shown what the user sees of a cell, which may match instead of the cell */
    public Table matching(String text, BiFunction<Column, Object, Object> shown) {
        String quoted = Pattern.quote(text).replace("*", "\\E.*\\Q");
        Pattern wanted = Pattern.compile(
                text.contains("*") ? quoted : ".*" + quoted + ".*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
        return with(rows.stream()
                .filter(row -> IntStream.range(0, row.size())
                        .boxed()
                        .flatMap(at -> Stream.of(row.get(at), shown.apply(columns.get(at), row.get(at))))
                        .anyMatch(cell -> wanted.matcher(cell.toString()).matches()))
                .toList());
    }

    /** The numbers of a column, without unknown cells; none if the index is negative. */
    public DoubleStream numbers(int column) {
        return rows.stream()
                .filter(row -> column >= 0 && row.get(column) instanceof Number)
                .mapToDouble(row -> ((Number) row.get(column)).doubleValue());
    }

    /** Finds the row that corresponds to a row of an earlier result: the least changed of the rows with the same identity. */
    public Optional<List<Object>> successorOf(List<Object> earlier) {
        return rows.stream()
                .filter(row -> row.size() == earlier.size()
                        && changes(row, earlier)
                                .noneMatch(at -> at == 0
                                        || IDENTITY.contains(columns.get(at).name())))
                .min(Comparator.comparingLong(row -> changes(row, earlier).count()));
    }

    private static IntStream changes(List<Object> row, List<Object> earlier) {
        return IntStream.range(0, row.size()).filter(at -> !row.get(at).equals(earlier.get(at)));
    }

    private Table with(List<List<Object>> others) {
        return new Table(columns, others);
    }

    /** Returns the table as CSV with a header line. Times are formatted as {@code 2026-12-22T10:41:48Z}. */
    public String csv() {
        List<String> lines = new ArrayList<>();
        lines.add(columns.stream().map(Column::name).collect(Collectors.joining(",")));
        for (List<Object> row : rows) {
            List<String> cells = new ArrayList<>();
            for (int i = 0; i < row.size(); i++) {
                cells.add(csv(exact(i, row.get(i))));
            }
            lines.add(String.join(",", cells));
        }
        return String.join("\n", lines);
    }

    /** Returns a cell in machine-readable form: times become ISO 8601 text, other values are unchanged. */
    public Object exact(int column, Object cell) {
        boolean isTime = columns.get(column).unit() == Unit.TIME && cell instanceof Long;
        return isTime ? Instant.ofEpochSecond((Long) cell).toString() : cell;
    }

    private static String csv(Object cell) {
        if (cell instanceof Double number) {
            return String.format(Locale.ROOT, "%.1f", number);
        }
        String text = PlainText.line(cell.toString());
        String safe = FORMULA.matcher(text).matches() ? "'" + text : text;
        return safe.matches("[^\",]*") ? safe : "\"" + safe.replace("\"", "\"\"") + "\"";
    }
}
