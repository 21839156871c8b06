package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Servers that refuse writes of clients, or soon will ({@code server.c}, processCommand). Each reason is read from what servers report; no write is
 * tried.
 */
public final class WriteCheck {
    private static final String ON_SNAPSHOT_ERROR = "stop-writes-on-bgsave-error";
    /** The settings that {@link #stopsWritesOnSnapshotError} reads. */
    public static final List<String> SNAPSHOT_SETTINGS = List.of(ON_SNAPSHOT_ERROR, ConfigurationCheck.SAVE);

    private static final String WANTED_REPLICAS = NodeInfo.WANTED_REPLICAS;

    /** The only name that Redis 4.0 has for {@link #WANTED_REPLICAS}. */
    private static final String WANTED_SLAVES = "min-slaves-to-write";

    /** The settings that decide whether a master refuses writes. */
    public static final List<String> SETTINGS =
            List.of(ON_SNAPSHOT_ERROR, WANTED_REPLICAS, WANTED_SLAVES, ConfigurationCheck.SAVE);

    /** The settings key of a node that a migration has made read-only: "true" if it refused a write recently, else "false". Absent for other nodes. */
    public static final String READ_ONLY_AND_WRITTEN = "migration-denies-writes";

    /** Obstacles that are not counted as write refusals: they do not block writes, they block more than writes, or they depend on the user. */
    private static final Set<WriteObstacle> NO_REFUSALS = Set.of(
            WriteObstacle.CLIENTS_WAIT,
            WriteObstacle.CONNECTIONS,
            WriteObstacle.NO_CONNECTIONS,
            WriteObstacle.LOADING,
            WriteObstacle.UNTOLD,
            WriteObstacle.LOGIN,
            WriteObstacle.AOF_REWRITE,
            WriteObstacle.AOF_MISSING,
            WriteObstacle.ACL,
            WriteObstacle.ACL_READS);

    /** Errors that a server gives to every client. */
    private static final Set<TroubleKind> OF_ALL_CLIENTS =
            EnumSet.of(TroubleKind.BUSY, TroubleKind.LOADING, TroubleKind.TOO_MANY_CLIENTS);

    private final ClusterObservation observation;
    private final List<Finding> findings = new ArrayList<>();

    private WriteCheck(ClusterObservation observation) {
        this.observation = observation;
    }

    static List<Finding> check(ClusterObservation observation, ClusterTopology merged) {
        WriteCheck check = new WriteCheck(observation);
        check.checkWhetherAnyIsMaster(merged);
        check.checkReadOnly(merged);
        List<NodeId> withoutInfo = observation.facts().entrySet().stream()
                .filter(node -> node.getValue().obstacles().contains(WriteObstacle.UNTOLD))
                .map(Map.Entry::getKey)
                .toList();
        if (!withoutInfo.isEmpty()) {
            check.findings.add(new ServiceFinding.FiguresHidden(withoutInfo));
        }
        observation.facts().forEach((node, facts) -> {
            SlotFinding.KeysHidden.of(node, facts).ifPresent(check.findings::add);
            facts.probes()
                    .flatMap(ServerState.Probes::repeatedImport)
                    .ifPresent(repeated -> check.findings.add(new SlotFinding.ImportRepeats(
                            node, repeated.slots(), repeated.attempts(), repeated.reason(), repeated.task())));
            boolean isMaster = merged.node(node).filter(ClusterNode::isMaster).isPresent();
            if (facts.obstacles().contains(WriteObstacle.LOADING)) {
                merged.node(node)
                        .map(loading -> refusal(loading, merged, "LOADING"))
                        .ifPresent(check.findings::add);
            }
            if (facts.obstacles().contains(WriteObstacle.NO_CONNECTIONS)) {
                check.findings.add(new ServiceFinding.ClientsRefused(
                        node,
                        merged.node(node)
                                .filter(known -> isUsedByClients(known, merged))
                                .isPresent()));
            } else if (facts.obstacles().contains(WriteObstacle.CONNECTIONS)) {
                check.findings.add(new ServiceFinding.ClientsAlmostFull(node));
            }
            check.checkDisk(node, facts, isMaster);
            if (isMaster) {
                check.checkMaster(node, facts);
            }
        });
        return check.findings;
    }

