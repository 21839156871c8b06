package org.clusterarium.app.engine.history;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Point;

/**
 * The table with the metrics of servers. Each minute adds a small block. Every hour, the blocks of a day are merged, and the averages and maxima of that hour are
 * added.
 */
final class FigureTable {
    private static final long MICROS_PER_HOUR = Tier.HOUR.micros(1);
    private static final long MAX_MICROS_BY_MINUTE = 48 * MICROS_PER_HOUR;
    private static final Metric[] METRICS = Metric.values();

    private final Connection connection;

    FigureTable(Connection connection) {
        this.connection = connection;
    }

    /** Adds the metrics of one minute. A minute that is already stored is not changed. */
    void add(long node, long timeMicros, Map<Metric, Long> figures) throws SQLException {
        long[] numbers = new long[METRICS.length];
        for (Metric metric : METRICS) {
            numbers[metric.ordinal()] = figures.getOrDefault(metric, Block.UNKNOWN);
        }
        put(node, Tier.MINUTE, new TreeMap<>(Map.of(Tier.MINUTE.number(timeMicros), numbers)));
    }

    /** Summarizes the completed hours, merges small blocks, and deletes expired ones. */
    void pack(long node, long nowMicros) throws SQLException, IOException {
        addHours(node, nowMicros);
        for (Tier tier : Tier.values()) {
            mergeBlocks(node, tier, tier.number(nowMicros));
            try (PreparedStatement old =
                    connection.prepareStatement("delete from block where node = ? and tier = ? and start < ?")) {
                bind(old, node, tier.ordinal(), tier.number(nowMicros) - tier.retention() - tier.blockLength());
                old.executeUpdate();
            }
        }
    }

    /** @see org.clusterarium.model.history.History#points */
    List<Point> points(long node, Metric metric, long fromMicros, long toMicros) throws SQLException, IOException {
        if (toMicros - fromMicros <= MAX_MICROS_BY_MINUTE) {
            List<Point> minutes = minutes(node, metric, fromMicros, toMicros);
            // use hourly points for the time before the first stored minute, because minutes expire earlier
            long first = minutes.isEmpty() ? toMicros : minutes.getFirst().timeMicros();
            List<Point> all = first - fromMicros < MICROS_PER_HOUR
                    ? new ArrayList<>()
                    : hours(node, metric, fromMicros, first - MICROS_PER_HOUR + 1);
            all.addAll(minutes);
            return all;
        }
        List<Point> all = hours(node, metric, fromMicros, toMicros);
        // append the minutes after the last stored hour, because the current hour has no average yet
        all.addAll(minutes(
                node, metric, all.isEmpty() ? fromMicros : all.getLast().timeMicros() + MICROS_PER_HOUR, toMicros));
        return all;
    }

    private List<Point> minutes(long node, Metric metric, long from, long to) throws SQLException, IOException {
        int column = 1 + metric.ordinal();
        return read(node, Tier.MINUTE, from, to, column, column);
    }

    private List<Point> hours(long node, Metric metric, long from, long to) throws SQLException, IOException {
        int column = 1 + 2 * metric.ordinal();
        return read(node, Tier.HOUR, from, to, column, column + 1);
    }

    private List<Point> read(long node, Tier tier, long from, long to, int averageColumn, int maximumColumn)
            throws SQLException, IOException {
        SortedMap<Long, Point> points = new TreeMap<>();
        for (Block block : blocks(node, tier, tier.number(from) - tier.blockLength(), tier.number(to - 1))) {
            long[] times = block.column(Block.TIME);
            long[] averages = block.column(averageColumn);
            long[] maxima = averageColumn == maximumColumn ? averages : block.column(maximumColumn);
            for (int i = 0; i < times.length; i++) {
                long micros = tier.micros(times[i]);
                if (micros >= from && micros < to && averages[i] != Block.UNKNOWN) {
                    points.putIfAbsent(micros, new Point(micros, averages[i], maxima[i]));
                }
            }
        }
        return new ArrayList<>(points.values());
    }

