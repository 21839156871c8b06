package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;

/** Checks the servers of one Sentinel master name: whether they accept writes now, and whether they would accept the commands of a failover. */
final class WatchedServerCheck {
    private final SentinelReports reports;
    private final Optional<ClusterObservation> servers;
    private final ClusterTopology topology;
    private final String name;
    private final MasterReport master;
    private final List<Finding> findings = new ArrayList<>();

    private WatchedServerCheck(
            SentinelReports reports, Optional<ClusterObservation> servers, String name, MasterReport master) {
        this.reports = reports;
        this.servers = servers;
        this.topology = servers.map(seen -> MergedView.of(seen.views())).orElse(ClusterTopology.EMPTY);
        this.name = name;
        this.master = master;
    }

    /** @param master the report of the leading Sentinel */
    static List<Finding> check(
            SentinelReports reports, Optional<ClusterObservation> servers, String name, MasterReport master) {
        WatchedServerCheck check = new WatchedServerCheck(reports, servers, name, master);
        check.checkMaster();
        check.checkReplicas();
        check.checkFailoverCommands();
        return check.findings;
    }

    /** The finding about a master that does not answer, with what the Sentinels will do about it. */
    static SentinelFinding.MasterDown down(SentinelReports reports, String name, MasterReport master) {
        FailoverOutlook outlook = FailoverOutlook.of(reports, name);
        return new SentinelFinding.MasterDown(
                name,
                idOf(master.instance()),
                outlook.hindrance(),
                outlook.successors().stream().map(AddressId::of).toList(),
                quorumDownAfterMillis(reports, name, master));
    }

    /** The time after which as many Sentinels as the quorum hold the master to be down. Each has its own setting. */
    private static long quorumDownAfterMillis(SentinelReports reports, String name, MasterReport master) {
        return reports.opinions(name).stream()
                .mapToLong(one -> one.master().settings().downAfterMillis())
                .sorted()
                .limit(Math.max(1, master.settings().quorum()))
                .max()
                .orElse(master.settings().downAfterMillis());
    }

    private void checkMaster() {
        NodeId server = idOf(master.instance());
        if (reports.haveAllLeft(name, master.instance().address())) {
            return;
        }
        if (isSilent(master.instance(), MasterReport::instance) || hasNeverAnswered()) {
            findings.add(down(reports, name, master));
        } else if (isReplica(server) && !reports.isSwitching(name)) {
            NodeId actual = topology.node(server)
                    .flatMap(ClusterNode::masterId)
                    .flatMap(topology::node)
                    .filter(ClusterNode::isMaster)
                    .map(ClusterNode::id)
                    .filter(this::answers)
                    .orElse(server);
            if (!isAboutToBeNamed(actual)) {
                findings.add(new SentinelFinding.MasterIsReplica(name, server, actual));
            }
        }
    }

    /** Whether the master replies neither to us nor to a Sentinel since a reset or a switch. Both empty its run id, and start the time of its silence again. */
    private boolean hasNeverAnswered() {
        NodeId server = idOf(master.instance());
        return servers.isPresent()
                && !answers(server)
                && reports.opinions(name).stream()
                        .map(one -> one.master().instance())
                        .filter(seen -> idOf(seen).equals(server))
                        .allMatch(seen ->
                                seen.id().isEmpty() && !seen.isRefusing() && (!seen.isUsable() || seen.isOverdue()));
    }

    /** In an orderly failover the servers swap roles first. The leader learns of it with its next INFO, within a second. */
    private boolean isAboutToBeNamed(NodeId promoted) {
        return reports.opinions(name).stream()
                .map(SentinelReports.Opinion::master)
                .filter(one -> one.failoverState().equals("wait_promotion"))
                .flatMap(one -> one.replicas().stream())
                .map(ReplicaReport::instance)
                .anyMatch(replica -> replica.isUsable() && idOf(replica).equals(promoted));
    }

    /** Whether the master has the replica role, by its own reply or, if it was not polled, by the Sentinel's report. */
    private boolean isReplica(NodeId server) {
        return answers(server)
                ? topology.node(server).filter(node -> !node.isMaster()).isPresent()
                : master.isReplica();
    }

