package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.ClusterClient;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.slotmap.SlotMapView;
import org.clusterarium.views.topology.TopologyView;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person works on a real cluster of three hosts, with the mouse; what came of it is asked from the servers. */
@Tag("slow")
class ClusterWindowTest {
    private static final int KEYS = 5_000;

    @TempDir
    private static Path folder;

    private static CliCluster cluster;
    private static ConnectedWindow window;

    @BeforeAll
    static void connect() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        cluster = new CliCluster(folder, "", "");
        cluster.startOn("127.0.0.11", "127.0.0.12", "127.0.0.13", "127.0.0.11", "127.0.0.12", "127.0.0.13");
        cluster.create(1);
        try (ClusterClient client = new ClusterClient(cluster.ports(), "")) {
            for (int i = 0; i < KEYS; i++) {
                client.call("key" + i, List.of("SET", "key" + i, "value" + i));
            }
        }
        window = new ConnectedWindow(folder);
        window.operate(cluster.announced(cluster.node(0)), 6);
        window.press("show.slotmap");
    }

    @AfterAll
    static void end() {
        if (window != null) {
            window.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @AfterEach
    void nothingIsLostOrLeftOpen() {
        cluster.awaitAgreement();
        assertThat(masters().stream().mapToLong(ClusterWindowTest::keys).sum()).isEqualTo(KEYS);
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(seenBy(node).nodes())
                        .allSatisfy(member -> assertThat(member.openSlots()).isEmpty()));
    }

    @Test
    void slotsAreDraggedOntoANodeMovedWithAPauseAndTakenBack() {
        NodeId source = masters().get(0).id();
        NodeId target = masters().get(1).id();
        SlotSet before = slots(target);
        SlotSet chosen = select(source);
        WindowRobot.drag(onSlots(chosen), place(target));
        window.awaitText("staged-summary", String.format("%,d slots", chosen.size()));
        assertThat(slots(target)).as("nothing runs before Apply").isEqualTo(before);
        window.picture("cluster-staged");

        // the slots hold about 200 keys: the move outlasts the slowest click on Pause
        window.onFx(() -> window.window().operations().pace().set(new OperationPace(3)));
        window.click("operation-apply");
        Await.until("some slots have moved", 20, () -> !slots(target).equals(before));
        window.click("operation-pause");
        window.awaitText("operation-phase", "PAUSED");
        assertThat(slots(target).size()).isBetween(before.size() + 1, before.size() + chosen.size() - 1);
        cluster.awaitAgreement();
        window.picture("cluster-paused");

        window.onFx(() -> window.window().operations().running().setPace(OperationPace.FULL));
        window.click("operation-resume");
        window.awaitText("operation-phase", "DONE");
        assertThat(slots(target)).isEqualTo(before.plus(chosen));

        window.onFx(() -> window.window().operations().pace().set(OperationPace.FULL));
        window.click("operation-undo");
        apply();
        assertThat(slots(target)).isEqualTo(before);
        assertThat(slots(source).and(chosen)).isEqualTo(chosen);
    }

    @Test
    void slotsAreDroppedOnAMasterAndAReplicaIsDraggedToAnotherMaster() {
        NodeId source = masters().get(2).id();
        NodeId target = masters().get(0).id();
        SlotSet chosen = select(source);
        WindowRobot.drag(onSlots(chosen), place(target));
        window.awaitText("staged-summary", "slots");
        assertThat(window.get(() -> window.window()
                        .staged()
                        .staged()
                        .get()
                        .orElseThrow()
                        .plan()
                        .moves()))
                .containsExactly(new SlotMove(source, target, chosen));
        window.click("operation-discard");

        NodeId replica = replicaOf(source);
        WindowRobot.drag(place(replica), place(target));
        apply();
        awaitMaster(replica, target);
        WindowRobot.drag(place(replica), place(source));
        apply();
        awaitMaster(replica, source);
    }

    @Test
    void aDragCanBeCancelled() {
        SlotSet chosen = select(masters().get(0).id());
        Point2D target = place(masters().get(1).id());
        WindowRobot.press(onSlots(chosen));
        WindowRobot.move(onSlots(chosen), target);
        assertThat(window.text("drag-ghost")).startsWith(chosen.size() + " slots →");
        window.picture("cluster-drag");
        window.key(KeyCode.ESCAPE);
        WindowRobot.release(target);
        assertThat(window.isShown("drag-ghost")).isFalse();
        assertThat(window.get(() -> window.window().staged().staged().get())).isEmpty();
    }

    @Test
    void anEmptyServerJoinsWithItsShareAndLeavesAgain() throws IOException {
        CliNode newcomer = cluster.startAnother(Kind.REDIS_SERVER);
        NodeId id = new NodeId(newcomer.id());
        window.press("wizard.add-node");
        window.type("add-node-address", newcomer.address());
        window.click("wizard-next");
        window.click("add-node-role-master");
        window.click("wizard-next");
        apply();
        cluster.awaitAgreement();
        assertThat(slots(id).size()).isEqualTo(4_096);

        window.robot().clickOn(awaitPlace(id));
        window.key(KeyCode.DELETE);
        window.click("wizard-next");
        apply();
        cluster.remove(newcomer);
        assertThat(seenBy(cluster.node(0)).node(id)).isEmpty();
    }

    @Test
    void aReplicaTakesOver() {
        NodeId master = masters().get(1).id();
        NodeId replica = replicaOf(master);
        SlotSet slots = slots(master);
        window.robot().clickOn(place(master));
        window.press("wizard.failover");
        window.click("wizard-next");
        apply();
        assertThat(slots(replica)).isEqualTo(slots);
        awaitMaster(master, replica);
    }

    @Test
    void aHostIsFreedForWorkAndComesBack() throws IOException {
        ClusterNode first = masters().get(0);
        String host = first.address().host();
        SlotSet slots = first.slots();
        window.press("wizard.maintenance");
        window.click("maintenance-hosts-" + host.replace('.', '-'));
        window.click("wizard-next");
        window.click("operation-apply");
        window.awaitText("running-operation", "You can work on " + host + " now");
        assertThat(masters()).noneMatch(master -> master.address().host().equals(host));
        window.picture("cluster-maintenance");
        List<CliNode> there = cluster.nodes().stream()
                .filter(node -> cluster.announced(node).startsWith(host + ":"))
                .toList();
        there.forEach(CliNode::stop);
        for (CliNode node : there) {
            node.restart();
        }
        window.click("operation-hand-over-done");
        window.awaitText("operation-phase", "DONE");
        window.click("operation-close");
        assertThat(slots(first.id())).as("masters are where they were").isEqualTo(slots);
    }

    @Test
    void aCancelledWizardLeavesNothing() throws IOException {
        CliNode newcomer = cluster.startAnother(Kind.REDIS_SERVER);
        String audit = audit();
        for (WizardKind kind : WizardKind.values()) {
            if (kind != WizardKind.CREATE) {
                window.press("wizard." + kind.id());
                window.node("wizard-next");
                if (kind.ordinal() % 2 == 0) {
                    window.click("wizard-cancel");
                } else {
                    window.key(KeyCode.ESCAPE);
                }
                assertCancelled(kind.id());
            }
        }
        window.press("wizard.add-node");
        window.type("add-node-address", newcomer.address());
        window.click("wizard-next");
        window.node("add-node-role");
        window.key(KeyCode.ESCAPE);
        assertCancelled("the second page");
        window.press("connect");
        window.type("connect-seeds", newcomer.address());
        window.click("connect-test");
        window.awaitText("connect-report", "do not know each other");
        window.key(KeyCode.ESCAPE);
        assertThat(window.isShown("connect")).isFalse();
        assertThat(window.get(() -> window.window().deployments().size())).isOne();
        assertThat(audit()).as("no command that changes anything was sent").isEqualTo(audit);
        assertThat(newcomer.field("cluster_known_nodes", "CLUSTER", "INFO")).isEqualTo("1");
        cluster.remove(newcomer);
    }

    private static void assertCancelled(String wizard) {
        assertThat(window.isShown("wizard")).as(wizard).isFalse();
        assertThat(window.get(() -> window.window().staged().staged().get()))
                .as(wizard)
                .isEmpty();
    }

    /** Every command that changes something is written there before it is sent. */
    private static String audit() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(folder.resolve("audit"))) {
            for (Path file : files.sorted().toList()) {
                all.append(Files.readString(file));
            }
        }
        return all.toString();
    }

    private static NodeId replicaOf(NodeId master) {
        return seenBy(cluster.node(0)).nodes().stream()
                .filter(node -> node.masterId().equals(Optional.of(master)))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private static void awaitMaster(NodeId replica, NodeId master) {
        cluster.awaitFollowing(server(replica), server(master));
        // what is dragged is planned for the cluster that the window shows
        Await.until(
                "the window shows it",
                20,
                () -> window.get(() -> window.window()
                        .moment()
                        .snapshot()
                        .get()
                        .topology()
                        .node(replica)
                        .flatMap(ClusterNode::masterId)
                        .equals(Optional.of(master))));
    }

    private static void apply() {
        window.click("operation-apply");
        window.awaitText("operation-phase", "DONE");
        window.click("operation-close");
    }

    /** Drags over some slots of a master, in the map. */
    private static SlotSet select(NodeId master) {
        int first = slots(master).ranges().get(0).first();
        WindowRobot.drag(onSlot(first + 200), onSlot(first + 900));
        SlotSet chosen = window.get(() -> window.window().selection().slots().get());
        assertThat(chosen.size()).isBetween(400, 1_000);
        assertThat(slots(master).and(chosen)).isEqualTo(chosen);
        return chosen;
    }

    private static Point2D onSlots(SlotSet slots) {
        return onSlot(slots.ranges().get(0).first() + slots.size() / 2);
    }

    private static Point2D onSlot(int slot) {
        return window.still(() -> window.part(SlotMapView.class).placeOf(slot));
    }

    private static Point2D place(NodeId node) {
        return window.still(() -> window.part(TopologyView.class).placeOf(node).orElseThrow());
    }

    /** A node that has joined a moment ago is drawn with the next look at the cluster. */
    private static Point2D awaitPlace(NodeId node) {
        Await.until(
                "the node is drawn",
                20,
                () -> window.get(
                        () -> window.part(TopologyView.class).placeOf(node).isPresent()));
        return place(node);
    }

    private static List<ClusterNode> masters() {
        return seenBy(cluster.node(0)).masters().stream()
                .sorted(ClusterNode.BY_LOWEST_SLOT)
                .toList();
    }

    private static SlotSet slots(NodeId node) {
        return seenBy(cluster.node(0)).node(node).orElseThrow().slots();
    }

    private static ClusterTopology seenBy(CliNode node) {
        return ClusterNodesParser.parse(node.cli("CLUSTER", "NODES"));
    }

    private static long keys(ClusterNode master) {
        return Long.parseLong(server(master.id()).cli("DBSIZE"));
    }

    private static CliNode server(NodeId id) {
        int port = seenBy(cluster.node(0)).node(id).orElseThrow().address().port();
        return cluster.nodes().stream()
                .filter(node -> node.port() == port)
                .findFirst()
                .orElseThrow();
    }
}
