package org.clusterarium.embeddednode.lua;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.Upvaldesc;
import org.luaj.vm2.Varargs;

/**
 * Runs the instructions that LuaJ's compiler makes, by the rules of Lua 5.1. Calls from Lua to Lua do not use Java's stack. Every step and every
 * allocation passes the {@link Meter}.
 */
final class Interpreter {
    /** LUAI_MAXCALLS. */
    private static final int MAX_FRAMES = 20_000;

    /** Half of LUAI_MAXCCALLS: a command of the innermost call must still find room on a stack of 1 MB. */
    private static final int MAX_NESTING = 100;

    private static final int CLOSURE_BYTES = 64;

    final Meter meter;
    final Operators operators = new Operators(this);

    /** The innermost call of a Lua function. */
    @Nullable
    Frame frame;

    /** Calls from Java that have not returned. */
    int nesting;

    /** The coroutine that runs, null for the script itself. */
    @Nullable
    Coroutine coroutine;

    private int lastNumber;

    Interpreter(long maxBytes) {
        meter = new Meter(maxBytes, this);
    }

    /** A new identity number, used in place of a value's address. */
    int nextNumber() {
        return ++lastNumber;
    }

    Table table() {
        return table(0);
    }

    /** A new table with capacity for that many items, counted towards the memory limit. */
    Table table(int items) {
        meter.allocate(Table.EMPTY_BYTES + 8L * items);
        return new Table(nextNumber(), items);
    }

    /** A string that counts for the limit of memory. */
    LuaString string(String text) {
        meter.allocateString(text.length());
        return Values.string(text);
    }

    /** A part of a string, from and to an index that counts from 0. */
    LuaString substring(LuaString string, int from, int to) {
        meter.allocateString(to - from);
        return LuaString.valueOf(string.m_bytes, string.m_offset + from, to - from);
    }

    /** The frame of that level, 1 for the innermost; null if there is none. */
    @Nullable
    Frame frameAt(int level) {
        Frame found = frame;
        int left = level - 1;
        while (left > 0 && found != null) {
            // the builtin that called it, e.g. pcall, is a level without a frame
            left -= found.returnsToJava ? 2 : 1;
            found = found.caller;
        }
        return left == 0 ? found : null;
    }

    ScriptError raise(LuaValue value) {
        return new ScriptError(value, frame == null ? "" : frame.origin());
    }

    /** An error prefixed with the position of the current instruction. */
    ScriptError error(String text) {
        return raise(string((frame == null ? "" : frame.position()) + text));
    }

    /** Calls a function for a builtin. */
    Varargs call(LuaValue function, LuaValue... args) {
        return call(function, args, false);
    }

    /**
     * Calls a function from Java and returns its results.
     *
     * @param fromLua whether an instruction makes the call, e.g. of a metamethod
     */
    Varargs call(LuaValue function, LuaValue[] args, boolean fromLua) {
        Frame outer = frame;
        nest();
        try {
            meter.work(1);
            if (function instanceof Builtin builtin) {
                return invoke(builtin, args, fromLua);
            }
            if (function instanceof Closure closure) {
                enter(closure, args, outer, true);
                return run();
            }
            return call(operators.callHandler(function, -1), Values.prepend(function, args), fromLua);
        } finally {
            nesting--;
            frame = outer;
        }
    }

    /** Counts one more nested call from Java into Lua; raises "C stack overflow" at the limit. */
    void nest() {
        if (nesting >= MAX_NESTING) {
            throw raise(Values.string("C stack overflow"));
        }
        nesting++;
    }

    void enter(Closure closure, LuaValue[] args, @Nullable Frame caller, boolean returnsToJava) {
        Frame entered = new Frame(closure, args, caller, returnsToJava);
        if (entered.depth > MAX_FRAMES) {
            throw error("stack overflow");
        }
        frame = entered;
        meter.grow(entered.ownBytes());
    }

    private Varargs invoke(Builtin builtin, LuaValue[] args, boolean fromLua) {
        long before = meter.unfinished;
        try {
            return builtin.body.call(new Args(this, builtin.name, args, fromLua));
        } finally {
            meter.unfinished = before;
        }
    }

