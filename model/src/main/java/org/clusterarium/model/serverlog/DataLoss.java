package org.clusterarium.model.serverlog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.serverlog.Claim.Kind;

/** Finds masters that restarted with less data than they had, and replicas that then copied them. */
final class DataLoss {
    /** Replicas ask a restarted master for a copy at once, but a large copy takes a while. */
    private static final long COPY_MICROS = 300 * Entries.SECOND;

    private final Entries entries;

    DataLoss(Entries entries) {
        this.entries = entries;
    }

    /** The outcome for a master that came back without being replaced; empty if the logs show no loss. */
    Optional<Draft> after(Absence absence) {
        Entry ready = absence.end;
        if (ready == null || !absence.isOfMaster) {
            return Optional.empty();
        } else if (absence.restart == null || !ready.is(RemarkKind.READY)) {
            return emptyCopy(absence, ready);
        }
        List<Entry> startupEntries = entries.of(absence.server, absence.restart.micros(), ready.micros())
                .toList();
        boolean hasSnapshot = startupEntries.stream().anyMatch(entry -> entry.is(RemarkKind.SNAPSHOT_LOADED));
        boolean hasNoKeys = startupEntries.stream()
                .anyMatch(entry ->
                        entry.is(RemarkKind.KEYS_LOADED) && entry.remark().number() == 0);
        boolean ranBefore = absence.lostLink != null || entries.hasLineBefore(absence.server, absence.restart.micros());
        if (!ranBefore
                || startupEntries.stream().anyMatch(entry -> entry.is(RemarkKind.AOF_LOADED))
                || becomesReplica(absence, ready)) {
            return Optional.empty();
        }
        Map<String, Entry> copies = firstFullSyncs(absence, ready);
        if (hasSnapshot && !hasNoKeys) {
            Entry exit = absence.exit;
            boolean hasSaved = exit != null
                    && exit.is(RemarkKind.ENDED)
                    && entries.of(absence.server, exit.micros() - COPY_MICROS, exit.micros())
                            .anyMatch(entry -> entry.is(RemarkKind.FINAL_SAVE));
            return hasSaved || copies.isEmpty()
                    ? Optional.empty()
                    : Optional.of(draft(Kind.ROLLED_BACK, absence, copies));
        }
        Map<String, Entry> losers = new TreeMap<>(copies);
        losers.values().removeIf(copy -> hadRestartedEmpty(copy, absence));
        Draft draft = draft(losers.isEmpty() ? Kind.EMPTY_MASTER : Kind.DATA_DROPPED, absence, losers);
        copies.values().stream().filter(copy -> !losers.containsValue(copy)).forEach(draft.evidence::add);
        return Optional.of(draft);
    }

    /** The loss of a master that a replica copied first, and then still replaced by an election. */
    Optional<Draft> beforeTakeover(Absence absence) {
        return after(absence)
                .filter(loss -> loss.result.kind() == Kind.DATA_DROPPED || loss.result.kind() == Kind.EMPTY_MASTER)
                .filter(loss -> loss.evidence.stream()
                        .anyMatch(entry -> entry.is(RemarkKind.SYNCED_FULLY, RemarkKind.COPY_SENT)));
    }

    /** Whether a replica had itself started without keys while its master was away, so that the copy took nothing from it. */
    private boolean hadRestartedEmpty(Entry copy, Absence ofMaster) {
        List<Entry> own = entries.of(copy.by(), ofMaster.startMicros(), copy.micros())
                .dropWhile(entry -> !entry.is(RemarkKind.STARTING))
                .takeWhile(entry -> !entry.is(RemarkKind.READY))
                .toList();
        boolean hasLoaded = own.stream().anyMatch(entry -> entry.is(RemarkKind.SNAPSHOT_LOADED, RemarkKind.AOF_LOADED));
        return copy.is(RemarkKind.SYNCED_FULLY)
                && !own.isEmpty()
                && (!hasLoaded
                        || own.stream().noneMatch(entry -> entry.is(RemarkKind.AOF_LOADED))
                                && own.stream()
                                        .anyMatch(entry -> entry.is(RemarkKind.KEYS_LOADED)
                                                && entry.remark().number() == 0));
    }

    private Draft draft(Kind result, Absence absence, Map<String, Entry> copies) {
        Draft draft =
                new Draft(Claim.of(result, absence.server, String.join(", ", copies.keySet())), absence.startMicros());
        draft.because(absence, entries);
        if (result != Kind.ROLLED_BACK) {
            draft.causes.add(Claim.of(Kind.RESTARTED_EMPTY, absence.server));
        }
        draft.evidence.addAll(copies.values());
        return draft;
    }

    /** Whether the restarted master became a replica before it sent any full sync. Another server has then replaced it meanwhile. */
    private boolean becomesReplica(Absence absence, Entry ready) {
        return entries.of(absence.server, ready.micros(), ready.micros() + 60 * Entries.SECOND)
                .filter(entry -> entry.is(RemarkKind.CONNECTS, RemarkKind.COPY_SENT, RemarkKind.STARTING))
                .findFirst()
                .filter(entry -> entry.is(RemarkKind.CONNECTS))
                .isPresent();
    }

    /** The first copy that each replica got from this run of the master. The master's log is used only if no replica's log tells it. */
    private Map<String, Entry> firstFullSyncs(Absence absence, Entry ready) {
        long until = entries.of(absence.server, ready.micros() + 1, ready.micros() + COPY_MICROS)
                .filter(entry -> entry.is(RemarkKind.STARTING, RemarkKind.CONNECTS))
                .mapToLong(Entry::micros)
                .findFirst()
                .orElse(ready.micros() + COPY_MICROS);
        Map<String, Entry> copies = new TreeMap<>();
        entries.between(ready.micros(), until)
                .filter(entry -> entry.is(RemarkKind.SYNCED_FULLY) && entry.master() == absence.server)
                .forEach(entry -> copies.putIfAbsent(entry.by().name(), entry));
        if (copies.isEmpty()) {
            entries.of(absence.server, ready.micros(), until)
                    .filter(entry -> entry.is(RemarkKind.COPY_SENT))
                    .forEach(entry -> copies.putIfAbsent(entry.remark().subject(), entry));
        }
        return copies;
    }

    /** Finds a replica that got an empty copy. Without the master's log, only a replica of Redis 7.0 or newer logs how many keys its copy had. */
    private Optional<Draft> emptyCopy(Absence absence, Entry back) {
        if (absence.lostLink == null || !absence.hasProcessEnded()) {
            return Optional.empty();
        }
        Identity replica = absence.lostLink.by();
        return entries.of(replica, back.micros(), back.micros() + COPY_MICROS)
                .filter(entry -> entry.is(RemarkKind.KEYS_LOADED, RemarkKind.SYNCED_PARTIALLY, RemarkKind.STARTING))
                .findFirst()
                .filter(loaded -> loaded.is(RemarkKind.KEYS_LOADED)
                        && loaded.remark().number() == 0
                        && loaded.master() == absence.server)
                .map(loaded -> {
                    Draft draft =
                            new Draft(Claim.of(Kind.EMPTY_COPY, replica, absence.server.name()), absence.startMicros());
                    draft.because(absence, entries).evidence.add(loaded);
                    return draft;
                });
    }
}
