package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class BestPracticeCheckTest {
    private static final ClusterTopology EVEN = Clusters.fresh(3, 0, 1);

    @Test
    void serversWithoutDiskOrLimitAreNamed() {
        Map<String, String> careless = Map.of("save", "", "appendonly", "no", "maxmemory", "0");
        Map<String, String> careful = Map.of("save", "", "appendonly", "yes", "maxmemory", "1000000");
        assertThat(check(EVEN, Map.of(id(0), careless, id(1), careful)))
                .containsExactly(
                        new ConfigurationFinding.NothingSaved(List.of(id(0))),
                        new ConfigurationFinding.NoMemoryLimit(List.of(id(0))));
        assertThat(check(EVEN, Map.of(id(1), careful, id(2), Map.of()))).isEmpty();
    }

    @Test
    void aMasterWithFarMoreSlotsThanOthersIsNamed() {
        ClusterTopology uneven = new ClusterTopology(
                EVEN.shape(),
                List.of(
                        Clusters.node(0, 0, Optional.empty(), SlotSet.of(new SlotRange(0, 9_999))),
                        Clusters.node(1, 1, Optional.empty(), SlotSet.of(new SlotRange(10_000, 16_383)))));
        assertThat(check(uneven, Map.of())).containsExactly(new PlacementFinding.SlotsUneven(id(0), 10_000, 8_192));
    }

    private static List<Finding> check(ClusterTopology topology, Map<NodeId, Map<String, String>> configuration) {
        return BestPracticeCheck.check(new ClusterObservation(
                List.of(new NodeView(id(0), topology)), Map.of(), Map.of(), Map.of(), configuration));
    }
}
