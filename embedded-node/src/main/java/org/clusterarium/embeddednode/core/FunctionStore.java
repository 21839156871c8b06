package org.clusterarium.embeddednode.core;

import java.util.List;

/** The libraries of functions, as files and replicas get them. */
public interface FunctionStore {
    /** The code of each library, with its shebang. */
    List<byte[]> code();

    /**
     * Replaces all libraries by those of a file or of a master. Nothing is propagated.
     *
     * @throws ScriptException if one cannot be loaded; the old ones then stay
     */
    void replace(List<byte[]> code);
}
