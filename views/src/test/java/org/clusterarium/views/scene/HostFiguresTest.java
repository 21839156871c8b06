package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.topology.TopologyViewModel;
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

    @Test
    void aLabHostWithoutNodesOffersToAddOne() {
        TopologyViewModel picture = Scenes.at(new SampleDeployment(SampleDeployment.END), SampleDeployment.START);
        DeploymentSnapshot now = picture.moment().snapshot().get();
        List<HostStatus> hosts = new ArrayList<>(now.hosts());
        hosts.add(new HostStatus(new Host("host04", "127.0.0.14"), ProcessState.UNKNOWN, 0, List.of()));
        Moment moment = new Moment(
                new DeploymentSnapshot(now.timeMicros(), now.topology(), hosts, now.nodes(), now.health(), now.probe()),
                now.timeMicros(),
                List.of(),
                LastingFaults.NONE,
                picture.moment().shards(),
                Set.of(),
                Map.of(),
                true,
                List.of(),
                OptionalLong.empty(),
                List.of(),
                Optional.empty());

        assertThat(new LiveScene(moment, Focus.NONE, Scenes.small(Locale.ENGLISH)).switches())
                .filteredOn(button -> button.host().equals("host04"))
                .extracting(Switch::kind)
                .containsExactly(Switch.Kind.MENU, Switch.Kind.ADD_NODE);
    }
}
