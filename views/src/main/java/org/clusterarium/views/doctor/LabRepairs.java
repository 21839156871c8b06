package org.clusterarium.views.doctor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.check.ClientTimeouts;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.views.words.FindingSubjects;
import org.clusterarium.views.words.NodeNames;

/** Finds the fault of a lab that is behind a finding, and the button that ends it. */
final class LabRepairs {
    private final DeploymentSnapshot now;
    private final LastingFaults faults;

    LabRepairs(DeploymentSnapshot now, LastingFaults faults) {
        this.now = now;
        this.faults = faults;
    }

    /** Returns empty if no fault of the lab explains the finding. */
    Optional<FindingAction> of(Finding finding) {
        return switch (finding) {
            case MembershipFinding.NetworkCut _ -> connect();
            case SentinelFinding.Dead f -> revive(List.of(f.sentinel()));
            case SentinelFinding.Silent f -> revive(List.of(f.sentinel()));
            case SentinelFinding.QuorumLost _, SentinelFinding.MajorityLost _ ->
                revive(now.sentinels().all().stream().map(SentinelReport::key).toList());
            case SentinelFinding.Few _, SentinelFinding.Even _, ReplicationFinding.NoAutomaticFailover _ ->
                Optional.of(FindingAction.Wizard.ADD_SENTINEL);
            case SentinelFinding.QuorumTooHigh f
            when f.sentinels() == 1 -> Optional.of(FindingAction.Wizard.ADD_SENTINEL);
            case SlotFinding.ClusterDown _,
                    SlotFinding.SlotsClaimedTwice _,
                    SlotFinding.ViewsDisagree _,
                    SlotFinding.SlotsDisputed _,
                    ReplicationFinding.SplitMasters _,
                    SentinelFinding.Disagree _,
                    SentinelFinding.CutOff _ -> connect();
            case ServiceFinding.LabClientRefused _, MembershipFinding.LinkDown _ -> repairLine();
            case ServiceFinding.DiskRefused f -> freeDisk(f.node());
            case ServiceFinding.AofRewriteFailed f -> freeDisk(f.node());
            case SlotFinding.SlotsOfFailedOwner _,
                    MembershipFinding.NodeFailed _,
                    MembershipFinding.NodeSuspected _,
                    MembershipFinding.MasterSilent _,
                    MembershipFinding.NotAsked _,
                    MembershipFinding.NoMajority _,
                    ServiceFinding.AllStopped _,
                    SentinelFinding.MasterDown _,
                    SentinelFinding.ReplicaDown _ -> revive(FindingSubjects.nodes(finding));
            default -> Optional.empty();
        };
    }

    private Optional<FindingAction> connect() {
        return faults.cutOff().isEmpty() ? repairLine() : heal(new Fault.HealPartition(), "action.connect", "");
    }

    private Optional<FindingAction> repairLine() {
        return ClientTimeouts.cause(faults).flatMap(Fault::healedBy).flatMap(repair -> heal(repair, "action.line", ""));
    }

    /** Starts the first of these nodes that is killed or paused, or else connects the hosts. */
    private Optional<FindingAction> revive(List<NodeId> nodes) {
        return nodes.stream().flatMap(node -> revive(node).stream()).findFirst().or(this::connect);
    }

    private Optional<FindingAction> revive(NodeId node) {
        Optional<FindingAction> wholeHost = hostOf(node).flatMap(host -> switch (host.state()) {
            case KILLED ->
                heal(
                        new Fault.BootHost(host.host().name()),
                        "action.boot",
                        host.host().name());
            case PAUSED ->
                heal(
                        new Fault.ResumeHost(host.host().name()),
                        "action.resume",
                        host.host().name());
            default -> Optional.empty();
        });
        // a node that has stopped on a full disk would stop again
        return freeDisk(node)
                .or(() -> wholeHost)
                .or(() -> Optional.ofNullable(now.nodes().get(node)).flatMap(status -> switch (status.process()) {
                    case KILLED ->
                        heal(
                                new Fault.BootNode(node),
                                "action.boot",
                                NodeNames.of(now).of(node));
                    case PAUSED ->
                        heal(
                                new Fault.ResumeNode(node),
                                "action.resume",
                                NodeNames.of(now).of(node));
                    default -> Optional.empty();
                }));
    }

    private Optional<FindingAction> freeDisk(NodeId node) {
        return hostOf(node)
                .map(host -> host.host().name())
                .filter(host -> faults.of(host).contains(new Fault.FullDisk(host)))
                .flatMap(host -> heal(new Fault.HealDisk(host), "action.disk", host));
    }

    private Optional<HostStatus> hostOf(NodeId node) {
        return now.hosts().stream()
                .filter(host -> host.nodes().contains(node)
                        || host.names().orElse(Map.of()).containsKey(node) && !host.hasRemoved(node))
                .findFirst();
    }

    private static Optional<FindingAction> heal(Fault repair, String key, String subject) {
        return Optional.of(new FindingAction.Heal(repair, key, subject));
    }
}
