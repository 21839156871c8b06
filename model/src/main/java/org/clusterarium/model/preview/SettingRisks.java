package org.clusterarium.model.preview;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.ConfigValue;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Judges new values of configuration options against the state of the nodes. The effects were seen on Redis 4.0 to 8.8 and Valkey 9.1. */
final class SettingRisks {
    private static final String NO_EVICTION = "noeviction";

    /** A fork for a snapshot can pause a large server for this long. */
    private static final long TYPICAL_PAUSE_MILLIS = 1_000;

    private final Plan plan;
    private final ClusterPicture picture;

    private SettingRisks(Plan plan, ClusterPicture picture) {
        this.plan = plan;
        this.picture = picture;
    }

    /** One risk for each option and effect, with all nodes that have it. */
    static List<Risk> risks(Plan plan, ClusterPicture picture) {
        SettingRisks judge = new SettingRisks(plan, picture);
        Map<Map.Entry<SettingEffect, String>, List<NodeId>> nodes = new LinkedHashMap<>();
        judge.steps()
                .forEach(step -> judge.effect(step)
                        .ifPresent(effect -> nodes.computeIfAbsent(
                                        Map.entry(effect, step.parameter()), first -> new ArrayList<>())
                                .add(step.node())));
        List<NodeId> unreachable = plan.unreached();
        // one risk for all unreachable nodes, under the option of the first step
        judge.steps()
                .limit(unreachable.isEmpty() ? 0 : 1)
                .forEach(step -> nodes.put(Map.entry(SettingEffect.NOT_REACHED, step.parameter()), unreachable));
        return nodes.entrySet().stream()
                .<Risk>map(one ->
                        new Risk.Setting(one.getKey().getKey(), one.getKey().getValue(), one.getValue()))
                .toList();
    }

    /** Whether the program knows what this value does to the node. */
    static boolean examines(PlanStep.Configure step, Plan plan, ClusterPicture picture) {
        return !new SettingRisks(plan, picture).effect(step).equals(Optional.of(SettingEffect.NOT_EXAMINED));
    }

    /** A repair chooses its own values, so only those of the user are judged. */
    private Stream<PlanStep.Configure> steps() {
        return plan.steps().stream()
                .filter(step -> plan.kind() == Plan.PlanKind.CONFIGURE && step instanceof PlanStep.Configure)
                .map(PlanStep.Configure.class::cast);
    }

    private Optional<SettingEffect> effect(PlanStep.Configure step) {
        Optional<ClusterNode> found = picture.topology().node(step.node());
        if (found.isEmpty() || !picture.facts().containsKey(step.node())) {
            return Optional.of(SettingEffect.NOT_EXAMINED);
        }
        ClusterNode node = found.get();
        String value = step.value().strip().toLowerCase(Locale.ROOT);
        return switch (step.parameter().replace("slave", "replica")) {
            case "maxmemory" -> ofNumber(value, limit -> memory(node, limit));
            case "maxmemory-policy" -> policy(node, value, step.before());
            case "min-replicas-to-write" -> ofNumber(value, wanted -> replicas(node, wanted));
            case "replica-ignore-maxmemory" ->
                when(
                        value.equals("no")
                                && !node.isMaster()
                                && picture.factsOf(node.id()).isFull(),
                        SettingEffect.MEMORY_FULL);
            case "cluster-announce-ip",
                    "cluster-announce-port",
                    "cluster-announce-tls-port",
                    "cluster-announce-bus-port",
                    "replica-announce-ip",
                    "replica-announce-port" ->
                when(!value.isEmpty() && !value.equals("0"), SettingEffect.ADDRESS_ANNOUNCED);
            case "appendonly" ->
                Optional.of(value.equals("yes") ? SettingEffect.AOF_STARTS : SettingEffect.PERSISTENCE_ENDS);
            case "save" -> Optional.of(value.isEmpty() ? SettingEffect.PERSISTENCE_ENDS : SettingEffect.SNAPSHOTS);
            case "cluster-replica-no-failover" -> when(value.equals("yes"), SettingEffect.NO_FAILOVER);
            case "masteruser", "primaryuser" -> Optional.of(SettingEffect.LOGIN);
            case "maxclients" -> ofNumber(value, limit -> connections(node, limit, isLower(step)));
            case "cluster-node-timeout" -> ofNumber(value, millis -> nodeTimeout(step, millis));
            case "repl-backlog-size" -> ofNumber(value, size -> backlog(node, size, step));
            case "proto-max-bulk-len" ->
                Optional.of(
                        isLower(step) && hasSeparateBuffers(node)
                                ? SettingEffect.REPLICA_DROPS_WRITES
                                : SettingEffect.NOT_EXAMINED);
            case "client-output-buffer-limit" -> outputBuffer(value);
            case "client-query-buffer-limit" -> Optional.of(SettingEffect.REPLICATION_BUFFER);
            case "port", "tls-port", "bind" ->
                Optional.of(
                        picture.topology().has(Capability.BUS)
                                ? SettingEffect.BUS_STAYS
                                : SettingEffect.ADDRESS_CHANGES);
            default -> Optional.of(SettingEffect.NOT_EXAMINED);
        };
    }

    /** The effect of a new {@code client-output-buffer-limit}. Each class of clients has a hard limit, a soft limit and seconds; {@code 0 0} means no limit. */
    private static Optional<SettingEffect> outputBuffer(String value) {
        if (value.matches(".*(replica|slave).*") && !value.matches(".*normal +(?!0 +0 )\\S.*")) {
            return Optional.of(SettingEffect.REPLICATION_BUFFER);
        }
        return when(value.matches(".*(normal|pubsub) +(?!0 +0 )\\S.*"), SettingEffect.CLIENTS_DROPPED);
    }

