package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.BitmapValue;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.jspecify.annotations.Nullable;

/** BITFIELD and BITFIELD_RO: strings as arrays of integers of any width (bitfieldGeneric, bitops.c). */
final class BitFieldCommands {
    private static final int MAX_SIGNED_BITS = 64;
    private static final int MAX_UNSIGNED_BITS = 63;

    private enum Kind {
        GET,
        SET,
        INCRBY
    }

    private enum Overflow {
        WRAP,
        SAT,
        FAIL
    }

    /** A type such as {@code i16} or {@code u8}. */
    private record Type(boolean signed, int bits) {
        long max() {
            return signed ? -1L >>> 1 >>> (MAX_SIGNED_BITS - bits) : (1L << bits) - 1;
        }

        long min() {
            return signed ? -max() - 1 : 0;
        }

        long wrapped(long value) {
            int above = MAX_SIGNED_BITS - bits;
            return signed ? value << above >> above : value & max();
        }
    }

    private record Operation(Kind kind, Type type, long offset, long operand, Overflow overflow) {}

    private BitFieldCommands() {}

    static List<CommandSpec> specs() {
        return List.of(command("bitfield", call -> run(call, false)), command("bitfield_ro", call -> run(call, true)));
    }

    private static List<Operation> parsed(byte[][] args) {
        List<Operation> operations = new ArrayList<>();
        Overflow overflow = Overflow.WRAP;
        for (int at = 2; at < args.length; ) {
            int left = args.length - at - 1;
            if (Arguments.is(args[at], "overflow") && left >= 1) {
                overflow = overflow(args[at + 1]);
                at += 2;
                continue;
            }
            Kind kind = kind(args[at], left);
            Type type = type(args[at + 1]);
            long offset = offset(args[at + 2], type);
            long operand = kind == Kind.GET ? 0 : Arguments.integer(args[at + 3]);
            operations.add(new Operation(kind, type, offset, operand, overflow));
            at += kind == Kind.GET ? 3 : 4;
        }
        return operations;
    }

    private static Kind kind(byte[] word, int left) {
        if (Arguments.is(word, "get") && left >= 2) {
            return Kind.GET;
        }
        if (Arguments.is(word, "set") && left >= 3) {
            return Kind.SET;
        }
        if (Arguments.is(word, "incrby") && left >= 3) {
            return Kind.INCRBY;
        }
        throw CommandError.syntax();
    }

    private static Overflow overflow(byte[] word) {
        for (Overflow overflow : Overflow.values()) {
            if (overflow.name().equalsIgnoreCase(Arguments.text(word))) {
                return overflow;
            }
        }
        throw new CommandError("ERR Invalid OVERFLOW type specified");
    }

    private static Type type(byte[] word) {
        boolean signed = word.length > 0 && word[0] == 'i';
        byte[] digits = word.length == 0 ? word : Arrays.copyOfRange(word, 1, word.length);
        long bits = Arguments.integerOr(digits, 0);
        boolean known = signed || (word.length > 0 && word[0] == 'u');
        if (!known || bits < 1 || bits > (signed ? MAX_SIGNED_BITS : MAX_UNSIGNED_BITS)) {
            throw new CommandError(
                    "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported "
                            + "but i64 is.");
        }
        return new Type(signed, (int) bits);
    }

    /** Parses a bit offset. With the prefix {@code #}, the number is multiplied by the type's width. */
    private static long offset(byte[] word, Type type) {
        if (word.length == 0 || word[0] != '#') {
            return BitCommands.offset(word);
        }
        byte[] digits = Arrays.copyOfRange(word, 1, word.length);
        long index = Arguments.integerOr(digits, -1);
        if (index < 0 || index > Long.MAX_VALUE / type.bits()) {
            throw BitCommands.badOffset();
        }
        return BitCommands.checkedOffset(index * type.bits());
    }

