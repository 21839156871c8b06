package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.StepRule;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;

/** Which steps the servers of one kind of deployment take by other commands than the nodes of a cluster, and by which. */
public interface Dialect {
    /**
     * How a step is carried out.
     *
     * @param dialogue makes the dialogue, which has not begun
     * @param rights the commands that it sends to servers of the deployment as it is
     */
    record Talk(Function<StepContext, NodeStep> dialogue, Function<ClusterTopology, List<StepRule.Rights>> rights) {}

    static Dialect of(Shape shape) {
        return switch (shape) {
            case CLUSTER, LOGGED, UNKNOWN -> (step, departed) -> Optional.empty();
            case REPLICATION, STANDALONE, GROUPS -> new ReplicationDialect();
        };
    }

    /**
     * Empty for steps that are carried out as in a cluster.
     *
     * @param departed nodes that were sent away before: they have no say any more
     */
    Optional<Talk> talk(PlanStep step, List<NodeId> departed);
}
