package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Sprite;
import org.clusterarium.views.topology.TopologyView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A teacher stops a simulation, goes on by one message, and reads it. */
class MessageWindowTest {
    @TempDir
    private Path folder;

    @Test
    void aStepShowsOneMessageAndAClickItsFields() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 1, 0, 5_000, 42));
            Await.until(
                    "it is shown",
                    60,
                    () -> window.get(() -> window.window().moment().clock().isPresent()));
            Deployment lab =
                    window.get(() -> window.window().moment().deployment().get().orElseThrow());
            SimulationClock clock = lab.clock().orElseThrow();
            window.key(KeyCode.F11);
            window.key(KeyCode.SPACE);
            Await.until("time stands", 20, () -> clock.speed() == 0);
            stepUntilWordsCoverANode(window, lab);
            window.picture("message-step");

            List<Sprite> written = window.get(() -> written(window));
            assertThat(written).hasSize(1);
            Point2D place = window.still(() -> window.part(TopologyView.class)
                    .placeOf(placeAboveANode(window).orElseThrow()));
            window.robot().clickOn(place);

            Await.until(
                    "the card is shown",
                    20,
                    () -> window.get(MessageWindowTest::card).isPresent());
            Tooltip card = window.get(MessageWindowTest::card).orElseThrow();
            Pictures.write(window.get(() -> card.getScene().snapshot(null)), "message-card");
            assertThat(card.getText())
                    .containsSubsequence("→", "5,46", "slots", "Current epoch 6", "Gossip about", "bytes");
            window.onFx(card::hide);
        }
    }

    /** The hardest place for a click: the node below the words must not take it. */
    private static void stepUntilWordsCoverANode(ConnectedWindow window, Deployment lab) {
        Await.until("the words of a message cover a node", 60, () -> {
            window.key(KeyCode.RIGHT);
            Await.until(
                    "the step is shown",
                    20,
                    () -> {
                        boolean stands = lab.clock().orElseThrow().speed() == 0;
                        window.settle();
                        return stands
                                && window.get(() -> window.window()
                                                .moment()
                                                .timeMicros()
                                                .get())
                                        == lab.nowMicros();
                    },
                    () -> "speed " + lab.clock().orElseThrow().speed() + " at " + lab.nowMicros() + ", shown "
                            + window.get(
                                    () -> window.window().moment().timeMicros().get() + ", live "
                                            + window.window().moment().live().get()));
            return window.get(() -> placeAboveANode(window).isPresent());
        });
    }

    /** Words keep clear of the names of nodes, so they can only cover the edge of a node. */
    private static Optional<Box> placeAboveANode(ConnectedWindow window) {
        return written(window).stream()
                .map(Sprite::box)
                .flatMap(box -> Stream.of(-0.4, -0.2, 0.0, 0.2, 0.4)
                        .flatMap(across -> Stream.of(-0.35, 0.0, 0.35)
                                .map(down -> Box.around(
                                        box.middleX() + across * box.width(),
                                        box.middleY() + down * box.height(),
                                        0,
                                        0))))
                .filter(point -> window.part(TopologyView.class)
                        .scene()
                        .layout()
                        .nodeAt(point.middleX(), point.middleY())
                        .isPresent())
                .findFirst();
    }

    private static List<Sprite> written(ConnectedWindow window) {
        return window.part(TopologyView.class).motion().sprites().stream()
                .filter(Sprite::hasText)
                .toList();
    }

    private static Optional<Tooltip> card() {
        return Window.getWindows().stream()
                .filter(popup -> popup instanceof Tooltip tip && "message-card".equals(tip.getId()))
                .map(Tooltip.class::cast)
                .findFirst();
    }
}
