package org.clusterarium.simulator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TimelineBudget;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Test;

class WriteCheckTest {
    private final List<CompletableFuture<ProbeReport>> checks = new ArrayList<>();
    private final RecordedTimeline timeline = new RecordedTimeline(TimelineBudget.DEFAULT);
    private final WriteCheck check = new WriteCheck(() -> {
        CompletableFuture<ProbeReport> next = new CompletableFuture<>();
        checks.add(next);
        return next;
    });

    @Test
    void writesAreVerifiedOnceAfterAFaultAndAgainIfThatFailed() {
        look(0);
        look(2);
        assertThat(checks).as("nothing has happened").isEmpty();
        timeline.append(new TraceEvent.FaultInjected(seconds(3), new Fault.KillHost("host02")));
        look(3);
        assertThat(checks).as("what the fault does is not seen yet").isEmpty();
        look(4);
        look(5);
        assertThat(checks).as("one at a time").hasSize(1);
        checks.get(0).completeExceptionally(new IllegalStateException("a connection was lost"));
        look(6);
        assertThat(checks).hasSize(2);
        checks.get(1).complete(ProbeReport.NONE);
        look(7);
        assertThat(checks).as("it is known now").hasSize(2);
    }

    @Test
    void writesAreVerifiedAfterAnInterruptionWithoutAnyFault() {
        ProbeReport.Outage hiccup =
                new ProbeReport.Outage(new SlotRange(0, 99), seconds(1), OptionalLong.of(seconds(2)));
        ProbeReport unknown = new ProbeReport(10, 1, OptionalLong.empty(), List.of(hiccup));
        look(3, unknown);
        look(5, unknown);
        assertThat(checks).hasSize(1);
        checks.getFirst().complete(unknown);
        look(6, new ProbeReport(10, 1, OptionalLong.of(0), List.of(hiccup)));
        assertThat(checks).as("it is known now").hasSize(1);
    }

    @Test
    void writesAreVerifiedOnceTheFirstAreAcknowledged() {
        ProbeReport first = new ProbeReport(10, 0, OptionalLong.empty(), List.of());
        look(0, first);
        look(1, first);

        assertThat(checks).hasSize(1);
    }

    @Test
    void aFailoverWithoutAnyFaultIsNewOnceAndIsChecked() {
        ProbeReport known = new ProbeReport(10, 0, OptionalLong.of(0), List.of());
        Disturbances disturbances = new Disturbances();
        look(1, known);
        timeline.append(
                new TraceEvent.BecameReplica(seconds(2), new NodeId("a".repeat(40)), new NodeId("b".repeat(40))));
        look(3, known);

        assertThat(checks).hasSize(1);
        assertThat(disturbances.hasNew(timeline)).isTrue();
        assertThat(disturbances.hasNew(timeline)).isFalse();
    }

    private void look(long second) {
        look(second, ProbeReport.NONE);
    }

    private void look(long second, ProbeReport probe) {
        ClusterHealth whole = new ClusterHealth(true, SlotSet.ALL, 1);
        check.startIfDue(
                new DeploymentSnapshot(seconds(second), ClusterTopology.EMPTY, List.of(), Map.of(), whole, probe),
                timeline);
    }

    private static long seconds(long number) {
        return number * 1_000_000;
    }
}
