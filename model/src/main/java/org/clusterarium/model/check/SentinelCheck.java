package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.Opinion;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** Compares what Sentinels say with each other and with what the servers say, and finds what would keep them from a failover. */
public final class SentinelCheck {
    /** INFO older than this counts as missing; a Sentinel polls it every ten seconds. */
    private static final long INFO_MISSING_MILLIS = 60_000;

    private static final int MIN_SENTINELS = 3;

    private final SentinelReports reports;
    private final Optional<ClusterObservation> servers;
    private final Map<NodeId, SentinelReport> answering = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    private SentinelCheck(SentinelReports reports, Optional<ClusterObservation> servers) {
        this.reports = reports;
        this.servers = servers;
        reports.all().stream().filter(SentinelReport::answers).forEach(one -> answering.put(one.key(), one));
    }

    /**
     * Returns the Sentinel findings in a fixed order; none if there are no Sentinels.
     *
     * @param servers the observation of the servers, if they were polled
     */
    public static List<Finding> check(SentinelReports reports, Optional<ClusterObservation> servers) {
        SentinelCheck check = new SentinelCheck(reports, servers);
        check.checkIds();
        for (String master : reports.masterNames()) {
            reports.leading(master).ifPresent(leading -> check.checkMaster(master, leading.master()));
        }
        check.checkWhetherAnyWatches();
        servers.ifPresent(check::checkUnwatched);
        check.checkNames();
        check.checkSentinels();
        // remove duplicates: Sentinels that share an id give equal findings
        return check.findings.stream().distinct().toList();
    }

    private void checkMaster(String name, MasterReport master) {
        List<Opinion> opinions = reports.opinions(name);
        findings.addAll(WatchedServerCheck.check(reports, servers, name, master));
        checkOutlook(name, master);
        checkAddresses(name, opinions);
        reports.listedTwice(name)
                .ifPresent(
                        both -> findings.add(new SentinelFinding.ListedTwice(name, both.getFirst(), both.getLast())));
        checkServers(name, master, opinions);
        checkCountAndQuorum(name, master);
        checkVoters(name, opinions);
        checkSettings(name, opinions);
    }

    private void checkWhetherAnyWatches() {
        if (!answering.isEmpty()
                && answering.values().stream().allMatch(one -> one.masters().isEmpty())) {
            findings.add(new SentinelFinding.NothingWatched(List.copyOf(answering.keySet())));
        }
    }

    /** Finds masters that no Sentinel monitors. A master also counts as monitored if it announces an address that Sentinels know, or has their connections. */
    private void checkUnwatched(ClusterObservation seen) {
        Map<NodeId, NodeAddress> known = reports.addresses();
        for (ClusterNode master : MergedView.of(seen.views()).masters()) {
            NodeId server = master.id();
            boolean isWatched = known.containsKey(server)
                    || !reports.trials()
                            .getOrDefault(server, PromotionCheck.FINE)
                            .user()
                            .isEmpty()
                    || known.values().stream()
                            .anyMatch(one -> ConfigurationCheck.announces(seen.settingsOf(server), one));
            if (!isWatched
                    && reports.trials().containsKey(server)
                    && !reports.masterNames().isEmpty()) {
                findings.add(new SentinelFinding.MasterUnwatched(server));
            }
        }
    }

    /** Finds Sentinels that name different masters. Servers of one deployment mean a disagreement, as after a failover; unrelated servers mean a reused name. */
    private void checkAddresses(String name, List<Opinion> opinions) {
        Map<String, List<NodeId>> byServer = new TreeMap<>();
        Map<String, MasterReport> reported = new TreeMap<>();
        for (Opinion one : opinions) {
            String address = one.master().instance().address().hostAndPort();
            byServer.computeIfAbsent(address, first -> new ArrayList<>())
                    .add(one.sentinel().key());
            reported.put(address, one.master());
        }
        if (byServer.size() > 1 && !reports.isSwitching(name)) {
            boolean areUnrelated = reported.values().stream()
                    .anyMatch(one -> reported.values().stream()
                            .noneMatch(other ->
                                    other != one && one.servers().stream().anyMatch(other::has)));
            findings.add(
                    areUnrelated
                            ? new SentinelFinding.NameUsedTwice(name, byServer)
                            : new SentinelFinding.Disagree(
                                    name,
                                    reported.values().stream()
                                            .map(one -> idOf(one.instance()))
                                            .toList()));
        }
    }

