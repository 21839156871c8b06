package org.clusterarium.views.words;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.ShortNames;
import org.clusterarium.model.topology.SlotSet;

/** Formats the findings of a check for the window and the command line: the problem, why it matters, and the remedy. Needs no UI toolkit. */
public final class FindingWords {
    private final Messages texts;
    private final FindingArguments facts;
    private final NodeNaming names;
    private final int maxListed;
    private final int allNodes;

    /**
     * @param names returns a node's display name
     * @param maxListed the maximum number of nodes or slot ranges to list; the rest is only counted; at least 1
     */
    public FindingWords(Locale language, NodeNaming names, int maxListed) {
        this(language, names, maxListed, 0);
    }

    private FindingWords(Locale language, NodeNaming names, int maxListed, int allNodes) {
        this.texts = Messages.of(FindingWords.class, "Finding", language);
        this.facts = new FindingArguments(texts, language, names, maxListed, allNodes);
        this.names = names;
        this.maxListed = maxListed;
        this.allNodes = allNodes;
    }

    /** Returns a formatter for a survey in which this many nodes replied. A finding about all of them, or reported by all, then omits their names. */
    public FindingWords withNodeCount(int nodes) {
        return new FindingWords(texts.locale(), names, maxListed, nodes);
    }

    /** A formatter for a terminal: it truncates no list. */
    public static FindingWords forTerminal(ClusterTopology topology, Locale language) {
        return forTerminal(topology, Map.of(), language);
    }

    /**
     * A formatter for a terminal that also names non-members.
     *
     * @param others the addresses of non-members, such as Sentinels
     */
    public static FindingWords forTerminal(ClusterTopology topology, Map<NodeId, NodeAddress> others, Locale language) {
        return new FindingWords(language, ShortNames.of(topology, others), Integer.MAX_VALUE);
    }

    /** Describes the problem in one sentence without a full stop. */
    public String what(Finding finding) {
        String ofAll = kind(finding) + ".all";
        if (allNodes > 1 && texts.has(ofAll) && FindingSubjects.nodes(finding).size() == allNodes) {
            return texts.get(ofAll, allNodes);
        }
        return texts.get(kind(finding) + ".what", facts.arguments(finding));
    }

    /** Describes a group of findings in a few words, for a line with room for two such texts. Empty except for frequent kinds of findings. */
    public Optional<String> brief(List<Finding> alike, List<Finding> all) {
        String key = kind(alike.get(0)) + ".brief" + briefVariant(alike, all);
        List<NodeId> named = alike.stream()
                .flatMap(finding -> switch (finding) {
                    // the subjects of a finding are servers only
                    case SentinelFinding.Silent silent -> Stream.of(silent.sentinel());
                    case SentinelFinding.Dead dead -> Stream.of(dead.sentinel());
                    default -> FindingSubjects.nodes(finding).stream();
                })
                .distinct()
                .sorted(Comparator.comparing(names::of))
                .toList();
        int last = Math.max(0, named.size() - 1);
        return Optional.of(key)
                .filter(texts::has)
                .map(known -> texts.get(
                        known,
                        alike.size(),
                        nodes(named),
                        nodes(named.subList(0, last)),
                        nodes(named.subList(last, named.size())),
                        named.size()));
    }

    private static String briefVariant(List<Finding> alike, List<Finding> all) {
        boolean isDown = all.stream().anyMatch(SlotFinding.ClusterDown.class::isInstance);
        return switch (alike.getFirst()) {
            case SlotFinding.SlotsOfFailedOwner slots
            when alike.size() == 1 && FindingSubjects.isBack(slots.owner(), all) -> ".back";
            // with full coverage, a master that is down stops the keys of all masters
            case SlotFinding.SlotsOfFailedOwner _ when isDown -> FindingSubjects.outageVariant(all);
            case SlotFinding.SlotsWithoutOwner _ when isDown -> ".all";
            case ServiceFinding.DiskRefused disk when disk.refusesWrites() -> ".outage";
            // the short text of a hindered failover must tell its reason
            case SentinelFinding.MasterDown down when alike.size() == 1 -> "." + down.hindrance();
            default -> "";
        };
    }

    /**
     * Describes findings, with one sentence for each group of similar ones. For example, a killed reshard leaves hundreds of open slots.
     *
     * @return the sentences, keyed by the findings that each describes
     */
    public Map<List<Finding>, String> describeGrouped(List<Finding> findings) {
        Map<List<Finding>, String> sentences = new LinkedHashMap<>();
        alike(findings).forEach(group -> sentences.put(group, group.size() == 1 ? what(group.get(0)) : many(group)));
        return sentences;
    }

