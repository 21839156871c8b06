package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/**
 * Plans rolling maintenance, zone by zone, host by host or node by node. A host's masters fail over to replicas on other hosts, and the plan waits until the old masters follow
 * the new ones. Then the host is handed over to the user. The next host is not touched before this one's nodes are back and in sync. On Kubernetes, the pods of the host are evicted
 * instead, one at a time.
 */
public final class MaintenancePlanner {
    private final ClusterPicture picture;
    private final PlanBuilder plan;
    private final String version;
    private final Set<String> evicted = new TreeSet<>();

    /** The cluster as it will be after the failovers that were planned so far. */
    private ClusterPicture now;

    private MaintenancePlanner(ClusterPicture picture, String version, PlanKind kind) {
        this.picture = picture;
        this.version = version;
        this.now = picture;
        plan = PlanBuilder.of(kind, picture);
    }

    /**
     * @param hosts in the order of the work; empty for all that have nodes, by zone and name. A zone stands for its hosts
     * @param failBack whether those that are masters now shall be masters in the end
     * @param version that the servers shall have when they come back, as {@link PlanStep.VerifyRestart} has it
     * @throws RefusedException if a host has no node, a master is already down, or a master has no replica elsewhere
     */
    public static Plan plan(ClusterPicture picture, List<String> hosts, boolean failBack, String version) {
        MaintenancePlanner planner = begin(picture, version);
        planner.hostsInOrder(hosts).forEach(host -> planner.addHosts(host, List.of(host)));
        planner.restartOtherSentinels(hosts);
        return planner.end(failBack);
    }

    /**
     * Like {@link #plan(ClusterPicture, List, boolean, String)}, but the hosts of each zone are handed over together.
     *
     * @throws RefusedException also if the zone of a host is unknown, or a master has no replica outside the hosts of its zone
     */
    public static Plan zoneByZone(ClusterPicture picture, List<String> hosts, boolean failBack, String version) {
        MaintenancePlanner planner = begin(picture, version);
        Map<String, List<String>> byZone = new LinkedHashMap<>();
        for (String host : planner.hostsInOrder(hosts)) {
            String zone = picture.domains()
                    .zoneOfMachine(host)
                    .orElseThrow(() -> new RefusedException(
                            planner.allHosts().contains(host) ? PlanObstacle.NO_ZONE : PlanObstacle.EMPTY_HOST, host));
            byZone.computeIfAbsent(zone, _ -> new ArrayList<>()).add(host);
        }
        byZone.forEach((zone, own) ->
                planner.addHosts(own.containsAll(planner.hostsIn(zone)) ? zone : String.join(", ", own), own));
        planner.restartOtherSentinels(hosts);
        return planner.end(failBack);
    }

    /** Plans maintenance host by host, for servers that may come back with any version, the same on all. */
    public static Plan plan(ClusterPicture picture, List<String> hosts, boolean failBack) {
        return plan(picture, hosts, failBack, "");
    }

    /** Like {@link #nodeByNode(ClusterPicture, List, boolean, String)}, but the servers may come back with any version, as long as all have the same. */
    public static Plan nodeByNode(ClusterPicture picture, List<String> hosts, boolean failBack) {
        return nodeByNode(picture, hosts, failBack, "");
    }

    /**
     * Plans maintenance for one node after the other, e.g. to give each another version: first all replicas, then each master after one of them has taken over.
     * So no server
     * has to copy the data of a newer one, which it may not be able to read. The Sentinels of these hosts come last. Servers that run the wanted version already
     * are left out, so that an upgrade that was stopped can go on.
     *
     * @throws RefusedException if a host has no node, a master is already down, or a master has no replica
     */
    public static Plan nodeByNode(ClusterPicture picture, List<String> hosts, boolean failBack, String version) {
        MaintenancePlanner planner = begin(picture, version);
        List<ClusterNode> nodes = planner.hostsInOrder(hosts).stream()
                .flatMap(host -> planner.nodesOn(host).stream())
                .filter(node -> planner.needsUpgrade(picture.factsOf(node.id()).version()))
                .toList();
        nodes.stream().filter(node -> !picture.topology().isServing(node)).forEach(planner::handOver);
        nodes.stream().filter(picture.topology()::isServing).forEach(master -> {
            ClusterNode successor = FailoverPlanner.best(planner.now, master, replica -> true)
                    .orElseThrow(() -> new RefusedException(PlanObstacle.NO_HEIR, master.id()));
            planner.promote(master.id(), successor.id());
            planner.handOver(master);
        });
        planner.hostsInOrder(hosts)
                .forEach(host -> planner.restartSentinels(address -> picture.isOn(address, host), false));
        planner.restartOtherSentinels(hosts);
        return planner.end(failBack);
    }

