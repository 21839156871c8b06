package org.clusterarium.simulator.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.watch.Variant;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Test;

/** Deployments with Sentinels are copied with all that decides a failover. */
class ReplicationTwinTest {
    private static final long SECOND = 1_000_000;
    private static final LabOptions THREE = new LabOptions(3, 1, 2, 6_379, 2_000, "redis-7.0", 3);
    private static final String NAME = "mymaster";

    private static VirtualLab form(Scenario scenario) {
        return VirtualLab.form(new VirtualLab.Options("lab", scenario));
    }

    private static MasterReport watched(VirtualLab lab) {
        return lab.latest().sentinels().leading(NAME).orElseThrow().master();
    }

    private static List<ClusterNode> servers(VirtualLab lab) {
        return lab.latest().topology().nodes();
    }

    @Test
    void aCopyAfterAFailoverHasItsRolesIdsSettingsAndItsDead() {
        VirtualLab original = form(Scenario.of(THREE, 3));
        String first = watched(original).instance().address().host();
        original.inject(new Fault.KillHost("host01"));
        original.runUntil(lab -> !watched(lab).instance().address().host().equals(first), 20 * SECOND);
        original.runFor(12 * SECOND);
        Map<NodeId, Map<String, String>> told = servers(original).stream()
                .collect(Collectors.toMap(ClusterNode::id, node -> Map.of("replica-priority", "7", "maxmemory", "1")));
        ReplicationTwin twin = ReplicationTwin.of(original.latest(), told);

        assertThat(twin.servers())
                .hasSize(3)
                .allSatisfy(server -> assertThat(server.settings())
                        .as("only what changes a simulation")
                        .isEqualTo(Map.of("replica-priority", "7")));
        assertThat(twin.sentinels())
                .extracting(ReplicationTwin.Sentinel::host, ReplicationTwin.Sentinel::isDown)
                .containsExactly(tuple("host01", true), tuple("host02", false), tuple("host03", false));
        assertThat(ScenarioText.read(ScenarioText.line(Scenario.of(new Scenario.ReplicationCopy(twin), 9))))
                .isEqualTo(Scenario.of(new Scenario.ReplicationCopy(twin), 9));

        VirtualLab copy = form(Scenario.of(new Scenario.ReplicationCopy(twin), 9));
        copy.runFor(2 * SECOND);
        assertThat(servers(copy))
                .extracting(ClusterNode::id, ClusterNode::address, ClusterNode::masterId)
                .containsExactlyInAnyOrderElementsOf(servers(original).stream()
                        .map(node -> tuple(node.id(), node.address(), node.masterId()))
                        .toList());
        assertThat(copy.latest().sentinels().answering())
                .isEqualTo(original.latest().sentinels().answering())
                .hasSize(2);
        assertThat(watched(copy).voters()).as("the dead one counts").isEqualTo(3);
        assertThat(watched(copy).settings())
                .isEqualTo(watched(original).settings())
                .isEqualTo(new MonitorSettings(2, 2_000, 10_000, 1));
        assertThat(watched(copy).promotableReplicas())
                .hasSize(1)
                .allSatisfy(replica -> assertThat(replica.priority()).isEqualTo(7));
        assertThat(copy.latest().probe().refused()).isZero();
        assertThat(copy.latest().probe().acknowledged()).isPositive();
    }

    @Test
    void withoutSentinelsNoMasterIsReplaced() {
        DeploymentSnapshot alone = form(Scenario.of(THREE, 3)).latest().with(SentinelReports.EMPTY);
        ReplicationTwin twin = ReplicationTwin.of(alone, Map.of());
        assertThat(twin.sentinels()).isEmpty();
        VirtualLab copy = form(Scenario.of(new Scenario.ReplicationCopy(twin), 1));
        copy.runFor(SECOND);
        assertThat(copy.latest().probe().acknowledged()).isPositive();
        copy.inject(new Fault.KillHost("host01"));
        copy.runFor(30 * SECOND);
        assertThat(copy.latest().probe().outages())
                .singleElement()
                .satisfies(outage -> assertThat(outage.toMicros()).isEmpty());
        assertThatThrownBy(() -> twin.changed(Variant.SAME.withTimeout(1_000))).hasMessageContaining("no timeout");
    }

    @Test
    void moreReplicasAndAnotherTimeoutAreKnownToTheSentinels() {
        ReplicationTwin twin = ReplicationTwin.of(form(Scenario.of(THREE, 3)).latest(), Map.of())
                .changed(Variant.SAME.withTimeout(700).withMoreReplicas(1));
        VirtualLab copy = form(Scenario.of(new Scenario.ReplicationCopy(twin), 1));
        copy.runFor(SECOND);
        assertThat(watched(copy).replicas()).hasSize(3);
        assertThat(watched(copy).settings().downAfterMillis()).isEqualTo(700);
    }

    @Test
    void unknownSettingsAreNamed() {
        DeploymentSnapshot shown = form(Scenario.of(THREE, 3)).latest();
        SentinelReports silent = new SentinelReports(shown.sentinels().all().stream()
                .map(one -> SentinelReport.silent(one.address(), one.id()))
                .toList());
        assertThatThrownBy(() -> ReplicationTwin.of(shown.with(silent), Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("127.0.0.11:26379")
                .hasMessageContaining("quorum and timeouts");
        SentinelReports fallen = new SentinelReports(shown.sentinels().all().stream()
                .map(SentinelReport::asUnreachable)
                .toList());
        assertThatThrownBy(() -> ReplicationTwin.of(shown.with(fallen), Map.of()))
                .hasMessageContaining(NAME);
    }

    @Test
    void aSuccessorWithoutDataOrRightsIsNotCopiedAsAFitOne() {
        DeploymentSnapshot shown = form(Scenario.of(THREE, 3)).latest();

        assertThatThrownBy(() -> copyWith(shown, new PromotionCheck("default", Set.of(), Set.of(), true)))
                .hasMessageContaining("no copy of the data");
        assertThatThrownBy(() -> copyWith(shown, new PromotionCheck("watcher", Set.of("slaveof"), Set.of(), false)))
                .hasMessageContaining("lack the rights");
        assertThat(copyWith(shown, PromotionCheck.FINE).servers()).hasSize(3);
    }

    private static ReplicationTwin copyWith(DeploymentSnapshot shown, PromotionCheck everywhere) {
        Map<NodeId, PromotionCheck> checks = shown.topology().nodes().stream()
                .collect(Collectors.toMap(node -> AddressId.of(node.address()), node -> everywhere));
        return ReplicationTwin.of(shown.with(shown.sentinels().with(checks)), Map.of());
    }
}
