package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.TextInputControl;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.ProductionServers;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestNames;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
class CredentialsWindowTest {
    private static final String NEXT = "the-next-secret";

    @TempDir
    private Path folder;

    @Test
    void theWindowChangesItsOwnPasswordAndThenReloadsCertificates() throws IOException {
        try (ProductionServers servers = new ProductionServers(folder, TestServer.REDIS_7_4);
                ConnectedWindow window = new ConnectedWindow(folder)) {
            List<RedisProcess> nodes = servers.cluster(3, 0, "--tls-auth-clients", "no");
            window.press("connect");
            window.node("connect-seeds");
            set(
                    window,
                    "connect-seeds",
                    "rediss://" + ProductionServers.USER + "@"
                            + servers.address(nodes.getFirst()).hostAndPort());
            set(window, "connect-password", ProductionServers.PASSWORD);
            window.click("connect-more");
            set(window, "connect-ca", servers.certificates().certificate("ca"));
            window.click("connect-connect");
            Await.until("three nodes answer", 30, () -> window.answering() == 3, window::evidence);
            window.click("mode-pill");
            Await.until("the mode is OPERATE", () -> window.mode() == ConnectionMode.OPERATE);

            window.press("wizard.password");
            window.node("password-user");
            set(window, "password-user", ProductionServers.USER);
            set(window, "password-next", NEXT);
            set(window, "password-repeated", NEXT);
            start(window, "password");
            window.awaitText("running-operation", "Both passwords of dba work now");
            window.picture("password-waits");
            window.click("operation-accept-difference");
            window.awaitText("operation-phase", "DONE");
            window.click("operation-close");

            // the handshakes of the next plan log in anew
            IntStream.rangeClosed(1, 3).forEach(host -> servers.certificates().sign(TestNames.host(host), 90));
            window.press("wizard.certificates");
            start(window, "certificates");
            window.awaitText("operation-phase", "DONE");
            assertThat(window.text("running-operation"))
                    .contains("new handshake")
                    .doesNotContain("same certificate");
            assertThat(nodes).allSatisfy(node -> {
                assertThat(node.send("ACL", "LOG").items()).isEmpty();
                assertThat(node.folder().resolve("server.conf"))
                        .content()
                        .contains(NEXT)
                        .doesNotContain(ProductionServers.PASSWORD);
            });
        }
    }

    private static void start(ConnectedWindow window, String name) {
        Await.until(
                "the wizard has a plan",
                30,
                () -> window.get(() -> !window.find("#wizard-next").getFirst().isDisabled()),
                window::evidence);
        window.picture(name + "-wizard");
        window.click("wizard-next");
        window.node("operation-apply");
        window.picture(name + "-staged");
        window.click("operation-apply");
    }

    private static void set(ConnectedWindow window, String id, String text) {

        window.onFx(() -> ((TextInputControl) window.find("#" + id).getFirst()).setText(text));
    }
}
