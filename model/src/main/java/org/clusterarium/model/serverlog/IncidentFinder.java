package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.serverlog.Claim.Kind;
import org.clusterarium.model.trace.Disruption;

/** Derives the incidents of a deployment from the entries of its logs: what came of each, why, and which lines prove it. */
final class IncidentFinder {
    /** Outcomes that begin further apart are separate incidents. */
    private static final long MAX_GAP_MICROS = 60 * Entries.SECOND;

    private final Entries entries;
    private final Absences absences;
    private final List<Promotion> promotions;
    private final LoggedOutages outages;
    private final Failovers failovers;
    private final Obstacles obstacles;
    private final List<Entry> removals;
    private final List<Draft> drafts = new ArrayList<>();

    private IncidentFinder(Entries entries, List<Absence> absences, List<Promotion> promotions, LoggedOutages outages) {
        this.entries = entries;
        this.absences = new Absences(absences);
        this.promotions = promotions;
        this.outages = outages;
        obstacles = new Obstacles(entries);
        removals = Removals.probable(entries);
        failovers = new Failovers(entries, this.absences, obstacles, outages);
    }

    /** All incidents, the worst first. Of equally bad ones, that with the longest outage of a cluster comes first. Orderly shutdowns come last, and otherwise the newest first. */
    static List<LogIncident> find(
            Entries entries, List<Absence> absences, List<Promotion> promotions, LoggedOutages outages) {
        return new IncidentFinder(entries, absences, promotions, outages).incidents();
    }

    private List<LogIncident> incidents() {
        promotions.forEach(promotion -> drafts.add(failovers.explain(promotion)));
        DataLoss losses = new DataLoss(entries);
        for (Absence absence : absences.all()) {
            if (!failovers.isReplaced(absence)) {
                drafts.add(losses.after(absence).orElseGet(() -> explain(absence)));
            } else {
                losses.beforeTakeover(absence).ifPresent(drafts::add);
            }
        }
        ClusterOutages.find(entries).forEach(outage -> drafts.add(explain(outage)));
        drafts.addAll(obstacles.others(promotions));
        drafts.addAll(ServerTroubles.find(entries));
        addElections();
        addStepsDown();
        return grouped();
    }

    private Draft explain(Absence absence) {
        Optional<Disruption> outage = outages.of(absence);
        boolean isOfMaster = outage.isPresent() || absence.isOfMaster;
        Kind result;
        if (absence.end == null) {
            result = isOfMaster ? Kind.MASTER_LOST : Kind.SERVER_LOST;
        } else {
            result = isOfMaster ? Kind.MASTER_WAS_DOWN : Kind.SERVER_WAS_DOWN;
        }
        Draft draft = new Draft(Claim.of(result, absence.server, witness(absence)), absence.startMicros())
                .because(absence, entries);
        obstacles.addTo(draft, absence);
        draft.followsRemoval = removals.stream()
                .anyMatch(down -> down.by() == absence.server && down.micros() <= absence.startMicros());
        if (absence.end != null && absence.end.is(RemarkKind.READY)) {
            // a log that begins later can lack a whole run of the server
            absence.processEndMicros().stream()
                    .filter(ended -> entries.hasLineBefore(absence.server, ended + 1))
                    .forEach(ended -> draft.notes.add(Claim.of(
                            Kind.DOWN_FOR,
                            absence.server,
                            outage.filter(one -> one.toMicros() == absence.endMicros())
                                    .map(one -> one.toMicros() - one.fromMicros())
                                    .orElse(absence.endMicros() - ended))));
        } else if (absence.end == null) {
            newStart(absence)
                    .ifPresent(start -> draft.notes.add(
                            Claim.of(Kind.NEW_ID, absence.server, start.micros() - absence.startMicros())));
        }
        return draft;
    }

    /** The start without a nodes.conf with which the log of a lost node goes on. The cluster takes that for another node. */
    private Optional<Entry> newStart(Absence absence) {
        LoggedServer lost = absence.server.log;
        return entries.all().stream()
                .filter(entry -> entry.remark().isCreation() && entry.micros() > absence.startMicros())
                .filter(entry -> lost != null && lost.isContinuedBy(entry.by().log))
                .findFirst();
    }

