package org.clusterarium.app.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonReader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lesson from a stranger shows the images in its folder, and reaches nothing else. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need special rights")
class LessonFolderTest {
    @TempDir
    private Path home;

    @BeforeEach
    void writeFiles() throws IOException {
        Path folder = Files.createDirectories(home.resolve("course/pictures")).getParent();
        BufferedImage image = new BufferedImage(4, 4, BufferedImage.TYPE_INT_RGB);
        ImageIO.write(image, "png", home.resolve("private.png").toFile());
        for (String format : new String[] {"png", "jpeg", "gif"}) {
            ImageIO.write(
                    image, format, folder.resolve("pictures/map." + format).toFile());
        }
        Files.createSymbolicLink(folder.resolve("link.png"), home.resolve("private.png"));
        Files.createSymbolicLink(folder.resolve("up"), home);
        Files.writeString(folder.resolve("secret.png"), "requirepass secret");
        ByteBuffer bomb = ByteBuffer.wrap(Files.readAllBytes(home.resolve("private.png")));
        Files.write(
                folder.resolve("bomb.png"),
                bomb.putInt(16, 30_000).putInt(20, 30_000).array());
        Files.write(folder.resolve("large.png"), new byte[11 << 20]);
    }

    private Lesson read(String image) {
        return LessonReader.read(
                "# Title\n## Page\n\n- first\n- ![A map](" + image + ")\n",
                new LessonFolder(home.resolve("course/lesson.md")));
    }

    @ParameterizedTest
    @CsvSource({"png", "jpeg", "gif"})
    void anImageBecomesPartOfTheLesson(String format) {
        Lesson.Prose prose = (Lesson.Prose)
                read("pictures/map." + format).pages().getFirst().blocks().getFirst();

        assertThat(prose.html()).contains("<img src=\"data:image/" + format + ";base64,", "alt=\"A map\"");
    }

    @ParameterizedTest
    @CsvSource({
        "../private.png, outside the folder",
        "../missing.png, outside the folder",
        "link.png, outside the folder",
        "up/private.png, outside the folder",
        "/etc/passwd, files in the folder",
        "//example.org/map.png, files in the folder",
        "https://example.org/map.png, files in the folder",
        "file:///etc/passwd, files in the folder",
        "missing.png, no such file",
        "pictures, no such file",
        "secret.png, no PNG",
        "bomb.png, million pixels",
        "large.png, 10 MB"
    })
    void anythingElseIsRefusedWithItsLine(String image, String reason) {
        assertThatThrownBy(() -> read(image))
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        ExperimentProblem.class,
                        problem -> assertThat(problem.line()).isEqualTo(5));
    }
}