    private static Optional<SettingEffect> ofNumber(String value, LongFunction<Optional<SettingEffect>> judge) {
        OptionalLong number = ConfigValue.bytes(value);
        return number.isPresent() ? judge.apply(number.getAsLong()) : Optional.of(SettingEffect.NOT_EXAMINED);
    }

    private static Optional<SettingEffect> when(boolean applies, SettingEffect effect) {
        return applies ? Optional.of(effect) : Optional.empty();
    }

    private static boolean isLower(PlanStep.Configure step) {
        return ConfigValue.bytes(step.value()).orElse(0)
                < ConfigValue.bytes(step.before()).orElse(Long.MAX_VALUE);
    }

    private boolean hasSeparateBuffers(ClusterNode node) {
        return !picture.factsOf(node.id()).has(Ability.SHARED_REPLICATION_BUFFER);
    }

    /** The effect of a new {@code maxmemory}. A cache normally runs at its limit, so raising the limit is harmless. */
    private Optional<SettingEffect> memory(ClusterNode node, long limit) {
        ServerState facts = picture.factsOf(node.id());
        long ofMachine = facts.info().map(info -> info.platform().memoryBytes()).orElse(0L);
        if (ofMachine > 0 && limit > Math.max(ofMachine, facts.bytesWithFullBacklog())) {
            return Optional.of(SettingEffect.MEMORY_ABOVE_MACHINE);
        } else if (limit == 0 || facts.maxMemoryBytes() > 0 && limit >= facts.maxMemoryBytes()) {
            return Optional.empty();
        } else if (!facts.hasKeyCount()) {
            return Optional.of(SettingEffect.MEMORY_UNKNOWN);
        } else if (facts.usedMemoryBytes() >= limit) {
            return Optional.of(full(node));
        } else if (facts.bytesWithFullBacklog() >= limit) {
            return Optional.of(SettingEffect.BACKLOG_FILLS);
        }
        return when(NodeInfo.isNearlyFull(facts.usedMemoryBytes(), limit), SettingEffect.MEMORY_TIGHT);
    }

    private Optional<SettingEffect> backlog(ClusterNode node, long size, PlanStep.Configure step) {
        ServerState facts = picture.factsOf(node.id());
        long growth = size - ConfigValue.bytes(step.before()).orElse(0);
        long used = facts.bytesWithFullBacklog() + growth;
        if (growth > 0 && facts.maxMemoryBytes() > 0 && used >= facts.maxMemoryBytes()) {
            return Optional.of(SettingEffect.BACKLOG_FILLS);
        }
        return when(growth < 0 || hasSeparateBuffers(node), SettingEffect.BACKLOG_LOST);
    }

    private static SettingEffect full(ClusterNode node) {
        return node.isMaster() ? SettingEffect.MEMORY_FULL : SettingEffect.MEMORY_FULL_AFTER_FAILOVER;
    }

    /** The effect of a new {@code maxmemory-policy}. A nearly full node counts as full, because a node that evicts stays just below its limit. */
    private Optional<SettingEffect> policy(ClusterNode node, String policy, String before) {
        boolean isFull = picture.factsOf(node.id()).isNearlyFull();
        boolean evictsMore =
                before.equals(NO_EVICTION) || before.startsWith("volatile") && policy.startsWith("allkeys");
        if (evictsMore && !picture.factsOf(node.id()).hasKeyCount()) {
            return Optional.of(SettingEffect.MEMORY_UNKNOWN);
        } else if (isFull && (evictsMore || policy.equals(NO_EVICTION))) {
            return Optional.of(full(node));
        }
        return when(evictsMore, SettingEffect.EVICTION);
    }

    private Optional<SettingEffect> replicas(ClusterNode node, long wanted) {
        long linked = picture.topology().replicasOf(node.masterId().orElse(node.id())).stream()
                .filter(replica -> picture.facts().containsKey(replica.id()))
                .filter(replica ->
                        replica.isUsable() && picture.factsOf(replica.id()).masterLinkUp())
                .count();
        if (node.isMaster() && wanted > linked) {
            return Optional.of(SettingEffect.TOO_FEW_REPLICAS);
        }
        return when(wanted > 0 && wanted >= linked, SettingEffect.NO_SPARE_REPLICA);
    }

    private Optional<SettingEffect> nodeTimeout(PlanStep.Configure step, long millis) {
        return steps().filter(other -> other.parameter().equals(step.parameter()))
                                .count()
                        < picture.topology().memberCount()
                ? Optional.of(SettingEffect.TIMEOUTS_DIFFER)
                : when(millis < TYPICAL_PAUSE_MILLIS, SettingEffect.TIMEOUT_SHORT);
    }

    /** The effect of a new {@code maxclients}. Since Redis 6.0, both bus links to each other node count towards it. */
    private Optional<SettingEffect> connections(ClusterNode node, long limit, boolean isLower) {
        ClusterTopology topology = picture.topology();
        long serverLinks = (topology.has(Capability.BUS) ? 2L * (topology.memberCount() - 1) : 0)
                + topology.replicasOf(node.id()).size();
        long clients = picture.factsOf(node.id()).info().map(NodeInfo::clients).orElse(0L);
        return limit <= serverLinks + Math.max(1, clients)
                ? Optional.of(SettingEffect.NO_CONNECTIONS)
                : when(isLower, SettingEffect.FEWER_CONNECTIONS);
    }
}
