package org.clusterarium.app.engine.storage;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.theme.Theme;

/** The content of the settings file. Reading is lenient: a missing or odd value is the default. */
record SettingsJson(
        String theme,
        String language,
        boolean reduceMotion,
        int zoomPercent,
        double width,
        double height,
        boolean maximized,
        List<ConnectionJson> connections,
        Optional<String> lastDeployment) {
    static SettingsJson of(Settings settings) {
        WindowSettings window = settings.window();
        return new SettingsJson(
                window.theme().name().toLowerCase(Locale.ROOT),
                window.language().toLanguageTag(),
                window.reduceMotion(),
                window.zoomPercent(),
                window.width(),
                window.height(),
                window.isMaximized(),
                settings.connections().stream().map(ConnectionJson::of).toList(),
                settings.lastDeployment());
    }

    static Settings read(JsonNode json) {
        WindowSettings otherwise = WindowSettings.DEFAULT;
        WindowSettings window = new WindowSettings(
                theme(json.path("theme").asText(), otherwise.theme()),
                Locale.forLanguageTag(
                        json.path("language").asText(otherwise.language().toLanguageTag())),
                json.path("reduceMotion").asBoolean(otherwise.reduceMotion()),
                json.path("zoomPercent").asInt(otherwise.zoomPercent()),
                json.path("width").asDouble(otherwise.width()),
                json.path("height").asDouble(otherwise.height()),
                json.path("maximized").asBoolean(otherwise.isMaximized()));
        String last = json.path("lastDeployment").asText("");
        return new Settings(
                window,
                last.isEmpty() ? Optional.empty() : Optional.of(last),
                ConnectionJson.read(json.path("connections")));
    }

    private static Theme theme(String name, Theme otherwise) {
        for (Theme theme : Theme.values()) {
            if (theme.name().equalsIgnoreCase(name)) {
                return theme;
            }
        }
        return otherwise;
    }
}
