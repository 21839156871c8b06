package org.clusterarium.model.serverlog;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.clusterarium.model.serverlog.Claim.Kind;

/** Tells why a server was away. Only its own log can tell a crash from a shutdown, or a hang from a partition. */
final class AbsenceCauses {
    private static final long SECOND = Entries.SECOND;

    /** A node that is cut off notices it at about the same time as the others, even with a long node timeout. */
    private static final long NOTICE_MICROS = 30 * SECOND;

    /** A Sentinel declares a demoted master down within 30 s plus its {@code down-after-milliseconds}, which is seldom above a minute. */
    private static final long DEMOTION_MICROS = 120 * SECOND;

    private final Entries entries;
    private final Absence absence;
    private final Identity server;

    private AbsenceCauses(Entries entries, Absence absence) {
        this.entries = entries;
        this.absence = absence;
        server = absence.server;
    }

    /** The causes in order of time; never empty. Adds the lines that prove them to the absence. */
    static List<Claim> of(Entries entries, Absence absence) {
        return new AbsenceCauses(entries, absence).causes();
    }

    private List<Claim> causes() {
        Entry report = absence.report;
        if (!absence.hasProcessEnded()) {
            return List.of(ofSilence(Objects.requireNonNull(report)));
        }
        boolean wasSilentFirst = report != null
                && entries.hasLineBefore(server, report.micros())
                && (absence.refusal == null || absence.refusal.micros() > report.micros())
                && lastSignOfLife() > report.micros() + SECOND
                && (absence.exit != null || !beginsShortlyBefore(report));
        return wasSilentFirst
                ? List.of(Claim.of(Kind.HUNG_OR_CUT_OFF, server), ofProcessEnd())
                : List.of(ofProcessEnd());
    }

    private long lastSignOfLife() {
        long restart = absence.restart == null ? absence.endMicros() : absence.restart.micros();
        return absence.processEndMicros()
                .orElseGet(() -> entries.of(server, absence.startMicros(), restart - 1)
                        .mapToLong(Entry::micros)
                        .max()
                        .orElse(Long.MIN_VALUE));
    }

    private Claim ofProcessEnd() {
        Entry exit = absence.exit;
        if (exit != null) {
            return switch (exit.kind()) {
                case ENDED -> Claim.of(Kind.SHUT_DOWN, server, signal());
                case OUT_OF_MEMORY -> Claim.of(Kind.OUT_OF_MEMORY, server);
                case OOM_KILLED -> Claim.of(Kind.OOM_KILLED, server);
                case GIVES_UP -> Claim.of(isDiskFull(exit) ? Kind.DISK_FULL : Kind.GAVE_UP, server);
                default -> Claim.of(Kind.CRASHED, server);
            };
        } else if (!hasLogOfEndedProcess()) {
            return Claim.of(Kind.NOT_RUNNING, server);
        }
        // do not report a kill if the log goes on: a firewall can refuse connections to a running server
        boolean keepsLogging = absence.restart == null
                && absence.refusal != null
                && entries.hasLineAfter(server, absence.refusal.micros() + SECOND);
        return Claim.of(keepsLogging ? Kind.UNKNOWN : Kind.KILLED, server);
    }

    /** A Sentinel logs +reboot late. If that is the first sign, the lines shortly before it may be those of the new process. */
    private boolean hasLogOfEndedProcess() {
        Entry refusal = absence.refusal;
        boolean isLate =
                refusal != null && refusal.remark().isEvent("+reboot") && refusal.micros() == absence.startMicros();
        return entries.hasLineBefore(server, absence.startMicros() - (isLate ? AbsenceFinder.LATE_NEWS_MICROS : 0));
    }

    private String signal() {
        return absence.evidence.stream()
                .filter(entry -> entry.is(RemarkKind.SIGNALLED))
                .map(entry -> entry.remark().subject())
                .findFirst()
                .orElse("");
    }

    private boolean isDiskFull(Entry exit) {
        return exit.remark().quote().text().contains("No space left")
                || entries.of(server, exit.micros() - 5 * SECOND, exit.micros())
                        .anyMatch(entry -> entry.is(RemarkKind.DISK_FULL));
    }

