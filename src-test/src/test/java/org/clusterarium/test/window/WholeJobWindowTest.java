package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.ComboBox;
import javafx.scene.input.MouseButton;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.scene.Ribbons;
import org.clusterarium.views.shell.ProgramActions;
import org.clusterarium.views.slotmap.SlotMapView;
import org.clusterarium.views.topology.TopologyView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A new user does the whole job with the mouse. After each step, the picture must agree with what the nodes say of themselves. */
class WholeJobWindowTest {
    private static final int TIMEOUT_SECONDS = 120;
    /** Long enough for nodes that share a busy machine with other tests. */
    private static final int TIMEOUT_MILLIS = 5_000;

    private ConnectedWindow window;
    private OwnLabs labs;

    @BeforeEach
    void open(@TempDir Path folder) {
        window = new ConnectedWindow(folder, 1280, 720);
        labs = new OwnLabs(window.window());
        window.onFx(labs::install);
    }

    @AfterEach
    void close() {
        labs.close();
        window.close();
    }

    @Test
    void inACluster() {
        start(new NewLab(NewLab.Kind.CLUSTER, false, 3, 3, 1, 0, TIMEOUT_MILLIS, 0));
        awaitAgreement(6);
        await("gossip travels", () -> kinds().contains(MessageKind.PING));

        dragSlotsInOneMovement();
        dragSlotsInTheSlotMap();
        addAMasterAndRemoveIt();

        window.click("picture-kill-host02");
        await(
                "a ring fills around A, which waits for B",
                () -> actor("A").timer().isPresent());
        window.picture("job-killed");
        await(
                "B2 is promoted",
                () -> actor("B2").kind() == Actor.Kind.MASTER
                        && !actor("B2").slots().isEmpty());
        awaitAgreement(4);
        window.picture("job-promoted");
        window.click("picture-menu-host02");
        Await.until(
                "its menu is open",
                TIMEOUT_SECONDS,
                () -> window.robot().lookup("Boot host02").tryQuery().isPresent());
        window.robot().clickOn("Boot host02");
        await("B follows it", () -> actor("B").kind() == Actor.Kind.REPLICA);
        awaitAgreement(6);
    }

    private void dragSlotsInOneMovement() {
        WindowRobot.drag(window.still(() -> picture().placeOf(2_000).orElseThrow()), placeOf("C"));
        window.node("staged-count");
        await(
                "the figures have arrived, which move the field",
                () -> !window.window().staged().keyScan().running().get());
        window.type("staged-count", "300");
        window.awaitText("staged-summary", "300 slots");
        window.picture("job-planned");
        window.click("operation-full-speed");
        apply();
        awaitAgreement(6);
        assertThat(window.get(() -> actor("A").slots())).isEqualTo(SlotSet.of(new SlotRange(0, 5_160)));
    }

    private void dragSlotsInTheSlotMap() {
        window.click("slot-map-toggle");
        Function<Integer, Point2D> cell =
                slot -> window.still(() -> window.part(SlotMapView.class).placeOf(slot));
        WindowRobot.drag(cell.apply(7_000), cell.apply(7_050));
        SlotSet chosen = window.get(() -> window.window().selection().slots().get());
        assertThat(chosen.contains(7_025)).isTrue();
        WindowRobot.drag(cell.apply(7_025), placeOf("A"));
        apply();
        awaitAgreement(6);
        assertThat(window.get(() -> actor("A").slots()).and(chosen)).isEqualTo(chosen);

        WindowRobot.drag(cell.apply(15_000), placeOf("B"));
        await(
                "one drag from the map plans an even share",
                () -> actor("B").note().text().contains("→"));
        window.click("operation-discard");
        window.click("slot-map-toggle");
    }

    private void addAMasterAndRemoveIt() {
        window.press("wizard.add-node");
        window.awaitText("add-node-source", "Start a new Java node");
        window.onFx(() -> ((ComboBox<?>) window.find("#add-node-host").getFirst())
                .getSelectionModel()
                .selectLast());
        window.awaitText("add-node-host", "host04");
        window.click("wizard-next");
        window.click("add-node-role-master");
        window.click("wizard-next");
        await("the plan's new master is drawn", () -> picture().scene().actors().size() == 7);
        assertThat(window.get(() -> actor("D").note().text())).isEqualTo("0 → 4,096 slots");
        apply();
        awaitAgreement(7);
        assertThat(window.get(() -> actor("D").slots().size())).isEqualTo(HashSlot.COUNT / 4);
        window.picture("job-added");

        window.robot().clickOn(placeOf("D"), MouseButton.SECONDARY);
        Await.until(
                "its menu is open",
                TIMEOUT_SECONDS,
                () -> window.robot().lookup("#open-remove-node").tryQuery().isPresent());
        window.robot().clickOn("#open-remove-node");
        window.click("wizard-next");
        apply();
        await(
                "it has left the picture",
                () -> picture().scene().layout().groups().size() == 3);
        awaitAgreement(6);
    }

