package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javafx.geometry.Point2D;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.test.server.ClusterClient;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.DelayProxy;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.topology.TopologyView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The window is 20 ms away from a real cluster. A drag moves a million keys, while a client counts in some of them. */
@Tag("nightly")
class FarWindowTest {
    /** The last slots of the first master, which a drag takes first. */
    private static final int FIRST_SLOT = 5_361;

    private static final int SLOTS = 100;
    private static final int KEYS_IN_EACH = 10_000;

    @TempDir
    private Path folder;

    @AutoClose
    private final TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-node-timeout", "15000");

    private final List<DelayProxy> proxies = cluster.addresses().stream()
            .map(server -> DelayProxy.to(server.port(), Duration.ofMillis(20)).sparingMigrate())
            .toList();

    private volatile boolean isWriting = true;

    @AfterEach
    void end() {
        isWriting = false;
        proxies.forEach(DelayProxy::close);
    }

    @Test
    void aDragMovesAMillionKeysWhileAClientWrites() {
        fillAndMoveAway();
        CompletableFuture<Integer> writes = CompletableFuture.supplyAsync(this::write, Thread::startVirtualThread);
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            window.operate(proxies.getFirst().address().hostAndPort(), 3);
            WindowRobot.drag(place(window, 0), place(window, 1));
            window.awaitText("staged-summary", "slots");
            Await.until(
                    "the keys are counted",
                    60,
                    () -> !window.get(
                            () -> window.window().staged().keyScan().running().get()));
            window.picture("far-staged");
            window.onFx(() -> window.window().operations().pace().set(new OperationPace(1_000)));
            window.click("operation-apply");
            Await.until("keys arrive", 60, () -> keysAt(1) > 100);
            window.click("operation-pause");
            window.awaitText("operation-phase", "PAUSED");
            window.awaitText("running-operation", "half moved");
            pictures(window);

            window.onFx(() -> window.window().operations().running().setPace(OperationPace.FULL));
            window.click("operation-resume");
            Await.until(
                    "the move is done",
                    300,
                    () -> window.text("operation-phase").contains("DONE"),
                    window::evidence);
            window.picture("far-done");
            assertThat(window.text("operation-phase")).isEqualTo("DONE");
        }
        isWriting = false;
        int acknowledged = writes.join();

        assertThat(keysAt(0)).isZero();
        assertThat(keysAt(1)).isEqualTo(SLOTS * KEYS_IN_EACH);
        assertThat(acknowledged).isGreaterThan(SLOTS);
        assertThat(IntStream.range(0, acknowledged)
                        .mapToObj(write -> cluster.send(1, "GET", key(write)).exact()))
                .containsOnly("1");
    }

    private void fillAndMoveAway() {
        for (int slot = FIRST_SLOT; slot < FIRST_SLOT + SLOTS; slot++) {
            cluster.send(
                    0,
                    "EVAL",
                    "for i = 0, ARGV[1] - 1 do redis.call('SET', KEYS[1] .. i, 0) end",
                    "1",
                    HashTags.of(slot),
                    "" + KEYS_IN_EACH);
        }
        for (int i = 0; i < proxies.size(); i++) {
            cluster.send(
                    i,
                    "CONFIG",
                    "SET",
                    "cluster-announce-port",
                    "" + proxies.get(i).address().port());
        }
        Await.until(
                "all nodes name the proxies",
                30,
                () -> IntStream.range(0, proxies.size())
                        .allMatch(i -> proxies.stream()
                                .allMatch(proxy -> cluster.send(i, "CLUSTER", "NODES")
                                        .exact()
                                        .contains(proxy.address().hostAndPort() + "@"))));
    }

    private static String key(int write) {
        return HashTags.of(FIRST_SLOT + write % SLOTS) + write / SLOTS;
    }

    private int write() {
        int writes = 0;
        try (ClusterClient client = new ClusterClient(
                cluster.addresses().stream().map(NodeAddress::port).toList(), "")) {
            for (; isWriting; writes++) {
                assertThat(client.call(key(writes), List.of("INCR", key(writes))))
                        .isEqualTo(1L);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return writes;
    }

    private static void pictures(ConnectedWindow window) {
        for (Locale language : List.of(Locale.SIMPLIFIED_CHINESE, Locale.ENGLISH)) {
            for (Theme theme : List.of(Theme.DARK, Theme.LIGHT)) {
                window.onFx(() -> {
                    window.window().appearance().language().set(language);
                    window.window().appearance().theme().set(theme);
                });
                window.settle();
                window.picture("far-paused-" + language.getLanguage() + "-"
                        + theme.name().toLowerCase(Locale.ROOT));
            }
        }
    }

    private Point2D place(ConnectedWindow window, int server) {
        NodeId node = new NodeId(cluster.send(server, "CLUSTER", "MYID").exact());
        return window.still(() -> window.part(TopologyView.class).placeOf(node).orElseThrow());
    }

    private long keysAt(int server) {
        return ((NodeReply.Int) cluster.send(server, "DBSIZE")).value();
    }
}
