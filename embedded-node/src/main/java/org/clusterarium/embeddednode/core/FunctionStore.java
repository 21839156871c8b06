package org.clusterarium.embeddednode.core;

import java.util.List;

/** The function libraries, as they are saved to files and sent to replicas. */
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
