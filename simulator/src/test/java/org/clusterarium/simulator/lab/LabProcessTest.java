package org.clusterarium.simulator.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.config.ConfigFile;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.driver.EmbeddedNode;
import org.clusterarium.embeddednode.driver.NodeNetwork;
import org.clusterarium.embeddednode.driver.NodeStartException;
import org.clusterarium.embeddednode.driver.NodeTap;
import org.clusterarium.embeddednode.node.ServerKind;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.RecordedTimeline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabProcessTest {
    @Test
    void aSentinelDiesAndComesBackFromItsFile(@TempDir Path folder) throws Exception {
        NodeAddress address = LabAddresses.choose(new LabOptions(1, 3, 0, 0, 2_000, "redis-7.0"))
                .nodes()
                .getFirst()
                .address();
        Path file = Files.writeString(
                folder.resolve("sentinel.conf"),
                "port " + address.port() + "\nbind " + address.host() + "\ndir " + folder + "\n");
        RecordedTimeline timeline = new RecordedTimeline();
        LabProcess process = new LabProcess(
                new LabHost(new Host("host01", address.host())),
                address,
                folder,
                (tap, own) -> sentinel(file, tap),
                new LabProcess.LabContext(timeline, new BusRecorder(timeline), new LabNetwork(List.of()), () -> 1));
        process.start();
        try {
            String id = ask(address, "SENTINEL", "MYID");
            assertThat(ask(address, "SENTINEL", "MONITOR", "shop", address.host(), "1", "1"))
                    .isEqualTo("OK");

            process.kill();
            assertThat(process.state()).isEqualTo(ProcessState.KILLED);
            process.start();

            assertThat(ask(address, "SENTINEL", "MYID")).isEqualTo(id).hasSize(40);
            assertThat(ask(address, "INFO", "sentinel")).contains("name=shop");
        } finally {
            process.kill();
        }
    }

    @Test
    void onlyThePortsOfALabsDeadNodesCountAsClosed() {
        LabHost host = new LabHost(new Host("host01", "127.0.0.1"));
        NodeNetwork network = new LabNetwork(List.of(host)).of(host);
        InetSocketAddress bus = new InetSocketAddress("127.0.0.1", 17000);
        assertThat(network.isClosed(bus)).as("another program may listen").isFalse();

        host.reserve(new NodeAddress("127.0.0.1", 7000, 17000));
        assertThat(network.isClosed(bus)).isTrue();

        host.opened(17000);
        assertThat(network.isClosed(bus)).isFalse();
    }

    private static EmbeddedNode.Start sentinel(Path file, NodeTap tap) throws NodeStartException {
        try {
            String text = Files.readString(file);
            ConfigStore config = ConfigStore.forSentinel();
            ConfigFile.read(text, config, path -> null);
            config.startedFrom(text);
            return new EmbeddedNode.Start(config, file, tap, EmbeddedNode.newSeed(), ServerKind.SENTINEL);
        } catch (IOException | ConfigException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static String ask(NodeAddress sentinel, String... command) throws IOException {
        try (OperatorConnection connection = new OperatorConnection(sentinel)) {
            return connection.call(command).exact();
        }
    }
}
