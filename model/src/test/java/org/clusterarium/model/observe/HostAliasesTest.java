package org.clusterarium.model.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.Sample;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class HostAliasesTest {
    private static final NodeAddress BY_IP = NodeAddress.of("10.0.0.1", 6380);
    private static final NodeAddress BY_NAME = NodeAddress.of("db1", 6379);
    private static final Map<String, List<String>> DNS = Map.of(
            "db1", List.of("10.9.9.9", "10.0.0.1"), "a.proxy", List.of("10.0.0.7"), "b.proxy", List.of("10.0.0.7"));

    @Test
    void aNameAndItsAddressAreOneHost() {
        ClusterTopology pair = new ClusterTopology(
                Shape.REPLICATION,
                List.of(
                        Sample.master(Sample.M1, SlotSet.EMPTY).at(BY_NAME),
                        Sample.replica(Sample.R1, Sample.M1).at(BY_IP)));
        DeploymentSnapshot polled = Sample.snapshot(0, pair)
                .withHosts(SnapshotAssembler.HostStatuses.of(pair, Surroundings.REMOTE, List.of(), 0));
        Map<NodeId, NodeAddress> members = HostAliases.members(pair, polled.sentinels());
        HostAliases aliases = HostAliases.of(members.values(), names -> DNS);

        DeploymentSnapshot merged = HostGrouping.apply(polled, aliases.addTo(FailureDomains.NONE));

        assertThat(merged.hosts()).hasSize(1);
        assertThat(merged.hostNames()).isEqualTo(Map.of(Sample.M1, "10.0.0.1", Sample.R1, "10.0.0.1"));
        assertThat(merged.hostAt(NodeAddress.of("db1", 26379))).isEqualTo(merged.hostAt(BY_IP));
        assertThat(pair.nodes())
                .map(aliases.addTo(FailureDomains.NONE)::machineOf)
                .containsOnly("10.0.0.1");
    }

    @Test
    void namesBehindOneProxyStayApart() {
        List<NodeAddress> members =
                List.of(NodeAddress.of("a.proxy", 1), NodeAddress.of("b.proxy", 1), NodeAddress.of("10.0.0.2", 1));

        assertThat(HostAliases.of(members, names -> DNS).ipByName()).isEmpty();
    }
}
