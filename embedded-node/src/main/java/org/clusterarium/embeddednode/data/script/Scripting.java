package org.clusterarium.embeddednode.data.script;

import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.core.ScriptServer;
import org.jspecify.annotations.Nullable;

/** What the commands of scripts and functions need from the node. */
public interface Scripting {
    /** The script that runs, with the command that started it. */
    record Running(Script script, byte[][] command, long millis) {}

    /** @throws CommandError if the node has no interpreter */
    ScriptEngine engine();

    /**
     * Runs a script with the keys and arguments of the call, whose number of keys was checked.
     *
     * @param readOnly whether a command that ends in {@code _RO} started it
     */
    void run(CommandCall call, Script script, int keys, boolean readOnly);

    /** Watches the code of a library while it is loaded. Code of a client has 500 ms; that of a master or a file has no limit. */
    ScriptServer.Supervisor loading(boolean ofClient);

    /** Null unless a slow script lets other clients in. */
    @Nullable
    Running running();

    /** @throws CommandError if no script of that kind runs, or if it must not be killed */
    void kill(Script.Kind kind);
}
