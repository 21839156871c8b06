package org.clusterarium.views.shell;

import java.util.Locale;
import org.clusterarium.views.theme.Theme;

/**
 * What the window remembers between two starts. The application loads it before it makes the window and saves
 * {@link Appearance#settings()} when they change.
 *
 * @param language English or Simplified Chinese
 * @param reduceMotion whether link intensity replaces moving messages
 * @param zoomPercent 100 … 200
 * @param width of the scene, in pixels
 * @param height of the scene, in pixels
 * @param isMaximized whether it fills the screen; width and height are then those that it has otherwise
 * @param columnEm width of the right column, in units of the font size
 */
public record WindowSettings(
        Theme theme,
        Locale language,
        boolean reduceMotion,
        int zoomPercent,
        double width,
        double height,
        boolean isMaximized,
        double columnEm) {
    static final double MIN_COLUMN_EM = 24;
    static final double MAX_COLUMN_EM = 80;

    public static final WindowSettings DEFAULT = new WindowSettings(Theme.DARK, Locale.ENGLISH, false, 100, 1440, 900);

    /** An upper bound for the frame that a window manager draws around a window, in pixels. */
    private static final int FRAME_WIDTH = 20;

    private static final int FRAME_HEIGHT = 60;

    private static final int MIN_ZOOM_PERCENT = 100;
    private static final int MAX_ZOOM_PERCENT = 200;

    /** The settings of a window that does not fill the screen. */
    public WindowSettings(
            Theme theme, Locale language, boolean reduceMotion, int zoomPercent, double width, double height) {
        this(theme, language, reduceMotion, zoomPercent, width, height, false, MIN_COLUMN_EM);
    }

    /**
     * Returns a copy whose window, with its frame, fits the screen. Otherwise the title bar could lie above the screen's edge.
     *
     * @param screenWidth the usable width in pixels, without the system's bars
     * @param screenHeight the usable height in pixels
     */
    public WindowSettings fitting(double screenWidth, double screenHeight) {
        return new WindowSettings(
                theme,
                language,
                reduceMotion,
                zoomPercent,
                Math.min(width, screenWidth - FRAME_WIDTH),
                Math.min(height, screenHeight - FRAME_HEIGHT),
                isMaximized,
                columnEm);
    }

    /** Returns a copy with another theme, and with or without reduced motion. */
    public WindowSettings withAppearance(Theme other, boolean withoutMotion) {
        return new WindowSettings(other, language, withoutMotion, zoomPercent, width, height, isMaximized, columnEm);
    }

    /** Values out of range, as an edited settings file may have them, are moved to the nearest possible one. */
    public WindowSettings {
        language = "zh".equals(language.getLanguage()) ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
        zoomPercent = Math.clamp(zoomPercent, MIN_ZOOM_PERCENT, MAX_ZOOM_PERCENT);
        width = Math.clamp(width, 800, 16_384);
        height = Math.clamp(height, 500, 16_384);
        columnEm = Math.clamp(columnEm, MIN_COLUMN_EM, MAX_COLUMN_EM);
    }
}
