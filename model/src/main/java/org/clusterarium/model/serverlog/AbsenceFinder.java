package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.jspecify.annotations.Nullable;

/** Reads the entries of all logs in order, and finds the periods in which servers were away. */
final class AbsenceFinder {
    /** A failure report this soon after a return is an echo: it belongs to the absence that has just ended, and is ignored. */
    static final long ECHO_MICROS = 3 * Entries.SECOND;

    /** How late a line about an event can come. A node that hung reads old FAIL messages, and a Sentinel notices a restart only with its next INFO. */
    static final long LATE_NEWS_MICROS = 60 * Entries.SECOND;

    private final Entries entries;
    private final Identities identities;
    private final List<Absence> found = new ArrayList<>();
    private final Map<Identity, Absence> latestAbsences = new HashMap<>();
    /** Pairs of a Sentinel and a master that it has reset, and not heard of since. */
    private final Set<List<Identity>> resetMasters = new HashSet<>();

    private final Map<Identity, Entry> lostLinks = new HashMap<>();

    private AbsenceFinder(Entries entries) {
        this.entries = entries;
        identities = entries.identities;
    }

    /** All absences, in the order in which they were noticed. */
    static List<Absence> find(Entries entries) {
        AbsenceFinder finder = new AbsenceFinder(entries);
        for (Entry entry : entries.all()) {
            finder.readAboutWriter(entry);
            finder.readAboutOthers(entry);
        }
        return finder.found.stream()
                .filter(absence -> !isFalseAlarm(absence) && !finder.isFirstStart(absence))
                .toList();
    }

    /** Whether a replica that had just started was refused by a master that was only starting too, and whose log has nothing from before. */
    private boolean isFirstStart(Absence absence) {
        Entry refusal = absence.refusal;
        return refusal != null
                && absence.exit == null
                && absence.lostLink == null
                && absence.report == null
                && absence.endMicros() - refusal.micros() < ECHO_MICROS
                && !entries.hasLineBefore(absence.server, refusal.micros() - ECHO_MICROS)
                && entries.of(refusal.by(), refusal.micros() - ECHO_MICROS, refusal.micros())
                        .anyMatch(entry -> entry.is(RemarkKind.STARTING));
    }

    /** Whether only one Sentinel reported a replica as down, for less than a second. That happens when a failover closes the connections of Sentinels. */
    private static boolean isFalseAlarm(Absence absence) {
        return absence.report != null
                && isLoneReportOfReplica(absence)
                && absence.endMicros() - absence.report.micros() < Entries.SECOND;
    }

    private static boolean isLoneReportOfReplica(Absence absence) {
        return absence.report != null
                && absence.report.remark().event().type().equals("slave")
                && !absence.hasProcessEnded()
                && absence.witnesses.size() == 1;
    }

    private void readAboutWriter(Entry entry) {
        switch (entry.kind()) {
            case ENDED, CRASHED, OUT_OF_MEMORY, OOM_KILLED, GIVES_UP -> onExit(entry);
            case STARTING -> onStart(entry);
            case READY, SENTINEL_ID, FOLLOWS, TOLD_TO_FOLLOW, TOLD_TO_LEAD, WON, ASKED, FULL_SYNC, SYNCED_PARTIALLY ->
                onAnswer(entry.by(), entry);
            default -> {}
        }
    }

    private void readAboutOthers(Entry entry) {
        Optional<Identity> master = Optional.ofNullable(entry.master());
        String subject = entry.remark().subject();
        switch (entry.kind()) {
            case MASTER_LOST -> master.ifPresent(server -> onLostLink(server, entry));
            case REPLICA_LOST -> identities.at(subject).ifPresent(server -> onLostLink(server, entry));
            case REFUSED -> master.ifPresent(server -> onRefusal(server, entry, Entries.SECOND / 2, true));
            case MASTER_SILENT -> master.ifPresent(server -> onReport(server, entry, ECHO_MICROS, true));
            case REPLICA_SILENT ->
                identities.at(subject).ifPresent(server -> onReport(server, entry, ECHO_MICROS, false));
            case AGREED -> onReport(identities.withId(subject), entry, ECHO_MICROS, false);
            case TOLD -> onReport(identities.withId(subject), entry, LATE_NEWS_MICROS, false);
            case CLEARED -> onWithdrawal(identities.withId(subject), entry);
            case MASTER_ANSWERS, FULL_SYNC, SYNCED_PARTIALLY -> master.ifPresent(server -> onAnswer(server, entry));
            case ASKED -> identities.at(subject).ifPresent(server -> onAnswer(server, entry));
            case EVENT -> readEvent(entry);
            default -> {}
        }
    }

