package org.clusterarium.app.window;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.launch.FileKind;

/** Asks the user for a file, on the window's thread. The result is empty if the user cancels. */
interface FileDialogs {
    /** @param suggestion name of the file, without a folder */
    Optional<Path> toSave(FileKind kind, String suggestion);

    Optional<Path> toOpen(FileKind kind);

    /** Asks the user to choose several files that belong together. */
    default List<Path> toOpenSeveral(FileKind kind) {
        return toOpen(kind).stream().toList();
    }
}