    /** The server that reported an absence, if nothing else proves it. The witness may have been the one that was cut off. */
    private String witness(Absence absence) {
        Entry report = absence.report;
        if (report == null || absence.hasProcessEnded()) {
            return "";
        }
        return (report.is(RemarkKind.TOLD)
                        ? entries.identities.withId(report.remark().other())
                        : report.by())
                .name();
    }

    private Draft explain(ClusterOutages.Outage outage) {
        List<ClusterOutages.Period> unended = outage.lasting();
        List<ClusterOutages.Period> lasting = outage.periods().stream()
                .filter(one ->
                        outages.endOf(one).map(end -> end == Long.MAX_VALUE).orElse(unended.contains(one)))
                .toList();
        ClusterOutages.Period period = lasting.isEmpty()
                ? Collections.max(
                        outage.periods(),
                        Comparator.comparing((ClusterOutages.Period one) ->
                                        outages.endOf(one).isPresent())
                                .thenComparingLong(one -> wasDown(one).number()))
                : lasting.getFirst();
        Entry start = period.start();
        String nodes =
                lasting.stream().map(one -> one.start().by().name()).sorted().collect(Collectors.joining(", "));
        Draft draft = new Draft(
                lasting.isEmpty() ? wasDown(period) : new Claim(Kind.CLUSTER_STAYS_DOWN, nodes, "", lasting.size()),
                outage.startMicros());
        List<Absence> away = absences.during(start.micros() - Entries.SECOND, start.micros() + Entries.SECOND)
                .filter(one -> one.isOfMaster || one.server == start.by() || isMarkedBefore(one, start))
                .filter(one -> promotionsSince(one.startMicros())
                        .takeWhile(earlier -> earlier.micros() < start.micros() - Entries.SECOND)
                        .noneMatch(earlier -> earlier.former == one.server))
                .sorted(Comparator.comparing(one -> !one.isOfMaster))
                .toList();
        if (ClusterOutages.isWithoutFailedNode(entries, start)
                && !hasJustSteppedDown(start)
                && away.stream().noneMatch(one -> one.server == start.by())) {
            boolean isProven = away.size() > 1
                    || entries.of(start.by(), start.micros(), start.micros() + Entries.SECOND)
                            .anyMatch(entry -> entry.is(RemarkKind.IN_MINORITY));
            draft.because(Claim.of(isProven ? Kind.NO_MAJORITY : Kind.MINORITY_OR_SLOT, start.by()), start);
        }
        away.forEach(absence -> draft.because(absence, entries));
        away.stream()
                .filter(absence -> !failovers.isReplaced(absence))
                .forEach(absence -> obstacles.addTo(draft, absence));
        Stream.of(start, period.end()).filter(Objects::nonNull).forEach(draft.evidence::add);
        draft.followsRemoval = removals.contains(start);
        return draft;
    }

    private Stream<Promotion> promotionsSince(long micros) {
        return promotions
                .subList(Entries.firstIndex(promotions, one -> one.micros() >= micros), promotions.size())
                .stream();
    }

    /** The outage of a master's slots. If the ledger has found none, only what the node has logged about itself. */
    private Claim wasDown(ClusterOutages.Period period) {
        Entry start = period.start();
        return outages.endOf(period)
                .map(end -> new Claim(Kind.CLUSTER_WAS_DOWN, start.by().name(), Claim.SLOTS, end - start.micros()))
                .orElseGet(() -> Claim.of(Kind.CLUSTER_WAS_DOWN, start.by(), period.micros()));
    }

    /** Whether the node has learned of this failure just before it declared the cluster down. Only the failure of a master has that effect. */
    private boolean isMarkedBefore(Absence absence, Entry clusterDown) {
        return entries.of(clusterDown.by(), clusterDown.micros() - Entries.SECOND / 4, clusterDown.micros())
                .anyMatch(entry -> entry.is(RemarkKind.AGREED, RemarkKind.TOLD)
                        && entry.remark().subject().equals(absence.server.id));
    }

    /** Reports an election whose result is in no log. A vote alone does not prove a promotion. */
    private void addElections() {
        Set<String> reportedElections = new HashSet<>();
        for (Entry vote : entries.all()) {
            if (vote.is(RemarkKind.VOTED)) {
                Identity candidate = entries.identities.withId(vote.remark().subject());
                boolean isDecided = entries.hasLineBefore(candidate, vote.micros())
                        || promotions.stream()
                                .anyMatch(one -> one.successor == candidate
                                        && Math.abs(one.micros() - vote.micros()) < MAX_GAP_MICROS);
                if (!isDecided
                        && reportedElections.add(
                                vote.remark().subject() + vote.remark().number())) {
                    drafts.add(election(candidate, vote));
                }
            }
        }
    }

