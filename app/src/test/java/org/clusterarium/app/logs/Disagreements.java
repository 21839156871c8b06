package org.clusterarium.app.logs;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.serverlog.Claim;
import org.clusterarium.model.serverlog.Claim.Kind;
import org.clusterarium.model.serverlog.LogIncident.Outcome;
import org.clusterarium.model.serverlog.LogReport;
import org.clusterarium.model.trace.Disruption;

/** Compares the incidents that {@code incident read} prints with the outages that the window replays from the same logs. */
final class Disagreements {

    private static final Set<Kind> LENGTHS =
            EnumSet.of(Kind.WRITES_STOPPED, Kind.WRITES_STOPPED_AT_MOST, Kind.BEGINNING_UNKNOWN);

    private static final Set<Kind> OF_MASTER = EnumSet.of(
            Kind.DATA_DROPPED,
            Kind.EMPTY_COPY,
            Kind.EMPTY_MASTER,
            Kind.MASTER_LOST,
            Kind.ROLLED_BACK,
            Kind.FAILOVER,
            Kind.MASTER_WAS_DOWN);

    private final LogReport report;
    private final List<Disruption> replayed;
    private final List<Outcome> told;

    private Disagreements(LogReport report) {
        this.report = report;
        replayed = Disruption.upTo(report.recording().timeline(), Long.MAX_VALUE);
        told = report.incidents().stream()
                .flatMap(incident -> incident.outcomes().stream())
                .toList();
    }

    /** Each outcome that the replay contradicts, and each outage of the replay that no incident tells. */
    static List<String> in(LogReport report) {
        Disagreements both = new Disagreements(report);
        List<String> found = new ArrayList<>();
        both.told.stream().filter(one -> !both.isReplayed(one)).forEach(one -> found.add("not replayed: " + one));
        both.replayed.stream().filter(one -> !both.isTold(one)).forEach(one -> found.add("not told: " + one));
        return found;
    }

    private boolean isReplayed(Outcome outcome) {
        Claim result = outcome.result();
        boolean isResultReplayed = switch (result.kind()) {
            case MASTER_LOST ->
                since(outcome, Cause.LOST, result).allMatch(one -> one.end().isEmpty());
            case CLUSTER_WAS_DOWN ->
                result.other().isEmpty()
                        || since(outcome, Cause.CLUSTER_DOWN, result)
                                .anyMatch(first -> replayed.stream()
                                        .anyMatch(last -> last.masters().equals(first.masters())
                                                && last.toMicros() - first.fromMicros() == result.number()));
            default -> true;
        };
        return isResultReplayed
                && outcome.notes().stream()
                        .filter(note -> LENGTHS.contains(note.kind()))
                        .allMatch(note -> since(outcome, Cause.LOST, note)
                                .limit(1)
                                .anyMatch(one -> one.toMicros() - one.fromMicros() == note.number()));
    }

    /** The outages of the server of a claim from the first sign of an outcome on. */
    private Stream<Disruption> since(Outcome outcome, Cause cause, Claim claim) {
        return replayed.stream()
                .filter(one ->
                        one.has(cause) && one.fromMicros() >= outcome.startMicros() && mayBeOf(one, claim.server()));
    }

    /** Logs do not always give a server an address, so it may be called by its log or its id. */
    private boolean mayBeOf(Disruption outage, String server) {
        return report.recording().snapshots().getLast().topology().nodes().stream()
                .filter(node -> List.of(
                                node.address().hostAndPort(), node.address().host())
                        .contains(server))
                .allMatch(node -> outage.masters().contains(node.id()));
    }

    private boolean isTold(Disruption outage) {
        List<Kind> before = told.stream()
                .filter(one -> one.startMicros() <= outage.fromMicros())
                .map(one -> one.result().kind())
                .toList();
        if (outage.has(Cause.LOST)) {
            return told.stream()
                    .filter(one -> OF_MASTER.contains(one.result().kind()) && one.startMicros() <= outage.fromMicros())
                    .anyMatch(one -> mayBeOf(outage, one.result().server())
                            || !one.result().other().isEmpty()
                                    && mayBeOf(outage, one.result().other()));
        } else if (outage.has(Cause.CLUSTER_DOWN)) {
            return before.contains(Kind.CLUSTER_STAYS_DOWN)
                    || outage.end().isPresent() && before.contains(Kind.CLUSTER_WAS_DOWN);
        }
        // incidents name no other refusal
        return outage.cause().isEmpty();
    }
}
