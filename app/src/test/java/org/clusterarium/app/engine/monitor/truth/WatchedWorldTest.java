package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.app.engine.monitor.truth.WatchedWorld.Said;
import org.clusterarium.app.engine.monitor.truth.World.Script;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WatchedWorldTest {
    private static final long SECOND = 1_000_000;
    private static final Event KILL = Event.at(30, What.KILL, Who.master(0)).lasting(12);

    @Test
    void aKilledMasterOfAClusterGivesOneAlarmAndOneAllClear() {
        assertOneOutage(WatchedWorld.play(Script.of(Shape.cluster().withHosts(6), KILL)));
    }

    @Test
    void aKilledMasterBehindSentinelsGivesOneAlarmAndOneAllClear() {
        WatchedWorld watched =
                WatchedWorld.play(Script.of(Shape.sentinels(1), KILL).hidden());

        assertOneOutage(watched);
        assertThat(watched.session().timeline().events(0, Long.MAX_VALUE))
                .as("the subscriptions to the Sentinels work")
                .hasAtLeastOneElementOfType(TraceEvent.SentinelPublished.class);
    }

    @Test
    void equalScriptsGiveEqualStatements() {
        for (Shape shape : List.of(Shape.cluster(), Shape.sentinels(2), Shape.replication())) {
            Script script = Script.of(
                            shape,
                            KILL,
                            Event.at(25, What.OBSERVER_DELAY, Who.replica(0)).lasting(20),
                            Event.at(60, What.OBSERVER_SLEEPS, Who.ALL).lasting(60),
                            Event.at(50, What.PAUSE_WRITES, Who.master(0)).lasting(5))
                    .hidden();
            WatchedWorld first = WatchedWorld.play(script);
            WatchedWorld second = WatchedWorld.play(script);

            assertThat(first.notifications()).isNotEmpty().isEqualTo(second.notifications());
            assertThat(first.statuses()).isEqualTo(second.statuses());
        }
    }

    private static void assertOneOutage(WatchedWorld watched) {
        long killedMicros = watched.world().startMicros() + KILL.atMillis() * 1000;
        assertThat(watched.notifications())
                .extracting(
                        said -> said.what().kind(),
                        said -> said.what().incident().worst())
                .containsExactly(
                        tuple(Notification.Kind.WORSE, HealthState.OUTAGE),
                        tuple(Notification.Kind.RECOVERED, HealthState.OUTAGE));
        Said<Notification> alarm = watched.notifications().getFirst();
        assertThat(alarm.atMicros()).isBetween(killedMicros, killedMicros + 10 * SECOND);
        assertThat(watched.statuses().getLast().what().incidents())
                .filteredOn(incident -> incident.worst() == HealthState.OUTAGE)
                .singleElement()
                .satisfies(incident -> assertThat(incident.endMicros()).isPresent());
    }
}
