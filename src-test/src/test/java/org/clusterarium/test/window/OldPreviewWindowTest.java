package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.views.operation.Obstacle;
import org.clusterarium.views.operation.OperationsViewModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers change while the user reads a plan. */
@Tag("slow")
class OldPreviewWindowTest {
    @TempDir
    private Path folder;

    @Test
    void aTargetThatHasNoRoomAnyMoreNeedsConsent() {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0, "--maxmemory-policy", "allkeys-lru");
                ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            for (int i = 0; i < 400; i++) {
                cluster.send(0, "SETRANGE", "key" + i, "50000", "x");
            }
            window.operate(cluster.server(0).address().hostAndPort(), 2);
            OperationsViewModel operations = window.window().operations();
            NodeId target = new NodeId(cluster.server(1).ask("CLUSTER", "MYID"));
            window.onFx(() -> operations.staged().stageSlots(SlotSet.parse("0-7000"), target));
            Await.until(
                    "it can be applied",
                    () -> window.get(() -> operations.obstacleToApply().isEmpty()));
            long staged = window.get(window.window().moment().timeMicros()::get);
            cluster.send(1, "CONFIG", "SET", "maxmemory", "5mb");
            Await.until(
                    "the preview is old",
                    () -> window.get(window.window().moment().timeMicros()::get) > staged + 5_000_000);

            window.click("operation-apply");

            Await.until(
                    "it asks for consent",
                    () -> window.get(operations::obstacleToApply).equals(Optional.of(Obstacle.UNACCEPTED)));
            window.picture("old-preview");
            assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(0));
        }
    }
}
