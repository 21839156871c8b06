package org.clusterarium.app.engine.monitor.remote;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The servers outside a cluster that the user has removed. No server can tell that: a detached replica looks like a second master, and a stopped one like a
 * failure. Thread-safe.
 */
final class RemovedServers {
    /** A master may still list a replica in an answer that arrives this long after the removal. */
    private static final long LATE_ANSWER_MICROS = 1_000_000;

    /** By announced address. */
    private final Map<NodeAddress, Removal> removals = new HashMap<>();
    /** The latest run id at each polled address. It shows that a seed is another address of a removed server. */
    private final Map<NodeAddress, String> runIds = new HashMap<>();

    private final Map<NodeAddress, String> announcedRunIds = new HashMap<>();
    private volatile List<NodeAddress> gone = List.of();

    /** @param settledMicros a member that names the server after this time has it back */
    private record Removal(Set<NodeAddress> reachedAt, long settledMicros) {}

    /** Call this before the first step, or a poll would record the removal as a failure. */
    synchronized void expect(Plan plan, AddressMap routes) {
        for (NodeAddress server : plan.leavingServers()) {
            Set<NodeAddress> reachedAt = runIds.keySet().stream()
                    .filter(address -> Objects.equals(runIds.get(address), announcedRunIds.get(server)))
                    .collect(Collectors.toCollection(HashSet::new));
            reachedAt.add(routes.reachable(server).withoutBus());
            removals.put(server, new Removal(reachedAt, Long.MAX_VALUE));
        }
    }

    /** Keeps the removals of a plan that is done, and drops those of one that has stopped early. */
    synchronized void settle(Plan plan, boolean isDone, long nowMicros) {
        for (NodeAddress server : plan.leavingServers()) {
            removals.computeIfPresent(
                    server,
                    (same, begun) -> isDone ? new Removal(begun.reachedAt(), nowMicros + LATE_ANSWER_MICROS) : null);
        }
    }

    /** Takes a round of answers into account, and returns those of the members. A leaving server is a member while it answers as a replica. */
    synchronized List<NodeObservation> filter(List<NodeObservation> answers) {
        answers.forEach(this::note);
        List<NodeObservation> members = answers.stream()
                .filter(answer -> !isAt(answer.address()) || !answer.info().master())
                .toList();
        gone = removals.entrySet().stream()
                .filter(removal -> members.stream()
                        .map(NodeObservation::address)
                        .noneMatch(removal.getValue().reachedAt()::contains))
                .map(Map.Entry::getKey)
                .toList();
        return members;
    }

    private void note(NodeObservation answer) {
        if (!answer.runId().isEmpty()) {
            runIds.put(answer.address(), answer.runId());
            answer.self().ifPresent(self -> announcedRunIds.put(self.address(), answer.runId()));
        }
        if (!isAt(answer.address())) {
            removals.entrySet()
                    .removeIf(
                            removal -> answer.timeMicros() > removal.getValue().settledMicros()
                                    && answer.view()
                                            .node(AddressId.of(removal.getKey()))
                                            .isPresent());
        }
    }

    /** Whether this reachable address leads to a server that is leaving or has left. */
    synchronized boolean isAt(NodeAddress address) {
        return removals.values().stream()
                .anyMatch(removal -> removal.reachedAt().contains(address.withoutBus()));
    }

    /** Returns the announced addresses of those that have left. */
    List<NodeAddress> all() {
        return gone;
    }
}
