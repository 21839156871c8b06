package org.clusterarium.views.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.BusLink;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class InspectorViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final SelectionViewModel selection = new SelectionViewModel();
    private final InspectorViewModel inspector = new InspectorViewModel(
            moment,
            selection,
            node -> node.equals(SampleDeployment.HOST01_6381) ? 100 << 20 : 0,
            Messages.of(InspectorViewModel.class, "Inspector", Locale.ENGLISH));

    private String value(String label) {
        return inspector.node().get().orElseThrow().fields().stream()
                .filter(field -> field.label().equals(label))
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Test
    void memoryIsShownWithItsLimit() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));

        selection.node().set(Optional.of(SampleDeployment.HOST01_6381));
        assertThat(value("Memory")).containsPattern(" of 100.0.MiB$");
        selection.node().set(Optional.of(SampleDeployment.HOST01_6382));
        assertThat(value("Memory")).doesNotContain(" of ");
    }

    @Test
    void nothingSelectedShowsNothing() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));

        assertThat(inspector.node().get()).isEmpty();
        assertThat(inspector.slot().get()).isEmpty();
    }

    @Test
    void theFieldsOfANodeFollowTheMoment() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));
        selection.node().set(Optional.of(SampleDeployment.HOST01_6382));

        moment.seek(SampleDeployment.KILL - 1);
        assertThat(value("Role")).isEqualTo("replica");
        assertThat(inspector.node().get().orElseThrow().fields())
                .extracting(InspectorViewModel.Field::label)
                .startsWith("Memory", "Commands", "Clients", "Lag");
        assertThat(value("Master")).isEqualTo("host02:6381");
        moment.seek(SampleDeployment.PROMOTION);
        assertThat(value("Role")).isEqualTo("master");
        assertThat(value("Slots")).isEqualTo("5,462 slots: 5461-10922");
        assertThat(value("Config epoch")).isEqualTo("7");
    }

    @Test
    void aRangeIsDescribedAsAWhole() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));
        selection.slot().set(5_470);
        selection.slots().set(SlotSet.of(new SlotRange(5_400, 5_470)));

        assertThat(inspector.slot().get().orElseThrow().asText())
                .isEqualTo("71 slots selected\nRanges: 5400-5470\nOwners: host01:6381 (61), host02:6381 (10)\n");
    }

    @Test
    void thousandsOfOpenSlotsShareOneField() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END + 1);
        DeploymentSnapshot last = at(sample.timeline().snapshotAt(SampleDeployment.END), SampleDeployment.END + 1);
        List<ClusterNode.OpenSlot> open = IntStream.range(0, 5_000)
                .mapToObj(slot -> new ClusterNode.OpenSlot(
                        slot, ClusterNode.OpenSlot.Direction.IMPORTING, SampleDeployment.HOST01_6381))
                .toList();
        ((RecordedTimeline) sample.timeline())
                .append(last.with(last.topology()
                        .with(last.topology().nodes().stream()
                                .map(node -> node.id().equals(SampleDeployment.HOST03_6381)
                                        ? node.withOpenSlots(open)
                                        : node)
                                .toList())));
        moment.deployment().set(Optional.of(sample));

        selection.node().set(Optional.of(SampleDeployment.HOST03_6381));

        assertThat(value("Open slot")).isEqualTo("5,000 slots are coming from host01:6381");
    }

    @Test
    void missingBusLinksAndTheQueuesOfTheOthersAreShown() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END + 1);
        RecordedTimeline timeline = (RecordedTimeline) sample.timeline();
        List<BusLink> links = List.of(
                new BusLink(SampleDeployment.HOST02_6381, true, 0, 300),
                new BusLink(SampleDeployment.HOST03_6381, true, 0, 4_000),
                new BusLink(SampleDeployment.HOST03_6381, false, 0, 0));
        timeline.append(at(timeline.snapshotAt(SampleDeployment.END), SampleDeployment.END + 1)
                .withLinks(Map.of(SampleDeployment.HOST01_6381, links)));
        moment.deployment().set(Optional.of(sample));
        selection.node().set(Optional.of(SampleDeployment.HOST01_6381));

        assertThat(value("Its bus links"))
                .isEqualTo("2 made, 1 accepted; none to host01:6382, host02:6382, host03:6382");
        assertThat(value("Unsent on the bus")).isEqualTo("4.2 KiB, most of it for host03:6381");
        moment.seek(SampleDeployment.START);
        assertThat(inspector.node().get().orElseThrow().fields())
                .extracting(InspectorViewModel.Field::label)
                .doesNotContain("Its bus links");
    }

    private static DeploymentSnapshot at(DeploymentSnapshot snapshot, long timeMicros) {
        return new DeploymentSnapshot(
                timeMicros,
                snapshot.topology(),
                snapshot.hosts(),
                snapshot.nodes(),
                snapshot.health(),
                snapshot.probe(),
                snapshot.views());
    }

    @Test
    void aNodeThatDoesNotAnswerSaysHowOldItsFiguresAre() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.KILL + 3_000_000)));
        selection.node().set(Optional.of(SampleDeployment.HOST02_6381));

        assertThat(value("Answers")).isEqualTo("no, the figures are 3.0 s old");
        assertThat(value("Process")).isEqualTo("terminated");
    }

    @Test
    void aSlotNamesItsOwnerAndWhetherItAnswers() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.KILL + 3_000_000)));
        selection.slot().set(5_600);

        String text = inspector.slot().get().orElseThrow().asText();

        assertThat(text).isEqualTo("Slot 5600\nOwner: host02:6381\nState: does not answer\n");
    }

    @Test
    void onlyANodeOfAClusterHasABus() {
        SampleDeployment sample = new SampleDeployment(SampleDeployment.END + 1);
        DeploymentSnapshot last = sample.timeline().snapshotAt(SampleDeployment.END);
        ((RecordedTimeline) sample.timeline())
                .append(new DeploymentSnapshot(
                        SampleDeployment.END + 1,
                        new ClusterTopology(Shape.REPLICATION, last.topology().nodes()),
                        last.hosts(),
                        last.nodes(),
                        last.health(),
                        last.probe()));
        moment.deployment().set(Optional.of(sample));
        selection.node().set(Optional.of(SampleDeployment.HOST01_6382));
        assertThat(inspector.node().get().orElseThrow().asText()).doesNotContain("Bus port", "Bus link");

        moment.seek(SampleDeployment.PROMOTION);
        assertThat(inspector.node().get().orElseThrow().asText()).contains("Bus port", "Bus link");
    }
}
