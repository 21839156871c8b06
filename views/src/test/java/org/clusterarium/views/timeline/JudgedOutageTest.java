package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.views.timeline.Phase.Kind;
import org.junit.jupiter.api.Test;

class JudgedOutageTest {
    @Test
    void aNodeThatIsSwitchedOffDoesNotEndAnOutage() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(10_000_000, HealthState.OUTAGE, () -> 10_000_000);

        assertThat(judged.overlay(List.of(
                        new Phase(Kind.BEFORE, 0, 17_000_000), new Phase(Kind.OFF_NOTICED, 17_000_000, 23_000_000))))
                .endsWith(new Phase(Kind.OUTAGE, 10_000_000, 23_000_000));
    }

    @Test
    void aSilenceThatGoesOnAfterASuspicionIsNoOutageOfItsOwn() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(10_000_000, HealthState.OUTAGE, () -> 10_000_000);
        List<Phase> phases = List.of(
                new Phase(Phase.Kind.BEFORE, 0, 10_000_000),
                new Phase(Phase.Kind.SILENT, 10_000_000, 18_000_000),
                new Phase(Phase.Kind.SUSPECTED, 18_000_000, 22_000_000),
                new Phase(Phase.Kind.SILENT, 22_000_000, 60_000_000));

        assertThat(judged.overlay(phases)).isEqualTo(phases);
    }

    @Test
    void aStuckFailoverEndsWithItsOutage() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(10_000_000, HealthState.OUTAGE, () -> 10_000_000);
        judged.note(60_000_000, HealthState.AT_RISK, () -> 10_000_000);

        assertThat(judged.overlay(List.of(
                        new Phase(Kind.BEFORE, 0, 10_000_000),
                        new Phase(Kind.SILENT, 10_000_000, 12_000_000),
                        new Phase(Kind.PROMOTED, 12_000_000, 42_000_000),
                        new Phase(Kind.STUCK, 42_000_000, 90_000_000),
                        new Phase(Kind.ANSWERS, 90_000_000, 95_000_000))))
                .containsSequence(
                        new Phase(Kind.OUTAGE, 12_000_000, 60_000_000), new Phase(Kind.SERVED, 60_000_000, 90_000_000));
    }
}
