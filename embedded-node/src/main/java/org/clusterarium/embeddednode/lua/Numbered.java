package org.clusterarium.embeddednode.lua;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaValue;

/** A value of Lua that is equal only to itself. Its number replaces its address, so the order of keys is the same in every run. */
abstract class Numbered extends LuaValue {
    private final int number;
    private final int type;

    /**
     * Creates a value with the given identity number.
     *
     * @param type one of the type constants of {@link LuaValue}
     */
    Numbered(int number, int type) {
        this.number = number;
        this.type = type;
    }

    @Override
    public final int type() {
        return type;
    }

    @Override
    public final String typename() {
        return TYPE_NAMES[type];
    }

    @Override
    public final int hashCode() {
        return number;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other;
    }
}
