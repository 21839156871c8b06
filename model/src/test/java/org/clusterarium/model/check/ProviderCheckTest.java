package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderCheckTest {
    private static final NodeId MASTER = new NodeId("a".repeat(40));
    private static final String ALONE =
            "a".repeat(40) + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383\n";
    private static final String REPLICA = "slave0:ip=10.0.0.2,port=6379,state=online,offset=7,lag=0\r\n";

    private static List<Finding> adapted(String info, Finding... others) {
        List<Finding> findings = new ArrayList<>(List.of(others));
        ClusterObservation servers = new ClusterObservation(
                List.of(new ClusterObservation.NodeView(MASTER, ClusterNodesParser.parse(ALONE))),
                Map.of(),
                Map.of(MASTER, ServerState.of(NodeInfo.parse(info), false)),
                Map.of(),
                Map.of());
        ProviderCheck.adapt(findings, servers, SentinelReports.EMPTY);
        return findings;
    }

    @ParameterizedTest
    @ValueSource(strings = {"Dragonfly", "Kvrocks", "Garnet"})
    void noFailoverIsPromisedWhereNodesElectNoMaster(String product) {
        assertThat(adapted(product.toLowerCase(Locale.ROOT) + "_version:1.0\r\nredis_version:7.2.0\r\n" + REPLICA))
                .containsExactly(
                        new ReplicationFinding.NoElection(product), new ReplicationFinding.OtherProduct(product));
    }

    @Test
    void aServiceThatNamesItselfGetsNoAdviceAboutHosts() {
        Finding few = new PlacementFinding.FewMasters(1);

        assertThat(adapted("os:Amazon ElastiCache\r\n" + REPLICA, few))
                .containsExactly(new ReplicationFinding.ProviderFailsOver(0));
        assertThat(adapted("os:Linux\r\n" + REPLICA, few)).containsExactly(few);
    }

    @Test
    void withoutAReplicaNoProviderCanFailOver() {
        Finding lone = new PlacementFinding.MasterWithoutReplica(MASTER);

        assertThat(adapted("os:Amazon ElastiCache\r\n", lone)).containsExactly(lone);
    }

    @Test
    void aReplicaWithAHiddenAddressCountsButAMigrationDoesNot() {
        String replicas =
                "slave0:ip=0.0.0.0,port=0,state=online,offset=0,lag=0\r\nslave1:ip=10.0.0.9,port=0,state=online,offset=0,lag=0\r\n";

        assertThat(NodeInfo.parse(replicas).platform().onlineReplicas()).isEqualTo(1);
        assertThat(NodeInfo.parse(REPLICA.replace("lag=0", "lag=12")).platform().onlineReplicas())
                .as("one that hangs")
                .isZero();
    }
}
