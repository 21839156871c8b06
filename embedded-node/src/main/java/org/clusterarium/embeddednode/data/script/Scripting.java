package org.clusterarium.embeddednode.data.script;

import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.core.ScriptServer;
import org.jspecify.annotations.Nullable;

/** What the commands of scripts and functions need from the node. */
public interface Scripting {
    /** The script that runs, with the command that started it. */
    record Running(Script script, byte[][] command, long millis) {}

    /**
     * The script interpreter.
     *
     * @throws CommandError if the node has none
     */
    ScriptEngine engine();

    /**
     * Runs a script with the keys and arguments of the call, whose number of keys was checked.
     *
     * @param readOnly whether a command that ends in {@code _RO} started it
     */
    void run(CommandCall call, Script script, int keys, boolean readOnly);

    /** The supervisor for loading a library. Code from a client times out after 500 ms; code from a master or a file has no limit. */
    ScriptServer.Supervisor loading(boolean fromClient);

    /** The running script; null unless it is slow enough that other clients' commands are being processed. */
    @Nullable
    Running running();

    /**
     * Kills the running script of that kind.
     *
     * @throws CommandError if none is running, or if it must not be killed
     */
    void kill(Script.Kind kind);
}
