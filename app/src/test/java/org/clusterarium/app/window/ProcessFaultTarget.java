package org.clusterarium.app.window;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.fault.FaultTarget;
import org.clusterarium.testservers.RedisProcess;
import org.jspecify.annotations.Nullable;

/** Makes a server or Sentinel of a {@link RealServerLab} the target of faults. Faults are signals. */
final class ProcessFaultTarget implements FaultTarget<IOException> {
    private final Host host;
    private final RedisProcess process;
    private volatile boolean isPaused;
    private volatile @Nullable NodeId id;

    ProcessFaultTarget(Host host, RedisProcess process) {
        this.host = host;
        this.process = process;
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
        return process.address();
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
        process.killWithoutWaiting();
    }

    @Override
    public void kill() {
        process.kill();
        isPaused = false;
    }

    @Override
    public void start() {
        process.launchAgain();
    }

    @Override
    public void empty() throws IOException {
        Path data = process.folder();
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
        if (process.isAlive()) {
            process.pause();
        }
        isPaused = true;
    }

    @Override
    public void resume() {
        if (process.isAlive()) {
            process.resume();
        }
        isPaused = false;
    }
}
