package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javafx.geometry.Point2D;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.topology.TopologyView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rows on real servers. The pictures shards.png and groups.png of the guide are taken here. */
@Tag("nightly")
class RowsWindowTest {
    @TempDir
    private Path folder;

    @Test
    void theLargeAndTheBusyShardStandOutAndOneDragRelievesTheLargeOne() {
        try (TestDeployment cluster = TestDeployment.clusterOnHosts(15, 15);
                ScheduledExecutorService clients = Executors.newSingleThreadScheduledExecutor();
                ConnectedWindow window = new ConnectedWindow(folder)) {
            RedisProcess large = cluster.server(4);
            // it refuses the keys of other shards
            IntStream.range(0, 3_000).forEach(key -> large.send("SETRANGE", "key" + key, "200000", "x"));
            var _ = clients.scheduleAtFixedRate(
                    () -> cluster.send(9, "EVAL", "for i = 1, 1000 do redis.call('ping') end", "0"),
                    0,
                    100,
                    TimeUnit.MILLISECONDS);
            window.operate(large.address().hostAndPort(), 30);
            Await.until(
                    "two figures stand out",
                    30,
                    () -> standingOut(window).equals(List.of("redis-5", "redis-10")),
                    () -> standingOut(window).toString());
            long keys = keys(large);

            WindowRobot.drag(place(window, "redis-5"), place(window, "redis-13"));
            window.awaitText("staged-summary", "slots");
            pictures(window, "shards");
            window.click("operation-apply");

            window.awaitText("operation-phase", "DONE");
            assertThat(keys(cluster.server(12))).isPositive().isEqualTo(keys - keys(large));
        }
    }

    @Test
    void eachMasterOfTheSentinelsHasARowAndItsNameIsInTheWizard() {
        try (TestDeployment group = TestDeployment.withSeveralMasters("cache", "queue", "sessions");
                ConnectedWindow window = new ConnectedWindow(folder)) {
            window.operate(group.sentinels().getFirst().address().hostAndPort(), 9);
            Await.until(
                    "all are healthy",
                    20,
                    () -> Collections.frequency(texts(window), "Healthy") == 3
                            && scene(window).actors().size() == 12,
                    window::evidence);
            group.server(4).kill();
            Await.until(
                    "one is at risk",
                    30,
                    () -> texts(window).contains("At risk"),
                    () -> texts(window).toString());
            assertThat(texts(window))
                    .containsSubsequence("cache", "Healthy", "queue", "At risk", "sessions", "Healthy");
            pictures(window, "groups");

            window.robot()
                    .clickOn(window.still(() -> window.part(TopologyView.class)
                            .placeOf(window.part(TopologyView.class)
                                    .scene()
                                    .offers()
                                    .getLast()
                                    .box())));
            Await.until("one master is shown", 10, () -> scene(window).actors().size() == 6);
            window.picture("groups-alone");

            window.pressFor(AddressId.of(group.server(6).address()), "wizard.failover");
            window.awaitText("wizard", "sessions");
        }
    }

    private static long keys(RedisProcess server) {
        return ((NodeReply.Int) server.send("DBSIZE")).value();
    }

    private static void pictures(ConnectedWindow window, String name) {
        for (Theme theme : List.of(Theme.LIGHT, Theme.DARK)) {
            window.onFx(() -> theme.applyTo(window.part(TopologyView.class).getScene()));
            window.settle();
            window.picture(theme == Theme.DARK ? name : name + "-light");
        }
    }

    private static LiveScene scene(ConnectedWindow window) {
        window.settle();
        return window.get(() -> window.part(TopologyView.class).scene());
    }

    private static List<String> texts(ConnectedWindow window) {
        return scene(window).labels().stream().map(Figure.Text::text).toList();
    }

    /** The masters of the rows that have a coloured gauge. */
    private static List<String> standingOut(ConnectedWindow window) {
        LiveScene scene = scene(window);
        return scene.gauges().stream()
                .filter(gauge -> gauge.style().fill().token() == Token.WARN)
                .flatMap(gauge ->
                        scene.nodeAt(gauge.box().middleX(), gauge.box().middleY()).flatMap(scene::actor).stream())
                .map(Actor::name)
                .toList();
    }

    private static Point2D place(ConnectedWindow window, String name) {
        NodeId node = scene(window).actors().stream()
                .filter(actor -> actor.name().equals(name))
                .findFirst()
                .orElseThrow()
                .id();
        return window.still(() -> window.part(TopologyView.class).placeOf(node).orElseThrow());
    }
}
