package org.clusterarium.simulator.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.junit.jupiter.api.Test;

class LabAddressesTest {
    private static final LabOptions FIVE_HOSTS = new LabOptions(5, 5, 2, 7000, 5000);

    @Test
    void withoutAddressesOfTheirOwnHostsShareOneAndNoPortTwice() {
        LabAddresses shared = LabAddresses.at(FIVE_HOSTS, 7000, false);
        Set<Integer> ports = new HashSet<>();
        for (Candidate node : shared.nodes()) {
            assertThat(node.address().host()).isEqualTo("127.0.0.1");
            assertThat(ports.add(node.address().port())).isTrue();
            assertThat(ports.add(node.address().busPort())).isTrue();
        }
        assertThat(shared.nodes()).hasSize(FIVE_HOSTS.nodes());
        assertThat(shared.hosts()).hasSize(5);
        assertThat(shared.nodes().stream().map(Candidate::host).distinct()).hasSize(5);
    }

    @Test
    void freePortsStayBelowThoseOfOutgoingConnections() throws LabStartException {
        for (LabOptions options : List.of(LabOptions.DEFAULT, LabOptions.SENTINELS)) {
            for (int draw = 0; draw < 20; draw++) {
                LabAddresses chosen = LabAddresses.choose(options.onFreePorts());
                assertThat(Stream.concat(chosen.nodes().stream(), chosen.sentinels().stream())
                                .flatMapToInt(node -> LabPorts.of(node.address())))
                        .allMatch(port -> port < 32_768);
            }
        }
    }

    /** On macOS and Windows, binding such a port may succeed. */
    @Test
    void aListenerForAllAddressesIsFoundByConnecting() throws IOException {
        int port;
        try (ServerSocket other = new ServerSocket(0)) {
            port = other.getLocalPort();
            assertThat(LabPorts.accepts("127.0.0.1", port)).isTrue();
            assertThat(LabPorts.isFree("127.0.0.1", port)).isFalse();
        }
        assertThat(LabPorts.accepts("127.0.0.1", port)).isFalse();
    }

    @Test
    void aPortInUseIsReportedWithAdvice() throws IOException, LabStartException {
        InetAddress first = InetAddress.getByName(LabAddresses.choose(new LabOptions(1, 3, 0, 0, 5000))
                .hosts()
                .get(0)
                .address());
        try (ServerSocket other = new ServerSocket(0, 1, first)) {
            int taken = other.getLocalPort();
            int base = taken > 55_000 ? taken - 10_000 : taken;
            assertThatThrownBy(() -> LabAddresses.choose(new LabOptions(1, 3, 0, base, 5000)))
                    .isInstanceOf(LabStartException.class)
                    .hasMessageContaining(String.valueOf(taken))
                    .hasMessageContaining("--base-port");
        }
    }
}
