package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandError.refuseIf;
import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.GrowingStringValue;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.clusterarium.embeddednode.resp.Decimal;

/** Commands on strings (t_string.c). */
final class StringCommands {
    private static final byte[] PXAT = Arguments.bytes("PXAT");
    private static final int PLAIN_SET_ARGUMENTS = 3;
    private static final byte[] SET = Arguments.bytes("SET");
    private static final byte[] KEEPTTL = Arguments.bytes("KEEPTTL");
    private static final byte[] DEL = Arguments.bytes("DEL");
    private static final byte[] PERSIST = Arguments.bytes("PERSIST");

    private StringCommands() {}

    static List<CommandSpec> specs() {
        return List.of(
                command("get", StringCommands::get),
                command("mget", StringCommands::mget),
                command("getdel", StringCommands::getdel),
                command("getex", StringCommands::getex),
                command("strlen", StringCommands::strlen),
                command("getrange", StringCommands::getrange),
                command("substr", StringCommands::getrange),
                command("setrange", StringCommands::setrange),
                command("append", StringCommands::append),
                command("incr", call -> add(call, 1)),
                command("decr", call -> add(call, -1)),
                command("incrby", call -> add(call, Arguments.integer(call.args()[2]))),
                command("decrby", StringCommands::decrby),
                command("incrbyfloat", StringCommands::incrbyfloat),
                command("set", StringCommands::set),
                command("setnx", StringCommands::setnx),
                command("setex", call -> setWithExpiry(call, ExpiryTime.EX, "setex")),
                command("psetex", call -> setWithExpiry(call, ExpiryTime.PX, "psetex")),
                command("getset", StringCommands::getset),
                command("mset", StringCommands::mset),
                command("msetnx", StringCommands::msetnx));
    }

    private static void get(CommandCall call) {
        Entry entry = call.db().read(call.args()[1]);
        if (entry == null) {
            call.reply().nullBulk();
        } else {
            answer(call, entry);
        }
    }

    private static void answer(CommandCall call, Entry entry) {
        byte[] shortString = entry.shortString();
        if (shortString == null) {
            answer(call, Strings.of(entry));
        } else {
            call.reply().bulk(shortString);
        }
    }

    private static void answer(CommandCall call, StringValue value) {
        call.reply().bulk(value.array(), 0, value.length());
    }

    private static void mget(CommandCall call) {
        byte[][] args = call.args();
        call.db().prefetch(args, 1, 1);
        call.reply().array(args.length - 1);
        for (int at = 1; at < args.length; at++) {
            Entry entry = call.db().read(args[at]);
            if (entry != null && entry.value() instanceof StringValue value) {
                answer(call, value);
            } else {
                call.reply().nullBulk();
            }
        }
    }

    private static void getdel(CommandCall call) {
        byte[] key = call.args()[1];
        Entry entry = call.db().read(key);
        if (entry == null) {
            call.reply().nullBulk();
            return;
        }
        answer(call, Strings.of(entry));
        call.db().drop(entry);
        call.changed(1);
        call.propagateInstead(DEL, key);
    }

    private static void getex(CommandCall call) {
        byte[] key = call.args()[1];
        SetOptions options = SetOptions.ofGetex(call.args());
        Entry entry = call.db().read(key);
        if (entry == null) {
            call.reply().nullBulk();
            return;
        }
        StringValue value = Strings.of(entry);
        long expireAt = options.expireAt(call.keyspace().nowMillis(), "getex");
        answer(call, value);
        if (options.unit != null) {
            ExpireCommands.expireAt(call, entry, expireAt);
        } else if (options.persist && call.db().persist(entry)) {
            call.propagateInstead(PERSIST, key);
            call.changed(1);
        }
    }

    private static void strlen(CommandCall call) {
        Entry entry = call.db().read(call.args()[1]);
        call.reply().integer(entry == null ? 0 : Strings.of(entry).length());
    }

