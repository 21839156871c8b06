package org.clusterarium.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NativeLibrariesTest {
    /** VS_FIXEDFILEINFO of msvcp140.dll 14.40.33810.0 and 14.42.100.0, after other bytes. */
    private static final byte[] OLDER = HexFormat.of().parseHex("4d5a" + "bd04effe00000100" + "28000e00" + "00001284");

    private static final byte[] NEWER = HexFormat.of().parseHex("4d5a" + "bd04effe00000100" + "2a000e00" + "00006400");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNewerOfTwoLibrariesWithOneNameStays(boolean isJavaFxNewer, @TempDir Path javafx, @TempDir Path runtime)
            throws IOException {
        Files.write(javafx.resolve("msvcp140.dll"), isJavaFxNewer ? NEWER : OLDER);
        Files.write(runtime.resolve("msvcp140.dll"), isJavaFxNewer ? OLDER : NEWER);
        Files.writeString(javafx.resolve("glass.dll"), "only in JavaFX");

        NativeLibraries.add(javafx, runtime);

        assertThat(runtime.resolve("msvcp140.dll")).hasBinaryContent(NEWER);
        assertThat(runtime.resolve("glass.dll")).hasContent("only in JavaFX");
    }
}
