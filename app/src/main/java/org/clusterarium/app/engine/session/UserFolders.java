package org.clusterarium.app.engine.session;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.clusterarium.model.text.OperatingSystem;

/**
 * Where the system wants a program to keep the files of its user. The folders need not exist.
 *
 * @param config for the settings
 * @param state for audit log, journals and history
 */
record UserFolders(Path config, Path state) {
    /** @param variables of the environment; the usual folder below {@code user.home} stands in for one that is missing or empty */
    static UserFolders of(Properties properties, Map<String, String> variables) {
        Path home = Path.of(properties.getProperty("user.home", System.getProperty("user.home")));
        return switch (OperatingSystem.of(properties)) {
            case LINUX ->
                new UserFolders(
                        base(variables, "XDG_CONFIG_HOME", home.resolve(".config"))
                                .resolve("clusterarium"),
                        base(variables, "XDG_DATA_HOME", home.resolve(".local/share"))
                                .resolve("clusterarium"));
            case MACOS -> {
                Path both = home.resolve("Library/Application Support/org.clusterarium.Clusterarium");
                yield new UserFolders(both, both);
            }
            case WINDOWS ->
                new UserFolders(
                        base(variables, "APPDATA", home.resolve("AppData/Roaming"))
                                .resolve("clusterarium/Clusterarium/config"),
                        base(variables, "LOCALAPPDATA", home.resolve("AppData/Local"))
                                .resolve("clusterarium/Clusterarium/data"));
        };
    }

    private static Path base(Map<String, String> variables, String name, Path usual) {
        String value = variables.getOrDefault(name, "");
        return value.isEmpty() ? usual : Path.of(value);
    }
}
