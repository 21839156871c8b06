package org.clusterarium.views.scene;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.ServerFinding;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** Why a master that runs refuses writes, or all commands. The text of each is {@code refusal.<name>}. */
enum Refusal {
    CLUSTER_DOWN,
    MEMORY,
    REPLICAS,
    DISK,
    PAUSED,
    COMMANDS,
    READ_ONLY;

    /** What INFO proves without the server's settings, so that a replay shows it too. */
    private static final Map<WriteObstacle, Refusal> PROVEN = new EnumMap<>(Map.of(
            WriteObstacle.MEMORY, MEMORY,
            WriteObstacle.REPLICAS, REPLICAS,
            WriteObstacle.APPEND_ONLY_FILE, DISK,
            WriteObstacle.PAUSED, PAUSED,
            WriteObstacle.LOADING, COMMANDS));

    /** The masters that refuse, each with one reason. */
    static Map<NodeId, Refusal> at(Moment moment) {
        Map<NodeId, Refusal> all = new HashMap<>();
        DeploymentSnapshot snapshot = moment.snapshot();
        for (ClusterNode master : snapshot.topology().masters()) {
            if (snapshot.answers(master.id())) {
                of(master, snapshot).ifPresent(reason -> all.put(master.id(), reason));
            }
        }
        moment.findings().forEach(finding -> add(finding, all));
        return all;
    }

    private static Optional<Refusal> of(ClusterNode master, DeploymentSnapshot snapshot) {
        boolean isUncovered = !snapshot.health().equals(ClusterHealth.UNKNOWN)
                && !master.slots().isEmpty()
                && snapshot.health().coveredSlots().and(master.slots()).isEmpty();
        if (isUncovered || snapshot.isCutOff(master)) {
            return Optional.of(CLUSTER_DOWN);
        }
        Set<WriteObstacle> obstacles =
                Objects.requireNonNull(snapshot.nodes().get(master.id())).obstacles();
        return PROVEN.entrySet().stream()
                .filter(known -> obstacles.contains(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static void add(Finding finding, Map<NodeId, Refusal> all) {
        switch (finding) {
            case Finding.MemoryFull it -> all.putIfAbsent(it.master(), MEMORY);
            case Finding.TooFewReplicas it -> all.putIfAbsent(it.master(), REPLICAS);
            case Finding.ClientsPaused it -> all.putIfAbsent(it.master(), PAUSED);
            case Finding.DiskRefused it when it.refusesWrites() -> all.putIfAbsent(it.node(), DISK);
            case ServerFinding.RefusesCommands it when it.isServing() -> all.putIfAbsent(it.node(), COMMANDS);
            case ServerFinding.WritesDenied it -> it.masters().forEach(master -> all.putIfAbsent(master, READ_ONLY));
            default -> {}
        }
    }

    String key() {
        return "refusal." + name();
    }
}
