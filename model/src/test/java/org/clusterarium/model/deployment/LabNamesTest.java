package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class LabNamesTest {
    private final LabNames names = new LabNames(List.of());

    @Test
    void afterZComesAa() {
        IntStream.range(0, 53).forEach(number -> names.addMaster(id(number)));

        assertThat(names.all().values())
                .startsWith("A", "B")
                .containsSequence("Z", "AA", "AB")
                .endsWith("AZ", "BA");
    }

    @Test
    void aReplicaOfAPromotedNodeGetsTheNextNumberOfItsShard() {
        names.addMaster(id(0));
        names.addReplica(id(1), id(0));
        names.addMaster(id(1));
        names.addReplica(id(0), id(1));
        names.addReplica(id(2), id(1));

        assertThat(names.all().values()).containsExactly("A", "A2", "A3");
        assertThat(names.beganAsMaster(id(0))).isTrue();
        assertThat(names.beganAsMaster(id(1))).isFalse();
    }

    @Test
    void theReplicaOfMasterSDoesNotTakeTheNameOfASentinel() {
        IntStream.range(100, 103).forEach(number -> names.addSentinel(id(number)));
        IntStream.range(0, 19).forEach(number -> names.addMaster(id(number)));
        names.addReplica(id(50), id(18));

        assertThat(names.all().values()).startsWith("S1", "S2", "S3").endsWith("S", "S4");
    }

    private static NodeId id(int number) {
        return new NodeId("%040d".formatted(number));
    }
}
