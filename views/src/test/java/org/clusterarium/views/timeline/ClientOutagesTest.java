package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.views.timeline.Phase.Kind;
import org.junit.jupiter.api.Test;

class ClientOutagesTest {
    @Test
    void writesThatAreRefusedJustBeforeAPollTellsWhyAreNoOutageOfTheirOwn() {
        ProbeReport probe = new ProbeReport(
                9,
                3,
                OptionalLong.empty(),
                List.of(new ProbeReport.Outage(new SlotRange(0, 5), 4_800_000, OptionalLong.empty())));
        List<Phase> told = List.of(
                new Phase(Kind.BEFORE, 0, 1),
                new Phase(Kind.BACK, 1, 5_000_000),
                new Phase(Kind.REFUSED, 5_000_000, 9_000_000));

        assertThat(ClientOutages.overlay(told, probe.interruptions()))
                .endsWith(new Phase(Kind.BACK, 1, 4_800_000), new Phase(Kind.REFUSED, 4_800_000, 9_000_000));
    }
}
