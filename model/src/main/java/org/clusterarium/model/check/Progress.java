package org.clusterarium.model.check;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.Finding.Remedy;
import org.clusterarium.model.parse.NodeInfo.SyncStatistics;
import org.clusterarium.model.topology.NodeId;

/** Compares two surveys of a deployment. A finding may be left to resolve itself only if it has visibly improved; all others need an operator. */
public final class Progress {
    private Progress() {}

    /** Whether a finding that can resolve itself has become smaller since an earlier survey. */
    public static boolean isImproving(Finding finding, List<Finding> earlier) {
        OptionalLong remaining = remaining(finding);
        return finding.remedy() == Remedy.WAIT
                && remaining.isPresent()
                && findEarlier(finding, earlier)
                        .map(Progress::remaining)
                        .filter(then -> then.isPresent() && then.getAsLong() > remaining.getAsLong())
                        .isPresent();
    }

    /**
     * Returns the findings, but reports a replica whose full sync restarted between the two surveys as stuck in a sync loop.
     *
     * @param earlier the previous survey
     * @param now the survey that produced the findings
     */
    public static List<Finding> judge(List<Finding> findings, ClusterObservation earlier, ClusterObservation now) {
        return findings.stream()
                .map(finding -> switch (finding) {
                    case ReplicationFinding.ReplicaCopies f -> judge(f, f.replica(), f.master(), earlier, now);
                    case ReplicationFinding.ReplicaLinkDown f -> judge(f, f.replica(), f.master(), earlier, now);
                    default -> finding;
                })
                .toList();
    }

    private static Finding judge(
            Finding finding, NodeId replica, NodeId master, ClusterObservation earlier, ClusterObservation now) {
        SyncStatistics before = earlier.factsOf(master).syncStatistics();
        SyncStatistics after = now.factsOf(master).syncStatistics();
        boolean wasSyncing = earlier.factsOf(replica).isSyncing();
        // allow one new full sync if the replica was not syncing before: it can be the first sync of a new replica
        int expectedNewSyncs = wasSyncing ? 0 : 1;
        return before.started() > 0 && after.started() - before.started() > expectedNewSyncs
                ? ReplicationFinding.CopyRepeats.of(replica, master, now)
                : finding;
    }

    private static Optional<Finding> findEarlier(Finding finding, List<Finding> earlier) {
        return earlier.stream()
                .filter(then -> then.getClass() == finding.getClass() && isAboutTheSame(then, finding))
                .findFirst();
    }

    private static boolean isAboutTheSame(Finding one, Finding other) {
        return switch (one) {
            case ReplicationFinding.ReplicaCopies f ->
                other instanceof ReplicationFinding.ReplicaCopies g
                        && f.replica().equals(g.replica());
            case ReplicationFinding.ReplicaLags f ->
                other instanceof ReplicationFinding.ReplicaLags g && f.replica().equals(g.replica());
            case MembershipFinding.NodeSuspected f ->
                other instanceof MembershipFinding.NodeSuspected g && f.node().equals(g.node());
            case SlotFinding.SlotsDisputed f ->
                other instanceof SlotFinding.SlotsDisputed g && f.owners().equals(g.owners());
            default -> true;
        };
    }

    /** A measure that shrinks as the finding resolves, in any unit; empty for kinds without one. */
    private static OptionalLong remaining(Finding finding) {
        return switch (finding) {
            case ReplicationFinding.ReplicaCopies f -> OptionalLong.of(-f.receivedBytes());
            case ReplicationFinding.ReplicaLags f -> OptionalLong.of(f.bytes());
            case MembershipFinding.NodeSuspected f -> OptionalLong.of(f.seenBy().size());
            case SlotFinding.SlotsDisputed f -> OptionalLong.of(f.slots().size());
            case SlotFinding.ViewsDisagree f ->
                OptionalLong.of(
                        f.groups().stream().skip(1).mapToLong(List::size).sum());
            case SlotFinding.EpochCollision f -> OptionalLong.of(f.masters().size());
            case SlotFinding.EpochsDiffer f -> OptionalLong.of(f.behind().size());
            default -> OptionalLong.empty();
        };
    }
}
