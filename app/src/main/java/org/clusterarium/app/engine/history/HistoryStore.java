package org.clusterarium.app.engine.history;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.StringReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.LineReader;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.NodeId;
import org.slf4j.LoggerFactory;

/**
 * The history in a file. Several processes can read and write it at the same time. Methods that write throw {@link IOException} if the disk is full; then
 * nothing of the call was written, and it can be repeated.
 */
public final class HistoryStore implements History, AutoCloseable {
    private static final TextLimits LIMITS = TextLimits.withNumberedNodes(InputLimit.RECORDING_LINES);

    /** Format 2 has the stretches. */
    private static final RecordFile<DeploymentSnapshot> SNAPSHOTS =
            new RecordFile<>("Moment", DeploymentSnapshot.class, LIMITS, 2);

    /** Format 2 has the answers about lost writes, which earlier releases cannot read. */
    private static final RecordFile<Incident> INCIDENTS =
            new RecordFile<>("Incident", Incident.class, LIMITS, 2, HistoryStore::incidentOfFormat1);

    private final Database writer;
    private final Database reader;
    private volatile OperationSource operations = (nodes, from, to) -> List.of();
    private final Map<String, Long> lastPackedHour = new HashMap<>();

    /** Knows the operations of this program. */
    public interface OperationSource {
        /** The operations on any of these nodes that overlap a period, in microseconds of Unix time. */
        List<Change.Operated> find(Set<NodeId> nodes, long fromMicros, long toMicros) throws IOException;
    }

    /** @param file created on first use */
    public HistoryStore(Path file, Clock clock) {
        // two connections, so that a chart does not wait while an hour is packed
        this(new Database(file, clock), new Database(file, clock));
    }

    HistoryStore(Database writer, Database reader) {
        this.writer = writer;
        this.reader = reader;
    }

    /** Makes the history include the operations of this source, and returns this store. */
    public HistoryStore including(OperationSource source) {
        operations = source;
        return this;
    }

    @Override
    public List<Change.Operated> operations(String deployment, long fromMicros, long toMicros) throws IOException {
        Set<NodeId> members = new HashSet<>(
                reader.use(connection -> nodes(connection, deployment)).keySet());
        snapshotAt(deployment, Long.MAX_VALUE)
                .ifPresent(last -> members.addAll(last.topology().byId().keySet()));
        return operations.find(members, fromMicros, toMicros);
    }

    /** Adds the figures of a minute. Those of a minute that is there already are ignored. */
    public synchronized void add(String deployment, long timeMicros, Map<NodeId, Map<Metric, Long>> figures)
            throws IOException {
        long hour = Tier.HOUR.number(timeMicros);
        writer.change(connection -> {
            long deploymentId = findOrAddDeployment(connection, deployment);
            FigureTable table = new FigureTable(connection);
            for (Map.Entry<NodeId, Map<Metric, Long>> node : figures.entrySet()) {
                table.add(findOrAddNode(connection, deploymentId, node.getKey()), timeMicros, node.getValue());
            }
            if (lastPackedHour.getOrDefault(deployment, 0L) != hour) {
                for (long node : nodes(connection, deployment).values()) {
                    table.pack(node, timeMicros);
                }
                deleteExpired(connection, deploymentId, timeMicros);
            }
            return deploymentId;
        });
        lastPackedHour.put(deployment, hour);
    }

    private static String incidentOfFormat1(LineReader earlier) throws IOException {
        StringBuilder text = new StringBuilder();
        INCIDENTS.write(new RecordFile<>("Incident", Incident.class, LIMITS).readPrefix(earlier), text);
        return text.substring(text.indexOf("\n") + 1);
    }

    /** Adds an incident, or replaces the one that began at the same time. */
    public void put(String deployment, Incident incident) throws IOException {
        replace(deployment, incident.startMicros(), incident);
    }

    /** Adds an incident in the place of the one that began at another time. */
    public void replace(String deployment, long startMicros, Incident incident) throws IOException {
        StringBuilder text = new StringBuilder();
        INCIDENTS.write(incident, text);
        writer.change(connection -> {
            try (PreparedStatement delete =
                            connection.prepareStatement("delete from incident where deployment = ? and start = ?");
                    PreparedStatement insert =
                            connection.prepareStatement("insert or replace into incident values(?, ?, ?, ?)")) {
                long deploymentId = findOrAddDeployment(connection, deployment);
                delete.setLong(1, deploymentId);
                delete.setLong(2, startMicros);
                delete.executeUpdate();
                insert.setLong(1, deploymentId);
                insert.setLong(2, incident.startMicros());
                insert.setObject(
                        3,
                        incident.endMicros().isPresent() ? incident.endMicros().getAsLong() : null);
                insert.setString(4, text.toString());
                return insert.executeUpdate();
            }
        });
    }

