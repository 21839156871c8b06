package org.clusterarium.embeddednode.lua;

import java.util.ArrayList;
import java.util.List;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code struct}, with the sizes of a 64-bit, little-endian machine. An instance walks through one format. */
final class StructLibrary {
    private static final int MAX_INTEGER_BYTES = 32;

    private final Args args;
    private final String format;
    private int at;
    private boolean bigEndian;
    private int alignment = 1;

    /** The option that {@link #next} has found, and its size in bytes. */
    private char option;

    private int size;

    private StructLibrary(Args args) {
        this.args = args;
        this.format = args.text(1);
    }

    static Table of(Interpreter lua) {
        return lua.table()
                .with("pack", args -> new StructLibrary(args).pack())
                .with("unpack", args -> new StructLibrary(args).unpack())
                .with("size", args -> new StructLibrary(args).size());
    }

    /** Reads an unsigned number of {@code size} bytes; beyond 8 bytes, only the lowest 8 are kept. */
    static long readNumber(LuaString data, int from, int size, boolean bigEndian) {
        long number = 0;
        for (int i = 0; i < size; i++) {
            number = number << 8 | data.luaByte(from + (bigEndian ? i : size - 1 - i));
        }
        return number;
    }

    /** The value of what {@link #readNumber} has read. */
    static LuaValue integer(long bits, int size, boolean signed) {
        int unused = Math.max(0, 64 - 8 * size);
        return LuaValue.valueOf(signed ? (double) (bits << unused >> unused) : bits < 0 ? bits + 0x1p64 : bits);
    }

    /** Goes to the next option that stands for data; false at the end. */
    private boolean next() {
        while (at < format.length()) {
            args.lua.meter.work(1);
            option = format.charAt(at++);
            if (option == '<' || option == '>') {
                bigEndian = option == '>';
            } else if (option == '!') {
                alignment = readCount(8);
                if (Integer.bitCount(alignment) != 1) {
                    throw args.error("alignment " + alignment + " is not a power of 2");
                }
            } else if (option != ' ') {
                size = optionSize();
                return true;
            }
        }
        return false;
    }

    private int optionSize() {
        int bytes = switch (option) {
            case 'b', 'B', 'x' -> 1;
            case 'h', 'H' -> 2;
            case 'f' -> 4;
            case 'l', 'L', 'T', 'd' -> 8;
            case 'i', 'I' -> readCount(4);
            case 'c' -> readCount(1);
            case 's' -> 0;
            default -> throw args.badArgument(1, "invalid format option '" + option + "'");
        };
        if (option != 'c' && bytes > MAX_INTEGER_BYTES) {
            throw args.error("integral size " + bytes + " is larger than limit of " + MAX_INTEGER_BYTES);
        }
        return bytes;
    }

    private int readCount(int defaultCount) {
        int first = at;
        long number = 0;
        while (at < format.length() && Character.isDigit(format.charAt(at))) {
            number = number * 10 + format.charAt(at++) - '0';
            if (number > Integer.MAX_VALUE) {
                throw args.error("integral size overflow");
            }
        }
        return at == first ? defaultCount : (int) number;
    }

    private int padding(long length) {
        int unit = Math.min(size, alignment);
        return size == 0 || option == 'c' ? 0 : (int) ((unit - (length & (unit - 1))) & (unit - 1));
    }

    private Varargs size() {
        long length = 0;
        while (next()) {
            args.check(option != 's', 1, "options 'c0' - 's' have undefined sizes");
            args.check(option != 'c' || size > 0, 1, "options 'c0' - 's' have undefined sizes");
            length += padding(length) + (long) size;
        }
        return LuaValue.valueOf((double) length);
    }

    private Varargs pack() {
        Text packed = new Text(args.lua);
        int argument = 2;
        while (next()) {
            packed.addNumber(0, padding(packed.length()), false);
            switch (option) {
                case 'x' -> packed.add(0);
                case 'f' -> packed.addNumber(Float.floatToIntBits((float) args.number(argument++)), size, bigEndian);
                case 'd' -> packed.addNumber(Double.doubleToLongBits(args.number(argument++)), size, bigEndian);
                case 's' -> packed.add(args.string(argument++)).add(0);
                case 'c' -> {
                    LuaString string = args.string(argument++);
                    args.check(string.m_length >= size, argument, "string too short");
                    packed.add(string, 0, size == 0 ? string.m_length : size);
                }
                default -> packed.addNumber(StringLibrary.unsigned(args.number(argument++)), size, bigEndian);
            }
        }
        return packed.string();
    }

    private Varargs unpack() {
        LuaString data = args.string(2);
        long position = args.longValue(3, 1) - 1;
        args.check(position >= 0, 3, "offset must be 1 or greater");
        List<LuaValue> values = new ArrayList<>();
        while (next()) {
            position += padding(position);
            if (option == 'c' && size == 0) {
                size = previousAsSize(values);
            }
            args.check(size >= 0 && position <= data.m_length - (long) size, 2, "data string too short");
            if (values.size() >= Args.MAX_RESULTS) {
                throw args.error("stack overflow (too many results)");
            } else if (option != 'x') {
                values.add(value(data, (int) position));
            }
            position += size;
        }
        values.add(LuaValue.valueOf(position + 1.0));
        return LuaValue.varargsOf(values.toArray(Values.NOTHING));
    }

    private int previousAsSize(List<LuaValue> values) {
        LuaNumber previous = values.isEmpty() ? null : Values.asNumber(values.remove(values.size() - 1));
        if (previous == null) {
            throw args.error("format 'c0' needs a previous size");
        }
        return (int) previous.todouble();
    }

    private LuaValue value(LuaString data, int from) {
        if (option == 's') {
            int end = data.indexOf((byte) 0, from);
            if (end < 0) {
                throw args.error("unfinished string in data");
            }
            size = end - from + 1;
            return args.lua.substring(data, from, end);
        } else if (option == 'c') {
            return args.lua.substring(data, from, from + size);
        }
        long bits = readNumber(data, from, size, bigEndian);
        return switch (option) {
            case 'f' -> LuaValue.valueOf(Float.intBitsToFloat((int) bits));
            case 'd' -> LuaValue.valueOf(Double.longBitsToDouble(bits));
            default -> integer(bits, size, Character.isLowerCase(option));
        };
    }
}
