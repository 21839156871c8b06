package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST01_6382;
import static org.clusterarium.views.SampleDeployment.HOST02_6381;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Shard;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.timeline.Phase.Clients;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bar takes its colours and borders from the stretches, whatever the events say. Times are seconds. */
class PhaseReaderTest {
    private static final long SECOND = 1_000_000;
    private static final NodeId SENTINEL = new NodeId("5".repeat(NodeId.LENGTH));
    private static final Service LOST = refused(Cause.LOST);

    private final DeploymentSnapshot well =
            new SampleDeployment(SampleDeployment.END).timeline().snapshotAt(SampleDeployment.START);
    private final RecordedTimeline timeline = new RecordedTimeline();

    PhaseReaderTest() {
        from(0, Service.SERVED);
    }

    @Test
    void refusedWritesAndMissingSlotsAreOutagesThoughNoNodeFailed() {
        from(20, refused(Cause.MEMORY));
        from(24, new Service.Refused(Cause.NO_MASTER, Optional.empty()));
        from(28, Service.SERVED);

        assertThat(bar(40)).containsExactly("HEALTHY 0", "red REFUSED 20", "red UNSERVED 24", "SERVED 28");
    }

    @Test
    void aSilenceThatTheLedgerDoesNotConfirmIsNeverRed() {
        timeline.append(new TraceEvent.Answering(10 * SECOND, HOST02_6381, false));
        poll(20, Service.UNKNOWN, Span.at(10 * SECOND));
        from(30, Service.SERVED);
        timeline.append(new TraceEvent.Answering(30 * SECOND, HOST02_6381, true));

        assertThat(Phase.of(timeline, 40 * SECOND))
                .extracting(Phase::clients)
                .containsExactly(Clients.SERVED, Clients.UNKNOWN, Clients.SERVED);
    }

    @Test
    void theSecondsAfterAConnectionWasOpenedAgainAreNoOutage() {
        poll(13, Service.UNKNOWN, Span.at(10 * SECOND));
        from(14, Service.SERVED);

        assertThat(bar(20)).containsExactly("CALM 0");
    }

    @Test
    void theBarDoesNotClaimServiceWhileItIsUnknown() {
        from(10, refused(Cause.MEMORY));
        from(20, Service.SERVED);
        poll(40, Service.UNKNOWN, Span.at(30 * SECOND));

        assertThat(bar(50)).endsWith("SERVED 20", "UNKNOWN 30");
    }

    @Test
    void anOutageBeginsWhenItsMasterFallsSilentAlthoughItIsProvenLater() {
        timeline.append(new TraceEvent.Answering(10 * SECOND, HOST02_6381, false));
        poll(17, Service.UNKNOWN, Span.at(9 * SECOND));
        poll(25, LOST, new Span(9 * SECOND, 11 * SECOND));

        assertThat(bar(30)).endsWith("red SILENT 10");
    }

    @Test
    void aRefusalThatOnlyAProbeHasFoundMayBeOlder() {
        poll(30, refused(Cause.PAUSED), new Span(5 * SECOND, 30 * SECOND));

        assertThat(Phase.of(timeline, 40 * SECOND).getLast().mayBeOlder()).isTrue();
    }

    @Test
    void aPromotionDoesNotHideThatKeysAreStillAway() {
        from(10, LOST);
        publish(10, "+sdown");
        timeline.append(new TraceEvent.Promoted(15 * SECOND, HOST01_6382, HOST02_6381, 7));
        from(40, Service.SERVED);

        assertThat(bar(50)).containsExactly("HEALTHY 0", "red SUSPECTED 10", "red UNSERVED 15", "SERVED 40");
    }

    @Test
    void aStuckFailoverEndsWithItsOutage() {
        from(10, LOST);
        publish(10, "+sdown");
        publish(12, "-failover-abort-no-good-slave");
        from(14, Service.SERVED);

        assertThat(bar(20)).endsWith("red STUCK 12", "SERVED 14");
    }

    @Test
    void twoMastersAreASplitBrainAndNoOutage() {
        from(10, new Service.Contested(HOST01_6382, HOST02_6381));
        from(50, Service.SERVED);

        assertThat(bar(60)).containsExactly("HEALTHY 0", "red SPLIT 10", "SERVED 50");
    }

    @Test
    void anOutageThatReachesIntoAnIncidentShowsItsWholeLength() {
        from(5, refused(Cause.MEMORY));
        timeline.append(new TraceEvent.FaultInjected(20 * SECOND, new Fault.KillHost("host03")));
        from(40, Service.SERVED);

        assertThat(bar(50)).containsSubsequence("red REFUSED 5", "SERVED 40");
    }

    @Test
    void theTimeBeforeAnIncidentKeepsItsOutages() {
        from(10, refused(Cause.MEMORY));
        from(20, Service.SERVED);
        timeline.append(new TraceEvent.FaultInjected(200 * SECOND, new Fault.KillHost("host03")));
        Phase before = Phase.of(timeline, 210 * SECOND).getFirst();

        assertThat(before.kind()).isEqualTo(Phase.Kind.BEFORE);
        assertThat(Phase.outagesWithin(before, timeline))
                .containsExactly(new Phase(Phase.Kind.EARLIER, Clients.HARMED, 10 * SECOND, 20 * SECOND, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+reset-master", "-monitor"})
    void aResetEndsTheSuspicionOfAMasterThatServes(String event) {
        publish(10, "+sdown");
        publish(15, event);

        assertThat(bar(30)).endsWith("SUSPECTED 10", "RESET 15");
    }

    @Test
    void aResetDoesNotEndTheOutageOfADeadMaster() {
        from(10, LOST);
        publish(10, "+sdown");
        publish(15, "+reset-master");
        publish(25, "+sdown");

        assertThat(bar(30)).endsWith("red SUSPECTED 10", "red UNSERVED 15", "red SUSPECTED 25");
    }

    @Test
    void serversThatBecomeAClusterHaveNoOutage() {
        Service none = new Service.Refused(Cause.NO_MASTER, Optional.empty());
        timeline.append(snapshot(5, none, Span.at(0))
                .with(well.topology()
                        .with(well.topology().nodes().stream()
                                .map(node -> node.asMaster(SlotSet.EMPTY))
                                .toList())));
        from(8, refused(Cause.CLUSTER_DOWN));
        from(10, Service.SERVED);
        assertThat(bar(20)).containsExactly("CALM 0");

        from(30, none);
        assertThat(bar(40)).endsWith("red UNSERVED 30");
    }

    private static Service refused(Cause cause) {
        return new Service.Refused(cause, Optional.of(HOST02_6381));
    }

    private void from(long second, Service service) {
        poll(second, service, Span.at(second * SECOND));
    }

    private void poll(long second, Service service, Span began) {
        timeline.append(snapshot(second, service, began));
    }

    private DeploymentSnapshot snapshot(long second, Service service, Span began) {
        return new DeploymentSnapshot(
                        second * SECOND, well.topology(), well.hosts(), well.nodes(), well.health(), ProbeReport.NONE)
                .withStretches(List.of(new Stretch(Shard.CLUSTER, SlotSet.ALL, service, began)));
    }

    private void publish(long second, String event) {
        timeline.append(
                new TraceEvent.SentinelPublished(second * SECOND, SENTINEL, event, "master shop 10.0.0.2 6379"));
    }

    /** The name and the start of each phase. */
    private List<String> bar(long second) {
        return Phase.of(timeline, second * SECOND).stream()
                .map(phase -> (phase.colour() == Token.DANGER ? "red " : "") + phase.kind() + " "
                        + phase.fromMicros() / SECOND)
                .toList();
    }
}
