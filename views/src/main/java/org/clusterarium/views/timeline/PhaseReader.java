package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.trace.Disruption;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.timeline.Phase.Clients;
import org.clusterarium.views.timeline.Phase.Kind;

/** Divides the latest incident at the borders of the ledger's stretches, and gives each part the {@linkplain PhaseLabels label} that fits its service. */
final class PhaseReader {
    /** A part that is shorter only shows that an event and a border are a poll apart. It joins a neighbour with the same service. */
    private static final long SLIVER_MICROS = 1_000_000;

    private static final Set<Kind> UNNOTICED = Set.of(Kind.OFF, Kind.FAULT, Kind.SILENT, Kind.EARLIER);
    private static final Set<Kind> OF_ELECTION = Set.of(Kind.WAITING, Kind.ELECTION, Kind.PROMOTION);

    private final Timeline timeline;
    private final long endMicros;
    private final List<Disruption> disruptions;

    PhaseReader(Timeline timeline, long endMicros) {
        this.timeline = timeline;
        this.endMicros = endMicros;
        disruptions = Disruption.upTo(timeline, endMicros);
    }

    List<Phase> phases() {
        long begin = Math.min(timeline.startMicros(), endMicros);
        Optional<FailoverStory> story = FailoverStory.ofLatestOutage(timeline, endMicros);
        if (story.isEmpty() && disruptions.isEmpty()) {
            return List.of(new Phase(Kind.CALM, begin, endMicros));
        }
        long start = withLeadingDisruptions(story.map(FailoverStory::startMicros)
                .orElseGet(() -> disruptions.getLast().fromMicros()));
        List<Phase> labels = new PhaseLabels(timeline, disruptions)
                .of(
                        new Phase(Kind.CALM, start, endMicros),
                        story.map(FailoverStory::steps).orElse(List.of()));
        List<Phase> parts = new ArrayList<>();
        parts.add(new Phase(wasHealthy(start) ? Kind.HEALTHY : Kind.BEFORE, Math.min(begin, start), start));
        for (Phase label : labels) {
            NavigableSet<Long> cuts = new TreeSet<>(Set.of(label.fromMicros()));
            disruptions.forEach(one -> cuts.addAll(List.of(one.fromMicros(), one.toMicros())));
            for (long from : cuts.subSet(label.fromMicros(), true, label.toMicros(), label == labels.getLast())) {
                long to = Optional.ofNullable(cuts.higher(from)).orElse(endMicros);
                add(part(label, from, Math.min(to, label.toMicros())), parts);
            }
        }
        return withoutSlivers(parts);
    }

    /** Goes back to the start of all that lasts at a moment, so that an outage shows its whole length. */
    private long withLeadingDisruptions(long micros) {
        long start = micros;
        for (Disruption one : disruptions.reversed()) {
            start = one.toMicros() >= start ? Math.min(start, one.fromMicros()) : start;
        }
        return start;
    }

    private boolean wasHealthy(long startMicros) {
        DeploymentSnapshot before = timeline.snapshotAt(startMicros - 1);
        return startMicros > timeline.startMicros()
                && disruptions.stream().allMatch(one -> one.fromMicros() >= startMicros)
                && FailoverStory.latestStartMicros(timeline, startMicros - 1).isEmpty()
                && !before.nodes().isEmpty()
                && before.nodes().keySet().stream().allMatch(before::answers);
    }

    private Phase part(Phase label, long from, long to) {
        List<Disruption> lasting =
                disruptions.stream().filter(one -> one.lastsAt(from)).toList();
        List<Disruption> proven = lasting.stream().filter(Disruption::isProven).toList();
        if (!proven.isEmpty()) {
            boolean mayBeOlder = proven.stream()
                    .allMatch(one ->
                            one.fromMicros() == from && from - one.start().earliestMicros() > Tolerances.EXACT_MICROS);
            // the poll that ends the outage follows the promotion
            boolean awaitsPoll =
                    label.kind() == Kind.PROMOTED && endMicros - label.fromMicros() < SLIVER_MICROS && to == endMicros;
            Kind kind = whileHarmed(label.kind(), proven);
            return new Phase(
                    awaitsPoll && kind == Kind.UNSERVED ? Kind.PROMOTED : kind, Clients.HARMED, from, to, mayBeOlder);
        } else if (!lasting.isEmpty()) {
            return new Phase(label.kind().looksWell() ? Kind.UNKNOWN : label.kind(), Clients.UNKNOWN, from, to, false);
        }
        return new Phase(whileServed(label, from, to), from, to);
    }

