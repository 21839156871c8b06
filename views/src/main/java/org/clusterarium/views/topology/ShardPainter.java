package org.clusterarium.views.topology;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** Draws servers by shard. A disc is a master, a ring a replica, a dashed ring with a cross a node that does not answer. */
final class ShardPainter {
    /** More names than the widest line holds, so that it still ends with an ellipsis. */
    private static final int MOST_NAMED = 200;

    private static final double LINE = 17;

    private final Brush brush;
    private final Messages messages;
    private final NodeWords words;
    private final Quantities quantities;

    ShardPainter(Brush brush, Messages messages, NodeWords words) {
        this.brush = brush;
        this.messages = messages;
        this.words = words;
        quantities = new Quantities(messages.locale());
    }

    /** Whether it has a master with data that answers, and no replica that could take over. */
    static boolean lacksReplica(ShardShape shard, TopologyLayout layout, ClusterTopology topology) {
        List<NodeShape> up =
                nodes(shard, layout).stream().filter(node -> !isSilent(node)).toList();
        return up.stream().anyMatch(node -> topology.isServing(node.node()))
                && up.stream().noneMatch(node -> node.node().isReplica());
    }

    private static List<NodeShape> nodes(ShardShape shard, TopologyLayout layout) {
        return shard.nodes().stream()
                .map(layout.nodes()::get)
                .filter(Objects::nonNull)
                .toList();
    }

    private static boolean isSilent(NodeShape shape) {
        return shape.status().filter(status -> !status.reachable()).isPresent();
    }

    /** Straight to a neighbour, and around the nodes between at the left. */
    Curve arrow(NodeShape master, NodeShape replica, TopologyLayout layout) {
        boolean passes = layout.nodes().values().stream()
                .anyMatch(other -> other.x() == master.x() && (other.y() - master.y()) * (other.y() - replica.y()) < 0);
        double bow = passes ? (master.radius() + 10 * brush.zoom()) * Math.signum(master.y() - replica.y()) : 0;
        return Curve.bowed(master.x(), master.y(), replica.x(), replica.y(), bow)
                .between(master.radius() + 3 * brush.zoom(), replica.radius() + 8 * brush.zoom());
    }

    void drawShard(GraphicsContext graphics, ShardShape shard, TopologyLayout layout) {
        double zoom = brush.zoom();
        double y = shard.y() + ShardLayout.TITLE * zoom / 2;
        boolean lacks = lacksReplica(shard, layout, words.topology());
        boolean isNamed = layout.detail() != Detail.DOTS;
        String number = shard.shard() < 0 ? "" : Integer.toString(shard.shard() + 1);
        if (isNamed) {
            double x = shard.x() + ShardLayout.MARGIN * zoom;
            String title = title(shard, number);
            write(graphics, title, x, y, Lettering.BODY, Token.MUTED);
            x += brush.width(title, Lettering.BODY) + 10 * zoom;
            write(graphics, lacks ? messages.get("shard.noReplica") : "", x, y, Lettering.TITLE, Token.WARN);
            graphics.setFill(brush.palette().color(Token.LINE));
            graphics.fillRect(shard.x() - 1, shard.y(), shard.x() > 0 ? 1 : 0, shard.height());
        } else {
            String fitting = brush.fitting(shard.width(), Lettering.SMALL, number, "");
            double x = shard.x() + (shard.width() - brush.width(fitting, Lettering.SMALL)) / 2;
            write(graphics, fitting, x, y, Lettering.SMALL, lacks ? Token.WARN : Token.MUTED);
        }
        drawSlots(graphics, shard, layout, (ShardLayout.FOOT / (isNamed ? 1 : 2) - 4) * zoom);
    }

    private String title(ShardShape shard, String number) {
        if (shard.shard() == ShardShape.SENTINELS) {
            return messages.get("shard.sentinels");
        }
        if (words.topology().has(Capability.SLOTS)) {
            return messages.get(number.isEmpty() ? "shard.none" : "shard.title", number);
        }
        return shard.name().isEmpty()
                ? messages.get("shard.group")
                : brush.cut(shard.name(), shard.width() / 2, Lettering.BODY);
    }

