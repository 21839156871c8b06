package org.clusterarium.model.trace;

import java.util.Optional;
import java.util.function.LongPredicate;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Derives the story steps that no event reports: why a process ended, and how much data it came back with. */
final class ProcessStory {
    /** An event can be earlier than the poll that shows it, and a kill earlier than the end of the process. */
    static final long NEAR_MICROS = 3_000_000;

    private ProcessStory() {}

    /** The step about a process that no fault has killed: it ended on a full disk, or it was a master and was shut down. */
    static Optional<StoryStepBuilder> stopped(TraceEvent.ProcessChanged end, Timeline timeline) {
        long time = end.timeMicros();
        DeploymentSnapshot then = timeline.snapshotAt(time);
        boolean isServing = then.topology()
                .node(end.node())
                .filter(then.topology()::isServing)
                .isPresent();
        return then.hosts().stream()
                .filter(host -> host.nodes().contains(end.node()))
                .map(host -> host.host().name())
                .filter(host -> timeline.events(time - NEAR_MICROS, time + NEAR_MICROS).stream()
                        .noneMatch(event -> event instanceof TraceEvent.FaultInjected injected
                                && injected.fault() instanceof Fault.OfProcesses fault
                                && fault.change() == Fault.Change.KILL
                                && fault.isFor(host, end.node())))
                .findFirst()
                .flatMap(host -> LastingFaults.at(timeline, time).all().contains(new Fault.FullDisk(host))
                        ? Optional.of(StoryKind.STOPPED)
                        : Optional.of(StoryKind.SILENT).filter(any -> isServing))
                .map(kind -> new StoryStepBuilder(kind, end).subject(end.node()));
    }

    /** The step about a master that has come back or taken over without most of its keys. */
    static Optional<StoryStepBuilder> emptied(TraceEvent event, Timeline timeline) {
        return KeyLoss.after(event, timeline)
                .map(loss -> new StoryStepBuilder(
                                loss.former().equals(loss.master())
                                        ? StoryKind.RETURNED_EMPTY
                                        : StoryKind.PROMOTED_EMPTY,
                                event)
                        .subject(loss.master())
                        .count((int) Math.min(loss.keys(), Integer.MAX_VALUE), (int)
                                Math.min(loss.formerKeys(), Integer.MAX_VALUE)));
    }

    /** Whether the servers were asked. A timeline that was made from logs has no figures, and cannot prove that all is well again. */
    static boolean wasPolled(long timeMicros, Timeline timeline) {
        return timeline.snapshotAt(timeMicros).nodes().values().stream()
                .noneMatch(status -> status.reachable() && !status.hasFigures() && Double.isNaN(status.opsPerSecond()));
    }

    /** Whether the first poll from a moment on finds replicas only. The ledger proves that only with the next poll. */
    static boolean lacksMaster(long timeMicros, Timeline timeline) {
        return timeline.snapshots(timeMicros, timeMicros + NEAR_MICROS).stream()
                .limit(1)
                .anyMatch(ProcessStory::lacksMaster);
    }

    private static boolean lacksMaster(DeploymentSnapshot then) {
        return then.nodes().keySet().stream().anyMatch(then::answers)
                && then.topology().masters().stream().noneMatch(master -> then.answers(master.id()));
    }

    /** Whether processes stop or fall silent. A partition does not count, because the hosts that it cuts off may be the majority. */
    static boolean takesNodesAway(TraceEvent event) {
        return switch (event) {
            case TraceEvent.FaultInjected it ->
                it.fault() instanceof Fault.OfProcesses && it.fault().healedBy().isPresent();
            case TraceEvent.ProcessChanged it -> it.state() != ProcessState.RUNNING;
            case TraceEvent.Answering it -> !it.answers();
            default -> false;
        };
    }

    /** Whether the first poll from a moment on finds a host of a lab off or paused. It may have stopped before the story began. */
    static boolean hasStoppedHost(long timeMicros, Timeline timeline) {
        return timeline.snapshots(timeMicros, timeMicros + NEAR_MICROS).stream()
                .findFirst()
                .orElseGet(() -> timeline.snapshotAt(timeMicros))
                .hosts()
                .stream()
                .anyMatch(host -> host.state() == ProcessState.KILLED || host.state() == ProcessState.PAUSED);
    }

    /** Whether a process that runs now was killed before, and not only paused. */
    static boolean isStart(TraceEvent.ProcessChanged running, Timeline timeline) {
        return timeline.snapshotAt(running.timeMicros() - 1).process(running.node()) == ProcessState.KILLED;
    }

    /**
     * Whether a member leaves the deployment soon after a moment. Its reset leaves it alone and without slots, which says nothing about the cluster.
     *
     * @param withinMicros how soon
     */
    static boolean isRemoved(NodeId node, long timeMicros, long withinMicros, Timeline timeline) {
        LongPredicate isMember =
                micros -> timeline.snapshotAt(micros).topology().node(node).isPresent();
        return isMember.test(timeMicros - NEAR_MICROS) && !isMember.test(timeMicros + withinMicros);
    }

    /** Whether a replica leaves a master with slots for another one, and stays a member. After a failover, only one of the two has slots. */
    static boolean isMigration(TraceEvent event, Timeline timeline) {
        if (!(event instanceof TraceEvent.BecameReplica change)) {
            return false;
        }
        ClusterTopology before = timeline.snapshotAt(change.timeMicros() - 1).topology();
        return before.has(Capability.SLOTS)
                && !before.slotsOf(change.master()).isEmpty()
                && before.node(change.node())
                        .flatMap(ClusterNode::masterId)
                        .filter(former -> !former.equals(change.master())
                                && !before.slotsOf(former).isEmpty())
                        .isPresent()
                && !isRemoved(change.node(), change.timeMicros(), StoryBuilder.MAX_PAUSE_MICROS, timeline);
    }

    /** The killed master whose process starts with this event; empty for other events. */
    static Optional<NodeId> restartedMaster(TraceEvent event, Timeline timeline) {
        if (event instanceof TraceEvent.ProcessChanged change
                && change.state() == ProcessState.RUNNING
                && isStart(change, timeline)) {
            ClusterTopology before =
                    timeline.snapshotAt(change.timeMicros() - 1).topology();
            return before.node(change.node()).filter(before::isServing).map(ClusterNode::id);
        }
        return Optional.empty();
    }
}
