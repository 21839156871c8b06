package org.clusterarium.views.topology;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.canvas.GraphicsContext;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.control.Sprites;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Sprite;
import org.jspecify.annotations.Nullable;

/**
 * Paints scenes on two canvases: one for the figures that stand still, and one for the overlay. JavaFX paints a canvas as a whole, so each is repainted only
 * when its figures change. Labels and moving things are sprites: small images that are placed one by one.
 */
final class SceneCanvas {
    /** The margin around a label for its outline, in pixels. */
    private static final double RIM = 3;

    private final CanvasStack canvas;
    private final FigurePainter painter;
    private final Sprites labels;
    private final Sprites sprites;
    private final Sprites textSprites;
    private List<Figure> figures = List.of();
    private List<Figure> overlay = List.of();
    private @Nullable LiveScene shown;
    private int paletteRevision = -1;

    /** @param canvas with two layers */
    SceneCanvas(CanvasStack canvas) {
        this.canvas = canvas;
        painter = new FigurePainter(canvas.palette());
        sprites = canvas.addSpritesBelow(2);
        labels = canvas.addSpritesBelow(2);
        textSprites = canvas.addSpritesBelow(2);
    }

    void show(LiveScene scene, Motion motion) {
        boolean hasNewPalette = paletteRevision != canvas.palette().revision().get();
        paletteRevision = canvas.palette().revision().get();
        if (hasNewPalette || scene != shown) {
            if (hasNewPalette || !figures.equals(scene.figures())) {
                painter.paint(canvas.clearLayer(0), scene.figures());
            }
            figures = scene.figures();
            shown = scene;
            showLabels(scene);
        }
        if (hasNewPalette || !overlay.equals(motion.overlay())) {
            overlay = motion.overlay();
            GraphicsContext above = canvas.clearLayer(1);
            // hide an empty overlay, because JavaFX would still blend it into each place where a sprite has moved
            above.getCanvas().setVisible(!overlay.isEmpty());
            painter.paint(above, overlay);
        }
        sprites.begin();
        textSprites.begin();
        for (Sprite sprite : motion.sprites()) {
            show(
                    sprite.hasText() ? textSprites : sprites,
                    sprite.key(),
                    sprite.box(),
                    sprite.figures(),
                    graphics -> painter.paint(graphics, sprite.figures()));
        }
        sprites.end();
        textSprites.end();
    }

    private void showLabels(LiveScene scene) {
        labels.begin();
        for (Figure.Rect gauge : scene.gauges()) {
            Box box = gauge.box();
            List<Figure> centred = List.of(
                    new Figure.Rect(Box.around(0, 0, box.width(), box.height()), gauge.corner(), gauge.style()));
            show(labels, List.of(box.left(), box.top()), box, centred, graphics -> painter.paint(graphics, centred));
        }
        // a rim costs more than its letters, and rows have a hundred labels that no line crosses
        boolean hasRim = scene.rows().isEmpty();
        for (Figure.Text text : scene.labels()) {
            Box box = text.box();
            Box rimmed = Box.around(box.middleX(), box.middleY(), box.width() + 2 * RIM, box.height() + 2 * RIM);
            Optional<Figure.Rect> backing = scene.backing(text);
            show(
                    labels,
                    box,
                    rimmed,
                    List.of(text, backing, hasRim),
                    graphics -> painter.paintLabel(graphics, text, backing, hasRim));
        }
        labels.end();
    }

    private void show(Sprites layer, Object key, Box box, Object appearance, Consumer<GraphicsContext> paint) {
        double zoom = canvas.palette().zoom();
        layer.show(
                key,
                box.middleX() * zoom,
                box.middleY() * zoom,
                box.width() / 2 * zoom,
                box.height() / 2 * zoom,
                List.of(appearance, paletteRevision),
                paint);
    }
}
