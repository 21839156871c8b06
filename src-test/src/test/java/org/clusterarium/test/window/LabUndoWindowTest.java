package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A student adds a node to a lab, and takes that back. */
@Tag("slow")
class LabUndoWindowTest {
    private static final int TIMEOUT_SECONDS = 70;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"SENTINELS, 3", "REPLICATION, 0"})
    void anUndoneSentinelIsForgottenAndStopped(NewLab.Kind kind, int sentinels) {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(kind, false, 3, 1, 2, sentinels, 5_000, 42));
            await(window, "the lab is shown", now -> now.nodes().size() == 3 && allCount(now, sentinels));
            openWizard(window);
            window.click("add-node-kind-sentinel");
            window.click("wizard-next");
            Await.until("the second page is shown", TIMEOUT_SECONDS, () -> !window.isShown("add-node-host"));
            window.click("wizard-next");
            window.click("operation-apply");
            await(window, "it has joined", now -> allCount(now, sentinels + 1));

            window.click("operation-undo");
            window.click("operation-apply");

            await(
                    window,
                    "it is gone",
                    now -> allCount(now, sentinels) && now.hosts().size() == 3);
        }
    }

    @Test
    void anUndoneReplicaIsStoppedAndTheSentinelsForgetIt() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.SENTINELS, false, 3, 1, 2, 3, 5_000, 42));
            await(window, "the lab is shown", now -> now.nodes().size() == 3 && allCount(now, 3));
            openWizard(window);
            window.click("wizard-next");
            Await.until("the second page is shown", TIMEOUT_SECONDS, () -> !window.isShown("add-node-host"));
            window.click("wizard-next");
            window.click("operation-apply");
            await(
                    window,
                    "the Sentinels know it",
                    now -> now.sentinels().servers().size() == 4);

            window.click("operation-undo");
            window.click("operation-apply");

            await(
                    window,
                    "it is gone",
                    now -> now.nodes().size() == 3 && now.sentinels().servers().size() == 3);
        }
    }

    @Test
    void aMasterThatHasAttractedAReplicaIsRolledBack() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 670);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.CLUSTER, false, 3, 3, 2, 0, 15_000, 42));
            window.awaitText("health-state", "Healthy");
            Lab lab = window.get(() -> window.window()
                    .moment()
                    .deployment()
                    .get()
                    .flatMap(Deployment::lab)
                    .orElseThrow());
            openWizard(window);
            window.click("wizard-next");
            window.click("add-node-role-master");
            window.click("wizard-next");
            window.click("operation-apply");
            NodeId added = lab.nodes().getLast().id();
            await(
                    window,
                    "a replica has migrated",
                    now -> !now.topology().replicasOf(added).isEmpty());
            List<NodeId> shard = List.of(
                    window.get(() -> window.window()
                            .moment()
                            .snapshot()
                            .get()
                            .topology()
                            .replicasOf(added)
                            .getFirst()
                            .id()),
                    added);
            shard.forEach(node -> lab.inject(new Fault.KillNode(node)));
            window.awaitText("operation-phase", "FAILED");
            shard.forEach(node -> lab.inject(new Fault.BootNode(node)));
            await(
                    window,
                    "both are back",
                    now -> shard.stream().allMatch(now::answers)
                            && now.health().ok()
                            && now.topology().nodes().stream().allMatch(ClusterNode::isUsable));
            window.press("show.state");
            window.awaitText("health-state", "At risk");
            window.picture("lab-findings-beside-failed-plan");
            assertThat(window.get(() -> window.find("#side-column .sections .scroll-pane")
                            .getFirst()
                            .getLayoutBounds()
                            .getHeight()))
                    .as("room for a title of four lines and its button")
                    .isGreaterThan(160);

            window.click("operation-back");
            window.click("operation-apply");

            await(
                    window,
                    "it is forgotten and stopped",
                    now -> now.topology().node(added).isEmpty() && lab.nodes().size() == 9);
            window.awaitText("health-state", "Healthy");
        }
    }

    private static void openWizard(ConnectedWindow window) {
        window.press("wizard.add-node");
        window.awaitText("add-node-source", "Start a new Java node");
    }

    private static boolean allCount(DeploymentSnapshot now, int sentinels) {
        return now.sentinels().all().size() == sentinels
                && now.sentinels().opinions("mymaster").stream()
                                .filter(one -> one.master().voters() == sentinels)
                                .count()
                        == sentinels;
    }

    private static void await(ConnectedWindow window, String what, Predicate<DeploymentSnapshot> condition) {
        Await.until(
                what,
                TIMEOUT_SECONDS,
                () -> window.get(
                        () -> condition.test(window.window().moment().snapshot().get())));
    }
}
