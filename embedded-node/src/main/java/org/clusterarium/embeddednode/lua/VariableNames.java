package org.clusterarium.embeddednode.lua;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.Prototype;

/** Finds out which variable an operand came from, for error messages such as {@code local 'job'} (getobjname, ldebug.c). */
final class VariableNames {
    /** The place of a value that no variable holds. Other places are registers, or what {@link #cell} gives. */
    static final int NOWHERE = -1;

    private VariableNames() {}

    /** The place of a captured variable. */
    static int cell(int index) {
        return NOWHERE - 1 - index;
    }

    /** Describes the variable behind an operand of the running instruction; null if it has no name. */
    static @Nullable String of(Frame frame, int place) {
        Prototype code = frame.closure.code;
        if (place < NOWHERE) {
            return named("upvalue", code.upvalues[NOWHERE - 1 - place].name);
        }
        return place == NOWHERE || Lua.ISK(place) ? null : ofRegister(code, frame.pc - 1, place);
    }

    private static @Nullable String ofRegister(Prototype code, int pc, int register) {
        LuaString local = code.getlocalname(register + 1, pc);
        if (local != null) {
            return named("local", local);
        }
        int at = pc - 1;
        while (at >= 0 && !sets(code.code[at], register)) {
            at--;
        }
        int instruction = at < 0 ? Lua.OP_LOADNIL : code.code[at];
        int b = Lua.GETARG_B(instruction);
        int c = Lua.GETARG_C(instruction);
        return switch (Lua.GET_OPCODE(instruction)) {
            case Lua.OP_MOVE -> b < register ? ofRegister(code, at, b) : null;
            case Lua.OP_GETUPVAL -> named("upvalue", code.upvalues[b].name);
            case Lua.OP_GETTABUP ->
                keyed(Closure.ENVIRONMENT.equals(code.upvalues[b].name) ? "global" : "field", code, c);
            case Lua.OP_GETTABLE -> keyed("field", code, c);
            case Lua.OP_SELF -> keyed("method", code, c);
            default -> null;
        };
    }

    private static boolean sets(int instruction, int register) {
        int operation = Lua.GET_OPCODE(instruction);
        return operation < Lua.NUM_OPCODES && Lua.testAMode(operation) && Lua.GETARG_A(instruction) == register;
    }

    private static String keyed(String kind, Prototype code, int key) {
        return Lua.ISK(key) && code.k[Lua.INDEXK(key)] instanceof LuaString name ? named(kind, name) : kind + " '?'";
    }

    private static String named(String kind, LuaString name) {
        return kind + " '" + Values.text(name) + "'";
    }
}
