package org.clusterarium.app.operation.step;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.operation.backup.BackupFiles;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;

/** A thread of its own writes files of a backup, and the runner hears when it is done. */
abstract class BackupStep extends NodeStep {
    private BackupStep(StepContext context) {
        super(context);
    }

    interface Content {
        void to(BackupFiles files) throws IOException;
    }

    final void write(Content content) {
        Thread.ofVirtual().name("backup").start(() -> {
            Runnable end = this::complete;
            try {
                content.to(new BackupFiles(context().servers().backups()));
            } catch (RefusedException refused) {
                end = () -> fail(refused.reason());
            } catch (IOException | IllegalStateException | CommandRefusedException e) {
                end = () -> fail(why(PlanObstacle.BACKUP_UNWRITABLE, String.valueOf(e.getMessage())));
            }
            context().inbox().execute(end);
        });
    }

    /** {@link PlanStep.SaveData}. The file has the id of the master, even if a replica is read. */
    static final class SaveData extends BackupStep {
        private final PlanStep.SaveData step;
        private volatile List<Verification> readBack = List.of();

        SaveData(StepContext context, PlanStep.SaveData step) {
            super(context);
            this.step = step;
        }

        @Override
        public void needs(RequiredRights rights) {
            rights.at(step.node(), "sync");
        }

        @Override
        public void begin() {
            write(files -> readBack = List.of(files.save(
                    context().servers().data(), addressOf(step.node()), addressOf(step.master()), step.master())));
        }

        @Override
        public List<Verification> verifications() {
            return readBack;
        }
    }

    /** {@link PlanStep.SaveTopology}. */
    static final class SaveTopology extends BackupStep {
        SaveTopology(StepContext context) {
            super(context);
        }

        @Override
        public void needs(RequiredRights rights) {
            rights.viewOfAll();
        }

        @Override
        public void begin() {
            nodeViews(
                    context().members(),
                    views -> write(files -> {
                        files.save(unmoved(views));
                        // as a restore does: this reads the description back, and finds the file of each shard
                        files.shards();
                    }));
        }

        /** @throws RefusedException if slots have changed hands since the first copy was made, or are on their way: their keys may be in no copy */
        private ClusterTopology unmoved(List<NodeView> views) {
            ClusterTopology before = context().before();
            ClusterTopology now = MergedView.of(views);
            boolean isOpen =
                    now.nodes().stream().anyMatch(node -> !node.openSlots().isEmpty());
            // a slot that left and came back has given its master a new epoch
            boolean hasReturned = before.owners().stream()
                    .anyMatch(master -> now.node(master.id())
                            .filter(same -> same.isMaster() && same.configEpoch() != master.configEpoch())
                            .isPresent());
            if (isOpen || hasReturned || !shares(now).equals(shares(before))) {
                throw new RefusedException(PlanObstacle.BACKUP_TORN);
            }
            return now;
        }

        /** The sets of slots that masters own, without the names of the masters: a failover moves no slots. */
        private static Set<SlotSet> shares(ClusterTopology topology) {
            return topology.masters().stream()
                    .map(ClusterNode::slots)
                    .filter(slots -> !slots.isEmpty())
                    .collect(Collectors.toSet());
        }
    }
}
