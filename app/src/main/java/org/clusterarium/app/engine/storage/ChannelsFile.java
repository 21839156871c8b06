package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.model.health.Notifications;
import org.clusterarium.model.text.InputLimit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The file with the window's notification channels. It is separate from the settings, which users share in bug reports: a webhook often contains a token. */
public final class ChannelsFile {

    private final Path file;

    /** @param settings the settings file, beside which this one lies */
    public ChannelsFile(Path settings) {
        file = settings.resolveSibling("notifications.json");
    }

    /**
     * Reads the channels; the defaults if there is no file.
     *
     * @throws IOException if the file cannot be read
     */
    public Notifications.Channels load() throws IOException {
        if (!Files.exists(file)) {
            return Notifications.Channels.DEFAULT;
        }
        try {
            JsonNode json = Json.MAPPER.readTree(TextFiles.read(file, InputLimit.SETTINGS_FILE));
            return new Notifications.Channels(
                    json.path("desktop").asBoolean(true),
                    json.path("webhook").asString(""),
                    json.path("command").asString(""));
        } catch (JacksonException quotesTheFile) {
            throw new IOException(file + " is no JSON");
        }
    }

    /** Writes the channels to a file that only this user can read. */
    public void save(Notifications.Channels channels) throws IOException {
        AtomicFile.write(file, Json.indented(channels));
    }
}
