package org.clusterarium.app.cli.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class FixHintsTest {
    @Test
    void onlyAMasterWithAReplicaCanBeReplaced() {
        NodeId master = new NodeId("a".repeat(40));
        Finding failed = new SlotFinding.SlotsOfFailedOwner(master, SlotSet.ALL);
        assertThat(FixHints.of(failed, List.of())).get().asString().contains("--takeover");
        assertThat(FixHints.of(failed, List.of(new PlacementFinding.MasterWithoutReplica(master))))
                .get()
                .asString()
                .contains("--with-unreachable-masters")
                .doesNotContain("--takeover");
    }
}
