package org.clusterarium.views.topology;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** Draws bus links, their intensity, and the arrows of replication. */
final class LinkPainter {
    private final Brush brush;
    private final Messages messages;
    private final Quantities quantities;

    LinkPainter(Brush brush, Messages messages) {
        this.brush = brush;
        this.messages = messages;
        this.quantities = new Quantities(messages.locale());
    }

    /**
     * Which links there are.
     *
     * @param cutOff hosts that the others do not reach
     * @param strangers pairs of nodes without a link
     * @param observed the node whose links are drawn where there are many nodes
     */
    record Mesh(Set<String> cutOff, Set<Set<NodeId>> strangers, Optional<NodeId> observed) {
        private boolean has(NodeId one, NodeId other, boolean isLarge) {
            return !strangers.contains(Set.of(one, other))
                    && (!isLarge
                            || observed.filter(node -> node.equals(one) || node.equals(other))
                                    .isPresent());
        }
    }

    /** The mesh of bus links; links to dead nodes and to hosts that are cut off are dashed. */
    void drawMesh(GraphicsContext graphics, TopologyLayout layout, TopologyLinks links, Mesh mesh) {
        boolean isLarge = layout.nodes().size() > TopologyViewModel.MANY_NODES;
        if (isLarge && mesh.observed().isEmpty()) {
            return;
        }
        List<NodeShape> nodes = new ArrayList<>(layout.nodes().values());
        Set<NodeId> apart = new HashSet<>();
        layout.racks().stream()
                .filter(rack -> mesh.cutOff().contains(rack.host().host().name()))
                .forEach(rack -> apart.addAll(rack.host().nodes()));
        graphics.setLineWidth(1);
        for (int i = 0; i < nodes.size(); i++) {
            for (int j = i + 1; j < nodes.size(); j++) {
                if (!mesh.has(nodes.get(i).node().id(), nodes.get(j).node().id(), isLarge)) {
                    continue;
                }
                boolean isCut = apart.contains(nodes.get(i).node().id())
                        != apart.contains(nodes.get(j).node().id());
                boolean alive = !isCut && runs(nodes.get(i)) && runs(nodes.get(j));
                graphics.setStroke(
                        alive
                                ? brush.palette().color(Token.LINK)
                                : brush.palette().color(isCut ? Token.WARN : Token.RACK_DANGER_LINE, 0.28));
                dashes(graphics, alive ? 0 : 4);
                stroke(graphics, links.link(nodes.get(i), nodes.get(j)));
            }
        }
        dashes(graphics, 0);
    }

    private static boolean runs(NodeShape shape) {
        return shape.status().map(NodeStatus::process).orElse(ProcessState.UNKNOWN) != ProcessState.KILLED;
    }

    /** Intensity of links in the place of single messages: colour by kind, width by number. */
    void drawFlow(GraphicsContext graphics, TopologyFrame.Flow flow, Curve lane) {
        double strength = Math.min(1, Math.log1p(flow.messages()) / 3);
        graphics.setStroke(brush.palette().color(flow.kind().colour(), 0.2 + 0.6 * strength));
        graphics.setLineWidth((flow.kind().isGossip() ? 0.8 + 1.6 * strength : 3) * brush.zoom());
        stroke(graphics, lane);
    }

    /** Of a replication, without words. */
    void drawArrow(GraphicsContext graphics, Replication replication, NodeShape master, Curve curve) {
        Palette palette = brush.palette();
        double zoom = brush.zoom();
        Color colour = palette.color(Shades.of(master.shard()), replication.working() ? 0.9 : 0.5);
        double width = 1.6 + replication.extraWidth();
        graphics.setStroke(colour);
        graphics.setLineWidth((replication.working() ? width : 1.6) * zoom);
        graphics.setLineCap(StrokeLineCap.BUTT);
        dashes(graphics, replication.working() ? 0 : 6 * zoom);
        stroke(graphics, curve);
        dashes(graphics, 0);
        Brush.polygon(graphics, curve.toX(), curve.toY(), 6.5 * zoom, 3, Math.toDegrees(curve.endAngle()), colour);
    }

    /** Writes on the arrow of a replication that it is broken or lags. */
    void label(GraphicsContext graphics, Replication replication, Curve curve) {
        if (replication.working() && !replication.isBehind()) {
            return;
        }
        String text = replication.isBehind()
                ? messages.get(
                        "replication.lag",
                        quantities.bytes(replication.lagBytes().orElse(0)))
                : messages.get("replication.broken");
        double x = curve.xAt(0.5);
        double y = curve.yAt(0.5);
        double width = brush.width(text, Lettering.TINY) + 8 * brush.zoom();
        double height = 14 * brush.zoom();
        graphics.setFill(brush.palette().color(Token.SURFACE, 0.85));
        graphics.fillRoundRect(x - width / 2, y - height / 2, width, height, 6, 6);
        graphics.setFill(
                brush.palette().color(NodeStatus.isLagging(replication.lagBytes()) ? Token.WARN : Token.MUTED));
        brush.text(graphics, text, x, y, Lettering.TINY, TextAlignment.CENTER);
    }

    private static void stroke(GraphicsContext graphics, Curve curve) {
        graphics.beginPath();
        graphics.moveTo(curve.fromX(), curve.fromY());
        graphics.quadraticCurveTo(curve.controlX(), curve.controlY(), curve.toX(), curve.toY());
        graphics.stroke();
    }

    private static void dashes(GraphicsContext graphics, double length) {
        if (length > 0) {
            graphics.setLineDashes(length, length);
        } else {
            graphics.setLineDashes();
        }
    }
}
