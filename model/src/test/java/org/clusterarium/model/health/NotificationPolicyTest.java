package org.clusterarium.model.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.clusterarium.model.Sample;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.junit.jupiter.api.Test;

class NotificationPolicyTest {
    private static final long SECOND = 1_000_000;

    private final NotificationPolicy policy = new NotificationPolicy();
    private AlarmSuppression suppression = AlarmSuppression.NONE;

    private static Incident open(HealthState worst) {
        return new Incident(0, OptionalLong.empty(), worst, List.of(), Map.of());
    }

    private static Incident over() {
        return new Incident(0, OptionalLong.of(SECOND), HealthState.OUTAGE, List.of(), Map.of());
    }

    private List<String> at(int second, HealthState state, Incident... incidents) {
        DeploymentSnapshot now = Sample.snapshot(second * SECOND, Sample.healthy());
        HealthVerdict standing =
                new HealthVerdict(new Health(state, List.of(), List.of()), suppression, false, OptionalLong.empty());
        return policy
                .next(new DeploymentStatus(
                        "orders",
                        standing,
                        0,
                        now,
                        Figures.of(now, Optional.empty()),
                        List.of(),
                        List.of(incidents),
                        RecordedDay.NONE))
                .stream()
                .map(news -> news.kind() + " " + news.state())
                .toList();
    }

    @Test
    void aFailoverIsAnnouncedOnceAndItsEndOnce() {
        assertThat(at(16, HealthState.UNKNOWN, open(HealthState.UNKNOWN))).isEmpty();
        assertThat(at(17, HealthState.OUTAGE, open(HealthState.OUTAGE))).containsExactly("WORSE OUTAGE");
        assertThat(at(60, HealthState.AT_RISK, open(HealthState.OUTAGE))).isEmpty();
        assertThat(at(90, HealthState.HEALTHY, over())).containsExactly("RECOVERED HEALTHY");
        assertThat(at(95, HealthState.HEALTHY, over())).isEmpty();
    }

    @Test
    void aFurtherOutageOfAnOpenIncidentIsAnnouncedToo() {
        IncidentFact first = new IncidentFact.WritesRefused(0, 100, OptionalLong.of(5 * SECOND));
        Function<List<IncidentFact>, Incident> with =
                facts -> new Incident(0, OptionalLong.empty(), HealthState.OUTAGE, facts, Map.of());
        Incident refusing =
                with.apply(List.of(first, new IncidentFact.WritesRefused(40 * SECOND, 100, OptionalLong.empty())));
        Incident silent = with.apply(List.of(first, new IncidentFact.NoAnswer(70 * SECOND, OptionalLong.empty())));
        assertThat(at(6, HealthState.AT_RISK, with.apply(List.of(first)))).containsExactly("WORSE OUTAGE");
        assertThat(at(39, HealthState.AT_RISK, with.apply(List.of(first)))).isEmpty();

        assertThat(at(42, HealthState.OUTAGE, refusing)).containsExactly("WORSE OUTAGE");
        assertThat(at(50, HealthState.OUTAGE, refusing)).isEmpty();

        assertThat(at(69, HealthState.UNKNOWN, with.apply(List.of(first)))).isEmpty();
        assertThat(at(75, HealthState.UNKNOWN, silent)).isEmpty();
        assertThat(at(110, HealthState.UNKNOWN, silent)).containsExactly("WORSE UNKNOWN");
        assertThat(at(120, HealthState.UNKNOWN, silent)).isEmpty();
    }

    @Test
    void anOutageOfAMomentThatTheIncidentDoesNotCountIsNotAnnounced() {
        assertThat(at(10, HealthState.AT_RISK, open(HealthState.AT_RISK))).containsExactly("WORSE AT_RISK");

        assertThat(at(30, HealthState.OUTAGE, open(HealthState.AT_RISK))).isEmpty();
    }

    @Test
    void aRiskThatIsOverIsNotAnnouncedWhileItsIncidentSettles() {
        IncidentFact over = new IncidentFact.WithoutReplica(0, Sample.M1, OptionalLong.of(6 * SECOND));

        assertThat(at(
                        10,
                        HealthState.AT_RISK,
                        new Incident(0, OptionalLong.empty(), HealthState.AT_RISK, List.of(over), Map.of())))
                .isEmpty();
    }

    @Test
    void theGapInAPlannedFailoverIsAnnouncedOnlyIfItLasts() {
        Function<OptionalLong, Incident> gap = until -> new Incident(
                0,
                OptionalLong.empty(),
                HealthState.OUTAGE,
                List.of(new IncidentFact.NewFinding(
                        0, new SentinelFinding.MasterIsReplica("m", Sample.M1, Sample.R1), until)),
                Map.of());

        assertThat(at(3, HealthState.OUTAGE, gap.apply(OptionalLong.empty()))).isEmpty();
        assertThat(at(10, HealthState.AT_RISK, gap.apply(OptionalLong.of(6 * SECOND))))
                .isEmpty();
        assertThat(at(10, HealthState.OUTAGE, gap.apply(OptionalLong.empty()))).containsExactly("WORSE OUTAGE");
    }

