package org.clusterarium.app.engine.migration;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.run.PastSwitches;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.migration.SwitchRecord;
import org.clusterarium.model.topology.HashSlot;

/** Previews, starts and finishes the migration between two deployments. All methods block, and throw a {@link MigrationException} on failure. */
public final class MigrationService {
    /** Risks whose acceptance is valid for one start only, and is not saved. */
    static final Set<Kind> ACCEPTED_ONCE = Set.of(
            Kind.TARGET_NOT_EMPTY,
            Kind.SOURCE_EMPTY,
            Kind.WRITES_NOT_STOPPED,
            Kind.SOURCE_SILENT,
            Kind.REPLICA_LACKS_KEYS);

    private static final long REOPEN_MILLIS = 5_000;

    private final Path root;
    private final Path path;
    private final Optional<MigrationRecord> earlier;
    private final Side from;
    private final Side to;
    private Consumer<SwitchRecord> onSwitch = switched -> {};

    /**
     * If the migration has begun earlier, the order of the sides does not matter: the record knows which one the applications use.
     *
     * @param root the folder of all migrations
     */
    public MigrationService(Path root, Side source, Side target) {
        source.poll();
        target.poll();
        Optional<Map.Entry<Path, MigrationRecord>> found = MigrationFolder.all(root).entrySet().stream()
                .filter(entry -> matches(entry.getValue(), source, target) || matches(entry.getValue(), target, source))
                .findFirst();
        this.earlier = found.map(Map.Entry::getValue);
        this.root = root;
        this.path = found.map(Map.Entry::getKey).orElse(newFolder(root, source.name() + "-" + target.name()));
        boolean isAsGiven =
                earlier.map(record -> matches(record, source, target)).orElse(true);
        this.from = isAsGiven ? source : target;
        this.to = isAsGiven ? target : source;
        SightingsFile.require(path, from);
        SightingsFile.require(path, to);
        earlier.ifPresent(this::recognise);
    }

    /** Makes the history list the switches of this migration, by saving them in this folder of journals. Returns this service. */
    public MigrationService withJournals(Path journals) {
        onSwitch = switched -> PastSwitches.save(journals, switched);
        return this;
    }

    static Path newFolder(Path root, String name) {
        return root.resolve(
                name.replaceAll("[^\\w.-]", "_") + "-" + Instant.now().getEpochSecond());
    }

    private void recognise(MigrationRecord record) {
        from.recognise(record.from().servers());
        to.recognise(record.to().servers());
    }

    /** The migrations that were begun and not finished. */
    public static List<MigrationRecord> unfinished(Path root) {
        return List.copyOf(MigrationFolder.all(root).values());
    }

    private static boolean matches(MigrationRecord record, Side from, Side to) {
        return !Collections.disjoint(record.from().servers(), from.places())
                && !Collections.disjoint(record.to().servers(), to.places());
    }

    /** Returns the record of an earlier start, or empty if this migration has not begun. */
    public Optional<MigrationRecord> earlier() {
        return earlier;
    }

    /** Returns the error for when there is nothing to resume or finish. It reports a side that is still read-only from a migration whose folder is gone. */
    public MigrationException notBegun() {
        return Stream.of(from, to)
                .filter(BackupUsers::existIn)
                .map(side -> new MigrationException(Kind.LEFT_READ_ONLY, side.name()))
                .findFirst()
                .orElseGet(() -> new MigrationException(Kind.NOT_BEGUN));
    }

    /** The side that the applications use. */
    public Side from() {
        return from;
    }

