package org.clusterarium.views.theme;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javafx.application.Application;
import javafx.scene.Scene;

/** The window's themes: AtlantaFX Primer as the base, with our colour tokens and base styles on top. */
public enum Theme {
    DARK(new PrimerDark().getUserAgentStylesheet(), "tokens-dark.css"),
    LIGHT(new PrimerLight().getUserAgentStylesheet(), "tokens-light.css"),
    DARK_CONTRAST(new PrimerDark().getUserAgentStylesheet(), "tokens-dark.css", "contrast-dark.css"),
    LIGHT_CONTRAST(new PrimerLight().getUserAgentStylesheet(), "tokens-light.css", "contrast-light.css");

    private final String userAgentStylesheet;
    /** Later sheets replace colours of earlier ones. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> tokens;

    Theme(String userAgentStylesheet, String... tokens) {
        this.userAgentStylesheet = userAgentStylesheet;
        this.tokens = List.of(tokens);
    }

    /** @param hasHighContrast whether texts have a contrast of at least 7:1, and the edges of panels 3:1 */
    public static Theme of(boolean isDark, boolean hasHighContrast) {
        if (hasHighContrast) {
            return isDark ? DARK_CONTRAST : LIGHT_CONTRAST;
        }
        return isDark ? DARK : LIGHT;
    }

    private boolean isDark() {
        return this == DARK || this == DARK_CONTRAST;
    }

    public boolean hasHighContrast() {
        return this == DARK_CONTRAST || this == LIGHT_CONTRAST;
    }

    /** Light for dark and dark for light, with the same contrast. */
    public Theme opposite() {
        return of(!isDark(), hasHighContrast());
    }

    /** Returns this theme with high contrast switched on or off. */
    public Theme withOtherContrast() {
        return of(isDark(), !hasHighContrast());
    }

    /** Sets this theme as JavaFX's user agent style sheet. Call it before creating any control, so that JavaFX does not load its unused default theme. */
    public void install() {
        Application.setUserAgentStylesheet(userAgentStylesheet);
    }

    /** Applies this theme to a scene, replacing the previous one. Tooltips and menus inherit it from their owner's scene; dialogs have their own scene. */
    public void applyTo(Scene scene) {
        Typeface.load();
        List<String> sheets = new ArrayList<>(scene.getStylesheets());
        for (Theme theme : values()) {
            sheets.removeAll(theme.tokenSheets());
        }
        sheets.addAll(0, tokenSheets());
        if (!sheets.contains(sheet("base.css"))) {
            sheets.add(tokens.size(), sheet("base.css"));
        }
        // one change, so that JavaFX never styles a control without the colours
        scene.getStylesheets().setAll(sheets);
        scene.setUserAgentStylesheet(userAgentStylesheet);
    }

    /** Addresses of the style sheets with this theme's colours. */
    List<String> tokenSheets() {
        return tokens.stream().map(Theme::sheet).toList();
    }

    private static String sheet(String name) {
        URL address = Theme.class.getResource(name);
        return Objects.requireNonNull(address, name).toExternalForm();
    }
}
