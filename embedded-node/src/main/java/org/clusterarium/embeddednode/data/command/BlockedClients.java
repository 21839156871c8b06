package org.clusterarium.embeddednode.data.command;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.data.keyspace.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Clients blocked on keys by commands such as BLPOP (blocked.c). When such a key changes, their commands run again, longest waiting client first. A client whose
 * command still finds nothing stays blocked.
 */
public final class BlockedClients {
    /** The error that ends the wait of a client when its master becomes a replica. */
    public static final String BECAME_REPLICA =
            "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)";

    private final NodeEnvironment node;
    private final Databases keyspace;
    private final Map<Long, Waiting> waiting = new LinkedHashMap<>();
    private final Map<DbKey, Set<Waiting>> byKey = new LinkedHashMap<>();
    private final Deque<DbKey> readyKeys = new ArrayDeque<>();
    private BiConsumer<Client, byte[][]> runAgain = (client, args) -> {};
    private BiFunction<Client, byte[][], @Nullable String> redirection = (client, args) -> null;

    /** Decides how a blocked command resumes when one of its keys has changed. */
    interface Resumption {
        /** The command to run now that this key changed. */
        byte[][] again(byte[] key);

        /** The error that ends the wait, given what the key holds now; null to go on. */
        @Nullable
        String refusal(@Nullable Value value);
    }

    /** Runs the whole command again. */
    private record SameCommand(byte[][] args) implements Resumption {
        @Override
        public byte[][] again(byte[] key) {
            return args;
        }

        @Override
        public @Nullable String refusal(@Nullable Value value) {
            return null;
        }
    }

    private static final class Waiting {
        private final Client client;
        private final byte[][] args;
        private final List<DbKey> dbKeys;
        private final ValueType type;
        private final long untilMillis;
        private final boolean blockedOnReplica;
        private final Resumption resumption;
        /** Set before the command runs again. If the command finds nothing, {@code await} clears it and the client stays blocked. */
        private boolean satisfied;

        Waiting(
                CommandCall call,
                List<DbKey> dbKeys,
                ValueType type,
                long untilMillis,
                boolean blockedOnReplica,
                Resumption resumption) {
            this.client = call.client();
            this.args = call.args();
            this.dbKeys = dbKeys;
            this.type = type;
            this.untilMillis = untilMillis;
            this.blockedOnReplica = blockedOnReplica;
            this.resumption = resumption;
        }
    }

    private static final class DbKey {
        private final int db;
        private final byte[] key;

        DbKey(int db, byte[] key) {
            this.db = db;
            this.key = key;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof DbKey dbKey && dbKey.db == db && Arrays.equals(dbKey.key, key);
        }

        @Override
        public int hashCode() {
            return 31 * db + Arrays.hashCode(key);
        }
    }

    public BlockedClients(NodeEnvironment node, Databases keyspace) {
        this.node = node;
        this.keyspace = keyspace;
    }

    /**
     * Connects this object to the command dispatcher.
     *
     * @param again runs a client's command again
     * @param redirect returns the redirection error if another node now serves the command, otherwise null
     */
    public void wire(BiConsumer<Client, byte[][]> again, BiFunction<Client, byte[][], @Nullable String> redirect) {
        runAgain = again;
        redirection = redirect;
    }

    /**
     * Blocks the client until one of the keys holds a value of the given type. A client that must not block gets a null array.
     *
     * @param timeoutMillis 0 for no timeout
     */
    void await(CommandCall call, List<byte[]> keys, ValueType type, long timeoutMillis) {
        await(call, keys, type, timeoutMillis, new SameCommand(call.args()));
    }

    /** Blocks a client whose command cannot resume by running again unchanged. See {@link #await(CommandCall, List, ValueType, long)}. */
    void await(CommandCall call, List<byte[]> keys, ValueType type, long timeoutMillis, Resumption resumption) {
        Client client = call.client();
        Waiting already = waiting.get(client.id());
        if (already != null) {
            already.satisfied = false;
            return;
        }
        if (client.mayNotBlock || client.isMasterLink || node.clients().byId(client.id()) != client) {
            call.reply().nullArray();
            return;
        }
        long until = timeoutMillis == 0 ? Long.MAX_VALUE : node.nowMillis() + timeoutMillis;
        Set<DbKey> dbKeys = new LinkedHashSet<>();
        keys.forEach(key -> dbKeys.add(new DbKey(client.db, key)));
        boolean blockedOnReplica = node.replication().isReplica();
        Waiting waiter = new Waiting(call, List.copyOf(dbKeys), type, until, blockedOnReplica, resumption);
        waiting.put(client.id(), waiter);
        dbKeys.forEach(dbKey ->
                byKey.computeIfAbsent(dbKey, any -> new LinkedHashSet<>()).add(waiter));
        node.clients().block(client);
        client.endBlock = error -> unblockWith(waiter, error);
    }

