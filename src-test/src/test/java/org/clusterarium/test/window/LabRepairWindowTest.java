package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.Button;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a failover, a repair and a fail back bring a lab back to where it began. */
@Tag("slow")
class LabRepairWindowTest {
    private static final int TIMEOUT_SECONDS = 180;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"CLUSTER, false", "SENTINELS, true"})
    void onlyFailBackMakesTheFirstMasterAMasterAgain(NewLab.Kind kind, boolean isSimulated) {
        boolean isCluster = kind == NewLab.Kind.CLUSTER;
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(kind, isSimulated, 3, isCluster ? 3 : 1, 1, isCluster ? 0 : 3, 5_000, 42));
            awaitMaster(window, "A");
            Deployment lab =
                    window.get(() -> window.window().moment().deployment().get().orElseThrow());
            lab.lab().orElseThrow().inject(new Fault.KillHost("host01"));
            awaitMaster(window, "A2");

            window.press("healAll");
            NodeId first = named(window, "A");
            NodeId successor = named(window, "A2");
            Await.until(
                    "the old master is a replica",
                    TIMEOUT_SECONDS,
                    () -> ExperimentDriver.latest(lab).answers(first)
                            && ExperimentDriver.latest(lab).topology().follows(first, successor));
            Await.until(
                    "no fault is left",
                    TIMEOUT_SECONDS,
                    () -> !window.node("fail-back").isDisabled());
            assertThat(lab.operations().orElseThrow().current()).isEmpty();
            window.picture("lab-healed-" + kind);

            window.click("fail-back");

            Await.until(
                    "the failover is done", TIMEOUT_SECONDS, () -> window.isShown("operation-close"), window::evidence);
            assertThat(window.text("operation-phase")).contains("DONE");
            awaitMaster(window, "A");
            window.picture("lab-repaired-" + kind);
        }
    }

    @Test
    void failBackBringsBackAFirstMasterThatFollowsAnotherShard() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 1, 0, 2_000, 42));
            awaitMaster(window, "A");
            MomentViewModel moment = window.window().moment();
            Deployment lab = window.get(() -> moment.deployment().get().orElseThrow());
            lab.lab().orElseThrow().inject(new Fault.KillHost("host01"));
            awaitMaster(window, "A2");
            lab.lab().orElseThrow().inject(new Fault.BootHost("host01"));
            window.awaitText("health-reason", "2 of 3 masters are on host0");
            NodeId first = named(window, "A");
            NodeId other = named(window, "B");
            Operations operations = lab.operations().orElseThrow();
            follow(window, operations, first, other);

            NodeId swapped = named(window, "B2");
            NodeId successor = named(window, "A2");
            Await.until(
                    "the plan is done",
                    TIMEOUT_SECONDS,
                    () -> !operations.current().orElseThrow().state().isUnderWay());
            follow(window, operations, swapped, successor);

            window.press("failBack");

            awaitMaster(window, "A");
            assertThat(window.get(() -> moment.snapshot().get().topology().follows(swapped, other)))
                    .isTrue();
            assertThat(window.get(() ->
                            moment.snapshot().get().topology().slotsOf(first).contains(0)))
                    .isTrue();
        }
    }

    /** Lets a replica follow a master, unless it has migrated there by itself. */
    private static void follow(ConnectedWindow window, Operations operations, NodeId replica, NodeId master) {
        operations
                .inspection()
                .survey(Set.of())
                .thenCompose(seen -> operations.start(
                        ReplicatePlanner.plan(seen.picture(), replica, Optional.of(master)), OperationPace.FULL));
        Await.until(
                "the replica follows",
                TIMEOUT_SECONDS,
                () -> window.get(() ->
                        window.window().moment().snapshot().get().topology().follows(replica, master)));
    }

    private static NodeId named(ConnectedWindow window, String name) {
        DeploymentSnapshot now =
                window.get(() -> window.window().moment().snapshot().get());
        return now.topology().nodes().stream()
                .map(ClusterNode::id)
                .filter(node -> NodeNames.of(now).of(node).equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theFindingAboutThePlacementOpensTheWizardThatRepairsIt() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 1, 0, 2_000, 42));
            awaitMaster(window, "A");
            Lab lab = window.get(() -> window.window()
                    .moment()
                    .deployment()
                    .get()
                    .flatMap(Deployment::lab)
                    .orElseThrow());
            lab.inject(new Fault.KillHost("host01"));
            awaitMaster(window, "A2");
            lab.inject(new Fault.BootHost("host01"));
            window.awaitText("health-reason", "2 of 3 masters are on host0");
            window.press("show.state");
            window.awaitText("doctor", "Spread masters and replicas");
            Await.until(
                    "one finding is left",
                    TIMEOUT_SECONDS,
                    () -> window.get(() -> window.find(".doctor-card").size() == 1));
            window.picture("lab-finding-button");

            window.onFx(() -> ((Button) window.find(".doctor-action").getFirst()).fire());

            window.awaitText("wizard-title", "Spread masters and replicas");
        }
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER", "SENTINELS"})
    void theFindingAboutAKilledHostBootsIt(NewLab.Kind kind) {
        boolean isCluster = kind == NewLab.Kind.CLUSTER;
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(kind, true, 3, isCluster ? 3 : 1, 1, isCluster ? 0 : 3, 2_000, 42));
            awaitMaster(window, "A");
            MomentViewModel moment = window.window().moment();
            window.get(() -> moment.deployment().get().flatMap(Deployment::lab).orElseThrow())
                    .inject(new Fault.KillHost("host01"));
            awaitMaster(window, "A2");
            window.press("show.state");
            window.awaitText("doctor", "Boot host01");

            window.onFx(() -> window.find(".doctor-action").stream()
                    .map(Button.class::cast)
                    .filter(button -> button.getText().equals("Boot host01"))
                    .findFirst()
                    .orElseThrow()
                    .fire());

            Await.until(
                    "all hosts run",
                    TIMEOUT_SECONDS,
                    () -> window.get(() -> moment.snapshot().get().hosts().stream()
                            .allMatch(host -> host.state() == ProcessState.RUNNING)));
        }
    }

    private static void awaitMaster(ConnectedWindow window, String name) {
        Await.until(
                name + " is a master",
                TIMEOUT_SECONDS,
                () -> window.get(() -> {
                    DeploymentSnapshot now = window.window().moment().snapshot().get();
                    return now.topology().masters().stream()
                            .anyMatch(
                                    master -> NodeNames.of(now).of(master.id()).equals(name));
                }));
    }
}