    private static void run(CommandCall call, boolean readOnly) {
        byte[][] args = call.args();
        List<Operation> operations = parsed(args);
        Database db = call.db();
        long lastWrittenBit = -1;
        for (Operation operation : operations) {
            if (operation.kind() != Kind.GET) {
                lastWrittenBit = Math.max(
                        lastWrittenBit, operation.offset() + operation.type().bits() - 1);
            }
        }
        boolean writes = lastWrittenBit >= 0;
        if (readOnly && writes) {
            throw new CommandError("ERR BITFIELD_RO only supports the GET subcommand");
        }
        Entry entry = writes ? db.find(args[1]) : db.read(args[1]);
        StringValue old = entry == null ? new StringValue(new byte[0]) : Strings.of(entry);
        if (!writes) {
            call.reply()
                    .array(
                            operations,
                            operation -> call.reply().integer(read(old, operation.type(), operation.offset())));
            return;
        }
        Strings.checkLength((lastWrittenBit >> 3) + 1);
        BitmapValue bitmap = BitmapValue.of(old, (int) (lastWrittenBit >> 3) + 1);
        boolean grown = bitmap.length() != old.length();
        db.put(args[1], bitmap);
        call.reply().array(operations.size());
        int changes = 0;
        for (Operation operation : operations) {
            boolean valueChanged = perform(call, operation, bitmap);
            if (valueChanged || (grown && operation.kind() != Kind.GET)) {
                changes++;
            }
        }
        call.changed(changes);
    }

    /** Runs one operation and writes its reply. Returns whether the value changed. */
    private static boolean perform(CommandCall call, Operation operation, BitmapValue bitmap) {
        long before = read(bitmap, operation.type(), operation.offset());
        if (operation.kind() == Kind.GET) {
            call.reply().integer(before);
            return false;
        }
        boolean sets = operation.kind() == Kind.SET;
        Long after = sets
                ? addWithOverflowMode(operation, operation.operand(), 0)
                : addWithOverflowMode(operation, before, operation.operand());
        if (after == null) {
            call.reply().nullBulk();
            return false;
        }
        call.reply().integer(sets ? before : after);
        write(bitmap, operation, after);
        return before != after;
    }

    /** The sum of value and increment under the operation's overflow mode; null if it overflows in mode FAIL. */
    private static @Nullable Long addWithOverflowMode(Operation operation, long value, long increment) {
        Type type = operation.type();
        int over = type.signed() ? signedOverflow(type, value, increment) : unsignedOverflow(type, value, increment);
        if (over == 0) {
            return value + increment;
        }
        return switch (operation.overflow()) {
            case WRAP -> type.wrapped(value + increment);
            case SAT -> over > 0 ? type.max() : type.min();
            case FAIL -> null;
        };
    }

    /** 1 above the type's range, -1 below, 0 inside (checkUnsignedBitfieldOverflow). */
    private static int unsignedOverflow(Type type, long value, long increment) {
        if (Long.compareUnsigned(value, type.max()) > 0 || (increment > 0 && increment > type.max() - value)) {
            return 1;
        }
        return increment < 0 && increment < -value ? -1 : 0;
    }

    /** 1 above the type's range, -1 below, 0 inside (checkSignedBitfieldOverflow). For i64 the room can itself overflow, so the signs are checked too. */
    private static int signedOverflow(Type type, long value, long increment) {
        boolean narrow = type.bits() < MAX_SIGNED_BITS;
        long roomAbove = type.max() - value;
        long roomBelow = type.min() - value;
        if (value > type.max() || (increment > roomAbove && (narrow || (value >= 0 && increment > 0)))) {
            return 1;
        }
        boolean below = increment < roomBelow && (narrow || (value < 0 && increment < 0));
        return value < type.min() || below ? -1 : 0;
    }

    private static long read(StringValue value, Type type, long offset) {
        long bits = 0;
        for (int i = 0; i < type.bits(); i++) {
            bits = bits << 1 | BitCommands.bit(value, offset + i);
        }
        return type.signed() ? type.wrapped(bits) : bits;
    }

    private static void write(BitmapValue bitmap, Operation operation, long value) {
        byte[] bytes = bitmap.writable();
        int bits = operation.type().bits();
        for (int i = 0; i < bits; i++) {
            long at = operation.offset() + i;
            int mask = 1 << (7 - (at & 7));
            if ((value >> (bits - 1 - i) & 1) != 0) {
                bytes[(int) (at >> 3)] |= (byte) mask;
            } else {
                bytes[(int) (at >> 3)] &= (byte) ~mask;
            }
        }
    }
}
