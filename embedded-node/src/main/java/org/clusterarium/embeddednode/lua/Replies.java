package org.clusterarium.embeddednode.lua;

import java.util.Arrays;
import java.util.Objects;
import org.clusterarium.embeddednode.resp.Decimal;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** Turns the reply of a command into a Lua value (redisProtocolToLuaType, script_lua.c). An instance reads one reply, which the node wrote itself. */
final class Replies {
    static final LuaString ERR = Values.string("err");
    static final LuaString OK = Values.string("ok");
    static final LuaString DOUBLE = Values.string("double");
    static final LuaString MAP = Values.string("map");
    static final LuaString SET = Values.string("set");
    static final LuaString BIG_NUMBER = Values.string("big_number");
    static final LuaString VERBATIM = Values.string("verbatim_string");
    static final LuaString FORMAT = Values.string("format");
    static final LuaString STRING = Values.string("string");

    /** The field that marks a command's error as already counted in the error statistics. */
    static final LuaString COUNTED = Values.string("ignore_error_stats_update");

    private final Interpreter lua;
    private final byte[] bytes;
    private int at;

    private Replies(Interpreter lua, byte[] bytes) {
        this.lua = lua;
        this.bytes = bytes;
    }

    static LuaValue read(Interpreter lua, byte[] reply) {
        lua.meter.allocate(reply.length);
        return reply.length == 0 ? Values.NIL : new Replies(lua, reply).next();
    }

    /** A table with one field. */
    static Table wrapped(Interpreter lua, LuaString field, LuaValue value) {
        Table table = lua.table();
        table.rawset(field, value);
        return table;
    }

    private LuaValue next() {
        byte type = bytes[at];
        int from = at + 1;
        int end = from;
        while (bytes[end] != '\r') {
            end++;
        }
        at = end + 2;
        return switch (type) {
            case ':' -> LuaValue.valueOf((double) Decimal.toLong(bytes, from, end));
            case '+' -> wrapped(lua, OK, string(from, end));
            case '-' -> error(string(from, end));
            case '_' -> Values.NIL;
            case '#' -> LuaValue.valueOf(bytes[from] == 't');
            case ',' -> wrapped(lua, DOUBLE, Objects.requireNonNull(Values.asNumber(string(from, end))));
            case '(' -> wrapped(lua, BIG_NUMBER, string(from, end));
            default -> sized(type, (int) Decimal.toLong(bytes, from, end));
        };
    }

    private LuaValue sized(byte type, int size) {
        if (size < 0) {
            return LuaValue.FALSE;
        } else if (type == '$' || type == '=') {
            int from = at;
            at += size + 2;
            return type == '$' ? string(from, from + size) : verbatim(from, from + size);
        }
        boolean isList = type == '*' || type == '>';
        Table table = lua.table(isList ? size : 0);
        for (int i = 1; i <= size; i++) {
            if (isList) {
                table.rawset(i, next());
            } else {
                lua.operators.store(table, next(), type == '~' ? LuaValue.TRUE : next());
            }
        }
        if (type == '|') {
            return next();
        }

        return isList ? table : wrapped(lua, type == '~' ? SET : MAP, table);
    }

    private LuaValue verbatim(int from, int to) {
        Table text = wrapped(lua, FORMAT, string(from, from + 3));
        text.rawset(STRING, string(from + 4, to));
        return wrapped(lua, VERBATIM, text);
    }

    private LuaValue error(LuaString text) {
        Table error = wrapped(lua, ERR, text);
        error.rawset(COUNTED, LuaValue.TRUE);
        return error;
    }

    private LuaString string(int from, int to) {
        lua.meter.allocate(Meter.STRING_BYTES);
        return LuaString.valueUsing(Arrays.copyOfRange(bytes, from, to));
    }
}
