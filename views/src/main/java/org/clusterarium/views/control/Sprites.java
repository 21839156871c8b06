package org.clusterarium.views.control;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.Group;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;

/**
 * Small pictures that move over a canvas. Moving one repaints only the area between its old and new place, whereas a canvas is always repainted whole. This saves
 * most of the work when only messages move.
 */
public final class Sprites extends Group {
    /** Sprites per group. JavaFX repaints a whole group when more than twelve of its children have changed. */
    private static final int SPRITES_PER_GROUP = 10;

    private final Deque<Sprite> free = new ArrayDeque<>();
    private Map<Object, Sprite> shown = new HashMap<>();
    private Map<Object, Sprite> previousFrame = new HashMap<>();
    private int spriteCount;

    /** A canvas in its own group, which has no bounds while the canvas is hidden. So JavaFX repaints nothing between where a sprite vanishes and reappears. */
    private static final class Sprite extends Group {
        private final Canvas canvas = new Canvas();
        private Object appearance = "";

        Sprite() {
            getChildren().add(canvas);
        }
    }

    Sprites() {
        setManaged(false);
        setMouseTransparent(true);
        setAutoSizeChildren(false);
    }

    /** Begins a new frame: sprites that are not shown again until {@link #end} disappear. */
    public void begin() {
        Map<Object, Sprite> last = shown;
        shown = previousFrame;
        previousFrame = last;
    }

    /**
     * Shows a picture centred on a point.
     *
     * @param key what is shown, by which it is known in the next frame; several with the same key are told apart by their order
     * @param reachX from the point to the left and right edges of the picture, in pixels
     * @param reachY to its upper and lower edges
     * @param appearance what the picture depends on; it is painted again when this changes
     * @param painter paints it around the origin
     */
    public void show(
            Object key,
            double x,
            double y,
            double reachX,
            double reachY,
            Object appearance,
            Consumer<GraphicsContext> painter) {
        Object uniqueKey = key;
        for (int others = 1; shown.containsKey(uniqueKey); others++) {
            uniqueKey = List.of(key, others);
        }
        Sprite known = previousFrame.remove(uniqueKey);
        Sprite sprite = known == null ? takeFreeSprite(appearance) : known;
        shown.put(uniqueKey, sprite);
        Canvas canvas = sprite.canvas;
        double halfWidth = Math.ceil(reachX);
        double halfHeight = Math.ceil(reachY);
        if (!appearance.equals(sprite.appearance)
                || canvas.getWidth() != 2 * halfWidth
                || canvas.getHeight() != 2 * halfHeight) {
            sprite.appearance = appearance;
            canvas.setWidth(2 * halfWidth);
            canvas.setHeight(2 * halfHeight);
            GraphicsContext graphics = canvas.getGraphicsContext2D();
            graphics.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
            graphics.save();
            graphics.translate(halfWidth, halfHeight);
            painter.accept(graphics);
            graphics.restore();
        }
        // on whole pixels it is as sharp as it was painted
        sprite.setLayoutX(Math.round(x) - halfWidth);
        sprite.setLayoutY(Math.round(y) - halfHeight);
        canvas.setVisible(true);
    }

    private Sprite takeFreeSprite(Object appearance) {
        Sprite sprite = free.stream()
                .filter(one -> one.appearance.equals(appearance))
                .findFirst()
                .or(() -> free.stream().findFirst())
                .orElseGet(this::make);
        free.remove(sprite);
        return sprite;
    }

    private Sprite make() {
        if (spriteCount++ % SPRITES_PER_GROUP == 0) {
            getChildren().add(new Group());
        }
        Sprite sprite = new Sprite();
        ((Group) getChildren().getLast()).getChildren().add(sprite);
        return sprite;
    }

    /** Ends the frame. */
    public void end() {
        previousFrame.values().forEach(sprite -> {
            sprite.canvas.setVisible(false);
            free.add(sprite);
        });
        previousFrame.clear();
    }
}
