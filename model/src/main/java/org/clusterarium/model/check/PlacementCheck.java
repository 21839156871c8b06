package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** Whether the cluster would survive the loss of one host or zone. */
public final class PlacementCheck {
    /** The minimum number of masters that survives the loss of one: with two voters, one is no majority. */
    private static final int MIN_MASTERS = 3;

    private final ClusterTopology topology;
    private final FailureDomains domains;
    private final ZoneCheck zones;
    private final Map<NodeId, ServerState> facts;
    private final List<Finding> findings = new ArrayList<>();

    private PlacementCheck(ClusterTopology topology, FailureDomains domains, Map<NodeId, ServerState> facts) {
        this.topology = topology;
        this.domains = domains;
        zones = new ZoneCheck(topology, domains);
        this.facts = facts;
    }

    /** Checks the placement. If all servers share one host, reports that once instead of for each master. */
    static List<Finding> check(ClusterTopology topology, ClusterObservation observation) {
        List<Finding> findings = check(topology, observation.domains(), observation.facts());
        List<ClusterNode> voters = topology.masters().stream()
                .filter(master -> topology.has(Capability.SLOTS) && topology.isServing(master))
                .toList();
        boolean isReplicated = voters.stream()
                .anyMatch(master -> !topology.replicasOf(master.id()).isEmpty());
        if (isReplicated && voters.size() < MIN_MASTERS) {
            findings = Stream.concat(
                            findings.stream()
                                    .filter(finding -> !(finding instanceof PlacementFinding.MajorityOnOneHost
                                            || finding instanceof PlacementFinding.MajorityInOneZone)),
                            Stream.of(new PlacementFinding.FewMasters(voters.size())))
                    .toList();
        }
        Set<String> hosts = topology.nodes().stream()
                .filter(node -> !node.has(NodeFlag.NOADDR))
                .map(observation::hostOf)
                .collect(Collectors.toSet());
        if (hosts.size() != 1 || topology.nodes().size() < 2) {
            return findings;
        }
        return Stream.concat(
                        findings.stream()
                                .filter(finding -> !(finding instanceof PlacementFinding.ReplicasOnHostOfMaster
                                        || finding instanceof PlacementFinding.MajorityOnOneHost)),
                        hosts.stream().map(PlacementFinding.OneHost::new))
                .toList();
    }

    /** Checks a topology without facts about its servers, such as the result of a plan. */
    public static List<Finding> check(ClusterTopology topology, FailureDomains domains) {
        return check(topology, domains, Map.of());
    }

    private static List<Finding> check(
            ClusterTopology topology, FailureDomains domains, Map<NodeId, ServerState> facts) {
        PlacementCheck check = new PlacementCheck(topology, domains, facts);
        check.checkMasters();
        check.zones.ofAllServers().ifPresent(check.findings::add);
        check.checkReplicas();
        if (topology.has(Capability.BUS) && !topology.has(Capability.CONSENSUS)) {
            check.checkMajority();
        }
        return List.copyOf(check.findings);
    }

    /** Finds replicas without a valid master. Outside a cluster, a replica may follow another replica (chained replication). */
    private void checkMasters() {
        Map<NodeId, ClusterNode> nodes = topology.byId();
        for (ClusterNode node : topology.nodes()) {
            node.masterId().ifPresent(master -> {
                ClusterNode followed = nodes.get(master);
                if (followed == null || topology.has(Capability.BUS) && !followed.isMaster()) {
                    findings.add(new PlacementFinding.ReplicaOfNoMaster(node.id(), master));
                }
            });
        }
    }

    private void checkReplicas() {
        for (ClusterNode master : servingMasters()) {
            List<ClusterNode> replicas = topology.replicasOf(master.id()).stream()
                    .filter(replica -> canTakeOver(replica, master))
                    .toList();
            String host = domains.machineOf(master);
            List<ClusterNode> beside = replicas.stream()
                    .filter(replica -> domains.machineOf(replica).equals(host))
                    .toList();
            if (replicas.isEmpty()) {
                // outside a cluster, only INFO shows the replicas
                boolean areUnknown = !topology.has(Capability.BUS)
                        && facts.getOrDefault(master.id(), ServerState.UNKNOWN)
                                .obstacles()
                                .contains(WriteObstacle.UNTOLD);
                if (!areUnknown) {
                    findings.add(new PlacementFinding.MasterWithoutReplica(master.id()));
                }
            } else if (beside.size() == replicas.size()) {
                findings.add(new PlacementFinding.ReplicasOnHostOfMaster(master.id(), host));
            } else {
                beside.forEach(replica ->
                        findings.add(new PlacementFinding.ReplicaBesideMaster(master.id(), replica.id(), host)));
            }
            checkSiblings(master, replicas, host);
            zones.ofShard(master, replicas).ifPresent(findings::add);
        }
    }

    /** Whether a replica could be promoted: it has not failed, has an address, may fail over, and is not cut off from a live master. */
    private boolean canTakeOver(ClusterNode replica, ClusterNode master) {
        ServerState own = facts.getOrDefault(replica.id(), ServerState.UNKNOWN);
        boolean isCutOff = master.isUsable() && !own.masterLinkUp();
        return !replica.has(NodeFlag.FAIL)
                && !replica.has(NodeFlag.NOADDR)
                && !replica.has(NodeFlag.NOFAILOVER)
                && !own.waitsForData()
                && !isCutOff;
    }

    private void checkSiblings(ClusterNode master, List<ClusterNode> replicas, String hostOfMaster) {
        Map<String, List<NodeId>> byHost = new TreeMap<>();
        for (ClusterNode replica : replicas) {
            byHost.computeIfAbsent(domains.machineOf(replica), host -> new ArrayList<>())
                    .add(replica.id());
        }
        byHost.forEach((host, siblings) -> {
            if (siblings.size() > 1 && !host.equals(hostOfMaster)) {
                findings.add(new PlacementFinding.ReplicasShareHost(master.id(), host, siblings));
            }
        });
    }

    private void checkMajority() {
        Map<String, Integer> byHost = new TreeMap<>();
        List<ClusterNode> masters = servingMasters();
        masters.forEach(master -> byHost.merge(domains.machineOf(master), 1, Integer::sum));
        findings.addAll(zones.ofMajority(masters));
        int needed = masters.size() / 2 + 1;
        byHost.forEach((host, count) -> {
            if (masters.size() - count < needed) {
                findings.add(new PlacementFinding.MajorityOnOneHost(host, count, masters.size()));
            }
        });
    }

    private List<ClusterNode> servingMasters() {
        return topology.masters().stream()
                .filter(topology::isServing)
                // outside a cluster, a failed master has nothing to serve when it comes back
                .filter(master -> topology.has(Capability.SLOTS) || !master.has(NodeFlag.FAIL))
                // a master without an address has a finding of its own
                .filter(master -> !master.has(NodeFlag.NOADDR))
                .toList();
    }
}