    private void checkOutlook(String name, MasterReport master) {
        FailoverOutlook outlook = FailoverOutlook.of(reports, name);
        switch (outlook.hindrance()) {
            case NO_QUORUM -> {
                // skip a quorum above the number of Sentinels: checkCountAndQuorum reports it
                if (outlook.quorum() <= Math.max(master.voters(), watchers(name))) {
                    findings.add(new SentinelFinding.QuorumLost(name, outlook.usable(), outlook.quorum()));
                }
            }
            case NO_MAJORITY ->
                findings.add(
                        new SentinelFinding.MajorityLost(name, outlook.usable(), master.majority(), outlook.voters()));
            case NO_REPLICA, NO_FIT_REPLICA ->
                findings.add(new SentinelFinding.NoFitReplica(
                        name,
                        master.replicas().stream()
                                .map(replica -> idOf(replica.instance()))
                                .toList()));
            case NONE, UNDER_WAY, UNKNOWN, TILT, NO_DATA, NO_RIGHTS, RENAMED_COMMANDS -> {
                // Sentinels in TILT and servers that would refuse their commands get individual findings
            }
        }
    }

    private void checkServers(String name, MasterReport master, List<Opinion> opinions) {
        Map<NodeId, List<NodeId>> refusing = new TreeMap<>();
        Map<NodeId, List<NodeId>> hiding = new TreeMap<>();
        for (Opinion one : opinions) {
            collectProblem(one, one.master().instance(), one.master().infoMillis(), refusing, hiding);
            one.master()
                    .replicas()
                    .forEach(
                            replica -> collectProblem(one, replica.instance(), replica.infoMillis(), refusing, hiding));
        }
        refusing.forEach((server, by) -> findings.add(new SentinelFinding.Refuses(name, server, by)));
        hiding.forEach((server, by) -> findings.add(new SentinelFinding.HidesInfo(name, server, by)));
        Set<String> known = Stream.concat(
                        Stream.of(master.instance()), master.replicas().stream().map(ReplicaReport::instance))
                .map(instance -> instance.address().hostAndPort())
                .collect(Collectors.toSet());
        boolean isIp = IpText.isAddress(master.instance().address().host());
        for (ReplicaReport replica : master.replicas()) {
            replica.master()
                    // never compare a host name with an IP address: both may mean the same server
                    .filter(followed -> IpText.isAddress(followed.host()) == isIp)
                    .filter(followed -> !known.contains(followed.hostAndPort()) && replica.linkDownMillis() == 0)
                    .ifPresent(followed -> findings.add(new SentinelFinding.FollowsOutsider(
                            name, idOf(replica.instance()), AddressId.of(followed))));
            if (isOutOfReach(replica, opinions)) {
                findings.add(unreached(name, replica.instance(), master));
            }
        }
        if (!master.replicas().isEmpty() && hasNoPersistence(master.instance())) {
            findings.add(new SentinelFinding.RestartsEmpty(name, idOf(master.instance())));
        }
        InstanceReport instance = master.instance();
        long downAfter = master.settings().downAfterMillis();
        boolean isDead = findings.stream()
                .anyMatch(finding -> finding instanceof SentinelFinding.MasterDown down
                        && down.master().equals(name));
        if (!isDead && instance.state() == DownState.UP && 2 * instance.pendingMillis() > downAfter) {
            findings.add(new SentinelFinding.DownAfterShort(name, downAfter, instance.pendingMillis()));
        }
    }

    /** Adds the Sentinel to {@code refusing} if the server refuses it, or to {@code hiding} if the server is usable but its INFO is missing. */
    private static void collectProblem(
            Opinion by,
            InstanceReport server,
            long infoMillis,
            Map<NodeId, List<NodeId>> refusing,
            Map<NodeId, List<NodeId>> hiding) {
        Map<NodeId, List<NodeId>> kind = server.isRefusing()
                ? refusing
                : server.isUsable() && infoMillis > INFO_MISSING_MILLIS ? hiding : Map.of();
        if (kind == refusing || kind == hiding) {
            kind.computeIfAbsent(idOf(server), first -> new ArrayList<>())
                    .add(by.sentinel().key());
        }
    }

