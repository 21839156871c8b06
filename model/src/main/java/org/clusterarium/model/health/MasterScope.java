package org.clusterarium.model.health;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;

/**
 * Narrows snapshots, verdicts and incidents to one of several masters that the same Sentinels monitor. A finding concerns the masters that it names, and those whose
 * servers it names. A finding that names neither, such as one about a Sentinel, concerns all masters.
 */
public final class MasterScope {
    private final String name;
    /** This master's name and the ids of its servers. */
    private final Set<Object> own;
    /** The names and server ids of all masters. */
    private final Set<Object> all;

    private MasterScope(String name, Set<Object> own, Set<Object> all) {
        this.name = name;
        this.own = own;
        this.all = all;
    }

    /** Returns one scope per master, sorted by name; none if Sentinels monitor fewer than two masters. */
    public static List<MasterScope> of(DeploymentSnapshot now) {
        if (now.sentinels().masterNames().size() < 2) {
            return List.of();
        }
        Map<String, Set<Object>> masters = new TreeMap<>();
        now.sentinels().all().stream()
                .flatMap(sentinel -> sentinel.masters().stream())
                .forEach(master -> masters.computeIfAbsent(master.name(), name -> new HashSet<>(Set.of(name)))
                        .addAll(master.servers().stream().map(AddressId::of).toList()));
        Set<Object> all = masters.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        return masters.entrySet().stream()
                .map(master -> new MasterScope(master.getKey(), master.getValue(), all))
                .toList();
    }

    /** The name under which the Sentinels know the master. */
    public String name() {
        return name;
    }

    /** Returns the snapshot without the servers of the other masters. */
    public DeploymentSnapshot narrow(DeploymentSnapshot now) {
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>(now.nodes());
        nodes.keySet().retainAll(own);
        return new DeploymentSnapshot(
                        now.timeMicros(),
                        now.topology()
                                .with(now.topology().nodes().stream()
                                        .filter(node -> own.contains(node.id()))
                                        .toList()),
                        now.hosts(),
                        nodes,
                        now.health(),
                        now.probe())
                .withStretches(now.stretches().stream()
                        .filter(stretch -> stretch.shard().name().equals(name))
                        .toList());
    }

    /** Returns the verdict for this master alone. */
    HealthVerdict narrow(HealthVerdict whole, long nowMicros) {
        List<Finding> findings = Stream.concat(whole.health().findings().stream(), whole.health().accepted().stream())
                .filter(this::isConcernedBy)
                .toList();
        Health health = Health.of(
                findings,
                new Health.Circumstances(
                        whole.silentSince().isPresent(),
                        whole.suppression().risks().keySet(),
                        whole.isOperating() || whole.suppression().hasWorkAt(nowMicros)));
        // show maintenance for every healthy master: the findings do not tell which one an operation works on
        boolean showsMaintenance = whole.isOperating()
                && whole.health().state() == HealthState.MAINTENANCE
                && health.state() == HealthState.HEALTHY;
        return new HealthVerdict(
                showsMaintenance ? new Health(HealthState.MAINTENANCE, health.findings(), health.accepted()) : health,
                whole.suppression(),
                whole.isOperating(),
                whole.silentSince());
    }

    /** Returns the incidents that concern this master, without the facts about other masters. Each keeps its start, which identifies it. */
    public List<Incident> narrow(List<Incident> incidents) {
        return incidents.stream().flatMap(one -> narrow(one).stream()).toList();
    }

    private Optional<Incident> narrow(Incident incident) {
        List<IncidentFact> facts = incident.facts().stream()
                .filter(fact -> fact instanceof IncidentFact.WritesRefused
                        ? hasLostMasterAt(incident, fact.timeMicros())
                        : isConcernedBy(fact))
                .toList();
        if (facts.stream()
                .allMatch(fact -> fact instanceof IncidentFact.NotWatched
                        || fact instanceof IncidentFact.Gap
                        || isGeneralAnswer(fact))) {
            return Optional.empty();
        }
        boolean isOutageOfOthers =
                incident.worst() == HealthState.OUTAGE && facts.stream().noneMatch(MasterScope::isOutage);
        return Optional.of(new Incident(
                incident.startMicros(),
                incident.endMicros(),
                isOutageOfOthers ? HealthState.AT_RISK : incident.worst(),
                facts,
                incident.addresses()));
    }

    /** Whether this master was the last to be lost by that time. A WritesRefused fact names no master, so it is matched by time. */
    private boolean hasLostMasterAt(Incident incident, long micros) {
        List<IncidentFact> losses = incident.facts().stream()
                .filter(fact -> fact instanceof IncidentFact.MasterFailed || fact instanceof IncidentFact.CutOff)
                .filter(fact -> fact.timeMicros() <= micros)
                .toList();
        return losses.stream()
                .anyMatch(fact -> fact.timeMicros() == losses.getLast().timeMicros() && isConcernedBy(fact));
    }

    /** Whether a fact is an answer about the writes of all masters, or says that one has lost none. It gives no master an incident. */
    private static boolean isGeneralAnswer(IncidentFact fact) {
        return fact instanceof IncidentFact.NoWritesLost
                || fact instanceof IncidentFact.WritesMayBeLost doubt
                        && doubt.master().isEmpty();
    }

    private static boolean isOutage(IncidentFact fact) {
        return fact instanceof IncidentFact.WritesRefused
                || fact instanceof IncidentFact.WritesLost
                || (fact instanceof IncidentFact.NewFinding found
                        && found.finding().state() == HealthState.OUTAGE);
    }

    private boolean isConcernedBy(Object findingOrFact) {
        List<Object> named = parts(findingOrFact).filter(all::contains).toList();
        return named.isEmpty() || named.stream().anyMatch(own::contains);
    }

    /** Flattens a finding or fact into the values of its components, which include master names and node ids. */
    private static Stream<Object> parts(Object value) {
        if (value instanceof Finding || value instanceof IncidentFact) {
            return parts(Records.parts(value));
        }
        if (value instanceof Optional<?> maybe) {
            return maybe.stream().flatMap(MasterScope::parts);
        }
        if (value instanceof Map<?, ?> map) {
            return parts(map.values());
        }
        return value instanceof Collection<?> many ? many.stream().flatMap(MasterScope::parts) : Stream.of(value);
    }
}
