package org.clusterarium.views.scene;

import java.util.List;
import org.clusterarium.views.control.WordPlaces.Box;

/**
 * A small picture that moves, or changes with every frame.
 *
 * @param key the same in the next frame
 * @param box its place in the scene
 * @param figures around the origin, which is the centre of the box
 */
public record Sprite(Object key, Box box, List<Figure> figures) {
    /** Whether it has a text, which no other sprite may cover. */
    public boolean hasWords() {
        return figures.getLast() instanceof Figure.Words;
    }
}
