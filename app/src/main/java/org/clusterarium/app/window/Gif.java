package org.clusterarium.app.window;

import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

/** Writes animated GIFs with ImageIO: one palette for all frames, and of each frame only the rectangle that changed. */
public final class Gif {
    private static final String FRAME_FORMAT = "javax_imageio_gif_image_1.0";
    /** The block that players look for when they repeat a film for ever. */
    private static final byte[] REPEAT_FOR_EVER = {1, 0, 0};

    /** Frames that decide on the palette. */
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
                .mapToObj(sample -> frames.apply((int) ((long) sample * (count - 1) / Math.max(1, SAMPLES - 1))))
                .toList();
        IndexColorModel palette = new GifPalette(samples).model();
        ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
        Files.deleteIfExists(file);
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
        repeat.setUserObject(REPEAT_FOR_EVER);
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
}
