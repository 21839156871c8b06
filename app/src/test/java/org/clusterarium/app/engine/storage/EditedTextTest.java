package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditedTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkIsNoPartOfTheText(Charset charset, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secrets"), "\uFEFFpassword=密码", charset);

        assertThat(EditedText.read(file)).isEqualTo("password=密码");
    }
}
