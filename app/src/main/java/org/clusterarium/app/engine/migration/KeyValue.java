package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.Bless;
import org.clusterarium.model.migration.DataFeature;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Transaction;
import org.clusterarium.model.operation.Distance;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A key as a master had it at one moment.
 *
 * @param payload as DUMP answers it; empty if the key does not exist
 * @param expireAtMillis Unix time; negative for none
 * @param isBlessed whether BLESS protects it from eviction
 * @param offset the replication offset of the master at that moment, if it was asked for
 */
record KeyValue(
        NodeAddress master, Optional<byte[]> payload, long expireAtMillis, boolean isBlessed, OptionalLong offset) {
    static final NodeCommand ROLE = NodeCommand.of("ROLE");

    /** Servers before 7.0 tell only the time that is left. The point in time that follows from it varies with the time between two commands. */
    static final long EXPIRY_TOLERANCE_MILLIS = 1_000;

    private static final int PORTION_KEYS = 50;
    /** The limit at a distance. A server reads such a pipeline in pieces, and serves its other clients in between. */
    private static final int MAX_PORTION_KEYS = 5_000;

    private static final long PORTION_BYTES = 4 << 20;

    /** Reads the replication offset from a reply to ROLE; empty if the server is no master. */
    static OptionalLong offset(NodeReply role) {
        List<NodeReply> parts = role.items();
        return parts.size() > 1
                        && parts.getFirst().equals(NodeReply.Text.of("master"))
                        && parts.get(1) instanceof NodeReply.Int offset
                ? OptionalLong.of(offset.value())
                : OptionalLong.empty();
    }

    /**
     * Reads keys from their masters. Keys that cannot be read now are left out, for example while their slot moves.
     *
     * @param isExact whether value, expiry and offset must be read atomically
     */
    static Map<Key, KeyValue> read(Links links, Layout layout, Inventory side, Collection<Key> keys, boolean isExact) {
        Map<Key, KeyValue> values = new HashMap<>();
        links.each(
                layout,
                keys,
                key -> questions(key, side, isExact),
                (master, key, replies) ->
                        of(master, key, replies, side, isExact).ifPresent(value -> values.put(key, value)));
        return values;
    }

    /** Divides keys into portions that can be read at once: few keys, so that other clients hardly wait, and few bytes. */
    static List<List<Key>> portions(Links links, Layout layout, List<Key> keys, Distance distance) {
        int maxKeys = distance.scale(PORTION_KEYS, MAX_PORTION_KEYS);
        Map<Key, NodeReply> sizes = links.askEachKey(layout, keys, key -> NodeCommand.of("MEMORY", "USAGE", key));
        List<List<Key>> portions = new ArrayList<>();
        long bytes = 0;
        for (Key key : keys) {
            // a key of unknown size may be large
            long size = sizes.get(key) instanceof NodeReply.Int known ? known.value() : PORTION_BYTES / PORTION_KEYS;
            if (portions.isEmpty() || portions.getLast().size() == maxKeys || bytes + size > PORTION_BYTES) {
                portions.add(new ArrayList<>());
                bytes = 0;
            }
            portions.getLast().add(key);
            bytes += size;
        }
        return portions;
    }

    /** The commands whose replies {@link #of} reads. */
    static List<NodeCommand> questions(Key key, Inventory side, boolean isExact) {
        List<NodeCommand> questions = new ArrayList<>(List.of(NodeCommand.of("DUMP", key)));
        questions.addAll(
                side.has(Ability.EXPIRY_TIME)
                        ? List.of(NodeCommand.of("PEXPIRETIME", key))
                        : List.of(NodeCommand.of("PTTL", key), NodeCommand.of("TIME")));
        if (side.formats().has(DataFeature.BLESS)) {
            questions.add(Bless.get(key.bytes()));
        }
        if (isExact) {
            questions.addFirst(Transaction.MULTI);
            questions.addAll(List.of(ROLE, Transaction.EXEC));
        }
        return questions;
    }

    /** The Unix time in an answer to TIME; empty for any other answer. */
    static OptionalLong millis(NodeReply time) {
        List<Long> parts = time.items().stream()
                .flatMap(part -> part.text().filter(text -> text.matches("[0-9]{1,12}")).stream())
                .map(Long::valueOf)
                .toList();
        return parts.size() == 2
                ? OptionalLong.of(parts.getFirst() * 1_000 + parts.getLast() / 1_000)
                : OptionalLong.empty();
    }

    /** Builds the value of a key from the server's replies; empty if the key cannot be read now. */
    static Optional<KeyValue> of(
            NodeAddress master, Key key, List<NodeReply> replies, Inventory side, boolean isExact) {
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i) instanceof NodeReply.Error error && !Bless.isKeyMissing(error)) {
                MigrationException refusal = MigrationException.answered(
                        master, questions(key, side, isExact).get(i).name(), error);
                if (!refusal.isTransient()) {
                    throw refusal;
                }
                return Optional.empty();
            }
        }
        List<NodeReply> parts = isExact ? replies.getLast().items() : replies;
        if (parts.size() < 2 || !(parts.get(1) instanceof NodeReply.Int expiry)) {
            return Optional.empty();
        }
        // -2: the key was deleted after DUMP
        Optional<byte[]> payload = parts.getFirst() instanceof NodeReply.Text text && expiry.value() != -2
                ? Optional.of(text.bytes())
                : Optional.empty();
        long expireAtMillis = side.has(Ability.EXPIRY_TIME) || expiry.value() < 0
                ? expiry.value()
                : expiry.value()
                        + millis(parts.get(2))
                                .orElseThrow(() -> new MigrationException(
                                        Notice.Kind.REFUSED,
                                        master.hostAndPort(),
                                        "TIME",
                                        parts.get(2).complaint()));
        boolean isBlessed =
                side.formats().has(DataFeature.BLESS) && Bless.isMarked(parts.get(parts.size() - (isExact ? 2 : 1)));
        return Optional.of(new KeyValue(
                master, payload, expireAtMillis, isBlessed, isExact ? offset(parts.getLast()) : OptionalLong.empty()));
    }
}
