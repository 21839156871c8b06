package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.recording.RecordingCodec;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.junit.jupiter.api.Test;

/** What the nodes of a lab are called. */
class VirtualNamesTest {
    private static final long SECOND = 1_000_000;

    @Test
    void mastersAreNamedInTheOrderOfTheirSlotsAndKeepTheirNamesInAFailover() {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7000, 2_000), 1));
        Map<NodeId, String> first = names(lab.latest());
        assertThat(first.values()).containsExactlyInAnyOrder("A", "B", "C", "A2", "B2", "C2");
        assertThat(ownerOfSlotZero(lab)).isEqualTo("A");

        lab.inject(new Fault.KillHost("host01"));
        lab.runUntil(any -> lab.happened(TraceEvent.Promoted.class), 30 * SECOND);
        lab.inject(new Fault.HealAll());
        lab.runFor(5 * SECOND);

        assertThat(ownerOfSlotZero(lab)).isEqualTo("A2");
        assertThat(names(lab.latest())).isEqualTo(first);
    }

    @Test
    void aRecordingHasTheNamesOfServersAndSentinels() throws IOException {
        DeploymentSnapshot now = sentinels().latest();
        StringBuilder text = new StringBuilder();
        RecordingCodec.write(
                new Recording("test", now.timeMicros(), now.timeMicros(), List.of(now), List.of(), List.of()), text);

        Map<NodeId, String> read = names(RecordingCodec.read(new StringReader(text.toString()))
                .snapshots()
                .getFirst());

        assertThat(now.sentinels().all().stream().map(SentinelReport::key).map(read::get))
                .containsExactly("S1", "S2", "S3");
        assertThat(read).isEqualTo(names(now)).containsValues("A", "A2");
    }

    @Test
    void aServerKeepsItsNameAtANewAddress() {
        VirtualLab lab = sentinels();
        Map<NodeId, String> first = names(lab.latest());

        lab.inject(new Fault.KillHost("host01"));
        lab.runFor(SECOND);
        lab.inject(new Fault.MoveHost("host01"));
        lab.inject(new Fault.BootHost("host01"));
        lab.runFor(SECOND);

        NodeId moved = lab.nodes().getFirst().id();
        assertThat(first).doesNotContainKey(moved);
        assertThat(names(lab.latest())).containsEntry(moved, "A");
    }

    private static VirtualLab sentinels() {
        return VirtualLab.form(new VirtualLab.Options("test", LabOptions.SENTINELS, 1));
    }

    private static String ownerOfSlotZero(VirtualLab lab) {
        return lab.latest().topology().masters().stream()
                .filter(master -> master.slots().contains(0))
                .map(master ->
                        new LabNames(lab.latest().hosts()).of(master.id()).orElse(""))
                .findFirst()
                .orElse("");
    }

    private static Map<NodeId, String> names(DeploymentSnapshot snapshot) {
        return new LabNames(snapshot.hosts()).all();
    }

    @Test
    void aRemovedServerKeepsItsNameBecauseSentinelsStillTellOfIt() {
        VirtualLab lab = sentinels();
        LabNode first = lab.nodes().getFirst();

        lab.removeNode(first.address());
        lab.runFor(2 * SECOND);

        assertThat(names(lab.latest())).containsEntry(first.id(), "A");
        assertThat(names(lab.latest()).keySet())
                .filteredOn(lab.latest().hosts().getFirst()::hasRemoved)
                .containsExactly(first.id());
    }
}
