package org.clusterarium.app.console;

import java.nio.file.Path;
import java.util.Optional;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeySearch;

/** What a person wants to know of single keys, or do with one. */
public sealed interface KeyRequest {
    /**
     * Describes a key.
     *
     * @param element only this one, if it is named
     * @param isShown whether values may be seen
     */
    record Show(KeyId key, Optional<String> element, boolean isShown) implements KeyRequest {}

    /** Finds keys by their names. */
    record Find(KeySearch search, Investigation.Layout layout) implements KeyRequest {}

    /**
     * Changes a key.
     *
     * @param copy where to save what is deleted or replaced; without it there is no way back
     * @param yes whether it is done without a question
     * @param confirmation typed name of the connection, empty for none
     */
    record Edit(KeyId key, Change change, Optional<Path> copy, boolean yes, String confirmation)
            implements KeyRequest {}

    /** What is done with a key. */
    sealed interface Change {
        /** @param seconds from now on; {@link org.clusterarium.model.key.KeyChange#NEVER} for never */
        record Expire(long seconds) implements Change {}

        record Rename(String name) implements Change {}

        /** @param element only this one, if it is named */
        record Delete(Optional<String> element) implements Change {}

        /** @param file with the new value */
        record Set(Optional<String> element, Path file) implements Change {}

        /** @param file that was written before the key was deleted */
        record Restore(Path file) implements Change {}
    }
}
