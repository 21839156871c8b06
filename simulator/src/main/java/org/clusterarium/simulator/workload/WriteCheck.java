package org.clusterarium.simulator.workload;

import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.clusterarium.model.check.Completeness;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.trace.Timeline;

/** Decides when to check for lost writes: once at the start and after each fault, failover or sudden drop of keys, when the cluster has been settled for a moment. */
public final class WriteCheck {
    private static final long CALM_MICROS = 500_000;

    /** Fewer keys can halve by single commands. */
    private static final long MIN_KEYS_OF_DROP = 20;

    private final Supplier<CompletionStage<ProbeReport>> verify;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long checkedMicros;
    private long settledSinceMicros = Long.MAX_VALUE;
    private DeploymentSnapshot previous = DeploymentSnapshot.EMPTY;
    private long droppedMicros;

    public WriteCheck(Supplier<CompletionStage<ProbeReport>> verify) {
        this.verify = verify;
    }

    /** Looks at the newest snapshot; starts a check if it is time. Always called by the same thread; never blocks. */
    public void startIfDue(DeploymentSnapshot snapshot, Timeline timeline) {
        long now = snapshot.timeMicros();
        boolean isSettled = Completeness.isSettled(snapshot) && !hasBrokenMove(snapshot.topology());
        settledSinceMicros = isSettled ? Math.min(settledSinceMicros, now) : Long.MAX_VALUE;
        droppedMicros = hasDroppedKeys(previous, snapshot) ? now : droppedMicros;
        previous = snapshot;
        OptionalLong fault = Disturbances.last(timeline, checkedMicros);
        boolean isOutdated = isUnknown(snapshot.probe()) || fault.isPresent() || droppedMicros > checkedMicros;
        // the effects of a fault show up a little later
        long calmSinceMicros = Math.max(settledSinceMicros, fault.orElse(0));
        boolean calm = settledSinceMicros != Long.MAX_VALUE && now - calmSinceMicros >= CALM_MICROS;
        if (calm && isOutdated && running.compareAndSet(false, true)) {
            long before = checkedMicros;
            checkedMicros = now;
            verify.get().whenComplete((report, failure) -> {
                if (failure != null) {
                    // a connection was lost during the check, as is usual after a fault: retry
                    checkedMicros = before;
                }
                running.set(false);
            });
        }
    }

    /** Whether a master has lost half of its keys, but no slot, as after FLUSHALL. No event tells of that. */
    private static boolean hasDroppedKeys(DeploymentSnapshot before, DeploymentSnapshot now) {
        return now.topology().masters().stream().anyMatch(master -> {
            NodeStatus earlier = before.nodes().get(master.id());
            NodeStatus present = now.nodes().get(master.id());
            return earlier != null
                    && present != null
                    && earlier.keys() >= MIN_KEYS_OF_DROP
                    && 2 * present.keys() < earlier.keys()
                    && now.answers(master.id())
                    && master.slots().equals(before.topology().slotsOf(master.id()));
        });
    }

    /** Whether the number of lost writes is unknown. This happens at the start, and after a busy machine has interrupted the writes without any fault. */
    private static boolean isUnknown(ProbeReport probe) {
        return probe.lost().isEmpty()
                && (probe.acknowledged() > 0 || !probe.outages().isEmpty());
    }

    /** Whether a master imports from a node that was replaced. The client cannot find the keys there: it does not even know a master without slots. */
    private static boolean hasBrokenMove(ClusterTopology topology) {
        return topology.masters().stream()
                .filter(ClusterNode::isUsable)
                .flatMap(master -> master.openSlots().stream())
                .anyMatch(open ->
                        open.direction() == ClusterNode.OpenSlot.Direction.IMPORTING && topology.hasLostPeer(open));
    }
}
