package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;

/** Ends the story of silent nodes that never return, because an operator has removed them. No event reports that, so the snapshots are searched. */
final class ForgottenNodes {
    private ForgottenNodes() {}

    /** Returns the steps with a {@link StoryKind#FORGOTTEN} for each silent node that has left the topology by now, in order of time. */
    static List<StoryStep> addTo(List<StoryStep> steps, Timeline timeline, long startMicros, long nowMicros) {
        Map<NodeId, Long> silentSince = silentSince(steps);
        DeploymentSnapshot now = timeline.snapshotAt(nowMicros);
        List<Map.Entry<NodeId, Long>> removals = silentSince.entrySet().stream()
                .filter(silent ->
                        lacks(now, silent.getKey()) && !lacks(timeline.snapshotAt(silent.getValue()), silent.getKey()))
                .map(silent -> Map.entry(
                        silent.getKey(), removalMicros(silent.getKey(), timeline, silent.getValue(), now.timeMicros())))
                .sorted(Map.Entry.<NodeId, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .toList();
        if (removals.isEmpty()) {
            return steps;
        }
        List<StoryStep> all = new ArrayList<>(steps);
        int stillSilent = silentSince.size();
        for (Map.Entry<NodeId, Long> removal : removals) {
            stillSilent--;
            all.add(new StoryStepBuilder(StoryKind.FORGOTTEN, removal.getValue())
                    .subject(removal.getKey())
                    .count(stillSilent, 0)
                    .since(startMicros));
        }
        all.sort(Comparator.comparingLong(StoryStep::timeMicros));
        return all;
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

    /** Finds the first moment without the node by bisection, because a story can last for hours. */
    private static long removalMicros(NodeId node, Timeline timeline, long listedMicros, long goneMicros) {
        long listed = listedMicros;
        long gone = goneMicros;
        while (gone - listed > 1) {
            long middle = listed + (gone - listed) / 2;
            if (lacks(timeline.snapshotAt(middle), node)) {
                gone = middle;
            } else {
                listed = middle;
            }
        }
        return gone;
    }

    private static boolean lacks(DeploymentSnapshot snapshot, NodeId node) {
        return !snapshot.topology().nodes().isEmpty()
                && snapshot.topology().node(node).isEmpty();
    }
}
