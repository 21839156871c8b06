package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** Finds the one cause of several lost servers: their host is down, or it is cut off from the others. */
final class HostSymptoms {
    /** The servers of a host that stops miss their questions within one round of polls and its timeout. */
    private static final long TOGETHER_MICROS = 3_000_000;

    private final Consumer<Symptom> report;
    private final Map<String, Symptom> symptoms = new HashMap<>();

    /** @param report is given each symptom that begins */
    HostSymptoms(Consumer<Symptom> report) {
        this.report = report;
    }

    /**
     * @param lost the symptom of each lost server
     * @param failed the lost servers whose failure a witness has seen
     */
    void note(PollResult now, Map<NodeId, Symptom> lost, Set<NodeId> failed, long changeMicros) {
        DeploymentSnapshot poll = now.snapshot();
        List<HostStatus> hit = poll.hosts().size() < 2
                ? List.of()
                : poll.hosts().stream()
                        .filter(host -> host.nodes().stream().anyMatch(failed::contains))
                        .toList();
        Symptom.endWhere(
                symptoms,
                name -> hit.stream().noneMatch(host -> host.host().name().equals(name)),
                changeMicros);
        for (HostStatus host : hit) {
            String name = host.host().name();
            if (!symptoms.containsKey(name)) {
                List<Long> starts = host.nodes().stream()
                        .flatMap(node -> Stream.ofNullable(lost.get(node)))
                        .map(Symptom::sinceMicros)
                        .sorted()
                        .toList();
                cause(host, starts, poll).ifPresent(fact -> {
                    symptoms.put(
                            name,
                            Symptom.of(fact.timeMicros(), HealthState.HEALTHY, _ -> fact)
                                    .confirm());
                    report.accept(symptoms.get(name));
                });
            }
        }
    }

    /** One silent process says nothing about its host. */
    private static Optional<IncidentFact> cause(HostStatus host, List<Long> starts, DeploymentSnapshot poll) {
        List<SentinelReport> sentinels = poll.sentinels().all().stream()
                .filter(one -> host.has(one.address()))
                .toList();
        boolean isDown = starts.size() == host.nodes().size()
                && starts.size() + sentinels.size() > 1
                && starts.getLast() - starts.getFirst() <= TOGETHER_MICROS
                && host.nodes().stream().noneMatch(poll::answers)
                && sentinels.stream().noneMatch(SentinelReport::answers);
        if (isDown) {
            return Optional.of(
                    new IncidentFact.HostDown(starts.getFirst(), host.host().name(), host.nodes()));
        }
        boolean isCutOff = host.nodes().stream().allMatch(poll::answers)
                && Stream.concat(
                                host.nodes().stream().flatMap(node -> lostByServer(node, poll)),
                                sentinels.stream().flatMap(sentinel -> lostBySentinel(sentinel, poll)))
                        .anyMatch(other -> poll.answers(other) && !host.nodes().contains(other));
        return isCutOff
                ? Optional.of(new IncidentFact.HostCutOff(
                        starts.getFirst(),
                        host.host().name(),
                        host.nodes(),
                        poll.topology().has(Capability.BUS)))
                : Optional.empty();
    }

    private static Stream<NodeId> lostByServer(NodeId server, DeploymentSnapshot poll) {
        return Stream.concat(
                poll.views().getOrDefault(server, ClusterTopology.EMPTY).nodes().stream()
                        .filter(other -> other.has(NodeFlag.PFAIL))
                        .map(ClusterNode::id),
                poll
                        .ownRecord(server)
                        .flatMap(ClusterNode::masterId)
                        .filter(master -> poll.hasLostLink(server, master))
                        .stream());
    }

    private static Stream<NodeId> lostBySentinel(SentinelReport sentinel, DeploymentSnapshot poll) {
        return poll.topology().nodes().stream()
                .filter(server ->
                        poll.sentinels().reportingDown(server.address()).contains(sentinel))
                .map(ClusterNode::id);
    }
}
