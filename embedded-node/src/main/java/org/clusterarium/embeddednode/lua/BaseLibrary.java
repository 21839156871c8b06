package org.clusterarium.embeddednode.lua;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The global functions of Lua 5.1 that Redis allows (lbaselib.c). Current versions leave out getfenv and setfenv. */
final class BaseLibrary {
    private static final int LONGEST_CHUNK_NAME = 43;
    private static final Builtin NEXT =
            new Builtin("next", args -> args.table(1).nextEntry(args.get(2), args.lua.meter));
    private static final Builtin NEXT_ITEM = new Builtin("?", BaseLibrary::nextItem);

    private BaseLibrary() {}

    /**
     * Adds the base functions to a table of globals.
     *
     * @param environment the globals of code loaded by {@code load} and {@code loadstring}
     */
    static void addTo(Table globals, Table environment) {
        globals.with("_G", globals)
                .with("_VERSION", Values.string("Lua 5.1"))
                .with("assert", BaseLibrary::assertTrue)
                .with("collectgarbage", BaseLibrary::collectGarbage)
                .with("error", BaseLibrary::error)
                .with("gcinfo", args -> LuaValue.valueOf((int) (args.lua.meter.measure() / 1024)))
                .with("getmetatable", BaseLibrary::getMetatable)
                .with("ipairs", args -> LuaValue.varargsOf(NEXT_ITEM, args.table(1), LuaValue.ZERO))
                .with("load", args -> load(args, readChunk(args), args.text(2, "=(load)"), environment))
                .with("loadstring", args -> load(args, args.string(1), args.text(2, args.text(1)), environment))
                .with("next", NEXT)
                .with("pairs", args -> LuaValue.varargsOf(NEXT, args.table(1), Values.NIL))
                .with("pcall", BaseLibrary::protectedCall)
                .with("rawequal", args -> LuaValue.valueOf(args.any(1).raweq(args.any(2))))
                .with("rawget", args -> args.table(1).rawget(args.any(2)))
                .with("rawset", BaseLibrary::rawSet)
                .with("select", BaseLibrary::select)
                .with("setmetatable", BaseLibrary::setMetatable)
                .with("tonumber", BaseLibrary::toNumber)
                .with("tostring", args -> show(args.lua, args.any(1)))
                .with("type", args -> Values.string(args.any(1).typename()))
                .with("unpack", BaseLibrary::unpack)
                .with("xpcall", BaseLibrary::callWithHandler);
    }

    /** The function {@code tostring}. */
    static LuaValue show(Interpreter lua, LuaValue value) {
        LuaValue handler = lua.operators.metamethod(value, LuaValue.TOSTRING);
        if (!handler.isnil()) {
            return lua.call(handler, value).arg1();
        } else if (value instanceof LuaString) {
            return value;
        } else if (value instanceof LuaNumber) {
            return lua.string(Values.text(value.todouble()));
        } else if (value.isnil() || value.isboolean()) {
            return Values.string(value.tojstring());
        }
        String address = value.hashCode() == 0 ? "(nil)" : "0x" + HexFormat.of().toHexDigits(value.hashCode());
        return lua.string(value.typename() + ": " + address);
    }

    private static Varargs assertTrue(Args args) {
        if (!args.any(1).toboolean()) {
            throw args.error(args.text(2, "assertion failed!"));
        }
        return LuaValue.varargsOf(args.from(1));
    }

    private static Varargs collectGarbage(Args args) {
        String option = args.text(1, "collect");
        return switch (option) {
            case "count" -> LuaValue.valueOf(args.lua.meter.measure() / 1024.0);
            case "step" -> LuaValue.TRUE;
            case "collect", "stop", "restart" -> LuaValue.ZERO;
            case "setpause", "setstepmul" -> LuaValue.valueOf(200);
            default -> throw args.badArgument(1, "invalid option '" + option + "'");
        };
    }

    private static Varargs error(Args args) {
        int level = args.integer(2, 1);
        LuaString text = level > 0 ? Values.asString(args.get(1)) : null;
        throw args.lua.raise(text == null ? args.get(1) : args.lua.string(args.position(level) + Values.text(text)));
    }

    /** {@code pcall}. Unlike plain Lua, it returns the text of a Redis error instead of its table (luaRedisPcall, script_lua.c). */
    private static Varargs protectedCall(Args args) {
        try {
            return LuaValue.varargsOf(LuaValue.TRUE, args.lua.call(args.get(1), args.from(2)));
        } catch (ScriptError e) {
            LuaString text = e.value instanceof Table table ? Values.asString(table.rawget(Replies.ERR)) : null;
            return LuaValue.varargsOf(LuaValue.FALSE, text == null ? e.value : text);
        }
    }

