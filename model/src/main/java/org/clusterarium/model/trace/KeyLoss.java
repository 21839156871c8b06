package org.clusterarium.model.trace;

import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeId;

/**
 * A master that has begun to serve without many of its shard's keys. Clients write at once, so it is seldom seen with none.
 *
 * @param timeMicros when it came back or took over
 * @param former the master that had the keys; the same node if it has restarted
 * @param formerKeys as the last answer of {@code former} counted them
 */
public record KeyLoss(long timeMicros, NodeId master, long keys, NodeId former, long formerKeys) {

    /** A master with at least this share of its keys has lost none: some expire while it is down. */
    private static final double KEPT_SHARE = 0.9;

    /** Whether expiry cannot explain that only so many keys are left. */
    public static boolean isFewer(long keys, long formerKeys) {
        return keys < KEPT_SHARE * formerKeys;
    }

    /** Returns the loss that the first poll after a promotion or a return shows; empty for other events, and if no poll has counted the keys. */
    public static Optional<KeyLoss> after(TraceEvent event, Timeline timeline) {
        long time = event.timeMicros();
        return switch (event) {
            case TraceEvent.Promoted it -> of(it.node(), it.formerMaster(), time, timeline);
            case TraceEvent.Restarted it -> of(it.node(), it.node(), time, timeline);
            case TraceEvent.Answering it when it.answers() -> of(it.node(), it.node(), time, timeline);
            case TraceEvent.ProcessChanged it
            when it.state() == ProcessState.RUNNING -> of(it.node(), it.node(), time, timeline);
            default -> Optional.empty();
        };
    }

    private static Optional<KeyLoss> of(NodeId master, NodeId former, long time, Timeline timeline) {
        NodeStatus before = timeline.snapshotAt(time - 1).nodes().get(former);
        if (before == null || before.keys() == 0) {
            return Optional.empty();
        }
        NodeStatus successor = timeline.snapshotAt(time - 1).nodes().get(master);
        boolean wasBehind = !before.reachable() && successor != null && successor.isBehind(before);
        return timeline.snapshots(time, time + ProcessStory.NEAR_MICROS).stream()
                // a lab reports a promotion before a poll shows it
                .filter(then -> then.answers(master) && (former.equals(master) || isServing(master, then)))
                .findFirst()
                .filter(then -> isServing(master, then))
                .map(then -> then.nodes().get(master))
                .filter(status -> isLoss(before, status, wasBehind))
                .map(status -> new KeyLoss(time, master, status.keys(), former, before.keys()));
    }

    /** @param wasBehind whether a replica had not received all writes of the failed master that it has replaced */
    private static boolean isLoss(NodeStatus before, NodeStatus now, boolean wasBehind) {
        boolean isSame = before.id().equals(now.id());
        if (wasBehind || isSame && now.hasRestartedSince(before)) {
            return now.hasKeyCount() && isFewer(now.keys(), before.keys());
        }
        // a master beyond a partition goes on taking writes, which the split brain tells
        return !isSame && before.reachable()
                ? now.hasLostKeysOf(before.keys())
                : now.hasKeyCount() && 2 * now.keys() < before.keys();
    }

    private static boolean isServing(NodeId node, DeploymentSnapshot then) {
        return then.topology().node(node).filter(then.topology()::isServing).isPresent();
    }
}
