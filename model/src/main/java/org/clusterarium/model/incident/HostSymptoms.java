package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** Finds the one cause of several lost servers: their host is down, or it is cut off from the others. */
final class HostSymptoms {
    /** The servers of a host that stops miss their questions within one round of polls and its timeout. */
    private static final long TOGETHER_MICROS = 3_000_000;

    private final Consumer<Symptom> report;
    private final Map<String, Symptom> symptoms = new HashMap<>();

    /** Since when each server has answered this program without a break. */
    private final Map<NodeId, Long> answeringMicros = new HashMap<>();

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
        answeringMicros.keySet().removeIf(node -> !poll.answers(node));
        poll.nodes().keySet().stream()
                .filter(poll::answers)
                .forEach(node -> answeringMicros.putIfAbsent(node, poll.timeMicros()));
        List<HostStatus> hit = poll.hosts().size() < 2
                ? List.of()
                : poll.hosts().stream()
                        .filter(host ->
                                host.nodes().stream().anyMatch(failed::contains) || hasPartedSentinel(host, poll))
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
                long since = starts.isEmpty() ? changeMicros : starts.getFirst();
                cause(host, starts, since, poll).ifPresent(fact -> {
                    symptoms.put(
                            name, Symptom.of(since, HealthState.HEALTHY, fact).confirm());
                    report.accept(symptoms.get(name));
                });
            }
        }
    }

    void noteSilenceOfAll() {
        answeringMicros.clear();
    }

    /** One silent process says nothing about its host. */
    private Optional<Function<OptionalLong, IncidentFact>> cause(
            HostStatus host, List<Long> starts, long since, DeploymentSnapshot poll) {
        List<SentinelReport> sentinels = poll.sentinels().all().stream()
                .filter(one -> host.has(one.address()))
                .toList();
        boolean isDown = !starts.isEmpty()
                && starts.size() == host.nodes().size()
                && starts.size() + sentinels.size() > 1
                && starts.getLast() - starts.getFirst() <= TOGETHER_MICROS
                && host.nodes().stream().noneMatch(node -> poll.answers(node) || isLinked(node, poll))
                && sentinels.stream().noneMatch(SentinelReport::answers);
        if (isDown) {
            return Optional.of(
                    until -> new IncidentFact.HostDown(since, host.host().name(), host.nodes(), until));
        }
        boolean isCutOff = host.nodes().stream().allMatch(poll::answers)
                && (hasPartedSentinel(host, poll)
                        || Stream.concat(
                                        host.nodes().stream().flatMap(node -> lostByServer(node, poll)),
                                        sentinels.stream().flatMap(sentinel -> lostBySentinel(sentinel, poll)))
                                .anyMatch(other -> !host.nodes().contains(other)));
        return isCutOff
                ? Optional.of(until -> new IncidentFact.HostCutOff(
                        since, host.host().name(), host.nodes(), poll.topology().has(Capability.BUS), until))
                : Optional.empty();
    }

    /**
     * Whether a Sentinel of the host and at least two others have lost each other. That shows the cut before a failover does, after which the Sentinels start the
     * timeout of the old master again.
     */
    private static boolean hasPartedSentinel(HostStatus host, DeploymentSnapshot poll) {
        List<SentinelReport> answering =
                poll.sentinels().all().stream().filter(SentinelReport::answers).toList();
        List<SentinelReport> outside =
                answering.stream().filter(one -> !host.has(one.address())).toList();
        return outside.size() > 1
                && answering.stream()
                        .filter(one -> host.has(one.address()))
                        .anyMatch(
                                own -> outside.stream().allMatch(other -> hasLost(own, other) && hasLost(other, own)));
    }

    private static boolean hasLost(SentinelReport sentinel, SentinelReport peer) {
        return sentinel.masters().stream()
                .flatMap(master -> master.sentinels().stream())
                .anyMatch(seen ->
                        seen.address().hostAndPort().equals(peer.address().hostAndPort())
                                && seen.isLost()
                                && !seen.isRefusing());
    }

    /** Only a cluster node that has lost most masters counts. A broken replication link does not: a server that is paused has one too. */
    private Stream<NodeId> lostByServer(NodeId server, DeploymentSnapshot poll) {
        return Stream.ofNullable(poll.views().get(server))
                .filter(view -> !view.hasMajority())
                .flatMap(view -> view.nodes().stream())
                .filter(other -> other.has(NodeFlag.PFAIL) && hasLongAnswered(other.id(), poll.timeMicros()))
                .map(ClusterNode::id);
    }

    /** A witness takes a moment to notice that a server is back, and that is no cut. */
    private boolean hasLongAnswered(NodeId server, long witnessMicros) {
        return witnessMicros - answeringMicros.getOrDefault(server, witnessMicros) > TOGETHER_MICROS;
    }

    /** Whether all cluster nodes that answer are still in touch with a server. They are if it only pauses its clients. */
    private static boolean isLinked(NodeId server, DeploymentSnapshot poll) {
        List<ClusterNode> seen = poll.views().entrySet().stream()
                .filter(view -> poll.answers(view.getKey()))
                .flatMap(view -> view.getValue().node(server).stream())
                .toList();
        return poll.topology().has(Capability.BUS)
                && !seen.isEmpty()
                && seen.stream()
                        .allMatch(
                                node -> node.linkConnected() && !node.has(NodeFlag.PFAIL) && !node.has(NodeFlag.FAIL));
    }

    /** A server that all Sentinels have lost says nothing about the host of one. */
    private Stream<NodeId> lostBySentinel(SentinelReport sentinel, DeploymentSnapshot poll) {
        return poll.topology().nodes().stream()
                .filter(server -> {
                    List<SentinelReport> reporting = poll.sentinels().reportingDown(server.address());
                    return reporting.contains(sentinel)
                            && reporting.size() < poll.sentinels().answering().size();
                })
                .map(ClusterNode::id)
                .filter(server -> hasLongAnswered(server, sentinel.asOfMicros()));
    }
}
