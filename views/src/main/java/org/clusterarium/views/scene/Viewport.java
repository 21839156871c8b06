package org.clusterarium.views.scene;

import java.util.Locale;

/**
 * The screen for which a scene is made.
 *
 * @param width in pixels at 100 % zoom
 * @param hasButtons false for a picture in which nothing can be pressed
 * @param addsNodes whether a lab has buttons for new nodes and hosts
 */
public record Viewport(double width, double height, Locale language, boolean hasButtons, boolean addsNodes) {}
