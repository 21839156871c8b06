package org.clusterarium.views.topology;

import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Draws the column of the Sentinels in a picture by master. Each is a square; a dashed one with a cross does not answer. */
final class SentinelPainter {
    private static final double LINE = 17;
    /** Half the side of a square, at most. */
    private static final double RADIUS = 11;

    private final Brush brush;
    private final Messages messages;

    SentinelPainter(Brush brush, Messages messages) {
        this.brush = brush;
        this.messages = messages;
    }

    /** Draws nothing if the layout has no such column. */
    void draw(GraphicsContext graphics, TopologyLayout layout, DeploymentSnapshot now) {
        ShardShape column = layout.shards().getLast();
        if (column.shard() != ShardShape.SENTINELS) {
            return;
        }
        double zoom = brush.zoom();
        NodeNames names = NodeNames.of(now);
        int rows =
                layout.shards().stream().mapToInt(shard -> shard.nodes().size()).reduce(2, Math::max);
        double row = (column.height() - ShardLayout.TITLE * zoom) / rows;
        double radius = Math.min(RADIUS * zoom, row * 0.3);
        double x =
                column.x() + (layout.detail() == Detail.DOTS ? column.width() / 2 : ShardLayout.MARGIN * zoom + radius);
        double y = column.y() + ShardLayout.TITLE * zoom + row / 2;
        for (SentinelReport sentinel : now.sentinels().all()) {
            drawSquare(graphics, x, y, radius, sentinel.answers());
            double left = x + radius + 10 * zoom;
            Token ink = sentinel.answers() ? Token.MUTED : Token.DANGER;
            if (layout.detail() == Detail.FULL) {
                write(graphics, names.of(sentinel.key()), left, y - LINE * zoom / 2, Lettering.TITLE, Token.TEXT);
                String opinion =
                        brush.cut(opinion(sentinel, names), column.x() + column.width() - left, Lettering.BODY);
                write(graphics, opinion, left, y + LINE * zoom / 2, Lettering.BODY, ink);
            } else if (layout.detail() == Detail.COMPACT) {
                write(graphics, names.of(sentinel.key()), left, y, Lettering.BODY, ink);
            }
            y += row;
        }
    }

    private String opinion(SentinelReport sentinel, NodeNames names) {
        if (!sentinel.answers()) {
            return messages.get("shard.sentinel.silent");
        }
        if (sentinel.masters().stream()
                .anyMatch(master -> !master.failoverState().isEmpty())) {
            return messages.get("shard.sentinel.leader");
        }
        if (sentinel.masters().size() != 1) {
            return messages.get("shard.sentinel.watches", sentinel.masters().size());
        }
        return messages.get(
                "shard.sentinel.names",
                names.of(AddressId.of(sentinel.masters().getFirst().instance().address())));
    }

    private void drawSquare(GraphicsContext graphics, double x, double y, double radius, boolean answers) {
        if (answers) {
            graphics.setFill(brush.palette().color(Token.MUTED));
            graphics.fillRoundRect(x - radius, y - radius, 2 * radius, 2 * radius, 4, 4);
        } else {
            graphics.setLineWidth(1.5);
            graphics.setStroke(brush.palette().color(Token.DANGER));
            Brush.cross(graphics, x, y, radius * 0.4);
            graphics.setLineDashes(3, 3);
            graphics.strokeRect(x - radius, y - radius, 2 * radius, 2 * radius);
            graphics.setLineDashes();
        }
    }

    private void write(GraphicsContext graphics, String text, double x, double y, Lettering lettering, Token ink) {
        graphics.setFill(brush.palette().color(ink));
        brush.text(graphics, text, x, y, lettering, TextAlignment.LEFT);
    }
}
