package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.theme.Token;

/** What travels on the arrows of replication: writes while the replica's offset grows, a full sync as one block, and a partial resync as a small label. */
final class ReplicationFlow {
    /** A sync in a lab takes milliseconds. The picture takes this long for it. */
    static final long SYNC_MICROS = 2_000_000;

    private static final long WRITE_MICROS = 1_400_000;
    private static final double WRITE = 8;

    private ReplicationFlow() {}

    /** @param withWrites whether to show the writes, which never rest */
    static List<Sprite> at(LiveScene scene, long nowMicros, boolean withWrites) {
        List<Sprite> sprites = new ArrayList<>();
        scene.replication().forEach((replica, arrow) -> {
            Token colour = scene.actor(replica).map(Actor::colour).orElse(Token.TEXT);
            Optional<TraceEvent.Synchronised> sync =
                    scene.events().sync(replica).filter(done -> nowMicros - done.timeMicros() < SYNC_MICROS);
            NodeStatus status = scene.moment().snapshot().nodes().get(replica);
            if (sync.isPresent()) {
                // a long sync has waited in the middle
                double start = sync.get().durationMicros() > SYNC_MICROS / 4 ? 0.5 : 0.15;
                double progress = start
                        + (0.8 - start)
                                * Figure.Band.ease((nowMicros - sync.get().timeMicros()) / (double) SYNC_MICROS);
                sprites.add(block(scene, replica, arrow, progress, sync.get().full(), colour));
            } else if (status != null && status.copying()) {
                sprites.add(block(scene, replica, arrow, 0.5, true, colour));
            } else if (withWrites
                    && scene.moment().fedReplicas().contains(replica)
                    && scene.actors().size() <= Layout.MAX_BY_HOST) {
                double progress = Math.floorMod(nowMicros, WRITE_MICROS) / (double) WRITE_MICROS * 0.94;
                Box box = Box.around(arrow.xAt(progress), arrow.yAt(progress), WRITE + 2, WRITE + 2);
                if (!scene.pillTracks().touchesLabel(box)) {
                    sprites.add(new Sprite(
                            List.of("write", replica),
                            box,
                            List.of(new Rect(
                                    Box.around(0, 0, WRITE, WRITE),
                                    2,
                                    Style.line(Ink.of(Token.TEXT), 1).on(Ink.of(colour))))));
                }
            }
        });
        return sprites;
    }

    private static Sprite block(
            LiveScene scene, NodeId replica, Curve arrow, double progress, boolean isFull, Token colour) {
        String text = scene.words().text(isFull ? "sync.full" : "sync.partial");
        double letters = Math.ceil(TextWidths.of(text, Face.BOLD));
        Box shape = Box.around(0, 0, letters + 16, isFull && scene.rows().isEmpty() ? 38 : 22);
        Style style = isFull
                ? Style.filled(Ink.of(colour))
                : Style.line(Ink.of(colour), 1.5).on(Ink.of(Token.SURFACE));
        return new Sprite(
                List.of("sync", replica),
                Box.around(arrow.xAt(progress), arrow.yAt(progress), shape.width() + 2, shape.height() + 2),
                List.of(
                        new Rect(shape, 4, style),
                        new Figure.Text(
                                text,
                                Box.around(0, 0, letters, Face.BOLD.lineHeight()),
                                Face.BOLD,
                                Ink.of(isFull ? Token.ON_COLOUR : Token.TEXT))));
    }
}
