package org.clusterarium.screenshots;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javafx.application.Platform;
import org.clusterarium.app.window.FramePng;

/** Draws the catalogue: {@code mvn -Pscreenshots verify}. */
public final class ScreenshotsMain {
    private ScreenshotsMain() {}

    /**
     * Draws the pictures.
     *
     * @param arguments the output folder, then name prefixes of the pictures to draw; without a prefix all are drawn
     */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        List<String> wanted = List.of(arguments).stream()
                .skip(1)
                .filter(name -> !name.isBlank())
                .toList();
        Painter.startToolkit();
        try {
            draw(folder, wanted);
        } finally {
            // the toolkit's own thread would keep the process after a failure
            Platform.exit();
        }
    }

    private static void draw(Path folder, List<String> wanted) throws IOException {
        for (Picture picture : Catalogue.pictures()) {
            if (wanted.isEmpty() || wanted.stream().anyMatch(picture.name()::startsWith)) {
                FramePng.write(Painter.paint(picture), folder.resolve(picture.fileName()));
                System.out.println(picture.fileName());
            }
        }
        if (wanted.isEmpty() || wanted.stream().anyMatch(Film.FILE_NAME::startsWith)) {
            Film.shoot(folder);
            System.out.println(Film.FILE_NAME);
        }
    }
}
