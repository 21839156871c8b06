package org.clusterarium.embeddednode.lua;

import org.luaj.vm2.LuaValue;

/** An error of Lua, which {@code pcall} can catch. */
final class ScriptError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final transient LuaValue value;

    /** Source and line where it was raised, as {@code @user_script:3}; empty outside of Lua code. */
    final String origin;

    ScriptError(LuaValue value, String origin) {
        super(null, null, false, false);
        this.value = value;
        this.origin = origin;
    }
}
