package org.clusterarium.views.lesson;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;

/** Turns the images of one lesson into data addresses. The window, handouts and web pages then never load anything. */
final class ImageEmbedder {
    private static final List<String> FORMATS = List.of("png", "jpeg", "gif");
    /** A small file can unpack to gigabytes. */
    private static final long MOST_PIXELS = 40_000_000;

    private final LessonImages folder;
    private long bytes;
    private long pixels;

    ImageEmbedder(LessonImages folder) {
        this.folder = folder;
    }

    /** @throws IllegalArgumentException if the image cannot be shown; the message is for the author */
    String embed(String name) {
        try {
            if (name.contains(":") || name.contains("\\") || name.startsWith("/")) {
                throw new IOException("images must be files in the folder of the lesson, such as map.png");
            }
            byte[] content = folder.read(name);
            bytes += content.length;
            if (bytes > LessonImages.MOST_BYTES) {
                throw new IOException("the images of a lesson have at most 10 MB together");
            }
            return "data:image/" + format(content) + ";base64,"
                    + Base64.getEncoder().encodeToString(content);
        } catch (IOException refused) {
            throw new IllegalArgumentException(
                    "The image '" + name + "' cannot be shown: " + refused.getMessage(), refused);
        }
    }

    /** By its content, so that no other file can leave the folder inside a handout. */
    private String format(byte[] content) throws IOException {
        try (ImageInputStream in = new MemoryCacheImageInputStream(new ByteArrayInputStream(content))) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
            ImageReader reader = readers.hasNext() ? readers.next() : null;
            String format = reader == null ? "" : reader.getFormatName().toLowerCase(Locale.ROOT);
            if (reader == null || !FORMATS.contains(format)) {
                throw new IOException("it is no PNG, JPEG or GIF");
            }
            try {
                reader.setInput(in);
                // the window keeps each frame of a moving picture at the size of the whole
                pixels += size(reader, content, format) * reader.getNumImages(true);
            } catch (IndexOutOfBoundsException empty) {
                throw new IOException("the file is damaged", empty);
            } finally {
                reader.dispose();
            }
            if (pixels > MOST_PIXELS) {
                throw new IOException("the images of a lesson have at most 40 million pixels together");
            }
            return format;
        }
    }

    /** The frames of a GIF can be smaller than the picture, whose size follows the first six bytes. */
    private static long size(ImageReader reader, byte[] content, String format) throws IOException {
        long first = (long) reader.getWidth(0) * reader.getHeight(0);
        if (!format.equals("gif")) {
            return first;
        }
        ByteBuffer head = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        return Math.max(first, (long) head.getChar(6) * head.getChar(8));
    }
}
