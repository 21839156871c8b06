package org.clusterarium.web.browser;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.words.NodeNames;

/** Hosts and nodes at a moment: the last snapshot, and what has happened since. */
final class PageMoment {
    private final DeploymentSnapshot snapshot;
    private final ShardNumbering shards;
    private final Set<String> cutOff;
    private final RivalOwners rivals;
    private final Map<NodeId, ProcessState> states = new HashMap<>();
    private final Map<NodeId, NodeId> masters = new HashMap<>();
    private final Map<NodeId, SlotSet> slots = new HashMap<>();

    PageMoment(Timeline timeline, ShardNumbering shards, long atMicros) {
        snapshot = timeline.snapshotAt(atMicros);
        this.shards = shards;
        rivals = RivalOwners.of(snapshot);
        cutOff = LastingFaults.at(timeline, atMicros).cutOff();
        for (ClusterNode node : snapshot.topology().nodes()) {
            node.masterId().ifPresent(master -> masters.put(node.id(), master));
            slots.put(node.id(), node.slots());
        }
        snapshot.nodes().forEach((id, status) -> states.put(id, status.process()));
        timeline.events(snapshot.timeMicros(), atMicros + 1).forEach(this::change);
    }

    private void change(TraceEvent event) {
        switch (event) {
            case TraceEvent.ProcessChanged changed -> states.put(changed.node(), changed.state());
            case TraceEvent.BecameReplica changed -> masters.put(changed.node(), changed.master());
            case TraceEvent.Promoted promoted
            when masters.remove(promoted.node()) != null ->
                slots.put(
                        promoted.node(),
                        slots.getOrDefault(promoted.node(), SlotSet.EMPTY).plus(take(promoted)));
            default -> {}
        }
    }

    private SlotSet take(TraceEvent.Promoted promoted) {
        SlotSet taken = slots.put(promoted.formerMaster(), SlotSet.EMPTY);
        return taken == null ? SlotSet.EMPTY : taken;
    }

    /** Masters with slots, dead or alive: a majority of them must agree. */
    Set<NodeId> owners() {
        return slots.entrySet().stream()
                .filter(node -> !node.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Those of them that run and are not cut off. */
    Set<NodeId> voters() {
        return owners().stream().filter(this::isThere).collect(Collectors.toSet());
    }

    /** Masters that are gone and have no replica that could take over. */
    List<NodeId> lost() {
        return owners().stream()
                .filter(owner -> !isThere(owner))
                .filter(owner -> masters.entrySet().stream()
                        .noneMatch(node -> node.getValue().equals(owner) && isThere(node.getKey())))
                .sorted()
                .toList();
    }

    /** Whether every node is there. */
    boolean isWhole() {
        return states.keySet().stream().allMatch(this::isThere);
    }

    /** Whether the node runs, and is not cut off from the others. */
    boolean isThere(NodeId node) {
        return isRunning(node)
                && snapshot.hosts().stream()
                        .noneMatch(host -> host.nodes().contains(node)
                                && cutOff.contains(host.host().name()));
    }

    private boolean isRunning(NodeId node) {
        return states.get(node) == ProcessState.RUNNING;
    }

    String json() {
        NodeNames names = NodeNames.of(snapshot);
        Map<NodeId, ClusterNode> nodes = snapshot.topology().byId();
        JsonText json = new JsonText().begin('[');
        for (HostStatus host : snapshot.hosts()) {
            String name = host.host().name();
            json.begin('{').put("name", name).put("cut", cutOff.contains(name)).put("sentinel", hasSentinel(host));
            json.name("nodes").begin('[');
            for (NodeId id : host.nodes()) {
                ClusterNode node = nodes.get(id);
                if (node != null) {
                    write(json, node, names);
                }
            }
            json.end(']').end('}');
        }
        return json.end(']').toString();
    }

    private boolean hasSentinel(HostStatus host) {
        return snapshot.sentinels().all().stream().anyMatch(sentinel -> host.has(sentinel.address()));
    }

    private void write(JsonText json, ClusterNode node, NodeNames names) {
        NodeId master = masters.get(node.id());
        SlotSet disputed = rivals.slots().getOrDefault(node.id(), SlotSet.EMPTY);
        SlotSet owned = slots.getOrDefault(node.id(), SlotSet.EMPTY).plus(master == null ? disputed : SlotSet.EMPTY);
        NodeStatus status = snapshot.nodes().get(node.id());
        json.begin('{')
                .put("id", node.id().toString())
                .put("name", names.of(node.id()))
                .put("port", node.address().port())
                .put("shard", shards.of(node.id()))
                .put("master", master == null)
                .put("of", master == null ? "" : names.of(master))
                .put("epoch", node.configEpoch())
                .put("apart", master != null && !node.isMaster() && status != null && !status.masterLinkUp())
                .put("up", isRunning(node.id()))
                .put("paused", states.get(node.id()) == ProcessState.PAUSED)
                .put(
                        "serves",
                        isRunning(node.id())
                                && !owned.and(snapshot.health().coveredSlots()).isEmpty());
        json.name("slots").begin('[');
        owned.ranges()
                .forEach(range -> json.begin('[')
                        .number(range.first())
                        .number(range.last())
                        .end(']'));
        json.end(']').end('}');
    }
}
