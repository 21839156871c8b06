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
import org.clusterarium.model.check.NetworkCuts;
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
                        .filter(host -> host.nodes().stream().anyMatch(failed::contains)
                                || NetworkCuts.hasPartedSentinel(host, poll))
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
                && host.nodes().stream().noneMatch(poll::answers)
                && !hasUnequalFates(host, poll)
                && sentinels.stream().noneMatch(SentinelReport::answers);
        if (isDown) {
            return Optional.of(
                    until -> new IncidentFact.HostDown(since, host.host().name(), host.nodes(), until));
        }
        boolean isCutOff = host.nodes().stream().allMatch(poll::answers)
                && (NetworkCuts.hasPartedSentinel(host, poll)
                        || Stream.concat(
                                        host.nodes().stream().flatMap(node -> lostByServer(node, poll)),
                                        sentinels.stream().flatMap(sentinel -> lostBySentinel(sentinel, poll)))
                                .anyMatch(other -> !host.nodes().contains(other)));
        return isCutOff
                ? Optional.of(until -> new IncidentFact.HostCutOff(
                        since, host.host().name(), host.nodes(), poll.topology().has(Capability.BUS), until))
                : Optional.empty();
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

    /** Whether all cluster nodes have lost their link to one server of the host, and none to another. That one may only pause its clients. */
    private static boolean hasUnequalFates(HostStatus host, DeploymentSnapshot poll) {
        return poll.topology().has(Capability.BUS)
                && Stream.of(true, false)
                        .allMatch(isLinked -> host.nodes().stream()
                                .anyMatch(server -> poll.views().entrySet().stream()
                                        .filter(view -> poll.answers(view.getKey()))
                                        .flatMap(view -> view.getValue().node(server).stream())
                                        .allMatch(seen -> isLinked == (seen.linkConnected() && !seen.isFlagged()))));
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
