package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.clusterarium.embeddednode.resp.Decimal;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** Commands that set, get, count and delete fields of hashes (t_hash.c). Expiring fields are in {@link HashExpiryCommands}. */
final class HashCommands {
    private static final byte[] HSET = Arguments.bytes("HSET");
    private static final byte[] HSETEX = Arguments.bytes("HSETEX");
    private static final byte[] PXAT = Arguments.bytes("PXAT");
    private static final byte[] FIELDS = Arguments.bytes("FIELDS");
    private static final byte[] ONE = Arguments.bytes(1);
    private static final String INFINITE = "(?i)[+-]?inf(inity)?";

    private HashCommands() {}

    static List<CommandSpec> specs() {
        return List.of(
                command("hset", call -> set(call, false)),
                command("hmset", call -> set(call, true)),
                command("hsetnx", HashCommands::setnx),
                command("hdel", call -> TypedValues.removeMembers(call, HashValue.class, HashValue::remove)),
                command("hget", HashCommands::get),
                command("hmget", HashCommands::mget),
                command("hlen", call -> TypedValues.size(call, HashValue.class)),
                command("hstrlen", HashCommands::strlen),
                command("hexists", HashCommands::exists),
                command("hkeys", call -> column(call, true)),
                command("hvals", call -> column(call, false)),
                command("hgetall", HashCommands::getall),
                command("hincrby", HashCommands::incrby),
                command("hincrbyfloat", HashCommands::incrbyfloat));
    }

    /** The hash at the command's first key, created if it is missing. */
    static HashValue findOrCreate(CommandCall call) {
        HashValue hash = TypedValues.find(call, HashValue.class);
        return hash == null ? TypedValues.create(call, call.args()[1], ValueFactory::hash) : hash;
    }

    private static void set(CommandCall call, boolean answersOk) {
        byte[][] args = call.args();
        if (args.length % 2 != 0) {
            throw CommandError.arity(answersOk ? "hmset" : "hset");
        }
        HashValue hash = findOrCreate(call);
        int added = 0;
        for (int at = 2; at < args.length; at += 2) {
            added += hash.put(args[at], args[at + 1]) ? 1 : 0;
        }
        call.changed((args.length - 2) / 2);
        if (answersOk) {
            call.reply().ok();
        } else {
            call.reply().integer(added);
        }
    }

    private static void setnx(CommandCall call) {
        byte[][] args = call.args();
        HashValue hash = findOrCreate(call);
        if (hash.get(args[2]) != null) {
            call.reply().integer(0);
            return;
        }
        hash.put(args[2], args[3]);
        call.changed(1);
        call.reply().integer(1);
    }

    private static void get(CommandCall call) {
        HashValue hash = TypedValues.read(call, HashValue.class);
        call.reply().bulkOrNull(hash == null ? null : hash.get(call.args()[2]));
    }

    private static void mget(CommandCall call) {
        HashValue hash = TypedValues.read(call, HashValue.class);
        byte[][] args = call.args();
        call.reply().array(args.length - 2);
        for (int at = 2; at < args.length; at++) {
            call.reply().bulkOrNull(hash == null ? null : hash.get(args[at]));
        }
    }

    private static void strlen(CommandCall call) {
        HashValue hash = TypedValues.read(call, HashValue.class);
        byte[] value = hash == null ? null : hash.get(call.args()[2]);
        call.reply().integer(value == null ? 0 : value.length);
    }

    private static void exists(CommandCall call) {
        HashValue hash = TypedValues.read(call, HashValue.class);
        call.reply().integer(hash != null && hash.get(call.args()[2]) != null ? 1 : 0);
    }

    private static void column(CommandCall call, boolean fields) {
        HashValue hash = TypedValues.read(call, HashValue.class);
        ReplyWriter reply = call.reply();
        reply.array(hash == null ? 0 : hash.size());
        if (hash != null) {
            hash.forEachField((field, value) -> reply.bulk(fields ? field : value));
        }
    }

    private static void getall(CommandCall call) {
        HashValue hash = TypedValues.read(call, HashValue.class);
        ReplyWriter reply = call.reply();
        reply.map(hash == null ? 0 : hash.size());
        if (hash != null) {
            hash.forEachField((field, value) -> {
                reply.bulk(field);
                reply.bulk(value);
            });
        }
    }

    private static void incrby(CommandCall call) {
        byte[][] args = call.args();
        long amount = Arguments.integer(args[3]);
        byte[] old = current(call);
        if (old != null && !Decimal.isLong(old)) {
            throw new CommandError("ERR hash value is not an integer");
        }
        long sum = StringCommands.sum(old == null ? 0 : Decimal.toLong(old), amount);
        store(call, Arguments.bytes(sum));
        call.changed(1);
        call.reply().integer(sum);
    }

    private static byte @Nullable [] current(CommandCall call) {
        HashValue hash = TypedValues.find(call, HashValue.class);
        return hash == null ? null : hash.get(call.args()[2]);
    }

    private static void incrbyfloat(CommandCall call) {
        byte[][] args = call.args();
        String increment = new String(args[3], StandardCharsets.ISO_8859_1);
        if (increment.matches(INFINITE)) {
            throw new CommandError("ERR value is NaN or Infinity");
        }
        BigDecimal amount = LongDouble.parse(increment);
        BigDecimal sum = LongDouble.add(number(current(call)), amount);
        byte[] text = Arguments.bytes(LongDouble.format(sum));
        long expireAt = store(call, text);
        call.changed(1);
        if (expireAt == KeyspaceVisitor.NO_EXPIRY) {
            call.propagateInstead(HSET, args[1], args[2], text);
        } else {
            call.propagateInstead(HSETEX, args[1], PXAT, Arguments.bytes(expireAt), FIELDS, ONE, args[2], text);
        }
        call.reply().bulk(text);
    }

    /** Stores the new number and keeps the field's expiry. Returns that expiry. */
    private static long store(CommandCall call, byte[] text) {
        byte[] field = call.args()[2];
        HashValue hash = findOrCreate(call);
        long expireAt = hash.expireAt(field);
        hash.put(field, text);
        if (expireAt != KeyspaceVisitor.NO_EXPIRY) {
            hash.expireAt(field, expireAt);
        }
        return expireAt;
    }

    private static BigDecimal number(byte @Nullable [] value) {
        if (value == null) {
            return BigDecimal.ZERO;
        }
        String text = new String(value, StandardCharsets.ISO_8859_1);
        if (text.matches(INFINITE)) {
            throw new CommandError("ERR increment would produce NaN or Infinity");
        }
        try {
            return LongDouble.parse(text);
        } catch (CommandError e) {
            throw new CommandError("ERR hash value is not a float");
        }
    }
}
