package org.clusterarium.model.check;

import java.util.List;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.topology.NodeId;

/**
 * Recognises servers before Redis 6.0 whose writes the switch of a migration has stopped. They look broken, and the usual advice would open them to writers
 * again.
 */
public final class FenceCheck {
    /** The value of {@code min-slaves-to-write} with which a switch stops writes. */
    public static final int WANTED_REPLICAS = 9_999;

    private FenceCheck() {}

    /**
     * Replaces the findings that the stop has caused by {@link ServiceFinding.ReadOnly}.
     *
     * @param findings of all other checks; modified
     */
    public static void adapt(List<Finding> findings, ClusterObservation servers) {
        List<NodeId> stopped = servers.facts().keySet().stream()
                .filter(node -> isStopped(servers.factsOf(node)))
                .sorted()
                .toList();
        if (!stopped.isEmpty()) {
            findings.removeIf(FenceCheck::followsFromStop);
            findings.add(new ServiceFinding.ReadOnly(stopped));
        }
    }

    private static boolean isStopped(ServerState server) {
        return server.info()
                .filter(info -> info.isDetached() || info.master() && server.wantedReplicas() == WANTED_REPLICAS)
                .isPresent();
    }

    private static boolean followsFromStop(Finding finding) {
        return switch (finding) {
            case ServiceFinding.NoMaster _, ServiceFinding.TooFewReplicas _ -> true;
            default -> finding.area() == Area.REPLICATION || finding.area() == Area.PLACEMENT;
        };
    }
}