    private void readEvent(Entry entry) {
        ParsedSentinelEvent event = entry.remark().event();
        boolean isMaster = event.type().equals("master");
        if (event.event().equals("+switch-master")) {
            dropReportsOfFailover(entry);
        }
        event.subject().map(identities::at).ifPresent(server -> {
            switch (event.event()) {
                case "+sdown", "+odown" -> onReport(server, entry, ECHO_MICROS, isMaster);
                case "-sdown" -> onWithdrawal(server, entry);
                case "+convert-to-slave" -> onAnswer(server, entry);
                case "+reset-master" -> resetMasters.add(List.of(entry.by(), server));
                case "+slave" -> onReplicaFound(entry);
                case "+reboot" -> {
                    onRefusal(server, entry, LATE_NEWS_MICROS, isMaster);
                    onAnswer(server, entry);
                }
                default -> {}
            }
        });
    }

    /**
     * Drops the reports about replicas that one Sentinel alone has made during its failover. At the switch it forgets them without -sdown.
     * If such a replica is really down, the Sentinel reports it again.
     */
    private void dropReportsOfFailover(Entry switched) {
        List<Absence> dropped = latestAbsences.values().stream()
                .filter(absence -> absence.end == null
                        && absence.report != null
                        && isLoneReportOfReplica(absence)
                        && absence.witnesses.contains(switched.by())
                        && switched.micros() - absence.report.micros() < ECHO_MICROS)
                .toList();
        found.removeAll(dropped);
        latestAbsences.values().removeAll(dropped);
    }

    private void onExit(Entry entry) {
        Absence absence = findOrBeginAbsence(entry.by(), entry);
        if (absence.exit == null && absence.restart == null) {
            absence.exit = entry;
        }
        entries.of(entry.by(), entry.micros() - LATE_NEWS_MICROS, entry.micros())
                .filter(before ->
                        before.is(RemarkKind.SIGNALLED, RemarkKind.SHUTTING_DOWN) && entry.is(RemarkKind.ENDED))
                .filter(before -> entries.of(entry.by(), before.micros(), entry.micros())
                        .noneMatch(one -> one.is(RemarkKind.STARTING)))
                .forEach(absence.evidence::add);
        absence.evidence.add(entry);
    }

    private void onStart(Entry entry) {
        Identity server = entry.by();
        if (isAway(server) || entries.hasLineBefore(server, entry.micros()) || recentLostLink(server, entry) != null) {
            Absence absence = findOrBeginAbsence(server, entry);
            absence.restart = absence.restart == null ? entry : absence.restart;
            absence.evidence.add(entry);
        }
    }

    private void onLostLink(Identity server, Entry entry) {
        if (recentLostLink(server, entry) == null || entry.is(RemarkKind.MASTER_LOST)) {
            lostLinks.put(server, entry);
        }
        Absence absence = latestAbsences.get(server);
        if (absence != null && absence.end == null && absence.lostLink == null && absence.restart == null) {
            takeLostLink(absence, entry);
        }
    }

    private void onRefusal(Identity server, Entry entry, long echoMicros, boolean isMaster) {
        if (!isEcho(server, entry, echoMicros)) {
            Absence absence = findOrBeginAbsence(server, entry);
            if (absence.refusal == null) {
                absence.refusal = entry;
                absence.isOfMaster |= isMaster;
                absence.evidence.add(entry);
            }
        }
    }

    private void onReport(Identity server, Entry entry, long echoMicros, boolean isMaster) {
        if (!isEcho(server, entry, echoMicros)) {
            Absence absence = findOrBeginAbsence(server, entry);
            absence.isOfMaster |= isMaster;
            absence.witnesses.add(entry.by());
            boolean isFirstAgreement = entry.remark().isEvent("+odown") && !absence.isAgreedBySentinels();
            if (absence.report == null || isFirstAgreement) {
                absence.evidence.add(entry);
            }
            absence.report = absence.report == null ? entry : absence.report;
        }
    }

    /** SENTINEL RESET clears SDOWN without an event. The replicas that the Sentinel finds afterwards come from an answer of their master. */
    private void onReplicaFound(Entry entry) {
        ParsedSentinelEvent.masterIn(entry.remark().quote().text())
                .map(identities::at)
                .filter(master -> resetMasters.remove(List.of(entry.by(), master)))
                .ifPresent(master -> onWithdrawal(master, entry));
    }

