package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** Completes a story with what only polls show: that a silent node was removed, when a returned replica is in sync, and when a broken move has ended. */
final class PolledSteps {
    /** A poll that is this much later than a step says nothing about it. */
    private static final long NEXT_POLL_MICROS = 3_000_000;

    private PolledSteps() {}

    /** Returns the completed steps, in order of time. */
    static List<StoryStep> complete(List<StoryStep> told, Timeline timeline, long startMicros, long nowMicros) {
        List<StoryStep> steps = withCoverageAfterMoves(told, timeline, startMicros, nowMicros);
        if (steps.stream().noneMatch(PolledSteps::isLoss)) {
            return steps;
        }
        List<StoryStep> all = new ArrayList<>(forgotten(steps, timeline, startMicros, nowMicros));
        all.addAll(unsavedWrites(steps, timeline, startMicros, nowMicros));
        for (int i = 0; i < steps.size(); i++) {
            StoryStep step = steps.get(i);
            if (step.kind() == StoryKind.ALL_RETURNED) {
                long untilMicros = steps.stream()
                        .skip(i)
                        .filter(PolledSteps::isLoss)
                        .mapToLong(StoryStep::timeMicros)
                        .findFirst()
                        .orElse(nowMicros);
                inSyncMicros(timeline, step.timeMicros(), untilMicros)
                        .ifPresent(time -> all.add(new StoryStepBuilder(step.kind(), time)
                                .count(step.count(), 0)
                                .since(startMicros)));
            } else {
                all.add(step);
            }
        }
        all.sort(Comparator.comparingLong(StoryStep::timeMicros));
        return all;
    }

    /** Postpones each return of all slots until no slot migrates to a lost node any more. Leaves it out if that has not happened before the next loss. */
    private static List<StoryStep> withCoverageAfterMoves(
            List<StoryStep> steps, Timeline timeline, long startMicros, long nowMicros) {
        List<StoryStep> all = new ArrayList<>();
        for (StoryStep step : steps) {
            if (step.kind() != StoryKind.SLOTS_COVERED || !misdirects(timeline.snapshotAt(step.timeMicros()))) {
                all.add(step);
                continue;
            }
            long untilMicros = steps.stream()
                    .filter(later -> later.kind() == StoryKind.SLOTS_LOST && later.timeMicros() > step.timeMicros())
                    .mapToLong(later -> later.timeMicros() - 1)
                    .findFirst()
                    .orElse(Math.min(nowMicros, timeline.endMicros()));
            if (!misdirects(timeline.snapshotAt(untilMicros))) {
                long time = firstMicros(timeline, step.timeMicros(), untilMicros, poll -> !misdirects(poll));
                all.add(new StoryStepBuilder(step.kind(), time)
                        .count(step.count(), 0)
                        .since(startMicros));
            }
        }
        if (!all.equals(steps)) {
            all.sort(Comparator.comparingLong(StoryStep::timeMicros));
        }
        return all;
    }

    private static boolean misdirects(DeploymentSnapshot poll) {
        return poll.topology().owners().stream()
                .flatMap(owner -> owner.openSlots().stream())
                .anyMatch(poll.topology()::leadsToLostNode);
    }

    private static boolean isLoss(StoryStep step) {
        return step.kind() == StoryKind.SILENT || step.kind() == StoryKind.RESTARTED || step.kind() == StoryKind.FAULT;
    }

    /** When all replicas had their link to the master, after all nodes had answered again. Empty if that was not before the given end. */
    private static OptionalLong inSyncMicros(Timeline timeline, long backMicros, long untilMicros) {
        if (timeline.snapshots(backMicros, backMicros + NEXT_POLL_MICROS).stream()
                .limit(1)
                .allMatch(PolledSteps::isInSync)) {
            return OptionalLong.of(backMicros);
        }
        return timeline.snapshots(backMicros, Long.MAX_VALUE).stream()
                .filter(PolledSteps::isInSync)
                .limit(1)
                .mapToLong(DeploymentSnapshot::timeMicros)
                .filter(time -> time <= untilMicros)
                .findFirst();
    }

    private static boolean isInSync(DeploymentSnapshot poll) {
        return poll.topology().nodes().stream()
                .filter(ClusterNode::isReplica)
                .map(replica -> poll.nodes().get(replica.id()))
                .allMatch(status -> status == null || !status.reachable() || status.masterLinkUp());
    }

