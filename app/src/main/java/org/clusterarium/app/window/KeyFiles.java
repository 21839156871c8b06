package org.clusterarium.app.window;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.model.keyspace.KeyOrigin;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;

/** Opens RDB files, chosen or dropped onto the window, for the key space analysis. */
final class KeyFiles extends WindowFiles {

    KeyFiles(WindowViewModel window, FileDialogs dialogs) {
        super(window, dialogs);
    }

    @Override
    void install() {
        window.files(FileAction.OPEN_KEYS).set(Optional.of(() -> read(dialogs.toOpenSeveral(FileKind.DATA))));
        takeDropped(FileKind.DATA, this::read);
    }

    private void read(List<Path> files) {
        boolean hasPage = window.moment()
                .deployment()
                .get()
                .filter(shown -> shown.operations().isPresent() && shown.clock().isEmpty())
                .isPresent();
        if (!files.isEmpty() && !hasPage) {
            tell(Notice.Severity.INFO, text(FileKind.DATA, "noPage"));
        } else if (!files.isEmpty()) {
            window.keySpace()
                    .read(new KeyOrigin.Files(files.stream().map(Path::toString).toList()));
        }
    }
}
