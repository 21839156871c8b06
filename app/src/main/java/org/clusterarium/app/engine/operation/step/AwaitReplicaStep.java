package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.AwaitReplica}. A full sync of a big master takes time, so the step fails only if the link stays down with no sync in progress. */
record AwaitReplicaStep(StepContext context, PlanStep.AwaitReplica step) implements Step {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * A sync that is reported for longer than this is real. A replica that its master rejects retries every second, and reports a sync in progress for part of that
     * time (seen on redis 7.0: a third of the polls).
     */
    private static final Duration SYNC_ATTEMPT = Duration.ofSeconds(2);

    private static final Set<WriteObstacle> DISK_FAILURES =
            Set.of(WriteObstacle.SNAPSHOT, WriteObstacle.APPEND_ONLY_FILE);

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.replica(), "info").at(step.master(), "info");
        if (context.isCluster()) {
            rights.at(step.replica(), "cluster|nodes");
            blocker().needs(rights);
        }
    }

    @Override
    public void run(StepIo io) {
        Optional<NodeInfo> replica = awaitSync(io);
        if (replica.isEmpty()) {
            io.progress().doubt(Verification.unverified(CheckResult.FORMER_MASTER_DOWN, step.master(), step.replica()));
            return;
        }
        blocker().lift(io);
        if (context.plan().kind() == PlanKind.MAINTENANCE
                && !Collections.disjoint(replica.get().obstacles(), DISK_FAILURES)) {
            awaitDisk(io);
        }
    }

    /** A disk can fail during the work on its host, and a later step may promote this server. The user can accept that. */
    private void awaitDisk(StepIo io) {
        while (isStoppedByDisk(io) && !(io.progress().waitsForPerson && io.takeProceed())) {
            io.askPerson(Optional.of(Reason.of(PlanObstacle.CANNOT_SAVE, step.replica())));
            io.sleep(Duration.ofSeconds(1));
        }
        io.askPerson(Optional.empty());
    }

    private boolean isStoppedByDisk(StepIo io) {
        List<NodeReply> settings = io.ask(
                step.replica(),
                WriteCheck.SNAPSHOT_SETTINGS.stream()
                        .map(name -> NodeCommand.of("CONFIG", "GET", name))
                        .toList());
        ServerState now =
                ServerState.ofInfo(io.ask(step.replica(), StepIo.INFO)).orElse(ServerState.UNKNOWN);
        return !Collections.disjoint(WriteCheck.refusals(now, ServerQuery.settings(settings)), DISK_FAILURES);
    }

    private FailoverBlocker blocker() {
        return new FailoverBlocker(context, step.replica());
    }

    /**
     * The replica has caught up when it has what the master had when the link was first seen up.
     *
     * @return its last answer; empty if it is the former master of a failover, and has failed
     */
    private Optional<NodeInfo> awaitSync(StepIo io) {
        Deadline deadline = io.deadline(TIMEOUT);
        Deadline attempt = io.deadline(SYNC_ATTEMPT);
        // the master's offset when the link was first seen up; negative until then
        long goalOffset = -1;
        while (true) {
            List<NodeReply> replies = io.askWithTimeout(List.of(info(step.replica()), info(step.master())));
            Optional<NodeInfo> replica = replies.get(0).text().map(NodeInfo::parse);
            Optional<NodeInfo> master = replies.get(1).text().map(NodeInfo::parse);
            if (!replies.get(0).answered() && master.isPresent() && hasFormerMasterFailed(io)) {
                return Optional.empty();
            }
            boolean isLinked = master.isPresent()
                    && replica.filter(info -> !info.master() && info.masterLinkUp())
                            .isPresent();
            if (isLinked && hasMigrated(io, master.orElseThrow())) {
                acceptMigration(io);
                return replica;
            }
            if (context.isCluster()
                    && !replies.get(1).answered()
                    && replica.filter(NodeInfo::masterLinkUp).isPresent()
                    && !followsInCluster(io)) {
                // the cluster has replaced the master, so waiting cannot help
                blocker().lift(io);
                throw new RefusedException(Drift.MASTER_GONE, step.master());
            }
            goalOffset = isLinked && goalOffset < 0 ? master.orElseThrow().replicationOffset() : goalOffset;
            if (!isLinked || replica.orElseThrow().replicationOffset() < goalOffset) {
                ReasonCode what =
                        isSyncing(replica, master, attempt) ? StepObstacle.STILL_COPIES : StepObstacle.NO_LINK;
                if (what == StepObstacle.STILL_COPIES) {
                    deadline.restart();
                }
                deadline.retry(whyWaiting(what, replies));
            } else if (followsThisMaster(io, replica.orElseThrow(), master.orElseThrow())) {
                return replica;
            } else {
                deadline.retry(Reason.of(StepObstacle.FOLLOWS_NOT, step.replica()));
            }
        }
    }

    /** A failover is complete without its former master, which may stay down for long. */
    private boolean hasFormerMasterFailed(StepIo io) {
        return context.isCluster()
                && context.plan().kind() == PlanKind.FAILOVER
                && HangWatch.hasFailed(step.replica(), io.view(step.master()));
    }

    /** Whether the cluster has moved the replica to a master that had no replica ({@code cluster.c}, clusterHandleSlaveMigration). */
    private boolean hasMigrated(StepIo io, NodeInfo plannedMaster) {
        // in other plans, the replica of a demoted master follows its successor
        return context.isCluster()
                && (context.plan().kind() == PlanKind.FAILOVER || plannedMaster.master())
                && ownEntry(io)
                        .masterId()
                        .filter(master -> !master.equals(step.master())
                                && !context.replicasOf(step.master()).contains(master)
                                && context.replicasOf(master).isEmpty())
                        .isPresent();
    }

    /** A failover is complete even if its former master has migrated. Other plans need the replica at the planned master, and waiting cannot help. */
    private void acceptMigration(StepIo io) {
        Verification moved = Verification.passed(CheckResult.CHECKED_MIGRATED, step.replica());
        if (context.plan().kind() != PlanKind.FAILOVER) {
            blocker().lift(io);
            throw new RefusedException(
                    StepObstacle.SAID,
                    List.of(Reason.of(Drift.REPLICA_GONE, step.replica(), step.master()), moved.what()));
        }
        io.progress().verifications = List.of(moved);
    }

    private Question info(NodeId node) {
        return new Question(context.addressOf(node), StepIo.INFO);
    }

    /** Whether a full sync has been in progress for longer than {@link #SYNC_ATTEMPT}. Restarts {@code attempt} whenever none is. */
    private static boolean isSyncing(Optional<NodeInfo> replica, Optional<NodeInfo> master, Deadline attempt) {
        boolean isShutOut = master.filter(info -> info.replicas().isEmpty()).isPresent();
        if (isShutOut || replica.filter(NodeInfo::synchronising).isEmpty()) {
            attempt.restart();
        }
        return attempt.isOver();
    }

    private boolean followsThisMaster(StepIo io, NodeInfo replica, NodeInfo master) {
        return context.isCluster()
                ? followsInCluster(io)
                : ServerRole.follows(replica, context.addressOf(step.master()))
                        || context.mayFollowByAlias(replica, step.master())
                                && !Collections.disjoint(replica.histories(), master.histories());
    }

    private boolean followsInCluster(StepIo io) {
        return ownEntry(io).masterId().equals(Optional.of(step.master()));
    }

    private ClusterNode ownEntry(StepIo io) {
        return StepIo.ownEntry(io.view(step.replica()), step.replica());
    }

    /** @param replies to INFO, of the replica and of the master */
    private Reason whyWaiting(ReasonCode what, List<NodeReply> replies) {
        if (!replies.get(1).answered()) {
            return Reason.of(Drift.MASTER_GONE, step.master());
        }
        return replies.get(0).answered()
                ? Reason.of(what, step.replica(), step.master())
                : Reason.of(StepObstacle.GIVES_NO_ANSWER, step.replica(), Reason.fromReply(replies.get(0)));
    }
}
