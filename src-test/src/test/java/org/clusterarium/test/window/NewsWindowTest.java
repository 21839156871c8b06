package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.MenuButton;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.topology.TopologyView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A teacher follows news in the ring, opens a message, and shows the two worlds of a partition. */
@Tag("slow")
class NewsWindowTest {
    @TempDir
    private Path folder;

    @Test
    void twoClicksShowTheTwoWorldsAndAClickOpensAnArrow() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 1, 0, 2_000, 42));
            window.click("picture-gossip");
            window.click("picture-cut-host01");
            await(window, "News: A2 is the new master 4 of 6 know it");
            window.picture("news-ring");

            click(window, "1");
            await(window, "Message 1: PONG from A2");

            window.onFx(() -> ((MenuButton) window.find("#picture-seen-by").getFirst()).show());
            window.onFx(() -> {
                MenuButton menu = (MenuButton) window.find("#picture-seen-by").getFirst();
                menu.getItems().stream()
                        .filter(item -> item.getText().equals("A"))
                        .findFirst()
                        .orElseThrow()
                        .fire();
                menu.hide();
            });
            await(window, "Seen by A");
            assertThat(words(window)).contains("suspected").doesNotContain("marked FAIL");
            window.picture("news-seen-by-minority");

            click(window, "C");
            await(window, "Seen by C");
            assertThat(words(window)).contains("marked FAIL");
        }
    }

    private static void await(ConnectedWindow window, String text) {
        Await.until("the picture says " + text, 30, () -> words(window).contains(text), () -> words(window));
    }

    private static String words(ConnectedWindow window) {
        return window.get(() -> texts(window).map(Figure.Text::text).collect(Collectors.joining(" ")));
    }

    private static Stream<Figure.Text> texts(ConnectedWindow window) {
        LiveScene scene = window.part(TopologyView.class).scene();
        return Stream.concat(scene.figures().stream(), scene.labels().stream())
                .flatMap(figure -> figure instanceof Figure.Text text ? Stream.of(text) : Stream.empty());
    }

    private static void click(ConnectedWindow window, String text) {
        window.robot()
                .clickOn(window.still(() -> window.part(TopologyView.class)
                        .placeOf(texts(window)
                                .filter(one -> one.text().equals(text))
                                .findFirst()
                                .orElseThrow()
                                .box())));
    }
}
