package org.clusterarium.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.Sample;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class TopologyChangesTest {
    @Test
    void aFormerMasterThatIsListedByItsIpAddressHasNotJoined() {
        ClusterNode named = Sample.master(Sample.M1, SlotSet.EMPTY).at(NodeAddress.of("db1", 7777));
        ClusterNode same = Sample.replica(Sample.R2, Sample.R1).at(NodeAddress.of("10.0.0.1", 7777));
        ClusterTopology before =
                new ClusterTopology(Shape.REPLICATION, List.of(named, Sample.replica(Sample.R1, Sample.M1)));
        ClusterTopology now = before.with(List.of(same, Sample.master(Sample.R1, SlotSet.EMPTY)));

        assertThat(TopologyChanges.between(before, 0, now, 1))
                .singleElement()
                .isInstanceOf(Change.MasterReplaced.class);
        assertThat(TopologyChanges.between(now, 1, before, 2))
                .as("nor by its name again")
                .noneMatch(Change.NodeAdded.class::isInstance);
    }
}
