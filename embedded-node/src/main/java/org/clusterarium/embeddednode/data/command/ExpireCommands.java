package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;

/** Expiry of keys (expire.c). Expiries travel to replicas as absolute times, so that they mean the same however late they arrive. */
final class ExpireCommands {
    private static final byte[] PEXPIREAT = Arguments.bytes("PEXPIREAT");
    private static final byte[] DEL = Arguments.bytes("DEL");
    private static final int FIRST_OPTION = 3;
    private static final long NO_KEY = -2;
    private static final long MILLIS_PER_SECOND = 1000;

    private ExpireCommands() {}

    static List<CommandSpec> specs() {
        return List.of(
                command("expire", call -> expire(call, ExpiryTime.EX, "expire")),
                command("pexpire", call -> expire(call, ExpiryTime.PX, "pexpire")),
                command("expireat", call -> expire(call, ExpiryTime.EXAT, "expireat")),
                command("pexpireat", call -> expire(call, ExpiryTime.PXAT, "pexpireat")),
                command("ttl", call -> time(call, ExpiryTime.EX)),
                command("pttl", call -> time(call, ExpiryTime.PX)),
                command("expiretime", call -> time(call, ExpiryTime.EXAT)),
                command("pexpiretime", call -> time(call, ExpiryTime.PXAT)),
                command("persist", ExpireCommands::persist));
    }

    private static void expire(CommandCall call, ExpiryTime unit, String name) {
        byte[][] args = call.args();
        ExpiryConditions conditions = ExpiryConditions.of(args, FIRST_OPTION, args.length);
        long when =
                unit.toUnixMillis(Arguments.integer(args[2]), call.keyspace().nowMillis(), name);
        Database db = call.db();
        Entry entry = db.find(args[1]);
        if (entry == null || !conditions.allow(db.expireAt(entry), when)) {
            call.reply().integer(0);
            return;
        }
        expireAt(call, entry, when);
        call.reply().integer(1);
    }

    /** Gives the first key of a call an expiry in Unix milliseconds. A master deletes the key if that time is over. */
    static void expireAt(CommandCall call, Entry entry, long when) {
        byte[] key = call.args()[1];
        if (when <= call.keyspace().nowMillis() && !call.client().isMasterLink) {
            call.db().drop(entry);
            call.propagateInstead(DEL, key);
        } else {
            call.db().expireAt(entry, when);
            call.propagateInstead(PEXPIREAT, key, Arguments.bytes(when));
        }
        call.changed(1);
    }

    private static void time(CommandCall call, ExpiryTime unit) {
        Database db = call.db();
        Entry entry = db.peek(call.args()[1]);
        if (entry == null) {
            call.reply().integer(NO_KEY);
            return;
        }
        long at = db.expireAt(entry);
        if (at == KeyspaceVisitor.NO_EXPIRY) {
            call.reply().integer(-1);
            return;
        }
        long millis = unit.absolute() ? at : Math.max(0, at - call.keyspace().nowMillis());
        // Unsigned, since the greatest time that can be set leaves no room to round up.
        call.reply()
                .integer(
                        unit.seconds()
                                ? Long.divideUnsigned(millis + MILLIS_PER_SECOND / 2, MILLIS_PER_SECOND)
                                : millis);
    }

    private static void persist(CommandCall call) {
        Database db = call.db();
        Entry entry = db.find(call.args()[1]);
        boolean had = entry != null && db.persist(entry);
        if (had) {
            call.changed(1);
        }
        call.reply().integer(had ? 1 : 0);
    }
}