    /** Groups the findings that are described in one sentence. */
    public static List<List<Finding>> alike(List<Finding> findings) {
        Map<Object, List<Finding>> alike = new LinkedHashMap<>();
        for (Finding finding : findings) {
            alike.computeIfAbsent(groupKey(finding), first -> new ArrayList<>()).add(finding);
        }
        return List.copyOf(alike.values());
    }

    /** The grouping key: findings with equal keys are described in one sentence. */
    private static Object groupKey(Finding finding) {
        return switch (finding) {
            case SlotFinding.OfOpenSlot f ->
                List.of(f.getClass(), f.node(), f.slot().direction(), f.slot().peer());
            case PlacementFinding.MasterWithoutReplica f -> f.getClass();
            case MembershipFinding.NodeFailed f -> f.getClass();
            case MembershipFinding.NotAsked f -> f.getClass();
            case PlacementFinding.ReplicasInZoneOfMaster f -> List.of(f.getClass(), f.zone());
            case PlacementFinding.ReplicasOnHostOfMaster f -> List.of(f.getClass(), f.host());
            default -> finding;
        };
    }

    private String many(List<Finding> alike) {
        Finding first = alike.get(0);
        Object[] arguments = facts.arguments(first);
        if (first instanceof SlotFinding.OfOpenSlot) {
            arguments[1] = slots(SlotSet.ofSlots(alike.stream()
                    .map(finding -> ((SlotFinding.OfOpenSlot) finding).slot().slot())
                    .toList()));
        } else {
            arguments[0] = nodes(FindingSubjects.nodes(alike));
        }
        return texts.get(kind(first) + ".many", arguments);
    }

    /** Why it matters. */
    public String why(Finding finding) {
        String variant = "";
        if (finding instanceof ConfigurationFinding.ConfigurationDiffers f) {
            variant = f.parameter().startsWith(FindingArguments.MEMORY)
                    ? ".memory"
                    : ConfigurationCheck.needsRestart(f.parameter()) ? ".restart" : "";
        }
        return texts.get(kind(finding) + ".why" + variant, facts.arguments(finding));
    }

    /** The remedy, or why the user must decide, whatever the deployment is. {@link Advice} fits it to one. */
    public String help(Finding finding) {
        return help(finding, List.of());
    }

    /** @param variants endings of keys; the first one that has a text replaces the general text */
    String help(Finding finding, List<String> variants) {
        if (finding instanceof ConfigurationFinding.ConfigurationDiffers f
                && ConfigurationCheck.needsRestart(f.parameter())) {
            return texts.get("ConfigurationDiffers.help.restart");
        }
        if (finding instanceof PlacementFinding.ReplicaOfNoMaster) {
            return texts.get("ReplicaOfNoMaster.help");
        }
        String key = switch (finding.remedy()) {
            case DECIDE, REPAIR, WAIT -> kind(finding) + ".help";
            default -> "help." + finding.remedy().name();
        };
        return texts.get(
                variants.stream()
                        .map(key::concat)
                        .filter(texts::has)
                        .findFirst()
                        .orElse(key),
                facts.arguments(finding));
    }

    /** The advice for a finding that improves by itself, as {@link org.clusterarium.model.check.Progress} has found. */
    public String waitingHelp() {
        return texts.get("help.WAIT");
    }

    Messages texts() {
        return texts;
    }

    /** How bad it is, in a word. */
    public String severity(Finding.Severity severity) {
        return texts.get("severity." + severity.name());
    }

    /** What the state means for clients. It promises nothing about failures that could not be checked. */
    public String meaning(Health health) {
        if (health.hasLostKeys()) {
            return texts.get("state.lost");
        }
        return health.state() == HealthState.HEALTHY && health.isFailoverUnproven()
                ? texts.get(health.isProvided() ? "state.provided" : "state.unproven")
                : meaning(health.state());
    }

    /** A state in a word, such as "At risk". */
    public String name(HealthState state) {
        return texts.get("state." + state + ".name");
    }

    /** What a state means for clients. */
    public String meaning(HealthState state) {
        return texts.get("state." + state);
    }

    /** A state's name together with its meaning. */
    public String state(HealthState state) {
        return texts.get("state", name(state), meaning(state));
    }

    private static String kind(Finding finding) {
        return WireNames.of(finding);
    }

    public String nodes(List<NodeId> ids) {
        return facts.nodes(ids);
    }

    public String slots(SlotSet slots) {
        return facts.slots(slots);
    }
}
