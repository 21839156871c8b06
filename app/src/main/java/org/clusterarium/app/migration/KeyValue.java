package org.clusterarium.app.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Command;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A key as a master had it at one moment.
 *
 * @param payload as DUMP answers it; empty if the key does not exist
 * @param expireAtMillis Unix time; negative for none
 * @param offset the replication offset of the master at that moment, if it was asked for
 */
record KeyValue(NodeAddress master, Optional<byte[]> payload, long expireAtMillis, OptionalLong offset) {
    static final Command ROLE = Command.of("ROLE");

    /** From the answer to ROLE; empty if the server is no master. */
    static OptionalLong offset(NodeReply role) {
        List<NodeReply> parts = role.items();
        return parts.size() > 1
                        && parts.getFirst().equals(NodeReply.Text.of("master"))
                        && parts.get(1) instanceof NodeReply.Whole offset
                ? OptionalLong.of(offset.value())
                : OptionalLong.empty();
    }

    /**
     * Reads keys from their masters. Keys that cannot be read now are left out, for example while their slot moves.
     *
     * @param isExact whether value, expiry and offset must be those of one moment
     */
    static Map<Key, KeyValue> read(Links links, Layout layout, Collection<Key> keys, boolean isExact) {
        Map<Key, KeyValue> values = new HashMap<>();
        keys.stream().collect(Collectors.groupingBy(Key::database)).forEach((database, all) -> {
            Map<NodeAddress, List<Key>> byMaster = byMaster(layout, all);
            Map<NodeAddress, List<Command>> questions = new HashMap<>();
            byMaster.forEach((master, own) -> questions.put(
                    master,
                    Links.in(
                            database,
                            own.stream()
                                    .flatMap(key -> questions(key, isExact).stream())
                                    .toList())));
            links.exchange(questions).forEach((master, framed) -> {
                List<NodeReply> replies = Links.within(master, database, framed);
                List<Key> own = Objects.requireNonNull(byMaster.get(master));
                int each = replies.size() / own.size();
                for (int i = 0; i < own.size(); i++) {
                    Key key = own.get(i);
                    of(master, key, replies.subList(i * each, (i + 1) * each), isExact)
                            .ifPresent(value -> values.put(key, value));
                }
            });
        });
        return values;
    }

    static Map<NodeAddress, List<Key>> byMaster(Layout layout, Collection<Key> keys) {
        Map<NodeAddress, List<Key>> byMaster = new HashMap<>();
        keys.forEach(key -> layout.masterOf(key.slot())
                .ifPresent(master -> byMaster.computeIfAbsent(master.address(), any -> new ArrayList<>())
                        .add(key)));
        return byMaster;
    }

    private static List<Command> questions(Key key, boolean isExact) {
        Command dump = Command.of("DUMP", key);
        Command expiry = Command.of("PEXPIRETIME", key);
        return isExact ? List.of(Command.MULTI, dump, expiry, ROLE, Command.EXEC) : List.of(dump, expiry);
    }

    private static Optional<KeyValue> of(NodeAddress master, Key key, List<NodeReply> replies, boolean isExact) {
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i) instanceof NodeReply.Failure error) {
                MigrationException refusal = MigrationException.answered(
                        master, questions(key, isExact).get(i).name(), error);
                if (!refusal.mayPass()) {
                    throw refusal;
                }
                return Optional.empty();
            }
        }
        List<NodeReply> parts = isExact ? replies.getLast().items() : replies;
        if (parts.size() < 2 || !(parts.get(1) instanceof NodeReply.Whole expiry)) {
            return Optional.empty();
        }
        // -2: the key was deleted between the two questions
        Optional<byte[]> payload = parts.getFirst() instanceof NodeReply.Text text && expiry.value() != -2
                ? Optional.of(text.bytes())
                : Optional.empty();
        return Optional.of(new KeyValue(
                master, payload, expiry.value(), isExact ? offset(parts.getLast()) : OptionalLong.empty()));
    }
}
