package org.clusterarium.app.engine.history;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.clusterarium.model.history.SlotSample;

/** The table with hourly key counts per slot range. The samples of a day are stored in one {@link Block}. */
final class SlotTable {
    private static final int HOURS_PER_BLOCK = 24;

    private final Connection connection;

    SlotTable(Connection connection) {
        this.connection = connection;
    }

    /** Adds a sample or replaces that of its hour, and deletes what is too old. */
    void add(long deployment, SlotSample sample) throws SQLException, IOException {
        long hour = Tier.HOUR.number(sample.timeMicros());
        long start = hour - Math.floorMod(hour, HOURS_PER_BLOCK);
        SortedMap<Long, long[]> rows = new TreeMap<>();
        try (PreparedStatement selectBlock =
                        connection.prepareStatement("select data from slots where deployment = ? and start = ?");
                PreparedStatement insert = connection.prepareStatement("insert or replace into slots values(?, ?, ?)");
                PreparedStatement deleteExpired = connection.prepareStatement(
                        "delete from slots where deployment = ? and start < ? - " + Tier.HOUR.retention())) {
            for (PreparedStatement statement : List.of(selectBlock, insert, deleteExpired)) {
                statement.setLong(1, deployment);
                statement.setLong(2, start);
            }
            try (ResultSet result = selectBlock.executeQuery()) {
                if (result.next()) {
                    rows.putAll(new Block(result.getBytes(1)).rows());
                }
            }
            rows.put(hour, sample.keys().stream().mapToLong(Long::longValue).toArray());
            insert.setBytes(3, Block.pack(rows));
            insert.executeUpdate();
            deleteExpired.executeUpdate();
        }
    }

    /** @see org.clusterarium.model.history.History#slots */
    List<SlotSample> samples(String deployment, long fromMicros, long toMicros) throws SQLException, IOException {
        List<SlotSample> samples = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement(
                "select data from slots"
                        + " join deployment on deployment.id = deployment where name = ? and start between ? and ? order by start")) {
            query.setString(1, deployment);
            query.setLong(2, Tier.HOUR.number(fromMicros) - HOURS_PER_BLOCK);
            query.setLong(3, Tier.HOUR.number(toMicros));
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    new Block(result.getBytes(1))
                            .rows()
                            .forEach((hour, keys) -> samples.add(new SlotSample(
                                    Tier.HOUR.micros(hour),
                                    Arrays.stream(keys).boxed().toList())));
                }
            }
        }
        samples.removeIf(sample -> sample.timeMicros() < fromMicros || sample.timeMicros() >= toMicros);
        return samples;
    }
}