    /**
     * Plans orderly failovers that make these replicas masters again, one after the other.
     *
     * @param successors at most one of each shard; those that are no longer replicas are left out
     */
    public static Plan failBack(ClusterPicture picture, List<NodeId> successors) {
        MaintenancePlanner planner = new MaintenancePlanner(picture, "", PlanKind.FAILOVER);
        for (NodeId successor : successors) {
            picture.member(successor).masterId().ifPresent(master -> planner.failOver(master, successor));
        }
        return planner.end(false);
    }

    private boolean needsUpgrade(String running) {
        return version.isEmpty() || running.isEmpty() || !ReportedVersion.is(running, version);
    }

    private static MaintenancePlanner begin(ClusterPicture picture, String version) {
        picture.requireNoOpenSlots();
        for (ClusterNode node : picture.topology().nodes()) {
            if (!node.isUsable() && picture.topology().isServing(node)) {
                throw new RefusedException(PlanObstacle.ALREADY_DOWN, node.id());
            }
            if (picture.topology().has(Capability.BUS)) {
                requireSameBus(picture.factsOf(node.id()).version(), version);
            }
        }
        return new MaintenancePlanner(picture, version, PlanKind.MAINTENANCE);
    }

    /** During an upgrade, the running and the wanted version are in one cluster. */
    private static void requireSameBus(String running, String wanted) {
        ReportedVersion.named(running)
                .ifPresent(now -> ReportedVersion.named(ReportedVersion.withProduct(wanted, running))
                        .filter(next -> !next.sharesBusWith(now))
                        .ifPresent(next -> {
                            throw new RefusedException(PlanObstacle.OTHER_BUS, now.toString(), next.toString());
                        }));
    }

    private Plan end(boolean failBack) {
        if (failBack) {
            addFailBack();
        }
        return plan.build();
    }

    private List<String> hostsInOrder(List<String> hosts) {
        return hosts.isEmpty()
                ? allHosts()
                : hosts.stream().flatMap(this::hostsCalled).toList();
    }

    /** The host with this name, or else the hosts of the zone with this name. */
    private Stream<String> hostsCalled(String name) {
        return allHosts().contains(name) || hostsIn(name).isEmpty() ? Stream.of(name) : hostsIn(name).stream();
    }

    private List<String> hostsIn(String zone) {
        return allHosts().stream()
                .filter(host -> picture.domains().zoneOfMachine(host).equals(Optional.of(zone)))
                .toList();
    }

    private List<ClusterNode> nodesOn(String host) {
        List<ClusterNode> there = now.topology().nodes().stream()
                .filter(node -> now.hostOf(node).equals(host) && !node.has(NodeFlag.NOADDR))
                .toList();
        if (there.isEmpty()) {
            throw new RefusedException(PlanObstacle.EMPTY_HOST, host);
        }
        return there;
    }

    private List<String> allHosts() {
        TreeSet<String> hosts = new TreeSet<>();
        picture.topology().nodes().stream()
                .filter(node -> !node.has(NodeFlag.NOADDR))
                .forEach(node -> hosts.add(picture.hostOf(node)));
        return hosts.stream()
                .sorted(Comparator.comparing(
                        host -> picture.domains().zoneOfMachine(host).orElse("")))
                .toList();
    }

    private void addHosts(String name, List<String> hosts) {
        List<ClusterNode> there =
                hosts.stream().flatMap(host -> nodesOn(host).stream()).toList();
        for (ClusterNode master : there) {
            if (now.topology().isServing(master)) {
                ClusterNode successor = FailoverPlanner.best(
                                now, master, replica -> !hosts.contains(now.hostOf(replica)))
                        .orElseThrow(() -> new RefusedException(
                                hosts.size() == 1 ? PlanObstacle.NO_HEIR_ELSEWHERE : PlanObstacle.NO_HEIR_OUTSIDE,
                                master.id(),
                                name));
                failOver(master.id(), successor.id());
            }
        }
        handOver(name, there);
        restartSentinels(address -> hosts.stream().anyMatch(host -> picture.isOn(address, host)), true);
    }

    /** Restarts the Sentinels on hosts without a server, if the maintenance covers all hosts. */
    private void restartOtherSentinels(List<String> hosts) {
        if (hostsInOrder(hosts).containsAll(allHosts())) {
            restartSentinels(address -> allHosts().stream().noneMatch(host -> picture.isOn(address, host)), false);
        }
    }

