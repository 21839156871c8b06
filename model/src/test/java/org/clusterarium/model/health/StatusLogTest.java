package org.clusterarium.model.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.Sample;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class StatusLogTest {
    private static final long SECOND = 1_000_000;
    private final StatusLog log = new StatusLog();
    private DeploymentStatus last;
    private List<IncidentFact> facts = List.of(new IncidentFact.WritesRefused(10 * SECOND, 0, OptionalLong.empty()));

    /** Returns the second since which the state is said to last. An incident has begun at second 10. */
    private long since(int second, HealthState state, Finding... findings) {
        Incident open = new Incident(10 * SECOND, OptionalLong.empty(), HealthState.OUTAGE, facts, Map.of());
        HealthVerdict verdict = new HealthVerdict(
                new Health(state, List.of(findings), List.of()), AlarmSuppression.NONE, false, OptionalLong.empty());
        last = log.note(
                "shop",
                Sample.snapshot(second * SECOND, Sample.healthy()),
                Optional.empty(),
                verdict,
                second > 10 ? List.of(open) : List.of());
        return last.sinceMicros() / SECOND;
    }

    @Test
    void aSecondOutageIsNotDatedBackToTheFirst() {
        since(1, HealthState.HEALTHY);
        assertThat(since(12, HealthState.OUTAGE)).isEqualTo(10);
        assertThat(since(17, HealthState.AT_RISK)).isEqualTo(17);
        since(38, HealthState.UNKNOWN);

        assertThat(since(39, HealthState.OUTAGE)).isEqualTo(39);
    }

    @Test
    void maintenanceIsNotDatedBackToAnIncident() {
        since(1, HealthState.HEALTHY);
        assertThat(since(20, HealthState.MAINTENANCE)).isEqualTo(20);
    }

    @Test
    void aRiskGoesOnAfterSecondsWithoutAnswers() {
        since(1, HealthState.AT_RISK);
        since(20, HealthState.UNKNOWN);

        assertThat(since(25, HealthState.AT_RISK)).isEqualTo(1);
    }

    @Test
    void anOutageIsNotDatedBackToTheReplicaThatDiedBeforeIt() {
        IncidentFact replica = new IncidentFact.ReplicaFailed(10 * SECOND, Sample.R1);
        facts = List.of(replica);
        since(1, HealthState.HEALTHY);
        since(12, HealthState.UNKNOWN);
        assertThat(since(26, HealthState.OUTAGE)).isEqualTo(26);

        facts = List.of(replica, new IncidentFact.NoAnswer(25 * SECOND, OptionalLong.empty()));

        assertThat(since(28, HealthState.OUTAGE)).isEqualTo(25);
    }

    @Test
    void anOutageThatAReturningReplicaProvesBeganWithTheSilenceOfAll() {
        facts = List.of(
                new IncidentFact.NoAnswer(10 * SECOND, OptionalLong.of(16 * SECOND)),
                new IncidentFact.NewFinding(
                        16 * SECOND, new ServiceFinding.NoMaster(List.of(Sample.R1)), OptionalLong.empty()));
        since(1, HealthState.HEALTHY);
        since(11, HealthState.UNKNOWN);

        assertThat(since(18, HealthState.OUTAGE)).isEqualTo(10);
    }

    @Test
    void theRiskAfterAnOutageBeginsWhenWritesAreAcceptedAgain() {
        since(1, HealthState.HEALTHY);
        since(12, HealthState.OUTAGE);
        facts = List.of(new IncidentFact.WritesRefused(10 * SECOND, 0, OptionalLong.of(17 * SECOND)));

        assertThat(since(21, HealthState.AT_RISK)).isEqualTo(17);
    }

    @Test
    void aRiskIsNotDatedByAnOutageThatEndedLongBeforeTheVerdictChanged() {
        since(1, HealthState.HEALTHY);
        since(12, HealthState.OUTAGE);
        facts = List.of(new IncidentFact.WritesRefused(10 * SECOND, 0, OptionalLong.of(17 * SECOND)));

        assertThat(since(40, HealthState.AT_RISK)).isEqualTo(40);
    }

    @Test
    void anOutageThatIsProvenLongAfterAllFellSilentBeganWithThatSilence() {
        since(1, HealthState.HEALTHY);
        since(11, HealthState.UNKNOWN);

        assertThat(since(300, HealthState.OUTAGE)).isEqualTo(10);
    }

    @Test
    void onlyAStateThatWasThereAtTheStartMayBeOlder() {
        since(1, HealthState.UNKNOWN);
        since(9, HealthState.OUTAGE);
        assertThat(last.mayBeOlder()).isTrue();
        since(20, HealthState.HEALTHY);
        since(60, HealthState.OUTAGE);
        assertThat(last.mayBeOlder()).isFalse();
    }

    @Test
    void anOutageThatOnlyTheFirstSurveyShowsMayBeOlderUnlessAServerHasStoppedSince() {
        assertThat(mayBeOlderWithout(Sample.R1, 1)).isTrue();
        assertThat(mayBeOlderWithout(Sample.R1, 2)).isFalse();
    }

    /** A risk at second 1 becomes an outage at second 2. One node is silent from a second on. */
    private static boolean mayBeOlderWithout(NodeId silent, int fromSecond) {
        StatusLog log = new StatusLog();
        boolean mayBeOlder = false;
        for (int second = 1; second <= 2; second++) {
            DeploymentSnapshot all = Sample.snapshot(second * SECOND, Sample.healthy());
            NodeStatus status = new NodeStatus(
                    silent,
                    ProcessState.RUNNING,
                    second < fromSecond,
                    0,
                    0,
                    0,
                    0,
                    0,
                    OptionalLong.empty(),
                    true,
                    "",
                    false);
            Map<NodeId, NodeStatus> answers = Map.of(silent, status);
            Health health = new Health(second == 1 ? HealthState.AT_RISK : HealthState.OUTAGE, List.of(), List.of());
            mayBeOlder = log.note(
                            "shop",
                            new DeploymentSnapshot(
                                    all.timeMicros(), all.topology(), all.hosts(), answers, all.health(), all.probe()),
                            Optional.empty(),
                            new HealthVerdict(health, AlarmSuppression.NONE, false, OptionalLong.empty()),
                            List.of())
                    .mayBeOlder();
        }
        return mayBeOlder;
    }

    @Test
    void strandedKeysContinueTheOutageOfTheirMove() {
        SlotSet slot = SlotSet.ofSlots(List.of(7));
        since(1, HealthState.HEALTHY);
        sinceWith(5, new SlotFinding.MigrationTargetLost(Sample.M1, Sample.M2, slot));
        since(7, HealthState.AT_RISK);

        assertThat(sinceWith(9, new SlotFinding.KeysStranded(Sample.R2, Sample.R1, slot, 4)))
                .isEqualTo(5);
    }

    private long sinceWith(int second, Finding outage) {
        HealthVerdict verdict = new HealthVerdict(
                new Health(HealthState.OUTAGE, List.of(outage), List.of()),
                AlarmSuppression.NONE,
                false,
                OptionalLong.empty());
        return log.note(
                                "shop",
                                Sample.snapshot(second * SECOND, Sample.healthy()),
                                Optional.empty(),
                                verdict,
                                List.of())
                        .sinceMicros()
                / SECOND;
    }

    @Test
    void aRiskGoesOnAfterAnOperation() {
        since(1, HealthState.AT_RISK);
        since(20, HealthState.MAINTENANCE);
        assertThat(since(90, HealthState.AT_RISK)).isEqualTo(1);
        assertThat(last.mayBeOlder()).as("it was there when watching began").isTrue();
    }

    @Test
    void anOutageBeginsWithItsRefusalAndNotWhenThisProgramLostTheMaster() {
        facts = List.of(
                new IncidentFact.MasterFailed(10 * SECOND, Sample.M1),
                new IncidentFact.WritesRefused(16 * SECOND, 0, OptionalLong.empty()));
        since(1, HealthState.HEALTHY);
        since(13, HealthState.UNKNOWN);
        assertThat(since(18, HealthState.OUTAGE)).isEqualTo(16);
    }

    @Test
    void aPauseMayBeOlderThanTheProbeThatHasFoundIt() {
        since(1, HealthState.HEALTHY);
        HealthVerdict verdict = new HealthVerdict(
                new Health(HealthState.OUTAGE, List.of(new ServiceFinding.ClientsPaused(Sample.M1)), List.of()),
                AlarmSuppression.NONE,
                false,
                OptionalLong.empty());

        assertThat(log.note("shop", Sample.snapshot(60_000_000, Sample.healthy()), Optional.empty(), verdict, List.of())
                        .mayBeOlder())
                .isTrue();
    }

    @Test
    void aRiskThatBeginsDuringAnOperationIsDatedByItsOwnStart() {
        Finding risk = new PlacementFinding.MasterWithoutReplica(Sample.M1);
        since(100, HealthState.HEALTHY);
        since(110, HealthState.MAINTENANCE);
        since(115, HealthState.MAINTENANCE, risk);
        since(116, HealthState.MAINTENANCE);
        since(130, HealthState.MAINTENANCE, risk);
        since(140, HealthState.MAINTENANCE, risk);

        assertThat(since(190, HealthState.AT_RISK, risk)).isEqualTo(130);
        assertThat(last.mayBeOlder()).isFalse();
    }
}
