package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Point2D;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.views.slotmap.SlotMapView;
import org.clusterarium.views.topology.TopologyView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master with two replicas outside a cluster, operated with mouse and keyboard. */
@Tag("slow")
class ReplicationWindowTest {
    private final List<CliNode> servers = new ArrayList<>();

    @TempDir
    private Path folder;

    private ConnectedWindow window;

    @BeforeEach
    void start() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        int port = FreePorts.next(3);
        for (int i = 0; i < 3; i++) {
            servers.add(CliNode.standalone(Kind.REDIS_SERVER, port + i, folder));
        }
        server(0).cli("SET", "key", "value");
        for (int i = 1; i < 3; i++) {
            server(i).cli("REPLICAOF", "127.0.0.1", Integer.toString(port));
        }
        awaitFollowing(0, 1, 2);
        window = new ConnectedWindow(folder);
    }

    @AfterEach
    void end() {
        if (window != null) {
            window.close();
        }
        servers.forEach(CliNode::close);
    }

    private CliNode server(int index) {
        return servers.get(index);
    }

    private String replication(int index, String field) {
        return server(index).field(field, "INFO", "replication");
    }

    private void awaitFollowing(int master, int... replicas) {
        for (int replica : replicas) {
            Await.until(
                    server(replica).address() + " follows " + server(master).address(),
                    30,
                    () -> replication(replica, "master_link_status").equals("up")
                            && replication(replica, "master_port")
                                    .equals(Integer.toString(server(master).port())));
        }
        assertThat(replication(master, "role")).isEqualTo("master");
    }

    private ClusterNode shown(int index) {
        return window.get(() -> window.window().moment().snapshot().get().topology().nodes().stream()
                .filter(node -> node.address().port() == server(index).port())
                .findFirst()
                .orElseThrow());
    }

    private Point2D place(int index) {
        NodeId node = shown(index).id();
        return window.still(() -> window.part(TopologyView.class).placeOf(node).orElseThrow());
    }

    /** @param isDangerous whether data could be lost, so that a person is asked once more */
    private void apply(boolean isDangerous) {
        window.click("operation-apply");
        if (isDangerous) {
            window.type("operation-confirm-name", session().name());
            window.click("operation-confirm-go");
        }
        window.awaitText("operation-phase", "DONE");
        window.click("operation-close");
    }

    @Test
    void aDeadMasterIsReplacedAndFollowsWhenItComesBack() throws IOException {
        window.operate(server(0).address(), 3);
        window.press("show.slotmap");
        assertThat(window.get(() -> !window.part(SlotMapView.class).isVisible())
                        && !window.isShown("slot-map-toggle")
                        && !window.isShown("slot-key"))
                .as("there are no slots to show")
                .isTrue();
        window.robot().clickOn(place(0));
        window.press("wizard.failover");
        window.click("wizard-next");
        apply(false);
        int successor = replication(1, "role").equals("master") ? 1 : 2;
        awaitFollowing(successor, 0, 3 - successor);

        server(successor).kill();
        Await.until("the master is stale", 20, () -> window.answering() == 2);
        window.robot().clickOn(place(successor));
        window.press("wizard.failover");
        window.click("wizard-next");
        window.awaitText("staged-plan", "clients can write to both");
        window.picture("replication-staged");
        apply(true);
        int last = replication(0, "role").equals("master") ? 0 : 3 - successor;
        awaitFollowing(last, 3 - successor - last);
        window.awaitText("health-state", "At risk");
        window.picture("replication-replaced");

        server(successor).restart();
        Await.until("the old master is back", 20, () -> window.answering() == 3);
        Await.until("it is a master by itself", 20, () -> shown(successor).isMaster());
        WindowRobot.drag(place(successor), place(last));
        apply(true);
        awaitFollowing(last, successor, 3 - successor - last);
        assertThat(server(successor).cli("GET", "key")).isEqualTo("value");
    }

    @Test
    void aServerWithTwoNamesStaysOneServerThroughFailovers() {
        server(1).cli("REPLICAOF", "localhost", Integer.toString(server(0).port()));
        awaitFollowing(0, 1, 2);

        window.operate("localhost:" + server(0).port(), 3);
        assertThat(session().latest().hosts()).hasSize(1);

        failOverTo(1, false);
        awaitFollowing(1, 0, 2);
        Await.until(
                "the window shows the new roles",
                20,
                () -> shown(0).isReplica() && shown(0).address().host().equals("127.0.0.1"),
                () -> session().latest().topology().toString());
        server(1).kill();
        Await.until("the master is silent", 20, () -> window.answering() == 2);
        assertThat(shown(0).address().host()).isEqualTo("127.0.0.1");
        failOverTo(0, true);
        awaitFollowing(0, 2);
    }

    @Test
    void aDeadMasterWithTwoNamesIsReplacedForAllItsReplicasAndCanThenBeRemoved() {
        server(1).cli("REPLICAOF", "localhost", Integer.toString(server(0).port()));
        awaitFollowing(0, 1, 2);
        window.operate("localhost:" + server(0).port(), 3);
        Await.until(
                "it is known by its IP address", () -> shown(0).address().host().equals("127.0.0.1"));

        server(0).kill();
        Await.until("the master is silent", 20, () -> window.answering() == 2);
        failOverTo(2, true);

        awaitFollowing(2, 1);

        openRemoval(0);
        window.awaitText("wizard", "Stop watching");
        window.click("wizard-next");
        apply(false);
        awaitShown(2);
    }

    @Test
    void aFailoverAwayFromAHostNameCanBeUndone() {
        server(2).cli("REPLICAOF", "localhost", Integer.toString(server(0).port()));
        server(1).cli("REPLICAOF", "localhost", Integer.toString(server(0).port()));
        awaitFollowing(0, 1, 2);
        window.operate("localhost:" + server(0).port(), 3);
        window.robot().clickOn(place(1));
        window.press("wizard.failover");
        window.click("wizard-next");
        window.click("operation-apply");
        awaitFollowing(1, 0, 2);

        window.click("operation-undo");
        apply(false);

        awaitFollowing(0, 1, 2);
    }

    @Test
    void aReplicaThatIsAddedByItsHostNameIsShownOnce() throws IOException {
        servers.add(CliNode.standalone(Kind.REDIS_SERVER, FreePorts.next(1), folder));
        window.operate("localhost:" + server(0).port(), 3);
        window.press("wizard.add-node");
        window.type("add-node-address", "localhost:" + server(3).port());
        window.click("wizard-next");
        Await.until("the second page is shown", 20, () -> !window.isShown("add-node-address"));
        window.click("wizard-next");
        apply(false);
        awaitShown(4);

        failOverTo(3, false);
        awaitFollowing(3, 0, 1, 2);
        awaitShown(4);
    }

    private void failOverTo(int replica, boolean isDangerous) {
        window.robot().clickOn(place(replica));
        window.press("wizard.failover");
        window.click("wizard-next");
        apply(isDangerous);
    }

    private void openRemoval(int index) {
        window.robot().clickOn(place(index));
        window.press("wizard.remove-node");
    }

    private void awaitShown(int count) {
        Await.until(
                count + " servers are shown, and all answer",
                20,
                () -> window.answering() == count
                        && window.get(() -> window.window()
                                        .moment()
                                        .snapshot()
                                        .get()
                                        .nodes()
                                        .size())
                                == count);
    }

    private RemoteSession session() {
        return (RemoteSession)
                window.get(() -> window.window().moment().deployment().get().orElseThrow());
    }

    private void assertNoFailureWasRecorded() {
        assertThat(session().timeline().events(0, Long.MAX_VALUE))
                .noneMatch(event -> event instanceof TraceEvent.Promoted || event instanceof TraceEvent.Answering);
        assertThat(session().troubles()).isEmpty();
    }

    @Test
    void aRemovedSeedLeavesUntilItFollowsAgain() {
        window.operate("localhost:" + server(1).port(), 3);
        assertThat(session()
                        .inspection()
                        .orElseThrow()
                        .investigate(Investigator::slowLogThresholds)
                        .toCompletableFuture()
                        .join())
                .as("each server is asked once")
                .hasSize(3);
        openRemoval(1);
        window.awaitText("wizard", "keeps its data and becomes a separate master");
        window.click("wizard-next");
        apply(false);
        awaitShown(2);
        window.awaitText("health-state", "At risk");
        window.picture("replication-removed");
        assertNoFailureWasRecorded();
        assertThat(session().settingsToRemember().known())
                .noneMatch(seed -> seed.port() == server(1).port());
        assertThat(folder.resolve("servers.txt"))
                .content()
                .doesNotContain(server(1).address());

        server(1).cli("REPLICAOF", "127.0.0.1", Integer.toString(server(0).port()));
        awaitShown(3);
        server(1).kill();
        Await.until("it is silent", 20, () -> window.answering() == 2);
        assertThat(shown(1).isReplica()).as("its failure counts again").isTrue();
    }

    @Test
    void aWatchedReplicaIsStoppedByDefault() throws IOException {
        int port = FreePorts.next(1);
        Path file = Files.writeString(
                folder.resolve("sentinel.conf"),
                "port %d%nbind 127.0.0.1%nsentinel monitor shop 127.0.0.1 %d 1%n"
                        .formatted(port, server(0).port()));
        Process sentinel = new ProcessBuilder("redis-server", file.toString(), "--sentinel")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Await.until(
                    "the Sentinel watches",
                    20,
                    () -> server(1).cli("CLIENT", "LIST").contains("sentinel-"));
            window.operate("127.0.0.1:" + port, 3);
            openRemoval(1);
            window.awaitText("wizard", "It must stop");
            window.picture("replication-watched-wizard");
            window.click("wizard-next");
            apply(false);
            awaitShown(2);
            window.picture("replication-watched-removed");
            assertNoFailureWasRecorded();
        } finally {
            sentinel.destroyForcibly();
        }
    }

    @Test
    void aDeadReplicaCanBeRemoved() {
        window.operate(server(0).address(), 3);
        server(2).kill();
        Await.until("it is silent", 20, () -> window.answering() == 2);
        openRemoval(2);
        window.awaitText("wizard", "Stop watching");
        window.awaitText("wizard", "Undo does not bring");
        window.picture("replication-dead-wizard");
        window.click("wizard-next");
        window.click("operation-apply");
        window.node("operation-close");
        assertThat(window.isShown("operation-undo"))
                .as("there is nothing to take back")
                .isFalse();
        awaitShown(2);
        window.picture("replication-dead-removed");
        assertThat(folder.resolve("servers.txt"))
                .content()
                .doesNotContain(server(2).address());
    }

    @Test
    void theDeadMiddleOfAChainStaysAReplicaAndItsReplicaCanBeMoved() {
        server(2).cli("REPLICAOF", "127.0.0.1", Integer.toString(server(1).port()));
        Await.until(
                "the chain is linked",
                20,
                () -> server(1).cli("INFO", "replication").contains("state=online"));
        window.operate(server(0).address(), 3);

        server(1).kill();
        Await.until("it is silent", 20, () -> window.answering() == 2);
        assertThat(shown(1).isReplica()).isTrue();

        window.robot().clickOn(place(2));
        window.press("wizard.replicate");
        window.click("wizard-next");
        apply(false);
        awaitFollowing(0, 2);
    }
}
