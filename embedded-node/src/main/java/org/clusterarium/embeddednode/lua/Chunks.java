package org.clusterarium.embeddednode.lua;

import java.io.IOException;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.MathLib;

/** Compiles source code with LuaJ. Precompiled code is never loaded: it could break the interpreter's assumptions. */
final class Chunks {
    /** What the compiler may need for one byte of source code. */
    static final int BYTES_PER_LETTER = 32;

    /** Makes constant folding of powers exact. The compiler uses the most recently created MathLib, and LuaJ's own only approximates them. */
    private static final class ExactPowers extends MathLib {
        @Override
        public double dpow_lib(double base, double exponent) {
            return StrictMath.pow(base, exponent);
        }
    }

    static {
        MathLib.MATHLIB = new ExactPowers();
    }

    private Chunks() {}

    /**
     * Compiles a chunk.
     *
     * @param name what error messages call it
     * @throws ScriptError if the code is not valid
     */
    static Prototype compile(LuaString code, String name) {
        try {
            return LuaC.instance.compile(code.toInputStream(), "@" + name);
        } catch (LuaError e) {
            String text = String.valueOf(e.getMessage());
            throw new ScriptError(
                    Values.string(
                            text.replaceFirst("^.*?(:\\d+: )", java.util.regex.Matcher.quoteReplacement(name) + "$1")),
                    "");
        } catch (IOException | RuntimeException e) {
            // LuaJ lets Java's exceptions out, e.g. for a malformed number
            throw new ScriptError(Values.string(name + ": malformed code"), "");
        }
    }

    static Closure closure(Interpreter lua, Prototype code, Table globals) {
        return new Closure(lua.nextNumber(), code, new Closure.Cell(globals));
    }
}
