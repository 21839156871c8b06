package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The observer loses sight of a master during an outage. */
@Tag("slow")
class LostSightTest {
    @ParameterizedTest
    @EnumSource(names = {"FORBID_WRITES", "FORBID_READS", "PAUSE_WRITES"})
    void whatAProbeHasFoundGoesOnAndIsAnnouncedOnce(What refusal) {
        Play play = Play.of(World.Script.of(
                        Shape.replication(),
                        Event.at(10, refusal, Who.master(0)).lasting(50),
                        Event.at(25, What.OBSERVER_LOSES_ROUTE, Who.master(0)).lasting(8))
                .endingAt(70));
        long startMicros = play.world().startMicros();

        assertThat(play.snapshots().stream()
                        .filter(snapshot -> snapshot.timeMicros() > startMicros + 25_000_000
                                && snapshot.timeMicros() < startMicros + 60_000_000)
                        .flatMap(snapshot -> snapshot.stretches().stream())
                        .map(Stretch::service))
                .contains(Service.UNKNOWN)
                .doesNotContain(Service.SERVED);
        assertThat(play.snapshots().getLast().stretches())
                .extracting(Stretch::service)
                .containsExactly(Service.SERVED);
        assertThat(play.watched().notifications())
                .filteredOn(said -> said.what().kind() == Notification.Kind.WORSE)
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL_MEMORY", "KILL"})
    void theOutageOfAnotherShardDoesNotProveThatItFailed(What outage) {
        WatchedWorld watched = WatchedWorld.play(World.Script.of(
                        Shape.cluster().withReplicas(0).withFullCoverage(false),
                        Event.at(10, outage, Who.master(0)).lasting(20),
                        Event.at(15, What.OBSERVER_LOSES_ROUTE, Who.master(1)).lasting(8))
                .endingAt(35));
        Incident incident = watched.statuses().getLast().what().incidents().getFirst();

        assertThat(incident.worst()).isEqualTo(HealthState.OUTAGE);
        assertThat(incident.facts().stream()
                        .filter(IncidentFact.MasterFailed.class::isInstance)
                        .map(silent -> incident.provesFailure((IncidentFact.MasterFailed) silent)))
                .containsExactlyElementsOf(outage == What.KILL ? List.of(true, false) : List.of(false));
    }
}
