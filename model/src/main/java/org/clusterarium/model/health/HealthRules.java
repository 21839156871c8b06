package org.clusterarium.model.health;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.check.BestPracticeCheck;
import org.clusterarium.model.check.ClientTimeouts;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.FenceCheck;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.LostImporters;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.check.ProviderCheck;
import org.clusterarium.model.check.RecentLoss;
import org.clusterarium.model.check.ReplicationCheck;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.SplitBrain;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/** Turns evidence into findings. The command line, the window and the collector all call it, and none of them has a rule of its own. Pure. */
public final class HealthRules {
    private static final long MAX_REPORT_AGE_MICROS = 10_000_000;

    /** A cluster takes back the FAIL of a master with slots after twice the node timeout, which is 15 s by default. */
    private static final long FAIL_UNDO_MICROS = 30_000_000;

    /** Polls and Sentinels reach a server within this time after its return. */
    private static final long FIRST_ANSWER_MICROS = 3_000_000;

    private HealthRules() {}

    /** Returns all findings, in the order of the checks. {@link Health#of} sorts them and gives the state. */
    public static List<Finding> findings(HealthEvidence evidence) {
        List<Finding> findings = new ArrayList<>(WriteCheck.withRefusals(
                findingsOfServers(evidence), evidence.topology(), evidence.troubles, evidence.routes));
        evidence.polled.ifPresent(polled -> correctByPolls(
                findings,
                polled,
                evidence.servers.map(ClusterObservation::views).orElse(List.of())));
        // the polls of real servers probe for pauses themselves, and a survey with a slow server can be many seconds
        // old
        evidence.polled
                .filter(any -> evidence.wantsAdvice)
                .ifPresent(polled -> findings.removeIf(finding -> finding instanceof ServiceFinding.ClientsPaused paused
                        && !polled.now().isPaused(paused.master())));
        evidence.polled
                .filter(any -> evidence.wantsAdvice)
                .ifPresent(polled -> findings.replaceAll(new SplitEvidence(polled, evidence.servers)::corrected));
        evidence.polled.ifPresent(polled ->
                findings.removeIf(finding -> finding instanceof SentinelFinding.MasterDown down
                        && isNewerThanSurvey(down.server(), polled, evidence)));
        correctForRefusingMasters(findings, evidence);
        evidence.polled
                .filter(polled -> hasUnexplainedRefusal(findings, polled))
                .ifPresent(any -> findings.add(new ServiceFinding.LabClientRefused()));
        evidence.polled.ifPresent(polled ->
                findings.addAll(0, RecentLoss.at(polled.timeline(), polled.now().timeMicros())));
        evidence.polled.ifPresent(polled -> LastCopies.find(polled.now(), polled.timeline()).stream()
                .filter(copy -> !findings.contains(copy))
                .forEach(findings::addFirst));
        evidence.polled.ifPresent(polled -> LostImporters.find(polled.now(), polled.timeline())
                .forEach(node -> findings.add(new ReplicationFinding.MayRetakeSlots(node))));
        evidence.polled.ifPresent(polled -> addUsersOfLostMasters(findings, evidence, polled));

        evidence.polled.ifPresent(polled -> addUnwatchedOfLab(findings, polled.now()));
        findings.addAll(findingsOfStoredState(evidence));
        findings.addAll(evidence.strayKeys);
        evidence.slowNodes.forEach((node, slowness) -> findings.add(slowNode(node, slowness)));
        if (evidence.wantsAdvice) {
            evidence.servers.ifPresent(known -> findings.addAll(BestPracticeCheck.check(known)));
        }
        // These two run last, because they replace findings that a migration or a provider explains.
        evidence.servers.ifPresent(known -> FenceCheck.adapt(findings, known));
        evidence.servers.ifPresent(known -> ProviderCheck.adapt(findings, known, evidence.sentinels));
        return findings;
    }

