package org.clusterarium.embeddednode.core;

import java.util.List;
import java.util.function.Predicate;
import org.clusterarium.embeddednode.config.NodeConfig;

/** What a node needs from its process to run scripts. The defaults are those of virtual time, where a script takes no time. */
@FunctionalInterface
public interface ScriptHost {
    /** Makes the interpreter of a node, when its first script arrives. */
    ScriptEngine newEngine(NodeConfig config);

    /** Maximum interpreter steps before a script is aborted. Without a clock, no client can send SCRIPT KILL in time. */
    default long maxSteps() {
        return 100_000_000;
    }

    /** Whether the process is ending, so that a script must not go on. */
    default boolean isEnding() {
        return false;
    }

    /**
     * Serves other connections in the middle of a step, because a script is slow (processEventsWhileBlocked, networking.c).
     *
     * @param effects those of the step so far; the host carries them out first, and the step does not return them
     * @param caller the client that sent the script; the host does not read from it
     * @param admitted the inputs that the host may give to {@link NodeCore#step} now; all others wait
     */
    default void serveWhileBusy(List<Effect> effects, long caller, Predicate<Input> admitted) {
        throw new IllegalStateException("no script is slow without a clock");
    }
}
