package org.clusterarium.model.serverlog;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.serverlog.Claim.Kind;
import org.clusterarium.model.trace.Disruption;

/** Explains promotions: a client asked for them, or the master was away. */
final class Failovers {
    private static final long SECOND = Entries.SECOND;

    /** A cluster gives up a requested failover after five seconds. */
    static final long REQUEST_MICROS = 6 * SECOND;

    /** A person who promotes a replica lets its master follow it within this time. */
    private static final long STEP_DOWN_MICROS = 60 * SECOND;

    private final Entries entries;
    private final Absences absences;
    private final Obstacles obstacles;
    private final LoggedOutages outages;
    private final Set<Absence> replaced = new HashSet<>();
    private final Set<Entry> usedRequests = new HashSet<>();

    Failovers(Entries entries, Absences absences, Obstacles obstacles, LoggedOutages outages) {
        this.outages = outages;
        this.obstacles = obstacles;
        this.entries = entries;
        this.absences = absences;
    }

    /** Whether an outcome of {@link #explain} has told that a replica took over during this absence. */
    boolean isReplaced(Absence absence) {
        return replaced.contains(absence);
    }

    Draft explain(Promotion promotion) {
        Optional<Absence> absence = absences.begunBy(promotion.former, promotion.micros())
                .filter(one -> !replaced.contains(one))
                .findFirst()
                .filter(promotion::belongsTo);
        boolean isSecondMaster = absence.isEmpty() && mayHaveKeptItsMaster(promotion);
        Draft draft = new Draft(
                new Claim(
                        Kind.FAILOVER,
                        promotion.successor.name(),
                        promotion.former == null ? "" : promotion.former.name(),
                        isSecondMaster ? 1 : 0),
                absence.map(Absence::startMicros).orElse(promotion.micros()));
        addRequest(draft, promotion);
        draft.isPlanned = !draft.causes.isEmpty();
        absence.filter(one -> draft.causes.isEmpty() || promotion.micros() <= one.endMicros())
                .ifPresent(one -> {
                    replaced.add(one);
                    draft.because(one, entries);
                    if (draft.isPlanned) {
                        // why a client had to step in
                        obstacles.addTo(draft, one, promotion.micros());
                    }
                    draft.isPlanned = false;
                    if (promotion.hasKnownTime()) {
                        outages.of(one)
                                .flatMap(outage -> length(outage, one.server, promotion))
                                .ifPresent(draft.notes::add);
                    }
                    if (one.end != null) {
                        draft.notes.add(Claim.of(Kind.CAME_BACK, one.server));
                    }
                });
        if (draft.causes.isEmpty()
                && promotion.evidence.stream().anyMatch(entry -> entry.remark().isSentBySentinel())) {
            draft.causes.add(Claim.of(Kind.SENTINEL_ORDERED, promotion.successor));
        } else if (draft.causes.isEmpty()
                && promotion.evidence.stream().anyMatch(entry -> entry.is(RemarkKind.TOLD_TO_LEAD))) {
            draft.causes.add(Claim.of(Kind.PROMOTED_BY_CLIENT, promotion.successor));
        }
        entries.of(promotion.successor, promotion.micros() - REQUEST_MICROS, promotion.micros())
                .filter(entry -> entry.is(RemarkKind.ELECTION))
                .forEach(draft.evidence::add);
        draft.evidence.addAll(promotion.evidence);
        return draft;
    }

    /** Whether a replica got REPLICAOF NO ONE from no Sentinel and no FAILOVER command, and no log shows that its master then stepped down. */
    private boolean mayHaveKeptItsMaster(Promotion promotion) {
        Identity former = promotion.former;
        boolean isByHand = promotion.evidence.stream()
                .anyMatch(entry -> entry.is(RemarkKind.TOLD_TO_LEAD)
                        && !entry.remark().isSentBySentinel()
                        && !entry.remark().other().contains(" cmd=exec")
                        && !entry.remark().other().startsWith("failover request"));
        return former != null
                && isByHand
                && promotion.masterName.isEmpty()
                && entries.of(former, promotion.micros() - REQUEST_MICROS, promotion.micros() + STEP_DOWN_MICROS)
                        .noneMatch(entry -> entry.is(RemarkKind.TOLD_TO_FOLLOW));
    }

    private void addRequest(Draft draft, Promotion promotion) {
        long micros = promotion.micros();
        boolean hasSentinels = !promotion.masterName.isEmpty();
        entries.between(micros - (hasSentinels ? 3 : 1) * REQUEST_MICROS, micros).toList().reversed().stream()
                .filter(entry -> !usedRequests.contains(entry))
                .forEach(entry -> request(entry, promotion).ifPresent(cause -> {
                    usedRequests.add(entry);
                    // only the latest request is the cause: an earlier one of another kind has failed
                    if (draft.causes.isEmpty()) {
                        draft.because(cause, entry);
                    }
                }));
    }

    private Optional<Claim> request(Entry entry, Promotion promotion) {
        Remark remark = entry.remark();
        if (entry.is(RemarkKind.SENTINEL_REQUESTED)) {
            boolean isAborted = entries.of(entry.by(), entry.micros(), promotion.micros())
                    .anyMatch(later -> later.remark().subject().startsWith("-failover-abort"));
            return Optional.of(Claim.of(Kind.SENTINEL_REQUESTED, entry.by()))
                    .filter(any -> remark.subject().equals(promotion.masterName) && !isAborted);
        }
        Identity asked =
                entry.is(RemarkKind.HANDOVER_REQUESTED) ? entries.identities.withId(remark.subject()) : entry.by();
        boolean hasTimedOut = entries.of(entry.by(), entry.micros(), promotion.micros())
                .anyMatch(later -> later.is(RemarkKind.FAILOVER_TIMED_OUT));
        return asked != promotion.successor || hasTimedOut
                ? Optional.empty()
                : requestKind(remark).map(kind -> Claim.of(kind, asked));
    }

    private static Optional<Kind> requestKind(Remark remark) {
        return switch (remark.kind()) {
            case FAILOVER_REQUESTED, HANDOVER_REQUESTED -> Optional.of(Kind.REQUESTED);
            case FAILOVER_FORCED -> Optional.of(Kind.FORCED);
            case TAKEOVER -> Optional.of(Kind.TAKEN_OVER);
            case HANDED_OVER -> Optional.of(Kind.HANDED_OVER);
            case TOLD_TO_LEAD -> {
                if (remark.other().startsWith("failover request")) {
                    yield Optional.of(Kind.HANDED_OVER);
                }
                // a Sentinel may lack the right to name its connection, but sends the command in a transaction
                boolean isSentinel = remark.isSentBySentinel() || remark.other().contains(" cmd=exec");
                yield Optional.of(Kind.PROMOTED_BY_HAND)
                        .filter(any -> !isSentinel && remark.other().contains(" cmd="));
            }
            default -> Optional.empty();
        };
    }

    /** Words the length of the outage. Empty if neither this promotion nor an earlier return of the master has ended it. */
    private static Optional<Claim> length(Disruption outage, Identity master, Promotion promotion) {
        Kind kind;
        if (outage.start().earliestMicros() < outage.fromMicros() - 1) {
            kind = Kind.BEGINNING_UNKNOWN;
        } else {
            kind = promotion.isToldBySentinel() ? Kind.WRITES_STOPPED_AT_MOST : Kind.WRITES_STOPPED;
        }
        return Optional.of(Claim.of(kind, master, outage.toMicros() - outage.fromMicros()))
                .filter(_ -> outage.toMicros() <= promotion.micros());
    }
}