    /** Whether a replica is alive and follows its master, but no Sentinel reaches it at its announced address. */
    private boolean isOutOfReach(ReplicaReport replica, List<Opinion> opinions) {
        String address = replica.instance().address().hostAndPort();
        boolean isDownForAll = opinions.stream()
                .flatMap(one -> one.master().replicas().stream())
                .map(ReplicaReport::instance)
                .filter(instance -> instance.address().hostAndPort().equals(address))
                .allMatch(instance -> instance.state() != DownState.UP && !instance.isRefusing());
        return isDownForAll
                && servers.filter(
                                seen -> isReplicatingAt(seen, replica.instance().address()))
                        .isPresent();
    }

    /** The address is not to blame if Sentinels have reached the replica there, or if it has missed a failover together with its old master. */
    private Finding unreached(String name, InstanceReport replica, MasterReport master) {
        boolean followsOldMaster = servers.flatMap(
                        seen -> MergedView.of(seen.views()).node(idOf(replica)))
                .flatMap(ClusterNode::masterId)
                .filter(followed -> master.replicas().stream()
                        .anyMatch(other -> idOf(other.instance()).equals(followed)))
                .isPresent();
        return followsOldMaster || reports.haveReached(replica.address())
                ? new MembershipFinding.NodeSuspected(
                        idOf(replica),
                        reports.reportingDown(replica.address()).stream()
                                .map(SentinelReport::key)
                                .toList())
                : new SentinelFinding.OutOfReach(name, idOf(replica));
    }

    /** Whether a polled server that has or announces this address reports its master link as up. */
    static boolean isReplicatingAt(ClusterObservation seen, NodeAddress address) {
        return seen.facts().entrySet().stream()
                .filter(server -> server.getValue().masterLinkUp())
                .anyMatch(server -> server.getKey().equals(AddressId.of(address))
                        || ConfigurationCheck.announces(seen.settingsOf(server.getKey()), address));
    }

    private boolean hasNoPersistence(InstanceReport server) {
        return servers.map(ClusterObservation::configuration)
                .map(configuration -> configuration.get(idOf(server)))
                .filter(ConfigurationCheck::hasNoPersistence)
                .isPresent();
    }

    /** The Sentinels that answer and watch this master. Clones count once. */
    private long watchers(String name) {
        return reports.opinions(name).stream()
                .map(one -> one.sentinel().key())
                .distinct()
                .count();
    }

    private void checkCountAndQuorum(String name, MasterReport master) {
        if (master.settings().quorum() > master.voters() && master.settings().quorum() <= watchers(name)) {
            // enough Sentinels watch, but they have not found each other: a lower quorum would be the wrong repair
            return;
        }
        List<NodeAddress> all = Stream.concat(
                        master.sentinels().stream().map(InstanceReport::address),
                        reports.opinions(name).stream()
                                .map(one -> one.sentinel().address()))
                .toList();
        Set<String> hosts = all.stream().map(domains()::machineOf).collect(Collectors.toSet());
        boolean isTooHigh = master.settings().quorum() > master.voters();
        if (!isTooHigh && areTooFew(master.voters(), hosts.size(), all)) {
            findings.add(new SentinelFinding.Few(name, master.voters(), hosts.size()));
        } else if (isTooHigh || master.settings().quorum() == master.voters()) {
            findings.add(
                    new SentinelFinding.QuorumTooHigh(name, master.settings().quorum(), master.voters()));
        } else if (hosts.size() > 1 && hosts.stream().anyMatch(host -> isCriticalHost(host, name))) {
            findings.add(new SentinelFinding.Few(name, master.voters(), hosts.size()));
        } else {
            ZoneCheck.ofSentinels(name, reports, master, domains())
                    .or(() -> Optional.of(new SentinelFinding.Even(name, master.voters()))
                            .filter(_ -> master.voters() % 2 == 0))
                    .ifPresent(findings::add);
        }
    }

