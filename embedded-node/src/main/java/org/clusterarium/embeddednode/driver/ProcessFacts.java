package org.clusterarium.embeddednode.driver;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.ScriptHost;
import org.jspecify.annotations.Nullable;

/** This process, for INFO and for scripts. */
final class ProcessFacts implements HostFacts {
    private final ScriptHost scripts;

    ProcessFacts(ScriptHost scripts) {
        this.scripts = scripts;
    }

    @Override
    public ScriptHost scripts() {
        return scripts;
    }

    @Override
    public long processId() {
        return ProcessHandle.current().pid();
    }

    @Override
    public String executable() {
        return ProcessHandle.current().info().command().orElse("");
    }

    @Override
    public String operatingSystem() {
        return System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + System.getProperty("os.arch");
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long committedMemoryBytes() {
        return Runtime.getRuntime().totalMemory();
    }

    @Override
    public @Nullable String addressOf(String hostName) {
        try {
            return InetAddress.getByName(hostName).getHostAddress();
        } catch (UnknownHostException e) {
            return null;
        }
    }

    @Override
    public boolean isExecutable(String path) {
        return Files.isExecutable(Path.of(path));
    }

    @Override
    public long cpuMicros() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(duration -> duration.toNanos() / 1000)
                .orElse(0L);
    }
}
