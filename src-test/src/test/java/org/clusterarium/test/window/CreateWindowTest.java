package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person connects to one of six empty servers and makes a cluster of them. */
@Tag("slow")
class CreateWindowTest {
    @TempDir
    private Path folder;

    @Test
    void emptyServersAreFoundAndBecomeACluster() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        try (CliCluster servers = new CliCluster(folder, "sesame", "");
                ConnectedWindow window = new ConnectedWindow(folder)) {
            servers.startOn("127.0.0.11", "127.0.0.12", "127.0.0.13", "127.0.0.11", "127.0.0.12", "127.0.0.13");
            List<String> addresses =
                    servers.nodes().stream().map(servers::announced).toList();
            window.press("createCluster");
            window.awaitText("connect", "addresses of empty servers");
            window.picture("create-dialog");
            window.key(KeyCode.ESCAPE);
            assertThat(window.isShown("connect")).isFalse();

            window.press("connect");
            window.type("connect-seeds", addresses.get(0));
            window.type("connect-password", "sesame");
            window.click("connect-test");
            window.awaitText("connect-report", "do not know each other");
            window.picture("create-trial");
            window.click("connect-create");
            window.type("create-addresses", String.join(" ", addresses));
            window.click("wizard-next");
            window.node("create-replicas-1");
            window.key(KeyCode.ESCAPE);
            assertThat(window.get(() -> window.window().staged().staged().get()))
                    .isEmpty();

            window.awaitText("empty-nodes", "do not know each other");
            window.picture("create-empty");
            window.click("empty-nodes-create");
            window.type("create-addresses", String.join(" ", addresses));
            window.click("wizard-next");
            window.node("create-replicas-1");
            window.picture("create-wizard");
            window.click("wizard-next");
            window.awaitText("staged-plan", "Create a cluster");
            window.onFx(() -> {
                window.window().appearance().theme().set(Theme.LIGHT);
                window.window().appearance().language().set(Locale.SIMPLIFIED_CHINESE);
            });
            window.picture("create-staged-light-zh");
            window.onFx(() -> window.window().appearance().language().set(Locale.ENGLISH));
            window.click("operation-operate");
            Node plan = window.node("staged-plan");
            Await.until(
                    "the plan has the focus, and not Discard",
                    30,
                    () -> window.get(() -> plan.equals(plan.getScene().getFocusOwner())));
            window.click("operation-apply");
            window.awaitText("operation-phase", "DONE");

            assertThat(window.text("running-operation"))
                    .contains("12:" + servers.node(1).port())
                    .doesNotContain(servers.node(1).id().substring(0, 8));
            servers.awaitAgreement();
            // that a node has become a replica is told by its next message to each other one
            Await.until(
                    "the first server knows the replicas",
                    10,
                    () -> topology(servers).masters().size() == 3);
            ClusterTopology made = topology(servers);
            assertThat(made.nodes().stream().filter(ClusterNode::isReplica))
                    .hasSize(3)
                    .allSatisfy(replica -> assertThat(replica.address().host())
                            .isNotEqualTo(made.node(replica.masterId().orElseThrow())
                                    .orElseThrow()
                                    .address()
                                    .host()));
            assertThat(window.isShown("empty-nodes")).isFalse();
            assertThat(window.isShown("operation-undo")).as("a way back").isFalse();
            window.picture("create-done");
        }
    }

    private static ClusterTopology topology(CliCluster servers) {
        return ClusterNodesParser.parse(servers.node(0).cli("CLUSTER", "NODES"));
    }
}
