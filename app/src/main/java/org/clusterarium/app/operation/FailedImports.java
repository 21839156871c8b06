package org.clusterarium.app.operation;

import java.util.List;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/** Slots that a server could not take by CLUSTER MIGRATESLOTS: see {@link ServerTask#isUnreadable}. */
final class FailedImports {
    private static final List<NodeCommand> QUESTION = List.of(NodeCommand.of("CLUSTER", "GETSLOTMIGRATIONS"));

    private FailedImports() {}

    /** Blocks. None if the server does not tell. */
    static SlotSet at(ClusterGateway gateway, NodeAddress target) {
        return ServerQuery.send(gateway, target, QUESTION).toCompletableFuture().join().stream()
                .flatMap(reply -> ServerTask.list(reply).stream())
                .filter(ServerTask::isUnreadable)
                .map(ServerTask::slots)
                .reduce(SlotSet.EMPTY, SlotSet::plus);
    }
}
