package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.Fault;
import org.junit.jupiter.api.Test;

class HostFiguresTest {
    private static final List<String> HOSTS = List.of("a", "b", "c");

    @Test
    void theButtonOfAGapLeavesTheOtherGapsAsTheyAre() {
        assertThat(HostFigures.toggleCut(HOSTS, 1, Set.of())).isEqualTo(new Fault.Partition(List.of("a")));
        assertThat(HostFigures.toggleCut(HOSTS, 2, Set.of("a"))).isEqualTo(new Fault.Partition(List.of("b")));
        assertThat(HostFigures.toggleCut(HOSTS, 1, Set.of("b"))).isEqualTo(new Fault.Partition(List.of("c")));
        assertThat(HostFigures.toggleCut(HOSTS, 2, Set.of("c"))).isEqualTo(new Fault.HealPartition());
    }
}
