package org.clusterarium.views.doctor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.UserLogins;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;

/** Surveys of the sample with something wrong. */
final class Damage {
    private static final SlotSet HOLE = SlotSet.of(new SlotRange(100, 200));

    private Damage() {}

    static ClusterSurvey hole() {
        return SampleOperations.survey(start(), holed());
    }

    /** The polls that go with {@link #hole}. */
    static Timeline polledHole() {
        DeploymentSnapshot whole = start();
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(new DeploymentSnapshot(
                whole.timeMicros(), holed(), whole.hosts(), whole.nodes(), whole.health(), whole.probe()));
        return timeline;
    }

    /** An outage that only a survey shows: a master has keys that it shows in none of its slots. */
    static ClusterSurvey hiddenKeys() {
        ClusterSurvey whole = SampleOperations.survey(start());
        ClusterObservation seen = whole.observation();
        Map<NodeId, ServerState> facts = new TreeMap<>(seen.facts());
        facts.computeIfPresent(
                SampleDeployment.HOST01_6381,
                (_, state) -> state.with(new ServerState.Probes(
                        0,
                        false,
                        Set.of(),
                        0,
                        7,
                        Optional.empty(),
                        ServerState.ConfigAccess.NOT_FORBIDDEN,
                        UserLogins.UNKNOWN,
                        ReplicaLogin.UNKNOWN,
                        Optional.empty(),
                        ClusterSettings.UNKNOWN,
                        Optional.empty())));
        return new ClusterSurvey(
                whole.timeMicros(),
                new ClusterObservation(seen.views(), seen.domains(), facts, seen.currentEpochs(), seen.configuration()),
                whole.picture(),
                whole.holdings(),
                List.of());
    }

    /** Nothing but a replica that could not be asked. */
    static ClusterSurvey silentReplica() {
        ClusterSurvey whole = SampleOperations.survey(start());
        ClusterObservation seen = whole.observation();
        Map<NodeId, ServerState> facts = new TreeMap<>(seen.facts());
        facts.remove(SampleDeployment.HOST02_6382);
        return new ClusterSurvey(
                whole.timeMicros(),
                new ClusterObservation(seen.views(), seen.domains(), facts, seen.currentEpochs(), seen.configuration()),
                whole.picture(),
                whole.holdings(),
                List.of());
    }

    /** A node that does not answer, so that its own view is missing. */
    static ClusterSurvey without(NodeId node) {
        ClusterSurvey silent = SampleOperations.survey(start());
        ClusterObservation seen = silent.observation();
        return new ClusterSurvey(
                silent.timeMicros(),
                new ClusterObservation(
                        seen.views().stream()
                                .filter(view -> !view.observer().equals(node))
                                .toList(),
                        seen.domains(),
                        seen.facts(),
                        seen.currentEpochs(),
                        seen.configuration()),
                silent.picture(),
                silent.holdings(),
                List.of());
    }

    private static DeploymentSnapshot start() {
        return new SampleDeployment(SampleDeployment.START).timeline().snapshotAt(SampleDeployment.START);
    }

    private static ClusterTopology holed() {
        return new ClusterTopology(
                Shape.CLUSTER,
                start().topology().nodes().stream()
                        .map(node -> node.withSlots(node.slots().minus(HOLE)))
                        .toList());
    }

    /** As while an operation moves slots. */
    static ClusterSurvey manyOpenSlots() {
        return manyOpenSlots(SampleDeployment.HOST01_6381);
    }

    static ClusterSurvey manyOpenSlots(NodeId where) {
        return manyOpenSlots(where, slot -> SampleDeployment.HOST02_6381);
    }

    /** Slots with different targets are not described in one sentence. */
    static ClusterSurvey manyOpenSlots(NodeId where, IntFunction<NodeId> targetOfSlot) {
        List<OpenSlot> open = IntStream.range(0, 500)
                .mapToObj(slot -> new OpenSlot(slot, OpenSlot.Direction.MIGRATING, targetOfSlot.apply(slot)))
                .toList();
        return SampleOperations.survey(
                start(),
                start().topology()
                        .with(start().topology().nodes().stream()
                                .map(node -> node.id().equals(where) ? node.withOpenSlots(open) : node)
                                .toList()));
    }

    /** A hole, a slot left open, a node of another mind, one that is silent, settings that differ and epochs that lag. */
    static ClusterSurvey everything() {
        ClusterSurvey hole = hole();
        Map<NodeId, Map<String, String>> configuration = new TreeMap<>();
        Map<NodeId, Long> epochs = new TreeMap<>();
        List<NodeView> views = hole.observation().views().stream()
                .filter(view -> !view.observer().equals(SampleDeployment.HOST02_6382))
                .map(view -> {
                    boolean odd = view.observer().equals(SampleDeployment.HOST03_6381);
                    configuration.put(view.observer(), Map.of("maxmemory", odd ? "0" : "1gb", "databases", "16"));
                    epochs.put(view.observer(), odd ? 6L : 7L);
                    return odd ? new NodeView(view.observer(), opened(view.topology())) : view;
                })
                .toList();
        ClusterObservation seen = hole.observation();
        return new ClusterSurvey(
                hole.timeMicros(),
                new ClusterObservation(views, seen.domains(), seen.facts(), epochs, configuration),
                hole.picture(),
                hole.holdings(),
                List.of(new Trouble(
                        NodeAddress.of("127.0.0.12", 6382),
                        TroubleKind.REFUSED,
                        "connection refused",
                        hole.timeMicros())));
    }

    private static ClusterTopology opened(ClusterTopology topology) {
        OpenSlot open = new OpenSlot(12_000, OpenSlot.Direction.MIGRATING, SampleDeployment.HOST01_6381);
        return new ClusterTopology(
                Shape.CLUSTER,
                topology.nodes().stream()
                        .map(node -> node.id().equals(SampleDeployment.HOST03_6381) ? odd(node, open) : node)
                        .toList());
    }

    private static ClusterNode odd(ClusterNode node, OpenSlot open) {
        return node.withSlots(node.slots().minus(SlotSet.of(new SlotRange(16_000, 16_383))))
                .withOpenSlots(List.of(open));
    }
}
