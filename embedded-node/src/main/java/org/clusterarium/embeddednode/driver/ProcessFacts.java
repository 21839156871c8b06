package org.clusterarium.embeddednode.driver;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.ScriptHost;
import org.jspecify.annotations.Nullable;

/** The {@link HostFacts} of the real process and machine, for INFO and for scripts. */
final class ProcessFacts implements HostFacts {
    private static final Pattern TOTAL_MEMORY = Pattern.compile("MemTotal: *(\\d+) kB");
    private static final long MICROS_PER_TICK = 10_000;

    private final ScriptHost scripts;
    private final @Nullable Path configFile;

    ProcessFacts(ScriptHost scripts, @Nullable Path configFile) {
        this.configFile = configFile;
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
    public String configFile() {
        return configFile == null ? "" : configFile.toAbsolutePath().toString();
    }

    /** The machine's total memory; 0 on systems other than Linux. */
    @Override
    public long systemMemoryBytes() {
        Matcher total = TOTAL_MEMORY.matcher(readProcFile("meminfo"));
        return total.find() ? Long.parseLong(total.group(1)) * 1024 : 0;
    }

    /** CPU times by INFO field. Systems other than Linux report only the total of the process. */
    @Override
    public Map<String, Long> cpuMicros() {
        Map<String, Long> micros = new LinkedHashMap<>();
        long[] process = cpuTimes("self");
        long[] thread = cpuTimes("thread-self");
        if (process.length == 0 || thread.length == 0) {
            Duration sum = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
            return Map.of("user", sum.toNanos() / 1000);
        }
        micros.put("sys", process[1]);
        micros.put("user", process[0]);
        micros.put("sys_children", process[3]);
        micros.put("user_children", process[2]);
        micros.put("sys_main_thread", thread[1]);
        micros.put("user_main_thread", thread[0]);
        return micros;
    }

    /** The fields utime, stime, cutime and cstime of proc(5) in microseconds, or none. */
    private static long[] cpuTimes(String task) {
        String stat = readProcFile(task + "/stat");
        // the name in brackets can contain spaces
        return Arrays.stream(stat.substring(stat.lastIndexOf(')') + 1).split(" "))
                .skip(12)
                .limit(4)
                .mapToLong(ticks -> Long.parseLong(ticks) * MICROS_PER_TICK)
                .toArray();
    }

    /** The content of a file in {@code /proc}; empty if it cannot be read, as on systems other than Linux. */
    private static String readProcFile(String file) {
        try {
            return Files.readString(Path.of("/proc", file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
