package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.model.text.InputLimit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkIsNoPartOfTheText(Charset charset, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secrets"), "\uFEFFpassword=密码", charset);

        assertThat(TextFiles.read(file, InputLimit.LESSON_SIZE)).isEqualTo("password=密码");
    }

    @Test
    void anotherEncodingIsNamedAsTheCause(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secrets"), "password=Käse", StandardCharsets.ISO_8859_1);

        assertThatIOException()
                .isThrownBy(() -> TextFiles.read(file, InputLimit.LESSON_SIZE))
                .withMessage(file + " is not text in UTF-8, or in UTF-16 with a byte order mark. Save it as UTF-8.");
    }
}
