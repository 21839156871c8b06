package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.clusterarium.model.serverlog.Claim.Kind;
import org.clusterarium.model.topology.NodeAddress;

/** Finds what goes wrong at a server that keeps running: a full disk, replication that fails, TILT, and host names that do not resolve. */
final class ServerTroubles {
    /** Lines of one kind that are further apart belong to separate troubles. */
    static final long MAX_GAP_MICROS = 600 * Entries.SECOND;

    private static final int MIN_REPEATED_SYNCS = 3;

    /** The errors of {@code socket} and {@code connect}, which servers call only after a name has resolved. */
    private static final Pattern SOCKET_ERROR =
            Pattern.compile("unreachable|No route|Too many open files|assign requested address|not permitted|denied");

    private final Entries entries;
    private final List<Draft> found = new ArrayList<>();

    private ServerTroubles(Entries entries) {
        this.entries = entries;
    }

    static List<Draft> find(Entries entries) {
        ServerTroubles troubles = new ServerTroubles(entries);
        entries.byServer().forEach(troubles::read);
        return troubles.found;
    }

    private void read(List<Entry> own) {
        addEach(own, RemarkKind.DISK_FULL, Kind.CANNOT_WRITE, Kind.DISK_FULL);
        addEach(own, RemarkKind.SAVE_FAILED, Kind.CANNOT_WRITE, Kind.FILE_ERROR);
        addEach(own, RemarkKind.LOGIN_REFUSED, Kind.CANNOT_SYNC, Kind.LOGIN_REFUSED);
        addEach(own, RemarkKind.PING_REFUSED, Kind.CANNOT_SYNC, Kind.PING_REFUSED);
        addEach(own, RemarkKind.COPY_TIMED_OUT, Kind.CANNOT_SYNC, Kind.COPY_TIMED_OUT);
        addEach(own, RemarkKind.UNRESOLVED, Kind.NAME_UNUSABLE, Kind.UNRESOLVED);
        addEach(own, RemarkKind.FORMAT_UNKNOWN, Kind.CANNOT_SYNC, Kind.FORMAT_UNKNOWN);
        series(
                        own,
                        entry -> entry.is(RemarkKind.CANNOT_CONNECT) && entry.master() != null,
                        ServerTroubles::explainsSync)
                .forEach(this::addFailedConnections);
        series(
                        own,
                        entry -> entry.remark().isEvent("+tilt"),
                        entry -> entry.remark().isEvent("-tilt"))
                .forEach(this::addTilt);
        // a restart or another master is reason enough for one more full sync
        series(own, entry -> entry.is(RemarkKind.FULL_SYNC), ServerTroubles::explainsSync)
                .forEach(this::addSyncs);
        series(own, entry -> entry.is(RemarkKind.BUFFER_FULL, RemarkKind.COPY_ABORTED), entry -> false)
                .forEach(this::addDroppedReplicas);
    }

    private static boolean explainsSync(Entry entry) {
        return entry.is(RemarkKind.STARTING, RemarkKind.FOLLOWS, RemarkKind.TOLD_TO_FOLLOW, RemarkKind.REFUSED);
    }

    private void addEach(List<Entry> own, RemarkKind line, Kind result, Kind cause) {
        for (List<Entry> series : series(own, entry -> entry.is(line), entry -> false)) {
            Entry first = series.getFirst();
            Draft draft = new Draft(Claim.of(result, first.by()), first.micros());
            for (Entry entry : series) {
                draft.because(
                        new Claim(
                                cause,
                                first.by().name(),
                                entry.remark().subject(),
                                entry.remark().number()),
                        entry);
            }
            draft.evidence.add(series.getLast());
            found.add(draft);
        }
    }

    private void addTilt(List<Entry> series) {
        Entry first = series.getFirst();
        Optional<Entry> end = entries.of(
                        first.by(), series.getLast().micros(), series.getLast().micros() + MAX_GAP_MICROS)
                .filter(entry -> entry.remark().isEvent("-tilt") || entry.is(RemarkKind.STARTING))
                .findFirst()
                .filter(entry -> entry.is(RemarkKind.EVENT));
        long micros = end.map(exit -> exit.micros() - first.micros()).orElse(0L);
        Draft draft =
                Draft.of(Claim.of(Kind.SENTINEL_IDLE, first.by(), micros), Claim.of(Kind.TILT, first.by()), first);
        end.ifPresent(draft.evidence::add);
        found.add(draft);
    }

    private void addFailedConnections(List<Entry> series) {
        Entry first = series.getFirst();
        Identity master = Objects.requireNonNull(first.master());
        String host = master.address().host();
        String error = first.remark().subject();
        Claim cause = NodeAddress.IpText.isAddress(host)
                        || SOCKET_ERROR.matcher(error).find()
                ? Claim.of(Kind.SYSTEM_ERROR, first.by(), error)
                : Claim.of(Kind.NAME_SUSPECTED, first.by(), host);
        Draft draft = Draft.of(Claim.of(Kind.CANNOT_CONNECT, first.by(), master.name()), cause, first);
        draft.evidence.add(series.getLast());
        found.add(draft);
    }

