package org.clusterarium.app.window;

import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Chooses the 255 colours for all frames of a GIF: first the most frequent, then others that differ visibly from those already chosen.
 * A window has few colours, but many shades of them at the edges of letters.
 */
final class GifPalette {
    /** The palette index of a transparent pixel, which shows the previous frame. */
    static final int TRANSPARENT = 255;

    private static final int SIZE = 255;
    /** Mask that drops the two lowest bits of each channel before colours are counted. */
    private static final int COARSE = 0xFCFCFC;
    /** This many of the most frequent colours are always chosen: they fill large areas, which must stay distinct even if they are similar. */
    private static final int SURFACES = 40;
    /** Initial minimum squared distance between two palette colours, with channels from 0 to 255. Halved until enough colours are found. */
    private static final int FIRST_DISTANCE = 24 * 24;

    private final List<BufferedImage> frames;

    GifPalette(List<BufferedImage> frames) {
        this.frames = frames;
    }

    IndexColorModel model() {
        List<Integer> byUse = coloursByFrequency();
        List<Integer> taken = new ArrayList<>(byUse.subList(0, Math.min(SURFACES, byUse.size())));
        for (int distance = FIRST_DISTANCE; taken.size() < SIZE && distance > 0; distance /= 2) {
            for (int colour : byUse) {
                int minDistance = distance;
                if (taken.size() < SIZE && taken.stream().allMatch(known -> distance(known, colour) >= minDistance)) {
                    taken.add(colour);
                }
            }
        }
        int[] colours = new int[TRANSPARENT + 1];
        for (int i = 0; i < taken.size(); i++) {
            colours[i] = taken.get(i);
        }
        return new IndexColorModel(8, colours.length, colours, 0, false, TRANSPARENT, DataBuffer.TYPE_BYTE);
    }

    private List<Integer> coloursByFrequency() {
        Map<Integer, Use> uses = new TreeMap<>();
        for (BufferedImage frame : frames) {
            int[] pixels = FramePng.pixels(frame);
            int start = 0;
            // count runs of equal pixels at once, because most pixels are like their neighbours
            for (int end = 1; end <= pixels.length; end++) {
                int pixel = pixels[start];
                if (end == pixels.length || pixels[end] != pixel) {
                    uses.computeIfAbsent(pixel & COARSE, coarse -> new Use(pixel & 0xFFFFFF)).pixels += end - start;
                    start = end;
                }
            }
        }
        return uses.values().stream()
                .sorted(Comparator.comparingLong((Use use) -> -use.pixels).thenComparingInt(use -> use.colour))
                .map(use -> use.colour)
                .toList();
    }

    private static int distance(int one, int other) {
        int sum = 0;
        for (int shift = 0; shift <= 16; shift += 8) {
            int difference = (one >> shift & 0xFF) - (other >> shift & 0xFF);
            sum += difference * difference;
        }
        return sum;
    }

    /** A colour as first met among those that are nearly the same, and how many pixels have one of them. */
    private static final class Use {
        final int colour;
        long pixels;

        Use(int colour) {
            this.colour = colour;
        }
    }
}
