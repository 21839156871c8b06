package org.clusterarium.views.theme;

import java.util.List;
import java.util.Objects;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;

/** The font of the window. It comes with the program, so that texts fit on every system, and all its digits have the same width. */
public final class Typeface {
    /** The font family, the same as in {@code base.css}. Chinese letters come from a font of the system. */
    private static final String FAMILY = "Noto Sans";

    static {
        for (String file : List.of("NotoSans-Regular.ttf", "NotoSans-Bold.ttf")) {
            Font.loadFont(
                    Objects.requireNonNull(Typeface.class.getResource(file), file)
                            .toExternalForm(),
                    Palette.BASE_FONT_SIZE);
        }
    }

    private Typeface() {}

    /** Makes the font known to style sheets. */
    static void load() {
        // the first use of this class has done it
    }

    /** @param size in pixels */
    public static Font of(FontWeight weight, double size) {
        return Font.font(FAMILY, weight, size);
    }
}