    private static boolean areTooFew(int sentinels, int hosts, List<NodeAddress> all) {
        // accept a single host if it is localhost, because the clients would fail with it too
        boolean isLocal = all.stream().map(NodeAddress::host).allMatch(NodeAddress::isLoopback);
        return sentinels < MIN_SENTINELS || hosts < MIN_SENTINELS && !isLocal;
    }

    /** Predicts the finding after a Sentinel has left and the dead ones are forgotten. Empty if enough stay, or none. */
    public static Optional<Finding> tooFewWithout(SentinelReports reports, String name, NodeAddress leaving) {
        List<NodeAddress> left = reports.opinions(name).stream()
                .map(one -> one.sentinel().address())
                .filter(address -> !address.equals(leaving))
                .toList();
        Set<String> hosts = left.stream().map(NodeAddress::machine).collect(Collectors.toSet());
        return !left.isEmpty() && areTooFew(left.size(), hosts.size(), left)
                ? Optional.of(new SentinelFinding.Few(name, left.size(), hosts.size()))
                : Optional.empty();
    }

    private FailureDomains domains() {
        return servers.map(ClusterObservation::domains).orElse(FailureDomains.NONE);
    }

    /** Whether several Sentinels share the host, and the others would be too few for a failover. */
    private boolean isCriticalHost(String host, String name) {
        List<Opinion> there = reports.opinions(name).stream()
                .filter(one -> domains().machineOf(one.sentinel().address()).equals(host))
                .toList();
        return there.size() > 1
                && there.stream()
                        .allMatch(one -> one.master().voters() - there.size()
                                < one.master().neededSentinels());
    }

    /**
     * Finds listed Sentinels that cannot vote: they do not monitor this master, or neither their peers nor we can reach them.
     * Merges the lists of all Sentinels, because the newest one may know none of the dead.
     */
    private void checkVoters(String name, List<Opinion> opinions) {
        Map<NodeId, InstanceReport> listed = new LinkedHashMap<>();
        opinions.stream()
                .flatMap(one -> one.master().sentinels().stream())
                .forEach(other -> listed.putIfAbsent(sentinelId(other), other));
        MasterReport master = opinions.stream()
                .map(Opinion::master)
                .max(Comparator.comparingInt(MasterReport::voters))
                .orElseThrow();
        for (InstanceReport other : listed.values()) {
            NodeId id = sentinelId(other);
            Optional<SentinelReport> idle = reports.nonVoting(other, master);
            if (idle.isPresent()) {
                // skip a Sentinel that watches another server under this name: checkAddresses reports it
                if (idle.get().master(name).isEmpty()) {
                    findings.add(new SentinelFinding.Idle(idle.get().key(), name));
                }
                continue;
            }
            boolean isDownForAll = opinions.stream()
                    .flatMap(one -> one.master().sentinels().stream())
                    .filter(instance -> sentinelId(instance).equals(id))
                    .allMatch(instance -> instance.state() != DownState.UP && !instance.isRefusing());
            if (isDownForAll && !answering.containsKey(id)) {
                findings.add(new SentinelFinding.Dead(id, name, master.voters(), master.majority()));
            }
        }
    }

    private void checkSettings(String name, List<Opinion> opinions) {
        Map<String, Map<String, List<NodeId>>> byOption = new LinkedHashMap<>();
        for (Opinion one : opinions) {
            one.master()
                    .settings()
                    .byOption()
                    .forEach((option, value) -> byOption.computeIfAbsent(option, first -> new TreeMap<>())
                            .computeIfAbsent(value, first -> new ArrayList<>())
                            .add(one.sentinel().key()));
        }
        byOption.forEach((option, byValue) -> {
            if (byValue.size() > 1) {
                findings.add(new SentinelFinding.SettingsDiffer(name, option, byValue));
            }
        });
    }

    private void checkIds() {
        Map<NodeId, List<SentinelReport>> byId = new TreeMap<>();
        for (SentinelReport one : reports.all()) {
            if (one.answers()) {
                byId.computeIfAbsent(one.key(), first -> new ArrayList<>()).add(one);
            }
        }
        byId.forEach((id, all) -> {
            if (all.stream().map(SentinelReport::runId).distinct().count() > 1) {
                findings.add(new SentinelFinding.IdTwice(
                        id, all.stream().map(one -> one.address().hostAndPort()).collect(Collectors.joining(", "))));
            }
        });
    }

