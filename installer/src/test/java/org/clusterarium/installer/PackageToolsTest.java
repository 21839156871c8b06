package org.clusterarium.installer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.installer.InstallerMain.PackageTools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageToolsTest {
    @TempDir
    Path path;

    @ParameterizedTest
    @CsvSource({"LINUX, dpkg-deb", "WINDOWS, wix.exe", "MACOS, hdiutil"})
    void withoutAPackagingToolTheBuildFailsAndNamesIt(TargetSystem system, String tool) {
        assertThatIOException()
                .isThrownBy(() -> PackageTools.usable(system, path.toString(), System.out))
                .withMessageContaining(tool);
    }

    @Test
    void oneOfTheTwoToolsIsEnoughOnLinux() throws IOException {
        assertThat(Files.createFile(path.resolve("rpmbuild")).toFile().setExecutable(true))
                .isTrue();

        assertThat(PackageTools.usable(TargetSystem.LINUX, path.toString(), System.out))
                .containsExactly("rpm");
    }
}
