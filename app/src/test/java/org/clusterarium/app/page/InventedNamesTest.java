package org.clusterarium.app.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.ReplicationTwin;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.twin.Twin;
import org.junit.jupiter.api.Test;

class InventedNamesTest {
    private static final NodeId NODE = new NodeId("a".repeat(NodeId.LENGTH));
    private static final NodeAddress AT = NodeAddress.of("10.3.4.5", 7000);
    private static final Host HOST = new Host("billing-db", "10.3.4.5");

    @Test
    void noNameOfARealHostRemainsInACluster() {
        Twin twin = new Twin(
                List.of(HOST),
                List.of(new Twin.Member(NODE, NODE, "billing-db", AT, 1, false, List.of(new SlotRange(0, 16383)))),
                "redis-7.0",
                Map.of());
        Scenario scenario = Scenario.of(twin, 1)
                .with(List.of(
                        new Scenario.Moment(1, new Happening.Injected(new Fault.KillHost("billing-db"))),
                        new Scenario.Moment(2, new Happening.Injected(new Fault.Partition(List.of("billing-db")))),
                        new Scenario.Moment(
                                3, new Happening.Sent(AT, List.of("CLUSTER", "MEET", "10.3.4.5", "7001")))));

        assertThat(InventedNames.of(scenario).realNames()).containsExactly("billing-db", "10.3.4.5");
        Scenario invented = replaced(scenario);

        assertThat(ScenarioText.write(invented))
                .doesNotContain("billing", "10.3.4.5")
                .contains("host01", "198.18.0.1");
        assertThat(InventedNames.of(invented).realNames()).isEmpty();
        assertThat(ScenarioText.read(ScenarioText.write(invented))).isEqualTo(invented);
    }

    @Test
    void norInServersThatSentinelsWatch() {
        ReplicationTwin twin = new ReplicationTwin(
                List.of(HOST),
                List.of(new ReplicationTwin.Server("billing-db", AT, AT, false, Map.of(), Optional.empty())),
                List.of(),
                List.of(new ReplicationTwin.Monitor(
                        "payments", AT, 1, new MonitorSettings(1, 5_000, 60_000, 1), List.of())),
                "redis-7.0");

        assertThat(ScenarioText.write(replaced(Scenario.of(new Scenario.ReplicationCopy(twin), 1))))
                .doesNotContain("billing", "10.3.4.5", "payments")
                .contains("master1");
    }

    @Test
    void aNewLabHasNone() {
        Scenario lab = Scenario.of(LabOptions.DEFAULT, 1);

        assertThat(InventedNames.of(lab).realNames()).isEmpty();
        assertThat(replaced(lab)).isEqualTo(lab);
    }

    private static Scenario replaced(Scenario scenario) {
        return InventedNames.of(scenario).in(scenario);
    }
}
