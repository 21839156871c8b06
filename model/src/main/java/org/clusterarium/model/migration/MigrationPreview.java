package org.clusterarium.model.migration;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.HashSlot;

/**
 * What a migration will do, before it does anything.
 *
 * @param isResumed whether it has begun earlier
 * @param notices the worst first
 * @param serverRisks the servers that would stop a switch now
 */
public record MigrationPreview(
        Inventory from, Inventory to, boolean isResumed, List<Notice> notices, List<Notice> serverRisks) {
    /** Copy rate measured in the benchmark, on two cores. */
    private static final long KEYS_PER_SECOND = 100_000;

    private static final long COMPARED_KEYS_PER_SECOND = 20_000;
    private static final long BYTES_PER_SECOND = 50L << 20;
    private static final long SMALL_BACKLOG = 16L << 20;
    /** Memory of one position key with its name, as Redis 7.0 stores it. */
    private static final long BYTES_PER_SLOT = 160;

    private static final long MAX_CLOCK_DIFFERENCE_MILLIS = 2_000;
    private static final Comparator<Notice> WORST_FIRST =
            Comparator.comparing((Notice notice) -> notice.kind().level()).reversed();

    public MigrationPreview(Inventory from, Inventory to, boolean isResumed, List<Notice> notices) {
        this(from, to, isResumed, notices, List.of());
    }

    public static MigrationPreview of(Inventory from, Inventory to, boolean isResumed) {
        List<Notice> notices = new ArrayList<>();
        if (!Collections.disjoint(from.layout().processes(), to.layout().processes())) {
            notices.add(Notice.of(Kind.SAME_DEPLOYMENT));
        } else if (to.unnamedMaster().isPresent()) {
            notices.add(Notice.of(
                    Kind.TARGET_IS_REPLICA, to.name(), to.unnamedMaster().get()));
        } else if (!isResumed) {
            checkTargetKeys(from, to, notices);
        }
        for (Inventory side : List.of(from, to)) {

            if (!isResumed && side.users().hasBackups()) {
                notices.add(Notice.of(Kind.LEFT_READ_ONLY, side.name()));
            }
        }
        from.unnamedMaster().ifPresent(master -> notices.add(Notice.of(Kind.SOURCE_IS_REPLICA, from.name(), master)));
        clockAhead(to, from).or(() -> clockAhead(from, to)).ifPresent(notices::add);
        checkVersions(from, to, notices);
        checkProtection(from, to, notices);
        checkMemory(from, to, notices);
        checkContent(from, to, notices);
        checkFormats(from, to, notices);
        checkReplication(from, notices);
        notices.sort(WORST_FIRST);
        return new MigrationPreview(from, to, isResumed, notices);
    }

    /** Returns a notice if a clock of this side is ahead of the other side's. Expiry is copied as a point in time, so keys expire too early there. */
    private static Optional<Notice> clockAhead(Inventory side, Inventory other) {
        for (Inventory.Clock early : side.clocks()) {
            for (Inventory.Clock late : other.clocks()) {
                long millis = early.minAheadMillis() - late.maxAheadMillis();
                if (millis > MAX_CLOCK_DIFFERENCE_MILLIS) {
                    return Optional.of(
                            Notice.of(Kind.CLOCKS_DIFFER, early.server(), late.server(), Math.round(millis / 1e3)));
                }
            }
        }
        return Optional.empty();
    }

    private static void checkVersions(Inventory from, Inventory to, List<Notice> notices) {
        if (from.versions().stream()
                .anyMatch(version -> version.product() == ReportedVersion.Product.REDIS && !version.isAtLeast(4, 0))) {
            notices.add(Notice.of(Kind.TOO_OLD, from.name(), from.products()));
        } else if (!to.has(Ability.ABSOLUTE_RESTORE)) {
            notices.add(Notice.of(Kind.TOO_OLD, to.name(), to.products()));
        }
        if (!from.writeStop().usesRights()) {
            notices.add(Notice.of(Kind.NO_WAY_BACK, from.name(), from.products()));
        }
        if (!from.has(Ability.SCRIPT_EFFECTS)
                && from.writeStop().isDueToScripts()
                && from.refusedReplication().isEmpty()) {
            notices.add(Notice.of(Kind.SCRIPT_KEYS, from.name()));
        }
        if (!from.libraries().isEmpty() && !to.has(Ability.FUNCTIONS)) {
            notices.add(Notice.of(Kind.FUNCTIONS_MISSING, to.name(), to.products()));
        }
    }

    private static void checkProtection(Inventory from, Inventory to, List<Notice> notices) {
        if (!to.layout().masters().stream().allMatch(Layout.Master::hasReplicas)) {
            notices.add(Notice.of(Kind.NO_REPLICAS, to.name()));
        }
        if (to.users().isOpen() && !from.users().isOpen()) {
            notices.add(Notice.of(Kind.NO_PASSWORD, to.name()));
        }
        Set<String> users = to.users().names();
        if (!users.isEmpty() && !users.containsAll(from.users().names())) {
            notices.add(Notice.of(
                    Kind.USERS_MISSING, to.name(), missing(from.users().names(), users)));
        }
    }

    /** Adds a notice if a target master lacks memory or evicts keys. Assumes that the data spread evenly over the slots. */
    private static void checkMemory(Inventory from, Inventory to, List<Notice> notices) {
        boolean hasSlots = from.layout().isCluster() || to.layout().isCluster();
        for (Inventory.Memory master : to.memory()) {
            long needed = master.usedBytes()
                    - master.dataBytes()
                    + from.dataBytes() * master.slots() / HashSlot.COUNT
                    + (hasSlots ? BYTES_PER_SLOT * master.slots() : 0);
            if (master.maxMemoryBytes() > 0 && needed > master.maxMemoryBytes()) {
                notices.add(Notice.of(Kind.LOW_MEMORY, master.server(), needed, master.maxMemoryBytes()));
                return;
            }
        }
        if (to.memory().stream().anyMatch(master -> master.evicts() && master.maxMemoryBytes() > 0)) {
            notices.add(Notice.of(Kind.TARGET_EVICTS, to.name()));
        }
    }

    /** A migration deletes no key in a database that its source does not have. */
    private static void checkTargetKeys(Inventory from, Inventory to, List<Notice> notices) {
        SortedMap<Integer, Long> beyond = to.keys().tailMap(from.databases());
        long replaced = to.allKeys()
                - beyond.values().stream().mapToLong(Long::longValue).sum();
        if (replaced > 0) {
            notices.add(Notice.of(Kind.TARGET_NOT_EMPTY, to.name(), replaced));
        }
        if (!beyond.isEmpty()) {
            notices.add(Notice.of(Kind.TARGET_KEYS_STAY, to.name(), missing(beyond.keySet(), Set.of()), from.name()));
        }
    }

    private static void checkContent(Inventory from, Inventory to, List<Notice> notices) {
        SortedMap<Integer, Long> beyond = from.keys().tailMap(to.databases());
        if (!beyond.isEmpty()) {
            notices.add(Notice.of(Kind.DATABASES, to.name(), missing(beyond.keySet(), Set.of())));
        }
        if (!to.modules().containsAll(from.modules())) {
            notices.add(Notice.of(Kind.MODULES_MISSING, to.name(), missing(from.modules(), to.modules())));
        }
        if (from.expiringHashes() > 0 && !to.hasFieldExpiry()) {
            notices.add(Notice.of(Kind.FIELD_EXPIRY, to.name()));
        }
        if (PositionKeys.count(from.layout(), to.layout()) > 1) {
            notices.add(Notice.of(Kind.POSITION_KEYS, to.name(), HashSlot.COUNT, PositionKeys.PREFIX));
        }
        if (to.layout().isCluster() && !from.layout().isCluster()) {
            notices.add(Notice.of(Kind.BECOMES_CLUSTER));
        }
        if (from.writeStop().usesRights()) {
            checkWayBack(from, to, notices);
        }
    }

    private static void checkWayBack(Inventory from, Inventory to, List<Notice> notices) {
        if (to.has(Ability.FUNCTIONS) && !from.has(Ability.FUNCTIONS)) {
            notices.add(Notice.of(Kind.WAY_BACK_FUNCTIONS, from.name()));
        }
        if (to.hasFieldExpiry() && !from.hasFieldExpiry()) {
            notices.add(Notice.of(Kind.WAY_BACK_FIELD_EXPIRY, from.name()));
        }
        if (to.databases() > from.databases()) {
            notices.add(Notice.of(Kind.WAY_BACK_DATABASES, from.name(), from.databases()));
        }
        if (!from.modules().containsAll(to.modules())) {
            notices.add(Notice.of(Kind.WAY_BACK_MODULES, from.name(), missing(to.modules(), from.modules())));
        }
    }

    private static void checkFormats(Inventory from, Inventory to, List<Notice> notices) {
        checkFormats(from, to, Kind.NEWER_SOURCE, Kind.FEATURES_MISSING, notices);
        if (from.writeStop().usesRights()) {
            checkFormats(to, from, Kind.WAY_BACK_FORMAT, Kind.WAY_BACK_FEATURES, notices);
        }
    }

    private static void checkFormats(
            Inventory writer, Inventory reader, Kind newer, Kind missing, List<Notice> notices) {
        // a replica ignores this setting, but the writes of a migration come from a client
        if (reader.formats().convertsBitmaps() && !writer.formats().convertsBitmaps()) {
            notices.add(Notice.of(Kind.CONVERTS_BITMAPS, reader.name(), writer.name()));
        }
        if (reader.formats().mayRefuseValuesOf(writer.formats())) {
            notices.add(Notice.of(newer, writer.name(), reader.name()));
        }
        List<DataFeature> lacked = reader.formats().lackedOf(writer.formats());
        if (!lacked.isEmpty()) {
            notices.add(Notice.of(
                    missing,
                    reader.name(),
                    lacked.stream().map(DataFeature::term).collect(Collectors.joining(", "))));
        }
    }

    /** The preview with one more notice. */
    public MigrationPreview with(Notice notice) {
        return new MigrationPreview(
                from,
                to,
                isResumed,
                Stream.concat(notices.stream(), Stream.of(notice))
                        .sorted(WORST_FIRST)
                        .toList(),
                serverRisks);
    }

    private static String missing(Set<?> all, Set<?> present) {
        return all.stream()
                .filter(one -> !present.contains(one))
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
    }

    private static void checkReplication(Inventory from, List<Notice> notices) {
        if (from.refusedReplication().isPresent()) {
            notices.add(Notice.of(
                    Kind.NO_REPLICATION, from.name(), from.refusedReplication().get()));
            return;
        }
        if (from.backlogBytes() > 0 && from.backlogBytes() < SMALL_BACKLOG) {
            notices.add(Notice.of(Kind.SHORT_BACKLOG, from.name(), from.backlogBytes()));
        }
        if (from.isCountingReplicas()) {
            notices.add(Notice.of(Kind.COUNTS_AS_REPLICA, from.name()));
        }
    }

    /** Returns the risks and refusals that are not accepted and therefore prevent the start. */
    public List<Notice> obstacles(Set<Kind> accepted) {
        return notices.stream()
                .filter(notice -> notice.kind().level().compareTo(Notice.Level.RISK) >= 0
                        && !accepted.contains(notice.kind().acceptedAs()))
                .toList();
    }

    public MigrationPreview withServerRisks(List<Notice> risks) {
        return new MigrationPreview(from, to, isResumed, notices, risks);
    }

    /** All risks that the user must accept for a switch. */
    public List<Notice> switchRisks() {
        return Stream.concat(switchRisk().stream(), serverRisks.stream()).toList();
    }

    /** Why the program cannot stop the writes of the applications in a switch; empty if it can. */
    public Optional<Notice> switchRisk() {
        return refusedPause()
                .or(() -> Optional.of(Notice.of(Kind.SCRIPTS_NOT_STOPPED, from.name(), from.products()))
                        .filter(any -> from.writeStop() == WriteStop.MIN_REPLICAS_DESPITE_SCRIPTS))
                .or(() -> Optional.of(from.users().writingBySelector())
                        .filter(users -> !users.isEmpty())
                        .map(users -> Notice.of(Kind.SELECTORS, from.name(), missing(users, Set.of()))));
    }

    /** Why the program cannot even pause the applications' writes; empty if it can. */
    public Optional<Notice> refusedPause() {
        return from.refusedReplication()
                .map(why -> why.toUpperCase(Locale.ROOT).matches(".*[`']COMMAND[|`'].*") ? "COMMAND" : "PSYNC")
                .or(from::refusedSwitch)
                .map(command -> Notice.of(Kind.WRITES_NOT_STOPPED, from.name(), command));
    }

    /**
     * About how long the copy and the first comparison take.
     *
     * @param keysPerSecond the user's limit; 0 for none
     */
    public long expectedMillis(long keysPerSecond) {
        long rateLimit = keysPerSecond == 0 ? Long.MAX_VALUE : keysPerSecond;
        long compared = Math.min(rateLimit, COMPARED_KEYS_PER_SECOND);
        long copied = from.refusedReplication().isPresent() ? compared : Math.min(rateLimit, KEYS_PER_SECOND);
        return 1_000 * from.allKeys() / copied
                + 1_000 * from.allKeys() / compared
                + 2_000 * from.dataBytes() / BYTES_PER_SECOND
                + 1_000;
    }
}