    /** Compares the users of each new master with those that the silent master before it had. */
    private static void addUsersOfLostMasters(
            List<Finding> findings, HealthEvidence evidence, HealthEvidence.Polled polled) {
        if (evidence.lastSettings.isEmpty() || evidence.servers.isEmpty()) {
            return;
        }
        DeploymentSnapshot now = polled.now();
        for (TraceEvent event : polled.timeline().events(0, now.timeMicros() + 1)) {
            if (event instanceof TraceEvent.Promoted promoted
                    && now.answers(promoted.node())
                    && now.topology()
                            .node(promoted.node())
                            .filter(now.topology()::isServing)
                            .isPresent()
                    && findings.stream()
                            .noneMatch(known -> known instanceof ReplicationFinding.MasterLacksUsers users
                                    && users.master().equals(promoted.node()))) {
                Map<String, String> own = evidence.servers.get().settingsOf(promoted.node());
                Map<String, String> formers = evidence.lastSettings.getOrDefault(promoted.formerMaster(), Map.of());
                ReplicationCheck.lockedOut(promoted.node(), own, promoted.formerMaster(), formers)
                        .or(() ->
                                ReplicationCheck.otherPasswords(promoted.node(), own, promoted.formerMaster(), formers))
                        .filter(finding -> !findings.contains(finding))
                        .ifPresent(findings::addFirst);
            }
        }
    }

    /**
     * Sentinels replace a master that cannot save, and it stays a master until it can. It then takes no writes, so there is no split brain. Clients use its
     * successor, so there is no outage.
     */
    private static void correctForRefusingMasters(List<Finding> findings, HealthEvidence evidence) {
        Predicate<NodeId> cannotSave = master -> findings.contains(new ServiceFinding.DiskRefused(master, true));
        List<Finding> falseSplits = findings.stream()
                .filter(finding -> finding instanceof ReplicationFinding.SplitMasters split
                        && split.masters().stream().anyMatch(cannotSave)
                        && split.masters().stream().filter(cannotSave.negate()).count() < 2)
                .toList();
        findings.removeAll(falseSplits);
        findings.replaceAll(finding -> finding instanceof ServiceFinding.DiskRefused disk
                        && evidence.topology()
                                .node(disk.node())
                                .filter(evidence.sentinels::haveReplaced)
                                .isPresent()
                ? new ServiceFinding.DiskRefused(disk.node(), false)
                : finding);
    }

    /** Whether a server answers the polls that the survey has not heard of. A Sentinel that has just begun to watch it has had no answer yet. */
    private static boolean isNewerThanSurvey(NodeId server, HealthEvidence.Polled polled, HealthEvidence evidence) {
        return polled.now().answers(server)
                && evidence.servers.stream()
                        .flatMap(survey -> survey.views().stream())
                        .allMatch(view -> view.topology().node(server).isEmpty());
    }

    /** Whether a lab's client has been refused for a while, and no other finding says so. */
    private static boolean hasUnexplainedRefusal(List<Finding> findings, HealthEvidence.Polled polled) {
        return findings.stream()
                        .noneMatch(finding ->
                                finding.state() == HealthState.OUTAGE || finding.state() == HealthState.UNKNOWN)
                && (isRefusedInCalm(polled)
                        || !ClientTimeouts.slots(polled.now(), polled.timeline())
                                .isEmpty());
    }

    /** Whether the client is refused although all nodes run and nothing has happened. A changed ACL does that. */
    private static boolean isRefusedInCalm(HealthEvidence.Polled polled) {
        DeploymentSnapshot now = polled.now();
        long sinceMicros = now.timeMicros() - ClientTimeouts.RETRY_MICROS;
        return !now.probe().refusedSince(sinceMicros).isEmpty()
                && now.nodes().keySet().stream().allMatch(now::answers)
                && polled.timeline().events(sinceMicros, now.timeMicros() + 1).stream()
                        // a followed key has events all the time
                        .allMatch(event ->
                                event instanceof TraceEvent.KeyCommand || event instanceof TraceEvent.KeyCopies)
                && LastingFaults.at(polled.timeline(), now.timeMicros()).all().isEmpty();
    }

    static Finding slowNode(NodeId node, Latencies.Slowness slowness) {
        return new MembershipFinding.SlowNode(node, slowness.micros() / 1_000);
    }

    /** A lab names all its Sentinels, so no survey has to search for them. A paused simulation gets no survey. */
    private static void addUnwatchedOfLab(List<Finding> findings, DeploymentSnapshot now) {
        if (now.topology().has(Capability.BUS) || !now.sentinels().isEmpty()) {
            return;
        }
        Collection<String> names = new LabNames(now.hosts()).all().values();
        if (!names.isEmpty() && names.stream().noneMatch(LabNames::isOfSentinel)) {
            now.topology().masters().stream()
                    .map(ClusterNode::id)
                    .filter(master -> now.answers(master)
                            && now.topology().replicasOf(master).stream()
                                    .anyMatch(replica -> now.answers(replica.id())))
                    .map(ReplicationFinding.NoAutomaticFailover::new)
                    .filter(unwatched -> !findings.contains(unwatched))
                    .forEach(findings::add);
        }
    }

