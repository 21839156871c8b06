package org.clusterarium.app.engine.operation.step;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.RdbDownload;
import org.clusterarium.app.engine.operation.backup.BackupFiles;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/** The steps that write the files of a backup. */
final class BackupStep {
    private BackupStep() {}

    private interface Content {
        /** Writes files, and returns what it has checked. Blocks. */
        List<Verification> to(BackupFiles files) throws IOException;
    }

    private static void write(StepIo io, Content content) {
        Path folder = io.context().backupFolder();
        io.journal(new OperationEvent.Saving(folder.toAbsolutePath().toString()));
        io.progress().verifications = io.inBackground(() -> {
            try {
                return content.to(new BackupFiles(folder));
            } catch (RefusedException refused) {
                throw refused;
            } catch (IOException | IllegalStateException | CommandRefusedException e) {
                throw new RefusedException(CopyObstacle.BACKUP_UNWRITABLE, String.valueOf(e.getMessage()));
            }
        });
    }

    /** {@link PlanStep.SaveData}. The file has the id of the master, even if a replica is read. */
    record SaveData(PlanStep.SaveData step) implements Step {
        @Override
        public void needs(RequiredRights rights) {
            rights.at(step.node(), "sync");
        }

        @Override
        public void run(StepIo io) {
            try {
                save(io);
            } catch (RefusedException refused) {
                if (refused.reason().what() != CopyObstacle.DUMP_WOULD_STAY) {
                    throw refused;
                }
                TemporarySetting diskless = new TemporarySetting(step.node(), RdbDownload.DISKLESS_SYNC);
                try {
                    diskless.set(io, "yes");
                } catch (RefusedException denied) {
                    refused.addSuppressed(denied);
                    throw refused;
                }
                try {
                    save(io);
                } finally {
                    diskless.set(io, "no");
                }
            }
        }

        private void save(StepIo io) {
            StepContext context = io.context();
            NodeAddress read = context.addressOf(step.node());
            NodeAddress master = context.addressOf(step.master());
            if (!context.servers().data().hasRealData()) {
                io.progress().verifications = List.of(Verification.passed(CheckResult.CHECKED_SIMULATED));
                return;
            }
            requireNoRestart(io);
            String folder = context.backupFolder().toAbsolutePath().toString();
            write(io, files -> {
                if (context.plan().steps().getFirst().equals(step)) {
                    files.discardStaged();
                }
                Verification result = files.save(context.servers().data(), read, master, step.master());
                // only the plan of a cluster ends with another step, which tidies the folder itself
                if (context.plan().steps().getLast().equals(step)) {
                    files.deleteFilesOf(BackupPlanner.replicasOfSaved(context.plan(), context.before()));
                }
                return context.plan().kind() == PlanKind.BACKUP
                        ? List.of(result)
                        : List.of(result, Verification.passed(CheckResult.CHECKED_SAVED_FIRST, folder));
            });
        }

        /** A server that has restarted may be empty, and its file would replace a good one. */
        private void requireNoRestart(StepIo io) {
            for (PlannedNode node : io.context().plan().nodes()) {
                if (List.of(step.node(), step.master()).contains(node.id())
                        && node.runId()
                                .filter(runId -> InfoReply.of(io.ask(node.id(), StepIo.INFO))
                                        .showsLossyRestart(runId))
                                .isPresent()) {
                    throw new RefusedException(Drift.RESTARTED_SINCE, node.id());
                }
            }
        }
    }

    /** {@link PlanStep.SaveTopology}. */
    record SaveTopology() implements Step {
        @Override
        public void needs(RequiredRights rights) {
            rights.viewOfAll();
        }

        @Override
        public void run(StepIo io) {
            ClusterTopology before = io.context().before();
            List<NodeView> views = io.views(io.context().members());
            write(io, files -> {
                files.save(requireNoSlotMoved(before, views));
                // check the backup as a restore does: read the description back, and find the file of each shard
                files.shards();
                return List.of();
            });
        }

        /** @throws RefusedException if slots have changed owner since the first shard was saved, or are migrating: their keys may be in no file */
        private static ClusterTopology requireNoSlotMoved(ClusterTopology before, List<NodeView> views) {
            ClusterTopology now = MergedView.of(views);
            boolean hasOpenSlots =
                    now.nodes().stream().anyMatch(node -> !node.openSlots().isEmpty());
            // compare the epochs too: a slot that left and came back has given its master a new epoch
            boolean hasNewEpoch = before.owners().stream()
                    .anyMatch(master -> now.node(master.id())
                            .filter(same -> same.isMaster() && same.configEpoch() != master.configEpoch())
                            .isPresent());
            if (hasOpenSlots || hasNewEpoch || !slotsPerMaster(now).equals(slotsPerMaster(before))) {
                throw new RefusedException(CopyObstacle.BACKUP_TORN);
            }
            return now;
        }

        /** The sets of slots that masters own, without the names of the masters: a failover moves no slots. */
        private static Set<SlotSet> slotsPerMaster(ClusterTopology topology) {
            return topology.masters().stream()
                    .map(ClusterNode::slots)
                    .filter(slots -> !slots.isEmpty())
                    .collect(Collectors.toSet());
        }
    }
}
