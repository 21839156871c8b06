package org.clusterarium.embeddednode.lua;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** The operators of Lua 5.1 with their metamethods and error texts (lvm.c). A {@code place} says where an operand is, as {@link VariableNames} reads it. */
final class Operators {
    static final String READ_ONLY = "Attempt to modify a readonly table";

    /** The longest chain of {@code __index} or {@code __newindex} handlers (MAXTAGLOOP). */
    private static final int MAX_HANDLERS = 100;

    private final Interpreter lua;

    /** The metatable of all strings. */
    @Nullable
    Table stringMetatable;

    Operators(Interpreter lua) {
        this.lua = lua;
    }

    @Nullable
    Table metatable(LuaValue value) {
        return value instanceof Table table ? table.metatable : value instanceof LuaString ? stringMetatable : null;
    }

    /** The value's metamethod for the event; nil if there is none. */
    LuaValue metamethod(LuaValue value, LuaString event) {
        Table metatable = metatable(value);
        return metatable == null ? Values.NIL : metatable.rawget(event);
    }

    private LuaValue apply(LuaValue handler, LuaValue... args) {
        return lua.call(handler, args, true).arg1();
    }

    LuaValue callHandler(LuaValue called, int place) {
        LuaValue handler = metamethod(called, LuaValue.CALL);
        if (handler.type() != LuaValue.TFUNCTION) {
            throw wrongType("call", called, place);
        }
        return handler;
    }

    LuaValue get(LuaValue container, LuaValue key, int place) {
        LuaValue current = container;
        for (int i = 0; i < MAX_HANDLERS; i++) {
            if (current instanceof Table table) {
                LuaValue found = table.rawget(key);
                if (!found.isnil() || table.metatable == null) {
                    return found;
                }
            }
            LuaValue handler = metamethod(current, LuaValue.INDEX);
            if (handler.isnil() && current instanceof Table) {
                return handler;
            } else if (handler.isnil()) {
                throw wrongType("index", current, i == 0 ? place : VariableNames.NOWHERE);
            } else if (handler.type() == LuaValue.TFUNCTION) {
                return apply(handler, current, key);
            }
            current = handler;
        }
        throw lua.error("loop in gettable");
    }

    void set(LuaValue container, LuaValue key, LuaValue value, int place) {
        LuaValue current = container;
        for (int i = 0; i < MAX_HANDLERS; i++) {
            LuaValue handler = metamethod(current, LuaValue.NEWINDEX);
            if (current instanceof Table table) {
                if (table.readOnly) {
                    throw lua.error(READ_ONLY);
                } else if (handler.isnil() || !table.rawget(key).isnil()) {
                    store(table, key, value);
                    return;
                }
            } else if (handler.isnil()) {
                throw wrongType("index", current, i == 0 ? place : VariableNames.NOWHERE);
            }
            if (handler.type() == LuaValue.TFUNCTION) {
                apply(handler, current, key, value);
                return;
            }
            current = handler;
        }
        throw lua.error("loop in settable");
    }

    /** Sets an entry without metamethods. */
    void store(Table table, LuaValue key, LuaValue value) {
        if (key.isnil() || (key instanceof LuaNumber && Double.isNaN(key.todouble()))) {
            throw lua.error("table index is " + (key.isnil() ? "nil" : "NaN"));
        }
        table.rawset(key, value);
        lua.meter.grow(Table.ENTRY_BYTES);
    }

    LuaValue arithmetic(int operation, Frame frame, int leftPlace, int rightPlace) {
        LuaValue left = frame.operand(leftPlace);
        LuaValue right = frame.operand(rightPlace);
        LuaNumber x = Values.asNumber(left);
        LuaNumber y = Values.asNumber(right);
        if (x != null && y != null) {
            return LuaValue.valueOf(calculate(operation, x.todouble(), y.todouble()));
        }
        LuaValue handler = eitherMetamethod(left, right, event(operation));
        if (handler.isnil()) {
            throw wrongType("perform arithmetic on", x == null ? left : right, x == null ? leftPlace : rightPlace);
        }
        return apply(handler, left, right);
    }

    private static double calculate(int operation, double x, double y) {
        return switch (operation) {
            case Lua.OP_ADD -> x + y;
            case Lua.OP_SUB -> x - y;
            case Lua.OP_MUL -> x * y;
            case Lua.OP_DIV -> x / y;
            case Lua.OP_MOD -> x - Math.floor(x / y) * y;
            case Lua.OP_POW -> StrictMath.pow(x, y);
            default -> -x;
        };
    }

