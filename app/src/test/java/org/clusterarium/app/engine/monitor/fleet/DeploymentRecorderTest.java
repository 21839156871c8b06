package org.clusterarium.app.engine.monitor.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.clusterarium.app.engine.monitor.fleet.DeploymentRecorder.Readings;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class DeploymentRecorderTest {
    private static final NodeId NODE = AddressId.of(new NodeAddress("127.0.0.1", 6379, 0));

    @Test
    void theChartOfCommandsLeavesOutThoseOfThisProgram() {
        Readings before = readings(0, 1_000, 200);

        assertThat(readings(60, 7_000, 5_000).figures(NODE, before)).containsEntry(Metric.COMMANDS, 20L);
        assertThat(readings(60, 1_100, 360).figures(NODE, before)).containsEntry(Metric.COMMANDS, 0L);
    }

    private static Readings readings(long seconds, double commands, long own) {
        return new Readings(seconds * 1_000_000, Map.of(NODE, Map.of(Metric.COMMANDS, commands)), Map.of(NODE, own));
    }
}