    /** Checks the latest poll if a monitor runs, and else the survey alone. An earlier survey then shows what has made no progress. */
    private static List<Finding> findingsOfServers(HealthEvidence evidence) {
        List<Finding> findings = evidence.polled
                .map(polled -> SnapshotCheck.check(polled.now(), evidence.servers))
                .orElseGet(() -> HealthCheck.check(evidence.servers, evidence.sentinels).stream()
                        .filter(finding -> !isHandover(finding, evidence))
                        .toList());
        return evidence.earlier
                .flatMap(earlier -> evidence.servers.map(now -> Progress.judge(findings, earlier, now)))
                .orElse(findings);
    }

    private static boolean isHandover(Finding finding, HealthEvidence evidence) {
        return finding instanceof SlotFinding.SlotsClaimedTwice claim
                && evidence.earlier.isPresent()
                && RivalOwners.isHandover(claim, evidence.earlier.get(), evidence.servers.orElseThrow());
    }

    private static List<Finding> findingsOfStoredState(HealthEvidence evidence) {
        List<Finding> findings = new ArrayList<>();
        evidence.stored
                .operations()
                .forEach(open ->
                        findings.add(new ServiceFinding.OperationUnfinished(open.fileName(), open.isUnderWay())));
        evidence.stored.missingReplicas().stream()
                .filter(address -> !isListed(address, evidence))
                .forEach(address -> findings.add(new ReplicationFinding.ReplicaMissing(address)));
        evidence.stored.otherMasters().stream()
                .filter(address -> !isListed(address, evidence))
                .forEach(address -> findings.add(new ReplicationFinding.UnlistedMaster(address)));
        evidence.unwritableFiles.forEach(
                (sentinel, error) -> findings.add(new SentinelFinding.FileUnwritable(sentinel, error)));
        return findings;
    }

    /** Whether the topology has a node at this address. Its failure is then reported already, so it must not also count as missing. */
    private static boolean isListed(String address, HealthEvidence evidence) {
        return evidence.topology().nodes().stream()
                .map(node -> evidence.routes.reachable(node.id(), node.address()))
                .anyMatch(reachable -> reachable.hostAndPort().equals(address));
    }

    private static void correctByPolls(List<Finding> findings, HealthEvidence.Polled polled, List<NodeView> views) {
        findings.replaceAll(finding -> correctedByPolls(finding, polled, views));
        findings.removeIf(finding -> finding instanceof SlotFinding.SlotsWithoutOwner holes
                && holes.slots().isEmpty());
        findings.removeIf(finding -> finding instanceof ReplicationFinding.SeveralMasters several
                && several.masters().size() < 2);
        findings.removeIf(
                finding -> finding instanceof SentinelFinding.MasterDown down && hasJustSwitched(down, polled));
        // a survey may have seen the new master of a replica, while the offsets are those of the poll before it
        findings.removeIf(finding -> finding instanceof ReplicationFinding.ReplicaLags lag
                && !polled.now().topology().follows(lag.replica(), lag.master()));
        // a node that answers no one has a finding of its own, and no firewall is to blame
        findings.removeIf(finding -> finding instanceof MembershipFinding.LinkDown link
                && link.to().stream()
                        .allMatch(node -> polled.now().nodes().containsKey(node)
                                && !polled.now().answers(node)));
        findings.removeIf(finding -> finding instanceof PlacementFinding.MasterWithoutReplica lone
                && (isFormerMaster(lone.master(), polled.now()) || wasReplacedWhileDown(lone.master(), polled)));
        findings.removeIf(finding -> finding instanceof SentinelFinding.OutOfReach unreached
                && hasReturnedWithin(FIRST_ANSWER_MICROS, unreached.server(), polled));
        applyLabPartition(findings, polled.now(), polled.timeline());
    }

    /** Whether Sentinels watch the servers, and this one is dead or replaced. Its replicas have left it for its successor, so it needs no new one. */
    private static boolean isFormerMaster(NodeId server, DeploymentSnapshot now) {
        return !now.sentinels().isEmpty()
                && (!now.answers(server)
                        || now.topology()
                                .node(server)
                                .filter(now.sentinels()::haveReplaced)
                                .isPresent());
    }