    /** Finds a master that is also monitored under another name. */
    private void checkNames() {
        Set<String> reportedNames = new TreeSet<>();
        for (String name : reports.masterNames()) {
            reports.leading(name)
                    .map(leading -> leading.master().instance())
                    .ifPresent(master -> reports.otherName(name, master.address())
                            .filter(other -> !reportedNames.contains(other))
                            .ifPresent(other -> {
                                reportedNames.add(name);
                                findings.add(new SentinelFinding.WatchedTwice(name, other, idOf(master)));
                            }));
        }
    }

    /** Finds Sentinels that refuse the login of their peers because they have a different password. */
    private void checkPasswords() {
        Map<NodeId, List<NodeId>> refused = new TreeMap<>();
        for (SentinelReport one : answering.values()) {
            one.masters().stream()
                    .flatMap(master -> master.sentinels().stream())
                    .filter(InstanceReport::isRefusing)
                    .map(this::sentinelId)
                    .distinct()
                    .forEach(other -> refused.computeIfAbsent(other, first -> new ArrayList<>())
                            .add(one.key()));
        }
        refused.forEach((sentinel, others) -> findings.add(new SentinelFinding.RefusesOthers(sentinel, others)));
    }

    private void checkSentinels() {
        checkPasswords();
        for (SentinelReport one : reports.all()) {
            if (!one.answers()) {
                checkSilent(one);
                continue;
            }
            if (one.inTilt()) {
                findings.add(new SentinelFinding.InTilt(one.key()));
            }
            List<NodeId> unreached = one.masters().stream()
                    .flatMap(master -> master.sentinels().stream())
                    .filter(other -> other.isLost() && !other.isRefusing())
                    .map(this::sentinelId)
                    .filter(answering::containsKey)
                    .distinct()
                    .toList();
            if (!unreached.isEmpty()) {
                findings.add(new SentinelFinding.CutOff(one.key(), unreached));
            }
            List<NodeId> strangers = answering.values().stream()
                    .filter(other -> !other.key().equals(one.key()) && isUnknownTo(one, other))
                    .map(SentinelReport::key)
                    .toList();
            if (!strangers.isEmpty()) {
                findings.add(new SentinelFinding.Unknown(one.key(), strangers));
            }
        }
    }

    private void checkSilent(SentinelReport silent) {
        for (MasterReport stale : silent.masters()) {
            reports.unableToCorrect(stale)
                    .filter(present -> !present.namesSameServer(stale)
                            && stale.failoverState().isEmpty())
                    .map(present -> present.instance().address())
                    .ifPresent(present -> findings.add(new SentinelFinding.NamesOldMaster(
                            silent.key(), stale.instance().address(), present)));
        }
        boolean isReached = answering.values().stream()
                .flatMap(one -> one.masters().stream())
                .flatMap(master -> master.sentinels().stream())
                .anyMatch(other -> sentinelId(other).equals(silent.key()) && other.isUsable());
        if (isReached || answering.isEmpty()) {
            findings.add(new SentinelFinding.Silent(silent.key()));
        }
    }

    /** Whether the other watches the same server under the same name, and does not know of this one. */
    private boolean isUnknownTo(SentinelReport one, SentinelReport other) {
        return one.masters().stream()
                .anyMatch(mine -> other.master(mine.name())
                        .filter(theirs -> theirs.instance()
                                .address()
                                .hostAndPort()
                                .equals(mine.instance().address().hostAndPort()))
                        .filter(theirs -> theirs.sentinels().stream()
                                .noneMatch(known -> sentinelId(known).equals(one.key())))
                        .isPresent());
    }

    private static NodeId idOf(InstanceReport server) {
        return AddressId.of(server.address());
    }

    /** Returns the Sentinel's {@link SentinelReport#key}. Before Redis 6.2, a Sentinel does not report its own id, though the others list it. */
    private NodeId sentinelId(InstanceReport sentinel) {
        boolean isKeyedByAddress = answering.containsKey(AddressId.of(sentinel.address()));
        return !isKeyedByAddress && NodeId.isValid(sentinel.id())
                ? new NodeId(sentinel.id())
                : AddressId.of(sentinel.address());
    }
}
