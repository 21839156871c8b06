package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterarium.model.operation.OperationEvent.Noted;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeId;

/**
 * Compares a server that came back from a restart with how it was before, and with those that came back earlier. What a person accepted for the first server, such
 * as another version or a new setting, is expected of the next ones.
 *
 * @param notes of the operation so far, in order
 * @param version that all servers shall have, such as {@code 8.6}; empty to expect the version that an earlier server was upgraded to
 */
public record RestartCheck(List<Noted> notes, String version) {
    private static final String SEPARATOR = "; ";

    /** Valkey 8 has raised the default from 1 MB to 10 MB. An upgrade must not stop for that. */
    private static final Reason NEW_DEFAULT =
            Reason.of(StepObstacle.SETTING_DIFFERS, "repl-backlog-size", "10485760", "1048576");

    public RestartCheck {
        notes = List.copyOf(notes);
    }

    /** The settings in a form that {@link #settings} reads. */
    public static String text(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining(SEPARATOR));
    }

    private static Map<String, String> settings(Noted server) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String setting : server.settings().split(SEPARATOR)) {
            int end = setting.indexOf('=');
            if (end > 0) {
                settings.put(setting.substring(0, end), setting.substring(end + 1));
            }
        }
        return settings;
    }

    /** Returns the server's state when it was handed over; empty if it did not answer then. */
    public Optional<Noted> before(NodeId node) {
        return notes.stream()
                .filter(note -> !note.returned() && note.node().equals(node))
                .findFirst();
    }

    /** Whether the server had keys when it was handed over, and files from which it loads them at a start. */
    public boolean keepsData(NodeId node) {
        return before(node)
                .filter(earlier -> earlier.keys() > 0 && savesData(settings(earlier)))
                .isPresent();
    }

    /**
     * Returns the unexpected differences after a restart, the worst first. The user must decide on them.
     *
     * @param now the server's current state
     * @param startedEmpty whether it loaded no data at its start
     */
    public List<Reason> differences(Noted now, boolean startedEmpty) {
        Optional<Noted> before = before(now.node());
        if (before.filter(earlier -> earlier.runId().equals(now.runId())).isPresent()) {
            return List.of(Reason.of(StepObstacle.NOT_RESTARTED, now.node(), now.version()));
        }
        List<Reason> differences = new ArrayList<>(unreadable(now));
        wantedVersion()
                .filter(wanted -> !ReportedVersion.is(now.version(), wanted))
                .ifPresent(wanted ->
                        differences.add(Reason.of(StepObstacle.OTHER_VERSION, now.node(), now.version(), wanted)));
        before.ifPresent(earlier -> {
            if (keepsData(now.node()) && (startedEmpty || wasSeenEmpty(now))) {
                differences.add(Reason.of(StepObstacle.STARTED_EMPTY, now.node(), earlier.keys()));
            }
            List<Reason> changed = changed(earlier, now);
            if (!changed.isEmpty()) {
                differences.add(Reason.of(StepObstacle.OTHER_SETTINGS, now.node(), changed));
            }
        });
        return differences;
    }

    /**
     * Checks a Sentinel after its restart. Only run id and version count, because it has neither data nor a server's settings.
     *
     * @param before its run id when it was handed over; empty if it did not answer then
     */
    public Optional<Reason> ofSentinel(String address, String before, String runId, String reported) {
        if (before.equals(runId)) {
            return Optional.of(Reason.of(StepObstacle.NOT_RESTARTED, address, reported));
        }
        return wantedVersion()
                .filter(wanted -> !ReportedVersion.is(reported, wanted))
                .map(wanted -> Reason.of(StepObstacle.OTHER_VERSION, address, reported, wanted));
    }

    /** For a node of a cluster: reports if its new product cannot share the cluster bus with its former one. Only the first such node is reported. */
    public Optional<Reason> otherBus(Noted now) {
        if (notes.stream().anyMatch(note -> note.returned() && note.version().equals(now.version()))) {
            return Optional.empty();
        }
        return before(now.node())
                .flatMap(earlier -> ReportedVersion.named(earlier.version()))
                .flatMap(former -> ReportedVersion.named(now.version())
                        .filter(present -> !present.sharesBusWith(former))
                        .map(present -> Reason.of(PlanObstacle.OTHER_BUS, former.toString(), present.toString())));
    }

    /** Reports if this server cannot read another server's RDB format. A full sync would then leave it empty. */
    private List<Reason> unreadable(Noted now) {
        Map<NodeId, Noted> latest = new LinkedHashMap<>();
        notes.forEach(note -> latest.put(note.node(), note));
        latest.remove(now.node());
        return latest.values().stream()
                .filter(other -> !other.version().isEmpty())
                .filter(other -> RdbVersions.excludes(now.version(), other.version(), RdbVersions::canFollow))
                .limit(1)
                .map(other ->
                        Reason.of(PlanObstacle.DATA_TOO_NEW, other.node(), other.version(), now.node(), now.version()))
                .toList();
    }

    /** Whether this process was ever seen without keys. A replica syncs within seconds, which hides that it lost its own data. */
    private boolean wasSeenEmpty(Noted now) {
        return notes.stream().anyMatch(note -> note.runId().equals(now.runId()) && note.keys() == 0);
    }

    private static boolean savesData(Map<String, String> settings) {
        return !settings.getOrDefault("save", "").isEmpty() || "yes".equals(settings.get("appendonly"));
    }

    private Optional<String> wantedVersion() {
        if (!version.isEmpty()) {
            return Optional.of(version);
        }
        return notes.stream()
                .filter(note -> note.returned()
                        && before(note.node())
                                .filter(earlier -> !earlier.version().equals(note.version()))
                                .isPresent())
                .map(Noted::version)
                .reduce((first, last) -> last);
    }

    /** Settings that are neither as before nor as on the servers that came back already. */
    private List<Reason> changed(Noted before, Noted now) {
        Map<String, String> expected = settings(before);
        for (Noted note : notes) {
            if (note.returned()) {
                Map<String, String> earlier =
                        before(note.node()).map(RestartCheck::settings).orElse(Map.of());
                settings(note).forEach((name, value) -> {
                    if (earlier.containsKey(name) && !value.equals(earlier.get(name))) {
                        expected.put(name, value);
                    }
                });
            }
        }
        return settings(now).entrySet().stream()
                .filter(setting -> expected.containsKey(setting.getKey())
                        && !setting.getValue().equals(expected.get(setting.getKey())))
                .map(setting -> Reason.of(
                        StepObstacle.SETTING_DIFFERS,
                        setting.getKey(),
                        quoted(setting.getValue()),
                        quoted(expected.getOrDefault(setting.getKey(), ""))))
                .filter(change ->
                        !change.equals(NEW_DEFAULT) || before.version().equals(now.version()))
                .toList();
    }

    private static String quoted(String value) {
        return value.isEmpty() ? "\"\"" : value;
    }
}
