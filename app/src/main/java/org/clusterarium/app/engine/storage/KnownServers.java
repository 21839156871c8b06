package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which servers outside clusters were last seen together. A master forgets a replica when its link closes, so a later survey would not notice the loss.
 * The file has one line per group, with {@code host:port} and the last-seen time of each server. It holds no secrets.
 */
public final class KnownServers {
    /** How long a server is remembered. One that was shut down on purpose is reported as missing for at most this long. */
    private static final Duration RETENTION = Duration.ofDays(1);

    /** How long an address is trusted after the server was last seen. Later, another server may have it. */
    private static final Duration TRUSTED_FOR = Duration.ofMinutes(10);

    private static final Pattern SERVER = Pattern.compile("(\\S+)@([0-9]{1,12})");

    private final Path file;
    private final InstantSource clock;

    /** @param file need not exist */
    public KnownServers(Path file, InstantSource clock) {
        this.file = file;
        this.clock = clock;
    }

    /** The servers that are noted in this folder of the program's state. */
    public static KnownServers in(Path stateFolder, Time time) {
        return new KnownServers(
                stateFolder.resolve("servers.txt"), () -> Instant.EPOCH.plus(time.nowMicros(), ChronoUnit.MICROS));
    }

    /** The other servers that were seen together with one of these within a day. */
    public List<String> companions(Collection<String> seen) {
        return read().stream()
                .filter(group -> group.keySet().stream().anyMatch(seen::contains))
                .flatMap(group -> group.keySet().stream())
                .filter(server -> !seen.contains(server))
                .distinct()
                .toList();
    }

    /** Whether the server was present at the last survey of its group, at most ten minutes ago. Only then is it likely to still have its address. */
    public boolean wasJustSeen(String server) {
        long oldest = clock.instant().minus(TRUSTED_FOR).getEpochSecond();
        return read().stream()
                .anyMatch(group -> group.getOrDefault(server, 0L) >= oldest
                        && Collections.max(group.values()).equals(group.get(server)));
    }

    /**
     * Forgets and returns the unreachable servers that were probably replaced: one for each server never seen before, preferring the same port.
     * Outside a cluster, nothing else shows that a replica has come back at another address.
     *
     * @param seen all servers found now
     * @param silent known servers that do not answer
     */
    public List<String> replaced(Collection<String> seen, Collection<String> silent) {
        List<String> newcomers = new ArrayList<>(seen);
        read().forEach(group -> newcomers.removeAll(group.keySet()));
        List<String> replaced = new ArrayList<>();
        silent.stream()
                .sorted(Comparator.comparing(server ->
                        newcomers.stream().noneMatch(other -> port(other).equals(port(server)))))
                .limit(newcomers.size())
                .forEach(replaced::add);
        replaced.forEach(this::forget);
        return replaced;
    }

    private static String port(String server) {
        return server.substring(server.lastIndexOf(':'));
    }

    /** Records these servers as one group, merged with every group that already has one of them. */
    public void note(Collection<String> seen) {
        long now = clock.instant().getEpochSecond();
        Map<String, Long> group = new LinkedHashMap<>();
        List<Map<String, Long>> others = new ArrayList<>();
        for (Map<String, Long> known : read()) {
            if (known.keySet().stream().anyMatch(seen::contains)) {
                group.putAll(known);
            } else {
                others.add(known);
            }
        }
        // date missing servers at least a second back, so that wasJustSeen can tell them from those seen now
        group.replaceAll((server, time) -> Math.min(time, now - 1));
        seen.forEach(server -> group.put(server, now));
        others.add(group);
        write(others);
    }

    /** Forgets a server that was removed on purpose. */
    public void forget(String server) {
        List<Map<String, Long>> groups = read();
        groups.forEach(group -> group.remove(server));
        write(groups);
    }

    private List<Map<String, Long>> read() {
        List<Map<String, Long>> groups = new ArrayList<>();
        long oldest = clock.instant().minus(RETENTION).getEpochSecond();
        try {
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                Map<String, Long> group = new LinkedHashMap<>();
                Matcher server = SERVER.matcher(line);
                while (server.find()) {
                    long time = Long.parseLong(server.group(2));
                    if (time >= oldest) {
                        group.put(server.group(1), time);
                    }
                }
                groups.add(group);
            }
        } catch (IOException e) {
            log().debug("{} cannot be read", file, e);
        }
        return groups;
    }

    /** Writes the groups. A failure is only logged. */
    private void write(List<Map<String, Long>> groups) {
        StringBuilder text = new StringBuilder();
        for (Map<String, Long> group : groups) {
            if (group.size() > 1) {
                group.forEach((server, time) ->
                        text.append(server).append('@').append(time).append(' '));
                text.append('\n');
            }
        }
        try {
            AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            log().debug("{} cannot be written", file, e);
        }
    }

    private static Logger log() {
        return LoggerFactory.getLogger(KnownServers.class);
    }
}
