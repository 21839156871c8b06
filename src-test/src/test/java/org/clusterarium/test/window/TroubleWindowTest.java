package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.Button;
import org.clusterarium.test.server.Await;
import org.clusterarium.test.server.ServerCluster;
import org.clusterarium.test.server.ServerProcess;
import org.clusterarium.test.server.ServerProcess.Kind;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Troubles of real servers about which the window once said something wrong. */
@Tag("nightly")
class TroubleWindowTest {
    private static final int PATIENCE_SECONDS = 90;
    /** Keeps a server busy for 0.8 s, which stands out on a loaded machine too. */
    private static final String SCRIPT =
            "local function now() local t = redis.call('TIME') return t[1] * 1e6 + t[2] end"
                    + " local start = now() while now() - start < 800000 do end";

    @TempDir
    private Path folder;

    @BeforeEach
    void needServers() {
        Tools.need("redis-server");
        Tools.need("redis-cli");
    }

    private static void form(ServerCluster cluster, ConnectedWindow window) throws IOException {
        cluster.start(Kind.REDIS_SERVER, Kind.REDIS_SERVER, Kind.REDIS_SERVER);
        cluster.create(0);
        window.operate("127.0.0.1:" + cluster.node(0).port(), 3);
    }

    @Test
    void aNodeThatAScriptBlocksAgainAndAgainStaysSlow() throws IOException {
        try (ServerCluster cluster = new ServerCluster(folder, "", "");
                ConnectedWindow window = new ConnectedWindow(folder);
                ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor()) {
            form(cluster, window);
            ServerProcess busy = cluster.node(1);
            var load =
                    client.scheduleWithFixedDelay(() -> busy.ask("EVAL", SCRIPT, "0"), 0, 200, TimeUnit.MILLISECONDS);
            String warning = busy.port() + " is slow";
            Await.until(warning, PATIENCE_SECONDS, () -> says(window, warning));
            long first = now(window);

            Await.until("half a minute has passed", PATIENCE_SECONDS, () -> {
                assertThat(says(window, warning)).as("the warning stays").isTrue();
                return now(window) > first + TimeUnit.SECONDS.toMicros(30);
            });
            window.picture("slow-node");
            load.cancel(false);
        }
    }

    @Test
    void aSlotThatItsOwnerDisclaimsIsRepairedWithoutAFalseWarning() throws IOException {
        try (ServerCluster cluster = new ServerCluster(folder, "", "");
                ConnectedWindow window = new ConnectedWindow(folder)) {
            form(cluster, window);
            cluster.node(2).ask("CLUSTER", "DELSLOTS", "12001");
            Await.until(
                    "a fix is offered",
                    PATIENCE_SECONDS,
                    () -> window.get(() -> window.find(".doctor-plan").stream()
                            .findFirst()
                            .map(button -> {
                                ((Button) button).fire();
                                return true;
                            })
                            .orElse(false)));
            window.node("operation-apply");
            long staged = now(window);
            Await.until("the window has asked again", PATIENCE_SECONDS, () -> now(window) > staged + 2_000_000);

            assertThat(window.text("staged-plan")).doesNotContain("cluster changed");
            window.click("operation-apply");
            window.awaitText("operation-phase", "DONE");
            cluster.awaitAgreement();
        }
    }

    private static long now(ConnectedWindow window) {
        return window.get(() -> window.window().moment().snapshot().get().timeMicros());
    }

    private static boolean says(ConnectedWindow window, String words) {
        return window.get(() -> window.find(".doctor-card").stream()
                .anyMatch(card -> card.getAccessibleText().contains(words)));
    }
}
