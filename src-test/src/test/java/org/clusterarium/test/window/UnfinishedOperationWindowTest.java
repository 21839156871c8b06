package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.test.operation.Program;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.ClusterClient;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application was killed in the middle of a reshard: the next window finds what is left, and brings it to its end. */
@Tag("slow")
class UnfinishedOperationWindowTest {
    private static final int KEYS = 3_000;
    private static final int SLOTS = 400;

    @TempDir
    private Path folder;

    @Test
    void theOperationOfAKilledProgramIsResumedByTheNextWindow() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        try (CliCluster cluster = new CliCluster(folder, "", "save \"\"\n")) {
            cluster.start(Kind.REDIS_SERVER, Kind.REDIS_SERVER, Kind.REDIS_SERVER);
            cluster.create(0);
            try (ClusterClient client = new ClusterClient(cluster.ports(), "")) {
                for (int i = 0; i < KEYS; i++) {
                    client.call("key" + i, List.of("SET", "key" + i, "value" + i));
                }
            }
            CliNode target = cluster.node(1);
            long before = slots(target);
            killInTheMiddle(cluster.node(0), target, before);

            try (ConnectedWindow window = new ConnectedWindow(folder.resolve("state"))) {
                window.operate(cluster.node(0).address(), 3);
                window.awaitText("left-operations", "Unfinished");
                window.picture("operation-left");
                window.click("operation-resume");
                window.awaitText("operation-phase", "DONE");
            }
            cluster.awaitAgreement();
            assertThat(slots(target)).isEqualTo(before + SLOTS);
            assertThat(cluster.nodes().stream()
                            .mapToInt(node -> Integer.parseInt(node.cli("DBSIZE")))
                            .sum())
                    .isEqualTo(KEYS);
        }
    }

    private void killInTheMiddle(CliNode source, CliNode target, long before) {
        String[] slowly = Program.reshard(source, target, SLOTS, "--throttle", "50");
        try (Program.Run run = new Program(folder).start(slowly)) {
            Await.quickly("some slots have moved", 60, () -> slots(target) > before);
            Program.Outcome killed = run.kill();
            assertThat(killed.code()).as(killed.output()).isEqualTo(137);
        }
        assertThat(slots(target)).isBetween(before + 1, before + SLOTS - 1);
    }

    private static long slots(CliNode node) {
        String self = node.cli("CLUSTER", "NODES")
                .lines()
                .filter(line -> line.contains("myself"))
                .findFirst()
                .orElseThrow();
        return ClusterNodesParser.parse(self).assignedSlots().size();
    }
}