    /** Runs until a frame returns to Java. */
    Varargs run() {
        while (true) {
            Frame current = Objects.requireNonNull(frame);
            int instruction = runToCall(current);
            int a = Lua.GETARG_A(instruction);
            int count = Lua.GETARG_B(instruction) - 1;
            if (Lua.GET_OPCODE(instruction) != Lua.OP_RETURN) {
                callFrom(current, a, current.values(a + 1, count), Lua.GET_OPCODE(instruction) == Lua.OP_TAILCALL);
                continue;
            }
            Varargs results = count == 1 ? current.registers[a] : LuaValue.varargsOf(current.values(a, count));
            current.close(0);
            if (current.returnsToJava) {
                return results;
            }
            frame = current.caller;
            Objects.requireNonNull(frame).receive(results);
        }
    }

    private void callFrom(Frame caller, int register, LuaValue[] given, boolean isTailCall) {
        LuaValue function = caller.registers[register];
        LuaValue[] args = given;
        if (function.type() != LuaValue.TFUNCTION) {
            args = Values.prepend(function, given);
            function = operators.callHandler(function, register);
        }
        if (function instanceof Builtin builtin) {
            caller.receive(invoke(builtin, args, true));
        } else if (isTailCall) {
            caller.close(0);
            enter((Closure) function, args, caller.caller, caller.returnsToJava);
        } else {
            enter((Closure) function, args, caller, false);
        }
    }

    /** Runs instructions until a call or return instruction, and returns that instruction. A, B and C are the operands, as in lopcodes.h. */
    private int runToCall(Frame f) {
        LuaValue[] r = f.registers;
        Closure.Cell[] cells = f.closure.cells;
        while (true) {
            meter.work(1);
            int i = f.code[f.pc++];
            int a = Lua.GETARG_A(i);
            int b = Lua.GETARG_B(i);
            int c = Lua.GETARG_C(i);
            switch (Lua.GET_OPCODE(i)) {
                case Lua.OP_MOVE -> r[a] = r[b];
                case Lua.OP_LOADK -> r[a] = f.closure.code.k[Lua.GETARG_Bx(i)];
                case Lua.OP_GETUPVAL -> r[a] = cells[b].get();
                case Lua.OP_SETUPVAL -> cells[b].set(r[a]);
                case Lua.OP_GETTABUP -> r[a] = operators.get(cells[b].get(), f.operand(c), VariableNames.cell(b));
                case Lua.OP_GETTABLE -> r[a] = operators.get(r[b], f.operand(c), b);
                case Lua.OP_SETTABUP ->
                    operators.set(cells[a].get(), f.operand(b), f.operand(c), VariableNames.cell(a));
                case Lua.OP_SETTABLE -> operators.set(r[a], f.operand(b), f.operand(c), a);
                case Lua.OP_ADD, Lua.OP_SUB, Lua.OP_MUL, Lua.OP_DIV, Lua.OP_MOD, Lua.OP_POW ->
                    r[a] = operators.arithmetic(Lua.GET_OPCODE(i), f, b, c);
                case Lua.OP_UNM -> r[a] = operators.arithmetic(Lua.OP_UNM, f, b, b);
                case Lua.OP_NOT -> r[a] = r[b].not();
                case Lua.OP_LEN -> r[a] = operators.length(r[b], b);
                case Lua.OP_CONCAT -> r[a] = operators.concat(r, b, c);
                case Lua.OP_JMP -> jump(f, a, Lua.GETARG_sBx(i));
                case Lua.OP_EQ -> skipUnless(f, operators.equal(f.operand(b), f.operand(c)), a);
                case Lua.OP_LT -> skipUnless(f, operators.less(f.operand(b), f.operand(c), false), a);
                case Lua.OP_LE -> skipUnless(f, operators.less(f.operand(b), f.operand(c), true), a);
                case Lua.OP_TEST -> skipUnless(f, r[a].toboolean(), c);
                case Lua.OP_FORLOOP -> stepForLoop(f, a, Lua.GETARG_sBx(i));
                case Lua.OP_CALL, Lua.OP_TAILCALL, Lua.OP_RETURN -> {
                    return i;
                }
                default -> runOther(f, i, a, b, c);
            }
        }
    }

