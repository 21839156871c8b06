package org.clusterarium.app.migration;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.topology.HashSlot;

/** Previews, starts and finishes the migration between two deployments. All methods block, and throw a {@link MigrationException} if they cannot. */
public final class MigrationService {
    /** These are accepted for one start only. */
    static final Set<Kind> ONCE = Set.of(Kind.TARGET_NOT_EMPTY, Kind.SOURCE_EMPTY, Kind.WRITES_NOT_STOPPED);

    private final Path path;
    private final Optional<MigrationRecord> earlier;
    private final Side from;
    private final Side to;

    /**
     * If the migration has begun earlier, the order of the sides does not matter: the record knows which one the applications use.
     *
     * @param root the folder of all migrations
     */
    public MigrationService(Path root, Side source, Side target) {
        source.look();
        target.look();
        Optional<Map.Entry<Path, MigrationRecord>> found = MigrationFolder.all(root).entrySet().stream()
                .filter(entry -> fits(entry.getValue(), source, target) || fits(entry.getValue(), target, source))
                .findFirst();
        this.earlier = found.map(Map.Entry::getValue);
        this.path = found.map(Map.Entry::getKey)
                .orElse(root.resolve((source.name() + "-" + target.name()).replaceAll("[^\\w.-]", "_") + "-"
                        + Instant.now().getEpochSecond()));
        boolean isAsGiven = earlier.map(record -> fits(record, source, target)).orElse(true);
        this.from = isAsGiven ? source : target;
        this.to = isAsGiven ? target : source;
    }

    /** The migrations that were begun and not finished. */
    public static List<MigrationRecord> unfinished(Path root) {
        return List.copyOf(MigrationFolder.all(root).values());
    }

    private static boolean fits(MigrationRecord record, Side from, Side to) {
        return !Collections.disjoint(record.from().servers(), from.places())
                && !Collections.disjoint(record.to().servers(), to.places());
    }

    /** Empty if this migration has not begun. */
    public Optional<MigrationRecord> earlier() {
        return earlier;
    }

    /** The side that the applications use. */
    public Side from() {
        return from;
    }

    /** Changes nothing. */
    public MigrationPreview preview() {
        MigrationPreview preview = MigrationPreview.of(Inspection.of(from), Inspection.of(to), earlier.isPresent());
        return preview.stopsAtArrays()
                ? FormatInspection.findArray(from, preview.from())
                        .map(preview::withArray)
                        .orElse(preview)
                : preview;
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
     */
    public MigrationRun start(MigrationPreview preview, Set<Kind> accepted, long keysPerSecond) {
        Set<Kind> all = accepted(accepted);
        preview.obstacles(all).stream().findFirst().ifPresent(obstacle -> {
            throw new MigrationException(obstacle);
        });
        Set<Kind> lasting = all.stream().filter(risk -> !ONCE.contains(risk)).collect(Collectors.toSet());
        MigrationRun run = new MigrationRun(take(lasting), from, to, preview, all);
        run.limit(keysPerSecond);
        return run;
    }

    /** The next start runs this command first. For a switch that is done, but whose command has failed. */
    public void redirectAgain(String command) {
        try (MigrationFolder folder = take(Set.of())) {
            folder.save(folder.record().redirecting(Optional.of(command)));
        }
    }

    private MigrationFolder take(Set<Kind> accepted) {
        return MigrationFolder.take(path, saved -> {
            if (!saved.map(MigrationRecord::switches).equals(earlier.map(MigrationRecord::switches))) {
                throw new MigrationException(Kind.IN_USE);
            }
            MigrationRecord record = saved.orElse(MigrationRecord.of(from.name(), to.name()));
            return Optional.of(record.accepting(accepted).withServers(from.places(), to.places()));
        });
    }

    /**
     * Ends the migration for good: deletes its keys, its user and its files. All data stay on both sides.
     *
     * @param reopens whether the deployment that applications have left becomes writable again
     * @return what the user should know
     */
    public List<Notice> finish(boolean reopens) {
        if (earlier.isEmpty()) {
            throw new MigrationException(Kind.NOT_BEGUN);
        }
        try (MigrationFolder folder = take(Set.of());
                WriteAccess used = new WriteAccess(from, folder.record().from().name(), folder);
                WriteAccess left = new WriteAccess(to, folder.record().to().name(), folder)) {
            int slots = PositionKeys.count(from.complete(), to.complete());
            used.open();
            if (reopens) {
                left.open();
            }
            if (folder.record().switches() > 0) {
                MigrationRun.deletePositions(used, slots);
                used.deleteUser();
            }
            MigrationRun.deletePositions(left, slots);
            left.deleteUser();
            List<Notice> notes = Stream.of(used, left)
                    .flatMap(side -> side.stillClosed().stream())
                    .toList();
            folder.delete();
            return notes;
        }
    }

    /**
     * Ends a migration whose other side is gone: the deployment that applications had left becomes writable again. It lacks the writes that did not reach it.
     *
     * @param root the folder of all migrations
     */
    public static List<Notice> reopen(Path root, Side side) {
        side.complete();
        Path path = MigrationFolder.all(root).entrySet().stream()
                .filter(entry -> entry.getValue().switches() > 0
                        && !Collections.disjoint(entry.getValue().to().servers(), side.places()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new MigrationException(Kind.NOT_BEGUN));
        try (MigrationFolder folder = MigrationFolder.take(path, saved -> saved);
                WriteAccess left = new WriteAccess(side, folder.record().to().name(), folder)) {
            left.openMasters();
            MigrationRun.deletePositions(left, HashSlot.COUNT);
            left.deleteUser();
            List<Notice> notes = left.stillClosed().stream().toList();
            folder.delete();
            return notes;
        }
    }
}
