package org.clusterarium.app.operation.step;

import java.io.IOException;
import java.util.Optional;
import org.clusterarium.app.operation.backup.DataRestore;
import org.clusterarium.app.operation.backup.TargetCluster;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.Failures;

/** {@link PlanStep.RestoreData}: threads of its own send the keys, and the runner hears when it is done. */
final class RestoreStep extends NodeStep {
    private final PlanStep.RestoreData step;
    private final DataRestore restore;

    RestoreStep(StepContext context, PlanStep.RestoreData step) {
        super(context);
        this.step = step;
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
    }

    @Override
    public void begin() {
        Thread.ofVirtual().name("restore").start(() -> {
            Runnable end = this::complete;
            try {
                if (!restore.run()) {
                    end = this::stopsHere;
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
