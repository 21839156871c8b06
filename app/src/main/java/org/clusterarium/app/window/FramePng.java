package org.clusterarium.app.window;

import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import javafx.scene.image.Image;
import javafx.scene.image.PixelFormat;
import javax.imageio.ImageIO;
import org.clusterarium.app.engine.storage.AtomicFile;

/** Writes pictures of the window. ImageIO of java.desktop is on the module path anyway (charts need it), so no encoder of our own. */
public final class FramePng {
    private FramePng() {}

    /**
     * Writes a PNG file. From any thread, once the image is complete.
     *
     * @throws IOException if the file cannot be written
     */
    public static void write(Image image, Path file) throws IOException {
        AtomicFile.publish(file, bytes(image));
    }

    /** The content of a PNG file. */
    static byte[] bytes(Image image) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            if (!ImageIO.write(opaque(image), "png", bytes)) {
                throw new IllegalStateException("This Java runtime has no PNG encoder");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** The picture as ImageIO takes it, without transparency. */
    public static BufferedImage opaque(Image image) {
        int width = (int) image.getWidth();
        int height = (int) image.getHeight();
        BufferedImage picture = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        image.getPixelReader()
                .getPixels(0, 0, width, height, PixelFormat.getIntArgbPreInstance(), pixels(picture), 0, width);
        return picture;
    }

    /** The pixels of an {@link #opaque} picture, row by row; not a copy. */
    static int[] pixels(BufferedImage picture) {
        return ((DataBufferInt) picture.getRaster().getDataBuffer()).getData();
    }
}
