package org.clusterarium.app.window;

import java.nio.file.Files;
import java.util.Optional;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.views.shell.WindowViewModel;

/** Tables of the window as CSV files. */
final class TableFiles extends WindowFiles {
    TableFiles(WindowViewModel window, FileDialogs dialogs) {
        super(window, dialogs);
    }

    @Override
    void install() {
        window.saveTable()
                .set(Optional.of(
                        (name, csv) -> save(FileKind.TABLE, name, file -> Files.writeString(file, csv + "\n"))));
    }
}
