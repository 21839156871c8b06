package org.clusterarium.embeddednode.lua;

import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;

/** A function that is written in Lua, with the variables that it has captured. */
final class Closure extends Numbered {
    /** An upvalue: it refers to a frame's register while the variable is in scope, and holds its own copy afterwards. */
    static final class Cell {
        LuaValue[] values;
        int index;

        Cell(LuaValue[] values, int index) {
            this.values = values;
            this.index = index;
        }

        Cell(LuaValue value) {
            this(new LuaValue[] {value}, 0);
        }

        LuaValue get() {
            return values[index];
        }

        void set(LuaValue value) {
            values[index] = value;
        }

        void close() {
            values = new LuaValue[] {get()};
            index = 0;
        }
    }

    /** The compiler reaches global variables through a captured variable of this name. */
    static final LuaString ENVIRONMENT = Values.string("_ENV");

    final Prototype code;
    final Cell[] cells;

    Closure(int number, Prototype code, Cell... cells) {
        super(number, TFUNCTION);
        this.code = code;
        this.cells = cells;
    }
}
