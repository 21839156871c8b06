package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.scene.control.ButtonBase;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.app.launch.Console;
import org.clusterarium.app.support.TakenPorts;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WindowJobTest {
    /** The window runs in a process of its own, because JavaFX cannot start again in a process in which it has ended. */
    @Test
    void aWindowClosedInTheMiddleOfAFailoverLeavesNothingAndRemembersItself(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WindowJobTest.class.getName(),
                        folder.toString(),
                        Integer.toString(FreePorts.next(10)))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readString(folder.resolve("settings.json"))).contains("\"lastDeployment\"", "\"theme\"");
    }

    /** Takes the folder of the settings and the first port of the lab. The exit code is 0 if all assertions hold. */
    public static void main(String[] arguments) {
        try {
            closeDuringFailover(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
            System.exit(0);
        } catch (Exception | AssertionError failure) {
            // the thread of an open window would keep the process alive
            System.getLogger(WindowJobTest.class.getName()).log(System.Logger.Level.ERROR, "failed", failure);
            System.exit(1);
        }
    }

    private static void closeDuringFailover(Path folder, int port) throws Exception {
        Display.useHeadlessPlatform();
        Properties properties = new Properties();
        properties.setProperty("clusterarium.config.dir", folder.toString());
        StringWriter err = new StringWriter();
        Console console = new Console(new PrintWriter(err), new PrintWriter(err), false);
        CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(
                () -> new WindowJob(new Environment(properties, Map.of(), InputStream.nullInputStream()), console)
                        .run(new LabOptions(3, 3, 1, port, 5_000), settings -> new Opening.Lab()),
                task -> Thread.ofPlatform().daemon().start(task));

        Await.until(
                "the window is open",
                () -> onWindowThread(() -> !Window.getWindows().isEmpty()));
        WindowView view = onWindowThread(
                () -> (WindowView) Window.getWindows().getFirst().getScene().getRoot());
        Await.until(
                "the lab is watched",
                () -> onWindowThread(() ->
                        view.viewModel().moment().snapshot().get().health().ok()));
        assertThat(onWindowThread(() -> view.lookupAll(".button").stream().anyMatch(ButtonBase.class::isInstance)))
                .isTrue();
        // the first theme is that of the system
        Theme chosen = onWindowThread(() -> {
            view.viewModel().appearance().switchTheme();
            return view.viewModel().appearance().settings().theme();
        });
        Await.until(
                "the theme is remembered before the window closes",
                () -> Files.exists(folder.resolve("settings.json"))
                        && WindowSettingsJson.read(new SettingsFile(folder.resolve("settings.json"))
                                                .load()
                                                .settings()
                                                .window())
                                        .theme()
                                == chosen);
        onWindowThread(() -> view.viewModel().moment().deployment().get().orElseThrow())
                .lab()
                .orElseThrow()
                .inject(new Fault.KillHost("host02"))
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        onWindowThread(() -> {
            ((Stage) Window.getWindows().getFirst()).close();
            return true;
        });

        assertThat(exit.get(60, TimeUnit.SECONDS)).as(err.toString()).isZero();
        assertFree(TakenPorts.hostAddress(0), port);
        assertFree(TakenPorts.hostAddress(1), port + 10_000);
    }

    private static void assertFree(String host, int port) throws IOException {
        try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getByName(host))) {
            assertThat(free.isBound()).isTrue();
        }
    }

    private static <T> T onWindowThread(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                answer.complete(question.get());
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        };
        Await.until("the toolkit has started", () -> {
            try {
                Platform.runLater(task);
                return true;
            } catch (IllegalStateException notYet) {
                return false;
            }
        });
        return answer.orTimeout(60, TimeUnit.SECONDS).join();
    }
}