    private static void getrange(CommandCall call) {
        long from = Arguments.integer(call.args()[2]);
        long to = Arguments.integer(call.args()[3]);
        Entry entry = call.db().read(call.args()[1]);
        StringValue value = entry == null ? new StringValue(new byte[0]) : Strings.of(entry);
        long length = value.length();
        if (from < 0 && to < 0 && from > to) {
            call.reply().bulk(new byte[0]);
            return;
        }
        from = Math.max(0, from < 0 ? length + from : from);
        to = Math.min(length - 1, Math.max(0, to < 0 ? length + to : to));
        if (from > to || length == 0) {
            call.reply().bulk(new byte[0]);
        } else {
            call.reply().bulk(value.array(), (int) from, (int) (to - from + 1));
        }
    }

    private static void setrange(CommandCall call) {
        byte[][] args = call.args();
        long offset = Arguments.integer(args[2]);
        if (offset < 0) {
            throw new CommandError("ERR offset is out of range");
        }
        Entry entry = call.db().find(args[1]);
        StringValue old = entry == null ? new StringValue(new byte[0]) : Strings.of(entry);
        if (args[3].length == 0) {
            call.reply().integer(old.length());
            return;
        }
        // Checks the offset alone first, because the sum below could overflow.
        if (offset > Strings.MAX_LENGTH) {
            Strings.checkLength(offset);
        }
        Strings.checkLength(offset + args[3].length);
        int length = (int) Math.max(old.length(), offset + args[3].length);
        byte[] changed = Arrays.copyOf(old.bytes(), length);
        System.arraycopy(args[3], 0, changed, (int) offset, args[3].length);
        call.db().put(args[1], new GrowingStringValue(changed, length));
        call.changed(1);
        call.reply().integer(length);
    }

    private static void append(CommandCall call) {
        byte[][] args = call.args();
        Entry entry = call.db().find(args[1]);
        if (entry == null) {
            call.db().set(args[1], new StringValue(args[2]));
            call.changed(1);
            call.reply().integer(args[2].length);
            return;
        }
        StringValue old = Strings.of(entry);
        Strings.checkLength((long) old.length() + args[2].length);
        StringValue grown = GrowingStringValue.append(old, args[2]);
        call.db().replace(entry, grown);
        call.changed(1);
        call.reply().integer(grown.length());
    }

    private static void decrby(CommandCall call) {
        long amount = Arguments.integer(call.args()[2]);
        if (amount == Long.MIN_VALUE) {
            throw new CommandError("ERR decrement would overflow");
        }
        add(call, -amount);
    }

    private static void add(CommandCall call, long amount) {
        Database db = call.db();
        byte[] key = call.args()[1];
        Entry entry = db.find(key);
        long sum = sum(entry == null ? 0 : number(entry), amount);
        if (entry == null) {
            db.set(key, new StringValue(Arguments.bytes(sum)));
        } else {
            entry.count(sum);
        }
        call.changed(1);
        call.reply().integer(sum);
    }

    /** The sum; an error reply if it does not fit 64 bits. */
    static long sum(long old, long amount) {
        long sum = old + amount;
        boolean overflows = ((old ^ sum) & (amount ^ sum)) < 0;
        refuseIf(overflows, "ERR increment or decrement would overflow");
        return sum;
    }

    private static long number(Entry entry) {
        if (entry.isCounter()) {
            return entry.count();
        }
        StringValue value = Strings.of(entry);
        if (!Decimal.isLong(value.array(), 0, value.length())) {
            throw CommandError.notAnInteger();
        }
        return Decimal.toLong(value.array(), 0, value.length());
    }

    private static void incrbyfloat(CommandCall call) {
        Database db = call.db();
        byte[] key = call.args()[1];
        Entry entry = db.find(key);
        BigDecimal old =
                entry == null ? BigDecimal.ZERO : floating(Strings.of(entry).bytes());
        String increment = new String(call.args()[2], StandardCharsets.ISO_8859_1);
        if (increment.matches("(?i)[+-]?inf(inity)?")) {
            throw new CommandError("ERR increment would produce NaN or Infinity");
        }
        BigDecimal sum = LongDouble.add(old, floating(call.args()[2]));
        byte[] text = Arguments.bytes(LongDouble.format(sum));
        db.put(key, new FloatText(text));
        call.changed(1);
        call.propagateInstead(SET, key, text, KEEPTTL);
        call.reply().bulk(text);
    }