    /** A replaced master that wakes from a hang can call the cluster down for a moment, although it reaches the others. */
    private boolean hasJustSteppedDown(Entry line) {
        return entries.of(line.by(), line.micros() - Entries.SECOND, line.micros())
                .anyMatch(IncidentFinder::isStepDown);
    }

    private static boolean isStepDown(Entry entry) {
        return entry.is(RemarkKind.FOLLOWS) && entry.remark().role() == 'M';
    }

    /** Reports masters that became replicas without a known promotion. */
    private void addStepsDown() {
        for (Entry entry : entries.all()) {
            Remark remark = entry.remark();
            if (isStepDown(entry)) {
                Identity master = entries.identities.withId(remark.subject());
                addStepDown(entry, master)
                        .ifPresent(draft ->
                                draft.notes.add(Claim.of(Kind.REPLACED_OR_EMPTIED, entry.by(), master.name())));
            } else if (entry.is(RemarkKind.TOLD_TO_FOLLOW)
                    && remark.isSentBySentinel()
                    && entries.wasMaster(entry.by(), entry.micros() - Entries.ONE_CHANGE_MICROS)) {
                entries.identities
                        .at(remark.subject())
                        .flatMap(master -> addStepDown(entry, master))
                        .ifPresent(draft -> draft.because(Claim.of(Kind.SENTINEL_ORDERED, entry.by()), entry));
            }
        }
    }

    /** Adds that the writer of a line became a replica; empty if a promotion of its new master tells that already. */
    private Optional<Draft> addStepDown(Entry follows, Identity master) {
        if (promotions.stream()
                .anyMatch(one -> one.successor == master && one.micros() <= follows.micros() + MAX_GAP_MICROS)) {
            return Optional.empty();
        }
        Draft draft = new Draft(Claim.of(Kind.STEPPED_DOWN, follows.by(), master.name()), follows.micros());
        draft.evidence.add(follows);
        drafts.add(draft);
        return Optional.of(draft);
    }

    private Draft election(Identity candidate, Entry vote) {
        Draft draft =
                new Draft(Claim.of(Kind.ELECTION_SEEN, candidate, vote.by().name()), vote.micros());
        draft.evidence.add(vote);
        return draft;
    }

    private List<LogIncident> grouped() {
        drafts.sort(Comparator.comparingLong(draft -> draft.startMicros));
        List<List<Draft>> groups = new ArrayList<>();
        int from = 0;
        for (int i = 1; i <= drafts.size(); i++) {
            if (i == drafts.size() || drafts.get(i).startMicros - drafts.get(i - 1).startMicros > MAX_GAP_MICROS) {
                groups.add(drafts.subList(from, i));
                from = i;
            }
        }
        return groups.reversed().stream()
                .sorted(Comparator.comparing(
                                (List<Draft> group) -> Collections.min(group, Draft.WORST_FIRST), Draft.WORST_FIRST)
                        .thenComparingLong(group -> -clusterDownMicros(group))
                        .thenComparing(IncidentFinder::isOrderly))
                .map(IncidentFinder::incident)
                .toList();
    }

    private static boolean isOrderly(List<Draft> group) {
        return group.stream()
                .allMatch(
                        draft -> draft.causes.stream().map(Claim::kind).toList().equals(List.of(Kind.SHUT_DOWN)));
    }

    private static long clusterDownMicros(List<Draft> group) {
        return group.stream()
                .filter(draft -> draft.result.kind() == Kind.CLUSTER_WAS_DOWN)
                .mapToLong(draft -> draft.result.number())
                .max()
                .orElse(0);
    }

    private static LogIncident incident(List<Draft> drafts) {
        return new LogIncident(
                drafts.getFirst().startMicros,
                drafts.stream().sorted(Draft.WORST_FIRST).map(Draft::outcome).toList(),
                drafts.stream()
                        .flatMap(draft -> draft.evidence.stream())
                        .map(Entry::evidence)
                        .distinct()
                        .sorted(Comparator.comparingLong(LogIncident.Evidence::micros)
                                .thenComparingLong(line -> line.quote().line()))
                        .toList());
    }
}