    /** Whether the first sync of a series succeeded, and the link then held for much longer than between the next two. It is no part of the trouble then. */
    private boolean beginsWithHealthySync(List<Entry> series) {
        if (series.size() < MIN_REPEATED_SYNCS) {
            return false;
        }
        Entry first = series.getFirst();
        long second = series.get(1).micros();
        return entries.of(first.by(), first.micros(), second)
                .filter(entry -> entry.is(RemarkKind.SYNCED_FULLY))
                .anyMatch(done -> second - done.micros() > 2 * (series.get(2).micros() - second));
    }

    private void addSyncs(List<Entry> all) {
        List<Entry> series = beginsWithHealthySync(all) ? all.subList(1, all.size()) : all;
        if (series.size() < MIN_REPEATED_SYNCS) {
            return;
        }
        Entry first = series.getFirst();
        Draft draft = new Draft(Claim.of(Kind.SYNCS_REPEAT, first.by(), series.size()), first.micros());
        entries.between(first.micros(), series.getLast().micros()).forEach(entry -> {
            if (entry.is(RemarkKind.BUFFER_FULL) && entry.by() == first.master()) {
                draft.because(Claim.of(Kind.BUFFER_FULL, entry.by()), entry);
            } else if (entry.is(RemarkKind.FORMAT_UNKNOWN) && entry.by() == first.by()) {
                draft.because(
                        Claim.of(Kind.FORMAT_UNKNOWN, entry.by(), entry.remark().number()), entry);
            } else if (entry.is(RemarkKind.DISK_FULL) && (entry.by() == first.by() || entry.by() == first.master())) {
                draft.because(Claim.of(Kind.DISK_FULL, entry.by()), entry);
            }
        });
        draft.evidence.addAll(List.of(first, series.get(1), series.getLast()));
        found.add(draft);
    }

    /** The master's side of repeated full syncs, for logs without that of the replica. */
    private void addDroppedReplicas(List<Entry> series) {
        Entry first = series.getFirst();
        long last = series.getLast().micros();
        boolean isToldByReplica = entries.between(first.micros(), last)
                        .filter(entry -> entry.is(RemarkKind.FULL_SYNC) && entry.master() == first.by())
                        .count()
                >= MIN_REPEATED_SYNCS;
        // copies that succeeded before the trouble, or that an earlier process sent, are no part of it
        long from = entries.of(first.by(), first.micros() - MAX_GAP_MICROS, first.micros())
                .filter(entry -> entry.is(RemarkKind.COPY_SENT, RemarkKind.STARTING))
                .mapToLong(entry -> entry.micros() + 1)
                .reduce(first.micros() - MAX_GAP_MICROS, Math::max);
        List<Entry> copies = entries.of(first.by(), from, last + 10 * Entries.SECOND)
                .filter(entry -> entry.is(RemarkKind.COPY_BEGINS))
                .toList();
        boolean repeats = copies.size() >= 2;
        // a replica can also abort one copy by itself
        if (!isToldByReplica && (repeats || series.stream().anyMatch(entry -> entry.is(RemarkKind.BUFFER_FULL)))) {
            Draft draft = new Draft(
                    repeats
                            ? Claim.of(Kind.SYNCS_REPEAT, first.by(), copies.size())
                            : Claim.of(Kind.REPLICA_DROPPED, first.by()),
                    first.micros());
            series.stream()
                    .filter(entry -> entry.is(RemarkKind.BUFFER_FULL))
                    .findFirst()
                    .ifPresent(full -> draft.because(Claim.of(Kind.BUFFER_FULL, first.by()), full));
            draft.evidence.addAll(repeats ? List.of(first, copies.getFirst(), copies.getLast()) : List.of(first));
            found.add(draft);
        }
    }

    /** Groups the wanted entries. A long gap begins a new group, and so does an entry that {@code ends} accepts. */
    private static List<List<Entry>> series(List<Entry> own, Predicate<Entry> wanted, Predicate<Entry> ends) {
        List<List<Entry>> groups = new ArrayList<>();
        boolean isOpen = false;
        for (Entry entry : own) {
            if (wanted.test(entry)) {
                if (!isOpen || entry.micros() - groups.getLast().getLast().micros() > MAX_GAP_MICROS) {
                    groups.add(new ArrayList<>());
                }
                groups.getLast().add(entry);
                isOpen = true;
            } else if (ends.test(entry)) {
                isOpen = false;
            }
        }
        return groups;
    }
}
