package org.clusterarium.views.scene;

import java.util.List;
import org.clusterarium.views.control.LabelPlacer.Box;

/**
 * A small picture that moves, or changes with every frame.
 *
 * @param key identifies the sprite across frames
 * @param box its position in the scene
 * @param figures drawn relative to the centre of the box
 */
public record Sprite(Object key, Box box, List<Figure> figures) {
    /** Whether it has a text, which no other sprite may cover. */
    public boolean hasText() {
        return figures.getLast() instanceof Figure.Text;
    }
}
