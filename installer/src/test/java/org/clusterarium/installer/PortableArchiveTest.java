package org.clusterarium.installer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.clusterarium.installer.InstallerMain.PortableArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortableArchiveTest {
    @TempDir
    Path folder;

    @Test
    void aProgramCanStillBeRunWhenItIsUnpacked() throws IOException {
        assumeTrue(
                FileSystems.getDefault().supportedFileAttributeViews().contains("posix"),
                "files have no permissions here");
        Path program = Files.createDirectories(folder.resolve("image/bin")).resolve("start");
        Files.writeString(program, "#!/bin/sh");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path archive = folder.resolve("image.zip");

        PortableArchive.write(folder.resolve("image"), archive);

        try (FileSystem zip = FileSystems.newFileSystem(archive, Map.of("enablePosixFileAttributes", true))) {
            Path packed = zip.getPath("image", "bin", "start");
            assertThat(Files.readString(packed)).isEqualTo("#!/bin/sh");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(packed)))
                    .isEqualTo("rwxr-xr-x");
        }
    }
}