    /** @param withHost whether the Sentinels were stopped together with the host */
    private void restartSentinels(Predicate<NodeAddress> isMeant, boolean withHost) {
        for (SentinelReport sentinel : picture.watching().reports().all()) {
            boolean isThere = sentinel.answers() && isMeant.test(sentinel.address());
            if (isThere && (withHost || needsUpgrade(sentinel.version()))) {
                picture.pods()
                        .at(sentinel.address())
                        .ifPresentOrElse(
                                pod -> {
                                    // a Sentinel beside a server restarts with that server
                                    if (pod.containers().stream().allMatch(Pod.Container::isSentinel)) {
                                        evict(pod);
                                    }
                                },
                                () -> addRestart(sentinel, withHost));
            }
        }
    }

    private void addRestart(SentinelReport sentinel, boolean isStopped) {
        SentinelReports reports = picture.watching().reports();
        reports.masterNames().stream()
                .findFirst()
                .map(name -> SentinelPlanner.restart(reports, name, sentinel.address(), version, isStopped))
                .ifPresent(plan::add);
    }

    private void handOver(ClusterNode node) {
        handOver(picture.hostOf(node), List.of(node));
    }

    private void handOver(String host, List<ClusterNode> nodes) {
        List<NodeId> byHand = new ArrayList<>();
        for (ClusterNode node : nodes) {
            picture.pods().at(node.address()).ifPresentOrElse(this::evict, () -> byHand.add(node.id()));
        }
        if (!byHand.isEmpty()) {
            plan.add(new PlanStep.HandOver(host, byHand));
            awaitReturn(byHand);
        }
    }

    private void evict(Pod pod) {
        List<ClusterNode> servers = picture.topology().nodes().stream()
                .filter(node -> picture.pods().isIn(node.address(), pod.name()))
                .toList();
        if (!pod.keepsItsName()) {
            throw new RefusedException(PodObstacle.POD_RENAMED, pod.name());
        } else if (!picture.topology().has(Capability.BUS)
                && servers.stream().anyMatch(node -> node.address().host().equals(pod.ip()))) {
            // later steps would tell servers to replicate from an address that no pod has any more
            throw new RefusedException(PodObstacle.POD_KNOWN_BY_IP, pod.name());
        } else if (!evicted.add(pod.name())) {
            return;
        }
        List<NodeId> nodes = servers.stream().map(ClusterNode::id).toList();
        plan.add(new PlanStep.Evict(pod.name(), pod.node().name(), nodes));
        if (!nodes.isEmpty()) {
            awaitReturn(nodes);
        }
        picture.watching().reports().all().stream()
                .filter(sentinel -> sentinel.answers() && picture.pods().isIn(sentinel.address(), pod.name()))
                .forEach(sentinel -> addRestart(sentinel, true));
    }

    private void awaitReturn(List<NodeId> nodes) {
        // verify first: an old version may never get in sync, and a full sync would hide lost data
        plan.add(new PlanStep.VerifyRestart(version, nodes));
        plan.add(new PlanStep.AwaitReturn(nodes));
        if (!picture.topology().has(Capability.BUS)) {
            nodes.forEach(this::followAgain);
        }
        plan.awaitAgreement(picture.topology().nodes().size());
    }

    /** Reattaches a replica to its current master. Outside a cluster, a restarted server follows the master in its configuration file, or none. */
    private void followAgain(NodeId node) {
        now.topology().node(node).flatMap(ClusterNode::masterId).ifPresent(master -> {
            plan.add(new PlanStep.Replicate(node, master));
            plan.add(new PlanStep.AwaitReplica(node, master));
        });
    }

    private void addFailBack() {
        for (ClusterNode original : picture.topology().masters()) {
            now.topology()
                    .node(original.id())
                    .filter(ClusterNode::isReplica)
                    .flatMap(ClusterNode::masterId)
                    .filter(master -> picture.topology().isServing(original))
                    .ifPresent(master -> failOver(master, original.id()));
        }
    }

    private void failOver(NodeId master, NodeId successor) {
        promote(master, successor);
        plan.add(new PlanStep.AwaitReplica(master, successor));
    }

    private void promote(NodeId master, NodeId successor) {
        ClusterNode former = now.topology().node(master).orElseThrow();
        FailoverPlanner.promote(now, successor, former, FailoverMode.ORDERLY).forEach(plan::add);
        plan.awaitAgreement(picture.topology().nodes().size());
        now = picture.with(Projection.after(picture.topology(), plan.build()));
    }
}
