package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Sentinel has no quorum, so the user replaces the dead master, and takes some time to decide. */
@Tag("slow")
class LateFailoverWindowTest {
    private static final String NAME = TestDeployment.MASTER_NAME;

    @Test
    void valkeyGivesItUpAndTheWindowNamesTheWayOut(@TempDir Path folder) {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.VALKEY_9, 1).withSentinels(TestServer.VALKEY_9, 1);
                ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            RedisProcess sentinel = group.sentinels().getFirst();
            RedisProcess replica = group.server(1);
            sentinel.send("SENTINEL", "SET", NAME, "quorum", "2");
            // the Sentinel knows the master only by its IP address
            replica.send(
                    "REPLICAOF",
                    "localhost",
                    Integer.toString(group.server(0).address().port()));
            Await.until(
                    "it follows the name",
                    () -> replication(replica).text("master_link_status").equals(Optional.of("up")));
            window.operate(sentinel.address().hostAndPort(), 2);
            group.server(0).send("SHUTDOWN", "NOSAVE");
            Await.until(
                    "ten times down-after-milliseconds have passed",
                    60,
                    () -> replication(replica)
                                    .number("master_link_down_since_seconds")
                                    .orElse(0)
                            > 20);

            window.press("wizard.failover");
            window.click("wizard-next");
            window.click("operation-apply");
            window.awaitText("running-operation", "refuses the replica");
            window.picture("late-failover");

            Matcher advice = Pattern.compile("SENTINEL (SET .*? \\d+)").matcher(window.text("running-operation"));
            assertThat(advice.find()).isTrue();
            sentinel.send("SENTINEL", advice.group(1).split(" "));
            window.click("operation-retry");
            window.awaitText("operation-phase", "DONE");
            assertThat(replication(replica).text("role")).contains("master");
        }
    }

    private static InfoReply replication(RedisProcess server) {
        return InfoReply.of(server.send("INFO", "replication"));
    }
}