    private List<Block> blocks(long node, Tier tier, long from, long to) throws SQLException, IOException {
        try (PreparedStatement query = connection.prepareStatement(
                "select data from block where node = ? and tier = ? and start between ? and ? order by start")) {
            bind(query, node, tier.ordinal(), from, to);
            List<Block> blocks = new ArrayList<>();
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    blocks.add(new Block(result.getBytes(1)));
                }
            }
            return blocks;
        }
    }

    /** Adds the averages and maxima of all completed hours that do not have them yet. */
    private void addHours(long node, long nowMicros) throws SQLException, IOException {
        long firstMissingHour = 0;
        try (PreparedStatement query =
                connection.prepareStatement("select max(start) from block where node = ? and tier = ?")) {
            bind(query, node, Tier.HOUR.ordinal());
            try (ResultSet result = query.executeQuery()) {
                if (result.getLong(1) > 0) {
                    long[] times = blocks(node, Tier.HOUR, result.getLong(1), Long.MAX_VALUE)
                            .getLast()
                            .column(Block.TIME);
                    firstMissingHour = times[times.length - 1] + 1;
                }
            }
        }
        long fromMinute = Tier.MINUTE.number(Tier.HOUR.micros(firstMissingHour));
        long toMinute = Tier.MINUTE.number(Tier.HOUR.micros(Tier.HOUR.number(nowMicros)));
        SortedMap<Long, List<long[]>> minutes = new TreeMap<>();
        for (Block block : blocks(node, Tier.MINUTE, fromMinute - Tier.MINUTE.blockLength(), toMinute - 1)) {
            block.rows()
                    .subMap(fromMinute, Math.max(fromMinute, toMinute))
                    .forEach((minute, numbers) -> minutes.computeIfAbsent(
                                    Tier.HOUR.number(Tier.MINUTE.micros(minute)), hour -> new ArrayList<>())
                            .add(numbers));
        }
        for (Map.Entry<Long, List<long[]>> hour : minutes.entrySet()) {
            put(node, Tier.HOUR, new TreeMap<>(Map.of(hour.getKey(), summary(hour.getValue()))));
        }
    }

    private static long[] summary(List<long[]> minutes) {
        long[] summary = new long[2 * METRICS.length];
        Arrays.fill(summary, Block.UNKNOWN);
        for (int metric = 0; metric < METRICS.length; metric++) {
            int place = metric;
            long[] known = minutes.stream()
                    .filter(minute -> place < minute.length && minute[place] != Block.UNKNOWN)
                    .mapToLong(minute -> minute[place])
                    .toArray();
            if (known.length > 0) {
                summary[2 * metric] = Math.round(Arrays.stream(known).average().orElseThrow());
                summary[2 * metric + 1] = Arrays.stream(known).max().orElseThrow();
            }
        }
        return summary;
    }

    /** Merges the blocks of each period: one day for minutes, ten days for hours. */
    private void mergeBlocks(long node, Tier tier, long now) throws SQLException, IOException {
        List<Long> periods = new ArrayList<>();
        try (PreparedStatement query =
                connection.prepareStatement("select start / ? from block where node = ? and tier = ?"
                        + " group by 1 having count(*) >= ? or (count(*) > 1 and start / ? < ?)")) {
            bind(
                    query,
                    tier.blockLength(),
                    node,
                    tier.ordinal(),
                    tier.maxParts(),
                    tier.blockLength(),
                    now / tier.blockLength());
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    periods.add(result.getLong(1) * tier.blockLength());
                }
            }
        }
        for (long from : periods) {
            long to = from + tier.blockLength() - 1;
            SortedMap<Long, long[]> rows = new TreeMap<>();
            for (Block block : blocks(node, tier, from, to)) {
                block.rows().forEach(rows::putIfAbsent);
            }
            try (PreparedStatement parts = connection.prepareStatement(
                    "delete from block where node = ? and tier = ? and start between ? and ?")) {
                bind(parts, node, tier.ordinal(), from, to);
                parts.executeUpdate();
            }
            put(node, tier, rows);
        }
    }

    private void put(long node, Tier tier, SortedMap<Long, long[]> rows) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "insert or ignore into block(node, tier, start, data) values(?, ?, ?, ?)")) {
            bind(insert, node, tier.ordinal(), rows.firstKey());
            insert.setBytes(4, Block.pack(rows));
            insert.executeUpdate();
        }
    }

    private static void bind(PreparedStatement statement, long... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setLong(i + 1, values[i]);
        }
    }
}
