package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.views.scene.RowChoice.Order;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.FindingSubjects;
import org.clusterarium.views.words.NodeNames;

/**
 * The nodes of one row: a shard, the servers of one master of Sentinels, or all Sentinels.
 *
 * @param name what the Sentinels call its master
 * @param members the master that clients should use comes first
 */
record ShardRow(Optional<String> name, List<Actor> members) {
    private enum Key {
        SENTINELS
    }

    /** Deals the actors out to their rows, and sorts those. */
    static List<ShardRow> of(Moment moment, Collection<Actor> actors, PlannedChanges plan, Loads loads, Order order) {
        ClusterTopology topology = moment.snapshot().topology();
        Map<NodeId, String> names = moment.masterNames();
        Set<NodeId> serving = Moment.serving(moment.snapshot());
        Map<Object, List<Actor>> byKey = new LinkedHashMap<>();
        for (Actor actor : actors) {
            // a server that a plan adds stands beside its future master
            NodeId member = topology.node(actor.id()).isPresent()
                    ? actor.id()
                    : plan.masters().getOrDefault(actor.id(), actor.id());
            int shard = moment.shards().of(member);
            Object key = actor.kind() == Actor.Kind.SENTINEL
                    ? Key.SENTINELS
                    : names.containsKey(member)
                            ? names.get(member)
                            : shard >= 0 ? (Object) shard : topology.topMaster(member);
            byKey.computeIfAbsent(key, first -> new ArrayList<>()).add(actor);
        }
        Comparator<Actor> leadFirst = Comparator.comparing((Actor actor) -> !serving.contains(actor.id()))
                .thenComparing(actor -> serving.contains(actor.id())
                        && (actor.isDown() || actor.note().ink() == Token.DANGER))
                .thenComparing(actor -> actor.kind() != Actor.Kind.MASTER || actor.isDown())
                .thenComparing(Actor::name, NodeNames.BY_NAME);
        return byKey.entrySet().stream()
                .map(row -> new ShardRow(
                        row.getKey() instanceof String name ? Optional.of(name) : Optional.empty(),
                        row.getValue().stream().sorted(leadFirst).toList()))
                .sorted(Comparator.comparing((ShardRow row) -> !row.isOfSentinels())
                        .thenComparing(comparator(order, loads))
                        .thenComparing(row -> row.name().isEmpty())
                        .thenComparing(row -> row.name().orElse(""))
                        .thenComparingInt(ShardRow::largestRangeStart)
                        .thenComparing(row -> row.lead().name(), NodeNames.BY_NAME))
                .toList();
    }

    private static Comparator<ShardRow> comparator(Order order, Loads loads) {
        return switch (order) {
            case USUAL -> (_, _) -> 0;
            case MASTER -> Comparator.comparing(row -> row.lead().name(), NodeNames.BY_NAME);
            case MEMORY ->
                Comparator.comparingDouble(row ->
                        -loads.of(row.lead().id()).map(loads::memoryShare).orElse(-1.0));
            case COMMANDS ->
                Comparator.comparingDouble(row ->
                        -loads.of(row.lead().id()).map(loads::commandsShare).orElse(-1.0));
        };
    }

    /** A few slots that move leave this as it is. */
    private int largestRangeStart() {
        return lead().slots().ranges().stream()
                .max(Comparator.comparingInt(SlotRange::size))
                .map(SlotRange::first)
                .orElse(HashSlot.COUNT);
    }

    Actor lead() {
        return members.getFirst();
    }

    boolean isOfSentinels() {
        return lead().kind() == Actor.Kind.SENTINEL;
    }

    boolean isSplit(Moment moment) {
        Set<NodeId> rivals = moment.snapshot().rivals();
        return members.stream().anyMatch(member -> rivals.contains(member.id()) && !member.isDown());
    }

    /** The state of this row alone: the worst of what its nodes show, and of the findings about them. */
    HealthState state(Moment moment) {
        Set<NodeId> ids = members.stream().map(Actor::id).collect(Collectors.toSet());
        return moment.findings().stream()
                .filter(finding -> FindingSubjects.nodes(finding).stream().anyMatch(ids::contains)
                        || finding instanceof SentinelFinding
                                && name.filter(Records.parts(finding)::contains).isPresent())
                .map(Finding::state)
                .reduce(shownState(moment), (one, other) -> one.compareTo(other) <= 0 ? one : other);
    }

    private HealthState shownState(Moment moment) {
        if (isSplit(moment)
                || lead().note().ink() == Token.DANGER
                || lead().role().ink() == Token.DANGER) {
            return HealthState.OUTAGE;
        } else if (lead().isDown()) {
            return HealthState.UNKNOWN;
        }
        return isTroubled() ? HealthState.AT_RISK : HealthState.HEALTHY;
    }

    boolean isTroubled() {
        return members.stream().anyMatch(member -> member.isDown() || member.isTroubled());
    }
}
