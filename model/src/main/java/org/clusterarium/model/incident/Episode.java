package org.clusterarium.model.incident;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Symptoms that began close to each other: an {@link Incident} that is still being written. */
final class Episode {
    /** An incident stays open this long after its last symptom, so that an immediate second failure belongs to it. */
    static final long SETTLE_MICROS = 5_000_000;
    /** A symptom that begins within this time after the episode's last change joins the episode. */
    private static final long RELATED_MICROS = 60_000_000;

    private static final int MAX_SYMPTOMS = 200;

    private final List<Symptom> symptoms = new ArrayList<>();
    private final Map<NodeId, NodeAddress> addresses = new HashMap<>();
    private HealthState worst = HealthState.HEALTHY;
    /** The start of the incident; empty until it is first reported. */
    private OptionalLong startMicros = OptionalLong.empty();

    /** The gap after which the first symptoms were found; empty if they were seen to begin. */
    private final Optional<IncidentFact> gap;

    Episode(Optional<IncidentFact> gap) {
        this.gap = gap;
    }

    void add(Symptom symptom) {
        symptoms.add(symptom);
    }

    /** The latest time at which a symptom began or ended. */
    long lastChangeMicros() {
        return symptoms.stream()
                .mapToLong(symptom -> symptom.untilMicros().orElse(symptom.sinceMicros()))
                .max()
                .orElse(0);
    }

    /** The latest time at which a symptom began. */
    long lastBeginMicros() {
        return symptoms.stream().mapToLong(Symptom::sinceMicros).max().orElse(0);
    }

    boolean beganAfter(Optional<IncidentFact> other) {
        return gap.equals(other);
    }

    /** While writes are refused, all symptoms join. A second incident would report the end of an outage that still lasts. */
    boolean acceptsSymptom(long nowMicros) {
        boolean isRelated = nowMicros - lastChangeMicros() <= RELATED_MICROS
                || report(nowMicros).filter(Incident::isRefusing).isPresent();
        return isRelated && symptoms.size() < MAX_SYMPTOMS;
    }

    /** Notes the state of the deployment. Only a certain symptom makes an incident worse than a risk. */
    void note(HealthState state) {
        worst = worse(worst, state.mayBeOutage() ? HealthState.AT_RISK : state);
    }

    /** Notes the addresses of servers that may be gone when the report is read. */
    void rememberAddresses(DeploymentSnapshot now) {
        now.sentinels().addresses().forEach(addresses::putIfAbsent);
        now.topology().nodes().stream()
                .filter(node -> !node.address().host().isEmpty())
                .forEach(node ->
                        addresses.putIfAbsent(node.id(), node.lastingAddress().withoutBus()));
    }

    boolean isOver(long nowMicros) {
        return symptoms.stream().noneMatch(Symptom::lasts) && nowMicros - lastChangeMicros() >= SETTLE_MICROS;
    }

    /** Builds the incident; empty while none of its symptoms is certain. The start never changes, because it identifies the incident. */
    Optional<Incident> report(long nowMicros) {
        List<Symptom> certain = symptoms.stream().filter(Symptom::isCertain).toList();
        if (certain.isEmpty()) {
            return Optional.empty();
        }
        if (startMicros.isEmpty()) {
            startMicros = certain.stream().mapToLong(Symptom::sinceMicros).min();
        }
        return Optional.of(new Incident(
                startMicros.orElseThrow(),
                isOver(nowMicros) ? OptionalLong.of(lastChangeMicros()) : OptionalLong.empty(),
                certain.stream()
                        .map(Symptom::impliedState)
                        .reduce(worst == HealthState.HEALTHY ? HealthState.AT_RISK : worst, Episode::worse),
                Stream.concat(
                                gap.filter(fact -> fact.timeMicros() == startMicros.orElseThrow()).stream(),
                                certain.stream().flatMap(Symptom::facts))
                        .distinct()
                        .sorted(Comparator.comparingLong(IncidentFact::timeMicros)
                                .thenComparing(Episode::rank))
                        .toList(),
                addresses));
    }

    /** Of the facts of one moment, a gap comes first, and then the cause. */
    private static int rank(IncidentFact fact) {
        return fact instanceof IncidentFact.Gap ? 0 : fact instanceof IncidentFact.OfHost ? 1 : 2;
    }

    private static HealthState worse(HealthState one, HealthState other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
