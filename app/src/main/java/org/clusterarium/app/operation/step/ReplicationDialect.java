package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.StepRule;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Each server is told the address of its master, and knows only of itself. */
final class ReplicationDialect implements Dialect {
    private static final String INFO = "info";
    private static final String REPLICAOF = "replicaof";

    @Override
    public Optional<Talk> talk(PlanStep step, List<NodeId> departed) {
        return switch (step) {
            case PlanStep.Replicate replicate ->
                Optional.of(new Talk(
                        context -> new FollowStep(context, replicate),
                        now -> List.of(at(replicate.node(), INFO, REPLICAOF))));
            case PlanStep.AwaitReplica wait ->
                Optional.of(new Talk(
                        context -> new AwaitFollowerStep(context, wait),
                        now -> List.of(at(wait.replica(), INFO), at(wait.master(), INFO))));
            case PlanStep.Failover failover ->
                Optional.of(new Talk(
                        context -> new PromoteStep(context, failover, departed), now -> rights(failover, now)));
            case PlanStep.AwaitReturn comeback ->
                Optional.of(new Talk(
                        context -> new AwaitServersStep(context, comeback),
                        now -> comeback.nodes().stream()
                                .map(node -> at(node, INFO))
                                .toList()));
            default -> Optional.empty();
        };
    }

    private static List<StepRule.Rights> rights(PlanStep.Failover failover, ClusterTopology now) {
        boolean isAgreed = failover.mode() == FailoverMode.ORDERLY;
        List<StepRule.Rights> rights = new ArrayList<>();
        rights.add(at(isAgreed ? failover.master() : failover.replica(), isAgreed ? "failover" : REPLICAOF));
        for (ClusterNode replica : now.replicasOf(failover.master())) {
            if (replica.isUsable()) {
                rights.add(at(replica.id(), INFO));
                if (!replica.id().equals(failover.replica())) {
                    rights.add(at(replica.id(), REPLICAOF));
                }
            }
        }
        return rights;
    }

    private static StepRule.Rights at(NodeId node, String... commands) {
        return new StepRule.Rights(node, List.of(commands));
    }
}