    private static LuaString event(int operation) {
        return switch (operation) {
            case Lua.OP_ADD -> LuaValue.ADD;
            case Lua.OP_SUB -> LuaValue.SUB;
            case Lua.OP_MUL -> LuaValue.MUL;
            case Lua.OP_DIV -> LuaValue.DIV;
            case Lua.OP_MOD -> LuaValue.MOD;
            case Lua.OP_POW -> LuaValue.POW;
            default -> LuaValue.UNM;
        };
    }

    private LuaValue eitherMetamethod(LuaValue left, LuaValue right, LuaString event) {
        LuaValue handler = metamethod(left, event);
        return handler.isnil() ? metamethod(right, event) : handler;
    }

    /** The metamethod that both have, otherwise nil. */
    private LuaValue sharedMetamethod(LuaValue left, LuaValue right, LuaString event) {
        LuaValue handler = metamethod(left, event);
        return handler.raweq(metamethod(right, event)) ? handler : Values.NIL;
    }

    LuaValue length(LuaValue value, int place) {
        if (value instanceof Table table) {
            return LuaValue.valueOf(table.border());
        } else if (value instanceof LuaString string) {
            return LuaValue.valueOf(string.m_length);
        }
        throw wrongType("get length of", value, place);
    }

    boolean equal(LuaValue left, LuaValue right) {
        if (left instanceof LuaNumber) {
            return right instanceof LuaNumber && left.todouble() == right.todouble();
        } else if (left instanceof LuaString string) {
            lua.meter.work(string.m_length / Meter.BYTES_PER_STEP);
        }
        if (left.raweq(right)) {
            return true;
        }
        LuaValue handler = left instanceof Table ? sharedMetamethod(left, right, LuaValue.EQ) : Values.NIL;
        return !handler.isnil() && apply(handler, left, right).toboolean();
    }

    boolean less(LuaValue left, LuaValue right, boolean orEqual) {
        if (left instanceof LuaNumber && right instanceof LuaNumber) {
            return orEqual ? left.todouble() <= right.todouble() : left.todouble() < right.todouble();
        }
        if (left instanceof LuaString x && right instanceof LuaString y) {
            lua.meter.work(x.m_length / Meter.BYTES_PER_STEP);
            int order = Arrays.compareUnsigned(
                    x.m_bytes, x.m_offset, x.m_offset + x.m_length, y.m_bytes, y.m_offset, y.m_offset + y.m_length);
            return orEqual ? order <= 0 : order < 0;
        }
        if (left.type() != right.type()) {
            throw lua.error("attempt to compare " + left.typename() + " with " + right.typename());
        }
        LuaValue handler = sharedMetamethod(left, right, orEqual ? LuaValue.LE : LuaValue.LT);
        if (!handler.isnil()) {
            return apply(handler, left, right).toboolean();
        } else if (orEqual) {
            return !less(right, left, false);
        }
        throw lua.error("attempt to compare two " + left.typename() + " values");
    }

    /** Joins the registers from {@code first} to {@code last}, from the right. They hold intermediate results afterwards. */
    LuaValue concat(LuaValue[] registers, int first, int last) {
        int end = last;
        while (end > first) {
            int start = end;
            while (isText(registers[end]) && start > first && isText(registers[start - 1])) {
                start--;
            }
            if (start < end) {
                registers[start] = join(registers, start, end);
            } else {
                start--;
                registers[start] = concatByHandler(registers[start], registers[end], start);
            }
            end = start;
        }
        return registers[first];
    }

    private static boolean isText(LuaValue value) {
        return value instanceof LuaString || value instanceof LuaNumber;
    }

    private LuaValue concatByHandler(LuaValue left, LuaValue right, int leftPlace) {
        LuaValue handler = eitherMetamethod(left, right, LuaValue.CONCAT);
        if (handler.isnil()) {
            throw wrongType("concatenate", isText(left) ? right : left, isText(left) ? leftPlace + 1 : leftPlace);
        }
        return apply(handler, left, right);
    }

    private LuaString join(LuaValue[] registers, int first, int last) {
        long length = 0;
        for (int i = first; i <= last; i++) {
            LuaString part = Objects.requireNonNull(Values.asString(registers[i]));
            registers[i] = part;
            length += part.m_length;
        }
        lua.meter.grow(Meter.STRING_BYTES + length);
        byte[] joined = new byte[(int) length];
        int at = 0;
        for (int i = first; i <= last; i++) {
            LuaString part = (LuaString) registers[i];
            part.copyInto(0, joined, at, part.m_length);
            at += part.m_length;
        }
        return LuaString.valueUsing(joined);
    }

    private ScriptError wrongType(String action, LuaValue value, int place) {
        String name = lua.frame == null ? null : VariableNames.of(lua.frame, place);
        String type = "a " + value.typename() + " value";
        return lua.error("attempt to " + action + " " + (name == null ? type : name + " (" + type + ")"));
    }
}
