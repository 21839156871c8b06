package org.clusterarium.model.serverlog;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.serverlog.Claim.Kind;

/** Finds why no replica took over. */
final class Obstacles {
    /** Sentinels that agree say so within a second or two. */
    private static final long AGREEMENT_MICROS = 5 * Entries.SECOND;

    private final Entries entries;
    private final Set<Entry> explained = new HashSet<>();

    Obstacles(Entries entries) {
        this.entries = entries;
    }

    /** Adds what has kept the replicas of an absent master from taking over. */
    void addTo(Draft draft, Absence absence) {
        addTo(draft, absence, absence.endMicros());
    }

    /** Adds what has kept them from it up to a moment. */
    void addTo(Draft draft, Absence absence, long untilMicros) {
        entries.between(absence.startMicros(), Math.min(untilMicros, absence.endMicros()))
                .filter(entry -> isAbout(entry, absence.server))
                .forEach(entry -> cause(entry).ifPresent(cause -> {
                    draft.because(cause, entry);
                    explained.add(entry);
                }));
        Entry report = absence.report;
        if (report != null && report.remark().isEvent("+sdown") && absence.isOfMaster) {
            addSentinelObstacles(draft, absence, report, Math.min(untilMicros, absence.endMicros()));
        }
    }

    private void addSentinelObstacles(Draft draft, Absence absence, Entry report, long untilMicros) {
        if (!absence.isAgreedBySentinels() && untilMicros - report.micros() > AGREEMENT_MICROS) {
            draft.because(Claim.of(Kind.NO_QUORUM, report.by()), report);
        }
    }

    /** Outcomes for failed attempts that {@link #addTo} has not tied to a master, unless a promotion followed soon. */
    List<Draft> others(List<Promotion> promotions) {
        Map<Identity, Draft> drafts = new LinkedHashMap<>();
        for (Entry entry : entries.all()) {
            Optional<Claim> cause = explained.contains(entry) ? Optional.empty() : cause(entry);
            if (cause.isPresent()
                    && !entry.is(RemarkKind.DENIED)
                    && promotions.stream().noneMatch(one -> isResultOf(one, entry))) {
                drafts.computeIfAbsent(entry.by(), by -> new Draft(Claim.of(Kind.NO_TAKEOVER, by), entry.micros()))
                        .because(cause.get(), entry);
            }
        }
        return List.copyOf(drafts.values());
    }

    private boolean isResultOf(Promotion promotion, Entry attempt) {
        return promotion.micros() > attempt.micros() - AGREEMENT_MICROS
                && promotion.micros() - attempt.micros() < 120 * AGREEMENT_MICROS
                && (promotion.successor == attempt.by()
                        || promotion.former != null && isAbout(attempt, promotion.former));
    }

    private boolean isAbout(Entry entry, Identity master) {
        return switch (entry.kind()) {
            case EVENT -> entries.identities.subjectOf(entry.remark()).orElse(null) == master;
            case DENIED ->
                entries.of(
                                entries.identities.withId(entry.remark().subject()),
                                entry.micros() - Entries.SECOND,
                                entry.micros())
                        .anyMatch(asked -> asked.is(RemarkKind.ELECTION) && asked.master() == master);
            default -> entry.master() == master;
        };
    }

    private Optional<Claim> cause(Entry entry) {
        Identity by = entry.by();
        return Optional.ofNullable(
                switch (entry.kind()) {
                    case TOO_OLD -> Claim.of(Kind.TOO_OLD, by);
                    case ELECTION_EXPIRED -> Claim.of(Kind.TOO_FEW_VOTES, by);
                    case DENIED ->
                        Claim.of(
                                Kind.VOTE_DENIED,
                                entries.identities.withId(entry.remark().subject()),
                                by.name());
                    case FAILOVER_TIMED_OUT -> entry.remark().role() == 'S' ? Claim.of(Kind.REQUESTED, by) : null;
                    case EVENT ->
                        switch (entry.remark().subject()) {
                            case "-failover-abort-not-elected" -> Claim.of(Kind.NO_LEADER, by);
                            case "-failover-abort-no-good-slave" -> Claim.of(Kind.NO_GOOD_REPLICA, by);
                            default -> null;
                        };
                    default -> null;
                });
    }
}