    private void drawSlots(GraphicsContext graphics, ShardShape shard, TopologyLayout layout, double height) {
        List<NodeShape> owners = nodes(shard, layout).stream()
                .filter(node -> !node.node().slots().isEmpty())
                .toList();
        if (owners.isEmpty()) {
            return;
        }
        boolean isServed = !owners.stream().allMatch(ShardPainter::isSilent);
        double top = shard.y() + shard.height() - height;
        graphics.setFill(brush.palette().color(isServed ? Shades.of(shard.shard()) : Token.DANGER_SURFACE));
        graphics.fillRoundRect(shard.x(), top, shard.width(), height, 4, 4);
        if (layout.detail() != Detail.DOTS) {
            SlotSet slots = owners.getFirst().node().slots();
            double margin = 10 * brush.zoom();
            Token ink = isServed ? Token.ON_COLOUR : Token.DANGER;
            String count = messages.get("node.slotCount", quantities.count(slots.size()));
            double wide = brush.width(count, Lettering.BADGE);
            String ranges =
                    brush.fitting(shard.width() - wide - 3 * margin, Lettering.BADGE, NodeWords.ranges(slots), "");
            write(graphics, ranges, shard.x() + margin, top + height / 2, Lettering.BADGE, ink);
            write(graphics, count, shard.x() + shard.width() - margin - wide, top + height / 2, Lettering.BADGE, ink);
        }
    }

    void drawNode(GraphicsContext graphics, NodeShape shape) {
        double radius = shape.radius();
        double line = Math.max(1.5, radius * (isSilent(shape) ? 0.08 : 0.16));
        double ring = radius - line / 2;
        graphics.setLineWidth(line);
        graphics.setStroke(brush.palette().color(isSilent(shape) ? Token.DANGER : Shades.of(shape.shard())));
        if (isSilent(shape)) {
            Brush.cross(graphics, shape.x(), shape.y(), radius * 0.35);
            graphics.setLineDashes(2 * line, 2 * line);
        } else if (shape.node().isMaster()) {
            graphics.setFill(graphics.getStroke());
            graphics.fillOval(shape.x() - ring, shape.y() - ring, 2 * ring, 2 * ring);
        }
        graphics.strokeOval(shape.x() - ring, shape.y() - ring, 2 * ring, 2 * ring);
        graphics.setLineDashes();
    }

    /** Names and figures, which change with each snapshot. */
    void drawWords(GraphicsContext graphics, TopologyFrame frame, double height) {
        TopologyLayout layout = frame.layout();
        double zoom = brush.zoom();
        if (layout.detail() == Detail.DOTS) {
            String silent = layout.nodes().values().stream()
                    .filter(ShardPainter::isSilent)
                    .limit(MOST_NAMED)
                    .map(words::name)
                    .collect(Collectors.joining(", "));
            String text = silent.isEmpty() ? "" : messages.get("shard.silent", silent);
            double y = height - ShardLayout.TITLE * zoom / 2;
            write(
                    graphics,
                    brush.cut(text, graphics.getCanvas().getWidth(), Lettering.BODY),
                    0,
                    y,
                    Lettering.BODY,
                    Token.DANGER);
            return;
        }
        for (NodeShape shape : layout.nodes().values()) {
            double x = shape.x() + shape.reach() + 7 * zoom;
            if (layout.detail() == Detail.COMPACT) {
                write(
                        graphics,
                        words.name(shape),
                        x,
                        shape.y(),
                        Lettering.BODY,
                        isSilent(shape) ? Token.DANGER : Token.TEXT);
            } else {
                Badge badge =
                        Badge.of(shape, frame.promoted().contains(shape.node().id()));
                String state = words.role(shape) + (badge == Badge.NONE ? "" : " · " + words.badge(badge));
                write(graphics, words.name(shape), x, shape.y() - LINE * zoom, Lettering.LARGE, Token.TEXT);
                write(graphics, state, x, shape.y() + zoom, Lettering.BODY, badge.ink());
                write(
                        graphics,
                        figure(shape, frame.timeMicros()),
                        x,
                        shape.y() + LINE * zoom,
                        Lettering.BODY,
                        Token.MUTED);
            }
        }
    }

    private String figure(NodeShape shape, long nowMicros) {
        Optional<NodeStatus> status = shape.status().filter(NodeStatus::reachable);
        if (status.isEmpty()) {
            return words.lastSeen(shape, nowMicros);
        }
        if (shape.node().isMaster()) {
            double commands = status.get().opsPerSecond();
            return messages.get("node.commands", quantities.count(commands), Math.round(commands));
        }
        String[] captions = words.captions(shape);
        return captions[captions.length - 1];
    }

    private void write(GraphicsContext graphics, String text, double x, double y, Lettering lettering, Token ink) {
        graphics.setFill(brush.palette().color(ink));
        brush.text(graphics, text, x, y, lettering, TextAlignment.LEFT);
    }
}