    @Test
    void aRiskWaitsAndIsAnnouncedAgainOnlyAsAnOutage() {
        assertThat(at(5, HealthState.AT_RISK, open(HealthState.AT_RISK))).isEmpty();
        assertThat(at(10, HealthState.AT_RISK, open(HealthState.AT_RISK))).containsExactly("WORSE AT_RISK");
        assertThat(at(50, HealthState.UNKNOWN, open(HealthState.UNKNOWN))).isEmpty();
        assertThat(at(55, HealthState.OUTAGE, open(HealthState.OUTAGE))).containsExactly("WORSE OUTAGE");
    }

    @Test
    void maintenanceIsSilentAndWhatOutlastsItIsAnnounced() {
        suppression = AlarmSuppression.NONE.withWorkUntil(100 * SECOND);

        assertThat(at(50, HealthState.OUTAGE, open(HealthState.OUTAGE))).isEmpty();
        assertThat(at(100, HealthState.OUTAGE, open(HealthState.OUTAGE))).containsExactly("WORSE OUTAGE");
    }

    @Test
    void anEndIsOnlyAnnouncedIfItsBeginningWasAnnounced() {
        assertThat(at(9, HealthState.HEALTHY, over())).isEmpty();
    }

    @Test
    void anOutageThatEndedDuringASleepGetsItsAllClearOnceTheServersAnswer() {
        Incident missed = open(HealthState.OUTAGE).interrupted(0);
        at(10, HealthState.OUTAGE, open(HealthState.OUTAGE));

        assertThat(at(98, HealthState.UNKNOWN, missed)).isEmpty();
        assertThat(at(99, HealthState.HEALTHY, missed)).as("before the survey").isEmpty();
        assertThat(at(104, HealthState.AT_RISK, missed)).containsExactly("RECOVERED AT_RISK");
        assertThat(at(105, HealthState.AT_RISK, missed)).isEmpty();
    }

    @Test
    void theEndOfAnOutageIsAnnouncedWhileItsRiskRemains() {
        IncidentFact failed = new IncidentFact.MasterFailed(0, Sample.M1);
        Function<OptionalLong, Incident> until = end -> new Incident(
                0,
                OptionalLong.empty(),
                HealthState.OUTAGE,
                List.of(failed, new IncidentFact.WritesRefused(0, 100, end)),
                Map.of());
        Incident served = until.apply(OptionalLong.of(5 * SECOND));

        assertThat(at(2, HealthState.OUTAGE, until.apply(OptionalLong.empty()))).containsExactly("WORSE OUTAGE");
        assertThat(at(6, HealthState.AT_RISK, served)).isEmpty();
        assertThat(at(21, HealthState.AT_RISK, served)).containsExactly("RECOVERED AT_RISK");
        assertThat(at(90, HealthState.AT_RISK, served)).isEmpty();
        assertThat(at(99, HealthState.HEALTHY, over())).containsExactly("RECOVERED HEALTHY");
    }

    @Test
    void serversThatAreBackAreNotAnnouncedAsSilent() {
        List<IncidentFact> facts =
                List.of(new IncidentFact.ReplicaFailed(0, Sample.R1), new IncidentFact.Returned(3 * SECOND, Sample.R1));

        assertThat(at(
                        20,
                        HealthState.AT_RISK,
                        new Incident(0, OptionalLong.empty(), HealthState.AT_RISK, facts, Map.of())))
                .isEmpty();
    }

    @Test
    void aRiskIsAnnouncedInTimeAlthoughItLeavesTheStateUnknown() {
        assertThat(at(12, HealthState.UNKNOWN, open(HealthState.AT_RISK))).containsExactly("WORSE AT_RISK");
    }

    @Test
    void aSilenceOfAllServersIsAnnouncedAfterFifteenSeconds() {
        Incident silent = new Incident(
                0,
                OptionalLong.empty(),
                HealthState.UNKNOWN,
                List.of(new IncidentFact.NoAnswer(0, OptionalLong.empty())),
                Map.of());

        assertThat(at(14, HealthState.UNKNOWN, silent)).isEmpty();
        assertThat(at(15, HealthState.UNKNOWN, silent)).containsExactly("WORSE UNKNOWN");
    }

    @Test
    void anAnnouncedOutageThatEndsDuringASleepIsNotAnnouncedAgain() {
        Incident before = new Incident(
                0,
                OptionalLong.empty(),
                HealthState.OUTAGE,
                List.of(
                        new IncidentFact.MasterFailed(0, Sample.M1),
                        new IncidentFact.WritesRefused(0, 100, OptionalLong.empty())),
                Map.of());
        long woke = 60 * SECOND;
        Incident after = new Incident(
                woke,
                OptionalLong.empty(),
                HealthState.OUTAGE,
                List.of(
                        new IncidentFact.Gap(woke, SECOND),
                        new IncidentFact.MasterFailed(woke, Sample.M1),
                        new IncidentFact.TookOver(woke, Sample.R1, Sample.M1)),
                Map.of());

        assertThat(at(1, HealthState.OUTAGE, before)).containsExactly("WORSE OUTAGE");
        assertThat(at(60, HealthState.AT_RISK, before.interrupted(SECOND), after))
                .isEmpty();
        assertThat(at(65, HealthState.AT_RISK, before.interrupted(SECOND), after))
                .containsExactly("RECOVERED AT_RISK");
    }
}
