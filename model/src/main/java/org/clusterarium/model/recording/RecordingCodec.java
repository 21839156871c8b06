package org.clusterarium.model.recording;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.observe.Hindsight;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.LineReader;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.trace.TraceEvent;

/** Writes and reads recording files. Topologies and stretches are stored as changes from the previous snapshot. Bus connections are left out. */
public final class RecordingCodec {
    /** Format 2 has the stretches, and format 3 the changes of beliefs. */
    static final RecordFile<Saved> FILE =
            new RecordFile<>("Recording", Saved.class, TextLimits.withNumberedNodes(InputLimit.RECORDING_LINES), 3);

    /** A {@link Recording} as it is written. */
    public record Saved(
            String deployment,
            long from,
            long to,
            List<SnapshotDelta> snapshots,
            List<TraceEvent> events,
            List<TraceEvent.BusTraffic> traffic) {}

    /**
     * A snapshot as it is stored, relative to the previous one.
     *
     * @param rest the snapshot without its topology and views, and without its stretches if the previous one has the same
     * @param observers the nodes whose own views the snapshot has
     * @param views the changes of those views that differ from the previous snapshot
     */
    public record SnapshotDelta(
            DeploymentSnapshot rest, Change topology, List<NodeId> observers, Map<NodeId, Change> views) {}

    /**
     * The difference between a topology and its previous version.
     *
     * @param gone the nodes that were removed
     * @param seen the nodes that are new or have changed
     */
    public record Change(Shape shape, List<NodeId> gone, List<ClusterNode> seen) {
        static Change of(ClusterTopology before, ClusterTopology now) {
            Map<NodeId, ClusterNode> old = before.byId();
            // the filter removes each current node from old, so only the nodes that are gone remain there
            List<ClusterNode> seen = now.nodes().stream()
                    .filter(node -> !node.equals(old.remove(node.id())))
                    .toList();
            return new Change(now.shape(), List.copyOf(old.keySet()), seen);
        }

        ClusterTopology after(ClusterTopology before) {
            if (gone.isEmpty() && seen.isEmpty() && shape == before.shape()) {
                return before;
            }
            Map<NodeId, ClusterNode> nodes = before.byId();
            gone.forEach(nodes::remove);
            seen.forEach(node -> nodes.put(node.id(), node));
            return new ClusterTopology(shape, List.copyOf(nodes.values()));
        }
    }

    private RecordingCodec() {}

    /** Writes a recording; ends with a line end. */
    public static void write(Recording recording, Appendable out) throws IOException {
        List<SnapshotDelta> moments = new ArrayList<>();
        DeploymentSnapshot before = DeploymentSnapshot.EMPTY;
        for (DeploymentSnapshot snapshot : recording.snapshots()) {
            Map<NodeId, Change> views = new LinkedHashMap<>();
            for (Map.Entry<NodeId, ClusterTopology> view : snapshot.views().entrySet()) {
                ClusterTopology old = before.views().getOrDefault(view.getKey(), ClusterTopology.EMPTY);
                if (old != view.getValue()) {
                    views.put(view.getKey(), Change.of(old, view.getValue()));
                }
            }
            moments.add(new SnapshotDelta(
                    withTopologies(snapshot, ClusterTopology.EMPTY, Map.of())
                            .withStretches(
                                    snapshot.stretches().equals(before.stretches()) ? List.of() : snapshot.stretches()),
                    Change.of(before.topology(), snapshot.topology()),
                    List.copyOf(snapshot.views().keySet()),
                    views));
            before = snapshot;
        }
        FILE.write(
                new Saved(
                        recording.deployment(),
                        recording.fromMicros(),
                        recording.toMicros(),
                        moments,
                        recording.events(),
                        recording.traffic()),
                out);
    }

    /**
     * Reads a recording. One of format 1 gets its stretches now.
     *
     * @throws MalformedTextException naming line and reason, also if the end is missing
     * @throws IOException if the source fails
     */
    public static Recording read(Reader source) throws IOException {
        LineReader lines = FILE.open(source);
        Saved saved = FILE.readRest(lines);
        List<DeploymentSnapshot> snapshots = new ArrayList<>();
        DeploymentSnapshot before = DeploymentSnapshot.EMPTY;
        long nodes = 0;
        for (SnapshotDelta moment : saved.snapshots()) {
            Map<NodeId, ClusterTopology> views = new TreeMap<>();
            for (NodeId observer : moment.observers()) {
                ClusterTopology old = before.views().getOrDefault(observer, ClusterTopology.EMPTY);
                Change change = moment.views().get(observer);
                ClusterTopology view = change == null ? old : change.after(old);
                nodes += view == old ? 0 : view.nodes().size();
                views.put(observer, view);
            }
            ClusterTopology topology = moment.topology().after(before.topology());
            nodes += topology == before.topology() ? 0 : topology.nodes().size();
            // a small file could describe enough changes to fill the memory
            if (nodes > InputLimit.RECORDING_STATES.count()) {
                throw new MalformedTextException("Recording", 1, InputLimit.RECORDING_STATES.rule());
            }
            if (moment.rest().nodes().entrySet().stream()
                    .anyMatch(one -> !one.getKey().equals(one.getValue().id()))) {
                throw lines.malformed("a snapshot has the status of a node under the id of another");
            }
            List<Stretch> stretches = moment.rest().stretches();
            before = withTopologies(moment.rest(), topology, views)
                    .withStretches(stretches.isEmpty() ? before.stretches() : stretches);
            snapshots.add(before);
        }
        try {
            return new Recording(
                    saved.deployment(),
                    saved.from(),
                    saved.to(),
                    lines.version() == 1 ? Hindsight.ofRecording(snapshots) : snapshots,
                    saved.events(),
                    saved.traffic());
        } catch (IllegalArgumentException contradiction) {
            throw lines.malformed(String.valueOf(contradiction.getMessage()));
        }
    }

    private static DeploymentSnapshot withTopologies(
            DeploymentSnapshot snapshot, ClusterTopology topology, Map<NodeId, ClusterTopology> views) {
        return new DeploymentSnapshot(
                snapshot.timeMicros(),
                topology,
                snapshot.hosts(),
                snapshot.nodes(),
                snapshot.health(),
                snapshot.probe(),
                views,
                Map.of(),
                snapshot.sentinels());
    }
}
