package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries of all logs, in order of time, and those of each server. */
final class Entries {
    static final long SECOND = 1_000_000;

    /** The lines that one change of the master causes are this close to each other. */
    static final long ONE_CHANGE_MICROS = 100_000;

    private static final Set<RemarkKind> MASTER_CHANGES = EnumSet.of(
            RemarkKind.FOLLOWS,
            RemarkKind.TOLD_TO_FOLLOW,
            RemarkKind.TOLD_TO_LEAD,
            RemarkKind.WON,
            RemarkKind.TAKEOVER);

    final Identities identities;
    private final List<Entry> all = new ArrayList<>();
    private final Map<Identity, List<Entry>> byServer = new LinkedHashMap<>();
    private final Map<LoggedServer, Long> ahead;

    /** @param ahead by how many microseconds the clocks of some servers are wrong */
    Entries(List<LoggedServer> servers, Identities identities, Map<LoggedServer, Long> ahead) {
        this.identities = identities;
        this.ahead = ahead;
        for (LoggedServer server : servers) {
            List<Entry> own = entriesOf(server);
            byServer.put(identities.of(server), own);
            all.addAll(own);
        }
        all.sort(Comparator.comparingLong(Entry::micros));
    }

    private List<Entry> entriesOf(LoggedServer server) {
        List<Remark> remarks = server.remarks();
        List<Entry> entries = new ArrayList<>();
        Identity master = firstMaster(remarks);
        for (int i = 0; i < remarks.size(); i++) {
            Remark remark = remarks.get(i);
            master = switch (remark.kind()) {
                case CONNECTS -> identities.at(remark.subject()).orElse(null);
                case STARTING -> null;
                default -> master;
            };
            // skip a lost link during a change of the master: the replica has closed that link itself
            if (remark.kind() != RemarkKind.MASTER_LOST || !isNearMasterChange(remarks, i)) {
                entries.add(new Entry(identities.of(server), remark.at(remark.micros() - clockOffset(server)), master));
            }
            master = MASTER_CHANGES.contains(remark.kind()) && remark.kind() != RemarkKind.TOLD_TO_FOLLOW
                    ? null
                    : master;
        }
        return entries;
    }

    /** The master that a replica had when its log began: the first address that it connects to. Null if a start or a change of the master comes first. */
    private @Nullable Identity firstMaster(List<Remark> remarks) {
        for (int i = 0; i < remarks.size(); i++) {
            RemarkKind kind = remarks.get(i).kind();
            if (kind == RemarkKind.STARTING || MASTER_CHANGES.contains(kind)) {
                return null;
            } else if (kind == RemarkKind.CONNECTS) {
                return isNearMasterChange(remarks, i)
                        ? null
                        : identities.at(remarks.get(i).subject()).orElse(null);
            }
        }
        return null;
    }

    private static boolean isNearMasterChange(List<Remark> remarks, int index) {
        long micros = remarks.get(index).micros();
        return remarks.subList(Math.max(0, index - 4), Math.min(remarks.size(), index + 5)).stream()
                .anyMatch(near ->
                        MASTER_CHANGES.contains(near.kind()) && Math.abs(near.micros() - micros) < ONE_CHANGE_MICROS);
    }

    private long clockOffset(LoggedServer server) {
        return ahead.getOrDefault(server, 0L);
    }

    List<Entry> all() {
        return all;
    }

    /** The entries of each server that has a log. */
    Collection<List<Entry>> byServer() {
        return byServer.values();
    }

    /** The entries of all servers from one moment to another, both included. */
    Stream<Entry> between(long fromMicros, long toMicros) {
        return slice(all, fromMicros, toMicros).stream();
    }

    /** The entries of one server from one moment to another, both included. */
    Stream<Entry> of(Identity server, long fromMicros, long toMicros) {
        return slice(byServer.getOrDefault(server, List.of()), fromMicros, toMicros).stream();
    }

    /** Whether a server wrote no entry from one moment to another, both included. Not if its {@link Retries} of that time were left out. */
    boolean isQuiet(Identity server, long fromMicros, long toMicros) {
        return fromMicros > toMicros
                || of(server, fromMicros, Long.MAX_VALUE)
                        .limit(1)
                        .allMatch(next ->
                                next.micros() > toMicros && next.remark().repeats() == 0);
    }

    /** Whether the log of a server has a line of any kind before this moment. */
    boolean hasLineBefore(Identity server, long micros) {
        return server.log != null && server.log.fromMicros() - clockOffset(server.log) < micros;
    }

    /** Whether the log of a server has a line of any kind after this moment. */
    boolean hasLineAfter(Identity server, long micros) {
        return server.log != null && server.log.toMicros() - clockOffset(server.log) > micros;
    }

    /** Whether the last line of a server before this moment shows it as a master. */
    boolean wasMaster(Identity server, long micros) {
        List<Entry> before = slice(byServer.getOrDefault(server, List.of()), Long.MIN_VALUE, micros - 1);
        if (before.isEmpty()) {
            return server.log != null && hasLineBefore(server, micros) && server.log.runs.getFirst().firstRole == 'M';
        }
        Entry last = before.getLast();
        return last.remark().role() == 'M' && !last.is(RemarkKind.FOLLOWS) && !last.is(RemarkKind.MASTER_LOST);
    }

    private static List<Entry> slice(List<Entry> entries, long fromMicros, long toMicros) {
        int from = firstIndex(entries, entry -> entry.micros() >= fromMicros);
        return entries.subList(from, Math.max(from, firstIndex(entries, entry -> entry.micros() > toMicros)));
    }

    /** The index of the first element that is late enough, in a list that is in order of time. */
    static <T> int firstIndex(List<T> entries, Predicate<T> isLateEnough) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isLateEnough.test(entries.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
