package org.clusterarium.views.theme;

import javafx.scene.paint.Color;

/** Contrast ratio of two opaque colours, from 1 for the same to 21 for black on white (WCAG 2.2, "relative luminance" and "contrast ratio"). */
public final class Contrast {
    /** The minimum ratio for text (success criterion 1.4.3). */
    public static final double MIN_FOR_TEXT = 4.5;

    /** The minimum ratio for large text and graphical marks. */
    public static final double MIN_FOR_MARKS = 3;

    private static final double AMBIENT = 0.05;

    private Contrast() {}

    /** The contrast ratio of two colours, in either order. */
    public static double of(Color one, Color other) {
        double a = luminance(one) + AMBIENT;
        double b = luminance(other) + AMBIENT;
        return Math.max(a, b) / Math.min(a, b);
    }

    private static double luminance(Color colour) {
        return 0.2126 * linear(colour.getRed())
                + 0.7152 * linear(colour.getGreen())
                + 0.0722 * linear(colour.getBlue());
    }

    private static double linear(double channel) {
        return channel <= 0.04045 ? channel / 12.92 : Math.pow((channel + 0.055) / 1.055, 2.4);
    }
}
