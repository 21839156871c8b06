package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.app.page.WebPage;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.twin.Twin;
import org.clusterarium.testservers.Needed;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebPageFilesTest {
    private static final NodeId NODE = new NodeId("a".repeat(NodeId.LENGTH));

    @TempDir
    Path folder;

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, tasks::add);
    private final List<String> asked = new ArrayList<>();
    private final List<String> suggested = new ArrayList<>();
    private Optional<Boolean> answer = Optional.empty();

    @BeforeEach
    void showACopyOfAProductionCluster() {
        Twin twin = new Twin(
                List.of(new Host("billing-db", "10.3.4.5")),
                List.of(new Twin.Member(
                        NODE,
                        NODE,
                        "billing-db",
                        NodeAddress.of("10.3.4.5", 7000),
                        1,
                        false,
                        List.of(new SlotRange(0, 16_383)))),
                "redis-7.0",
                Map.of());
        String text = ScenarioText.line(Scenario.of(twin, 1));
        Simulations port = (Simulations) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Simulations.class},
                (proxy, method, arguments) ->
                        method.getName().equals("describe") ? CompletableFuture.completedFuture(text) : null);
        FileDialogs dialogs = new FileDialogs() {
            @Override
            public Optional<Path> toSave(FileKind kind, String suggestion) {
                suggested.add(suggestion);
                return Optional.of(folder.resolve("page"));
            }

            @Override
            public Optional<Path> toOpen(FileKind kind) {
                return Optional.empty();
            }
        };
        new WebPageFiles(window, dialogs, names -> {
                    asked.addAll(names);
                    return answer;
                })
                .install();
        window.simulations().set(Optional.of(port));
        window.watch(new RecordedDeployment(
                new Recording("billing", 1, 2, List.of(DeploymentSnapshot.EMPTY), List.of(), List.of())));
    }

    private void save() throws InterruptedException {
        window.files(FileAction.SAVE_PAGE).get().orElseThrow().run();
        runNextTask();
    }

    private void runNextTask() throws InterruptedException {
        Runnable task = tasks.poll(10, TimeUnit.SECONDS);
        assertThat(task).as("a task for the window within ten seconds").isNotNull();
        task.run();
    }

    @Test
    void nothingIsSavedBeforeTheUserHasDecidedAboutRealNames() throws Exception {
        save();

        assertThat(asked).containsExactly("billing-db", "10.3.4.5");
        assertThat(suggested).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void replacedNamesAreNowhereInTheFile() throws Exception {
        Needed.that(
                WebPage.class.getClassLoader().getResource("clusterarium-page/wasm.html") != null,
                "The page was left out of this build: build without -Dquick");
        answer = Optional.of(true);

        save();
        runNextTask();

        assertThat(suggested).containsExactly("cluster.html");
        assertThat(Files.readString(folder.resolve("page.html")))
                .contains("host01 198.18.0.1")
                .doesNotContain("billing", "10.3.4.5");
    }
}