    /** Whether a Sentinel has just published a new master that answers. The reports can be seconds older than that event, because they wait for a Sentinel that hangs. */
    private static boolean hasJustSwitched(SentinelFinding.MasterDown down, HealthEvidence.Polled polled) {
        long now = polled.now().timeMicros();
        return polled.timeline().events(now - MAX_REPORT_AGE_MICROS, now + 1).stream()
                .flatMap(event -> event instanceof TraceEvent.SentinelPublished published
                                && published.event().equals("+switch-master")
                        ? Stream.of(ParsedSentinelEvent.of(published.event(), published.text()))
                        : Stream.empty())
                .filter(switched -> switched.rest().equals(down.master()))
                .reduce((earlier, later) -> later)
                .flatMap(ParsedSentinelEvent::subject)
                .map(AddressId::of)
                .filter(successor ->
                        !successor.equals(down.server()) && polled.now().answers(successor))
                .isPresent();
    }

    /** Whether the Sentinels hold the master to be down, and one of its replicas answers as a master. */
    private static boolean hasPromoted(SentinelFinding.MasterDown down, DeploymentSnapshot now) {
        return now.sentinels().opinions(down.master()).stream()
                .map(SentinelReports.Opinion::master)
                .filter(master -> master.instance().state() != InstanceReport.DownState.UP)
                .flatMap(master -> master.servers().stream())
                .map(AddressId::of)
                .filter(server -> !server.equals(down.server()) && now.answers(server))
                .anyMatch(server -> now.topology()
                        .node(server)
                        .filter(ClusterNode::isMaster)
                        .isPresent());
    }

    private static Finding correctedByPolls(Finding finding, HealthEvidence.Polled polled, List<NodeView> views) {
        return switch (finding) {
            case MembershipFinding.NodeFailed down
            when hasJustReturned(down.node(), polled) -> new MembershipFinding.StillFlagged(down.node());
            // A replaced master has no replica left that would report it as down until its first answer.
            case MembershipFinding.NotAsked silent
            when isStarting(silent.node(), polled) || wasReplacedWhileDown(silent.node(), polled) ->
                new MembershipFinding.NodeFailed(silent.node(), List.of());
            // The polls can see the promotion before the Sentinels report it.
            case SentinelFinding.MasterDown down
            when down.hindrance() == FailoverOutlook.Obstacle.NONE && hasPromoted(down, polled.now()) ->
                new SentinelFinding.MasterDown(
                        down.master(),
                        down.server(),
                        FailoverOutlook.Obstacle.UNDER_WAY,
                        down.successors(),
                        down.downAfterMillis());
            // A user can end or cause MISCONF by a setting, which a survey reads only seconds later.
            case ServiceFinding.DiskRefused disk
            when polled.now().answers(disk.node()) ->
                new ServiceFinding.DiskRefused(disk.node(), polled.now().isStoppedByDisk(disk.node()));
            // Name no reporters, because a single topology does not show them.
            case MembershipFinding.NodeFailed down
            when polled.hasSingleView() -> new MembershipFinding.NodeFailed(down.node(), List.of());
            // The timeline can prove a split brain where the servers cannot: a restarted master has forgotten its
            // replica.
            case ReplicationFinding.SeveralMasters several
            when SplitBrain.isAmong(several.masters(), polled.now(), polled.timeline()) ->
                new ReplicationFinding.SplitMasters(
                        several.masters().stream().filter(polled.now()::answers).toList());
            // the survey may have asked a master that has died since
            case ReplicationFinding.SeveralMasters several ->
                new ReplicationFinding.SeveralMasters(
                        several.masters().stream().filter(polled.now()::answers).toList());
            case SlotFinding.SlotsWithoutOwner holes ->
                new SlotFinding.SlotsWithoutOwner(
                        SlotHoles.confirmed(holes.slots(), views, polled.now(), polled.timeline()));
            // Set the length of the silence to 0. The survey is seconds old, and the display counts the time itself.
            case MembershipFinding.MasterSilent silent ->
                mayElect(polled.now())
                        ? new MembershipFinding.MasterSilent(
                                silent.master(), silent.replicas(), 0, silent.withinSeconds())
                        : new MembershipFinding.MasterSilent(silent.master(), List.of(), 0, 0);
            default -> finding;
        };
    }

