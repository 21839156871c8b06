package org.clusterarium.embeddednode.lua;

import java.util.Arrays;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** The arguments of a {@link Builtin}, counted from 1, with the checks and error texts of Lua 5.1 (lauxlib.c). */
final class Args {
    /** The maximum number of values that a library function may return (LUAI_MAXCSTACK). */
    static final int MAX_RESULTS = 8000;

    final Interpreter lua;
    private final String name;
    private final LuaValue[] values;
    private final boolean fromLua;

    /**
     * Wraps the arguments of one call.
     *
     * @param fromLua false if another builtin makes the call; errors then have no position
     */
    Args(Interpreter lua, String name, LuaValue[] values, boolean fromLua) {
        this.lua = lua;
        this.name = name;
        this.values = values;
        this.fromLua = fromLua;
    }

    int count() {
        return values.length;
    }

    /** The argument at the index; nil if it is missing. */
    LuaValue get(int at) {
        return at <= values.length ? values[at - 1] : Values.NIL;
    }

    LuaValue[] from(int at) {
        return Arrays.copyOfRange(values, Math.min(at - 1, values.length), values.length);
    }

    LuaValue any(int at) {
        check(at <= values.length, at, "value expected");
        return get(at);
    }

    double number(int at) {
        LuaNumber number = Values.asNumber(get(at));
        if (number == null) {
            throw expected(at, "number");
        }
        return number.todouble();
    }

    long longValue(int at) {
        return Values.toLong(number(at));
    }

    long longValue(int at, long absent) {
        return get(at).isnil() ? absent : longValue(at);
    }

    int integer(int at) {
        return (int) longValue(at);
    }

    int integer(int at, int absent) {
        return (int) longValue(at, absent);
    }

    LuaString string(int at) {
        LuaString string = Values.asString(get(at));
        if (string == null) {
            throw expected(at, "string");
        }
        return string;
    }

    String text(int at) {
        LuaString string = string(at);
        lua.meter.work(string.m_length / Meter.BYTES_PER_STEP);
        return Values.text(string);
    }

    String text(int at, String absent) {
        return get(at).isnil() ? absent : text(at);
    }

    Table table(int at) {
        if (get(at) instanceof Table table) {
            return table;
        }
        throw expected(at, "table");
    }

    /** A table that the builtin changes. */
    Table writableTable(int at) {
        Table table = table(at);
        if (table.readOnly) {
            throw lua.raise(Values.string(Operators.READ_ONLY));
        }
        return table;
    }

    LuaValue function(int at) {
        if (get(at).type() != LuaValue.TFUNCTION) {
            throw expected(at, "function");
        }
        return get(at);
    }

    void check(boolean condition, int at, String problem) {
        if (!condition) {
            throw badArgument(at, problem);
        }
    }

    ScriptError expected(int at, String type) {
        return badArgument(at, type + " expected, got " + (at > values.length ? "no value" : get(at).typename()));
    }

    ScriptError badArgument(int at, String problem) {
        return error("bad argument #" + at + " to '" + (fromLua ? name : "?") + "' (" + problem + ")");
    }

    ScriptError error(String text) {
        return lua.raise(lua.string(position(1) + text));
    }

    /** The error prefix, such as {@code user_script:3: }, of the caller at that level; 1 is the function that called the builtin. */
    String position(int level) {
        Frame frame = lua.frameAt(fromLua ? level : level - 1);
        return frame == null ? "" : frame.position();
    }
}
