package org.clusterarium.embeddednode.lua;

import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** A function that is written in Java. Scripts reach nothing else of Java. */
final class Builtin extends Numbered {
    @FunctionalInterface
    interface Body {
        Varargs call(Args args);
    }

    final String name;
    final Body body;

    /** The values that the body keeps alive; they count towards the memory limit. */
    final LuaValue[] held;

    Builtin(String name, Body body, LuaValue... held) {
        super(name.hashCode(), TFUNCTION);
        this.name = name;
        this.body = body;
        this.held = held;
    }
}
