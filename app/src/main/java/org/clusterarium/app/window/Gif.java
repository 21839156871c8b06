package org.clusterarium.app.window;

import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOInvalidTreeException;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;
import org.clusterarium.embeddednode.driver.BusyFiles;

/** Writes animated GIFs with ImageIO: one palette for all frames, and of each frame only the rectangle that changed. */
public final class Gif {
    private static final String FRAME_FORMAT = "javax_imageio_gif_image_1.0";
    /** The NETSCAPE extension data that makes players loop the GIF endlessly. */
    private static final byte[] LOOP_FOREVER = {1, 0, 0};

    /** Number of frames sampled for the palette. */
    private static final int SAMPLES = 8;

    private Gif() {}

    /**
     * Writes a film. Each frame is asked for when it is written, and a few of them once before, for the palette.
     *
     * @param frames by number from 0, all of one size, as {@link FramePng#opaque} makes them
     * @param count of frames, at least 1
     * @param frameCentis how long a frame is shown, hundredths of a second
     * @param lastCentis how long the last one is
     */
    public static void write(IntFunction<BufferedImage> frames, int count, int frameCentis, int lastCentis, Path file)
            throws IOException {
        List<BufferedImage> samples = IntStream.range(0, Math.min(SAMPLES, count))
                .mapToObj(sample ->
                        frames.apply((int) ((long) sample * (count - 1) / Math.max(1, Math.min(SAMPLES, count) - 1))))
                .toList();
        IndexColorModel palette = new GifPalette(samples).model();
        ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
        BusyFiles.delete(file);
        try (ImageOutputStream output = ImageIO.createImageOutputStream(file.toFile())) {
            writer.setOutput(output);
            writer.prepareWriteSequence(null);
            GifChanges changes = new GifChanges(palette);
            for (int i = 0; i < count; i++) {
                GifChanges.Change change = changes.next(frames.apply(i));
                int centis = i == count - 1 ? lastCentis : frameCentis;
                IIOMetadata metadata = metadata(writer, change.pixels(), change.place(), centis);
                writer.writeToSequence(new IIOImage(change.pixels(), null, metadata), null);
            }
            writer.endWriteSequence();
        } finally {
            writer.dispose();
        }
    }

    /** How often {@link #write} asks for a frame. */
    static int requests(int count) {
        return count + Math.min(SAMPLES, count);
    }

    private static IIOMetadata metadata(ImageWriter writer, BufferedImage part, Rectangle place, int centis)
            throws IIOInvalidTreeException {
        IIOMetadata metadata = writer.getDefaultImageMetadata(ImageTypeSpecifier.createFromRenderedImage(part), null);
        IIOMetadataNode root = (IIOMetadataNode) metadata.getAsTree(FRAME_FORMAT);
        IIOMetadataNode where = child(root, "ImageDescriptor");
        where.setAttribute("imageLeftPosition", "" + place.x);
        where.setAttribute("imageTopPosition", "" + place.y);
        IIOMetadataNode how = child(root, "GraphicControlExtension");
        how.setAttribute("disposalMethod", "doNotDispose");
        how.setAttribute("userInputFlag", "FALSE");
        how.setAttribute("transparentColorFlag", "TRUE");
        how.setAttribute("transparentColorIndex", "" + GifPalette.TRANSPARENT);
        how.setAttribute("delayTime", "" + centis);
        IIOMetadataNode repeat = new IIOMetadataNode("ApplicationExtension");
        repeat.setAttribute("applicationID", "NETSCAPE");
        repeat.setAttribute("authenticationCode", "2.0");
        repeat.setUserObject(LOOP_FOREVER);
        child(root, "ApplicationExtensions").appendChild(repeat);
        metadata.setFromTree(FRAME_FORMAT, root);
        return metadata;
    }

    private static IIOMetadataNode child(IIOMetadataNode root, String name) {
        for (int i = 0; i < root.getLength(); i++) {
            if (root.item(i).getNodeName().equals(name)) {
                return (IIOMetadataNode) root.item(i);
            }
        }
        IIOMetadataNode made = new IIOMetadataNode(name);
        root.appendChild(made);
        return made;
    }

    /** Turns each frame of a film into what has changed since the frame before, in the colours of a palette. */
    static final class GifChanges {
        private static final int CACHE_BITS = 16;
        private static final int HASH_MULTIPLIER = 0x9E3779B1;

        private final IndexColorModel palette;
        /** Caches the nearest palette index of each colour, because the search is slow. 0 marks an empty entry; no opaque pixel is 0. */
        private final int[] cachedColours = new int[1 << CACHE_BITS];

        private final byte[] cachedIndexes = new byte[cachedColours.length];
        private int[] previousPixels = new int[0];

        /**
         * The changed rectangle of a frame.
         *
         * @param pixels transparent where nothing changed, because LZW compresses long runs best
         */
        record Change(Rectangle place, BufferedImage pixels) {}

        GifChanges(IndexColorModel palette) {
            this.palette = palette;
        }

        /** @param frame of the same size as all others; must not be changed afterwards */
        Change next(BufferedImage frame) {
            int width = frame.getWidth();
            int[] now = FramePng.pixels(frame);
            boolean isFirst = previousPixels.length == 0;
            Rectangle place = isFirst ? new Rectangle(width, frame.getHeight()) : changed(now, width);
            BufferedImage part = new BufferedImage(place.width, place.height, BufferedImage.TYPE_BYTE_INDEXED, palette);
            byte[] out = ((DataBufferByte) part.getRaster().getDataBuffer()).getData();
            Arrays.fill(out, (byte) GifPalette.TRANSPARENT);
            for (int y = 0; y < place.height; y++) {
                int row = (place.y + y) * width + place.x;
                for (int x = 0; x < place.width; x++) {
                    if (isFirst || now[row + x] != previousPixels[row + x]) {
                        out[y * place.width + x] = index(now[row + x]);
                    }
                }
            }
            previousPixels = now;
            return new Change(place, part);
        }

        private byte index(int pixel) {
            int colour = pixel | 0xFF000000;
            int at = (colour * HASH_MULTIPLIER) >>> (Integer.SIZE - CACHE_BITS);
            if (cachedColours[at] != colour) {
                cachedColours[at] = colour;
                cachedIndexes[at] = ((byte[]) palette.getDataElements(colour, null))[0];
            }
            return cachedIndexes[at];
        }

        /** The smallest rectangle that holds every difference; one pixel if there is none. */
        private Rectangle changed(int[] now, int width) {
            Rectangle changed = new Rectangle(-1, -1);
            for (int row = 0; row < now.length; row += width) {
                int first = Arrays.mismatch(previousPixels, row, row + width, now, row, row + width);
                if (first >= 0) {
                    int last = width - 1;
                    while (previousPixels[row + last] == now[row + last]) {
                        last--;
                    }
                    changed = changed.union(new Rectangle(first, row / width, last - first + 1, 1));
                }
            }
            return changed.isEmpty() ? new Rectangle(1, 1) : changed;
        }
    }
}
