package org.clusterarium.embeddednode.lua;

import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;

/** A function that is written in Lua, with the variables that it has captured. */
final class Closure extends Numbered {
    /** A captured variable: a register of a frame while its scope lasts, then a value of its own. */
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
