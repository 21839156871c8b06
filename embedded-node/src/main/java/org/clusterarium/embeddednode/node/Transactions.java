package org.clusterarium.embeddednode.node;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.Transaction;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.data.keyspace.ExpiryMode;
import org.jspecify.annotations.Nullable;

/** MULTI, EXEC, DISCARD, WATCH and UNWATCH (multi.c). */
final class Transactions {

    private final Kernel kernel;
    private final WatchedKeys watched;
    /** The transaction suspended by a MIGRATE or CONFIG REWRITE. There is at most one, since no other client runs a command meanwhile. */
    private @Nullable Rest suspended;

    Transactions(Kernel kernel) {
        this.kernel = kernel;
        this.watched = new WatchedKeys(kernel.keyspace());
        kernel.keyspace().onCleared(db -> {
            watched.touchedAll(db);
            kernel.blocked.cleared(db);
            kernel.tracking.cleared();
        });
    }

    WatchedKeys watched() {
        return watched;
    }

    List<CommandSpec> specs() {
        return List.of(
                command("multi", this::multi),
                command("exec", this::exec),
                command("discard", this::discard),
                command("watch", this::watch),
                command("unwatch", call -> {
                    watched.unwatch(call.client());
                    call.reply().ok();
                }));
    }

    private void multi(CommandCall call) {
        if (call.client().transaction != null) {
            throw new CommandError("ERR MULTI calls can not be nested");
        }
        call.client().transaction = new Transaction();
        call.reply().ok();
    }

    private void discard(CommandCall call) {
        if (call.client().transaction == null) {
            throw new CommandError("ERR DISCARD without MULTI");
        }
        forget(call.client());
        call.reply().ok();
    }

    private void watch(CommandCall call) {
        Client client = call.client();
        if (client.transaction != null) {
            throw new CommandError("ERR WATCH inside MULTI is not allowed");
        }
        if (!client.watchBroken) {
            for (int at = 1; at < call.args().length; at++) {
                watched.watch(client, call.args()[at]);
            }
        }
        call.reply().ok();
    }

    private void exec(CommandCall call) {
        Client client = call.client();
        Transaction transaction = client.transaction;
        if (transaction == null) {
            throw new CommandError("ERR EXEC without MULTI");
        }
        boolean broken = client.watchBroken || watched.hasLostKey(client);
        forget(client);
        if (transaction.aborted) {
            throw new CommandError("EXECABORT Transaction discarded because of previous errors.");
        }
        if (broken) {
            call.reply().nullArray();
            return;
        }
        call.reply().array(transaction.commands().size());
        runRemaining(new Rest(client, transaction, 0));
    }

    /** What is left of a transaction: the commands from {@code next} on. */
    private record Rest(Client client, Transaction transaction, int next) {}

    /**
     * Runs the queued commands until one blocks on another server or the disk. The rest of the transaction and all other clients then wait.
     * The completed part is propagated to replicas and the AOF as a separate block.
     */
    private void runRemaining(Rest from) {
        Client client = from.client();
        List<byte[][]> commands = from.transaction().commands();
        int next = from.next();
        client.mayNotBlock = true;
        kernel.propagation.begin();
        try {
            while (next < commands.size() && !client.blocked) {
                kernel.dispatcher().runQueued(client, commands.get(next++));
            }
        } finally {
            kernel.propagation.end();
            client.mayNotBlock = false;
        }
        suspended = client.blocked ? new Rest(client, from.transaction(), next) : null;
        if (from.transaction().writes) {
            client.lastWriteOffset = kernel.replication().offset();
        }
    }

    /** Continues a client's suspended transaction, even if the client has disconnected. Returns true if the transaction blocks again. */
    boolean resume(Client client) {
        Rest rest = suspended;
        if (rest == null || rest.client() != client) {
            return false;
        }
        client.blocked = false;
        if (rest.transaction().writes && kernel.replication().isReplica()) {
            suspended = null;
            for (int left = rest.transaction().commands().size() - rest.next(); left > 0; left--) {
                client.reply().error("READONLY You can't write against a read only replica.");
            }
            return false;
        }
        kernel.keyspace().mode(ExpiryMode.DELETE);
        runRemaining(rest);
        if (!kernel.blocked.isEmpty()) {
            kernel.blocked.serve();
        }
        return suspended != null;
    }

    /** Ends transaction and watches of a client: DISCARD, RESET, or the connection is gone. */
    void forget(Client client) {
        client.transaction = null;
        watched.unwatch(client);
    }

