package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A server as its own log shows it: all runs of its process, from one or more files. */
final class LoggedServer {
    /** The address at which a client has reached the server, in the description of that client. */
    private static final Pattern LOCAL_ADDRESS = Pattern.compile(" laddr=\\[?([^/\\s\\]]+)]?:(\\d{1,5}) ");

    final Set<String> files = new TreeSet<>();
    final Set<Origin> origins = new HashSet<>();

    /** In the order of their starts. */
    final List<Run> runs = new ArrayList<>();
    /** The server's own id from its log; null if no line has it. */
    @Nullable
    String id;

    String place = "";
    String mode = "";
    String version = "";
    String ip = "";
    int port;
    boolean isUniversal = true;

    /** Where a run has logged: its file, and its host or container. */
    record Origin(String file, String place) {}

    /** One run of the server process, from one start to the next. */
    static final class Run {
        final LogFile.Source source;
        final List<Remark> remarks;
        final char firstRole;
        final long fromMicros;
        final long toMicros;
        final boolean isUniversal;
        private final @Nullable String id;
        private final int port;

        Run(LogFile.Process process, List<Remark> remarks, long fromMicros, long toMicros) {
            this.source = process.source;
            this.remarks = ClusterResets.withoutTimeOutside(remarks);
            this.firstRole = remarks.stream()
                    .map(Remark::roleBefore)
                    .filter(role -> role != 'C')
                    .findFirst()
                    .orElse(process.firstRole);
            this.fromMicros = fromMicros;
            this.toMicros = toMicros;
            this.isUniversal = process.isUniversal;
            this.port = Remark.portIn(remarks);
            this.id = remarks.stream()
                    .filter(one -> one.kind() == RemarkKind.ID || one.kind() == RemarkKind.SENTINEL_ID)
                    .map(Remark::subject)
                    .findFirst()
                    .orElse(null);
        }

        @Nullable
        String id() {
            return id;
        }

        int port() {
            return port;
        }

        Origin origin() {
            return new Origin(source.file(), source.place());
        }

        boolean overlaps(Run other) {
            return fromMicros < other.toMicros && other.fromMicros < toMicros;
        }
    }

    void add(Run run) {
        runs.add(runsBefore(run.fromMicros + 1), run);
        origins.add(run.origin());
        files.add(run.source.file());
        place = place.isEmpty() ? run.source.place() : place;
        isUniversal &= run.isUniversal;
        id = id == null ? run.id() : id;
        port = port == 0 ? run.port() : port;
        run.remarks.forEach(this::learn);
    }

    private void learn(Remark remark) {
        switch (remark.kind()) {
            case VERSION -> version = remark.subject();
            case MODE -> mode = remark.subject();
            case OWN_IP -> ip = remark.subject();
            case TOLD_TO_FOLLOW, TOLD_TO_LEAD -> {
                Matcher own = LOCAL_ADDRESS.matcher(remark.other());
                if (own.find() && Integer.parseInt(own.group(2)) <= Identities.HIGHEST_PORT) {
                    ip = own.group(1);
                    port = Integer.parseInt(own.group(2));
                }
            }
            default -> {}
        }
    }

    /** Whether another server has written to the same file, from the same place and port. */
    boolean isContinuedBy(@Nullable LoggedServer other) {
        return other != null
                && other != this
                && port == other.port
                && place.equals(other.place)
                && !Collections.disjoint(files, other.files);
    }

    boolean canBe(Run run) {
        int earlier = runsBefore(run.toMicros);
        return (earlier == 0 || !run.overlaps(runs.get(earlier - 1)))
                && (port == 0 || run.port() == 0 || port == run.port())
                && (id == null || run.id() == null || id.equals(run.id()));
    }

    /** How many of its runs have begun before this moment. */
    private int runsBefore(long micros) {
        return Entries.firstIndex(runs, run -> run.fromMicros >= micros);
    }

    /** Whether its first relevant line is a start. */
    boolean beginsWithStart() {
        return runs.stream()
                .filter(run -> !run.remarks.isEmpty())
                .limit(1)
                .anyMatch(run -> run.remarks.getFirst().kind() == RemarkKind.STARTING);
    }

    /** A name that distinguishes this server's log: its host or container, or else the names of its files. */
    String name() {
        return place.isEmpty() ? String.join(", ", files) : place;
    }

    /** Whether the log shows cluster mode, or has lines that only cluster nodes write. */
    boolean isInCluster() {
        return mode.equals("cluster")
                || remarks().stream().map(Remark::kind).anyMatch(kind -> switch (kind) {
                    case ID, CLUSTER_STATE, AGREED, TOLD, CLEARED, ELECTION, VOTED, WON, TAKEOVER, FOLLOWS -> true;
                    default -> false;
                });
    }

    boolean isSentinel() {
        return mode.equals("sentinel")
                || runs.stream()
                        .anyMatch(run -> run.firstRole == 'X'
                                || run.remarks.stream().anyMatch(one -> one.kind() == RemarkKind.EVENT));
    }

    /** All its relevant log lines, ordered by its own clock. */
    List<Remark> remarks() {
        return runs.stream().flatMap(run -> run.remarks.stream()).toList();
    }

    long fromMicros() {
        return runs.getFirst().fromMicros;
    }

    long toMicros() {
        return runs.getLast().toMicros;
    }
}
