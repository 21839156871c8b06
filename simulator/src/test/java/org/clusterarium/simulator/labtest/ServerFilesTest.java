package org.clusterarium.simulator.labtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.clusterarium.simulator.lab.LabAddresses;
import org.clusterarium.simulator.lab.LabOptions;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class ServerFilesTest {
    @TempDir
    private Path folder;

    /** The last words are those of Redis 8.12, Redis 8.8 and Valkey 9.2. */
    @ParameterizedTest
    @CsvSource({
        "argument must be 'yes' or 'no',true",
        "Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting,false",
        "Bad directive or wrong number of arguments,false"
    })
    void onlyAServerThatKnowsTheProtectionOfTheBusGetsTheOption(String lastWords, boolean getsIt) throws Exception {
        Path program = Files.writeString(folder.resolve("server"), "#!/bin/sh\necho \"" + lastWords + "\"\nexit 1\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        LabAddresses addresses = LabAddresses.simulated(LabOptions.DEFAULT);
        var node = addresses.nodes().getFirst();

        new ServerFiles(LabOptions.DEFAULT, addresses, Optional.of(program), folder).server(node, node.address());

        Path file = folder.resolve(node.host() + "-" + node.address().port()).resolve("server.conf");
        assertThat(Files.readAllLines(file).contains("cluster-bus-port-protected-mode no"))
                .isEqualTo(getsIt);
    }
}
