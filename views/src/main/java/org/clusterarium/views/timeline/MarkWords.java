package org.clusterarium.views.timeline;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Formats the label of an event on a lane. */
public final class MarkWords {
    /** A poll shows a new node within this time after its first event. */
    private static final long NEXT_POLL_MICROS = 3_000_000;

    /** Polls stop showing a removed node before its process has ended. This is the margin for that delay. */
    private static final long ENDING_MICROS = 3_000_000;

    private final Messages messages;
    private NodeNames names = NodeNames.of(DeploymentSnapshot.EMPTY);

    /** @param messages of the bundle {@code Timeline} */
    public MarkWords(Messages messages) {
        this.messages = messages;
    }

    /** Names nodes as the snapshot does from now on. */
    public void nameNodesAsIn(DeploymentSnapshot snapshot) {
        names = NodeNames.of(snapshot);
    }

    /** Names nodes as in a snapshot, and nodes that are not there any more by the addresses that they had. */
    void nameNodesAsIn(DeploymentSnapshot snapshot, Map<NodeId, NodeAddress> former) {
        names = NodeNames.of(snapshot).with(former);
    }

    /** Also names the nodes of these marks that have left the deployment, as they were called at their last mark. */
    void nameRemovedNodes(List<Mark> marks, Timeline past) {
        Set<NodeId> searched = new HashSet<>();
        for (Mark mark : marks.reversed()) {
            for (NodeId node : List.of(mark.lane(), mark.other().orElse(mark.lane()))) {
                if (!names.isKnown(node) && searched.add(node)) {
                    names = names.with(past.snapshotAt(mark.timeMicros() - 1))
                            .with(past.snapshotAt(mark.timeMicros() + NEXT_POLL_MICROS))
                            .with(past.snapshotAt(mark.timeMicros() - ENDING_MICROS));
                }
            }
        }
    }

    NodeNames names() {
        return names;
    }

    /** The full text of a mark: the name of the lane's node, followed by the event. */
    public String full(Mark mark) {
        return names.of(mark.lane()) + ": " + brief(mark);
    }

    /** A few words, e.g. {@code PFAIL 02:6381}. */
    String brief(Mark mark) {
        String other = mark.other().map(names::of).orElse("");
        // after a promotion by Sentinels there is no epoch to show
        boolean isShort = mark.kind() == MarkKind.CLEARED && other.isEmpty()
                || mark.kind() == MarkKind.PROMOTED && mark.detail() == 0;
        String own = isShort ? ".own" : "";
        return messages.get("mark." + mark.kind().name().toLowerCase(Locale.ROOT) + own, other, number(mark));
    }

    private static String number(Mark mark) {
        return mark.kind() == MarkKind.SYNCHRONISED
                ? Long.toString(Math.round(mark.detail() / 1_000.0))
                : Long.toString(mark.detail());
    }
}
