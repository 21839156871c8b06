package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.health.Latencies.Slowness;
import org.clusterarium.model.investigate.SlowCommand;
import org.clusterarium.model.investigate.SlowLog;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;

class BlockedNodesTest {
    private static final long NOW_SECONDS = 1_000;

    private final ClusterTopology topology = new SampleDeployment(SampleDeployment.START)
            .timeline()
            .snapshotAt(SampleDeployment.START)
            .topology();
    private final ClusterNode node = topology.masters().getFirst();

    @Test
    void aScriptThatBlocksANodeAgainAndAgainIsFoundWithItsLongestTime() {
        assertThat(found(ran("eval", 2, 200), ran("eval", 5, 650), ran("eval", 9, 300)))
                .containsExactly(Map.entry(node.id(), new Slowness(998_000_000L, 650_000)));
    }

    @Test
    void oldCommandsShortOnesAndThoseOfThisProgramDoNotCount() {
        for (SlowCommand third : List.of(ran("eval", 61, 650), ran("eval", 9, 99), ran("migrate", 9, 650))) {
            assertThat(found(ran("eval", 2, 200), ran("eval", 5, 650), third)).isEmpty();
        }
    }

    private Map<NodeId, Slowness> found(SlowCommand... commands) {
        return BlockedNodes.found(new SlowLog(List.of(commands)), topology, NOW_SECONDS * 1_000_000);
    }

    private SlowCommand ran(String command, long secondsAgo, long millis) {
        return new SlowCommand(node.address(), NOW_SECONDS - secondsAgo, millis * 1_000, List.of(command), "", "");
    }

    @Test
    void aNodeThatIsAskedAtAnotherAddressIsFound() {
        NodeAddress named = new NodeAddress("localhost", 7000, 0);
        AddressMap routes = new AddressMap(List.of(new AddressMap.Entry(Optional.empty(), node.address(), named)));
        SlowLog log = new SlowLog(
                Collections.nCopies(3, new SlowCommand(named, NOW_SECONDS, 200_000, List.of("eval"), "", "")));

        assertThat(BlockedNodes.found(log, routes.reachable(topology), NOW_SECONDS * 1_000_000))
                .containsOnlyKeys(node.id());
    }
}
