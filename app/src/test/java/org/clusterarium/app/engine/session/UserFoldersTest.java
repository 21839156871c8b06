package org.clusterarium.app.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users have their settings in these folders, so they must never change. */
class UserFoldersTest {
    private static final String ON_A_MAC = "/ann/Library/Application Support/org.clusterarium.Clusterarium";

    private static UserFolders folders(String system, Map<String, String> variables) {
        Properties properties = new Properties();
        properties.setProperty("os.name", system);
        properties.setProperty("user.home", "/ann");
        return UserFolders.of(properties, variables);
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, /ann/.config/clusterarium, /ann/.local/share/clusterarium",
        "FreeBSD, /ann/.config/clusterarium, /ann/.local/share/clusterarium",
        "Mac OS X, " + ON_A_MAC + ", " + ON_A_MAC,
        "Windows 11, /ann/AppData/Roaming/clusterarium/Clusterarium/config, /ann/AppData/Local/clusterarium/Clusterarium/data"
    })
    void withoutVariablesTheyAreInTheHomeFolder(String system, Path config, Path state) {
        assertThat(folders(system, Map.of("XDG_CONFIG_HOME", "", "APPDATA", "")))
                .isEqualTo(new UserFolders(config, state));
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, /config/clusterarium, /data/clusterarium",
        "Mac OS X, " + ON_A_MAC + ", " + ON_A_MAC,
        "Windows 11, /roaming/clusterarium/Clusterarium/config, /local/clusterarium/Clusterarium/data"
    })
    void eachSystemReadsOnlyItsOwnVariables(String system, Path config, Path state) {
        Map<String, String> variables = Map.of(
                "XDG_CONFIG_HOME",
                "/config",
                "XDG_DATA_HOME",
                "/data",
                "APPDATA",
                "/roaming",
                "LOCALAPPDATA",
                "/local");
        assertThat(folders(system, variables)).isEqualTo(new UserFolders(config, state));
    }
}