    /** The result of INCRBYFLOAT. As in Redis, it never has the int encoding, even for a whole number. */
    private static final class FloatText extends StringValue {
        FloatText(byte[] text) {
            super(text);
        }

        @Override
        public String encoding() {
            String plain = super.encoding();
            return plain.equals("int") ? "embstr" : plain;
        }
    }

    private static BigDecimal floating(byte[] text) {
        return LongDouble.parse(new String(text, StandardCharsets.ISO_8859_1));
    }

    private static void set(CommandCall call) {
        byte[][] args = call.args();
        if (args.length == PLAIN_SET_ARGUMENTS) {
            call.db().set(args[1], new StringValue(args[2]));
            call.changed(1);
            call.reply().ok();
            return;
        }
        SetOptions options = SetOptions.ofSet(args);
        long expireAt = options.expireAt(call.keyspace().nowMillis(), "set");
        Database db = call.db();
        Entry existing = db.find(args[1]);
        byte[] old = options.get ? Strings.bytesOrNull(existing) : null;
        boolean stores = existing == null ? !options.onlyExisting : !options.onlyNew;
        if (stores) {
            store(call, options, expireAt);
        }
        if (options.get || !stores) {
            call.reply().bulkOrNull(old);
        } else {
            call.reply().ok();
        }
    }

    private static void store(CommandCall call, SetOptions options, long expireAt) {
        byte[][] args = call.args();
        Database db = call.db();
        StringValue value = new StringValue(args[2]);
        Entry entry = options.keepTtl ? db.put(args[1], value) : db.set(args[1], value);
        call.changed(1);
        if (expireAt >= 0) {
            db.expireAt(entry, expireAt);
            call.propagateInstead(SET, args[1], args[2], PXAT, Arguments.bytes(expireAt));
        }
    }

    private static void setnx(CommandCall call) {
        Database db = call.db();
        boolean store = db.find(call.args()[1]) == null;
        if (store) {
            db.set(call.args()[1], new StringValue(call.args()[2]));
            call.changed(1);
        }
        call.reply().integer(store ? 1 : 0);
    }

    private static void setWithExpiry(CommandCall call, ExpiryTime unit, String name) {
        byte[][] args = call.args();
        long expireAt = unit.parsePositive(args[2], call.keyspace().nowMillis(), name);
        Database db = call.db();
        db.expireAt(db.set(args[1], new StringValue(args[3])), expireAt);
        call.changed(1);
        call.propagateInstead(SET, args[1], args[3], PXAT, Arguments.bytes(expireAt));
        call.reply().ok();
    }

    private static void getset(CommandCall call) {
        byte[][] args = call.args();
        Database db = call.db();
        byte[] old = Strings.bytesOrNull(db.read(args[1]));
        db.set(args[1], new StringValue(args[2]));
        call.changed(1);
        call.propagateInstead(SET, args[1], args[2]);
        call.reply().bulkOrNull(old);
    }

    private static void mset(CommandCall call) {
        checkPairs(call.args(), "mset");
        storePairs(call);
        call.reply().ok();
    }

    private static void msetnx(CommandCall call) {
        byte[][] args = call.args();
        checkPairs(args, "msetnx");
        for (int at = 1; at < args.length; at += 2) {
            if (call.db().find(args[at]) != null) {
                call.reply().integer(0);
                return;
            }
        }
        storePairs(call);
        call.reply().integer(1);
    }

    private static void checkPairs(byte[][] args, String name) {
        if (args.length % 2 == 0) {
            throw CommandError.arity(name);
        }
    }

    private static void storePairs(CommandCall call) {
        byte[][] args = call.args();
        call.db().prefetch(args, 1, 2);
        for (int at = 1; at < args.length; at += 2) {
            call.db().set(args[at], new StringValue(args[at + 1]));
        }
        call.changed((args.length - 1) / 2);
    }
}