    /** Marks changed keys as ready if clients are blocked on them. */
    public void changed(int db, List<byte[]> keys) {
        for (byte[] key : keys) {
            DbKey dbKey = new DbKey(db, key);
            if (byKey.containsKey(dbKey)) {
                readyKeys.add(dbKey);
            }
        }
    }

    /** Marks all awaited keys of a database as ready, after it was flushed or swapped. */
    public void cleared(int db) {
        byKey.keySet().stream().filter(dbKey -> dbKey.db == db).forEach(readyKeys::add);
    }

    /** Appends {@code clients_in_timeout_table} to INFO clients. */
    public void info(StringBuilder text) {
        InfoSections.field(
                text,
                "clients_in_timeout_table",
                waiting.values().stream()
                        .filter(waiter -> waiter.untilMillis != Long.MAX_VALUE)
                        .count());
    }

    /** Whether no client waits. */
    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Resumes the clients blocked on changed keys. Call it after each client command, never during one. */
    public void serve() {
        DbKey dbKey;
        while ((dbKey = readyKeys.poll()) != null) {
            for (Waiting waiter : List.copyOf(byKey.getOrDefault(dbKey, Set.of()))) {
                if (waiting.get(waiter.client.id()) == waiter) {
                    resume(waiter, dbKey);
                }
            }
        }
    }

    private void resume(Waiting waiter, DbKey dbKey) {
        Entry entry = keyspace.db(dbKey.db).find(dbKey.key);
        Value value = entry == null ? null : entry.value();
        String refusal = waiter.resumption.refusal(value);
        if (refusal != null) {
            unblockWith(waiter, refusal);
        } else if (value != null && value.type() == waiter.type) {
            tryAgain(waiter, waiter.resumption.again(dbKey.key));
        }
    }

    private void tryAgain(Waiting waiter, byte[][] command) {
        waiter.satisfied = true;
        runAgain.accept(waiter.client, command);
        if (waiter.satisfied) {
            unblock(waiter);
        }
    }

    private void unblock(Waiting waiter) {
        forget(waiter);
        node.clients().unblock(waiter.client);
    }

    private void forget(Waiting waiter) {
        waiting.remove(waiter.client.id());
        for (DbKey dbKey : waiter.dbKeys) {
            Set<Waiting> queue = byKey.get(dbKey);
            if (queue != null && queue.remove(waiter) && queue.isEmpty()) {
                byKey.remove(dbKey);
            }
        }
    }

    /** Unblocks clients that timed out, whose slot has moved or is down, or whose master has become a replica. */
    public void tick() {
        serve();
        for (Waiting waiter : List.copyOf(waiting.values())) {
            String refusal = refusal(waiter);
            if (refusal != null) {
                unblockWith(waiter, refusal);
            } else if (node.nowMillis() >= waiter.untilMillis) {
                unblockWith(waiter, null);
            }
        }
    }

    private @Nullable String refusal(Waiting waiter) {
        String redirect = redirection.apply(waiter.client, waiter.args);
        if (redirect != null && (redirect.startsWith("MOVED ") || redirect.startsWith("CLUSTERDOWN "))) {
            return redirect;
        }
        return node.replication().isReplica() && !waiter.blockedOnReplica ? BECAME_REPLICA : null;
    }

    /** Unblocks a client with the given error, or with the timeout reply if the error is null. */
    private void unblockWith(Waiting waiter, @Nullable String error) {
        if (error == null) {
            waiter.client.reply().nullArray();
        } else {
            waiter.client.reply().error(error);
            node.stats().error(error.split(" ", 2)[0]);
        }
        unblock(waiter);
    }

    /** Forgets a client that has disconnected. */
    public void closed(Client client) {
        Waiting waiter = waiting.get(client.id());
        if (waiter != null) {
            forget(waiter);
        }
    }
}
