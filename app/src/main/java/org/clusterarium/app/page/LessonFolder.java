package org.clusterarium.app.page;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.clusterarium.views.lesson.LessonImages;

/**
 * The images beside a lesson, and in folders below. Lessons are untrusted, so neither {@code ..} nor a symbolic link leads out.
 *
 * @param lesson its file
 */
public record LessonFolder(Path lesson) implements LessonImages {
    @Override
    public byte[] read(String name) throws IOException {
        try {
            Path folder = lesson.toAbsolutePath().resolveSibling("").toRealPath();
            Path file = inside(
                    folder, inside(folder, folder.resolve(name).normalize()).toRealPath());
            if (!Files.isRegularFile(file)) {
                throw new NoSuchFileException(name);
            }
            try (InputStream in = Files.newInputStream(file)) {
                return in.readNBytes(MAX_BYTES + 1);
            }
        } catch (NoSuchFileException | InvalidPathException missing) {
            throw new IOException("there is no such file in the folder of the lesson", missing);
        }
    }

    private static Path inside(Path folder, Path file) throws IOException {
        if (!file.startsWith(folder)) {
            throw new IOException("it is outside the folder of the lesson");
        }
        return file;
    }
}
