package org.clusterarium.model.key;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.text.KeyName;

/**
 * Builds the commands for a {@link KeyChange}. First {@link #questions} WATCH the key and read its state. Then the {@link #commands} run in one transaction, which
 * aborts if another client has changed the key.
 */
public final class KeyEdit {
    // positions in the replies to questions()
    private static final int TYPE = 2;
    private static final int EXPIRY = 3;
    private static final int MEMORY = 4;
    private static final int TIME = 5;
    private static final int SIZE = 6;
    private static final int VALUE = 7;
    private static final int VALUE_EXPIRY = 8;

    private static final String NO_EVICT = "NO-EVICT";

    private final KeyId key;
    private final KeyChange change;

    /** @param hasSlots whether this is a cluster, where a rename must stay in the same slot */
    public KeyEdit(KeyId key, KeyChange change, boolean hasSlots) {
        this.key = key;
        this.change = change;
        if (hasSlots
                && change instanceof KeyChange.Rename rename
                && renamedKey(rename).slot() != key.slot()) {
            throw new KeyRefusedException(
                    KeyProblem.OTHER_SLOT, key.slot(), renamedKey(rename).slot());
        }
    }

    private KeyId renamedKey(KeyChange.Rename rename) {
        return new KeyId(rename.name(), key.database());
    }

    private NodeCommand command(String name, Object... arguments) {
        return KeyQueries.command(name, key, arguments);
    }

    /** Returns the commands that watch the key and read its current state, which is needed for checks and undo. */
    public List<NodeCommand> questions() {
        List<NodeCommand> questions = new ArrayList<>(List.of(
                NodeCommand.of("UNWATCH"),
                command("WATCH"),
                command("TYPE"),
                command("PEXPIRETIME"),
                KeyQueries.memory(key),
                NodeCommand.of("TIME")));
        if (change instanceof KeyChange.Put put) {
            questions.add(requireSupported(KeyQueries.size(key, put.type())));
            questions.add(requireSupported(KeyQueries.element(key, put.type(), put.name())));
            if (put.type() == KeyType.HASH) {
                questions.add(command("HPEXPIRETIME", "FIELDS", 1, KeyName.bytes(put.name())));
            } else if (put.type() == KeyType.SET) {
                questions.add(command("SPEXPIRETIME", "MEMBERS", 1, KeyName.bytes(put.name())));
            }
        }
        if (change instanceof KeyChange.Delete
                || change instanceof KeyChange.Put put && put.after().isEmpty()) {
            questions.add(command("BLESS GET"));
        }
        return questions;
    }

    private static NodeCommand requireSupported(Optional<NodeCommand> command) {
        return command.orElseThrow(() -> new KeyRefusedException(KeyProblem.OTHER_TYPE));
    }

    /**
     * Returns the commands to run in one transaction.
     *
     * @throws KeyRefusedException if the state does not permit it
     */
    public List<NodeCommand> commands(List<NodeReply> state) {
        boolean exists = !state.get(TYPE).name().orElse("none").equals("none");
        boolean mustExist = !(change instanceof KeyChange.Restore);
        if (exists != mustExist) {
            throw new KeyRefusedException(exists ? KeyProblem.NAME_IS_TAKEN : KeyProblem.NO_SUCH_KEY);
        }
        return switch (change) {
            case KeyChange.Expire expire ->
                List.of(
                        expire.inMillis() == KeyChange.NEVER
                                ? command("PERSIST")
                                : command("PEXPIRE", expire.inMillis()));
            case KeyChange.ExpireAt expire -> List.of(command("PEXPIREAT", requireFuture(expire.atMillis(), state)));
            case KeyChange.Rename rename ->
                List.of(command("RENAMENX", renamedKey(rename).bytes()));
            case KeyChange.Delete delete -> deletion(state, delete.isFinal());
            case KeyChange.Restore restore -> restoration(restore, state);
            case KeyChange.Put put -> removesLastElement(put, state) ? deletion(state, false) : commands(put, state);
        };
    }

    /** Returns the expiry time, or refuses if it has passed: the server would delete the key. */
    private static long requireFuture(long atMillis, List<NodeReply> state) {
        long nowSeconds = state.get(TIME).texts().stream()
                .findFirst()
                .map(seconds -> Long.parseLong(new String(seconds, StandardCharsets.US_ASCII)))
                .orElse(Long.MAX_VALUE / 1_000);
        if (atMillis != KeyChange.NEVER && atMillis / 1_000 <= nowSeconds) {
            throw new KeyRefusedException(KeyProblem.EXPIRED);
        }
        return atMillis;
    }

    private List<NodeCommand> restoration(KeyChange.Restore restore, List<NodeReply> state) {
        NodeCommand value = command(
                "RESTORE",
                requireFuture(restore.expiresAtMillis(), state),
                restore.dump().bytes(),
                "ABSTTL");
        return restore.isBlessed() ? List.of(value, command("BLESS SET", NO_EVICT)) : List.of(value);
    }

    /** Reads the reply to BLESS GET, the last question before a deletion. */
    private static boolean isBlessed(List<NodeReply> state) {
        return state.getLast().items().stream().anyMatch(mark -> mark.name().equals(Optional.of(NO_EVICT)));
    }

    private List<NodeCommand> deletion(List<NodeReply> state, boolean isFinal) {
        long bytes = KeyQueries.integerOf(state.get(MEMORY));
        if (bytes >= 0 && bytes <= KeyQueries.MAX_BYTES) {
            return List.of(command("DUMP"), command("UNLINK"));
        } else if (isFinal) {
            return List.of(command("UNLINK"));
        }
        throw new KeyRefusedException(KeyProblem.TOO_LARGE_TO_UNDO);
    }

