package org.clusterarium.model.serverlog;

import java.util.List;

/**
 * Finds masters that have probably been removed from their cluster. Old servers do not log CLUSTER RESET. Such a node alone calls the cluster down, and the
 * others never miss it. One that is cut off would be marked as failed.
 */
final class Removals {
    /** A failure that begins this soon after the line may have caused it. Other nodes need the node timeout to notice one. */
    private static final long NEAR_MICROS = 60 * Entries.SECOND;

    private Removals() {}

    /** The lines in which these nodes call the cluster down, in the order of time. */
    static List<Entry> probable(Entries entries) {
        List<Entry> alone = ClusterOutages.find(entries).stream()
                .filter(outage -> outage.periods().size() == 1)
                .flatMap(outage -> outage.lasting().stream())
                .map(ClusterOutages.Period::start)
                .filter(down -> ClusterOutages.isWithoutFailedNode(entries, down))
                .filter(down -> entries.between(Long.MIN_VALUE, down.micros())
                        .anyMatch(other -> other.by() != down.by() && other.is(RemarkKind.CLUSTER_STATE)))
                .toList();
        List<Absence> absences = alone.isEmpty() ? List.of() : AbsenceFinder.find(entries);
        return alone.stream()
                .filter(down -> absences.stream().noneMatch(absence -> mayExplain(absence, down)))
                .toList();
    }

    private static boolean mayExplain(Absence absence, Entry down) {
        return absence.report != null
                && absence.endMicros() >= down.micros()
                && (absence.server == down.by() || absence.startMicros() <= down.micros() + NEAR_MICROS);
    }

    /** Whether another node has run on, and its next line is about a later failure. It would have called the cluster down too, if most masters had died. */
    static boolean isConfirmed(Entries entries, Entry down) {
        return entries.byServer().stream()
                .flatMap(own -> own.stream()
                        .filter(entry -> entry.micros() > down.micros() + Entries.SECOND)
                        .limit(1))
                .anyMatch(next -> next.by() != down.by()
                        && next.is(RemarkKind.AGREED, RemarkKind.TOLD, RemarkKind.VOTED, RemarkKind.MASTER_LOST));
    }
}