    /** Outside a cluster: reports NoMaster if all servers are replicas, or if all that reply are replicas that have lost their master. */
    private void checkWhetherAnyIsMaster(ClusterTopology merged) {
        if (merged.has(Capability.SLOTS)) {
            return;
        }
        Map<NodeId, ServerState> facts = observation.facts();
        List<ClusterNode> asked = merged.nodes().stream()
                .filter(node -> facts.containsKey(node.id()))
                .toList();
        boolean hasLostMaster = !asked.isEmpty()
                && asked.stream()
                        .allMatch(node -> node.masterId()
                                .filter(master -> facts.containsKey(master)
                                        || !facts.getOrDefault(node.id(), ServerState.UNKNOWN)
                                                .masterLinkUp())
                                .isPresent());
        if (hasLostMaster || merged.masters().isEmpty() && !merged.nodes().isEmpty()) {
            findings.add(new ServiceFinding.NoMaster((asked.isEmpty() ? merged.nodes() : asked)
                    .stream().map(ClusterNode::id).toList()));
        }
    }

    private void checkReadOnly(ClusterTopology merged) {
        List<NodeId> closed = merged.masters().stream()
                .map(ClusterNode::id)
                .filter(master -> observation.settingsOf(master).containsKey(READ_ONLY_AND_WRITTEN))
                .toList();
        List<NodeId> written = closed.stream()
                .filter(master ->
                        Boolean.parseBoolean(observation.settingsOf(master).get(READ_ONLY_AND_WRITTEN)))
                .toList();
        if (!closed.isEmpty()) {
            findings.add(
                    written.isEmpty() ? new ServiceFinding.ReadOnly(closed) : new ServiceFinding.WritesDenied(written));
        }
    }

    private void checkDisk(NodeId node, ServerState facts, boolean isMaster) {
        if (facts.obstacles().contains(WriteObstacle.APPEND_ONLY_FILE)
                || facts.obstacles().contains(WriteObstacle.SNAPSHOT)) {
            Set<WriteObstacle> refusals = refusals(facts, observation.settingsOf(node));
            boolean refuses =
                    refusals.contains(WriteObstacle.APPEND_ONLY_FILE) || refusals.contains(WriteObstacle.SNAPSHOT);
            findings.add(new ServiceFinding.DiskRefused(node, isMaster && refuses));
        }
        if (facts.obstacles().contains(WriteObstacle.AOF_REWRITE)) {
            findings.add(new ServiceFinding.AofRewriteFailed(node));
        }
        if (facts.obstacles().contains(WriteObstacle.AOF_MISSING)) {
            findings.add(new ServiceFinding.AofMissing(node));
        }
    }

    private void checkMaster(NodeId master, ServerState facts) {
        int goodReplicas = facts.info().map(NodeInfo::goodReplicas).orElse(0);
        Set<WriteObstacle> refusals = refusals(facts, observation.settingsOf(master));
        if (refusals.contains(WriteObstacle.REPLICAS)) {
            findings.add(new ServiceFinding.TooFewReplicas(master));
        } else if (goodReplicas > 0 && goodReplicas == wantedReplicas(observation.settingsOf(master))) {
            findings.add(new ServiceFinding.NoSpareReplica(master, goodReplicas));
        }
        if (refusals.contains(WriteObstacle.PAUSED)) {
            findings.add(new ServiceFinding.ClientsPaused(master));
        }
        if (facts.obstacles().contains(WriteObstacle.ACL)) {
            findings.add(new ServiceFinding.AclRefusesWrites(master));
        }
        if (facts.obstacles().contains(WriteObstacle.ACL_READS)) {
            findings.add(new ServiceFinding.AclRefusesReads(master));
        }
        if (refusals.contains(WriteObstacle.MEMORY)) {
            findings.add(new ServiceFinding.MemoryFull(master, facts.usedMemoryBytes()));
        } else if ("noeviction".equals(observation.settingsOf(master).get("maxmemory-policy"))
                && ShardLoads.isNearLimit(facts.usedMemoryBytes(), facts.maxMemoryBytes())) {
            findings.add(new ServiceFinding.MemoryAlmostFull(master, facts.usedMemoryBytes(), facts.maxMemoryBytes()));
        }
    }

    /**
     * Every reason for which a master refuses writes now. Checks and plans share it.
     *
     * @param settings the values of {@link #SETTINGS} from CONFIG GET
     */
    public static Set<WriteObstacle> refusals(ServerState facts, Map<String, String> settings) {
        Set<WriteObstacle> all = EnumSet.noneOf(WriteObstacle.class);
        all.addAll(facts.obstacles());
        all.removeAll(NO_REFUSALS);
        // these settings decide it anew
        all.remove(WriteObstacle.MISCONF);
        if (!stopsWritesOnSnapshotError(settings)) {
            all.remove(WriteObstacle.SNAPSHOT);
        }
        if (facts.lacksReplicas(wantedReplicas(settings))) {
            all.add(WriteObstacle.REPLICAS);
        }
        return all;
    }