    /** Stores a snapshot of the deployment, which is valid until the next one. */
    public void put(String deployment, DeploymentSnapshot snapshot) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (Writer out = new OutputStreamWriter(new DeflaterOutputStream(packed), StandardCharsets.UTF_8)) {
            SNAPSHOTS.write(
                    new DeploymentSnapshot(
                            snapshot.timeMicros(),
                            snapshot.topology(),
                            snapshot.hosts(),
                            snapshot.nodes(),
                            snapshot.health(),
                            ProbeReport.NONE,
                            Map.of(),
                            Map.of(),
                            snapshot.sentinels(),
                            snapshot.stretches()),
                    out);
        }
        writer.change(connection -> {
            try (PreparedStatement insert =
                    connection.prepareStatement("insert or replace into topology values(?, ?, ?)")) {
                insert.setLong(1, findOrAddDeployment(connection, deployment));
                insert.setLong(2, snapshot.timeMicros());
                insert.setBytes(3, packed.toByteArray());
                return insert.executeUpdate();
            }
        });
    }

    /** Moves the whole history of a deployment to another name. Existing data under that name is kept, and wins where both have the same timestamp. */
    public void rename(String deployment, String newName) throws IOException {
        writer.change(connection -> {
            long from = findOrAddDeployment(connection, deployment);
            long to = findOrAddDeployment(connection, newName);
            Renaming.move(connection, from, to);
            return to;
        });
    }

    /** Adds the sample of an hour, or replaces it. */
    public void put(String deployment, SlotSample sample) throws IOException {
        writer.change(connection -> {
            new SlotTable(connection).add(findOrAddDeployment(connection, deployment), sample);
            return sample;
        });
    }

    @Override
    public List<SlotSample> slots(String deployment, long fromMicros, long toMicros) throws IOException {
        return reader.use(connection -> new SlotTable(connection).samples(deployment, fromMicros, toMicros));
    }

    @Override
    public List<String> deployments() throws IOException {
        return reader.use(
                connection -> column(connection.prepareStatement("select name from deployment order by name")));
    }

    @Override
    public Map<NodeId, List<Point>> points(String deployment, Metric metric, long fromMicros, long toMicros)
            throws IOException {
        return reader.use(connection -> {
            FigureTable table = new FigureTable(connection);
            Map<NodeId, List<Point>> all = new LinkedHashMap<>();
            for (Map.Entry<NodeId, Long> node : nodes(connection, deployment).entrySet()) {
                List<Point> points = table.points(node.getValue(), metric, fromMicros, toMicros);
                if (!points.isEmpty()) {
                    all.put(node.getKey(), points);
                }
            }
            return all;
        });
    }

    @Override
    public List<Point> points(String deployment, NodeId node, Metric metric, long fromMicros, long toMicros)
            throws IOException {
        return reader.use(connection -> {
            Long known = nodes(connection, deployment).get(node);
            return known == null ? List.of() : new FigureTable(connection).points(known, metric, fromMicros, toMicros);
        });
    }

    @Override
    public List<Incident> incidents(String deployment, long fromMicros, long toMicros) throws IOException {
        List<String> texts = reader.use(connection -> {
            PreparedStatement query = connection.prepareStatement("select data from incident"
                    + " join deployment on deployment.id = deployment"
                    + " where name = ? and start < ? and (finish is null or finish >= ?) order by start desc");
            query.setString(1, deployment);
            query.setLong(2, toMicros);
            query.setLong(3, fromMicros);
            return column(query);
        });
        List<Incident> incidents = new ArrayList<>();
        for (String text : texts) {
            try {
                incidents.add(INCIDENTS.read(new StringReader(text)));
            } catch (MalformedTextException e) {
                // one such row would hide all others, and stop the recording
                LoggerFactory.getLogger(HistoryStore.class)
                        .warn("An incident of {} cannot be read: {}", deployment, e.getMessage());
            }
        }
        return incidents;
    }

    @Override
    public Optional<DeploymentSnapshot> snapshotAt(String deployment, long timeMicros) throws IOException {
        Optional<byte[]> packed = reader.use(connection -> {
            try (PreparedStatement query = connection.prepareStatement(
                    "select data from topology"
                            + " join deployment on deployment.id = deployment where name = ? and time <= ? order by time desc limit 1")) {
                query.setString(1, deployment);
                query.setLong(2, timeMicros);
                try (ResultSet result = query.executeQuery()) {
                    return result.next() ? Optional.of(result.getBytes(1)) : Optional.empty();
                }
            }
        });
        if (packed.isEmpty()) {
            return Optional.empty();
        }
        try (InputStreamReader text = new InputStreamReader(
                new InflaterInputStream(new ByteArrayInputStream(packed.get())), StandardCharsets.UTF_8)) {
            return Optional.of(SNAPSHOTS.read(text));
        } catch (MalformedTextException e) {
            throw new IOException("A snapshot cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public List<Long> changes(String deployment, long fromMicros, long toMicros) throws IOException {
        return reader.use(connection -> {
            PreparedStatement query = connection.prepareStatement(
                    "select time from topology"
                            + " join deployment on deployment.id = deployment where name = ? and time >= ? and time < ? order by time");
            query.setString(1, deployment);
            query.setLong(2, fromMicros);
            query.setLong(3, toMicros);
            return HistoryStore.<Number>column(query).stream()
                    .map(Number::longValue)
                    .toList();
        });
    }

    @Override
    public void close() {
        reader.close();
        writer.close();
    }

    /** Deletes incidents and topologies older than a year. Keeps the last topology before the cutoff, because it gives the state at that time. */
    private static void deleteExpired(Connection connection, long deployment, long nowMicros) throws SQLException {
        long oldest = nowMicros - Tier.HOUR.micros(Tier.HOUR.retention());
        try (PreparedStatement incidents =
                        connection.prepareStatement("delete from incident where deployment = ? and finish < ?");
                PreparedStatement changes =
                        connection.prepareStatement("delete from topology where deployment = ?1 and time <"
                                + " (select max(time) from topology where deployment = ?1 and time <= ?2)")) {
            for (PreparedStatement statement : List.of(incidents, changes)) {
                statement.setLong(1, deployment);
                statement.setLong(2, oldest);
                statement.executeUpdate();
            }
        }
    }

    private static long findOrAddDeployment(Connection connection, String name) throws SQLException {
        try (PreparedStatement insert =
                        connection.prepareStatement("insert or ignore into deployment(name) values(?)");
                PreparedStatement query = connection.prepareStatement("select id from deployment where name = ?")) {
            insert.setString(1, name);
            insert.executeUpdate();
            query.setString(1, name);
            return number(query).orElseThrow();
        }
    }

    private static long findOrAddNode(Connection connection, long deployment, NodeId node) throws SQLException {
        try (PreparedStatement insert =
                        connection.prepareStatement("insert or ignore into node(deployment, name) values(?, ?)");
                PreparedStatement query =
                        connection.prepareStatement("select id from node where deployment = ? and name = ?")) {
            for (PreparedStatement statement : List.of(insert, query)) {
                statement.setLong(1, deployment);
                statement.setString(2, node.value());
            }
            insert.executeUpdate();
            return number(query).orElseThrow();
        }
    }

    private static Map<NodeId, Long> nodes(Connection connection, String deployment) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("select node.name, node.id from node"
                + " join deployment on deployment.id = deployment where deployment.name = ? order by node.name")) {
            query.setString(1, deployment);
            Map<NodeId, Long> nodes = new LinkedHashMap<>();
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    nodes.put(new NodeId(result.getString(1)), result.getLong(2));
                }
            }
            return nodes;
        }
    }

    private static OptionalLong number(PreparedStatement query) throws SQLException {
        try (ResultSet result = query.executeQuery()) {
            return result.next() ? OptionalLong.of(result.getLong(1)) : OptionalLong.empty();
        }
    }

    /** Returns the first column of all result rows, and closes the query. */
    @SuppressWarnings("unchecked")
    private static <T> List<T> column(PreparedStatement query) throws SQLException {
        try (query;
                ResultSet result = query.executeQuery()) {
            List<T> values = new ArrayList<>();
            while (result.next()) {
                values.add((T) result.getObject(1));
            }
            return values;
        }
    }
}
