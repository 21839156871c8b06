package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A period in which a server was down or did not answer, with the lines that show it. Each field is the first line of its kind, or null if there is none. */
final class Absence {
    final Identity server;
    final List<Entry> evidence = new ArrayList<>();

    /** The servers that have reported it as failed. */
    final Set<Identity> witnesses = new HashSet<>();

    boolean isOfMaster;

    /** The server's own last line: a shutdown or a crash. */
    @Nullable
    Entry exit;

    /** The line in which its master or a replica lost the link to the server, shortly before. */
    @Nullable
    Entry lostLink;

    /** Whether the writer of {@link #lostLink} was away itself until then, so that the link may have closed much earlier. */
    boolean isLostLinkLate;

    /** Another server found that no process listened, or that the process was a new one. */
    @Nullable
    Entry refusal;

    /** Another server reported it as failed. */
    @Nullable
    Entry report;

    /** The server's own first line after a new start. */
    @Nullable
    Entry restart;

    /** The line that shows that the server answered again. */
    @Nullable
    Entry end;

    Absence(Identity server) {
        this.server = server;
    }

    /** The time of the first sign. */
    long startMicros() {
        return firstMicros(lostLink);
    }

    private long firstMicros(@Nullable Entry link) {
        return earlier(exit, earlier(link, earlier(refusal, earlier(report, earlier(restart, Long.MAX_VALUE)))));
    }

    private static long earlier(@Nullable Entry sign, long micros) {
        return sign == null ? micros : Math.min(sign.micros(), micros);
    }

    /** When it answered again; the largest value if the logs do not show that. */
    long endMicros() {
        return end == null ? Long.MAX_VALUE : end.micros();
    }

    /** When it stopped answering, or else when that was noticed. */
    long stopMicros() {
        if (isStopDated()) {
            return processEndMicros().orElseThrow();
        }
        // a master also loses a replica that only changes its role
        Entry lostMaster = lostLink != null && lostLink.is(RemarkKind.MASTER_LOST) ? lostLink : null;
        return firstMicros(lostMaster);
    }

    /** A report before the end of its process shows that it has hung since an unknown time. */
    boolean isStopDated() {
        return processEndMicros().stream().anyMatch(ended -> report == null || ended <= report.micros());
    }

    /** Whether a Sentinel has reported it as an instance of this type. */
    boolean isReportedAs(String type) {
        return Stream.of(report, refusal)
                .anyMatch(line -> line != null
                        && line.is(RemarkKind.EVENT)
                        && line.remark().event().type().equals(type));
    }

    boolean isAgreedBySentinels() {
        return evidence.stream().anyMatch(entry -> entry.remark().isEvent("+odown"));
    }

    boolean hasProcessEnded() {
        return exit != null || refusal != null || restart != null;
    }

    /** When the process ended, if a line was written at that moment. A link closes at once when a process ends. */
    OptionalLong processEndMicros() {
        if (exit != null) {
            return OptionalLong.of(exit.micros());
        } else if (lostLink == null || isLostLinkLate) {
            return OptionalLong.empty();
        }
        long lost = lostLink.micros();
        // The lost link marks the end if a refusal or restart follows within two seconds. Servers before 6.2 reconnect
        // only once a second.
        return Stream.of(refusal, restart)
                        .anyMatch(next ->
                                next != null && next.micros() >= lost && next.micros() - lost < 2 * Entries.SECOND)
                ? OptionalLong.of(lost)
                : OptionalLong.empty();
    }
}
