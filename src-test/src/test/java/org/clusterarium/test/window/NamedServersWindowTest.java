package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextInputControl;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.ProductionServers;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.SshServer;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One name, an authority, a user and a password are enough for servers as production has them. */
@Tag("slow")
class NamedServersWindowTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWindowShowsAllNodesAlsoThroughTwoJumpHosts(boolean isBehindSsh) throws IOException {
        String home = System.getProperty("user.home");
        try (ProductionServers servers = new ProductionServers(folder, TestServer.REDIS_7_4);
                SshServer outer = SshServer.start(folder, "outer");
                SshServer inner = SshServer.startBehind(
                        "outer", folder, "inner", servers.withNames().toArray(String[]::new));
                ConnectedWindow window = new ConnectedWindow(folder)) {
            List<RedisProcess> nodes = servers.cluster(3, 3, "--tls-auth-clients", "no");
            System.setProperty("user.home", folder.toString());

            window.press("connect");
            window.type(
                    "connect-seeds",
                    "rediss://" + ProductionServers.USER + "@"
                            + servers.balancer(nodes).hostAndPort());
            window.type("connect-password", ProductionServers.PASSWORD);
            window.click("connect-more");
            set(window, "connect-ca", servers.certificates().certificate("ca"));
            if (isBehindSsh) {
                window.onFx(() -> ((CheckBox) window.find("#connect-ssh").getFirst()).setSelected(true));
                set(window, "connect-sshServer", "inner");
            }
            window.click("connect-connect");

            Await.until("six nodes answer", 30, () -> window.answering() == 6, window::evidence);
            assertThat(List.of(outer.logins(), inner.logins())).allMatch(logins -> logins > 0 == isBehindSsh);
            nodes.getLast().kill();
            Await.until("the dead node is noticed", 30, () -> window.answering() == 5, window::evidence);
        } finally {
            System.setProperty("user.home", home);
        }
    }

    /** The field may lie below the part of the dialog that is in view. */
    private static void set(ConnectedWindow window, String id, String text) {
        window.onFx(() -> ((TextInputControl) window.find("#" + id).getFirst()).setText(text));
    }
}
