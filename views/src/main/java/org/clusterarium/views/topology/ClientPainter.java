package org.clusterarium.views.topology;

import java.util.List;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.control.Sprites;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** Draws the client of a lab as a bar below the hosts, with an arrow to each server that it writes to. Sizes are pixels at 100 % zoom. */
final class ClientPainter {
    /** The room that it needs below the hosts. */
    static final double HEIGHT = 27;

    private static final double BAR = 20;
    /** From a node to the line that passes it. */
    private static final double ASIDE = 17;

    private final Brush brush;
    private final Messages messages;
    private final Quantities quantities;

    ClientPainter(Brush brush, Messages messages) {
        this.brush = brush;
        this.messages = messages;
        quantities = new Quantities(messages.locale());
    }

    void draw(GraphicsContext graphics, TopologyLayout layout, List<ClientLine> lines) {
        double zoom = brush.zoom();
        double top = graphics.getCanvas().getHeight() - BAR * zoom - 1;
        for (ClientLine line : lines) {
            NodeShape server = layout.nodes().get(line.server());
            if (server != null) {
                drawLine(graphics, server, top, line.isTaken());
            }
        }
        graphics.setFill(brush.palette().color(Token.NEUTRAL_SURFACE));
        graphics.fillRoundRect(2, top, graphics.getCanvas().getWidth() - 4, BAR * zoom, 12, 12);
        graphics.setFill(brush.palette().color(Token.TEXT));
        brush.text(
                graphics, messages.get("client"), 12 * zoom, top + BAR * zoom / 2, Lettering.TITLE, TextAlignment.LEFT);
    }

    /** Beside the nodes below the server, and then into its side. */
    private void drawLine(GraphicsContext graphics, NodeShape server, double fromY, boolean isTaken) {
        double zoom = brush.zoom();
        double x = server.x() + Math.min(server.reach() + ASIDE * zoom, server.cellWidth() / 2 - 3 * zoom);
        double tip = server.x() + server.reach() + 4 * zoom;
        Color colour = brush.palette().color(isTaken ? Token.OK : Token.DANGER);
        graphics.setStroke(colour);
        graphics.setLineWidth(1.6 * zoom);
        if (!isTaken) {
            graphics.setLineDashes(4 * zoom, 4 * zoom);
        }
        graphics.strokePolyline(new double[] {x, x, tip}, new double[] {fromY, server.y(), server.y()}, 3);
        graphics.setLineDashes();
        if (isTaken) {
            Brush.polygon(graphics, tip, server.y(), 5.5 * zoom, 3, 180, colour);
        } else {
            graphics.setLineWidth(2.2 * zoom);
            Brush.cross(graphics, tip + 2 * zoom, server.y(), 4.5 * zoom);
        }
    }

    /** Its figures change with every poll, so they are a small picture of their own. */
    void showFigures(Sprites captions, ProbeReport probe, double width, double height, int colours) {
        String text = messages.get(
                "client.writes", quantities.count(probe.acknowledged()), quantities.count(probe.refused()));
        double zoom = brush.zoom();
        double reach = brush.width(text, Lettering.BODY) / 2 + 2;
        captions.show(
                ClientPainter.class,
                width - reach - 12 * zoom,
                height - BAR * zoom / 2 - 1,
                reach,
                BAR * zoom / 2,
                List.of(text, colours),
                graphics -> {
                    graphics.setFill(brush.palette().color(Token.TEXT));
                    brush.text(graphics, text, 0, 0, Lettering.BODY, TextAlignment.CENTER);
                });
    }
}