    /** Adds a command, which was checked, to the client's transaction. */
    static void queue(Client client, Transaction transaction, Command command, byte[][] args) {
        transaction.add(args);
        CommandSpec spec = command.spec();
        transaction.writes |= command.isWrite;
        transaction.mayReplicate |= command.isWrite || spec.is(CommandFlag.MAY_REPLICATE);
        transaction.needsMemory |= spec.is(CommandFlag.DENYOOM);
        transaction.needsFreshData |= !command.allowedWhenStale;
        transaction.needsLoadedData |= !command.allowedWhileLoading;
        client.reply().simple("QUEUED");
    }

    /** A command changed the dataset: its keys break the watches on them. */
    void changed(int db, Command command, byte[][] args, byte @Nullable [] except) {
        if (watched.isEmpty()) {
            return;
        }
        for (byte[] key : changedKeys(command, args)) {
            if (!Arrays.equals(key, except)) {
                watched.touched(db, key);
            }
        }
    }

    /** The keys of a call without those that it only read: sources of a command that stores a result elsewhere. */
    private static List<byte[]> changedKeys(Command command, byte[][] args) {
        List<byte[]> keys = command.keys(args);
        if (keys.size() < 2) {
            return keys;
        }
        String name = command.spec().name();
        if (name.equals("copy")) {
            return keys.subList(1, 2);
        }
        if (name.equals("sort") || name.startsWith("georadius")) {
            return keys.subList(keys.size() - 1, keys.size());
        }
        boolean storesFirst = name.toLowerCase(Locale.ROOT).endsWith("store") || name.equals("bitop");
        return storesFirst || name.equals("pfmerge") ? keys.subList(0, 1) : keys;
    }

    /** Keys of all queued commands: what a cluster has to decide about at EXEC. */
    static List<byte[]> keys(Transaction transaction, Function<byte[][], @Nullable Command> lookup) {
        List<byte[]> keys = new ArrayList<>();
        for (byte[][] args : transaction.commands()) {
            Command command = lookup.apply(args);
            if (command != null && command.hasKeys()) {
                keys.addAll(command.keys(args));
            }
        }
        return keys;
    }

    /** Which client watches which keys (multi.c: watchForKey, touchWatchedKey, isWatchedKeyExpired). */
    static final class WatchedKeys {
        /** @param existed whether the key was visible to clients when the watch began; removing an already expired key must not break the watch */
        private record Watch(Client client, DbKey place, boolean existed) {}

        private record DbKey(int db, byte[] key) {}

        private final Databases keyspace;
        private final Map<DbKey, List<Watch>> byPlace = new TreeMap<>(Comparator.comparingInt(DbKey::db)
                .thenComparing((one, other) -> Arrays.compareUnsigned(one.key(), other.key())));
        private final Map<Long, List<Watch>> byClient = new TreeMap<>();

        WatchedKeys(Databases keyspace) {
            this.keyspace = keyspace;
        }

        boolean isEmpty() {
            return byPlace.isEmpty();
        }

        void watch(Client client, byte[] key) {
            DbKey place = new DbKey(client.db, key);
            List<Watch> here = byPlace.computeIfAbsent(place, at -> new ArrayList<>());
            if (here.stream().anyMatch(watch -> watch.client() == client)) {
                return;
            }
            Watch watch = new Watch(client, place, exists(place));
            here.add(watch);
            byClient.computeIfAbsent(client.id(), id -> new ArrayList<>()).add(watch);
        }

        void unwatch(Client client) {
            client.watchBroken = false;
            List<Watch> mine = byClient.remove(client.id());
            if (mine == null) {
                return;
            }
            for (Watch watch : mine) {
                List<Watch> here = byPlace.get(watch.place());
                if (here != null && here.remove(watch) && here.isEmpty()) {
                    byPlace.remove(watch.place());
                }
            }
        }

        /** The key was changed, stored or deleted. */
        void touched(int db, byte[] key) {
            List<Watch> here = byPlace.get(new DbKey(db, key));
            if (here != null) {
                here.forEach(this::touched);
            }
        }

        private void touched(Watch watch) {
            if (watch.existed() || exists(watch.place())) {
                watch.client().watchBroken = true;
            }
        }

        /** Handles a flushed or swapped database: every watched key that existed before or exists now counts as changed. */
        void touchedAll(int db) {
            byPlace.forEach((place, watches) -> {
                if (place.db() == db) {
                    watches.forEach(this::touched);
                }
            });
        }

        /** Whether a watched key that existed at WATCH has since expired or been removed with its slot. */
        boolean hasLostKey(Client client) {
            return byClient.getOrDefault(client.id(), List.of()).stream()
                    .anyMatch(watch -> watch.existed() && !exists(watch.place()));
        }

        private boolean exists(DbKey place) {
            return keyspace.db(place.db()).containsLive(place.key());
        }
    }
}
