package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandError.refuseIf;
import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;

/** DUMP and RESTORE, which serialize values for transfer between servers (cluster.c). */
final class DumpCommands {
    private static final byte[] ABSTTL = Arguments.bytes("ABSTTL");
    private static final byte[] DEL = Arguments.bytes("DEL");

    private final NodeEnvironment node;

    DumpCommands(NodeEnvironment node) {
        this.node = node;
    }

    List<CommandSpec> specs() {
        return List.of(
                command("dump", this::dump),
                command("restore", this::restore),
                command("restore-asking", this::restore));
    }

    private void dump(CommandCall call) {
        Entry entry = call.db().find(call.args()[1]);
        if (entry == null) {
            call.reply().nullBulk();
        } else {
            call.reply().bulk(DumpPayload.of(entry.value(), node.config().get(Directives.RDBCOMPRESSION)));
        }
    }

    private void restore(CommandCall call) {
        byte[][] args = call.args();
        RestoreOptions options = RestoreOptions.of(args);
        Database db = call.db();
        if (!options.replace && db.find(args[1]) != null) {
            throw new CommandError("BUSYKEY Target key name already exists.");
        }
        long ttl = Arguments.integer(args[2]);
        if (ttl < 0) {
            throw new CommandError("ERR Invalid TTL value, must be >= 0");
        }
        if (!DumpPayload.isIntact(args[3], node.config().get(Directives.ANSWER_AS))) {
            throw new CommandError("ERR DUMP payload version or checksum are wrong");
        }
        Value value = value(call, args[3]);
        long expireAt = ttl == 0 || options.absolute
                ? ttl
                : ExpiryTime.PX.toUnixMillis(ttl, call.keyspace().nowMillis(), "restore");
        boolean existed = options.replace && db.remove(args[1]);
        call.reply().ok();
        boolean alreadyExpired = expireAt > 0 && expireAt <= call.keyspace().nowMillis();
        if (alreadyExpired && !call.client().isMasterLink) {
            if (existed) {
                call.changed(1);
                call.propagateInstead(DEL, args[1]);
            }
            return;
        }
        Entry entry = db.set(args[1], value);
        if (expireAt > 0) {
            db.expireAt(entry, expireAt);
        }
        if (call.keyspace().frequency().isLfuActive()) {
            if (options.frequency >= 0) {
                call.keyspace().frequency().set(entry, (int) options.frequency);
            }
        } else if (options.idleSeconds >= 0) {
            entry.idle(call.keyspace().nowMillis(), options.idleSeconds);
        }
        call.changed(1);
        boolean relative = expireAt > 0 && !options.absolute;
        if (relative || !DumpPayload.isWidelyReadable(args[3])) {
            call.propagateInstead(forReplicas(args, value, relative ? expireAt : 0));
        }
    }

    private Value value(CommandCall call, byte[] payload) {
        try {
            return DumpPayload.read(payload, call.keyspace().values());
        } catch (RdbFormatException damaged) {
            node.log(LogLevel.WARNING, "RESTORE refused a payload: " + damaged.getMessage());
            throw new CommandError("ERR Bad data format");
        }
    }

    /** The RESTORE to propagate: a TTL becomes an absolute time, and the payload is re-encoded if older replicas could not read it. */
    private static byte[][] forReplicas(byte[][] args, Value value, long expireAt) {
        List<byte[]> command = new ArrayList<>(List.of(args));
        if (expireAt > 0) {
            command.set(2, Arguments.bytes(expireAt));
            command.add(ABSTTL);
        }
        if (!DumpPayload.isWidelyReadable(args[3])) {
            command.set(3, DumpPayload.of(value, true));
        }
        return command.toArray(byte[][]::new);
    }

    /** {@code [REPLACE] [ABSTTL] [IDLETIME seconds] [FREQ frequency]} (restoreCommand). */
    private static final class RestoreOptions {
        private static final int MAX_FREQUENCY = 255;

        private boolean replace;
        private boolean absolute;
        private long idleSeconds = -1;
        private long frequency = -1;

        static RestoreOptions of(byte[][] args) {
            RestoreOptions options = new RestoreOptions();
            for (int at = 4; at < args.length; at++) {
                boolean more = at + 1 < args.length;
                if (Arguments.is(args[at], "replace")) {
                    options.replace = true;
                } else if (Arguments.is(args[at], "absttl")) {
                    options.absolute = true;
                } else if (Arguments.is(args[at], "idletime") && more && options.frequency == -1) {
                    options.idleSeconds = Arguments.integer(args[++at]);
                    refuseIf(options.idleSeconds < 0, "ERR Invalid IDLETIME value, must be >= 0");
                } else if (Arguments.is(args[at], "freq") && more && options.idleSeconds == -1) {
                    options.frequency = Arguments.integer(args[++at]);
                    refuseIf(
                            options.frequency < 0 || options.frequency > MAX_FREQUENCY,
                            "ERR Invalid FREQ value, must be >= 0 and <= 255");
                } else {
                    throw CommandError.syntax();
                }
            }
            return options;
        }
    }
}