    /** Inspects both sides and returns what would be migrated. Changes nothing. */
    public MigrationPreview preview() {
        for (Side side : List.of(from, to)) {
            // refuse a stopped side, unless no migration is open and it has all its masters: the user may have reopened
            // it
            if (StoppedServers.has(root, side)
                    && (earlier.isPresent() || !side.poll().isComplete())) {
                throw new MigrationException(
                        side.equals(to) && earlier.isPresent() ? Kind.ONLY_FINISH_LEFT : Kind.LEFT_STOPPED,
                        side.name());
            }
        }
        from.requireSoleMaster();
        MigrationPreview preview = MigrationPreview.of(
                        InventoryReader.of(from), InventoryReader.of(to), earlier.isPresent())
                .withServerRisks(Stream.concat(Switch.sourceRisk(from).stream(), Switch.replicaRisks(to).stream())
                        .toList());
        boolean wasClosed = earlier.filter(
                        record -> !record.closedAt(record.to().name()).isEmpty())
                .isPresent();
        if (wasClosed && BackupUsers.mayHaveTakenWrites(to)) {
            preview = preview.with(Notice.of(Kind.OLD_SIDE_OPEN, to.name()));
        }
        return FormatInspection.findNotStorable(from, preview.from(), preview.to())
                .map(preview::with)
                .orElse(preview);
    }

    /** The risks that count as accepted: these, and those of earlier starts. */
    public Set<Kind> accepted(Set<Kind> now) {
        Set<Kind> all = new TreeSet<>(now);
        earlier.ifPresent(record -> all.addAll(record.accepted()));
        return all;
    }

    /**
     * Starts or resumes the migration on threads of its own.
     *
     * @param keysPerSecond 0 for no limit
     * @param permission runs in every round, and ends the migration if it throws a {@link MigrationException}
     */
    public MigrationRun start(MigrationPreview preview, Set<Kind> accepted, long keysPerSecond, Runnable permission) {
        Set<Kind> all = accepted(accepted);
        preview.obstacles(all).stream().findFirst().ifPresent(obstacle -> {
            throw new MigrationException(obstacle);
        });
        Set<Kind> lasting =
                all.stream().filter(risk -> !ACCEPTED_ONCE.contains(risk)).collect(Collectors.toSet());
        if (earlier.isEmpty() && !preview.from().isCountingReplicas()) {
            // the user has undone the stop of an earlier switch by hand
            StoppedServers.forget(root, from);
        }
        MigrationFolder folder = takeFolder(lasting);
        recognise(folder.record());
        MigrationRun run = new MigrationRun(folder, from, to, preview, all, permission, onSwitch);
        run.limit(keysPerSecond);
        return run;
    }

    /** Saves a redirect command that the next start runs first. Use it if a switch is done, but its command has failed. */
    public void redirectAgain(String command) {
        try (MigrationFolder folder = takeFolder(Set.of())) {
            folder.save(folder.record().redirecting(Optional.of(command)));
        }
    }

    private MigrationFolder takeFolder(Set<Kind> accepted) {
        MigrationFolder folder = MigrationFolder.take(path, saved -> {
            if (!saved.map(MigrationRecord::switches).equals(earlier.map(MigrationRecord::switches))) {
                throw new MigrationException(Kind.IN_USE);
            }
            MigrationRecord record = saved.orElse(MigrationRecord.of(from.name(), to.name()));
            return Optional.of(record.accepting(accepted).withServers(from.places(), to.places()));
        });
        folder.keep(from, to);
        return folder;
    }

    /**
     * Ends the migration for good: deletes its keys, its user and its files. All data stay on both sides.
     *
     * @param reopens whether the deployment that applications have left becomes writable again
     * @return what the user should know
     */
    public List<Notice> finish(boolean reopens) {
        if (earlier.isEmpty() && reopens) {
            return reopenBoth();
        } else if (earlier.isEmpty()) {
            throw notBegun();
        }
        if (StoppedServers.has(root, from)) {
            reopenStopped(root, from);
        }
        if (reopens && StoppedServers.has(root, to)) {
            reopenStopped(root, to);
        }
        boolean isLeftStopped = StoppedServers.has(root, to);
        try (MigrationFolder folder = takeFolder(Set.of());
                WriteAccess activeSide =
                        new WriteAccess(from, folder.record().from().name(), folder);
                WriteAccess oldSide = new WriteAccess(to, folder.record().to().name(), folder)) {
            int slots = isLeftStopped ? HashSlot.COUNT : PositionKeys.count(from.completeLayout(), to.completeLayout());
            int switches = folder.record().switches();
            boolean wasClosed = switches > 1 || !activeSide.closed().isEmpty();
            List<Notice> notes = new ArrayList<>();
            activeSide.open();
            if (reopens) {
                oldSide.open();
            }
            if (switches > 0) {
                notes.addAll(cleanUp(activeSide, slots));
            }
            if (!isLeftStopped) {
                notes.addAll(cleanUp(oldSide, slots));
            }
            if (wasClosed) {
                notes.addAll(activeSide.updateFiles());
            }
            if (reopens && switches > 0) {
                notes.addAll(oldSide.updateFiles());
            }
            notes.addAll(oldSide.leave());
            activeSide.stillClosed().ifPresent(notes::add);
            oldSide.stillClosed().ifPresent(notes::add);
            folder.delete().ifPresent(notes::add);
            return notes;
        }
    }

