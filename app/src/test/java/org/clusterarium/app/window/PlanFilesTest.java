package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.views.operation.StagingProblem;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanFilesTest {
    private static final NodeAddress ADDRESS = new NodeAddress("127.0.0.1", 7000, 17000);
    private static final Plan PLAN = planFor(List.of());

    private static Plan planFor(List<NodeId> nodes) {
        return new Plan(
                PlanKind.BACKUP,
                new DeploymentIdentity(nodes, 0, 0),
                nodes.stream().map(id -> new PlannedNode(id, ADDRESS, "")).toList(),
                List.of(new PlanStep.SaveTopology()));
    }

    @TempDir
    Path folder;

    /** The thread of the window is the one of the test, which takes its tasks one by one. */
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    private final List<Path> others = new ArrayList<>();
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, tasks::add);
    private final List<String> suggestions = new ArrayList<>();
    private PlanFiles files;

    @BeforeEach
    void install() {
        window.droppedFiles().set(Optional.of(others::addAll));
        files = new PlanFiles(window, new FileDialogs() {
            @Override
            public Optional<Path> toSave(FileKind kind, String suggestion) {
                suggestions.add(suggestion);
                // cancels the second dialog
                return Optional.of(folder.resolve("monday")).filter(any -> suggestions.size() == 1);
            }

            @Override
            public Optional<Path> toOpen(FileKind kind) {
                return Optional.of(folder.resolve("monday.clusterarium-plan"));
            }
        });
        files.install();
    }

    private void runNextTask() throws InterruptedException {
        Runnable task = tasks.poll(10, TimeUnit.SECONDS);
        assertThat(task).as("a task for the window within ten seconds").isNotNull();
        task.run();
    }

    @Test
    void aSavedPlanIsTheFileOfTheCommandLineAndComesBackToTheStage() throws Exception {
        window.savePlan().get().orElseThrow().accept(PLAN);
        runNextTask();
        assertThat(suggestions).containsExactly("backup.clusterarium-plan");
        Path saved = folder.resolve("monday.clusterarium-plan");
        assertThat(window.notice().get().orElseThrow().text()).contains(saved.toString());
        assertThat(Plan.file().read(new StringReader(Files.readString(saved)))).isEqualTo(PLAN);

        window.files(FileAction.OPEN_PLAN).get().orElseThrow().run();
        runNextTask();
        assertThat(window.staged().problem().get().orElseThrow().kind())
                .as("the stage was asked; there is no deployment to look at")
                .isEqualTo(StagingProblem.Kind.NO_OPERATIONS);
    }

    @Test
    void aNameWithoutItsSuffixReplacesNoFileUnasked() throws Exception {
        Path other = Files.writeString(folder.resolve("monday.clusterarium-plan"), "my notes");

        window.savePlan().get().orElseThrow().accept(PLAN);

        assertThat(suggestions).containsExactly("backup.clusterarium-plan", "monday.clusterarium-plan");
        assertThat(other).hasContent("my notes");
    }

    @Test
    void aDroppedFileThatIsCutOffIsRefusedByNameAndOtherFilesGoOn() throws Exception {
        Path broken = Files.writeString(folder.resolve("cut.clusterarium-plan"), "clusterarium-plan 1\n");
        Path recording = folder.resolve("other");

        window.droppedFiles().get().orElseThrow().accept(List.of(broken, recording));
        runNextTask();

        assertThat(window.notice().get().orElseThrow().text()).contains("cut.clusterarium-plan", "cut off");
        assertThat(others).containsExactly(recording);
    }

    @Test
    void aPlanOpenedFromOutsideWaitsForTheClusterItWasMadeFor() throws Exception {
        NodeId node = new NodeId("a".repeat(40));
        Path file = folder.resolve("tuesday.clusterarium-plan");
        StringBuilder text = new StringBuilder();
        Plan.file().write(planFor(List.of(node)), text);
        Files.writeString(file, text);

        files.openWhenShown(file);
        runNextTask();
        assertThat(window.notice().get().orElseThrow().text()).contains("tuesday.clusterarium-plan");
        assertThat(window.staged().problem().get()).as("not staged yet").isEmpty();

        window.watch(recordingOf(node));
        runNextTask();
        assertThat(window.staged().problem().get().orElseThrow().kind())
                .as("the stage was asked; a recording cannot be worked on")
                .isEqualTo(StagingProblem.Kind.NO_OPERATIONS);
    }

    private static RecordedDeployment recordingOf(NodeId id) {
        ClusterNode node = new ClusterNode(
                id, ADDRESS, "", Set.of(NodeFlag.MASTER), Optional.empty(), 0, 0, 1, true, SlotSet.EMPTY, List.of());
        DeploymentSnapshot snapshot = new DeploymentSnapshot(
                1,
                new ClusterTopology(Shape.CLUSTER, List.of(node)),
                List.of(),
                Map.of(),
                ClusterHealth.UNKNOWN,
                ProbeReport.NONE);
        return new RecordedDeployment(new Recording("one", 1, 2, List.of(snapshot), List.of(), List.of()));
    }
}
