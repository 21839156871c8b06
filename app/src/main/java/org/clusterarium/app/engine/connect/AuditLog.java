package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.app.engine.connect.ExchangeListener.Exchange;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.CommandText;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Logs every command that may change a server before it is sent, and its outcome afterwards. A command that cannot be logged is not sent. The log has one JSON
 * object per line and one file per month, and contains no secrets and no keys. Several processes can append to it; only this user can read it.
 */
public final class AuditLog implements ExchangeListener {
    private static final int MONTH = "yyyy-MM".length();
    private static final int MAX_OUTCOME_LENGTH = 300;

    private final Path folder;
    private volatile ConnectionSettings connection;
    private final String osUser;
    private final Clock clock;
    private final String session;
    private @Nullable JsonFactory factory;
    private @Nullable FileChannel open;
    private @Nullable Path openFile;

    /** @param osUser the user of the operating system */
    public AuditLog(Path folder, ConnectionSettings connection, String osUser, Clock clock) {
        this.folder = folder;
        this.connection = connection;
        this.osUser = osUser;
        this.clock = clock;
        this.session = Long.toString(clock.millis(), Character.MAX_RADIX);
    }

    /** From now on records the name and the label of the saved connection that leads to the same servers. */
    public void knownAs(ConnectionSettings saved) {
        connection = saved.withUser(connection.user());
    }

    /** Returns the log file of the current month. */
    public Path file() {
        return file(clock.instant().toString());
    }

    /** @param time in ISO 8601, which begins with year and month */
    private Path file(String time) {
        return folder.resolve("audit-" + time.substring(0, MONTH) + ".jsonl");
    }

    /**
     * Logs the switch to operate mode. Call it before a connection may change anything.
     *
     * @throws IllegalStateException if the log cannot be written
     */
    public void beforeOperating() {
        Map<String, Object> line = line("mode");
        line.put("mode", ConnectionMode.OPERATE.name());
        write(line);
    }

    /**
     * Logs the changing commands of a batch in one line, because moving slots sends thousands per second.
     *
     * @throws IllegalStateException if the line cannot be written
     */
    @Override
    public void sendingAll(List<Exchange> exchanges) {
        List<NodeCommand> changing = new ArrayList<>(exchanges.size());
        Exchange first = null;
        for (Exchange exchange : exchanges) {
            if (exchange.changes()) {
                first = first == null ? exchange : first;
                changing.add(exchange.command());
            }
        }
        if (first == null) {
            return;
        }
        List<String> commands = CommandText.ofAll(changing);
        Map<String, Object> line = line("sent");
        if (commands.size() == 1) {
            line.put("command", commands.get(0));
        }
        line.put("mode", first.mode().name());
        line.put("node", first.node().hostAndPort());
        line.put("number", first.number());
        if (commands.size() > 1) {
            line.put("commands", commands);
        }
        write(line);
    }

    /** Logs the outcomes of a batch in one line. If all outcomes are equal, it logs the outcome once. */
    @Override
    public void answeredAll(List<Exchange> exchanges, List<NodeReply> replies) {
        List<String> outcomes = new ArrayList<>(exchanges.size());
        Exchange first = null;
        boolean allSame = true;
        for (int i = 0; i < exchanges.size(); i++) {
            if (exchanges.get(i).changes()) {
                first = first == null ? exchanges.get(i) : first;
                outcomes.add(outcome(exchanges.get(i).command(), replies.get(i)));
                allSame &= outcomes.getLast().equals(outcomes.get(0));
            }
        }
        if (first == null) {
            return;
        }
        Map<String, Object> line = line("answered");
        line.put("node", first.node().hostAndPort());
        if (allSame) {
            line.put("outcome", outcomes.get(0));
        }
        line.put("number", first.number());
        if (outcomes.size() > 1) {
            line.put("count", outcomes.size());
        }
        if (!allSame) {
            line.put("outcomes", outcomes);
        }
        try {
            write(line);
        } catch (IllegalStateException e) {
            LoggerFactory.getLogger(AuditLog.class).warn("An outcome was not recorded: {}", e.getMessage());
        }
    }

    private static String outcome(NodeCommand command, NodeReply reply) {
        String text = switch (reply) {
            case NodeReply.Error failure -> failure.message();
            case NodeReply.Unreachable lost -> "unknown: " + lost.reason();
            case NodeReply.Text done
            when done.bytes().length < MAX_OUTCOME_LENGTH && !CommandPolicy.returnsValues(command) -> done.utf8();
            default -> "done";
        };
        return text.length() <= MAX_OUTCOME_LENGTH ? text : text.substring(0, MAX_OUTCOME_LENGTH) + "…";
    }

    private Map<String, Object> line(String event) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("time", Instant.ofEpochMilli(clock.millis()).toString());
        line.put("event", event);
        line.put("who", osUser);
        line.put("connection", connection.name());
        line.put("label", connection.label().name());
        line.put("user", connection.user().isEmpty() ? "default" : connection.user());
        line.put("session", session);
        return line;
    }

    /** Serializes a line without an ObjectMapper, which takes too long to load for a program that runs for a second. */
    private byte[] json(Map<String, Object> line) {
        factory = factory == null ? new JsonFactory() : factory;
        StringWriter text = new StringWriter();
        try (JsonGenerator json = factory.createGenerator(ObjectWriteContext.empty(), text)) {
            json.writeStartObject();
            for (Map.Entry<String, Object> field : line.entrySet()) {
                json.writeName(field.getKey());
                switch (field.getValue()) {
                    case List<?> texts -> json.writeArray(texts.toArray(String[]::new), 0, texts.size());
                    case Number number -> json.writeNumber(number.longValue());
                    case Object other -> json.writeString(other.toString());
                }
            }
            json.writeEndObject();
        }
        return (text + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private synchronized void write(Map<String, Object> line) {
        Path file = file(String.valueOf(line.get("time")));
        // closing a connection interrupts the thread that records its lost replies, and a channel would refuse that
        // thread
        boolean wasInterrupted = Thread.interrupted();
        try {
            OwnerOnly.write(channel(file), json(line));
        } catch (IOException e) {
            // reopening the file terminates a line that was cut off
            openFile = null;
            RefusedException refused =
                    new RefusedException(PlanObstacle.NO_AUDIT, file.toString(), String.valueOf(e.getMessage()));
            refused.initCause(e);
            throw refused;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Closes the file, because Windows cannot delete its folder while it is open. A later line opens it again. */
    @Override
    public synchronized void closed() {
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(AuditLog.class).warn("The audit log was not closed: {}", e.getMessage());
        }
    }

    /** Returns the channel of the log file. It stays open between lines, because moving slots writes thousands per second. */
    private FileChannel channel(Path file) throws IOException {
        FileChannel known = open;
        if (known != null && known.isOpen() && file.equals(openFile) && Files.exists(file)) {
            return known;
        }
        if (known != null) {
            known.close();
        }
        FileChannel opened = OwnerOnly.appendLines(file);
        open = opened;
        openFile = file;
        return opened;
    }
}
