package org.clusterarium.screenshots.scene;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.workload.ProbeKeys;

/** Surveys a virtual lab deterministically. Nodes are queried in a fixed order in virtual time, so that equal labs give equal surveys. */
final class FrozenSurvey {
    /** All replies arrive within this time. */
    private static final long SURVEY_MICROS = 200_000;

    private final VirtualLab lab;
    private final Map<NodeId, Map<String, String>> configuration = new TreeMap<>();
    private final Map<Integer, Map<NodeId, Long>> holdings = new TreeMap<>();
    private final long[] keys = new long[HashSlot.COUNT];
    private final long[] bytes = new long[HashSlot.COUNT];

    private FrozenSurvey(VirtualLab lab) {
        this.lab = lab;
    }

    /**
     * Surveys the lab.
     *
     * @param measures {@link Measure#TRAFFIC} is never known: the nodes do not count it
     */
    static ClusterSurvey at(VirtualLab lab, Set<Measure> measures) {
        return new FrozenSurvey(lab).survey(measures);
    }

    private ClusterSurvey survey(Set<Measure> measures) {
        List<NodeObservation> answers = lab.observations();
        List<NodeView> views = MemberViews.of(answers);
        ClusterTopology merged = MergedView.of(views);
        boolean keysWanted = measures.contains(Measure.KEYS) || measures.contains(Measure.BYTES);
        boolean bytesWanted = measures.contains(Measure.BYTES);
        Map<NodeId, ServerState> facts = new TreeMap<>();
        Map<NodeId, Long> epochs = new TreeMap<>();
        for (NodeObservation answer : answers) {
            NodeId node = answer.id().orElseThrow();
            facts.put(node, facts(answer));
            epochs.put(node, answer.cluster().currentEpoch());
            ConfigurationCheck.PARAMETERS.forEach(parameter -> askConfiguration(answer, parameter));
        }
        // skip the slots of dead masters: thousands of queries about them would show as commands per second
        SlotSet ofDead = SlotSet.union(merged.masters().stream()
                .filter(master -> !facts.containsKey(master.id()))
                .map(ClusterNode::slots));
        SlotHoldings.slotsInQuestion(views).minus(ofDead).stream()
                .forEach(slot -> merged.masters().forEach(master -> askHolding(master, slot)));
        for (ClusterNode master : merged.masters()) {
            count(master, keysWanted, bytesWanted);
        }
        lab.runFor(SURVEY_MICROS);
        FailureDomains hosts = FailureDomains.of(lab.latest());
        return new ClusterSurvey(
                lab.nowMicros(),
                new ClusterObservation(views, hosts, facts, epochs, configuration),
                new ClusterPicture(
                        merged,
                        hosts,
                        facts,
                        new SlotFigures(load(keys, keysWanted), load(bytes, bytesWanted), Optional.empty())),
                new SlotHoldings(holdings),
                List.of());
    }

    private static Optional<SlotLoad> load(long[] perSlot, boolean wanted) {
        return wanted ? Optional.of(SlotLoad.of(perSlot)) : Optional.empty();
    }

    /** The nodes have no limit of memory. */
    private static ServerState facts(NodeObservation answer) {
        return ServerState.of(answer.info(), false);
    }

    private void count(ClusterNode master, boolean keysWanted, boolean bytesWanted) {
        master.slots().stream().forEach(slot -> {
            if (keysWanted) {
                askNumber(master, count -> keys[slot] = count, "CLUSTER", "COUNTKEYSINSLOT", "" + slot);
            }
            if (bytesWanted) {
                askNumber(master, size -> bytes[slot] = size, "MEMORY", "USAGE", ProbeKeys.key(slot));
            }
        });
    }

    private void askHolding(ClusterNode master, int slot) {
        BiConsumer<NodeId, Long> note = (node, count) ->
                holdings.computeIfAbsent(slot, unseen -> new TreeMap<>()).put(node, count);
        askNumber(master, count -> note.accept(master.id(), count), "CLUSTER", "COUNTKEYSINSLOT", "" + slot);
    }

    private void askNumber(ClusterNode node, Consumer<Long> note, String command, String... arguments) {
        lab.gateway().send(node.address(), NodeCommand.of(command, arguments)).thenAccept(reply -> {
            if (reply instanceof NodeReply.Int number) {
                note.accept(number.value());
            }
        });
    }

    private void askConfiguration(NodeObservation node, String parameter) {
        lab.gateway()
                .send(node.address(), NodeCommand.of("CONFIG", "GET", parameter))
                .thenAccept(reply -> {
                    if (reply instanceof NodeReply.Array pair && pair.items().size() == 2) {
                        pair.items()
                                .get(1)
                                .text()
                                .ifPresent(value -> configuration
                                        .computeIfAbsent(node.id().orElseThrow(), unseen -> new TreeMap<>())
                                        .put(parameter, value));
                    }
                });
    }
}
