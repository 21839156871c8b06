package org.clusterarium.views.topology;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** The words beside a node. */
final class NodeWords {
    private static final int RANGES_SPELT_OUT = 2;
    private static final long MINUTE_MICROS = 60_000_000;

    private final Messages messages;
    private final Quantities quantities;
    private final Map<NodeId, String[]> captions = new HashMap<>();
    private ClusterTopology topology = ClusterTopology.EMPTY;
    private NodeNames names = NodeNames.of(DeploymentSnapshot.EMPTY);

    NodeWords(Messages messages) {
        this.messages = messages;
        this.quantities = new Quantities(messages.locale());
    }

    void nameNodesAsIn(DeploymentSnapshot snapshot) {
        names = NodeNames.of(snapshot);
        topology = snapshot.topology();
        captions.clear();
    }

    /** Which nodes it speaks of. */
    ClusterTopology topology() {
        return topology;
    }

    boolean isDown(NodeShape shape) {
        ProcessState process = shape.status().map(NodeStatus::process).orElse(ProcessState.UNKNOWN);
        return process == ProcessState.KILLED
                || (shape.node().has(NodeFlag.FAIL)
                        && !shape.status().map(NodeStatus::reachable).orElse(false));
    }

    /** What is written beside a message; nothing where it would only be in the way. */
    String beside(Particle message, TopologyFrame.Telling telling) {
        return switch (telling) {
            case NOTHING -> "";
            case MEANING -> {
                String key = "say." + message.kind().name();
                // those who cannot vote are asked as well
                boolean isHeard = message.kind() != MessageKind.AUTH_REQUEST
                        || topology.node(message.to())
                                .filter(node -> node.isMaster() && node.isUsable())
                                .isPresent();
                yield isHeard && messages.has(key) ? messages.get(key) : "";
            }
            case STEP -> new MessageWords(messages).step(message, names);
        };
    }

    String name(NodeShape shape) {
        return names.of(shape.node().id());
    }

    String role(NodeShape shape) {
        if (shape.node().has(NodeFlag.HANDSHAKE)) {
            return messages.get("role.handshake");
        }
        // Sentinels call a replaced master a replica, but it has not become one yet
        if (!topology.has(Capability.BUS) && isDown(shape)) {
            return messages.get("role.down");
        }
        return messages.get(shape.node().isReplica() ? "role.replica" : "role.master");
    }

    String badge(Badge badge) {
        return messages.get("badge." + badge.name().toLowerCase(Locale.ROOT));
    }

    String lastSeen(NodeShape shape, long nowMicros) {
        long asOf = shape.status().map(NodeStatus::asOfMicros).orElse(0L);
        long age = Math.max(0, nowMicros - asOf);
        return asOf == 0
                ? messages.get("node.neverSeen")
                : messages.get(
                        "node.lastSeen",
                        age < MINUTE_MICROS ? quantities.roughSeconds(age) : quantities.duration(age / 1_000));
    }

    /** Captions from the longest to the shortest; the painter takes the first that fits. */
    String[] captions(NodeShape shape) {
        return captions.computeIfAbsent(
                shape.node().id(), id -> shape.node().isReplica() ? replicaCaptions(shape) : masterCaptions(shape));
    }

    private String[] masterCaptions(NodeShape shape) {
        int count = shape.node().slots().size();
        String keys = shape.status()
                .filter(NodeStatus::hasFigures)
                .map(known -> quantities.brief(known.keys()))
                .orElse("?");
        if (count == 0) {
            return new String[] {
                topology.has(Capability.SLOTS) ? messages.get("node.noSlots") : messages.get("node.keys", keys)
            };
        }
        if (shape.outdated()) {
            return new String[] {messages.get("node.claims", slots(shape)), messages.get("node.claims.short")};
        }
        String number = quantities.count(count);
        return new String[] {
            messages.get("node.slotsAndKeys", slots(shape), keys),
            messages.get("node.slotsAndKeys", messages.get("node.slotCount", number), keys),
            slots(shape),
            messages.get("node.slotCount", number),
            number
        };
    }

    private String slots(NodeShape shape) {
        List<SlotRange> ranges = shape.node().slots().ranges();
        if (ranges.size() > RANGES_SPELT_OUT) {
            return messages.get(
                    "node.ranges", quantities.count(shape.node().slots().size()), ranges.size());
        }
        return messages.get("node.slotsOnly", ranges(shape.node().slots()));
    }

    static String ranges(SlotSet slots) {
        return String.join(", ", slots.ranges().stream().map(NodeWords::spelt).toList());
    }

    private static String spelt(SlotRange range) {
        return range.size() == 1 ? Integer.toString(range.first()) : range.first() + "–" + range.last();
    }

    private String[] replicaCaptions(NodeShape shape) {
        String master = shape.node().masterId().map(names::of).orElse("?");
        String lag = shape.status()
                .filter(status -> status.lagBytes().isPresent())
                .map(status -> quantities.bytes(status.lagBytes().getAsLong()))
                .orElse("?");
        boolean linked = shape.status().map(NodeStatus::masterLinkUp).orElse(false);
        if (shape.status().filter(NodeStatus::copying).isPresent()) {
            return new String[] {messages.get("node.replicaOfCopying", master), messages.get("node.copying")};
        }
        return linked
                ? new String[] {
                    messages.get("node.replicaOfLag", master, lag),
                    messages.get("node.replicaOf", master),
                    messages.get("node.lag", lag)
                }
                : new String[] {messages.get("node.replicaOfUnlinked", master), messages.get("node.unlinked")};
    }

    /** Everything about a node in a few lines, for a tooltip and for screen readers. */
    String description(NodeShape shape, boolean promoted, long nowMicros) {
        StringBuilder text = new StringBuilder(messages.get(
                "node.title",
                names.of(shape.node().id()),
                shape.node().address().hostAndPort(),
                role(shape)));
        Badge badge = Badge.of(shape, promoted);
        if (badge != Badge.NONE) {
            text.append("\n").append(badge(badge));
        }
        text.append("\n").append(captions(shape)[0]);
        if (isDown(shape)) {
            text.append("\n").append(lastSeen(shape, nowMicros));
        }
        text.append("\n")
                .append(messages.get(
                        "node.identity",
                        shape.node().id().shortForm(),
                        Long.toString(shape.node().configEpoch())));
        return text.toString();
    }
}
