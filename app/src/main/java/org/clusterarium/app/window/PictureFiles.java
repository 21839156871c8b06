package org.clusterarium.app.window;

import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.image.Image;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.WindowViewModel;

/** Saves what the window shows as a picture. */
final class PictureFiles extends WindowFiles {
    private final Supplier<Image> painter;

    /** @param painter draws the window; called on a thread that may wait */
    PictureFiles(WindowViewModel window, FileDialogs dialogs, Supplier<Image> painter) {
        super(window, dialogs);
        this.painter = painter;
    }

    @Override
    void install() {
        window.files(FileAction.SAVE_PICTURE)
                .set(Optional.of(
                        () -> save(FileKind.PICTURE, "clusterarium", file -> FramePng.write(painter.get(), file))));
    }
}