    /** Ends the absence, but only if this writer has reported it. A cluster clears FAIL of a master late, so the line may be about an earlier absence. */
    private void onWithdrawal(Identity server, Entry entry) {
        Absence absence = latestAbsences.get(server);
        if (absence != null
                && absence.witnesses.contains(entry.by())
                && !startsOnlyLater(absence, entry)
                && !isContradicted(absence, entry)) {
            onAnswer(server, entry);
        }
    }

    /** Whether other lines speak against a -sdown. Sentinels of Redis 6.2 and 8.8 were seen to log it a second after their master had died. */
    private boolean isContradicted(Absence absence, Entry withdrawal) {
        long micros = withdrawal.micros();
        boolean startsSoon = entries.of(absence.server, micros, micros + ECHO_MICROS)
                .limit(1)
                .anyMatch(next -> next.is(RemarkKind.STARTING));
        boolean isBrief = suspects(withdrawal.by(), absence.server, micros - Entries.SECOND, micros);
        return isBrief && (startsSoon || absence.hasProcessEnded() && absence.restart == null)
                || suspects(withdrawal.by(), absence.server, micros + 1, micros + ECHO_MICROS);
    }

    private boolean suspects(Identity sentinel, Identity server, long fromMicros, long toMicros) {
        return entries.of(sentinel, fromMicros, toMicros)
                .map(Entry::remark)
                .anyMatch(line ->
                        line.isEvent("+sdown") && identities.subjectOf(line).equals(Optional.of(server)));
    }

    /** Whether the server's own log proves that it was still down at this line. A Sentinel can withdraw its report about a server that has just shut down. */
    private boolean startsOnlyLater(Absence absence, Entry entry) {
        return absence.exit != null
                && absence.restart == null
                && entries.of(absence.server, entry.micros(), Long.MAX_VALUE)
                        .findFirst()
                        .filter(next -> next.is(RemarkKind.STARTING))
                        .isPresent();
    }

    private void onAnswer(Identity server, Entry entry) {
        lostLinks.remove(server);
        Absence absence = latestAbsences.get(server);
        // ignore an answer just after the exit: other servers log the last answers of a process a moment late
        boolean isStale = absence != null
                && absence.exit != null
                && absence.restart == null
                && absence.refusal == null
                && entry.micros() - absence.exit.micros() < Entries.SECOND / 10;
        if (absence != null && absence.end == null && !isStale) {
            absence.end = entry;
            absence.evidence.add(entry);
        }
    }

    private boolean isAway(Identity server) {
        Absence absence = latestAbsences.get(server);
        return absence != null && absence.end == null;
    }

    private boolean isEcho(Identity server, Entry entry, long echoMicros) {
        Absence absence = latestAbsences.get(server);
        return absence != null
                && absence.end != null
                && entry.micros() - absence.end.micros() < echoMicros
                && !lostLinks.containsKey(server);
    }

    private @Nullable Entry recentLostLink(Identity server, Entry now) {
        Entry lost = lostLinks.get(server);
        return lost != null && now.micros() - lost.micros() < LATE_NEWS_MICROS ? lost : null;
    }

    /** A lost link of any age can be the start of the absence, if the server's log reaches back to it. */
    private @Nullable Entry lostLinkBeforeStart(Identity server, Entry start) {
        Entry lost = lostLinks.get(server);
        return lost != null && entries.hasLineBefore(server, lost.micros()) ? lost : recentLostLink(server, start);
    }

    private Absence findOrBeginAbsence(Identity server, Entry sign) {
        Absence absence = latestAbsences.get(server);
        if (absence == null || absence.end != null) {
            absence = new Absence(server);
            absence.isOfMaster = entries.wasMaster(server, sign.micros());
            Entry lost =
                    sign.is(RemarkKind.STARTING) ? lostLinkBeforeStart(server, sign) : recentLostLink(server, sign);
            // ignore the lost link if the server kept logging afterwards: it has only changed its role
            if (lost != null && entries.isQuiet(server, lost.micros() + Entries.SECOND / 2, sign.micros() - 1)) {
                takeLostLink(absence, lost);
            }
            latestAbsences.put(server, absence);
            found.add(absence);
        }
        return absence;
    }

    private void takeLostLink(Absence absence, Entry lost) {
        Absence ofWriter = latestAbsences.get(lost.by());
        absence.isLostLinkLate = ofWriter != null
                && !ofWriter.hasProcessEnded()
                && ofWriter.startMicros() < lost.micros()
                && ofWriter.endMicros() > lost.micros() - Entries.SECOND;
        absence.lostLink = lost;
        absence.isOfMaster |= lost.is(RemarkKind.MASTER_LOST);
        absence.evidence.add(lost);
    }
}
