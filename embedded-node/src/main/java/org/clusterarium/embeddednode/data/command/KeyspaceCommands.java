package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.data.keyspace.Entry;

/** Commands on databases as a whole (db.c). */
final class KeyspaceCommands {
    private static final int RANDOM_TRIES = 100;

    private final Databases keyspace;
    private final NodeEnvironment node;
    private final NodeRandom random;

    KeyspaceCommands(NodeEnvironment node, Databases keyspace) {
        this.keyspace = keyspace;
        this.node = node;
        this.random = node.random().fork();
    }

    List<CommandSpec> specs() {
        return List.of(
                command("keys", this::keys),
                command("dbsize", call -> call.reply().integer(call.db().size())),
                command("randomkey", this::randomkey),
                command("flushall", call -> flush(call, true)),
                command("flushdb", call -> flush(call, false)),
                command("select", this::select),
                command("swapdb", this::swap));
    }

    private void keys(CommandCall call) {
        Glob pattern = new Glob(call.args()[1]);
        Database db = call.db();
        List<byte[]> found = new ArrayList<>();
        db.forEach(entry -> {
            if (!db.isExpired(entry) && (pattern.matchesAll() || pattern.matches(entry.key()))) {
                found.add(entry.key());
            }
        });
        call.reply().array(found, call.reply()::bulk);
    }

    private void randomkey(CommandCall call) {
        Database db = call.db();
        for (int tries = 0; tries < RANDOM_TRIES; tries++) {
            Entry entry = db.random(random::nextInt);
            if (entry == null) {
                break;
            }
            if (db.peek(entry.key()) != null) {
                call.reply().bulk(entry.key());
                return;
            }
        }
        call.reply().nullBulk();
    }

    private void flush(CommandCall call, boolean all) {
        byte[][] args = call.args();
        if (args.length > 2
                || (args.length == 2 && !Arguments.is(args[1], "async") && !Arguments.is(args[1], "sync"))) {
            throw CommandError.syntax();
        }
        if (all) {
            keyspace.flushAll();
        } else {
            call.db().clear();
        }
        call.changed(1);
        call.reply().ok();
    }

    private void select(CommandCall call) {
        int db = Arguments.database(call.args()[1]);
        if (node.cluster() != null && db != 0) {
            throw new CommandError("ERR SELECT is not allowed in cluster mode");
        }
        if (db < 0 || db >= keyspace.databases()) {
            throw new CommandError("ERR DB index is out of range");
        }
        call.client().db = db;
        call.reply().ok();
    }

    private void swap(CommandCall call) {
        if (node.cluster() != null) {
            throw new CommandError("ERR SWAPDB is not allowed in cluster mode");
        }
        int first = number(call.args()[1], "first");
        int second = number(call.args()[2], "second");
        if (first < 0 || first >= keyspace.databases() || second < 0 || second >= keyspace.databases()) {
            throw new CommandError("ERR DB index is out of range");
        }
        keyspace.swap(first, second);
        call.changed(1);
        call.reply().ok();
    }

    private static int number(byte[] argument, String which) {
        try {
            return Arguments.database(argument);
        } catch (CommandError e) {
            throw new CommandError("ERR invalid " + which + " DB index");
        }
    }
}
