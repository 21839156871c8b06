package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class ShardLoadsTest {
    private static final long MB = 1 << 20;

    private static NodeId id(int number) {
        return new NodeId("%040x".formatted(number + 1));
    }

    /** Three masters, each with its used memory in MB, and its commands per second. Each may use 1,000 MB. */
    private static List<Finding> check(long... figures) {
        List<ClusterObservation.NodeView> views = new ArrayList<>();
        Map<NodeId, ServerState> facts = new TreeMap<>();
        Map<NodeId, Map<String, String>> settings = new TreeMap<>();
        ClusterTopology topology =
                ClusterNodesParser.parse(id(0) + " 10.0.0.1:6379@16379 master - 0 0 1 connected 0-5460\n"
                        + id(1) + " 10.0.0.2:6379@16379 master - 0 0 2 connected 5461-10922\n"
                        + id(2) + " 10.0.0.3:6379@16379 master - 0 0 3 connected 10923-16383\n");
        for (int i = 0; i < 3; i++) {
            views.add(new ClusterObservation.NodeView(id(i), topology));
            String info = "role:master\r\nused_memory:%d\r\nmaxmemory:%d\r\ninstantaneous_ops_per_sec:%d\r\n"
                    .formatted(figures[2 * i] * MB, 1_000 * MB, figures[2 * i + 1]);
            facts.put(id(i), ServerState.of(NodeInfo.parse(info), false));
            settings.put(id(i), Map.of("maxmemory-policy", "noeviction"));
        }
        return HealthCheck.check(new ClusterObservation(views, Map.of(), facts, Map.of(), settings)).stream()
                .filter(finding -> !(finding instanceof PlacementFinding.MasterWithoutReplica))
                .toList();
    }

    @Test
    void aFullALargeAndABusyShardAreFindings() {
        assertThat(check(880, 100, 50, 38_000, 60, 200))
                .containsExactlyInAnyOrder(
                        new ServiceFinding.MemoryAlmostFull(id(0), 880 * MB, 1_000 * MB),
                        new PlacementFinding.ShardLarger(id(0), 880 * MB, 60 * MB),
                        new PlacementFinding.ShardBusier(id(1), 38_000, 200));
    }

    @Test
    void smallDifferencesAreNone() {
        assertThat(check(9, 900, 1, 0, 1, 0)).isEmpty();
        assertThat(check(700, 50_000, 400, 20_000, 300, 30_000)).isEmpty();
    }
}
