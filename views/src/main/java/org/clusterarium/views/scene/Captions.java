package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Layout.Spot;
import org.clusterarium.views.theme.Token;

/** Chooses the two lines beside each node. The first has its role, and its host or epoch where the layout does not show them. */
record Captions(
        DeploymentSnapshot snapshot, SceneWords words, Layout layout, NodeFigures nodes, Optional<RowColumns> columns) {
    List<Figure.Text> of(Map<NodeId, Actor> actors, boolean withEpochs) {
        List<Figure.Text> all = new ArrayList<>();
        for (Spot spot : layout.byId().values()) {
            Actor actor = actors.get(spot.id());
            if (actor != null) {
                Optional<Long> epoch = withEpochs ? epoch(actor) : Optional.empty();
                Phrase first = epoch.map(number -> words.phrase(
                                actor.role().ink(),
                                "role.epoch",
                                actor.role().wordings().getLast(),
                                Long.toString(number)))
                        .orElseGet(() -> first(actor, spot));
                all.addAll(
                        columns.isPresent()
                                ? inRow(actor, spot, columns.get().names(actor), first)
                                : nodes.captions(nodes.withNameIfNeeded(first, actor, spot), actor.note(), spot));
            }
        }
        return all;
    }

    /** A name, and what else fits. A low row has one line, in which anything that is not routine replaces the role. */
    private List<Figure.Text> inRow(Actor actor, Spot spot, List<String> names, Phrase first) {
        Box room = spot.caption();
        double line = Face.TEXT.lineHeight();
        boolean isTall = room.height() > line;
        boolean isPlain = actor.kind() == Actor.Kind.REPLICA || actor.kind() == Actor.Kind.UNKNOWN;
        Optional<Figure.Text> name = words.fit(
                new Phrase(actor.isDown() ? Token.MUTED : Token.TEXT, names),
                isPlain ? Face.TEXT : Face.BOLD,
                new Box(room.left(), room.top(), room.width(), line),
                0);
        double left = name.map(text -> text.box().right() + 7).orElse(room.left());
        boolean showsNote =
                !isTall && (actor.note().isTrouble() || actor.note().ink() != Token.MUTED && !first.isTrouble());
        return Stream.of(
                        name,
                        words.fit(
                                showsNote
                                        ? actor.note()
                                        : new Phrase(
                                                first.ink() == Token.TEXT ? Token.MUTED : first.ink(),
                                                first.wordings()),
                                Face.TEXT,
                                new Box(left, room.top(), room.right() - left, line),
                                0),
                        words.fit(
                                actor.note(),
                                Face.TEXT,
                                new Box(room.left(), room.top() + line, room.width(), room.height() - line),
                                0))
                .flatMap(Optional::stream)
                .toList();
    }

    private Phrase first(Actor actor, Spot spot) {
        return switch (layout.grouping()) {
            case HOSTS -> actor.role();
            case RING -> withHost(actor);
            case ROWS -> {
                // the names of a lab do not tell the host
                boolean needsHost = actor.hasLabName()
                        && columns.filter(shown -> shown.kind() != RowColumns.Kind.HOSTS)
                                .isPresent();
                if (actor.role().ink() != Token.TEXT || spot.caption().height() > Face.TEXT.lineHeight()) {
                    yield needsHost ? withHost(actor) : actor.role();
                }
                yield needsHost ? host(actor) : Phrase.NONE;
            }
        };
    }

    private Phrase withHost(Actor actor) {
        return actor.role()
                .and(new Phrase(
                        actor.role().ink(),
                        host(actor).wordings().stream()
                                .map(name -> " · " + name)
                                .toList()));
    }

    private Phrase host(Actor actor) {
        return snapshot.hosts().stream()
                .filter(host -> host.has(actor.address()))
                .findFirst()
                .map(host -> words.host(Token.MUTED, host))
                .orElseGet(() -> Phrase.of(Token.MUTED, actor.address().host()));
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
