package org.clusterarium.model.trace;

import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.NodeId;

/** Derives the story steps that no event reports: why a process ended, and how much data it came back with. */
final class ProcessStory {
    /** An event can be earlier than the poll that shows it, and a kill earlier than the end of the process. */
    private static final long NEAR_MICROS = 3_000_000;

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

    /** The step about a master that is back with fewer than half of its keys. Clients write at once, so it is seldom seen with none. */
    static Optional<StoryStepBuilder> emptied(NodeId node, TraceEvent back, Timeline timeline) {
        NodeStatus before = timeline.snapshotAt(back.timeMicros() - 1).nodes().get(node);
        long had = before == null ? 0 : before.keys();
        return timeline.snapshots(back.timeMicros(), back.timeMicros() + NEAR_MICROS).stream()
                .filter(then -> then.answers(node))
                .findFirst()
                .filter(then -> then.topology()
                        .node(node)
                        .filter(then.topology()::isServing)
                        .isPresent())
                .map(then -> then.nodes().get(node))
                .filter(status -> 2 * status.keys() < had
                        && !status.obstacles().contains(WriteObstacle.LOADING)
                        && !status.obstacles().contains(WriteObstacle.UNTOLD))
                .map(status -> new StoryStepBuilder(StoryKind.RETURNED_EMPTY, back)
                        .subject(node)
                        .count((int) Math.min(status.keys(), Integer.MAX_VALUE), (int)
                                Math.min(had, Integer.MAX_VALUE)));
    }

    /** Whether the servers were asked. A timeline that was made from logs has no figures, and cannot prove that all is well again. */
    static boolean wasPolled(long timeMicros, Timeline timeline) {
        return timeline.snapshotAt(timeMicros).nodes().values().stream()
                .noneMatch(status -> status.reachable() && !status.hasFigures() && Double.isNaN(status.opsPerSecond()));
    }

    /** Whether the first poll from a moment on finds replicas only, or fewer slots that answer than wanted. The event of that loss can come after this moment's. */
    static boolean lacksService(long timeMicros, Timeline timeline, int wantedSlots) {
        return timeline.snapshots(timeMicros, timeMicros + NEAR_MICROS).stream()
                .limit(1)
                .anyMatch(then ->
                        lacksMaster(then) || then.health().coveredSlots().size() < wantedSlots);
    }

    private static boolean lacksMaster(DeploymentSnapshot then) {
        return then.nodes().keySet().stream().anyMatch(then::answers)
                && then.topology().masters().stream().noneMatch(master -> then.answers(master.id()));
    }
}
