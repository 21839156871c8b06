package org.clusterarium.app.engine.monitor.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;

class FleetWatchTest {
    @Test
    void anOutageIsSeenThoughNoViewShowsTheDeployment() throws LabStartException {
        Set<HealthState> told = new ConcurrentSkipListSet<>();
        try (LabSession lab = LabSession.start("orders", new LabOptions(3, 3, 1, 0, 1_000));
                FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE)) {
            fleet.onStatus(status -> told.add(status.state()));
            fleet.watch(List.of(lab.cluster()));
            Await.until(
                    "the lab is judged",
                    () -> !fleet.now().isEmpty() && only(fleet).figures().nodesUp() == 6);

            lab.cluster().lab().orElseThrow().inject(new Fault.KillHost("host01"));

            Await.until("an outage is told", () -> told.contains(HealthState.OUTAGE));
            Await.until(
                    "and its end",
                    () -> only(fleet)
                            .lastIncident()
                            .filter(incident -> incident.refusalMicros().isPresent())
                            .isPresent());
            assertThat(only(fleet).name()).isEqualTo("orders");
            assertThat(only(fleet).figures().nodesUp()).isEqualTo(4);

            fleet.watch(List.of());

            assertThat(fleet.now()).isEmpty();
        }
    }

    private static DeploymentStatus only(FleetWatch fleet) {
        return fleet.now().getFirst();
    }
}
