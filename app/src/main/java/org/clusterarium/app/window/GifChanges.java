package org.clusterarium.app.window;

import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.awt.image.IndexColorModel;
import java.util.Arrays;

/** Turns each frame of a film into what has changed since the frame before, in the colours of a palette. */
final class GifChanges {
    private static final int REMEMBERED_BITS = 16;
    private static final int SCATTER = 0x9E3779B1;

    private final IndexColorModel palette;
    /** The search for the nearest colour is slow, and a picture has few colours. No opaque pixel is 0. */
    private final int[] colours = new int[1 << REMEMBERED_BITS];

    private final byte[] indexes = new byte[colours.length];
    private int[] shown = new int[0];

    /** @param pixels transparent where nothing changed: long runs of the same are what LZW packs best */
    record Change(Rectangle place, BufferedImage pixels) {}

    GifChanges(IndexColorModel palette) {
        this.palette = palette;
    }

    /** @param frame of the same size as all others; must not be changed afterwards */
    Change next(BufferedImage frame) {
        int width = frame.getWidth();
        int[] now = FramePng.pixels(frame);
        boolean isFirst = shown.length == 0;
        Rectangle place = isFirst ? new Rectangle(width, frame.getHeight()) : changed(now, width);
        BufferedImage part = new BufferedImage(place.width, place.height, BufferedImage.TYPE_BYTE_INDEXED, palette);
        byte[] out = ((DataBufferByte) part.getRaster().getDataBuffer()).getData();
        Arrays.fill(out, (byte) GifPalette.TRANSPARENT);
        for (int y = 0; y < place.height; y++) {
            int row = (place.y + y) * width + place.x;
            for (int x = 0; x < place.width; x++) {
                if (isFirst || now[row + x] != shown[row + x]) {
                    out[y * place.width + x] = index(now[row + x]);
                }
            }
        }
        shown = now;
        return new Change(place, part);
    }

    private byte index(int pixel) {
        int colour = pixel | 0xFF000000;
        int at = colour * SCATTER >>> Integer.SIZE - REMEMBERED_BITS;
        if (colours[at] != colour) {
            colours[at] = colour;
            indexes[at] = ((byte[]) palette.getDataElements(colour, null))[0];
        }
        return indexes[at];
    }

    /** The smallest rectangle that holds every difference; one pixel if there is none. */
    private Rectangle changed(int[] now, int width) {
        Rectangle changed = new Rectangle(-1, -1);
        for (int row = 0; row < now.length; row += width) {
            int first = Arrays.mismatch(shown, row, row + width, now, row, row + width);
            if (first >= 0) {
                int last = width - 1;
                while (shown[row + last] == now[row + last]) {
                    last--;
                }
                changed = changed.union(new Rectangle(first, row / width, last - first + 1, 1));
            }
        }
        return changed.isEmpty() ? new Rectangle(1, 1) : changed;
    }
}
