package org.clusterarium.app.engine.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Moves the rows of one deployment to another. The other one may have rows, too: a collector can have recorded the same servers under its name. */
final class Renaming {
    private static final List<String> TABLES = List.of("node", "incident", "topology", "slots");

    private Renaming() {}

    static void move(Connection connection, long from, long to) throws SQLException {
        if (from == to) {
            return;
        }
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate("update or ignore block set node = other.id from node own, node other"
                    + " where block.node = own.id and own.name = other.name"
                    + " and own.deployment = " + from + " and other.deployment = " + to);
            for (String table : TABLES) {
                statement.executeUpdate(
                        "update or ignore " + table + " set deployment = " + to + " where deployment = " + from);
            }
            statement.executeUpdate(
                    "delete from block where node in (select id from node where deployment = " + from + ")");
            for (String table : TABLES) {
                statement.executeUpdate("delete from " + table + " where deployment = " + from);
            }
            statement.executeUpdate("delete from deployment where id = " + from);
        }
    }
}
