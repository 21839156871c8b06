package org.clusterarium.model.health;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.BestPracticeCheck;
import org.clusterarium.model.check.ClientTimeouts;
import org.clusterarium.model.check.FenceCheck;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.LostImporters;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.NetworkCuts;
import org.clusterarium.model.check.OutageCheck;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.check.ProviderCheck;
import org.clusterarium.model.check.RecentLoss;
import org.clusterarium.model.check.ReplicationCheck;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.TraceEvent;

/** Turns evidence into findings. The command line, the window and the collector all call it, and none of them has a rule of its own. Pure. */
public final class HealthRules {

    /** A cluster takes back the FAIL of a master with slots after twice the node timeout, which is 15 s by default. */
    private static final long FAIL_UNDO_MICROS = 30_000_000;

    /** Polls and Sentinels reach a server within this time after its return. */
    private static final long FIRST_ANSWER_MICROS = 3_000_000;

    private HealthRules() {}

    /** Returns all findings, in the order of the checks. {@link Health#of} sorts them and gives the state. */
    public static List<Finding> findings(HealthEvidence evidence) {
        List<Finding> checked = WriteCheck.withRefusals(
                findingsOfServers(evidence), evidence.topology(), evidence.troubles, evidence.routes);
        List<Finding> findings = new ArrayList<>(evidence.judged
                .map(now -> new OutageCheck(now, checked).findings())
                .orElse(checked));
        evidence.polled.ifPresent(polled -> correctByPolls(findings, polled));
        evidence.judged.ifPresent(now -> applyPartition(findings, now, cutOffHosts(now, evidence.polled)));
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
                .orElseGet(() -> HealthCheck.check(evidence.servers, evidence.sentinels));
        return evidence.earlier
                .flatMap(earlier -> evidence.servers.map(now -> Progress.judge(findings, earlier, now)))
                .orElse(findings);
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

    private static void correctByPolls(List<Finding> findings, HealthEvidence.Polled polled) {
        findings.replaceAll(finding -> correctedByPolls(finding, polled));
        findings.removeIf(finding -> finding instanceof ReplicationFinding.SeveralMasters several
                && several.masters().size() < 2);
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

    private static Finding correctedByPolls(Finding finding, HealthEvidence.Polled polled) {
        return switch (finding) {
            case MembershipFinding.NodeFailed down
            when hasJustReturned(down.node(), polled) -> new MembershipFinding.StillFlagged(down.node());
            // A replaced master has no replica left that would report it as down until its first answer.
            case MembershipFinding.NotAsked silent
            when isStarting(silent.node(), polled) || wasReplacedWhileDown(silent.node(), polled) ->
                new MembershipFinding.NodeFailed(silent.node(), List.of());
            // Name no reporters, because a single topology does not show them.
            case MembershipFinding.NodeFailed down
            when polled.hasSingleView() -> new MembershipFinding.NodeFailed(down.node(), List.of());
            // the survey may have asked a master that has died since
            case ReplicationFinding.SeveralMasters several ->
                new ReplicationFinding.SeveralMasters(
                        several.masters().stream().filter(polled.now()::answers).toList());
            default -> finding;
        };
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

    /** A lab knows a cut before its nodes notice it. A host that wakes up has lost the others too, for a moment. */
    private static Set<String> cutOffHosts(DeploymentSnapshot now, Optional<HealthEvidence.Polled> polled) {
        Set<String> ofLab = polled.map(one ->
                        LastingFaults.at(one.timeline(), now.timeMicros()).cutOff())
                .orElse(Set.of());
        return !ofLab.isEmpty()
                ? ofLab
                : NetworkCuts.of(now).stream()
                        .filter(host -> polled.stream()
                                .noneMatch(one -> host.nodes().stream()
                                        .anyMatch(node -> hasReturnedWithin(FIRST_ANSWER_MICROS, node, one))))
                        .map(host -> host.host().name())
                        .collect(Collectors.toSet());
    }

    /** Reports a network partition. Drops failure findings about nodes that are merely on the other side. */
    private static void applyPartition(List<Finding> findings, DeploymentSnapshot now, Set<String> hosts) {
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
