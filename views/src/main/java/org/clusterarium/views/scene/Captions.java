package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.scene.Layout.Spot;

/** Chooses the two lines beside each node. The first has its role, and its host or epoch where the layout does not show them. */
record Captions(DeploymentSnapshot snapshot, SceneWords words, Layout layout, NodeFigures nodes) {
    List<Figure.Text> of(Map<NodeId, Actor> actors, boolean withEpochs) {
        List<Figure.Text> all = new ArrayList<>();
        for (Spot spot : layout.byId().values()) {
            Actor actor = actors.get(spot.id());
            if (actor != null && layout.isFullSize(spot.id())) {
                Optional<Long> epoch = withEpochs ? epoch(actor) : Optional.empty();
                Phrase first = epoch.map(number -> words.phrase(
                                actor.role().ink(),
                                "role.epoch",
                                actor.role().wordings().getLast(),
                                Long.toString(number)))
                        .orElseGet(() -> first(actor));
                all.addAll(nodes.captions(nodes.withNameIfNeeded(first, actor, spot), actor.note(), spot));
            }
        }
        return all;
    }

    /** Unless nodes are grouped by host, the host replaces the role, which the shape already shows. */
    private Phrase first(Actor actor) {
        Phrase host = SceneWords.host(
                actor.role().ink(),
                snapshot.hostAt(actor.address())
                        .map(Host::name)
                        .orElse(actor.address().host()));
        return switch (layout.grouping()) {
            case HOSTS -> actor.role();
            case RING ->
                actor.role()
                        .and(new Phrase(
                                host.ink(),
                                host.wordings().stream()
                                        .map(name -> " · " + name)
                                        .toList()));
            case SHARDS, CELLS -> host;
        };
    }

    /** The config epoch of a cluster's master, or that of the master which a Sentinel names. */
    private Optional<Long> epoch(Actor actor) {
        if (actor.kind() == Actor.Kind.SENTINEL) {
            return snapshot.sentinels()
                    .byKey(actor.id())
                    .filter(report -> report.masters().size() == 1)
                    .map(report -> report.masters().getFirst().configEpoch());
        }
        return snapshot.topology()
                .node(actor.id())
                .filter(node -> node.isMaster() && snapshot.topology().has(Capability.BUS))
                .map(ClusterNode::configEpoch);
    }
}