    private void checkReplicas() {
        for (ReplicaReport replica : master.replicas()) {
            NodeId server = idOf(replica.instance());
            boolean isSilent = isSilent(
                    replica.instance(),
                    report -> report.replica(replica.instance().address())
                            .map(ReplicaReport::instance)
                            .orElse(replica.instance()));
            if (isSilent && isAtTlsPort(replica.instance().address())) {
                findings.add(new SentinelFinding.AtTlsPort(name, server));
            } else if (isSilent) {
                findings.add(new SentinelFinding.ReplicaDown(name, server));
            } else if (ReplicaFitness.of(replica, master) == ReplicaFitness.FIT
                    && reports.isWithoutData(replica)
                    && !isLinked(server)) {
                findings.add(new SentinelFinding.WithoutData(name, server));
            }
        }
    }

    /**
     * Whether the master has a replica online that no Sentinel has ever reached, and offers TLS at another port than the Sentinels use.
     * With {@code tls-replication yes} a replica announces its TLS port ({@code replication.c}, syncWithMaster), and a Sentinel uses TLS for all links or none.
     */
    private boolean isAtTlsPort(NodeAddress replica) {
        NodeId masterId = idOf(master.instance());
        return !reports.haveReached(replica)
                && servers.filter(seen -> {
                            String tlsPort = seen.settingsOf(masterId).getOrDefault(ConfigurationCheck.TLS_PORT, "0");
                            return !tlsPort.equals("0")
                                    && !tlsPort.equals(Integer.toString(
                                            master.instance().address().port()))
                                    && seen.factsOf(masterId).replicas().stream()
                                            .map(AddressId::of)
                                            .anyMatch(AddressId.of(replica)::equals);
                        })
                        .isPresent();
    }

    /** Whether our own poll shows the replica's link as up. It may have come up after the Sentinel's last INFO. */
    private boolean isLinked(NodeId replica) {
        return servers.map(seen -> seen.facts().get(replica))
                .filter(ServerState::masterLinkUp)
                .isPresent();
    }

    /** Whether a server replies neither to us nor to any Sentinel. Sentinels without a recent report are not counted. */
    private boolean isSilent(InstanceReport server, Function<MasterReport, InstanceReport> seenBy) {
        boolean worksElsewhere = servers.filter(seen -> SentinelCheck.isReplicatingAt(seen, server.address()))
                .isPresent();
        return !answers(idOf(server))
                && !worksElsewhere
                && reports.opinions(name).stream()
                        .map(opinion -> seenBy.apply(opinion.master()))
                        .filter(seen -> seen.address()
                                .hostAndPort()
                                .equals(server.address().hostAndPort()))
                        .allMatch(seen -> !seen.isRefusing() && (seen.state() != DownState.UP || seen.isSilent()));
    }

    private boolean answers(NodeId server) {
        return servers.filter(seen -> seen.facts().containsKey(server)).isPresent();
    }

    /** Finds servers that would refuse the Sentinels' failover commands because of missing rights or renamed commands. */
    private void checkFailoverCommands() {
        Map<String, List<NodeId>> renamed = new TreeMap<>();
        List<NodeId> hiding = new ArrayList<>();
        for (NodeAddress address : master.servers()) {
            NodeId server = AddressId.of(address);
            PromotionCheck trial = reports.trials().getOrDefault(server, PromotionCheck.FINE);
            if (!trial.denied().isEmpty()) {
                findings.add(new SentinelFinding.RightsMissing(name, server, trial.user(), trial.grant()));
            }
            if (trial.hidesRights()) {
                hiding.add(server);
            }
            if (!trial.missing().isEmpty()) {
                String commands = trial.missing().stream().sorted().collect(Collectors.joining(", "));
                renamed.computeIfAbsent(commands, first -> new ArrayList<>()).add(server);
            }
        }
        renamed.forEach((commands, where) -> findings.add(new SentinelFinding.CommandsRenamed(name, where, commands)));
        if (!hiding.isEmpty()) {
            findings.add(new SentinelFinding.RightsHidden(name, hiding));
        }
    }

    private static NodeId idOf(InstanceReport server) {
        return AddressId.of(server.address());
    }
}
