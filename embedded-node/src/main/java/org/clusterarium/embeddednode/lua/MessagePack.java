package org.clusterarium.embeddednode.lua;

import java.util.ArrayList;
import java.util.List;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code cmsgpack}. An instance reads one string. */
final class MessagePack {
    /** Deeper tables are written as nil, which also ends cycles. */
    private static final int MAX_WRITTEN_DEPTH = 16;

    private static final int MAX_READ_DEPTH = 200;

    private final Args args;
    private final LuaString data;
    private int at;

    private MessagePack(Args args) {
        this.args = args;
        this.data = args.string(1);
    }

    static Table library(Interpreter lua) {
        return lua.table()
                .with("pack", MessagePack::pack)
                .with("unpack", args -> LuaValue.varargsOf(new MessagePack(args).read(Integer.MAX_VALUE)))
                .with("unpack_one", args -> new MessagePack(args).readFrom(args.integer(2, 0), 1))
                .with("unpack_limit", args -> new MessagePack(args).readFrom(args.integer(3, 0), args.integer(2)));
    }

    private static Varargs pack(Args args) {
        args.check(args.count() > 0, 0, "MessagePack pack needs input.");
        Text out = new Text(args.lua);
        for (int i = 1; i <= args.count(); i++) {
            write(out, args.get(i), 0);
        }
        return out.string();
    }

    private static void write(Text out, LuaValue value, int depth) {
        if (value instanceof LuaString string) {
            int length = string.m_length;
            if (length >= 32 && length <= 0xff) {
                out.add(0xd9).add(length);
            } else {
                writeHeader(out, length, 32, 0xa0, 0xda);
            }
            out.add(string);
        } else if (value instanceof LuaNumber) {
            writeNumber(out, value.todouble());
        } else if (value instanceof Table table && depth < MAX_WRITTEN_DEPTH) {
            writeTable(out, table, depth + 1);
        } else {
            out.add(!value.isboolean() ? 0xc0 : value.toboolean() ? 0xc3 : 0xc2);
        }
    }

    /** Writes a type and size header. A size below {@code small} goes into the type byte; the 32-bit type is {@code type16 + 1}. */
    private static void writeHeader(Text out, int size, int small, int smallType, int type16) {
        if (size < small) {
            out.add(smallType | size);
        } else {
            out.add(size <= 0xffff ? type16 : type16 + 1).addNumber(size, size <= 0xffff ? 2 : 4, true);
        }
    }

    private static void writeNumber(Text out, double number) {
        long whole = Values.toLong(number);
        if ((double) whole != number) {
            if ((float) number == number) {
                out.add(0xca).addNumber(Float.floatToIntBits((float) number), 4, true);
            } else {
                out.add(0xcb).addNumber(Double.doubleToLongBits(number), 8, true);
            }
        } else if (whole >= -32 && whole <= 127) {
            out.add((int) whole);
        } else {
            int bits = 64 - Long.numberOfLeadingZeros(whole < 0 ? ~whole : whole) + (whole < 0 ? 1 : 0);
            int log2Bytes = bits <= 8 ? 0 : bits <= 16 ? 1 : bits <= 32 ? 2 : 3;
            out.add((whole < 0 ? 0xd0 : 0xcc) + log2Bytes).addNumber(whole, 1 << log2Bytes, true);
        }
    }

    private static void writeTable(Text out, Table table, int depth) {
        TableShape shape = TableShape.of(table);
        if (shape.highest() == shape.entries()) {
            writeHeader(out, shape.entries(), 16, 0x90, 0xdc);
            for (int i = 1; i <= shape.entries(); i++) {
                write(out, table.rawget(i), depth);
            }
        } else {
            writeHeader(out, shape.entries(), 16, 0x80, 0xde);
            table.forEach((key, value) -> {
                write(out, key, depth);
                write(out, value, depth);
            });
        }
    }

    /** Unpacks values from an offset. Returns the offset of the remaining data (-1 if there is none), followed by the values. */
    private Varargs readFrom(int offset, int maxValues) {
        if (offset < 0 || maxValues < 0) {
            throw args.error(
                    "Invalid request to unpack with offset of " + offset + " and limit of " + data.m_length + ".");
        } else if (offset > data.m_length) {
            throw args.error("Start offset " + offset + " greater than input length " + data.m_length + ".");
        } else if (offset == 0 && maxValues == 0) {
            return LuaValue.varargsOf(read(Integer.MAX_VALUE));
        }
        at = offset;
        LuaValue[] values = read(maxValues);
        return LuaValue.varargsOf(Values.prepend(LuaValue.valueOf(at == data.m_length ? -1 : at), values));
    }

    private LuaValue[] read(int maxValues) {
        List<LuaValue> values = new ArrayList<>();
        while (at < data.m_length && values.size() < maxValues) {
            if (values.size() >= Args.MAX_RESULTS) {
                throw args.error(
                        "stack overflow (too many return values at once; use unpack_one or unpack_limit instead.)");
            }
            values.add(value(0));
        }
        return values.toArray(Values.NOTHING);
    }

    private LuaValue value(int depth) {
        if (depth > MAX_READ_DEPTH) {
            throw args.error("stack overflow (in function mp_decode_to_lua_type)");
        }
        int type = (int) number(1);
        boolean isFixInt = type < 0x80 || type >= 0xe0;
        if (isFixInt) {
            return LuaValue.valueOf((byte) type);
        } else if (type < 0xc0) {
            // fixmap (0x80), fixarray (0x90) and fixstr (0xa0) have their size in the type byte
            return type >= 0xa0 ? string(type & 31) : table(type & 15, type < 0x90, depth);
        }
        int size = 1 << (type & 3);
        // in this order: nil, boolean, float 32, float 64, uint and int, str, array and map
        return switch (type) {
            case 0xc0 -> Values.NIL;
            case 0xc2, 0xc3 -> LuaValue.valueOf(type == 0xc3);
            case 0xca -> LuaValue.valueOf(Float.intBitsToFloat((int) number(4)));
            case 0xcb -> LuaValue.valueOf(Double.longBitsToDouble(number(8)));
            case 0xcc, 0xcd, 0xce, 0xcf, 0xd0, 0xd1, 0xd2, 0xd3 ->
                StructLibrary.integer(number(size), size, type >= 0xd0);
            case 0xd9, 0xda, 0xdb -> string(number(size / 2));
            case 0xdc, 0xdd, 0xde, 0xdf -> table(number(2 << (type & 1)), type >= 0xde, depth);
            default -> throw args.error("Bad data format in input.");
        };
    }

    /** Consumes bytes and returns their start offset. */
    private int take(long count) {
        if (count > data.m_length - at) {
            throw args.error("Missing bytes in input.");
        }
        at += (int) count;
        return at - (int) count;
    }

    private long number(int size) {
        return StructLibrary.readNumber(data, take(size), size, true);
    }

    private LuaValue string(long length) {
        int from = take(length);
        return args.lua.substring(data, from, at);
    }

    private LuaValue table(long size, boolean hasKeys, int depth) {
        Table table = args.lua.table();
        for (long i = 1; i <= size; i++) {
            args.lua.meter.allocate(Table.ENTRY_BYTES);
            LuaValue key = hasKeys ? value(depth + 1) : LuaValue.valueOf((int) i);
            args.lua.operators.store(table, key, value(depth + 1));
        }
        return table;
    }
}