    /** Whether most masters can vote. One that has stopped answering this program cannot, although its replicas notice a hang only later. */
    private static boolean mayElect(DeploymentSnapshot now) {
        return Voters.of(
                        now.topology(),
                        master -> Stream.ofNullable(now.nodes().get(master.id()))
                                .noneMatch(status -> !status.reachable() && status.asOfMicros() > 0))
                .hasMajority();
    }

    /** Whether a replica outside a cluster had lost this master before it took over, and the master has not answered since. */
    private static boolean wasReplacedWhileDown(NodeId master, HealthEvidence.Polled polled) {
        DeploymentSnapshot now = polled.now();
        NodeStatus last = now.nodes().get(master);
        return last != null
                && !now.topology().has(Capability.BUS)
                && polled.timeline().events(last.asOfMicros(), now.timeMicros() + 1).stream()
                        .anyMatch(event -> event instanceof TraceEvent.Promoted promoted
                                && polled.timeline()
                                        .snapshotAt(promoted.timeMicros() - 1)
                                        .hasLostLink(promoted.node(), master));
    }

    /** Whether a lab has just booted or resumed a server outside a cluster, which does not answer yet. */
    private static boolean isStarting(NodeId node, HealthEvidence.Polled polled) {
        DeploymentSnapshot now = polled.now();
        return !now.answers(node)
                && !now.topology().has(Capability.BUS)
                && polled.timeline().snapshots(now.timeMicros() - FIRST_ANSWER_MICROS, now.timeMicros()).stream()
                        .anyMatch(before -> before.process(node).isHalted());
    }

    /** Whether a node was seen to come back a short while ago, and is in touch with the cluster. */
    private static boolean hasJustReturned(NodeId node, HealthEvidence.Polled polled) {
        DeploymentSnapshot now = polled.now();
        return now.answers(node)
                && now.topology()
                        .node(node)
                        .filter(one -> now.topology().has(Capability.BUS) && !now.isCutOff(one))
                        .isPresent()
                && hasReturnedWithin(FAIL_UNDO_MICROS, node, polled);
    }

    private static boolean hasReturnedWithin(long micros, NodeId node, HealthEvidence.Polled polled) {
        long now = polled.now().timeMicros();
        return polled.timeline().events(now - micros, now + 1).stream()
                .anyMatch(event -> event instanceof TraceEvent.Answering back
                                && back.answers()
                                && back.node().equals(node)
                        || event instanceof TraceEvent.ProcessChanged change
                                && change.state() == ProcessState.RUNNING
                                && change.node().equals(node));
    }

    /** Reports a lab's network partition before its nodes notice it. Drops failure findings about nodes that are merely on the other side. */
    private static void applyLabPartition(List<Finding> findings, DeploymentSnapshot now, Timeline timeline) {
        Set<String> hosts = LastingFaults.at(timeline, now.timeMicros()).cutOff();
        if (!hosts.isEmpty()) {
            findings.removeIf(finding -> isFailureOfAnsweringNode(finding, now));
            findings.replaceAll(finding ->
                    finding instanceof SentinelFinding.MasterDown down ? acrossCut(down, hosts, now) : finding);
            findings.addFirst(new MembershipFinding.NetworkCut(String.join(", ", new TreeSet<>(hosts))));
        }
    }

    /** Withdraws the promise of a failover if the Sentinels on neither side of a cut can carry it out. */
    private static Finding acrossCut(SentinelFinding.MasterDown down, Set<String> cutOff, DeploymentSnapshot now) {
        Predicate<NodeAddress> isCutOff = address ->
                now.hostAt(address).filter(host -> cutOff.contains(host.name())).isPresent();
        List<FailoverOutlook.Obstacle> sides = Stream.of(isCutOff, isCutOff.negate())
                .map(otherSide -> FailoverOutlook.of(now.sentinels().after(otherSide), down.master())
                        .hindrance())
                .toList();
        return down.hindrance() != FailoverOutlook.Obstacle.NONE || sides.contains(FailoverOutlook.Obstacle.NONE)
                ? down
                : new SentinelFinding.MasterDown(
                        down.master(), down.server(), sides.getFirst(), down.successors(), down.downAfterMillis());
    }

    private static boolean isFailureOfAnsweringNode(Finding finding, DeploymentSnapshot now) {
        return finding instanceof MembershipFinding.NodeFailed down && now.answers(down.node())
                || finding instanceof MembershipFinding.NodeSuspected suspected && now.answers(suspected.node());
    }
}
