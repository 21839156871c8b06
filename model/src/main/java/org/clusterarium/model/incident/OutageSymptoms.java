package org.clusterarium.model.incident;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.OutageCheck;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Turns the refused and contested stretches of the ledger into symptoms. It judges nothing: it only chooses which are long enough for an incident, and a likely moment in each span. */
final class OutageSymptoms {

    /** A planned failover silences the old master for no longer than this. */
    static final long PROMOTION_MICROS = 1_500_000;

    /** What a planned failover passes through. */
    private static final Set<Cause> OF_HANDOVER = Set.of(Cause.PAUSED, Cause.NO_MASTER, Cause.READ_ONLY);

    private static final Service CLUSTER_DOWN = new Service.Refused(Cause.CLUSTER_DOWN, Optional.empty());

    private final Consumer<Symptom> report;
    private final Map<Key, Outage> open = new LinkedHashMap<>();
    /** Outages that were as short as a planned failover, while their master is still silent. */
    private final List<Outage> brief = new ArrayList<>();

    private long promotionMicros = Long.MIN_VALUE / 2;

    private record Key(int shard, Service service) {
        static Key of(Stretch stretch) {
            return new Key(
                    stretch.shard().number(),
                    causeOf(stretch.service()).equals(Optional.of(Cause.CLUSTER_DOWN))
                            ? CLUSTER_DOWN
                            : stretch.service());
        }
    }

    /**
     * @param borders the facts about a start or an end that is not known exactly
     * @param loss the symptom of the lost master, if that is the cause
     */
    private record Outage(Symptom symptom, SlotSet slots, List<IncidentFact> borders, Optional<Symptom> loss) {
        boolean hasCertainLoss() {
            return loss.filter(Symptom::isCertain).isPresent();
        }

        void confirm() {
            symptom.confirm();
            loss.ifPresent(Symptom::confirm);
        }
    }

    /**
     * When the changes of one poll probably happened.
     *
     * @param losses the symptom of each lost server
     * @param watchedSinceMicros the end of the last gap; no fact is dated earlier
     */
    record Dates(long changeMicros, Function<NodeId, Optional<Symptom>> losses, long watchedSinceMicros) {}

    /** @param report is given each symptom that begins */
    OutageSymptoms(Consumer<Symptom> report) {
        this.report = report;
    }

    static Optional<Cause> causeOf(Service service) {
        return service instanceof Service.Refused refused ? Optional.of(refused.cause()) : Optional.empty();
    }

    private static Optional<NodeId> lostMaster(Service service) {
        return service instanceof Service.Refused(Cause cause, Optional<NodeId> master) && cause == Cause.LOST
                ? master
                : Optional.empty();
    }

    void notePromotion(long nowMicros) {
        promotionMicros = nowMicros;
    }

    /** @param findings of that poll, or of one shortly before it */
    void note(DeploymentSnapshot poll, List<Finding> findings, boolean isOperating, Dates dates) {
        // the switch of a migration stops writes on purpose
        boolean isFenced = findings.stream().anyMatch(ServiceFinding.ReadOnly.class::isInstance);
        Map<Key, List<Stretch>> present = new LinkedHashMap<>();
        poll.stretches().stream()
                .filter(stretch -> stretch.service() instanceof Service.Contested
                        || causeOf(stretch.service())
                                .filter(cause -> !isFenced || cause == Cause.LOST)
                                .isPresent())
                .forEach(stretch -> present.computeIfAbsent(Key.of(stretch), _ -> new ArrayList<>())
                        .add(stretch));
        open.entrySet()
                .removeIf(one -> !present.containsKey(one.getKey()) && ends(one.getKey(), one.getValue(), poll, dates));
        brief.stream().filter(Outage::hasCertainLoss).forEach(Outage::confirm);
        brief.removeIf(outage -> outage.symptom().isCertain()
                || outage.loss().filter(Symptom::lasts).isEmpty());
        boolean mayBePlanned = isOperating || poll.timeMicros() - promotionMicros < Incident.MAX_HANDOVER_MICROS;
        present.forEach((key, stretches) -> {
            SlotSet slots = SlotSet.union(stretches.stream().map(Stretch::slots));
            Outage outage = open.computeIfAbsent(key, _ -> begin(stretches.getFirst(), slots, poll, findings, dates));
            open.put(key, new Outage(outage.symptom(), slots, outage.borders(), outage.loss()));
            if (poll.timeMicros() - outage.symptom().sinceMicros() >= shortestMicros(key.service(), mayBePlanned)
                    || outage.hasCertainLoss()) {
                outage.confirm();
            }
        });
    }

