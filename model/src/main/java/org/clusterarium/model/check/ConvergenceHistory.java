package org.clusterarium.model.check;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;

/** Tracks over a timeline when the views of all nodes agreed. Reads each snapshot once, stores only changes, and skips unchanged views. Not thread-safe. */
public final class ConvergenceHistory {
    private final Timeline timeline;
    /** When agreement began (true) or ended (false). */
    private final TreeMap<Long, Boolean> changes = new TreeMap<>();

    private Map<NodeId, ClusterTopology> previousViews = Map.of();
    private boolean agreed;
    private long nextReadMicros = Long.MIN_VALUE;
    private long revision = -1;

    public ConvergenceHistory(Timeline timeline) {
        this.timeline = timeline;
    }

    /** The state of agreement at a time; empty before the first snapshot with views. */
    public Optional<Convergence> at(long timeMicros) {
        readNewSnapshots();
        Map.Entry<Long, Boolean> change = changes.floorEntry(timeMicros);
        if (change == null) {
            return Optional.empty();
        }
        return Optional.of(new Convergence(change.getValue(), change.getKey(), lastDisagreementMicros(change)));
    }

    private OptionalLong lastDisagreementMicros(Map.Entry<Long, Boolean> change) {
        Long end = change.getValue() ? change.getKey() : changes.lowerKey(change.getKey());
        Long begin = end == null ? null : changes.lowerKey(end);
        return begin == null ? OptionalLong.empty() : OptionalLong.of(end - begin);
    }

    private void readNewSnapshots() {
        if (timeline.revision() == revision) {
            return;
        }
        revision = timeline.revision();
        for (DeploymentSnapshot snapshot : timeline.snapshots(nextReadMicros, Long.MAX_VALUE)) {
            nextReadMicros = snapshot.timeMicros() + 1;
            if (!snapshot.views().isEmpty()) {
                read(snapshot);
            }
        }
    }

    private void read(DeploymentSnapshot snapshot) {
        boolean now = areUnchanged(snapshot.views()) ? agreed : BeliefMatrix.isAgreed(snapshot.views());
        if (now != agreed || changes.isEmpty()) {
            changes.put(snapshot.timeMicros(), now);
        }
        agreed = now;
        previousViews = snapshot.views();
    }

    private boolean areUnchanged(Map<NodeId, ClusterTopology> views) {
        return views.size() == previousViews.size()
                && views.entrySet().stream().allMatch(view -> previousViews.get(view.getKey()) == view.getValue());
    }

    /**
     * Whether the polled views of the nodes agree at a moment.
     *
     * @param isAgreed whether all nodes that replied agree about all nodes
     * @param sinceMicros when this state began, by the clock of the deployment
     * @param lastMicros duration of the last finished disagreement, in microseconds; empty if there was none
     */
    public record Convergence(boolean isAgreed, long sinceMicros, OptionalLong lastMicros) {}
}
