package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/**
 * Runs all checks of a cluster, of a master with replicas, or of masters that Sentinels watch. They find what {@code redis-cli --cluster check} finds
 * ({@code redis-cli.c}, clusterManagerCheckCluster), and where a deployment is unhealthy or would not survive the loss of one host.
 *
 * <p>A new check is a record in {@link Finding}, and code in the class of its subject: slots, membership, writes, placement, replication, configuration or
 * Sentinels. {@code docs/architecture.md} lists where its texts go.
 */
public final class HealthCheck {
    private HealthCheck() {}

    /**
     * Runs all checks of servers and Sentinels and returns the findings in a fixed order; {@link Health} sorts and judges them.
     *
     * @param servers the observation of the servers; empty if none replies
     * @param sentinels the reports of their Sentinels; empty if there are none
     */
    public static List<Finding> check(Optional<ClusterObservation> servers, SentinelReports sentinels) {
        List<Finding> findings = new ArrayList<>();
        servers.ifPresent(observation -> findings.addAll(check(observation)));
        if (sentinels.isEmpty()) {
            servers.ifPresent(observation -> findings.addAll(unwatched(observation)));
            return findings;
        }
        List<Finding> ofSentinels = SentinelCheck.check(sentinels, servers);
        if (ofSentinels.stream().anyMatch(SentinelFinding.MasterDown.class::isInstance)) {
            // MasterDown replaces NoMaster, because it also says what the Sentinels will do
            findings.removeIf(ServiceFinding.NoMaster.class::isInstance);
        }
        findings.addAll(ofSentinels);
        return ofSentinels.isEmpty()
                ? findings
                : findings.stream()
                        .filter(finding -> !isExplained(finding, findings))
                        .toList();
    }

    /** Runs all checks of the servers, without those of Sentinels. */
    public static List<Finding> check(ClusterObservation observation) {
        ClusterTopology merged = MergedView.of(observation.views());
        List<Finding> findings = new ArrayList<>();
        findings.addAll(SlotCheck.check(observation.views(), merged));
        if (merged.has(Capability.BUS)) {
            findings.addAll(checkState(observation, merged));
            findings.addAll(MembershipCheck.check(observation.views(), merged));
            findings.addAll(MembershipCheck.addresses(observation, merged));
            findings.addAll(EndpointCheck.check(observation.facts()));
        }
        if (merged.has(Capability.EPOCHS)) {
            findings.addAll(SlotCheck.epochs(observation, merged));
        }
        if (merged.has(Capability.CONSENSUS)) {
            findings.add(new ReplicationFinding.RaftCluster());
        }
        findings.addAll(WriteCheck.check(observation, merged));
        findings.addAll(CertificateCheck.check(observation.facts()));
        findings.addAll(PlacementCheck.check(merged, observation));
        if (merged.has(Capability.SLOTS)) {
            findings.addAll(ShardLoads.check(observation, merged));
        }
        // a dead master is still listed while a replica follows it
        List<NodeId> masters = merged.masters().stream()
                .map(ClusterNode::id)
                .filter(master -> !ReplicationCheck.isLost(master, merged))
                .toList();
        if (!merged.has(Capability.SHARDS) && masters.size() > 1) {
            List<NodeId> split = ReplicationCheck.split(masters, observation.facts());
            findings.add(
                    split.isEmpty()
                            ? new ReplicationFinding.SeveralMasters(masters)
                            : new ReplicationFinding.SplitMasters(split));
        }
        findings.addAll(ReplicationCheck.check(observation, merged));
        findings.addAll(ReplicationCheck.successors(observation, merged));
        findings.addAll(ReplicaSettingCheck.check(observation, merged));
        if (merged.has(Capability.BUS)) {
            findings.addAll(ReplicationCheck.orphans(observation, merged));
            findings.addAll(ReplicationCheck.outsiders(observation.facts(), merged));
        }
        findings.addAll(ConfigurationCheck.check(observation.configuration(), merged.has(Capability.BUS)));
        ConfigurationCheck.checkVersions(observation.facts()).ifPresent(findings::add);
        // the finding of a silent master predicts its failover
        return merged.has(Capability.SLOTS) && !merged.has(Capability.CONSENSUS)
                ? withSilentMasters(findings, observation, merged)
                : List.copyOf(findings);
    }

