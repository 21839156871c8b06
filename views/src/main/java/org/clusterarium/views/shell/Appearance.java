package org.clusterarium.views.shell;

import java.util.List;
import java.util.Locale;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Theme;

/** How the window looks: its theme, language, zoom and size, and whether it presents. Belongs to the window's thread. */
public final class Appearance {
    private static final int ZOOM_STEP_PERCENT = 10;

    /** Gives the text of a lesson, which is 0.85 em high, the 18 pixels that the last row needs. */
    static final int PRESENTED_ZOOM_PERCENT = 165;

    private final ObjectProperty<Theme> theme = new SimpleObjectProperty<>();
    private final ObjectProperty<Locale> language = new SimpleObjectProperty<>();
    private final BooleanProperty reduceMotion = new SimpleBooleanProperty();
    private final IntegerProperty zoomPercent = new SimpleIntegerProperty();
    private final BooleanProperty maximized = new SimpleBooleanProperty();
    private final DoubleProperty columnEm = new SimpleDoubleProperty();
    private final BooleanProperty presenting = new SimpleBooleanProperty();
    private final ObjectProperty<Runnable> onSettingsChanged = new SimpleObjectProperty<>(() -> {});
    private final WindowSize size;
    private int usualZoomPercent;

    Appearance(WindowSettings settings) {
        theme.set(settings.theme());
        language.set(settings.language());
        reduceMotion.set(settings.reduceMotion());
        zoomPercent.set(settings.zoomPercent());
        maximized.set(settings.isMaximized());
        columnEm.set(settings.columnEm());
        size = new WindowSize(settings);
        List.of(theme, language, reduceMotion, zoomPercent, maximized, columnEm)
                .forEach(choice -> choice.subscribe(
                        (before, after) -> onSettingsChanged.get().run()));
    }

    public ObjectProperty<Theme> theme() {
        return theme;
    }

    public void switchTheme() {
        theme.set(theme.get().opposite());
    }

    /** {@link Locale#ENGLISH} or {@link Locale#SIMPLIFIED_CHINESE}. */
    public ObjectProperty<Locale> language() {
        return language;
    }

    public BooleanProperty reduceMotion() {
        return reduceMotion;
    }

    /** The zoom in percent, from 100 to 200. */
    public IntegerProperty zoomPercent() {
        return zoomPercent;
    }

    /** Size of the window's font in pixels.  */
    public double em() {
        return zoomPercent.get() * (presenting.get() ? Palette.BASE_FONT_SIZE : size.font()) / 100;
    }

    /** The width that the user has given the right column, in em. */
    DoubleProperty columnEm() {
        return columnEm;
    }

    public void zoomIn() {
        zoomTo(zoomPercent.get() + ZOOM_STEP_PERCENT);
    }

    public void zoomOut() {
        zoomTo(zoomPercent.get() - ZOOM_STEP_PERCENT);
    }

    public void resetZoom() {
        zoomTo(100);
    }

    private void zoomTo(int percent) {
        zoomPercent.set(Math.clamp(percent, 100, 200));
    }

    /** Whether presentation mode is on: large type, and none of the controls that only an operator needs. */
    public ReadOnlyBooleanProperty presenting() {
        return presenting;
    }

    /** Begins or ends a presentation. */
    public void togglePresentation() {
        if (presenting.get()) {
            presenting.set(false);
            zoomPercent.set(usualZoomPercent);
        } else {
            usualZoomPercent = zoomPercent.get();
            presenting.set(true);
            zoomPercent.set(Math.max(usualZoomPercent, PRESENTED_ZOOM_PERCENT));
        }
    }

    void rememberSize(double newWidth, double newHeight) {
        size.set(newWidth, newHeight, maximized.get());
        onSettingsChanged.get().run();
    }

    /** Whether the window fills the screen; set by the code that has changed it. */
    public BooleanProperty maximized() {
        return maximized;
    }

    /** The callback for changes of {@link #settings()}; set by the application, which should save them soon. Must not block. */
    public ObjectProperty<Runnable> onSettingsChanged() {
        return onSettingsChanged;
    }

    /** How the window looks now, to be saved. */
    public WindowSettings settings() {
        return new WindowSettings(
                theme.get(),
                language.get(),
                reduceMotion.get(),
                presenting.get() ? usualZoomPercent : zoomPercent.get(),
                size.width(),
                size.height(),
                maximized.get(),
                columnEm.get());
    }
}
