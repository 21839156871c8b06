package org.clusterarium.test.installer;

import java.awt.AWTException;
import java.awt.Rectangle;
import java.awt.Robot;
import java.awt.Toolkit;
import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;
import java.util.List;
import javax.imageio.ImageIO;

/** A program of its own, because the tests' own virtual machine has no display: writes a picture of the whole screen to a file. Its exit code is 0 if the screen shows three shards. */
final class ScreenPicture {
    /** The first three colours of shards in each theme. The first start takes the theme of the system. */
    private static final List<List<Integer>> SHARDS =
            List.of(List.of(0x4c93ff, 0xd6bcff, 0x23a094), List.of(0x2a74d8, 0x59309c, 0x0b857a));

    private ScreenPicture() {}

    public static void main(String[] arguments) throws AWTException, IOException {
        BufferedImage screen = new Robot()
                .createScreenCapture(new Rectangle(Toolkit.getDefaultToolkit().getScreenSize()));
        ImageIO.write(screen, "png", new File(arguments[0]));
        boolean isDrawn =
                SHARDS.stream().anyMatch(theme -> theme.stream().allMatch(colour -> pixels(screen, colour) > 300));
        System.exit(isDrawn ? 0 : 1);
    }

    private static int pixels(BufferedImage screen, int colour) {
        int count = 0;
        for (int y = 0; y < screen.getHeight(); y++) {
            for (int x = 0; x < screen.getWidth(); x++) {
                if ((screen.getRGB(x, y) & 0xffffff) == colour) {
                    count++;
                }
            }
        }
        return count;
    }
}
