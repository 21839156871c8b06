package org.clusterarium.views.scene;

import org.clusterarium.views.scene.Figure.Face;

/** Measures text as the screen will paint it. */
public interface Ruler {
    /** The width of one line, in pixels at 100 % zoom. */
    double width(String text, Face face);
}