    private static List<Notice> cleanUp(WriteAccess side, int slots) {
        MigrationRun.deletePositions(side, slots);
        return side.deleteUser();
    }

    /** Makes both sides writable again without a migration record, from the backups of the rights on the servers. */
    private List<Notice> reopenBoth() {
        List<Side> closed = Stream.of(from, to)
                .filter(side -> StoppedServers.has(root, side) || BackupUsers.existIn(side))
                .toList();
        if (closed.isEmpty()) {
            throw new MigrationException(Kind.NOT_BEGUN);
        }
        return closed.stream().flatMap(side -> reopen(root, side).stream()).toList();
    }

    /** Undoes the stop of servers before 6.0, and checks that each master takes a write. */
    private static void reopenStopped(Path root, Side side) {
        StoppedServers.reopen(root, side);
        try (Target target = new Target(side, List::of, (risk, facts) -> {}, new Progress())) {
            Pace.await(REOPEN_MILLIS, () -> side.poll().isComplete());
            target.connect();
            target.deletePositions(side.lastLayout().isCluster() ? HashSlot.COUNT : 1);
        }
        StoppedServers.forget(root, side);
    }

    /**
     * Restores the ACL rights that a switch has removed from a deployment, and ends that migration. This needs neither the other side nor the migration's folder.
     * The deployment lacks the writes that did not reach it.
     *
     * @param root the folder of all migrations
     */
    public static List<Notice> reopen(Path root, Side side) {
        side.poll();
        if (StoppedServers.has(root, side)) {
            reopenStopped(root, side);
            return List.of(Notice.of(Kind.REOPENED, side.name()));
        }
        Layout layout = side.completeLayout();
        Optional<Path> known = MigrationFolder.all(root).entrySet().stream()
                .filter(entry -> leftSide(entry.getValue(), side).isPresent())
                .map(Map.Entry::getKey)
                .findFirst();
        known.ifPresent(folder -> SightingsFile.require(folder, side));
        if (known.isEmpty() && !BackupUsers.existIn(side)) {
            throw new MigrationException(Kind.NOT_CLOSED, side.name());
        }
        MigrationRecord fresh = MigrationRecord.of(side.name(), side.name()).withServers(side.places(), List.of());
        try (MigrationFolder folder = MigrationFolder.take(
                        known.orElse(newFolder(root, side.name())), saved -> saved.or(() -> Optional.of(fresh)));
                WriteAccess oldSide =
                        new WriteAccess(side, leftSide(folder.record(), side).orElse(side.name()), folder)) {
            if (known.isEmpty() || !oldSide.closed().isEmpty()) {
                oldSide.recallBackups(layout);
            }
            oldSide.openMasters();
            List<Notice> notes = new ArrayList<>(cleanUp(oldSide, HashSlot.COUNT));
            notes.addAll(oldSide.updateFiles());
            oldSide.stillClosed().ifPresent(notes::add);
            folder.delete().ifPresent(notes::add);
            return notes;
        }
    }

    /** The name of the side in the record, if applications have left it, or if it became read-only in a switch that did not end. */
    private static Optional<String> leftSide(MigrationRecord record, Side side) {
        return Stream.of(record.to(), record.from())
                .filter(one -> !Collections.disjoint(one.servers(), side.places()))
                .filter(one ->
                        !record.closedAt(one.name()).isEmpty() || record.switches() > 0 && one.equals(record.to()))
                .map(MigrationRecord.Side::name)
                .findFirst();
    }
}
