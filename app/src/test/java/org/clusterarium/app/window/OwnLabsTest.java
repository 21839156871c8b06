package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class OwnLabsTest {
    /** What the window's thread has yet to do. */
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, tasks::add);

    private boolean isShown() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        return !window.deployments().isEmpty();
    }

    @Test
    void theNameOfALabFollowsTheLanguageOfTheWindow() {
        try (OwnLabs labs = new OwnLabs(window)) {
            labs.start(new NewLab(NewLab.Kind.SENTINELS, false, 1, 1, 1, 1, 5_000, 0));
            Await.until("the lab is shown", this::isShown);
            assertThat(window.deployments().getFirst().name()).isEqualTo("one master, one Sentinel");
            window.switchLanguage();
            assertThat(window.deployments().getFirst().name()).isEqualTo("1 个主节点，1 个哨兵");
        }
    }

    @Test
    void theCopyOfAPausedSimulationHasItsNodeTimeout() {
        try (OwnLabs labs = new OwnLabs(window)) {
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 0, 0, 2_000, 7));
            Await.until("the simulation is shown", this::isShown);
            Deployment original = window.deployments().getFirst();
            original.clock().orElseThrow().run(0);

            Deployment copy =
                    labs.simulations().copy(original).toCompletableFuture().join();

            assertThat(copy.lab().orElseThrow().timeoutMillis()).hasValue(2_000);
        }
    }

    @Test
    void theNamesOfSimulationsAndOfTheirCopiesFollowTheLanguageOfTheWindow() {
        try (OwnLabs labs = new OwnLabs(window)) {
            labs.start(new NewLab(NewLab.Kind.SENTINELS, true, 1, 1, 1, 1, 5_000, 7));
            Await.until("the simulation is shown", this::isShown);
            Deployment original = window.deployments().getFirst();
            Deployment copy =
                    labs.simulations().copy(original).toCompletableFuture().join();
            assertThat(copy.name()).isEqualTo("Copy of seed 7: one master, one Sentinel");
            window.switchLanguage();
            assertThat(original.name()).contains("1 个主节点，1 个哨兵");
            assertThat(copy.name()).contains(original.name()).doesNotContain("Copy of");
        }
    }

    @Test
    void emptyServersAreCalledAClusterOnceTheyHaveSlots() {
        try (OwnLabs labs = new OwnLabs(window)) {
            LabOptions empty = LabOptions.of(new NewLab(NewLab.Kind.SERVERS, true, 3, 3, 1, 0, 2_000, 7));
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 1, 0, 2_000, 7));
            Await.until("the simulation is shown", this::isShown);
            DeploymentSnapshot formed =
                    window.deployments().getFirst().timeline().snapshotAt(Long.MAX_VALUE);
            Messages texts = labs.running().texts();

            assertThat(OwnLabs.name(empty, DeploymentSnapshot.EMPTY, texts)).startsWith("6 empty servers");
            assertThat(OwnLabs.name(empty, formed, texts)).isEqualTo(texts.get("lab.cluster", 6, 3));
        }
    }

    @Test
    void twoLabsOfTheSameShapeHaveDifferentNames() {
        NewLab wanted = new NewLab(NewLab.Kind.SENTINELS, false, 1, 1, 1, 1, 5_000, 0);
        try (OwnLabs labs = new OwnLabs(window)) {
            labs.start(wanted);
            Await.until("the first lab is shown", this::isShown);
            labs.start(wanted);
            Await.until(
                    "both are shown", () -> isShown() && window.deployments().size() == 2);

            assertThat(window.deployments())
                    .extracting(Deployment::name)
                    .containsExactly("one master, one Sentinel", "one master, one Sentinel (2)");
        }
    }

    @Test
    void simulationsOfTheSameTitleAreNumberedAndKnownByTheirRequest() {
        NewLab wanted = new NewLab(NewLab.Kind.SENTINELS, true, 1, 1, 1, 1, 5_000, 7).withTitle("Who is right?");
        try (OwnLabs labs = new OwnLabs(window)) {
            labs.start(wanted);
            labs.start(wanted);
            Await.until(
                    "both are shown", () -> isShown() && window.deployments().size() == 2);

            assertThat(window.deployments())
                    .allMatch(lab -> labs.isStartedFor(lab, wanted))
                    .noneMatch(lab -> labs.isStartedFor(lab, wanted.withTitle("Who")))
                    .extracting(Deployment::name)
                    .containsExactlyInAnyOrder("Who is right?", "Who is right? (2)");
        }
    }

    @Test
    void aFaultOfAnUnknownHostIsNotRecorded() {
        try (OwnLabs labs = new OwnLabs(window)) {
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 0, 0, 2_000, 7));
            Await.until("the simulation is shown", this::isShown);
            Deployment lab = window.deployments().getFirst();

            assertThat(lab.lab().orElseThrow().inject(new Fault.Partition(List.of("host09"))))
                    .failsWithin(Duration.ofSeconds(30));

            assertThat(lab.timeline().events(0, Long.MAX_VALUE)).noneMatch(TraceEvent.FaultInjected.class::isInstance);
        }
    }
}
