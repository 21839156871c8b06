package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.window.WindowSettingsJson;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Login;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.health.Notifications;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsFileTest {
    private static final Settings CHOSEN = new Settings(
            WindowSettingsJson.write(
                    new WindowSettings(Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, true, 150, 1000, 700, true, 31.5)),
            Optional.of("lab"),
            List.of(new ConnectionSettings(
                            "shop",
                            ConnectionLabel.PROD,
                            List.of(new NodeAddress("::1", 7000, 0), new NodeAddress("db.example", 6379, 0)),
                            "ann",
                            new TlsSettings(
                                    true, "ca.crt", "c.crt", "c.key", "db.example", TlsSettings.Verification.CHAIN),
                            new SshSettings("jump", 2222, "bob", "id", "known"),
                            new AddressMap(List.of(new AddressMap.Entry(
                                    Optional.of(new NodeId("a".repeat(40))),
                                    new NodeAddress("172.17.0.2", 6379, 0),
                                    new NodeAddress("localhost", 6380, 0)))),
                            List.of(new NodeAddress("localhost", 6380, 0)))
                    .withSentinelUser("eve")
                    .with(new FailureDomains(Map.of("172.17.0.2", "vm1"), Map.of("vm1", "a", "[::1]:7000", "b")))
                    .withSuppression(AlarmSuppression.NONE
                            .accepting("OneHost", "a test system")
                            .withWorkUntil(1_700_000_000_000_000L))));

    @TempDir
    Path folder;

    @Test
    void savedSettingsAreLoaded() throws IOException {
        Path file = folder.resolve("deeper/settings.json");
        new SettingsFile(file).save(CHOSEN);
        assertThat(new SettingsFile(file).load()).isEqualTo(new SettingsFile.Loaded(CHOSEN, Optional.empty()));
        assertThat(file.getParent().toFile().listFiles()).containsExactly(file.toFile());
    }

    /** Files of earlier builds have these names. */
    @Test
    void theNamesInTheFileStay() throws IOException {
        Path file = folder.resolve("settings.json");
        new SettingsFile(file).save(CHOSEN);
        assertThat(Json.MAPPER.readTree(file.toFile())).isEqualTo(Json.MAPPER.readTree("""
                {"theme": "light", "language": "zh-CN", "reduceMotion": true, "zoomPercent": 150, "width": 1000.0, "height": 700.0,
                 "maximized": true, "columnEm": 31.5, "version": 3, "lastDeployment": "lab",
                 "connections": [{"name": "shop", "label": "PROD", "user": "ann", "sentinelUser": "eve", "passwords": [], "seeds": ["[::1]:7000", "db.example:6379"],
                   "tls": {"enabled": true, "ca": "ca.crt", "certificate": "c.crt", "key": "c.key", "serverName": "db.example", "verification": "CHAIN"},
                   "ssh": {"host": "jump", "port": 2222, "user": "bob", "key": "id", "knownHosts": "known"},
                   "addressMap": [{"announced": "172.17.0.2:6379", "reachable": "localhost:6380", "node": "%s"}],
                   "machines": {"172.17.0.2": "vm1"}, "zones": {"[::1]:7000": "b", "vm1": "a"},
                    "lastKnown": ["localhost:6380"], "acceptedRisks": {"OneHost": "a test system"},
                   "group": "", "connects": true, "history": "", "workUntil": 1700000000000000}]}
                """.formatted("a".repeat(40))));
    }

    @Test
    void aProxyAndTheSourcesOfPasswordsAreSaved() throws IOException {
        SettingsFile file = new SettingsFile(folder.resolve("settings.json"));
        List<ConnectionSettings> saved = List.of(CHOSEN.connections()
                .getFirst()
                .withSsh(SshSettings.parseProxy("proxy:1080").orElseThrow())
                .with(new Login("vault read", Set.of(Secrets.Purpose.SENTINELS))));
        file.save(new Settings(CHOSEN.window(), Optional.empty(), saved));
        assertThat(file.load().settings().connections()).isEqualTo(saved);
    }

    @Test
    void aUserOfAnEarlierFileNeedsAPassword() {
        assertThat(new SettingsFile(Path.of("src/test/resources/earlier/6f1bef2b/settings.json"))
                        .connections(problem -> {}))
                .map(one -> one.login().needs(Secrets.Purpose.SERVERS))
                .containsExactly(false, true);
    }

    @Test
    void channelsAreLoadedAsTheyWereSaved() throws IOException {
        ChannelsFile file = new ChannelsFile(folder.resolve("settings.json"));
        Notifications.Channels channels = new Notifications.Channels(false, "https://chat.example/a", "beep");
        file.save(channels);
        assertThat(file.load()).isEqualTo(channels);
        assertThat(Json.MAPPER.readTree(folder.resolve("notifications.json").toFile()))
                .hasSize(3);
    }

    @Test
    void aMissingFileGivesTheDefaultsWithoutAWarning() {
        assertThat(new SettingsFile(folder.resolve("none")).load())
                .isEqualTo(new SettingsFile.Loaded(Settings.DEFAULT, Optional.empty()));
    }

    @Test
    void aCorruptFileIsKeptAsideAndReported() throws IOException {
        Path file = Files.writeString(folder.resolve("settings.json"), "{\"theme\": \"li");
        SettingsFile.Loaded loaded = new SettingsFile(file).load();
        assertThat(loaded.settings()).isEqualTo(Settings.DEFAULT);
        assertThat(loaded.problem().orElseThrow()).contains(file.toString(), "line 1, column 14", "settings.json.bad");
        assertThat(folder.resolve("settings.json.bad")).hasContent("{\"theme\": \"li");
        assertThat(file).doesNotExist();
    }

    @Test
    void aConnectionWithAMistypedAddressIsReportedAndStaysInTheFile() throws IOException {
        Path file = Files.writeString(folder.resolve("settings.json"), """
                {"connections": [{"name": "orders", "seeds": ["db:99999"]}]}""");
        SettingsFile settings = new SettingsFile(file);
        List<String> problems = new ArrayList<>();

        settings.save(CHOSEN);

        assertThat(settings.connections(problems::add)).isEqualTo(CHOSEN.connections());
        assertThat(problems).singleElement().asString().contains("\"orders\"", file.toString());
        assertThat(settings.load().problem()).contains(problems.getFirst());
        assertThat(Files.readString(file)).containsOnlyOnce("db:99999");
    }

    @Test
    void keysOfOtherVersionsSurvive() throws IOException {
        Path file = Files.writeString(folder.resolve("settings.json"), "{\"future\": {\"a\": 1}, \"theme\": \"dark\"}");
        new SettingsFile(file).save(CHOSEN);
        assertThat(Files.readString(file)).contains("\"future\"").contains("\"light\"");
    }

    @Test
    void oddValuesBecomeTheDefaults() throws IOException {
        Path file = Files.writeString(
                folder.resolve("settings.json"),
                "{\"theme\": 7, \"language\": \"xx\", \"width\": \"wide\", \"zoomPercent\": 9000, \"splits\": [1]}");
        WindowSettings window =
                WindowSettingsJson.read(new SettingsFile(file).load().settings().window());
        assertThat(window.theme()).isEqualTo(WindowSettings.DEFAULT.theme());
        assertThat(window.width()).isEqualTo(WindowSettings.DEFAULT.width());
        assertThat(window.language()).isEqualTo(Locale.ENGLISH);
        assertThat(window.zoomPercent()).isEqualTo(200);
    }

    @Test
    void aFolderThatCannotBeMadeIsAnErrorAndNothingIsLost() throws IOException {
        Path blocked = Files.writeString(folder.resolve("blocked"), "a file, not a folder");
        assertThatThrownBy(() -> new SettingsFile(blocked.resolve("settings.json")).save(CHOSEN))
                .isInstanceOf(IOException.class);
        assertThat(blocked).hasContent("a file, not a folder");
    }

    @Test
    void thePropertyWinsOverTheEnvironment() {
        Properties properties = new Properties();
        Map<String, String> environment = Map.of(Environment.CONFIG_VARIABLE, "/of-environment");
        assertThat(new Environment(properties, environment, InputStream.nullInputStream()).settingsFile())
                .isEqualTo(Path.of("/of-environment/settings.json"));
        properties.setProperty("clusterarium.config.dir", folder.toString());
        assertThat(new Environment(properties, environment, InputStream.nullInputStream()).settingsFile())
                .isEqualTo(folder.resolve("settings.json"));
    }

    @Test
    void aCommandLeavesAnUnreadableFileWhereItIs(@TempDir Path settings) throws IOException {
        Path halfSaved = Files.writeString(settings.resolve("settings.json"), "{");
        List<String> problems = new ArrayList<>();

        assertThat(new SettingsFile(halfSaved).connections(problems::add)).isEmpty();

        assertThat(problems).hasSize(1);
        assertThat(halfSaved).hasContent("{");
    }
}
