package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A replica became a master. Several logs may tell the same promotion, each with other details. */
final class Promotion {
    /** Sentinels learn of a promotion at different times. */
    private static final long SAME_MICROS = 60 * Entries.SECOND;

    /** A promotion this soon after the return of the master still belongs to its absence, because an election that has begun goes on. */
    private static final long AFTER_RETURN_MICROS = 5 * Entries.SECOND;

    private static final Pattern SWITCH = Pattern.compile("(\\S+) (\\S+) (\\d{1,5}) \\S+ \\d+");
    private static final Pattern OF_MASTER = Pattern.compile(".* @ (\\S+) (\\S+) (\\d{1,5})");

    final Identity successor;
    final List<Entry> evidence = new ArrayList<>();

    /** The former master; null if no line names it. */
    @Nullable
    Identity former;

    /** What Sentinels call the master; empty without Sentinels. */
    String masterName = "";

    private Promotion(Identity successor) {
        this.successor = successor;
    }

    long micros() {
        return evidence.getFirst().micros();
    }

    /** Whether {@link #micros} is the time of the promotion. If not, it happened at an unknown time before. */
    boolean hasKnownTime() {
        return !evidence.getFirst().is(RemarkKind.REPLACED);
    }

    /** Whether {@link #micros} is the time at which a Sentinel noticed the promotion. That can be seconds after it. */
    boolean isToldBySentinel() {
        return evidence.getFirst().is(RemarkKind.EVENT);
    }

    boolean isBySentinel() {
        return !masterName.isEmpty()
                || evidence.stream().anyMatch(entry -> entry.remark().isSentBySentinel());
    }

    /** Whether it came early enough to be a result of this absence of the former master. */
    boolean belongsTo(Absence absence) {
        return micros() - (absence.report == null ? 0 : AFTER_RETURN_MICROS) <= absence.endMicros();
    }

    /** All promotions that the logs prove, in order of time. */
    static List<Promotion> find(Entries entries, List<Absence> absences) {
        List<Promotion> found = new ArrayList<>();
        Identities identities = entries.identities;
        for (Entry entry : entries.all()) {
            Remark remark = entry.remark();
            switch (entry.kind()) {
                case WON, TAKEOVER, TOLD_TO_LEAD -> add(found, entry.by(), entry.master(), entry);
                case REPLACED ->
                    add(found, identities.withId(remark.other()), identities.withId(remark.subject()), entry);
                case FOLLOWS -> addIfElected(found, entries, entry);
                case EVENT -> addEvent(found, identities, entry);
                default -> {}
            }
        }
        for (Promotion promotion : found) {
            if (promotion.former == null && promotion.isUnaskedElection(entries)) {
                promotion.former = onlyFailedMaster(entries, absences, found, promotion.micros());
            }
        }
        return found;
    }

    private boolean isUnaskedElection(Entries entries) {
        return evidence.getFirst().is(RemarkKind.WON)
                && entries.of(successor, micros() - Failovers.REQUEST_MICROS, micros())
                        .noneMatch(entry -> entry.is(RemarkKind.FAILOVER_REQUESTED, RemarkKind.FAILOVER_FORCED));
    }

    /** Only replicas of a failed master are elected. Null unless exactly one node can be that master. */
    private static @Nullable Identity onlyFailedMaster(
            Entries entries, List<Absence> absences, List<Promotion> promotions, long micros) {
        List<Identity> failed = absences.stream()
                .filter(one -> one.report != null && one.report.micros() <= micros && micros <= one.endMicros())
                .filter(one -> one.isOfMaster || !entries.hasLineBefore(one.server, one.startMicros()))
                .filter(one -> promotions.stream()
                        .noneMatch(other -> other.former == one.server
                                && other.micros() >= one.startMicros()
                                && other.micros() <= one.endMicros()))
                .map(one -> one.server)
                .toList();
        return failed.size() == 1 ? failed.getFirst() : null;
    }

    /**
     * Adds a promotion if a master follows the replica that has just asked for a manual failover.
     * Following alone proves nothing: a master also does that when it has given away its last slot.
     */
    private static void addIfElected(List<Promotion> found, Entries entries, Entry follows) {
        Identity successor = entries.identities.withId(follows.remark().subject());
        boolean wasAsked = entries.of(follows.by(), follows.micros() - 10 * Entries.SECOND, follows.micros())
                .anyMatch(entry -> entry.is(RemarkKind.HANDOVER_REQUESTED)
                        && entry.remark().subject().equals(follows.remark().subject()));
        if (wasAsked) {
            add(found, successor, follows.by(), follows);
        }
    }

    private static void addEvent(List<Promotion> found, Identities identities, Entry entry) {
        boolean isSwitch = entry.remark().isEvent("+switch-master");
        Matcher parts = (isSwitch ? SWITCH : OF_MASTER).matcher(entry.remark().other());
        if ((isSwitch || entry.remark().isEvent("+promoted-slave")) && parts.matches()) {
            Identity former =
                    identities.at(parts.group(2) + ":" + parts.group(3)).orElse(null);
            identities
                    .subjectOf(entry.remark())
                    .filter(successor -> successor != former)
                    .ifPresent(successor -> add(found, successor, former, entry).masterName = parts.group(1));
        }
    }

    private static Promotion add(List<Promotion> found, Identity successor, @Nullable Identity former, Entry entry) {
        for (Promotion known : found.reversed()) {
            if (entry.micros() - known.micros() > SAME_MICROS && !entry.is(RemarkKind.REPLACED)) {
                break;
            } else if (known.isToldAgain(successor, former, entry)) {
                // prefer the former master that a Sentinel names: the replica may still have followed an earlier one
                known.former =
                        known.former == null || former != null && entry.is(RemarkKind.EVENT) ? former : known.former;
                if (known.evidence.stream().noneMatch(one -> one.kind() == entry.kind())) {
                    known.evidence.add(entry);
                }
                return known;
            } else if (known.former == successor) {
                break;
            }
        }
        Promotion promotion = new Promotion(successor);
        promotion.former = former;
        promotion.evidence.add(entry);
        found.add(promotion);
        return promotion;
    }

    /**
     * Whether the line is about this promotion. A second line from the successor means a new one, because a server logs each of its promotions once.
     * The exception is {@link RemarkKind#REPLACED}, which comes when the former master returns.
     */
    private boolean isToldAgain(Identity otherSuccessor, @Nullable Identity otherFormer, Entry entry) {
        if (entry.is(RemarkKind.REPLACED)) {
            return otherSuccessor == successor
                    && (former == null || former == otherFormer || entry.micros() - micros() <= SAME_MICROS);
        }
        boolean isSecondOwnLine =
                entry.by() == successor && evidence.stream().anyMatch(known -> known.by() == successor);
        return otherSuccessor == successor && !isSecondOwnLine;
    }
}
