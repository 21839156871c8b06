package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;

class AdviceTest {
    private static final NodeId MASTER = SampleDeployment.HOST01_6381;
    private static final NodeId REPLICA = SampleDeployment.HOST01_6382;
    private final ClusterTopology topology = new SampleDeployment(SampleDeployment.START)
            .timeline()
            .snapshotAt(SampleDeployment.START)
            .topology();

    private String advice(NodeId failed, String version, Finding... others) {
        Finding finding = new MembershipFinding.NodeFailed(failed, List.of());
        Health health =
                Health.of(Stream.concat(Stream.of(finding), Stream.of(others)).toList(), Health.Circumstances.DEFAULT);
        return Advice.of(
                        new FindingWords(Locale.ENGLISH, NodeId::shortForm, 3),
                        health,
                        topology,
                        Map.of(SampleDeployment.HOST03_6381, version))
                .on(List.of(finding));
    }

    @Test
    void onlyValkeyHasMarksToDelete() {
        assertThat(advice(REPLICA, "redis 8.0.6")).doesNotContain("Valkey", "nodes.conf", "AOF", "provider");
        assertThat(advice(REPLICA, "valkey 9.1.2"))
                .contains("log. If slots were moving to a failed node, delete each [slot-<-id]", "lost. Then");
        assertThat(advice(REPLICA, "")).contains("a failed node that runs Valkey");
    }

    @Test
    void onlyAMasterNeedsASuccessor() {
        assertThat(advice(MASTER, "valkey 9.1.2")).contains("AOF").doesNotContain("nodes.conf");
    }

    @Test
    void aProviderRestartsItsOwnNodes() {
        assertThat(advice(MASTER, "redis 8.0.6", new ReplicationFinding.ProviderFailsOver(0)))
                .contains("provider")
                .doesNotContain("its log");
    }
}
