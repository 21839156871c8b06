package org.clusterarium.app.engine.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.model.health.Notifications;

/** Where the window sends notifications. The file is apart from the settings, which users share in bug reports: a webhook often contains a token. */
public final class ChannelsFile {

    private final Path file;

    /** @param settings the settings file, beside which this one lies */
    public ChannelsFile(Path settings) {
        file = settings.resolveSibling("notifications.json");
    }

    /**
     * The usual ones if there is no file.
     *
     * @throws IOException if the file cannot be read
     */
    public Notifications.Channels load() throws IOException {
        if (!Files.exists(file)) {
            return Notifications.Channels.DEFAULT;
        }
        try {
            JsonNode json = Json.MAPPER.readTree(Files.readAllBytes(file));
            return new Notifications.Channels(
                    json.path("desktop").asBoolean(true),
                    json.path("webhook").asText(""),
                    json.path("command").asText(""));
        } catch (JsonProcessingException quotesTheFile) {
            throw new IOException(file + " is no JSON");
        }
    }

    /** Only this user can read the file. */
    public void save(Notifications.Channels channels) throws IOException {
        AtomicFile.write(file, Json.indented(channels));
    }
}
