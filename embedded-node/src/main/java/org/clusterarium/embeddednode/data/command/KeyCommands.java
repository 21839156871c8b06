package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.keyspace.Value;

/** Commands on keys of any type (db.c). */
final class KeyCommands {
    private final NodeEnvironment node;
    private final Databases keyspace;

    KeyCommands(NodeEnvironment node, Databases keyspace) {
        this.node = node;
        this.keyspace = keyspace;
    }

    List<CommandSpec> specs() {
        return List.of(
                command("del", this::del),
                command("unlink", this::del),
                command("exists", call -> count(call, false)),
                command("touch", call -> count(call, true)),
                command("type", this::type),
                command("rename", call -> rename(call, false)),
                command("renamenx", call -> rename(call, true)),
                command("copy", this::copy),
                command("move", this::move));
    }

    private void del(CommandCall call) {
        byte[][] args = call.args();
        int deleted = 0;
        for (int at = 1; at < args.length; at++) {
            if (call.db().remove(args[at])) {
                call.db().event(EventClass.GENERIC, "del", args[at]);
                deleted++;
            }
        }
        call.changed(deleted);
        call.reply().integer(deleted);
    }

    private void count(CommandCall call, boolean touch) {
        byte[][] args = call.args();
        int found = 0;
        for (int at = 1; at < args.length; at++) {
            Entry entry = touch ? call.db().find(args[at]) : call.db().peek(args[at]);
            found += entry != null ? 1 : 0;
        }
        call.reply().integer(found);
    }

    private void type(CommandCall call) {
        Entry entry = call.db().peek(call.args()[1]);
        call.reply().simple(entry == null ? "none" : entry.value().type().wireName());
    }

    private void rename(CommandCall call, boolean onlyNew) {
        byte[] from = call.args()[1];
        byte[] to = call.args()[2];
        Database db = call.db();
        Entry source = db.find(from);
        if (source == null) {
            throw new CommandError("ERR no such key");
        }
        boolean taken = db.find(to) != null;
        if (onlyNew && taken) {
            call.reply().integer(0);
            return;
        }
        if (!Arrays.equals(from, to)) {
            transfer(db, source, source.value(), db, to);
            db.drop(source);
            db.event(EventClass.GENERIC, "rename_from", from);
            db.event(EventClass.GENERIC, "rename_to", to);
        }
        call.changed(1);
        if (onlyNew) {
            call.reply().integer(1);
        } else {
            call.reply().ok();
        }
    }

    private void transfer(Database from, Entry source, Value value, Database to, byte[] name) {
        long expireAt = from.expireAt(source);
        Entry copy = to.set(name, value);
        if (expireAt != KeyspaceVisitor.NO_EXPIRY) {
            to.expireAt(copy, expireAt);
        }
        keyspace.stored(to.number(), name);
    }

    private void copy(CommandCall call) {
        byte[][] args = call.args();
        Database target = call.db();
        boolean replace = false;
        for (int at = 3; at < args.length; at++) {
            if (Arguments.is(args[at], "replace")) {
                replace = true;
            } else if (Arguments.is(args[at], "db") && at + 1 < args.length) {
                at++;
                target = otherDatabase(args[at]);
            } else {
                throw CommandError.syntax();
            }
        }
        Database source = call.db();
        if (source == target && Arrays.equals(args[1], args[2])) {
            throw new CommandError("ERR source and destination objects are the same");
        }
        Entry entry = source.read(args[1]);
        if (entry == null || (!replace && target.find(args[2]) != null)) {
            call.reply().integer(0);
            return;
        }
        transfer(source, entry, entry.value().copy(), target, args[2]);
        target.event(EventClass.GENERIC, "copy_to", args[2]);
        call.changed(1);
        call.reply().integer(1);
    }

    private Database otherDatabase(byte[] number) {
        int db = Arguments.database(number);
        if (db < 0 || db >= keyspace.databases()) {
            throw new CommandError("ERR DB index is out of range");
        }
        if (db > 0 && node.config().get(Directives.CLUSTER_ENABLED)) {
            throw new CommandError("ERR Copying to another database is not allowed in cluster mode");
        }
        return keyspace.db(db);
    }

    private void move(CommandCall call) {
        if (node.config().get(Directives.CLUSTER_ENABLED)) {
            throw new CommandError("ERR MOVE is not allowed in cluster mode");
        }
        Database source = call.db();
        Database target = otherDatabase(call.args()[2]);
        if (source == target) {
            throw new CommandError("ERR source and destination objects are the same");
        }
        byte[] key = call.args()[1];
        Entry entry = source.find(key);
        if (entry == null || target.find(key) != null) {
            call.reply().integer(0);
            return;
        }
        transfer(source, entry, entry.value(), target, key);
        source.drop(entry);
        source.event(EventClass.GENERIC, "move_from", key);
        target.event(EventClass.GENERIC, "move_to", key);
        call.changed(1);
        call.reply().integer(1);
    }
}
