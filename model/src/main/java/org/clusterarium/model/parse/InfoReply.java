package org.clusterarium.model.parse;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.topology.NodeAddress;

/**
 * An INFO or CLUSTER INFO reply: lines {@code name:value} between headings {@code # Section}.
 *
 * @param fields in the order of the reply, headings left out
 */
public record InfoReply(Map<String, String> fields) {
    private static final Pattern DATABASE = Pattern.compile("db[0-9]{1,9}");

    /** A guard against malformed replies: no server has this many databases. */
    private static final int MAX_DATABASES = 100_000;

    /** A replica acknowledges its offset once a second. */
    private static final int OVERDUE_ACK_SECONDS = 5;

    /** The lag is a difference of whole seconds, so 1 is usual. */
    private static final int LATE_ACK_SECONDS = 2;

    public InfoReply {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    public Optional<String> text(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    /** Returns a field as an integer; empty if it is missing or is no whole number. */
    public OptionalLong number(String name) {
        return parseWhole(fields.getOrDefault(name, ""));
    }

    private static OptionalLong parseWhole(String value) {
        try {
            return value.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    /** Returns a field as a decimal number; empty if it is missing or is no number. */
    public OptionalDouble decimal(String name) {
        try {
            String value = fields.get(name);
            return value == null ? OptionalDouble.empty() : OptionalDouble.of(Double.parseDouble(value));
        } catch (NumberFormatException e) {
            return OptionalDouble.empty();
        }
    }

    /** Replicas connected to the server: fields {@code slave0:ip=…,port=…} of the section replication, those with a port. */
    public List<NodeAddress> connectedReplicas() {
        return replicas(any -> true);
    }

    /** Those {@link #connectedReplicas} that are online, but have acknowledged no offset for some seconds since their sync. One that still loads its copy can be among them. */
    public List<NodeAddress> replicasWithoutAck() {
        return replicas(name -> word(fields.getOrDefault(name, ""), "state").equals("online")
                && part(name, "offset").orElse(-1) == 0
                && part(name, "lag").orElse(0) >= OVERDUE_ACK_SECONDS);
    }

    /** Whether a replica has missed an acknowledgement. That is the first sign that this master is cut off. */
    public boolean hasLateReplica() {
        return LongStream.range(0, Math.min(number("connected_slaves").orElse(0), fields.size()))
                .anyMatch(replica -> part("slave" + replica, "lag").orElse(0) >= LATE_ACK_SECONDS);
    }

    private List<NodeAddress> replicas(Predicate<String> isChosenField) {
        List<NodeAddress> replicas = new ArrayList<>();
        fields.forEach((name, value) -> {
            if (!name.startsWith("slave") || !Character.isDigit(name.charAt(name.length() - 1))) {
                return;
            }
            String host = word(value, "ip");
            long port = part(name, "port").orElse(0);
            if (!host.isEmpty() && port > 0 && port <= 65_535 && isChosenField.test(name)) {
                replicas.add(new NodeAddress(host, (int) port, 0));
            }
        });
        return replicas;
    }

    private static String word(String field, String name) {
        for (String pair : field.split(",")) {
            if (pair.startsWith(name + "=")) {
                return pair.substring(name.length() + 1);
            }
        }
        return "";
    }

    /** Fields {@code db0:keys=3,…} of the section keyspace: databases without keys are not in it. */
    public SortedMap<Integer, Long> keysByDatabase() {
        SortedMap<Integer, Long> keys = new TreeMap<>();
        fields.keySet().stream()
                .filter(name -> name.startsWith("db") && DATABASE.matcher(name).matches())
                .limit(MAX_DATABASES)
                .forEach(name -> part(name, "keys")
                        .ifPresent(count -> keys.put(Integer.parseInt(name.substring("db".length())), count)));
        return keys;
    }

    /** Keys of all databases. */
    public long keys() {
        return keysByDatabase().values().stream().mapToLong(Long::longValue).sum();
    }

    /** Whether the server has an append-only file, and keys. Only then can it have survived a restart without a loss. */
    public boolean hasKeysInAof() {
        return number("aof_enabled").orElse(0) != 0 && keys() > 0;
    }

    /** Whether the server has no keys, or reports that it loaded none at its start (reported since Redis 7.0). */
    public boolean startedEmpty() {
        // trust the count of loaded keys only without an append-only file: keys from that file are not counted
        return keys() == 0
                || number("aof_enabled").orElse(1) == 0
                        && number("rdb_last_load_keys_loaded").orElse(1) == 0;
    }

    /** Whether the server has another {@code run_id} than this one, and may have lost keys by that restart. False if it tells none. */
    public boolean showsLossyRestart(String earlierRunId) {
        return text("run_id").filter(runId -> !runId.equals(earlierRunId)).isPresent() && !hasKeysInAof();
    }

    /** Whether the server has counted writes, in any database, since an earlier reply. Also true after a snapshot, because that resets the counter. */
    public boolean mayHaveWritesSince(InfoReply earlier) {
        return Stream.of("rdb_changes_since_last_save", "rdb_last_save_time")
                .anyMatch(field -> !text(field).equals(earlier.text(field)));
    }

    /** Whether the server was started with a configuration file; empty if the reply does not tell. */
    public Optional<Boolean> hasConfigFile() {
        return text("config_file").map(path -> !path.isEmpty());
    }

    /** Whether some key has a time to live. */
    public boolean hasVolatileKeys() {
        return keysByDatabase().keySet().stream()
                .anyMatch(database -> part("db" + database, "expires").orElse(0) > 0);
    }

    /** Value of {@code name=} in a field like {@code db0:keys=3,expires=0}; empty if there is none. */
    public OptionalLong part(String field, String name) {
        return parseWhole(word(fields.getOrDefault(field, ""), name));
    }

    /** Reads the reply to INFO. A reply of another kind, such as an error, has no fields. */
    public static InfoReply of(NodeReply reply) {
        return parse(reply.text().orElse(""));
    }

    /** @throws MalformedReplyException if a line is neither empty, nor a heading, nor {@code name:value} */
    public static InfoReply parse(String reply) {
        return parse("INFO", reply);
    }

    static InfoReply parse(String what, String reply) {
        Map<String, String> fields = new LinkedHashMap<>();
        int number = 0;
        for (String raw : reply.split("\n", -1)) {
            number++;
            String line = raw.strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            int colon = line.indexOf(':');
            if (colon < 1) {
                throw new MalformedReplyException(
                        what, number, "expected name:value, found " + MalformedReplyException.quoted(line));
            }
            fields.put(line.substring(0, colon), line.substring(colon + 1));
        }
        return new InfoReply(fields);
    }
}