    /** A {@link StoryKind#FORGOTTEN} for each silent node that has left the topology by now. */
    private static List<StoryStep> forgotten(
            List<StoryStep> steps, Timeline timeline, long startMicros, long nowMicros) {
        Map<NodeId, Long> silentSince = silentSince(steps);
        killedSince(timeline, startMicros, nowMicros).forEach(silentSince::putIfAbsent);
        DeploymentSnapshot now = timeline.snapshotAt(nowMicros);
        List<Map.Entry<NodeId, Long>> removals = silentSince.entrySet().stream()
                .filter(silent ->
                        lacks(now, silent.getKey()) && !lacks(timeline.snapshotAt(silent.getValue()), silent.getKey()))
                .map(silent -> Map.entry(
                        silent.getKey(),
                        firstMicros(
                                timeline, silent.getValue(), now.timeMicros(), poll -> lacks(poll, silent.getKey()))))
                .sorted(Map.Entry.<NodeId, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .toList();
        List<StoryStep> all = new ArrayList<>();
        int stillSilent = silentSince.size();
        for (Map.Entry<NodeId, Long> removal : removals) {
            stillSilent--;
            all.add(new StoryStepBuilder(StoryKind.FORGOTTEN, removal.getValue())
                    .subject(removal.getKey())
                    .count(stillSilent, 0)
                    .since(startMicros));
        }
        return all;
    }

    /** A {@link StoryKind#UNSAVED_WRITES} for each master that restarted without being replaced, at the moment when lost writes were counted. */
    private static List<StoryStep> unsavedWrites(
            List<StoryStep> steps, Timeline timeline, long startMicros, long nowMicros) {
        long lostBefore = timeline.snapshotAt(startMicros - 1).probe().lost().orElse(0);
        Predicate<DeploymentSnapshot> hasLost = poll -> poll.probe().lost().orElse(0) > lostBefore;
        DeploymentSnapshot now = timeline.snapshotAt(nowMicros);
        if (!hasLost.test(now)) {
            return List.of();
        }
        long counted = firstMicros(timeline, startMicros, now.timeMicros(), hasLost);
        return timeline.events(startMicros, counted).stream()
                .flatMap(event -> ProcessStory.restartedMaster(event, timeline).stream())
                .distinct()
                .filter(master -> steps.stream()
                        .noneMatch(step -> step.kind() == StoryKind.PROMOTED
                                && step.timeMicros() <= counted
                                && step.subject().equals(Optional.of(master))))
                .map(master -> new StoryStepBuilder(StoryKind.UNSAVED_WRITES, counted)
                        .subject(master)
                        .since(startMicros))
                .toList();
    }

    /** When each server of a lab was killed that has not started again. One that leaves at once does not count, because its removal has ended it. */
    private static Map<NodeId, Long> killedSince(Timeline timeline, long startMicros, long nowMicros) {
        Map<NodeId, Long> since = new HashMap<>();
        for (TraceEvent event : timeline.events(startMicros, nowMicros)) {
            if (event instanceof TraceEvent.ProcessChanged change) {
                if (change.state() != ProcessState.KILLED) {
                    since.remove(change.node());
                } else if (!lacks(timeline.snapshotAt(change.timeMicros() + NEXT_POLL_MICROS), change.node())) {
                    since.putIfAbsent(change.node(), change.timeMicros());
                }
            }
        }
        return since;
    }

    private static Map<NodeId, Long> silentSince(List<StoryStep> steps) {
        Map<NodeId, Long> since = new HashMap<>();
        for (StoryStep step : steps) {
            if (step.kind() == StoryKind.SILENT) {
                step.subject().ifPresent(node -> since.put(node, step.timeMicros()));
            } else if (step.kind() == StoryKind.ANSWERS) {
                step.subject().ifPresent(since::remove);
            }
        }
        return since;
    }

    /** Finds when a condition began to hold that is false at one moment and true at a later one. It bisects, because a story can last for hours. */
    private static long firstMicros(
            Timeline timeline, long falseMicros, long trueMicros, Predicate<DeploymentSnapshot> holds) {
        long before = falseMicros;
        long after = trueMicros;
        while (after - before > 1) {
            long middle = before + (after - before) / 2;
            if (holds.test(timeline.snapshotAt(middle))) {
                after = middle;
            } else {
                before = middle;
            }
        }
        return after;
    }

    private static boolean lacks(DeploymentSnapshot snapshot, NodeId node) {
        return !snapshot.topology().nodes().isEmpty()
                && snapshot.topology().node(node).isEmpty()
                && snapshot.sentinels().byKey(node).isEmpty();
    }
}
