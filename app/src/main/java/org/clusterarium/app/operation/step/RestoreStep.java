package org.clusterarium.app.operation.step;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.operation.backup.DataRestore;
import org.clusterarium.app.operation.backup.TargetCluster;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.RestoreData}: threads of its own send the keys, and the runner hears when it is done. */
final class RestoreStep extends NodeStep {
    private final PlanStep.RestoreData step;
    private final DataRestore restore;
    private final List<NodeId> masters;
    private volatile List<Verification> results = List.of();

    RestoreStep(StepContext context, PlanStep.RestoreData step) {
        super(context);
        this.step = step;
        ClusterTopology now = context.now();
        masters = (now.has(Capability.SLOTS) ? now.owners() : now.masters())
                .stream().map(ClusterNode::id).toList();
        TargetCluster cluster = new TargetCluster(context.gateway(), context.members());
        this.restore = new DataRestore(
                cluster, context.servers().data(), step, () -> context.inbox().execute(() -> {}));
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.viewOfAll();
        context()
                .now()
                .owners()
                .forEach(master -> rights.at(master.id(), "info", "mset", "restore-asking", "cluster|countkeysinslot"));
        masters.forEach(master -> rights.atEach(context().replicasOf(master), "info"));
    }

    @Override
    public void begin() {
        Thread.ofVirtual().name("restore").start(() -> {
            Runnable end = this::complete;
            try {
                context().targets.check(masters);
                if (!restore.run()) {
                    end = this::stopsHere;
                }
                results = context().targets.check(masters);
                Optional<Reason> loss = Verification.firstFailure(results);
                if (loss.isPresent()) {
                    end = () -> fail(loss.get());
                }
            } catch (RefusedException refused) {
                end = () -> fail(refused.reason());
            } catch (IOException | RuntimeException e) {
                // after a failure without this, the operation would wait forever
                end = () -> fail(why(PlanObstacle.TARGET_SAYS, why(PlanObstacle.SAID, Failures.message(e))));
            }
            context().inbox().execute(end);
        });
    }

    @Override
    public List<Verification> verifications() {
        return results;
    }

    @Override
    public long movedKeys() {
        return restore.sentKeys();
    }

    @Override
    public long expectedKeys() {
        return step.keys();
    }

    @Override
    public Optional<Reason> awaited() {
        return isFinished() ? Optional.empty() : restore.awaited();
    }

    @Override
    public void stop() {
        super.stop();
        restore.stop();
    }
}
