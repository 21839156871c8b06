package org.clusterarium.app.window;

import java.util.Arrays;
import java.util.Locale;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.theme.Theme;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The fields of the settings file that belong to the window. */
public final class WindowSettingsJson {

    private WindowSettingsJson() {}

    /** Returns the fields as a JSON object. */
    public static JsonNode write(WindowSettings window) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("theme", window.theme().name().toLowerCase(Locale.ROOT))
                .put("language", window.language().toLanguageTag())
                .put("reduceMotion", window.reduceMotion())
                .put("zoomPercent", window.zoomPercent())
                .put("width", window.width())
                .put("height", window.height())
                .put("maximized", window.isMaximized())
                .put("columnEm", window.columnEm());
    }

    /** Whether a theme was saved. The file can exist without one, because it also holds the connections. */
    static boolean hasTheme(JsonNode json) {
        return json.has("theme");
    }

    /** Reads the fields. A value that is missing or invalid becomes the default. */
    public static WindowSettings read(JsonNode json) {
        WindowSettings defaults = WindowSettings.DEFAULT;
        return new WindowSettings(
                Arrays.stream(Theme.values())
                        .filter(theme ->
                                theme.name().equalsIgnoreCase(json.path("theme").asString("")))
                        .findFirst()
                        .orElse(defaults.theme()),
                Locale.forLanguageTag(
                        json.path("language").asString(defaults.language().toLanguageTag())),
                json.path("reduceMotion").asBoolean(defaults.reduceMotion()),
                json.path("zoomPercent").asInt(defaults.zoomPercent()),
                json.path("width").asDouble(defaults.width()),
                json.path("height").asDouble(defaults.height()),
                json.path("maximized").asBoolean(defaults.isMaximized()),
                json.path("columnEm").asDouble(defaults.columnEm()));
    }
}