    private static Varargs callWithHandler(Args args) {
        LuaValue handler = args.any(2);
        try {
            return LuaValue.varargsOf(LuaValue.TRUE, args.lua.call(args.get(1)));
        } catch (ScriptError e) {
            try {
                return LuaValue.varargsOf(
                        LuaValue.FALSE, args.lua.call(handler, e.value).arg1());
            } catch (ScriptError again) {
                return LuaValue.varargsOf(LuaValue.FALSE, Values.string("error in error handling"));
            }
        }
    }

    private static Varargs nextItem(Args args) {
        int index = args.integer(2) + 1;
        LuaValue item = args.table(1).rawget(index);
        return item.isnil() ? LuaValue.NONE : LuaValue.varargsOf(LuaValue.valueOf(index), item);
    }

    private static Varargs rawSet(Args args) {
        args.lua.operators.store(args.writableTable(1), args.any(2), args.any(3));
        return args.get(1);
    }

    private static Varargs select(Args args) {
        if (args.get(1) instanceof LuaString text && text.m_length > 0 && text.luaByte(0) == '#') {
            return LuaValue.valueOf(args.count() - 1);
        }
        int wanted = args.integer(1);
        int first = wanted < 0 ? args.count() + wanted : Math.min(wanted, args.count());
        args.check(first >= 1, 1, "index out of range");
        return LuaValue.varargsOf(args.from(first + 1));
    }

    private static Varargs unpack(Args args) {
        Table table = args.table(1);
        int first = args.integer(2, 1);
        long count = Math.max(0, (long) args.integer(3, table.border()) - first + 1);
        if (count + args.count() > Args.MAX_RESULTS) {
            throw args.error("too many results to unpack");
        }
        args.lua.meter.work(count);
        LuaValue[] items = new LuaValue[(int) count];
        Arrays.setAll(items, i -> table.rawget(first + i));
        return LuaValue.varargsOf(items);
    }

    private static Varargs toNumber(Args args) {
        int base = args.integer(2, 10);
        if (base == 10) {
            return Objects.requireNonNullElse(Values.asNumber(args.any(1)), Values.NIL);
        }
        String digits = args.text(1).strip();
        args.check(base >= 2 && base <= 36, 2, "base out of range");
        try {
            long number = Long.parseUnsignedLong(base == 16 ? digits.replaceFirst("^0[xX]", "") : digits, base);
            return LuaValue.valueOf(number < 0 ? number + 0x1p64 : number);
        } catch (NumberFormatException e) {
            return Values.NIL;
        }
    }

    private static Varargs getMetatable(Args args) {
        Table metatable = args.lua.operators.metatable(args.any(1));
        LuaValue shown = args.lua.operators.metamethod(args.get(1), LuaValue.METATABLE);
        return metatable != null && shown.isnil() ? metatable : shown;
    }

    private static Varargs setMetatable(Args args) {
        Table table = args.writableTable(1);
        args.check(args.count() > 1 && (args.get(2).isnil() || args.get(2).istable()), 2, "nil or table expected");
        if (!args.lua.operators.metamethod(table, LuaValue.METATABLE).isnil()) {
            throw args.error("cannot change a protected metatable");
        }
        table.metatable = args.get(2) instanceof Table given ? given : null;
        return table;
    }

    private static LuaString readChunk(Args args) {
        Text code = new Text(args.lua);
        while (args.lua.call(args.function(1)).arg1() instanceof LuaString piece && piece.m_length > 0) {
            code.add(piece);
        }
        return code.string();
    }

    private static Varargs load(Args args, LuaString code, String name, Table environment) {
        args.lua.meter.allocate((long) Chunks.BYTES_PER_LETTER * code.m_length);
        String line = name.lines().findFirst().orElse("");
        line = line.substring(0, Math.min(line.length(), LONGEST_CHUNK_NAME));
        String shown = line.startsWith("=") || line.startsWith("@")
                ? line.substring(1)
                : "[string \"" + line + (line.length() < name.length() ? "..." : "") + "\"]";
        try {
            return Chunks.closure(args.lua, Chunks.compile(code, shown), environment);
        } catch (ScriptError e) {
            return LuaValue.varargsOf(Values.NIL, e.value);
        }
    }
}
