package org.clusterarium.views.scene;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.theme.Token;

/** The deployment as one cluster node or Sentinel believes it to be, from its own view alone. */
final class OwnWorld {
    private final NodeId viewer;
    private final Moment truth;
    private final SceneWords words;
    private final Optional<SentinelReport> sentinel;
    private final ClusterTopology view;

    private OwnWorld(NodeId viewer, Moment truth, SceneWords words) {
        this.viewer = viewer;
        this.truth = truth;
        this.words = words;
        DeploymentSnapshot now = truth.snapshot();
        sentinel = now.sentinels().byKey(viewer);
        view = sentinel.map(report -> now.topology().with(servers(report)))
                .orElseGet(() -> now.views().getOrDefault(viewer, ClusterTopology.EMPTY));
    }

    /** The world of the node with this name; empty if it has not answered the latest poll. */
    static Optional<OwnWorld> of(String name, Moment truth, SceneWords words) {
        return viewers(truth.snapshot()).stream()
                .filter(node -> words.name(node).equals(name))
                .findFirst()
                .map(node -> new OwnWorld(node, truth, words));
    }

    /** A server outside a cluster has no opinion about the others. */
    static List<NodeId> viewers(DeploymentSnapshot now) {
        return now.topology().has(Capability.BUS)
                ? List.copyOf(now.views().keySet())
                : now.sentinels().all().stream()
                        .filter(SentinelReport::answers)
                        .map(SentinelReport::key)
                        .toList();
    }

    private static List<ClusterNode> servers(SentinelReport report) {
        Map<NodeId, ClusterNode> servers = new LinkedHashMap<>();
        for (MasterReport master : report.masters()) {
            NodeId leading = AddressId.of(master.announced().address());
            Stream.concat(
                            Stream.of(master.instance()),
                            master.replicas().stream().map(ReplicaReport::instance))
                    .forEach(server -> {
                        NodeId id = AddressId.of(server.address());
                        ClusterNode node =
                                ClusterNode.of(id, server.address(), NodeFlag.MASTER, Optional.empty(), SlotSet.EMPTY);
                        servers.put(
                                id,
                                (id.equals(leading) ? node : node.asReplicaOf(leading))
                                        .with(NodeFlag.PFAIL, server.state() == DownState.SDOWN)
                                        .with(NodeFlag.FAIL, server.state() == DownState.ODOWN));
                    });
        }
        return List.copyOf(servers.values());
    }

    NodeId viewer() {
        return viewer;
    }

    /** The moment without all that the viewer cannot know: faults, findings, events, and the answers of other nodes. */
    Moment moment() {
        DeploymentSnapshot now = truth.snapshot();
        DeploymentSnapshot own = new DeploymentSnapshot(
                now.timeMicros(),
                view,
                now.hosts(),
                Map.of(),
                now.health(),
                now.probe(),
                Map.of(),
                Map.of(),
                new SentinelReports(sentinel.stream().toList()));
        return new Moment(
                own,
                truth.nowMicros(),
                List.of(),
                LastingFaults.NONE,
                truth.shards(),
                Set.of(),
                truth.memoryLimits(),
                truth.isLab(),
                List.of(),
                truth.nodeTimeoutMillis(),
                List.of(),
                Optional.empty());
    }

    /** An actor as the viewer believes it. Only the viewer keeps its timer. */
    Actor believed(Actor actor) {
        if (actor.id().equals(viewer) && sentinel.isPresent()) {
            return actor;
        } else if (actor.kind() == Actor.Kind.SENTINEL) {
            return sentinel.stream()
                    .flatMap(report -> report.masters().stream())
                    .flatMap(master -> master.sentinels().stream())
                    .filter(peer ->
                            peer.address().hostAndPort().equals(actor.address().hostAndPort()))
                    .findFirst()
                    .map(peer -> as(
                            actor,
                            actor.kind(),
                            false,
                            SlotSet.EMPTY,
                            words.phrase(Token.TEXT, "role.sentinel"),
                            peer.state() == DownState.UP ? Phrase.NONE : words.phrase(Token.WARN, "own.sdown")))
                    .orElseGet(() -> unknown(actor));
        }
        return view.node(actor.id())
                .filter(ClusterNode::isMember)
                .map(node -> as(
                        actor,
                        node.isReplica() ? Actor.Kind.REPLICA : Actor.Kind.MASTER,
                        node.has(NodeFlag.FAIL),
                        node.slots(),
                        node.has(NodeFlag.FAIL)
                                ? words.phrase(Token.DANGER, sentinel.isPresent() ? "role.down" : "role.failed")
                                : words.phrase(Token.TEXT, node.isReplica() ? "role.replica" : "role.master"),
                        note(node)))
                .orElseGet(() -> unknown(actor));
    }

    private Phrase note(ClusterNode node) {
        if (node.has(NodeFlag.PFAIL)) {
            return words.phrase(Token.WARN, sentinel.isPresent() ? "own.sdown" : "note.suspected");
        } else if (node.has(NodeFlag.FAIL)) {
            return words.phrase(Token.MUTED, sentinel.isPresent() ? "own.odown" : "own.fail");
        } else if (node.id().equals(viewer) && truth.snapshot().saysClusterDown(viewer)) {
            return words.phrase(Token.DANGER, "refusal.CLUSTER_DOWN.note");
        }
        return node.masterId()
                .map(master -> words.phrase(Token.MUTED, "own.follows", words.name(master)))
                .orElseGet(() -> sentinel.isPresent()
                        ? Phrase.NONE
                        : words.phrase(Token.MUTED, "note.slots", node.slots().size()));
    }

    private Actor unknown(Actor actor) {
        return as(
                actor,
                Actor.Kind.UNKNOWN,
                false,
                SlotSet.EMPTY,
                words.phrase(Token.MUTED, "own.unknown", words.name(viewer)),
                Phrase.NONE);
    }

    private Actor as(Actor actor, Actor.Kind kind, boolean isDown, SlotSet slots, Phrase role, Phrase note) {
        return new Actor(
                actor.id(),
                actor.name(),
                actor.address(),
                kind,
                actor.shard(),
                isDown,
                slots,
                role,
                note,
                actor.timer().filter(any -> actor.id().equals(viewer)));
    }
}
