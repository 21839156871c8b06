package org.clusterarium.app.engine.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.embeddednode.driver.BusyFiles;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * The SQLite file of the history, readable by this user only. Any number of processes may have it open. A damaged file is renamed and a new one is created, so that
 * the user can still rescue data from it.
 */
final class Database implements AutoCloseable {
    private static final int VERSION = 1;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int PRIMARY_CODE_MASK = 0xff;
    private static final String[] SCHEMA = {
        "create table deployment(id integer primary key, name text not null unique)",
        "create table node(id integer primary key, deployment integer not null, name text not null, unique(deployment, name))",
        "create table block(node integer not null, tier integer not null, start integer not null, data blob not null,"
                + " primary key(node, tier, start))",
        "create table incident(deployment integer not null, start integer not null, finish integer, data text not null,"
                + " primary key(deployment, start))",
        "create table topology(deployment integer not null, time integer not null, data blob not null,"
                + " primary key(deployment, time))",
        "create table slots(deployment integer not null, start integer not null, data blob not null,"
                + " primary key(deployment, start))",
        "pragma user_version = " + VERSION
    };

    private final Path file;
    private final Clock clock;
    private @Nullable Connection open;
    private @Nullable Object openFileKey;

    /** Some statements, which may run twice if the file was damaged. */
    @FunctionalInterface
    interface Work<T> {
        T on(Connection connection) throws SQLException, IOException;
    }

    /** The file is made with the first use. */
    Database(Path file, Clock clock) {
        this.file = file;
        this.clock = clock;
    }

    /** Runs the work in a transaction, which is atomic even if the process dies. */
    synchronized <T> T change(Work<T> work) throws IOException {
        return use(connection -> {
            connection.setAutoCommit(false);
            try {
                T result = work.on(connection);
                connection.setAutoCommit(true);
                return result;
            } catch (SQLException | IOException | RuntimeException e) {
                // closing rolls back; a full disk may already have ended the transaction without the driver knowing
                close();
                throw e;
            }
        });
    }

    /** Runs the work without starting a transaction, as for reads. If the file is damaged, it is renamed and the work runs again on a new one. */
    synchronized <T> T use(Work<T> work) throws IOException {
        try {
            return work.on(connection());
        } catch (SQLException e) {
            if (!isDamage(e)) {
                throw new IOException("The history " + file + " cannot be used: " + e.getMessage(), e);
            }
            renameDamagedFile(e);
        } catch (DamagedException e) {
            renameDamagedFile(e);
        }
        try {
            return work.on(connection());
        } catch (SQLException e) {
            throw new IOException("The history " + file + " cannot be used: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized void close() {
        Connection connection = open;
        open = null;
        if (connection != null) {
            try {
                connection.close();
            } catch (SQLException e) {
                LoggerFactory.getLogger(Database.class).warn("The history was not closed: {}", e.getMessage());
            }
        }
    }

    /** Returns the connection. Reopens it if another process has renamed the file or the user has deleted it. */
    private Connection connection() throws SQLException, IOException {
        Connection known = open;
        if (known != null && Objects.equals(openFileKey, fileKey())) {
            return known;
        }
        close();
        if (!Files.exists(file)) {
            OwnerOnly.folder(Objects.requireNonNull(file.toAbsolutePath().getParent()));
            OwnerOnly.create(file);
        }
        SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout(TIMEOUT_MILLIS);
        config.setTransactionMode(SQLiteConfig.TransactionMode.IMMEDIATE);
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        // before it is opened, because a damaged header already fails there
        openFileKey = fileKey();
        Connection connection = config.createConnection("jdbc:sqlite:" + file);
        open = connection;
        createSchemaIfMissing(connection);
        return connection;
    }

    private void createSchemaIfMissing(Connection connection) throws SQLException, IOException {
        if (version(connection) == VERSION) {
            return;
        }
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            // read the version again inside the transaction: another process may have created the schema
            int version = version(connection);
            if (version > VERSION) {
                throw new IOException("The history " + file + " was written by a later version of this program");
            }
            for (String line : version == 0 ? SCHEMA : new String[0]) {
                statement.execute(line);
            }
            connection.setAutoCommit(true);
        } catch (SQLException | IOException e) {
            close();
            throw e;
        }
    }

    private static int version(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("pragma user_version")) {
            return result.getInt(1);
        }
    }

    private static boolean isDamage(SQLException e) {
        if (!(e instanceof SQLiteException error)) {
            return false;
        }
        int code = error.getResultCode().code & PRIMARY_CODE_MASK;
        return code == SQLiteErrorCode.SQLITE_CORRUPT.code || code == SQLiteErrorCode.SQLITE_NOTADB.code;
    }

    private void renameDamagedFile(Exception damage) throws IOException {
        Object damaged = openFileKey;
        close();
        if (!Objects.equals(damaged, fileKey())) {
            return;
        }
        String time = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString().replace(":", "");
        Path aside = file.resolveSibling(file.getFileName() + ".damaged-" + time);
        for (String part : new String[] {"-wal", "-shm", ""}) {
            Path from = file.resolveSibling(file.getFileName() + part);
            if (Files.exists(from)) {
                BusyFiles.retry(() -> Files.move(from, aside.resolveSibling(aside.getFileName() + part)));
            }
        }
        LoggerFactory.getLogger(Database.class)
                .warn(
                        "The history is damaged ({}). It was renamed to {}, and a new one begins.",
                        damage.getMessage(),
                        aside);
    }

    /** Returns the file key, which distinguishes successive files with the same name. It does not open the file, because that would end SQLite's locks on it. */
    private @Nullable Object fileKey() throws IOException {
        return Files.exists(file)
                ? Files.readAttributes(file, BasicFileAttributes.class).fileKey()
                : null;
    }
}
