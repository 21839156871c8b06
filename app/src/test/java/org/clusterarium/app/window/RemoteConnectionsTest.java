package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteConnectionsTest {
    /** What the window's thread has yet to do. */
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, tasks::add);

    private boolean isShown() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        return !window.deployments().isEmpty();
    }

    @Test
    void theOtherNodesAreSavedWhileTheConnectionIsOpen(@TempDir Path folder) {
        Map<String, String> variables =
                Map.of("CLUSTERARIUM_CONFIG_DIR", folder.toString(), "CLUSTERARIUM_STATE_DIR", folder.toString());
        SettingsFile file = new SettingsFile(folder.resolve("settings.json"));
        try (TestDeployment cluster = TestDeployment.clusterOfJavaNodes(3, 0);
                RemoteConnections connections = new RemoteConnections(window, new Properties(), variables);
                FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE)) {
            ConnectionSettings typed =
                    ConnectionSettings.to("shop", List.of(cluster.addresses().getFirst()));
            connections.open(typed, Secrets.NONE, true);
            Await.until("the cluster is shown", this::isShown);

            fleet.onStatus(connections::record);
            fleet.watch(List.copyOf(window.deployments()));

            Await.until(
                    "the file has three nodes",
                    () -> file.load().settings().connections().stream()
                            .anyMatch(saved -> saved.lastKnown().size() == 3));
            assertThat(connections.saved()).singleElement().returns(typed.seeds(), ConnectionSettings::seeds);
        }
    }

    @Test
    void aStartAsksForAPasswordThatIsNotInTheKeychain(@TempDir Path folder) {
        Map<String, String> variables =
                Map.of("CLUSTERARIUM_CONFIG_DIR", folder.toString(), "CLUSTERARIUM_STATE_DIR", folder.toString());
        try (RedisProcess server = RedisProcess.start()) {
            server.ask("ACL", "SETUSER", "ann", "on", ">sesame", "+@all");
            try (RemoteConnections first = new RemoteConnections(window, new Properties(), variables)) {
                first.open(
                        ConnectionSettings.to("typed", List.of(server.address()))
                                .withUser("ann"),
                        Secrets.typed("sesame", ""),
                        true);
                Await.until("the server is shown", this::isShown);
                // a new name drops the passwords, also on a computer that has a keychain
                first.rename("typed", "shop");
            }
            try (RemoteConnections next = new RemoteConnections(window, new Properties(), variables)) {
                next.reconnect(() -> {});
                Await.until(
                        "the window asks",
                        () -> !isShown() && window.passwordWanted().get().isPresent());
                assertThat(next.isOpen("shop")).isFalse();
            }
        }
    }

    @Test
    void sentinelsCanHaveAUserOfTheirOwn(@TempDir Path folder) {
        Map<String, String> variables =
                Map.of("CLUSTERARIUM_CONFIG_DIR", folder.toString(), "CLUSTERARIUM_STATE_DIR", folder.toString());
        try (RedisProcess master = RedisProcess.start();
                RedisProcess sentinel = RedisProcess.startSentinel(
                        TestServer.REDIS_7,
                        "sentinel monitor shop 127.0.0.1 " + master.address().port()
                                + " 1\nuser eve on >sesame &* +@all\nrequirepass other\n");
                RemoteConnections connections = new RemoteConnections(window, new Properties(), variables)) {
            ConnectionSettings typed = ConnectionSettings.to("shop", List.of(sentinel.address()));
            Secrets secrets = Secrets.typed("", "", "sesame");

            assertThat(connections
                            .test(typed, secrets)
                            .toCompletableFuture()
                            .join()
                            .usable())
                    .isFalse();
            assertThat(connections
                            .test(typed.withSentinelUser("eve"), secrets)
                            .toCompletableFuture()
                            .join()
                            .usable())
                    .isTrue();
        }
    }
}
