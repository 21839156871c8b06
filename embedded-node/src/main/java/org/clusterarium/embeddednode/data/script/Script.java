package org.clusterarium.embeddednode.data.script;

import java.util.Set;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.core.ScriptFlag;
import org.jspecify.annotations.Nullable;

/**
 * A script of EVAL or a function.
 *
 * @param name the digest of a script, the name of a function
 * @param flags null for a script without shebang, for which the rules from before Redis 7.0 hold
 */
public record Script(String name, Kind kind, @Nullable Set<ScriptFlag> flags, ScriptEngine.Program program) {
    /** The kind of script, named after the command that kills it: SCRIPT KILL or FUNCTION KILL. */
    public enum Kind {
        SCRIPT,
        FUNCTION;

        /** The BUSY error that other clients get while a slow script of this kind runs. */
        public String busy() {
            return "BUSY Redis is busy running a script. You can only call " + name() + " KILL or SHUTDOWN NOSAVE.";
        }
    }

    public boolean has(ScriptFlag flag) {
        return flags != null && flags.contains(flag);
    }
}