    /** The REPLICAOF that a server still obeyed when a Sentinel declared it down as a master. */
    private Optional<Entry> demotion(Entry report) {
        return entries.of(server, report.micros() - DEMOTION_MICROS, report.micros())
                .filter(entry -> entry.is(RemarkKind.TOLD_TO_FOLLOW, RemarkKind.TOLD_TO_LEAD, RemarkKind.STARTING))
                .reduce((earlier, later) -> later)
                .filter(last -> last.is(RemarkKind.TOLD_TO_FOLLOW)
                        && report.is(RemarkKind.EVENT)
                        && report.remark().other().startsWith("master "));
    }

    private Claim ofSilence(Entry report) {
        Optional<Entry> demotion = demotion(report);
        if (demotion.isPresent()) {
            absence.evidence.add(demotion.get());
            return Claim.of(Kind.DEMOTED, server, demotion.get().remark().subject());
        } else if (!entries.hasLineBefore(server, report.micros())) {
            return Claim.of(Kind.UNKNOWN, server);
        } else if (isCutOff(report)) {
            return Claim.of(Kind.CUT_OFF, server);
        } else if (absence.end == null && !entries.hasLineAfter(server, report.micros())) {
            boolean hasClosedItsLink = absence.lostLink != null
                    && absence.lostLink.micros() < report.micros()
                    && !entries.hasLineAfter(server, absence.lostLink.micros() - SECOND / 10);
            return Claim.of(hasClosedItsLink ? Kind.KILLED : Kind.VANISHED, server);
        }
        if (hasHung(report)) {
            return Claim.of(Kind.HUNG, server);
        }
        return Claim.of(beginsShortlyBefore(report) ? Kind.UNKNOWN : Kind.HUNG_OR_CUT_OFF, server);
    }

    /** Whether the server's log is cut off so shortly before a report that it may begin after a restart, or within a slow crash report. A report comes a timeout after the failure. */
    private boolean beginsShortlyBefore(Entry report) {
        if (!entries.hasLineBefore(server, report.micros() - AbsenceFinder.ECHO_MICROS)) {
            // even if the log begins with a start, the report may be about the time before that
            return true;
        }
        long earliest = report.micros() - NOTICE_MICROS;
        return !entries.hasLineBefore(server, earliest)
                && entries.of(server, earliest, report.micros()).noneMatch(entry -> entry.is(RemarkKind.STARTING));
    }

    /** Whether the node logged that it lost the cluster, and then heard from no other node for a while. Adds that line to the evidence. */
    private boolean isCutOff(Entry report) {
        Optional<Entry> alone = entries.of(
                        server,
                        report.micros() - NOTICE_MICROS,
                        Math.min(report.micros() + NOTICE_MICROS, absence.endMicros() - SECOND))
                .filter(entry -> ClusterOutages.isWithoutFailedNode(entries, entry))
                .filter(entry -> entries.of(server, entry.micros(), Math.max(entry.micros(), report.micros()) + SECOND)
                        .noneMatch(AbsenceCauses::isContact))
                .findFirst();
        alone.ifPresent(absence.evidence::add);
        return alone.isPresent();
    }

    private static boolean isContact(Entry entry) {
        return entry.is(RemarkKind.TOLD, RemarkKind.CLEARED, RemarkKind.FOLLOWS, RemarkKind.VOTED)
                || entry.is(RemarkKind.CLUSTER_STATE)
                        && entry.remark().subject().equals("ok");
    }

    /**
     * Whether a cluster node came back, but logged nothing when it was marked as FAIL. A node that was only cut off would have logged something.
     * Outside a cluster this proves nothing, because a server that is cut off is silent, too.
     */
    private boolean hasHung(Entry report) {
        return report.is(RemarkKind.AGREED, RemarkKind.TOLD)
                && absence.end != null
                && absence.endMicros() - report.micros() > SECOND
                && entries.isQuiet(server, report.micros() - SECOND / 2, report.micros() + SECOND);
    }
}
