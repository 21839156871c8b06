package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.Narrator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** While playback rests at a new role of a cluster node, the picture shows that role. */
class ExplainedClusterTest {
    private static final long SECOND = 1_000_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 11})
    void aMasterThatIsBackAsAReplicaIsDrawnAsOne(long seed) {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7000, 2_000), seed));
        lab.inject(new Fault.KillHost("host02"));
        lab.runFor(8 * SECOND);
        lab.inject(new Fault.BootHost("host02"));
        lab.runFor(8 * SECOND);

        List<DeploymentSnapshot> shown = new Narrator(Locale.ENGLISH)
                .explained(lab.timeline(), 0).stream()
                        .filter(line -> line.sentence().kind() == StoryKind.RETURNED_AS_REPLICA)
                        .map(line -> lab.timeline().snapshotAt(line.timeMicros()))
                        .toList();

        assertThat(shown).hasSize(1);
        assertThat(shown.getFirst().topology().nodes())
                .filteredOn(ClusterNode::isReplica)
                .hasSize(3)
                .allMatch(ClusterNode::isUsable);
    }
}
