package org.clusterarium.test.window;

import java.nio.file.Path;
import javafx.scene.control.Labeled;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody tells the window what happens to servers of others: it finds out, and writes it down. */
@Tag("slow")
class RemoteStoryWindowTest {
    @TempDir
    private Path folder;

    @Test
    void anUnannouncedFailoverCanBeReadAfterwards() throws LabStartException {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 1, 0, 1_500));
                ConnectedWindow window = new ConnectedWindow(folder)) {
            window.operate(lab.seeds().get(0).hostAndPort(), 6);
            window.awaitText("health-state", "Healthy");
            lab.inject(new Fault.KillHost("host02")).toCompletableFuture().join();

            window.press("show.state");
            window.awaitText("story", "No answer from");
            window.awaitText("story", "has replaced");
            // the other masters refuse commands until they have heard of the successor
            window.awaitText("health-state", "At risk");
            window.press("show.nodes");
            Await.until(
                    "the table says who is silent",
                    20,
                    () -> window.get(() -> window.find("#nodes-table .table-cell").stream()
                            .anyMatch(cell -> "no answer".equals(((Labeled) cell).getText()))));
            window.picture("remote-story");
        }
    }

    @Test
    void aMasterThatComesBackEmptyLooksHealthyNowhere() {
        try (TestDeployment group = TestDeployment.replicated(TestServer.REDIS_7, 0);
                ConnectedWindow window = new ConnectedWindow(folder)) {
            RedisProcess server = group.server(0);
            server.send("MSET", "cart", "lamp", "user", "ada");
            window.operate(server.address().hostAndPort(), 1);
            window.awaitText("health-state", "At risk");

            server.kill();
            server.startAgain();

            window.awaitText("health-state", "Keys lost");
            window.awaitText("health-reason", "came back with 0 of its 2 keys");
            window.picture("keys-lost");
        }
    }
}
