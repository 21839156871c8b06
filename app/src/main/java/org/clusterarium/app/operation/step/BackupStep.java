package org.clusterarium.app.operation.step;

import java.io.IOException;
import java.util.List;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.app.operation.backup.BackupFiles;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/**
 * {@link PlanStep.SaveData} and {@link PlanStep.SaveTopology}: a thread of its own writes files of a backup, and the runner hears when it is done.
 */
final class BackupStep extends NodeStep {
    private final List<NodeAddress> asked;
    private final Content content;

    /** @param asked nodes whose views are written */
    BackupStep(StepContext context, List<NodeAddress> asked, Content content) {
        super(context);
        this.asked = asked;
        this.content = content;
    }

    /** What is written. */
    interface Content {
        void to(BackupFiles files, List<NodeView> views) throws IOException;
    }

    @Override
    public void begin() {
        nodeViews(
                asked,
                views -> Thread.ofVirtual().name("backup").start(() -> {
                    Runnable end = this::complete;
                    try {
                        content.to(new BackupFiles(context().context().backups()), views);
                    } catch (RefusedException refused) {
                        end = () -> fail(refused.reason());
                    } catch (IOException | IllegalStateException | CommandRefusedException e) {
                        end = () -> fail(why(PlanObstacle.BACKUP_UNWRITABLE, String.valueOf(e.getMessage())));
                    }
                    context().inbox().execute(end);
                }));
    }
}
