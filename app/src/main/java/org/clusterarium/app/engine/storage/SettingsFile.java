package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.clusterarium.embeddednode.driver.BusyFiles;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.PlainText;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The settings file: read leniently, written as a whole or not at all. */
public final class SettingsFile {
    /** Appended to the name of a file that could not be read. */
    static final String BAD_SUFFIX = ".bad";

    private static final String CONNECTIONS = "connections";
    private static final String LAST_DEPLOYMENT = "lastDeployment";

    /** Files without a version are from before connections noted their passwords. Version 3 has added Kubernetes. {@link ConnectionJson} reads all. */
    private static final String VERSION = "version";

    private static final int CURRENT_VERSION = 3;

    private final Path file;

    public SettingsFile(Path file) {
        this.file = file;
    }

    /**
     * What was loaded.
     *
     * @param problem a message for the user if a connection or the whole file could not be used; such a file was kept aside
     */
    public record Loaded(Settings settings, Optional<String> problem) {}

    /** Reads the file. A missing file gives the defaults; an unreadable one too, and is kept beside as {@code .bad}. */
    public Loaded load() {
        if (!Files.exists(file)) {
            return new Loaded(Settings.DEFAULT, Optional.empty());
        }
        try {
            ObjectNode json = tree();
            Optional<String> problem = unusableConnections(json);
            return new Loaded(settingsIn(json), problem);
        } catch (IOException e) {
            return new Loaded(Settings.DEFAULT, Optional.of(keepAside(e)));
        }
    }

    /** Only the saved connections, for commands: they need nothing of the window. The consumer gets what is wrong with the file, if anything. */
    public List<ConnectionSettings> connections(Consumer<String> problem) {
        if (Files.exists(file)) {
            try {
                ObjectNode json = tree();
                unusableConnections(json).ifPresent(problem);
                return ConnectionJson.read(json.path(CONNECTIONS));
            } catch (IOException e) {
                // the file stays: a collector reads it every few seconds, also while an editor saves it
                problem.accept(problemText(e) + ".");
            }
        }
        return List.of();
    }

    /**
     * Writes the settings. Keys and connections in the file that this version cannot read are kept.
     *
     * @throws IOException if the folder cannot be made or written to; the old file is then as it was
     */
    public void save(Settings settings) throws IOException {
        ObjectNode json = Json.MAPPER.createObjectNode();
        if (Files.exists(file)) {
            try {
                json = tree();
            } catch (IOException unreadable) {
                keepAside(unreadable);
            }
        }
        json.setAll(Json.MAPPER.<ObjectNode>valueToTree(settings.window()));
        ArrayNode connections = Json.MAPPER.valueToTree(
                settings.connections().stream().map(ConnectionJson::of).toList());
        List<String> names =
                settings.connections().stream().map(ConnectionSettings::name).toList();
        ConnectionJson.unusable(json.path(CONNECTIONS)).stream()
                .filter(one -> !names.contains(one.path("name").asString("")))
                .forEach(connections::add);
        json.put(VERSION, CURRENT_VERSION);
        json.set(CONNECTIONS, connections);
        if (settings.lastDeployment().isPresent()) {
            json.put(LAST_DEPLOYMENT, settings.lastDeployment().get());
        }
        AtomicFile.write(file, Json.indented(json));
    }

    /**
     * Changes some of the settings and leaves the others as they are, also those that other parts of this process write.
     *
     * @throws IOException as {@link #save} does
     */
    public void update(UnaryOperator<Settings> change) throws IOException {
        synchronized (SettingsFile.class) {
            save(change.apply(load().settings()));
        }
    }

    private Optional<String> unusableConnections(ObjectNode json) {
        List<String> names = ConnectionJson.unusable(json.path(CONNECTIONS)).stream()
                .map(one -> '"' + PlainText.line(one.path("name").asString("")) + '"')
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("These connections lack a name or a valid address, and are not used: "
                        + String.join(", ", names) + ". Correct them in " + file + ".");
    }

    private static Settings settingsIn(ObjectNode json) {
        Optional<String> last =
                Optional.of(json.path(LAST_DEPLOYMENT).asString("")).filter(name -> !name.isEmpty());
        List<ConnectionSettings> connections = ConnectionJson.read(json.path(CONNECTIONS));
        return new Settings(json.remove(List.of(VERSION, CONNECTIONS, LAST_DEPLOYMENT)), last, connections);
    }

    private ObjectNode tree() throws IOException {

        try {
            if (Json.MAPPER.readTree(BusyFiles.retry(() -> TextFiles.read(file, InputLimit.SETTINGS_FILE)))
                    instanceof ObjectNode object) {
                return object;
            }
        } catch (StreamConstraintsException beyond) {
            throw new IOException(beyond.getOriginalMessage(), beyond);
        } catch (JacksonException malformed) {
            TokenStreamLocation at = malformed.getLocation();
            throw new IOException(
                    "malformed JSON"
                            + (at == null ? "" : " in line " + at.getLineNr() + ", column " + at.getColumnNr()),
                    malformed);
        }
        throw new IOException("not a JSON object");
    }

    private String problemText(IOException why) {
        return "The settings in " + file + " could not be read (" + firstLine(why.getMessage())
                + "); the defaults are used";
    }

    private String keepAside(IOException why) {
        String problem = problemText(why);
        try {
            Path bad = file.resolveSibling(file.getFileName() + BAD_SUFFIX);
            BusyFiles.move(file, bad);
            return problem + ", and the file was kept as " + bad.getFileName() + ".";
        } catch (IOException notMoved) {
            return problem + ".";
        }
    }

    private static String firstLine(@Nullable String message) {
        return message == null ? "no reason given" : message.lines().findFirst().orElse("");
    }
}
