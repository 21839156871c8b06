package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.control.ComboBox;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The address of one Sentinel is typed; the sentence is read; the master fails over by plan, and then by dying. */
@Tag("slow")
class SentinelWindowTest {
    private static final String VERDICT = "Would fail over: yes";

    @TempDir
    private Path folder;

    @Test
    void aPersonReadsTheSentenceAndFailsOver() throws LabStartException {
        LabOptions options = new LabOptions(3, 1, 2, 0, 2_000, "redis-7.0", 3);
        try (EmbeddedLab lab = EmbeddedLab.start(options);
                ConnectedWindow window = new ConnectedWindow(folder)) {
            window.operate(lab.sentinels().get(0).address().hostAndPort(), 3);
            window.press("show.sentinels");
            window.awaitText("sentinels", VERDICT);
            window.picture("sentinels-healthy");
            String first = master(window).orElseThrow();

            window.click("sentinel-failOver");
            window.awaitText("staged-plan", "The Sentinels of");
            window.click("operation-apply");
            window.awaitText("operation-phase", "DONE");
            window.click("operation-close");
            Await.until("another is the master", 30, () -> !master(window).equals(Optional.of(first)));
            // findings from the middle of the failover go away by themselves
            Await.until(
                    "the Sentinels are no longer said to disagree",
                    30,
                    () -> window.get(() -> window.find(".doctor-card").stream()
                            .noneMatch(card -> card.getAccessibleText().contains("different masters"))));
            window.awaitText("health-state", "Healthy");
            String second = master(window).orElseThrow();

            String host = lab.nodes().stream()
                    .filter(node -> node.address().hostAndPort().equals(second))
                    .map(node -> node.host().name())
                    .findFirst()
                    .orElseThrow();
            String name = window.get(() ->
                    NodeNames.of(window.window().moment().snapshot().get()).ofHostAndPort(second));
            lab.inject(new Fault.KillHost(host)).toCompletableFuture().join();
            window.press("show.chaos");
            window.awaitText("story", "agreed that master " + name + " is down");
            window.picture("sentinels-story");
            Await.until(
                    "a third is the master",
                    30,
                    () -> master(window).filter(now -> !now.equals(second)).isPresent());
            window.awaitText("sentinels", VERDICT);
            window.picture("sentinels-failed-over");
            assertThat(lab.hostStatuses()).anyMatch(status -> status.state() == ProcessState.KILLED);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPersonStartsALabAndEndsIt(boolean isSimulated) {
        try (ConnectedWindow window = new ConnectedWindow(folder);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.get(() -> {
                labs.install();
                return true;
            });
            window.press("newLab");
            ComboBox<?> kind = (ComboBox<?>) window.node("new-lab-kind");
            window.get(() -> {
                kind.getSelectionModel().select(1);
                return true;
            });
            if (isSimulated) {
                window.click("new-lab-simulated");
            }
            window.click("new-lab-start");
            window.click("turn-tables");
            window.click("section-sentinels");
            window.awaitText("sentinels", VERDICT);
            Deployment lab =
                    window.get(() -> window.window().moment().deployment().get().orElseThrow());
            assertThat(lab.kind()).isEqualTo(isSimulated ? DeploymentKind.SIMULATED_LAB : DeploymentKind.EMBEDDED_LAB);

            window.press("endLab");
            Await.until(
                    "it is gone",
                    60,
                    () -> !window.get(
                                    () -> window.window().moment().deployment().get())
                            .equals(Optional.of(lab)));
            assertThat(labs.canEnd(lab)).isFalse();
        }
    }

    /** The one that answers. */
    private static Optional<String> master(ConnectedWindow window) {
        return window.get(() -> {
            var now = window.window().moment().snapshot().get();
            return now.topology().masters().stream()
                    .filter(node -> now.nodes().get(node.id()).reachable())
                    .map((ClusterNode node) -> node.address().hostAndPort())
                    .findFirst();
        });
    }
}
