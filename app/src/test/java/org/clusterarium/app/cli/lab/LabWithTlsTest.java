package org.clusterarium.app.cli.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabTls;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LabWithTlsTest {
    private final LabTls tls;
    private final Commands commands;

    LabWithTlsTest(@TempDir Path folder) throws Exception {
        tls = new LabTls(folder.resolve("tls"));
        commands = new Commands(folder);
        LabCertificates.provide(tls);
    }

    /** The check also compares each address with the names in the certificate. */
    private void awaitHealthy(String kind, NodeAddress seed) {
        Await.until(
                commands::said,
                () -> commands.execute(
                                kind,
                                "check",
                                seed.hostAndPort(),
                                "--tls",
                                "--cacert",
                                tls.authority().toString())
                        == 0);
        assertThat(commands.execute(kind, "check", seed.hostAndPort())).isNotZero();
    }

    @Test
    void aClusterAcceptsOnlyTls() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(LabOptions.DEFAULT.onFreePorts(), tls)) {
            awaitHealthy("cluster", lab.seeds().get(0));
        }
    }

    @Test
    void sentinelsAcceptOnlyTls() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(LabOptions.SENTINELS.onFreePorts(), tls)) {
            awaitHealthy("sentinel", lab.sentinels().get(0).address());
        }
    }

    @Test
    void theNextLabKeepsTheCertificates() throws Exception {
        String trusted = Files.readString(tls.authority());
        LabCertificates.provide(tls);
        assertThat(tls.authority()).hasContent(trusted);
    }
}