    private static Kind whileHarmed(Kind label, List<Disruption> proven) {
        if (proven.stream().anyMatch(one -> one.service() instanceof Service.Contested)) {
            return Kind.SPLIT;
        }
        Cause first = proven.stream()
                .flatMap(one -> one.cause().stream())
                .sorted()
                .findFirst()
                .orElseThrow();
        return switch (first) {
            case LOST, NO_MASTER, LOADING, BUSY, CLUSTER_DOWN -> label.isFailing() ? label : Kind.UNSERVED;
            case ACL_READS -> Kind.UNSERVED;
            case CONNECTIONS -> Kind.NO_CONNECTIONS;
            case READ_ONLY, MEMORY, DISK, REPLICAS, PAUSED, ACL -> OF_ELECTION.contains(label) ? label : Kind.REFUSED;
        };
    }

    /** An outage that has ended takes the label of its failure with it. No event ends that if a person has repaired the servers. */
    private Kind whileServed(Phase label, long from, long to) {
        Kind kind = label.kind();
        boolean isEvent = kind == Kind.PROMOTED || kind == Kind.REPAIRED;
        long since = label.fromMicros() + (isEvent ? SLIVER_MICROS : 0);
        boolean hasRecovered = disruptions.stream()
                .anyMatch(one -> one.isProven() && since < one.toMicros() && one.toMicros() <= from);
        if (hasRecovered && (kind.isFailing() || isEvent || kind == Kind.CALM || kind == Kind.IMPAIRED)) {
            return Kind.SERVED;
        }
        DeploymentSnapshot last = timeline.snapshotAt(Math.max(from, to - 1));
        boolean isAnyDown = last.nodes().keySet().stream().anyMatch(node -> !last.answers(node));
        boolean isMasterDown = last.nodes().keySet().stream().anyMatch(last::isLostMaster);
        return UNNOTICED.contains(kind) && isAnyDown && !isMasterDown ? Kind.REPLICA_DOWN : kind;
    }

    private static void add(Phase part, List<Phase> parts) {
        Phase last = parts.getLast();
        boolean goesOn = last.kind() == part.kind() || part.kind() == Kind.CALM && parts.size() == 1;
        if (goesOn && last.clients() == part.clients()) {
            parts.set(parts.size() - 1, last.until(part.toMicros()));
        } else {
            parts.add(part);
        }
    }

    /** Never moves a border between two services. */
    private static List<Phase> withoutSlivers(List<Phase> parts) {
        List<Phase> kept = new ArrayList<>(List.of(parts.getFirst()));
        for (int i = 1; i < parts.size(); i++) {
            Phase part = parts.get(i);
            Phase last = kept.getLast();
            Optional<Phase> next = parts.stream().skip(i + 1L).findFirst();
            boolean isNameless = part.kind() == Kind.UNSERVED || part.kind() == Kind.SERVED;
            boolean isBeforeOutage = part.clients() == Clients.SERVED
                    && (UNNOTICED.contains(part.kind()) || part.kind() == Kind.REPLICA_DOWN)
                    && next.filter(one -> one.clients() == Clients.HARMED).isPresent();
            if (part.micros() >= SLIVER_MICROS || !isNameless && !isBeforeOutage) {
                add(part, kept);
            } else if (last.clients() == part.clients()) {
                add(part.named(last.kind()), kept);
            } else {
                add(
                        next.filter(one -> one.clients() == part.clients())
                                .map(one -> part.named(one.kind()))
                                .orElse(part),
                        kept);
            }
        }
        return kept;
    }
}
