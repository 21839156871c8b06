package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    private static final byte[] TEXT = {'n', 'e', 'w'};

    @TempDir
    private Path folder;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need special rights")
    void theTargetOfALinkIsReplacedAndNotTheLink() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        AtomicFile.write(link, TEXT);
        assertThat(link).isSymbolicLink();
        assertThat(file).hasBinaryContent(TEXT);
    }

    /** A device that root replaces by a file is gone for everybody. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aPipeStaysAPipe() throws Exception {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process reader = new ProcessBuilder("cat", pipe.toString()).start();
        AtomicFile.write(pipe, TEXT);
        assertThat(reader.getInputStream().readAllBytes()).isEqualTo(TEXT);
        assertThat(Files.isRegularFile(pipe)).isFalse();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void onlyAFileForOthersCanBeReadByThem() throws IOException {
        Path usual = Files.createFile(folder.resolve("usual"));
        AtomicFile.publish(folder.resolve("page"), TEXT);
        AtomicFile.write(folder.resolve("settings"), TEXT);
        assertThat(Files.getPosixFilePermissions(folder.resolve("page")))
                .isEqualTo(Files.getPosixFilePermissions(usual));
        assertThat(Files.getPosixFilePermissions(folder.resolve("settings")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aFolderIsNoFile() {
        assertThatThrownBy(() -> AtomicFile.write(folder, TEXT)).isInstanceOf(IOException.class);
        assertThat(folder).isDirectory();
    }
}