    /** Whether a master with these settings refuses writes after a failed snapshot. True where they are unknown, as that is the default. */
    public static boolean stopsWritesOnSnapshotError(Map<String, String> settings) {
        return !"no".equals(settings.get(ON_SNAPSHOT_ERROR)) && !"".equals(settings.get(ConfigurationCheck.SAVE));
    }

    /** How many replicas must be up to date for a master with these settings to take writes; 0 if it takes them without any. */
    public static int wantedReplicas(Map<String, String> settings) {
        boolean isOff = "0".equals(settings.getOrDefault("min-replicas-max-lag", settings.get("min-slaves-max-lag")));
        return isOff ? 0 : (int) Math.max(number(settings, WANTED_REPLICAS), number(settings, WANTED_SLAVES));
    }

    /** The value of a numeric setting; 0 if it is absent or not a number. */
    static long number(Map<String, String> settings, String name) {
        String text = settings.getOrDefault(name, "");
        return text.matches("[0-9]{1,9}") ? Long.parseLong(text) : 0;
    }

    /**
     * Adds a finding for each server that refuses this program with an error that all clients get, in place of its "not asked" finding.
     *
     * @param troubles the errors of servers that could not be polled, with the addresses at which they are reached
     * @param routes where the servers are reached
     */
    public static List<Finding> withRefusals(
            Collection<Finding> findings, ClusterTopology topology, Collection<Trouble> troubles, AddressMap routes) {
        List<Finding> all = new ArrayList<>(findings);
        for (Trouble trouble : troubles) {
            // skip the silent ones before the search: a large cluster can have a thousand of them
            if (!OF_ALL_CLIENTS.contains(trouble.kind()) && !trouble.kind().isLoginFailure()) {
                continue;
            }
            topology.nodes().stream()
                    .filter(node -> routes.reachable(node.id(), node.address())
                            .hostAndPort()
                            .equals(trouble.node().hostAndPort()))
                    .findFirst()
                    .ifPresent(node -> addRefusal(all, node, topology, trouble));
        }
        return all;
    }

    private static void addRefusal(List<Finding> all, ClusterNode node, ClusterTopology topology, Trouble trouble) {
        boolean isOfAllClients = OF_ALL_CLIENTS.contains(trouble.kind());
        if (isOfAllClients) {
            all.remove(new MembershipFinding.NotAsked(node.id()));
            // drop Refuses too: Sentinels get the same error even with the right password
            all.removeIf(finding -> finding instanceof SentinelFinding.Refuses refused
                    && refused.server().equals(node.id()));
            all.add(refusal(node, topology, trouble.detail()));
        }
        // a server that answers with an error still runs, so nothing may advise replacing it
        boolean lookedDead =
                all.removeIf(finding -> finding instanceof ServiceFinding.NoMaster && topology.isServing(node)
                        || finding instanceof MembershipFinding.MasterSilent silent
                                && silent.master().equals(node.id())
                        || finding instanceof MembershipFinding.NodeFailed failed
                                && failed.node().equals(node.id())
                                && !topology.has(Capability.BUS));
        Finding notAsked = new MembershipFinding.NotAsked(node.id());
        if (lookedDead && !isOfAllClients && !all.contains(notAsked)) {
            all.add(notAsked);
        }
    }

    private static Finding refusal(ClusterNode node, ClusterTopology topology, String error) {
        // drop the full stop: the text is inserted at the end of a sentence
        String words = error.endsWith(".") ? error.substring(0, error.length() - 1) : error;
        return new ServiceFinding.RefusesCommands(node.id(), words, isUsedByClients(node, topology));
    }

    /** Whether a master still has clients. While Valkey loads its data, it claims the slots of its file, even those that a successor has won since. */
    private static boolean isUsedByClients(ClusterNode node, ClusterTopology topology) {
        SlotSet won = SlotSet.union(topology.owners().stream()
                .filter(other -> other.configEpoch() > node.configEpoch())
                .map(ClusterNode::slots));
        return topology.isServing(node)
                && (node.slots().isEmpty() || !node.slots().minus(won).isEmpty());
    }
}