    /** A master can be at the edge of a limit for a moment, and each planned failover pauses writes. */
    private static long shortestMicros(Service service, boolean mayBePlanned) {
        return causeOf(service)
                .filter(cause -> cause != Cause.CLUSTER_DOWN)
                .map(cause -> cause == Cause.LOST
                        ? PROMOTION_MICROS
                        : mayBePlanned && OF_HANDOVER.contains(cause)
                                ? Incident.MAX_HANDOVER_MICROS
                                : Symptom.CERTAIN_MICROS)
                .orElse(Long.MIN_VALUE);
    }

    /** An outage ends only when the ledger knows another service for all its keys. */
    private boolean ends(Key key, Outage outage, DeploymentSnapshot poll, Dates dates) {
        List<Stretch> next = poll.stretches().stream()
                .filter(stretch -> stretch.shard().number() == key.shard()
                        && !stretch.slots().and(outage.slots()).isEmpty())
                .toList();
        if (outage.symptom().isCertain()
                && next.stream().anyMatch(stretch -> stretch.service().equals(Service.UNKNOWN))) {
            return false;
        }
        // a master that has stepped down would answer as a replica
        if (lostMaster(key.service())
                .filter(poll::answers)
                .flatMap(poll::ownRecord)
                .filter(ClusterNode::isMaster)
                .isPresent()) {
            outage.confirm();
        }
        Span end = next.stream()
                .map(Stretch::began)
                .max(Comparator.comparingLong(Span::latestMicros))
                .filter(span -> span.latestMicros() >= outage.symptom().sinceMicros())
                .orElse(Span.at(dates.changeMicros()));
        outage.symptom().end(likely(dates.changeMicros(), end));
        if (causeOf(key.service()).filter(Cause::isProbed).isEmpty()) {
            long earliestMicros =
                    Math.max(end.earliestMicros(), outage.symptom().sinceMicros());
            imprecise(
                            outage.symptom().untilMicros().orElseThrow(),
                            Span.at(earliestMicros).with(Span.at(end.latestMicros())))
                    .ifPresent(outage.borders()::add);
        }
        brief.add(outage);
        return true;
    }

    private Outage begin(Stretch stretch, SlotSet slots, DeploymentSnapshot poll, List<Finding> findings, Dates dates) {
        Span began = stretch.began();
        Optional<Cause> cause = causeOf(stretch.service());
        Optional<Symptom> loss = lostMaster(stretch.service()).flatMap(dates.losses());
        long likelyMicros = loss.map(Symptom::sinceMicros).orElse(dates.changeMicros());
        long since = Math.max(
                loss.map(Symptom::sinceMicros).orElse(dates.watchedSinceMicros()), likely(likelyMicros, began));
        List<IncidentFact> borders = new ArrayList<>();
        // a gap and a probe have words of their own for a start that was not seen
        if (began.earliestMicros() >= dates.watchedSinceMicros()
                && cause.filter(Cause::isProbed).isEmpty()) {
            imprecise(since, began).ifPresent(borders::add);
        }
        int count = poll.topology().has(Capability.SLOTS) ? slots.size() : 0;
        Finding finding = new OutageCheck(poll, findings).describe(stretch).orElseThrow();
        Function<OptionalLong, IncidentFact> fact = until -> switch (cause.orElse(null)) {
            case LOST -> new IncidentFact.WritesRefused(since, count, until);
            case CLUSTER_DOWN -> new IncidentFact.ClusterDown(since, until);
            case null, default -> new IncidentFact.NewFinding(since, finding, until);
        };
        Symptom symptom = new Symptom(
                since, HealthState.OUTAGE, until -> Stream.concat(Stream.of(fact.apply(until)), borders.stream()));
        report.accept(symptom);
        return new Outage(symptom, slots, borders, loss);
    }

    /** The guess, if the span allows it. */
    private static long likely(long guessMicros, Span span) {
        long nearest = Math.clamp(guessMicros, span.earliestMicros(), span.latestMicros());
        return nearest == guessMicros || span.micros() > Tolerances.EXACT_MICROS
                ? nearest
                : span.earliestMicros() + span.micros() / 2;
    }

    private static Optional<IncidentFact> imprecise(long micros, Span span) {
        return span.micros() > Tolerances.EXACT_MICROS
                ? Optional.of(new IncidentFact.Imprecise(micros, span.earliestMicros(), span.latestMicros()))
                : Optional.empty();
    }
}
