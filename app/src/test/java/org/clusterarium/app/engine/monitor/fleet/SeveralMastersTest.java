package org.clusterarium.app.engine.monitor.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Diagnosis;
import org.clusterarium.model.health.Figures;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.StatusLog;
import org.clusterarium.model.incident.IncidentTracker;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Test;

/** Three simulated Sentinels watch two masters, and each master has a status of its own. */
class SeveralMastersTest {
    private static final long SECOND = 1_000_000;

    private final VirtualLab lab = VirtualLab.form(new VirtualLab.Options(
            "shop", new LabOptions(3, 2, 2, 6_379, 5_000, LabOptions.SENTINELS.answerAs(), 3), 1));
    private final HealthJudge judge = new HealthJudge();
    private final IncidentTracker tracker = new IncidentTracker();
    private final StatusLog log = new StatusLog();

    @Test
    void theFailureOfOneMasterLeavesTheOtherAsItWas() {
        DeploymentStatus calm = after(10).masters().getLast();
        kill(master(0).instance().address());

        List<DeploymentStatus> during = after(3).masters();
        assertThat(during).extracting(DeploymentStatus::state).containsExactly(HealthState.OUTAGE, HealthState.HEALTHY);
        assertThat(during).extracting(one -> one.figures().nodesUp()).containsExactly(2, 3);
        assertThat(during).extracting(one -> one.figures().nodes()).containsExactly(3, 3);

        List<DeploymentStatus> later = after(15).masters();
        assertThat(later.getFirst().lastIncident().orElseThrow().refusalMicros())
                .isPresent();
        assertThat(later.getLast().lastIncident()).isEmpty();
        assertThat(later.getLast().sinceMicros()).isEqualTo(calm.sinceMicros());
    }

    @Test
    void aMasterThatOnlyLostAReplicaInTheSameIncidentRefusedNoWrites() {
        after(10);
        kill(master(0).instance().address());
        kill(master(1).replicas().getFirst().instance().address());

        DeploymentStatus whole = after(15);

        assertThat(whole.incidents()).hasSize(1);
        assertThat(whole.masters())
                .extracting(one -> one.lastIncident().orElseThrow().worst())
                .containsExactly(HealthState.OUTAGE, HealthState.AT_RISK);
        assertThat(whole.masters().getLast().lastIncident().orElseThrow().refusalMicros())
                .isEmpty();
    }

    @Test
    void serversThatOnlyTheSentinelsKnowCountAsNodes() {
        after(10);

        Figures figures = Figures.of(lab.latest().withNodes(Map.of()), Optional.empty());

        assertThat(List.of(figures.nodesUp(), figures.nodes())).containsExactly(0, 6);
    }

    @Test
    void anOutageIsDatedByItsFailureAndNotByItsVerdict() {
        after(10);
        kill(master(0).instance().address());

        DeploymentStatus status = after(3);

        assertThat(status.state()).isEqualTo(HealthState.OUTAGE);
        assertThat(status.sinceMicros())
                .isEqualTo(status.lastIncident().orElseThrow().startMicros());
    }

    private MasterReport master(int number) {
        return lab.latest().sentinels().all().getFirst().masters().get(number);
    }

    private void kill(NodeAddress server) {
        lab.inject(new Fault.KillNode(AddressId.of(server)));
    }

    /** Judges once a second. */
    private DeploymentStatus after(int seconds) {
        lab.runFor(SECOND);
        DeploymentSnapshot now = lab.latest();
        Diagnosis made = judge.diagnose(now, lab, true, Map.of());
        HealthVerdict standing = HealthJudge.verdict(made, now, Optional.empty(), AlarmSuppression.NONE);
        tracker.note(now, standing.health());
        DeploymentStatus status = log.note("shop", now, made.observation(), standing, tracker.incidents());
        return seconds == 1 ? status : after(seconds - 1);
    }
}
