package org.clusterarium.simulator.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.watch.Variant;
import org.clusterarium.simulator.forecast.Forecaster;
import org.clusterarium.simulator.forecast.InjectedFault;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Twin.Member;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A copy of a cluster may be built otherwise than the cluster. */
class TwinTest {
    private static final Twin APART = Twin.of(
            VirtualLab.form(new VirtualLab.Options("original", LabOptions.DEFAULT, 1))
                    .latest(),
            Map.of(Twin.NODE_TIMEOUT, "2000"));

    /** Each replica on the host of its master. */
    private static Twin crowded() {
        List<Member> members = APART.members().stream()
                .map(member -> {
                    String host = hostOf(APART, member);
                    String address = APART.hosts().stream()
                            .filter(one -> one.name().equals(host))
                            .map(Host::address)
                            .findFirst()
                            .orElseThrow();
                    return new Member(
                            member.id(),
                            member.master(),
                            host,
                            NodeAddress.of(address, member.address().port() + (member.isMaster() ? 0 : 100)),
                            member.configEpoch(),
                            false,
                            member.slots());
                })
                .toList();
        return new Twin(APART.hosts(), members, APART.answerAs(), APART.settings());
    }

    private static String hostOf(Twin twin, Member member) {
        return twin.members().stream()
                .filter(other -> other.id().equals(member.master()))
                .map(Member::host)
                .findFirst()
                .orElseThrow();
    }

    private static Forecast deathOfAHost(Twin twin) {
        InjectedFault blow = new InjectedFault(List.of(twin.hosts().getFirst().name()), List.of());
        try (Forecaster forecaster = new Forecaster(Scenario.of(twin, 1), blow, 3, news -> {})) {
            return forecaster.await();
        }
    }

    @Test
    void replicasOnOtherHostsSurviveTheirMasters() {
        Twin spread = crowded().changed(Variant.SAME.spread());
        assertThat(spread.members())
                .filteredOn(member -> !member.isMaster())
                .hasSize(3)
                .allSatisfy(replica -> assertThat(replica.host()).isNotEqualTo(hostOf(spread, replica)));
        assertThat(deathOfAHost(crowded()).notRecovered()).isEqualTo(3);
        assertThat(deathOfAHost(spread).notRecovered()).isZero();
    }

    @Test
    void aReplicaThatMayNotTakeOverDoesNotInTheCopy() {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("original", LabOptions.DEFAULT, 1));
        DeploymentSnapshot shown = lab.latest();
        List<ClusterNode> barred = shown.topology().nodes().stream()
                .map(node -> node.with(NodeFlag.NOFAILOVER, node.isReplica()))
                .toList();
        Twin twin = Twin.of(
                new DeploymentSnapshot(
                        shown.timeMicros(),
                        new ClusterTopology(shown.topology().shape(), barred),
                        shown.hosts(),
                        shown.nodes(),
                        shown.health(),
                        shown.probe()),
                APART.settings());

        assertThat(deathOfAHost(twin).notRecovered()).isEqualTo(3);
        assertThat(deathOfAHost(twin.withMoreReplicas(1)).notRecovered()).isZero();
        assertThat(ScenarioText.read(ScenarioText.write(Scenario.of(twin, 1)))).isEqualTo(Scenario.of(twin, 1));
    }

    /** The masters of a cluster that was read from logs all have epoch 0. */
    @Test
    @Tag("slow")
    void equalEpochsDoNotKeepAReplicaFromTakingOver() {
        List<Member> logged =
                APART.members().stream().map(member -> member.withEpoch(0)).toList();

        assertThat(unendingFailovers(logged)).isPositive();
        assertThat(unendingFailovers(Twin.withDistinctEpochs(logged))).isZero();
    }

    /** Kills the master with the lowest id, which is the one that raises its epoch after a collision. */
    private static long unendingFailovers(List<Member> members) {
        Twin twin = new Twin(APART.hosts(), members, APART.answerAs(), Map.of(Twin.NODE_TIMEOUT, "7000"));
        Member victim = members.stream()
                .filter(Member::isMaster)
                .min(Comparator.comparing(Member::id))
                .orElseThrow();
        InjectedFault death = new InjectedFault(List.of(victim.address().hostAndPort()), List.of());
        try (Forecaster forecaster = new Forecaster(Scenario.of(twin, 1).withWrites(100), death, 40, news -> {})) {
            return forecaster.await().notRecovered();
        }
    }

    @Test
    void nodesOnSeparateHostsCannotBeSpreadFurther() {
        assertThatThrownBy(() -> APART.changed(Variant.SAME.spread()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("other hosts already");
    }
}
