package org.clusterarium.model.check;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.Finding.Remedy;
import org.clusterarium.model.parse.NodeInfo.CopyFigures;
import org.clusterarium.model.topology.NodeId;

/**
 * Compares two looks at one deployment. Only what was seen to get better may be left to itself; all else needs a person who does something.
 */
public final class Progress {
    private Progress() {}

    /** Whether less of it is left than in an earlier look. */
    public static boolean isImproving(Finding finding, List<Finding> earlier) {
        OptionalLong left = left(finding);
        return finding.remedy() == Remedy.WAIT
                && left.isPresent()
                && before(finding, earlier)
                        .map(Progress::left)
                        .filter(then -> then.isPresent() && then.getAsLong() > left.getAsLong())
                        .isPresent();
    }

    /**
     * The findings of a look, with what only two looks can tell: a replica that began to copy all data anew between them gets nowhere.
     *
     * @param earlier the look before
     * @param now the look that the findings are from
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
        CopyFigures before = earlier.factsOf(master).copies();
        CopyFigures after = now.factsOf(master).copies();
        boolean copied = earlier.factsOf(replica).copying();
        // the first copy of a new replica may just have begun
        int usual = copied ? 0 : 1;
        return before.started() > 0 && after.started() - before.started() > usual
                ? ReplicationFinding.CopyRepeats.of(replica, master, now)
                : finding;
    }

    private static Optional<Finding> before(Finding finding, List<Finding> earlier) {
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

    /** How much is left until all is well, in any unit; empty for kinds of which that cannot be told. */
    private static OptionalLong left(Finding finding) {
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
