package org.clusterarium.embeddednode.lua;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.Varargs;

/** One running call of a {@link Closure}. */
final class Frame {
    private static final int CONSTANT = 0x100;
    private static final int OWN_BYTES = 96;
    private static final int VALUE_BYTES = 8;

    final Closure closure;
    final int[] code;
    final LuaValue[] registers;
    final LuaValue[] varargs;
    final @Nullable Frame caller;
    final int depth;

    /** Whether Java code waits for its results, not the caller's next instruction. */
    final boolean returnsToJava;

    /** Index of the next instruction. */
    int pc;

    /** The results of a call or of {@code ...} whose number is not fixed. They stand for the registers from {@link #openAt} on. */
    Varargs open = LuaValue.NONE;

    private int openAt;
    private Closure.@Nullable Cell @Nullable [] captured;

    Frame(Closure closure, LuaValue[] args, @Nullable Frame caller, boolean returnsToJava) {
        Prototype prototype = closure.code;
        this.closure = closure;
        this.code = prototype.code;
        this.caller = caller;
        this.depth = caller == null ? 1 : caller.depth + 1;
        this.returnsToJava = returnsToJava;
        int named = Math.min(args.length, prototype.numparams);
        registers = new LuaValue[prototype.maxstacksize];
        System.arraycopy(args, 0, registers, 0, named);
        Arrays.fill(registers, named, registers.length, Values.NIL);
        varargs = prototype.is_vararg == 0 ? Values.NOTHING : Arrays.copyOfRange(args, named, args.length);
    }

    long ownBytes() {
        return OWN_BYTES + (long) VALUE_BYTES * (registers.length + varargs.length);
    }

    /** A register or a constant. */
    LuaValue operand(int index) {
        return index >= CONSTANT ? closure.code.k[index - CONSTANT] : registers[index];
    }

    /** The values of {@code count} registers; for -1 all up to the end of the open results. */
    LuaValue[] values(int from, int count) {
        if (count >= 0) {
            return count == 0 ? Values.NOTHING : Arrays.copyOfRange(registers, from, from + count);
        }
        int fixed = openAt - from;
        LuaValue[] all = new LuaValue[fixed + open.narg()];
        System.arraycopy(registers, from, all, 0, fixed);
        for (int i = fixed; i < all.length; i++) {
            all[i] = open.arg(i - fixed + 1);
        }
        open = LuaValue.NONE;
        return all;
    }

    /** Stores {@code count} values, filled up with nil; for -1 they become the open results. */
    void store(int at, int count, Varargs values) {
        if (count < 0) {
            open = values;
            openAt = at;
        }
        for (int i = 0; i < count; i++) {
            registers[at + i] = values.arg(i + 1);
        }
    }

    /** Stores the results of this frame's pending call in its registers. */
    void receive(Varargs results) {
        int call = code[pc - 1];
        store(Lua.GETARG_A(call), Lua.GETARG_C(call) - 1, results);
    }

    Closure.Cell capture(int register) {
        if (captured == null) {
            captured = new Closure.Cell[registers.length];
        }
        Closure.Cell cell = captured[register];
        if (cell == null) {
            cell = new Closure.Cell(registers, register);
            captured[register] = cell;
        }
        return cell;
    }

    /** Closes the upvalues of the registers from the given index on, whose scope has ended. */
    void close(int from) {
        for (int i = from; captured != null && i < captured.length; i++) {
            Closure.Cell cell = captured[i];
            if (cell != null) {
                cell.close();
                captured[i] = null;
            }
        }
    }

    /** The source name and current line, such as {@code @user_script:3}. */
    String origin() {
        return Values.text(closure.code.source) + ":" + line();
    }

    /** What error messages begin with, as {@code user_script:3: }. */
    String position() {
        return Values.text(closure.code.source).substring(1) + ":" + line() + ": ";
    }

    private int line() {
        return closure.code.lineinfo[Math.max(0, pc - 1)];
    }
}
