package org.clusterarium.test.window;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.testservers.Await;

/** An X server without a screen, and the programs that were started on it. */
public final class VirtualDisplay implements AutoCloseable {
    private final Path home;
    private final List<Process> started = new ArrayList<>();
    private final String name;

    /** @param home of the programs: they find no settings there, and leave a {@code log} */
    public VirtualDisplay(Path home) throws IOException {
        this.home = home;
        Process server = new ProcessBuilder(
                        "Xvfb", "-displayfd", "1", "-screen", "0", "1600x1000x24", "-nolisten", "tcp")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        started.add(server);
        // it takes a number that is free, and says which
        name = ":" + server.inputReader().readLine().strip();
    }

    /** As {@code DISPLAY} names it. */
    public String name() {
        return name;
    }

    /** Starts a program with a window. If it is ours, it shows a lab at once, as for a user who had one open last. */
    public Process start(List<String> command) throws IOException {
        Path settings = Files.createDirectories(home.resolve(".config/clusterarium"));
        Files.writeString(settings.resolve("settings.json"), "{\"lastDeployment\": \"three hosts\"}");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "DISPLAY", name, "HOME", home.toString(), "CLUSTERARIUM_CONFIG_DIR", settings.toString()));
        builder.environment().remove("CLUSTERARIUM_HEADLESS");
        Process process = builder.start();
        started.add(process);
        return process;
    }

    /** Tells the process alone to end: whatever it started must go with it. */
    public static void end(Process process) {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        process.destroy();
        Await.until("the program has ended", 30, () -> all.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Override
    public void close() {
        for (Process process : started.reversed()) {
            end(process);
        }
    }
}