    /** Whether the change removes the last element, which deletes the whole key, including its expiry. */
    private static boolean removesLastElement(KeyChange.Put put, List<NodeReply> state) {
        return put.after().isEmpty()
                && put.type() != KeyType.STRING
                && put.type() != KeyType.LIST
                && KeyQueries.integerOf(state.get(SIZE)) == 1
                && put.before().equals(currentValue(put, state));
    }

    private static Optional<NodeReply.Text> currentValue(KeyChange.Put put, List<NodeReply> state) {
        return KeyQueries.value(put.type(), put.name(), state.get(VALUE));
    }

    private List<NodeCommand> commands(KeyChange.Put put, List<NodeReply> state) {
        boolean isSame = KeyType.named(state.get(TYPE).name().orElse("")) == put.type();
        if (!isSame || !put.before().equals(currentValue(put, state))) {
            throw new KeyRefusedException(KeyProblem.CHANGED_MEANWHILE);
        }
        if (put.type() == KeyType.STRING && KeyQueries.integerOf(state.get(SIZE)) > KeyQueries.MAX_BYTES) {
            throw new KeyRefusedException(KeyProblem.TOO_LARGE_TO_UNDO);
        }
        byte[] name = KeyName.bytes(put.name());
        if (put.after().isEmpty() && put.before().isEmpty()) {
            throw new KeyRefusedException(KeyProblem.NO_SUCH_ELEMENT);
        } else if (put.after().isEmpty()) {
            return List.of(
                    switch (put.type()) {
                        case HASH -> command("HDEL", name);
                        case SET -> command("SREM", name);
                        case SORTED_SET -> command("ZREM", name);
                        default -> throw new KeyRefusedException(KeyProblem.OTHER_TYPE);
                    });
        }
        byte[] value = put.after().get().bytes();
        return switch (put.type()) {
            case STRING -> List.of(command("SET", value, "KEEPTTL"));
            case LIST -> List.of(command("LSET", name, value));
            case SET ->
                put.expiresAtMillis() == KeyChange.NEVER
                        ? List.of(command("SADD", name))
                        : List.of(
                                command("SADD", name),
                                command("SPEXPIREAT", put.expiresAtMillis(), "MEMBERS", 1, name));
            case SORTED_SET -> List.of(command("ZADD", value, name));
            default -> field(put, name, value, state);
        };
    }

    /** Returns the commands that set a hash field and keep its expiry, which HSET alone would remove. */
    private List<NodeCommand> field(KeyChange.Put put, byte[] name, byte[] value, List<NodeReply> state) {
        long expires = put.before().isPresent() ? fieldExpiry(state) : put.expiresAtMillis();
        NodeCommand set = command("HSET", name, value);
        return expires == KeyChange.NEVER
                ? List.of(set)
                : List.of(set, command("HPEXPIREAT", expires, "FIELDS", 1, name));
    }

    private static long fieldExpiry(List<NodeReply> state) {
        boolean hasExpiryReply = state.size() > VALUE_EXPIRY
                && state.get(VALUE_EXPIRY) instanceof NodeReply.Array fields
                && !fields.items().isEmpty();
        return hasExpiryReply
                ? Math.max(
                        KeyChange.NEVER,
                        KeyQueries.integerOf(((NodeReply.Array) state.get(VALUE_EXPIRY))
                                .items()
                                .getFirst()))
                : KeyChange.NEVER;
    }

    /**
     * Checks the replies and returns the completed change with its undo.
     *
     * @param state the replies that describe the key before the change
     * @param results the replies to the commands
     * @throws KeyRefusedException if the server did not make the change
     */
    public KeyChange.Done done(List<NodeReply> state, List<NodeReply> results) {
        for (NodeReply result : results) {
            if (!result.isOk()) {
                throw new KeyRefusedException(KeyProblem.REFUSED, result.complaint());
            }
        }
        long expiry = Math.max(KeyChange.NEVER, KeyQueries.integerOf(state.get(EXPIRY)));
        // replies to DUMP and UNLINK: the key was deleted, and the undo restores the dump
        if (!(change instanceof KeyChange.Restore)
                && results.getFirst() instanceof NodeReply.Text dump
                && results.size() == 2) {
            return new KeyChange.Done(key, Optional.of(new KeyChange.Restore(dump, expiry, isBlessed(state))));
        }
        return switch (change) {
            case KeyChange.Expire expire -> new KeyChange.Done(key, Optional.of(expiring(expiry)));
            case KeyChange.ExpireAt expire -> new KeyChange.Done(key, Optional.of(expiring(expiry)));
            case KeyChange.Rename rename -> {
                if (results.getFirst().equals(new NodeReply.Int(0))) {
                    throw new KeyRefusedException(KeyProblem.NAME_IS_TAKEN);
                }
                yield new KeyChange.Done(renamedKey(rename), Optional.of(new KeyChange.Rename(key.name())));
            }
            case KeyChange.Delete delete -> new KeyChange.Done(key, Optional.empty());
            case KeyChange.Restore restore -> new KeyChange.Done(key, Optional.of(new KeyChange.Delete(false)));
            case KeyChange.Put put ->
                new KeyChange.Done(
                        key,
                        Optional.of(new KeyChange.Put(
                                put.type(), put.name(), put.after(), put.before(), fieldExpiry(state))));
        };
    }

    private static KeyChange expiring(long atMillis) {
        return atMillis == KeyChange.NEVER ? new KeyChange.Expire(KeyChange.NEVER) : new KeyChange.ExpireAt(atMillis);
    }
}
