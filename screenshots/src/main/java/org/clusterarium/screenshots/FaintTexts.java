package org.clusterarium.screenshots;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.image.PixelReader;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;
import org.clusterarium.views.theme.Contrast;

/**
 * Finds texts in a window with less contrast than WCAG requires. Disabled controls are exempt, as in WCAG. ThemeTokensTest and NodePainterTest check text painted on
 * a canvas.
 */
final class FaintTexts {
    /** The font size in pixels from which text counts as large. */
    private static final double LARGE = 24;

    private final WritableImage image;
    private final List<String> found = new ArrayList<>();

    private FaintTexts(WritableImage image) {
        this.image = image;
    }

    /**
     * Lists the faint texts, each with its contrast. Call it on the JavaFX thread.
     *
     * @param image of the whole scene, as it is now
     */
    static List<String> in(Parent root, WritableImage image) {
        FaintTexts texts = new FaintTexts(image);
        texts.scan(root, 1, new BoundingBox(0, 0, image.getWidth(), image.getHeight()));
        return texts.found;
    }

    private void scan(Node node, double opacity, Bounds window) {
        double visible = opacity * node.getOpacity();
        if (!node.isVisible() || node.isDisabled() || visible == 0) {
            return;
        }
        if (isDialogBackdrop(node)) {
            // what was found so far is behind a dialog, and not to be read now
            found.clear();
        }
        Bounds shown = node.getClip() == null
                ? window
                : intersection(window, node.localToScene(node.getClip().getBoundsInParent()));
        if (node instanceof Text text && hasWords(text.getText()) && text.getFill() instanceof Color fill) {
            check(text, fill, visible, shown);
        } else if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(child -> scan(child, visible, shown));
        }
    }

    private boolean isDialogBackdrop(Node node) {
        return node instanceof Region region
                && region.getWidth() >= image.getWidth()
                && region.getBackground() != null
                && region.getBackground().getFills().stream()
                        .anyMatch(fill -> fill.getFill() instanceof Color colour
                                && colour.getOpacity() > 0
                                && colour.getOpacity() < 1);
    }

    private static Bounds intersection(Bounds one, Bounds other) {
        double x = Math.max(one.getMinX(), other.getMinX());
        double y = Math.max(one.getMinY(), other.getMinY());
        return new BoundingBox(
                x,
                y,
                Math.max(0, Math.min(one.getMaxX(), other.getMaxX()) - x),
                Math.max(0, Math.min(one.getMaxY(), other.getMaxY()) - y));
    }

    /** Whether the text has more than blanks and icons. Icons are font glyphs in Unicode's private use area. */
    private static boolean hasWords(String text) {
        return text.codePoints()
                .anyMatch(c -> !Character.isWhitespace(c) && Character.getType(c) != Character.PRIVATE_USE);
    }

    private void check(Text text, Color fill, double opacity, Bounds window) {
        Map<Color, Integer> behind = colours(intersection(window, text.localToScene(text.getBoundsInLocal())));
        behind.entrySet().stream().max(Map.Entry.comparingByValue()).ifPresent(most -> {
            Color background = most.getKey();
            Color seen = background.interpolate(
                    Color.color(fill.getRed(), fill.getGreen(), fill.getBlue()), fill.getOpacity() * opacity);
            double contrast = Contrast.of(seen, background);
            double wanted = text.getFont().getSize() >= LARGE ? Contrast.MIN_FOR_MARKS : Contrast.MIN_FOR_TEXT;
            if (contrast < wanted) {
                found.add("%.1f : 1 \"%s\" %s on %s".formatted(contrast, text.getText(), seen, background));
            }
        });
    }

    /** Counts the pixels of each colour in an area. The most frequent colour is the background. */
    private Map<Color, Integer> colours(Bounds place) {
        PixelReader pixels = image.getPixelReader();
        Map<Color, Integer> colours = new HashMap<>();
        for (int y = (int) place.getMinY(); y < (int) place.getMaxY(); y++) {
            for (int x = (int) place.getMinX(); x < (int) place.getMaxX(); x++) {
                colours.merge(pixels.getColor(x, y), 1, Integer::sum);
            }
        }
        return colours;
    }
}
