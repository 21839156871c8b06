package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import org.clusterarium.app.engine.connect.AuditLog;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class OwnerOnlyTest {
    private static final ConnectionSettings SHOP =
            ConnectionSettings.to("10.0.0.1:6379", List.of(new NodeAddress("10.0.0.1", 6379, 0)));

    @TempDir
    Path folder;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no POSIX permissions")
    void newFoldersAreClosedAndSharedOnesStayAsTheyAre() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path inner = folder.resolve("state/audit");
        try (FileChannel file = OwnerOnly.appendLines(inner.resolve("log"))) {
            assertThat(file.isOpen()).isTrue();
        }
        assertThat(permissions(folder)).isEqualTo("rwxr-xr-x");
        assertThat(permissions(folder.resolve("state"))).isEqualTo("rwx------");
        assertThat(permissions(inner)).isEqualTo("rwx------");
        assertThat(permissions(inner.resolve("log"))).isEqualTo("rw-------");
    }

    @Test
    void aLineThatAFullDiskCutOffSpoilsNoOther() throws IOException {
        AuditLog log = new AuditLog(folder, SHOP, "ann", Clock.systemUTC());
        Files.writeString(log.file(), "{\"event\":\"first\"}\n{\"event\":\"cut o");
        log.beforeOperating();
        log.beforeOperating();
        log.closed();
        List<String> lines = Files.readAllLines(log.file());
        assertThat(lines).hasSize(4);
        assertThat(lines.subList(2, 4)).allMatch(line -> line.startsWith("{") && line.endsWith("}"));
    }

    @Test
    void theAuditLogNamesTheSavedConnectionThatWasRecognised() throws IOException {
        AuditLog log = new AuditLog(folder, SHOP.withUser("bob"), "ann", Clock.systemUTC());
        log.knownAs(ConnectionSettings.to("shop", SHOP.seeds()).withLabel(ConnectionLabel.PROD));
        log.beforeOperating();
        log.closed();
        assertThat(Files.readString(log.file()))
                .contains("\"connection\":\"shop\"", "\"label\":\"PROD\"", "\"user\":\"bob\"");
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
