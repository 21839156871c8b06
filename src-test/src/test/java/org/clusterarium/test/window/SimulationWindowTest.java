package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Spinner;
import javafx.scene.control.ToggleButton;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is asked how long it would be without a host, copied, and given two futures that differ in the node timeout. */
@Tag("slow")
class SimulationWindowTest {
    @TempDir
    private Path folder;

    @Test
    void aPersonAsksWhatIfAndComparesTwoFutures() throws LabStartException {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 1, 0, 4_000));
                ConnectedWindow window = new ConnectedWindow(folder);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.get(() -> {
                labs.install();
                return true;
            });
            window.operate(lab.seeds().get(0).hostAndPort(), 6);

            window.press("show.whatif");
            lose(window, lab.hosts().get(1).address());
            press(window, "forecast-ask");
            window.awaitText("forecast-sentence", "Writes to some keys stop for");
            window.awaitText("forecast", "Assumption");
            Await.until("all runs are done", 30, () -> !window.isShown("forecast-cancel"));
            window.picture("simulation-forecast");

            window.press("copyIntoSimulation");
            Deployment copy = simulation(window, Optional.empty());
            assertThat(copy.name()).startsWith("Copy of");
            window.picture("simulation-copy");

            lose(window, lab.hosts().get(1).address());
            timeout(window, 2_000);
            press(window, "forecast-watch");
            Deployment quick = simulation(window, Optional.of(copy));
            assertThat(quick.origin().orElseThrow().from()).isEqualTo(copy);
            window.press("speed.explain");
            assertThat(window.get(window.window().moment()::explains)).isTrue();
            window.press("speed.fastest");
            assertThat(window.get(window.window().moment()::explains))
                    .as("another speed ends the pauses")
                    .isFalse();
            Await.until("a replica was promoted", 30, () -> isPromoted(quick));

            window.press("show.futures");
            window.awaitText("futures", "terminated");
            press(window, "futures-compare-0");
            window.node("other-future");
            window.picture("simulation-compared");
            window.press("show.whatif");
            Await.until(
                    "the node timeout of this future is known",
                    20,
                    () -> timeoutShown(window).equals("2000"),
                    () -> timeoutShown(window) + window.text("whatif"));
            window.press("pause");
            long before = quick.nowMicros();
            window.press("forward");
            Await.until("a message went on", 20, () -> quick.nowMicros() > before && !isRunning(quick));
        }
    }

    @Test
    void aPlanIsTriedOnACopyBeforeItIsApplied() throws LabStartException {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 1, 0, 4_000));
                ConnectedWindow window = new ConnectedWindow(folder);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.get(() -> {
                labs.install();
                return true;
            });
            window.operate(lab.seeds().get(0).hostAndPort(), 6);
            Deployment real = shown(window);
            ClusterNode target = real.timeline().snapshotAt(real.nowMicros()).topology().nodes().stream()
                    .filter(node -> node.slots().contains(HashSlot.COUNT - 1))
                    .findFirst()
                    .orElseThrow();

            window.onFx(() -> window.window().staged().stageSlots(SlotSet.of(new SlotRange(0, 99)), target.id()));
            press(window, "operation-rehearse");
            Deployment copy = simulation(window, Optional.empty());
            Await.until(
                    "the plan is staged on the copy",
                    30,
                    () -> window.get(
                            () -> window.window().staged().staged().get().isPresent()));
            window.click("operation-apply");
            window.awaitText("operation-phase", "DONE");

            assertThat(slotsOf(copy, target.id()).contains(0)).isTrue();
            assertThat(slotsOf(real, target.id()).contains(0))
                    .as("nothing was done to the cluster")
                    .isFalse();
        }
    }

    @Test
    void mastersWithSentinelsAreCopiedAndAskedToo() throws LabStartException {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 1, 2, 0, 2_000, "redis-7.0", 3));
                ConnectedWindow window = new ConnectedWindow(folder);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.get(() -> {
                labs.install();
                return true;
            });
            window.operate(lab.seeds().get(0).hostAndPort(), 3);
            window.press("show.whatif");
            lose(window, lab.hosts().get(0).address());
            window.awaitText("whatif-forecast", "Would fail over: yes");
            press(window, "forecast-ask");
            window.awaitText("forecast-sentence", "Writes to some keys stop for");
            Await.until("all runs are done", 60, () -> !window.isShown("forecast-cancel"));
            window.picture("simulation-sentinels-forecast");

            window.press("copyIntoSimulation");
            Deployment copy = simulation(window, Optional.empty());
            Await.until(
                    "the Sentinels of the copy answer",
                    30,
                    () -> copy.timeline()
                                    .snapshotAt(copy.nowMicros())
                                    .sentinels()
                                    .answering()
                                    .size()
                            == 3);
            window.picture("simulation-sentinels-copy");
        }
    }

    private static SlotSet slotsOf(Deployment deployment, NodeId node) {
        return deployment
                .timeline()
                .snapshotAt(deployment.nowMicros())
                .topology()
                .node(node)
                .orElseThrow()
                .slots();
    }

    private static Deployment shown(ConnectedWindow window) {
        return window.get(() -> window.window().moment().deployment().get().orElseThrow());
    }

    /** Hosts of others are called by their addresses, which are no names for a selector. */
    private static void lose(ConnectedWindow window, String host) {
        Await.until(
                "the host can be chosen",
                30,
                () -> window.get(() -> toggle(window, host).isPresent()));
        window.onFx(() -> toggle(window, host).orElseThrow().fire());
    }

    private static Optional<ToggleButton> toggle(ConnectedWindow window, String host) {
        return window.find(".whatif-host").stream()
                .map(ToggleButton.class::cast)
                .filter(button -> button.getText().equals(host))
                .findFirst();
    }

    /** Whoever has a small screen scrolls first. */
    private static void press(ConnectedWindow window, String id) {
        ButtonBase button = (ButtonBase) window.node(id);
        window.onFx(button::fire);
    }

    private static void timeout(ConnectedWindow window, int millis) {
        Spinner<?> spinner = (Spinner<?>) window.node("forecast-timeout");
        window.get(() -> {
            spinner.getEditor().setText(Integer.toString(millis));
            spinner.commitValue();
            return true;
        });
    }

    private static String timeoutShown(ConnectedWindow window) {
        Spinner<?> spinner = (Spinner<?>) window.node("forecast-timeout");
        return window.get(() -> spinner.getEditor().getText());
    }

    private static boolean isRunning(Deployment simulation) {
        return simulation.clock().orElseThrow().speed() > 0;
    }

    private static boolean isPromoted(Deployment simulation) {
        return simulation.timeline().events(simulation.origin().orElseThrow().atMicros(), Long.MAX_VALUE).stream()
                .anyMatch(org.clusterarium.model.trace.TraceEvent.Promoted.class::isInstance);
    }

    /** The simulation that the window shows, once it is another one. */
    private static Deployment simulation(ConnectedWindow window, Optional<Deployment> before) {
        Await.until("a simulation is shown", 30, () -> {
            Optional<Deployment> shown =
                    window.get(() -> window.window().moment().deployment().get());
            return shown.filter(one -> one.kind() == DeploymentKind.SIMULATED_LAB)
                            .isPresent()
                    && !shown.equals(before);
        });
        return shown(window);
    }
}
