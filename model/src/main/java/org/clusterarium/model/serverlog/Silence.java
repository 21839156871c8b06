package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The start or the end of an {@link Absence}, as evidence for the replay.
 *
 * @param isDated whether it happened at this moment. If not, it was only noticed then
 */
record Silence(long micros, Identity server, Kind kind, boolean isDated, Role role) {

    /** What the server was when it fell silent. */
    enum Role {
        /** Sentinels send clients to it, and to no other. */
        NAMED_MASTER,
        MASTER,
        /** A replica, or not known. */
        OTHER
    }

    /** What the logs show from this moment on. */
    enum Kind {
        /** Its process has ended, or its links have closed. */
        GONE,
        /** Its witnesses have lost it. It may hang, or be cut off. */
        LOST,
        /** It answers again, but perhaps as a replica, and Sentinels are replacing it. */
        RETURNING,
        /** Sentinels have not agreed that it is down, so others may reach it. */
        SUSPECTED,
        OVER
    }

    /** The borders of all absences of servers, in order of time. A Sentinel is no server, and must not be drawn as a dead master. */
    static List<Silence> of(Entries entries, List<Absence> absences, List<Promotion> promotions) {
        Map<Identity, NavigableMap<Long, Promotion>> takeovers = new HashMap<>();
        for (Promotion promotion : promotions) {
            if (promotion.former != null) {
                takeovers
                        .computeIfAbsent(promotion.former, _ -> new TreeMap<>())
                        .put(promotion.micros(), promotion);
            }
        }
        List<Identity> sentinels = entries.byServer().stream()
                .flatMap(own -> own.stream().limit(1))
                .map(Entry::by)
                .filter(writer -> writer.log != null && writer.log.isSentinel())
                .toList();
        List<Silence> found = new ArrayList<>();
        for (Absence absence : absences) {
            if (!sentinels.contains(absence.server) && !absence.isReportedAs("sentinel")) {
                Optional<Promotion> takeover = Optional.ofNullable(takeovers.get(absence.server))
                        .map(all -> all.ceilingEntry(absence.startMicros()))
                        .map(Map.Entry::getValue)
                        .filter(one -> one.belongsTo(absence));
                found.add(new Silence(
                        absence.stopMicros(),
                        absence.server,
                        kind(entries, absence, takeover.isPresent()),
                        absence.isStopDated(),
                        role(absence, takeover)));
                addEnd(found, absence, takeover);
            }
        }
        found.sort(Comparator.comparingLong(Silence::micros));
        return found;
    }

    private static void addEnd(List<Silence> found, Absence absence, Optional<Promotion> takeover) {
        Entry end = absence.end;
        if (end != null) {
            boolean isOwn = end.is(RemarkKind.READY);
            long overMicros = takeover.filter(one -> one.isToldBySentinel() && !isOwn)
                    .map(one -> Math.max(one.micros(), end.micros()))
                    .orElse(end.micros());
            if (end.micros() < overMicros) {
                found.add(new Silence(end.micros(), absence.server, Kind.RETURNING, false, Role.NAMED_MASTER));
            }
            found.add(new Silence(overMicros, absence.server, Kind.OVER, isOwn, Role.OTHER));
        }
    }

    private static Role role(Absence absence, Optional<Promotion> takeover) {
        if (absence.isReportedAs("master")
                || takeover.filter(Promotion::isBySentinel).isPresent()) {
            return Role.NAMED_MASTER;
        }
        return absence.isOfMaster || takeover.isPresent() ? Role.MASTER : Role.OTHER;
    }

    private static Kind kind(Entries entries, Absence absence, boolean isReplaced) {
        if (absence.hasProcessEnded() || absence.lostLink != null) {
            return Kind.GONE;
        } else if (absence.isReportedAs("master") && !absence.isAgreedBySentinels() && !isReplaced) {
            return Kind.SUSPECTED;
        }
        // no server logs a lost link if a master dies together with its replicas, but its own log ends
        boolean hasLogEnded =
                absence.server.log != null && !entries.hasLineAfter(absence.server, absence.startMicros());
        return absence.end == null && hasLogEnded ? Kind.GONE : Kind.LOST;
    }
}
