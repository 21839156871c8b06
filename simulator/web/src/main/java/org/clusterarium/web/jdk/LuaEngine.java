package org.clusterarium.web.jdk;

import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.data.command.CommandError;

/** Stands in for the node's interpreter. Readers of a page send no scripts, so the page does not carry one. */
public final class LuaEngine {
    private LuaEngine() {}

    /** Refuses the command that needs the interpreter. */
    public static ScriptEngine create(NodeConfig config) {
        throw new CommandError("ERR The web page has no Lua interpreter");
    }
}
