package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.parse.ClusterNodesParser;
import org.junit.jupiter.api.Test;

class DeploymentIdentityTest {
    @Test
    void aSlotThatAViewStillAscribesToAReplacedMasterIsNoChange() {
        assertThat(hash("1 connected 0")).isEqualTo(hash("1 connected"));
    }

    @Test
    void aFailedMasterWithTheHigherEpochKeepsItsSlot() {
        assertThat(hash("9 connected 0")).isNotEqualTo(hash("9 connected"));
    }

    private static long hash(String ofFailed) {
        return DeploymentIdentity.slotMapHash(ClusterNodesParser.parse(
                "a".repeat(40) + " 10.0.0.1:7000@17000 myself,master - 0 0 5 connected 0-16383\n" + "b".repeat(40)
                        + " 10.0.0.2:7000@17000 master,fail - 0 0 " + ofFailed + "\n"));
    }
}
