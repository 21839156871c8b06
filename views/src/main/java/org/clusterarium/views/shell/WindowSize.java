package org.clusterarium.views.shell;

import org.clusterarium.views.theme.Palette;

/** How large the window is, in pixels. */
final class WindowSize {
    private static final double LARGE_FROM = 1_800;
    private static final double LARGE_FONT = 1.2;

    private double width;
    private double height;
    private boolean isLarge;

    WindowSize(WindowSettings saved) {
        width = saved.width();
        height = saved.height();
    }

    /** @param isMaximized if true, the stored non-maximised size is kept */
    void set(double newWidth, double newHeight, boolean isMaximized) {
        isLarge = newWidth >= LARGE_FROM;
        if (!isMaximized) {
            width = newWidth;
            height = newHeight;
        }
    }

    double width() {
        return width;
    }

    double height() {
        return height;
    }

    /** The font size in pixels at 100 % zoom. It is a fifth larger in a window that is at least 1,800 pixels wide. */
    double font() {
        return Palette.BASE_FONT_SIZE * (isLarge ? LARGE_FONT : 1);
    }
}
