package org.clusterarium.app.window;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.fault.FaultTarget;
import org.jspecify.annotations.Nullable;

/** A real server or Sentinel of a {@link RealLab}. Faults are signals. */
final class RealProcess implements FaultTarget<IOException> {
    private final Host host;
    private final NodeAddress address;
    private final List<String> command;
    private final Path data;
    private final Path log;
    private volatile Process process;
    private volatile boolean isPaused;
    private volatile @Nullable NodeId id;

    RealProcess(Host host, NodeAddress address, List<String> command, Path data, Path log) throws IOException {
        this.host = host;
        this.address = address;
        this.command = command;
        this.data = data;
        this.log = log;
        process = launch();
    }

    private Process launch() throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    void identified(NodeId known) {
        id = known;
    }

    @Override
    public Host host() {
        return host;
    }

    @Override
    public NodeAddress address() {
        return address;
    }

    @Override
    public @Nullable NodeId id() {
        return id;
    }

    @Override
    public ProcessState state() {
        if (!process.isAlive()) {
            return ProcessState.KILLED;
        }
        return isPaused ? ProcessState.PAUSED : ProcessState.RUNNING;
    }

    /** Sends SIGKILL, and does not wait. */
    void strike() {
        process.destroyForcibly();
    }

    @Override
    public void kill() {
        process.destroyForcibly().onExit().join();
        isPaused = false;
    }

    @Override
    public void start() throws IOException {
        process = launch();
    }

    @Override
    public void empty() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            files.filter(file -> !file.equals(data) && !file.endsWith("nodes.conf"))
                    .sorted(Comparator.reverseOrder())
                    .map(Path::toFile)
                    .forEach(File::delete);
        }
    }

    @Override
    public void moved() {
        throw new UnsupportedOperationException("No lesson moves a host");
    }

    @Override
    public void pause() {
        signal("STOP");
        isPaused = true;
    }

    @Override
    public void resume() {
        signal("CONT");
        isPaused = false;
    }

    private void signal(String name) {
        try {
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