    private static List<Finding> withSilentMasters(
            List<Finding> findings, ClusterObservation observation, ClusterTopology merged) {
        List<Finding> silent = MembershipCheck.silentMasters(observation, merged);
        Set<NodeId> masters = silent.stream()
                .map(finding -> ((MembershipFinding.MasterSilent) finding).master())
                .collect(Collectors.toSet());
        return Stream.concat(
                        silent.stream(),
                        findings.stream().filter(finding -> !MembershipCheck.isExplained(finding, masters)))
                .toList();
    }

    private static List<Finding> checkState(ClusterObservation observation, ClusterTopology merged) {
        // ignore masters without slots: they refuse no client, and a new one reports fail for some seconds
        Set<NodeId> idle = merged.assignedSlots().isEmpty()
                ? Set.of()
                : merged.masters().stream()
                        .filter(master -> master.slots().isEmpty())
                        .map(ClusterNode::id)
                        .collect(Collectors.toSet());
        List<NodeId> down = observation.facts().entrySet().stream()
                .filter(node -> node.getValue().isClusterDown())
                .map(Map.Entry::getKey)
                .filter(node -> !idle.contains(node))
                .toList();
        // a replica that has just returned says fail for some seconds, but clients use the masters
        boolean areMastersUp = !merged.owners().isEmpty()
                && merged.owners().stream()
                        .map(ClusterNode::id)
                        .allMatch(owner -> observation.facts().containsKey(owner) && !down.contains(owner));
        return down.isEmpty() || areMastersUp ? List.of() : List.of(new SlotFinding.ClusterDown(down));
    }

    /**
     * Whether a finding is only a consequence of another one. A server that cannot save replies MISCONF even to PING.
     * A server that has paused its clients blocks the Sentinels' PUBLISH. Sentinels with the same id miscount each other.
     */
    static boolean isExplained(Finding finding, List<Finding> all) {
        return switch (finding) {
            case SentinelFinding.Refuses f ->
                all.contains(new ServiceFinding.DiskRefused(f.server(), true))
                        || all.contains(new ServiceFinding.DiskRefused(f.server(), false));
            case SentinelFinding.OutOfReach f -> all.contains(new ServiceFinding.ClientsPaused(f.server()));
            case SentinelFinding.QuorumTooHigh _, SentinelFinding.Few _ ->
                all.stream().anyMatch(SentinelFinding.IdTwice.class::isInstance);
            case PlacementFinding.MasterWithoutReplica f ->
                all.contains(new SentinelFinding.MasterUnwatched(f.master()));
            default -> false;
        };
    }

    /**
     * Finds masters with replicas but no Sentinels. Skips masters without known settings, because the first detailed poll finds both settings and Sentinels.
     * A master without CONFIG also hides its Sentinels, or belongs to a service that promotes replicas itself. An ACL rule that denies it is no such sign.
     */
    private static List<Finding> unwatched(ClusterObservation servers) {
        if (MergedView.shape(servers.views()).has(Capability.BUS)) {
            return List.of();
        }
        ClusterTopology merged = MergedView.of(servers.views());
        return merged.masters().stream()
                .map(ClusterNode::id)
                .filter(master -> servers.facts().containsKey(master)
                        && (!servers.settingsOf(master).isEmpty()
                                || servers.factsOf(master).config() == ServerState.ConfigAccess.DENIED)
                        && !merged.replicasOf(master).isEmpty())
                .<Finding>map(ReplicationFinding.NoAutomaticFailover::new)
                .toList();
    }
}
