package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.backup.BackupFiles;
import org.clusterarium.app.engine.operation.backup.BackupLoss;
import org.clusterarium.app.engine.operation.backup.BackupScan;
import org.clusterarium.app.engine.operation.backup.NodeReaders;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.model.plan.ImportPlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.RestorePlanner;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.SlotSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that write a backup and restore it. */
public final class BackupCommands {
    private BackupCommands() {}

    /** {@code cluster backup}. */
    @Command(
            name = "backup",
            description = "Saves the data of every shard as an RDB file, and a description of the nodes.")
    public static final class Backup extends OperationCommand {
        @Parameters(
                paramLabel = "[HOST:PORT] FOLDER",
                arity = "1..*",
                description = "A node of the cluster, then the folder for the files.")
        private List<String> words = List.of();

        @Option(
                names = "--from-replicas",
                description = "Read from replicas that are in sync, so that masters need not fork.")
        private boolean fromReplicas;

        private boolean replacesBackup;

        @Override
        public Set<String> unusedOptions() {
            return Set.of("--pipeline", "--big-keys", "--evict", "--stop-writes");
        }

        @Override
        protected ConnectionRequest servers() {
            return request(beforeLast(words));
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) throws IOException {
            replacesBackup = new BackupFiles(Path.of(words.getLast())).hasBackup();
            Plan plan = BackupPlanner.plan(cluster.picture(), fromReplicas);
            if (!replacesBackup) {
                return cluster.with(plan);
            }
            String note = "This replaces the earlier backup in " + words.getLast();
            Optional<BackupLoss> loss = BackupLoss.find(Path.of(words.getLast()), cluster.picture());
            note += loss.map(Backup::sentence).orElse("");
            if (loss.isPresent() && !dryRun && !accepted().contains(Harm.LOSE_WRITES)) {
                throw new IllegalStateException(
                        note + ". Nothing was changed. Name another folder, or add --lose-writes.");
            }
            return cluster.with(plan, List.of(note));
        }

        private static String sentence(BackupLoss loss) {
            return switch (loss) {
                case BackupLoss.Shrunk(var slots, var earlierKeys, var keys) ->
                    ". That backup has " + Counted.of(earlierKeys, "key")
                            + (slots.equals(SlotSet.ALL) ? "" : " in slots " + slots)
                            + ", but the servers have only " + Counted.of(keys, "key");
                case BackupLoss.Uncounted(var master) ->
                    ". That backup may have keys that the servers have lost: " + master.hostAndPort()
                            + " does not report its number of keys";
                case BackupLoss.Unreadable(var why) ->
                    ". That backup may have keys that the servers have lost, but its keys cannot be counted ("
                            + why.text() + ")";
            };
        }

        /** A backup changes no server, so only the loss of an earlier one needs a confirmation. */
        @Override
        protected boolean isConfirmed() {
            return !replacesBackup || super.isConfirmed();
        }

        /** Makes the folder before the first step: a backup that cannot begin shall leave nothing to resume. */
        @Override
        protected OperationContext prepare(Session session) throws IOException {
            Path folder = Path.of(words.getLast());
            try {
                OwnerOnly.folder(folder);
                return session.context(folder);
            } catch (IOException e) {
                throw new IOException("The folder " + folder + " cannot be made: " + reason(e), e);
            }
        }

        private static String reason(IOException refused) {
            return switch (refused) {
                case FileAlreadyExistsException there -> "a file has this name.";
                case AccessDeniedException denied -> "this user may not write there.";
                case FileSystemException other when other.getReason() != null -> other.getReason() + ".";
                default -> "the system does not allow it.";
            };
        }
    }

    /** {@code cluster restore}. */
    @Command(
            name = "restore",
            description = {
                "Restores a backup into an empty cluster of any size. It shows the plan first.",
                "Ctrl-C stops it. 'cluster resume' then continues."
            })
    public static final class Restore extends OperationCommand {
        private static final String WITHOUT_CLUSTER =
                "Such a server loads the backup itself. Stop the Sentinels and all servers."
                        + " Copy the RDB file of the backup over dump.rdb of the master, and start it first, with appendonly no."
                        + " If it had appendonly yes, then send it CONFIG SET appendonly yes. Otherwise its next start loads the old AOF";

        @Parameters(
                paramLabel = "FOLDER [HOST:PORT]",
                arity = "1..*",
                description = "The folder that 'cluster backup' has written, then a node of the cluster.")
        private List<String> words = List.of();

        @Option(names = "--skip-modules", description = "Leave out all keys of modules.")
        private boolean skipModules;

        @Override
        protected ConnectionRequest servers() {
            return request(words.subList(1, words.size()));
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) throws IOException {
            if (!cluster.topology().has(Capability.SLOTS)) {
                Reason reason = Reason.of(PlanObstacle.NO_CLUSTER);
                throw new RefusedException(reason.text() + ". " + WITHOUT_CLUSTER, reason);
            }
            BackupScan.Result found = BackupScan.of(Path.of(words.getFirst()));
            int databases = ImportPlanner.databases(cluster.survey().observation());
            RestorePlanner.RestoreFacts facts = NodeReaders.ask(
                    cluster.session().gateway().forPolling(), cluster.picture().topology(), found.content());
            Plan plan = RestorePlanner.plan(cluster.picture(), facts, databases, skipModules);
            return cluster.with(
                    plan,
                    found.expired() > 0
                            ? List.of(Counted.of(found.expired(), "key")
                                    + " expired since the backup was made. Expired keys are left out")
                            : List.of());
        }
    }
}
