package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.test.server.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A student without any other software adds a node to a lab, and removes it again. */
@Tag("slow")
class LabNodesWindowTest {
    private static final int PATIENCE_SECONDS = 180;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"CLUSTER, false, 0", "CLUSTER, true, 4096", "SENTINELS, false, 0"})
    void theWizardStartsANodeAndTheOtherOneStopsIt(NewLab.Kind kind, boolean isSimulated, int slots) {
        boolean isCluster = kind == NewLab.Kind.CLUSTER;
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(kind, isSimulated, 3, isCluster ? 3 : 1, 1, isCluster ? 0 : 3, 15_000, 42));
            int before = isCluster ? 6 : 2;
            await(
                    window,
                    "the lab is shown",
                    () -> window.window().moment().snapshot().get().topology().memberCount() == before);
            Deployment lab =
                    window.get(() -> window.window().moment().deployment().get().orElseThrow());

            window.press("wizard.add-node");
            window.awaitText("add-node-source", "Start a new Java node");
            window.picture("lab-add-node-" + kind + "-" + isSimulated);
            window.click("wizard-next");
            window.click(slots > 0 ? "add-node-role-master" : "add-node-role-replica-of-poorest");
            apply(window);
            LabNode added = lab.lab().orElseThrow().nodes().getLast();
            await(
                    window,
                    "it is a member",
                    () -> shown(window, added)
                            .filter(node -> node.slots().size() == slots && node.isMaster() == slots > 0)
                            .isPresent());
            assertThat(lab.lab().orElseThrow().nodes()).hasSize(before + 1);
            window.picture("lab-node-added-" + kind + "-" + isSimulated);
            if (!isCluster) {
                // the program refuses to remove a replica, because its Sentinels would bring it back
                return;
            }

            window.onFx(() -> window.window().selection().node().set(Optional.of(added.id())));
            window.press("wizard.remove-node");
            apply(window);
            await(window, "it has left", () -> shown(window, added).isEmpty());
            await(
                    window,
                    "its process has ended",
                    () -> lab.lab().orElseThrow().nodes().getLast().state() == ProcessState.KILLED);
            window.awaitText("health-state", "Healthy");
            window.picture("lab-node-removed-" + isSimulated);
        }
    }

    private static Optional<ClusterNode> shown(ConnectedWindow window, LabNode node) {
        return window.window().moment().snapshot().get().topology().node(node.id());
    }

    private static void await(ConnectedWindow window, String what, Supplier<Boolean> condition) {
        Await.until(what, PATIENCE_SECONDS, () -> window.get(condition));
    }

    private static void apply(ConnectedWindow window) {
        window.click("wizard-next");
        window.click("operation-apply");
        Await.until(
                "the plan is done",
                PATIENCE_SECONDS,
                () -> window.text("operation-phase").contains("DONE"));
        window.click("operation-close");
    }
}