    private void runOther(Frame f, int i, int a, int b, int c) {
        LuaValue[] r = f.registers;
        switch (Lua.GET_OPCODE(i)) {
            case Lua.OP_LOADBOOL -> {
                r[a] = LuaValue.valueOf(b != 0);
                skipUnless(f, false, c);
            }
            case Lua.OP_LOADNIL -> Arrays.fill(r, a, a + b + 1, Values.NIL);
            case Lua.OP_NEWTABLE -> {
                meter.grow(Table.EMPTY_BYTES);
                r[a] = new Table(nextNumber(), 0);
            }
            case Lua.OP_SELF -> {
                LuaValue self = r[b];
                r[a] = operators.get(self, f.operand(c), b);
                r[a + 1] = self;
            }
            case Lua.OP_TESTSET -> {
                r[a] = r[b].toboolean() == (c != 0) ? r[b] : r[a];
                skipUnless(f, r[b].toboolean(), c);
            }
            case Lua.OP_FORPREP -> prepareForLoop(f, a, Lua.GETARG_sBx(i));
            case Lua.OP_TFORCALL -> f.store(a + 3, c, call(r[a], f.values(a + 1, 2), true));
            case Lua.OP_TFORLOOP -> {
                r[a] = r[a + 1];
                f.pc += r[a].isnil() ? 0 : Lua.GETARG_sBx(i);
            }
            case Lua.OP_SETLIST ->
                setListItems((Table) r[a], c == 0 ? f.code[f.pc++] : c, f.values(a + 1, b == 0 ? -1 : b));
            case Lua.OP_CLOSURE -> r[a] = closure(f, f.closure.code.p[Lua.GETARG_Bx(i)]);
            case Lua.OP_VARARG -> f.store(a, b - 1, LuaValue.varargsOf(f.varargs));
            default -> throw error("function or expression too complex");
        }
    }

    /** Skips the next instruction unless the result of a test equals {@code wanted}, where 0 means false. */
    private static void skipUnless(Frame f, boolean found, int wanted) {
        if (found != (wanted != 0)) {
            f.pc++;
        }
    }

    private static void jump(Frame f, int closesFrom, int distance) {
        f.pc += distance;
        if (closesFrom > 0) {
            f.close(closesFrom - 1);
        }
    }

    private void prepareForLoop(Frame f, int a, int distance) {
        LuaValue[] r = f.registers;
        double first = forValue(r[a], "initial value");
        r[a + 1] = LuaValue.valueOf(forValue(r[a + 1], "limit"));
        r[a + 2] = LuaValue.valueOf(forValue(r[a + 2], "step"));
        r[a] = LuaValue.valueOf(first - r[a + 2].todouble());
        f.pc += distance;
    }

    private double forValue(LuaValue value, String role) {
        LuaNumber number = Values.asNumber(value);
        if (number == null) {
            throw error("'for' " + role + " must be a number");
        }
        return number.todouble();
    }

    private static void stepForLoop(Frame f, int a, int distance) {
        LuaValue[] r = f.registers;
        double step = r[a + 2].todouble();
        double next = r[a].todouble() + step;
        if (step > 0 ? next <= r[a + 1].todouble() : next >= r[a + 1].todouble()) {
            r[a] = LuaValue.valueOf(next);
            r[a + 3] = r[a];
            f.pc += distance;
        }
    }

    /** Stores one block of the items of a constructor; blocks count from 1. */
    private void setListItems(Table table, int block, LuaValue[] items) {
        int before = (block - 1) * Lua.LFIELDS_PER_FLUSH;
        meter.grow((long) Table.ENTRY_BYTES * items.length);
        for (int i = 0; i < items.length; i++) {
            table.construct(before + i + 1, items[i]);
        }
    }

    private Closure closure(Frame f, Prototype code) {
        meter.grow(CLOSURE_BYTES * (1L + code.upvalues.length));
        Closure.Cell[] cells = new Closure.Cell[code.upvalues.length];
        for (int i = 0; i < cells.length; i++) {
            Upvaldesc captured = code.upvalues[i];
            cells[i] = captured.instack ? f.capture(captured.idx) : f.closure.cells[captured.idx];
        }
        return new Closure(nextNumber(), code, cells);
    }
}