    @Test
    void withSentinels() {
        start(new NewLab(NewLab.Kind.SENTINELS, false, 3, 1, 2, 3, TIMEOUT_MILLIS, 0));
        awaitAgreement(3);
        await("the Sentinels ping", () -> kinds().contains(MessageKind.PING));

        window.click("picture-kill-host01");
        await(
                "a ring fills around S2, which waits for A",
                () -> actor("S2").timer().isPresent());
        await(
                "a replica is promoted",
                () -> Stream.of("A2", "A3").anyMatch(name -> actor(name).kind() == Actor.Kind.MASTER));
        awaitAgreement(2);
        await(
                "the picture tells which master each Sentinel names",
                () -> Stream.of("S2", "S3").map(this::actor).allMatch(this::agreesWithSentinel));
        window.picture("job-sentinels-promoted");

        window.click("story-replay");
        Set<MessageKind> seen = EnumSet.noneOf(MessageKind.class);
        await("the replay shows the election and the order", () -> {
            seen.addAll(kinds());
            return seen.containsAll(List.of(MessageKind.IS_DOWN, MessageKind.AUTH_ACK, MessageKind.PROMOTE));
        });
        window.onFx(window.window().moment()::goLive);
        window.click("picture-boot-host01");
        await(
                "A follows the new master",
                () -> actor("A").kind() == Actor.Kind.REPLICA && !actor("A").isDown());
        awaitAgreement(3);
    }

    private boolean agreesWithSentinel(Actor sentinel) {
        try (Jedis asked = connect(sentinel.address())) {
            String named = String.join(
                    ":",
                    asked.sentinelGetMasterAddrByName(
                            asked.sentinelMasters().getFirst().get("name")));
            return picture().scene().actors().stream()
                    .filter(server ->
                            server.address().hostAndPort().equals(named) && server.kind() == Actor.Kind.MASTER)
                    .anyMatch(master -> sentinel.note().text().equals("names " + master.name() + " as master"));
        }
    }

    private void start(NewLab wanted) {
        ProgramActions program =
                new ProgramActions(List.of(), () -> labs.start(wanted), CompletableFuture::new, () -> {});
        window.onFx(() -> window.window().program().set(Optional.of(program)));
        window.click("start-lab");
        window.node("picture-kill-host01");
    }

    private TopologyView picture() {
        return window.part(TopologyView.class);
    }

    private Actor actor(String name) {
        return picture().scene().actors().stream()
                .filter(actor -> actor.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private List<MessageKind> kinds() {
        return picture().motion().messages().keySet().stream()
                .map(Particle::kind)
                .toList();
    }

    private Point2D placeOf(String name) {
        return window.still(() -> picture().placeOf(actor(name).id()).orElseThrow());
    }

    private void apply() {
        window.click("operation-apply");
        Await.until(
                "the plan is done",
                TIMEOUT_SECONDS,
                () -> window.text("operation-phase").contains("DONE"),
                () -> window.text("running-operation"));
        window.click("operation-close");
    }

    /** Waits until so many servers are up in the picture, each with the role and the ribbons that it tells itself. */
    private void awaitAgreement(int servers) {
        Supplier<List<Actor>> up = () -> window.get(() -> picture().scene().actors().stream()
                .filter(actor -> actor.kind() != Actor.Kind.SENTINEL && !actor.isDown())
                .toList());
        Await.until(
                "the picture agrees with " + servers + " servers",
                TIMEOUT_SECONDS,
                () -> up.get().size() == servers
                        && up.get().stream().allMatch(actor -> drawn(actor).equals(told(actor.address()))),
                () -> up.get().stream()
                        .map(actor -> actor.name() + ": " + drawn(actor) + " / " + told(actor.address()))
                        .toList()
                        .toString());
    }

    private String drawn(Actor actor) {
        return actor.kind() + " "
                + window.get(() -> picture().scene().ribbons().stream()
                        .filter(ribbon -> ribbon.master().equals(actor.id()))
                        .map(Ribbons.Ribbon::range)
                        .max(Comparator.comparingInt(SlotRange::size)))
                + actor.slots();
    }

    private static String told(NodeAddress server) {
        try (Jedis asked = connect(server)) {
            boolean isMaster = asked.role().getFirst().equals("master");
            SlotSet slots = asked.info("cluster").contains("cluster_enabled:1")
                    ? ownSlots(asked.clusterNodes())
                    : SlotSet.EMPTY;
            return (isMaster ? "MASTER " : "REPLICA ")
                    + slots.ranges().stream().max(Comparator.comparingInt(SlotRange::size))
                    + slots;
        } catch (JedisException silent) {
            return silent.toString();
        }
    }

    private static SlotSet ownSlots(String clusterNodes) {
        return clusterNodes
                .lines()
                .filter(line -> line.contains("myself"))
                .flatMap(line -> Stream.of(line.split(" ")).skip(8))
                .filter(word -> !word.startsWith("["))
                .map(SlotSet::parse)
                .reduce(SlotSet.EMPTY, SlotSet::plus);
    }

    private static Jedis connect(NodeAddress server) {
        return new Jedis(
                server.host(),
                server.port(),
                DefaultJedisClientConfig.builder()
                        .timeoutMillis(TIMEOUT_SECONDS * 1_000)
                        .autoNegotiateProtocol(false)
                        .build());
    }

    private void await(String what, Supplier<Boolean> condition) {
        Await.until(what, TIMEOUT_SECONDS, () -> window.get(condition));
    }
}
