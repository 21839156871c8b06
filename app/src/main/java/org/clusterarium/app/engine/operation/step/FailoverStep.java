package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/**
 * {@link PlanStep.Failover}: promotes a replica by CLUSTER FAILOVER. If an orderly failover lasts more than a second, the step does it without votes.
 * It pauses writes until the replica has caught up, and then sends TAKEOVER.
 * The reason: a replica that took over within the last few node timeouts gets no votes, and its master waits in vain for five seconds.
 */
record FailoverStep(StepContext context, PlanStep.Failover step) implements Step {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /** How long a server tries a failover ({@code CLUSTER_MF_TIMEOUT}, 5 s), and a little more. */
    private static final Duration ATTEMPT = Duration.ofSeconds(6);

    private static final Duration VOTE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** If the replica has not caught up within this time, the master's writes are unpaused. */
    private static final Duration CATCH_UP = Duration.ofSeconds(4);

    /** Each attempt in which the replica does not catch up stops the master's clients for five seconds. */
    private static final int MAX_LATE_ATTEMPTS = 2;

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.replica(), "cluster|failover", "cluster|bumpepoch").viewOfAll();
        if (isOrderly()) {
            rights.at(step.master(), "client|pause", "client|unpause");
        }
    }

    @Override
    public void run(StepIo io) {
        Deadline deadline = io.deadline(TIMEOUT);
        Deadline lastAttempt = io.deadline(Duration.ZERO);
        int lateAttempts = 0;
        Poll poll;
        while (!isPromotedInAll((poll = poll(io)).views())) {
            boolean mayBegin = !(isOrderly() && poll.isMasterLate())
                    && poll.views().stream().allMatch(view -> isReady(view) && !isPromoted(view));
            if (mayBegin && lastAttempt.isOver() && !deadline.isOver()) {
                if (lateAttempts == MAX_LATE_ATTEMPTS) {
                    throw new RefusedException(StepObstacle.NOT_CAUGHT_UP, step.replica());
                }
                lastAttempt = io.deadline(ATTEMPT);
                lateAttempts += attempt(io) ? 0 : 1;
            } else {
                deadline.retry(whyWaiting(poll));
            }
        }
        if (isOrderly() && !poll.isMasterLate()) {
            endPauseOfOldMaster(io);
        }
    }

    /**
     * Redis 6.2 keeps its writes paused for ten seconds, also as a replica. It applies nothing meanwhile, so another failover would lose writes:
     * findings/old-master-stays-paused-after-a-planned-failover.sh. Other versions get no CLIENT UNPAUSE, because it would also end the pause of an operator.
     */
    private void endPauseOfOldMaster(StepIo io) {
        io.info(step.master())
                .filter(old -> !old.master())
                .flatMap(old -> ReportedVersion.named(old.version()))
                .filter(ReportedVersion::staysPausedAfterFailover)
                .map(any -> io.ask(step.master(), NodeCommand.of("CLIENT", "UNPAUSE")))
                .filter(NodeReply.Error.class::isInstance)
                // this user may not end the pause, so the step outlasts it
                .ifPresent(refused -> io.sleep(PAUSE));
    }

    /** The cluster can move a replica to another master at any time, above all during the failovers of a maintenance. */
    private Reason whyWaiting(Poll poll) {
        if (isOrderly() && poll.isMasterLate()) {
            return Reason.of(StepObstacle.GIVES_NO_ANSWER, step.master(), Reason.fromReply(StepIo.LATE_REPLY));
        }
        List<ClusterTopology> views = poll.views();
        return !views.isEmpty() && views.stream().noneMatch(view -> isReady(view) || isPromoted(view))
                ? Reason.of(Drift.REPLICA_GONE, step.replica(), step.master())
                : Reason.of(StepObstacle.NOT_PROMOTED, step.replica());
    }

    /**
     * Sends BUMPEPOCH and FAILOVER. Redis reuses the votes of an earlier election if a replica takes over twice within a few node timeouts.
     * Without a new epoch the other nodes revert that, and acknowledged writes are lost: findings/failover-back-and-forth-loses-writes.sh.
     *
     * @return false if the replica has not caught up while the master's clients waited
     */
    private boolean attempt(StepIo io) {
        if (isOrderly()) {
            leaveOffsetZero(io);
        }
        NodeReply reply = io.ask(step.replica(), List.of(NodeCommand.of("CLUSTER", "BUMPEPOCH"), failover(step.mode())))
                .getLast();
        if (!reply.isOk()) {
            throw new RefusedException(StepObstacle.NO_TAKEOVER, step.replica(), Reason.fromReply(reply));
        }
        return !isOrderly() || io.waitUntil(VOTE_TIMEOUT, () -> isPromotedOrLate(poll(io))) || takeOverInPause(io);
    }

    /** A master that hangs cannot pause its writes, so only an election can replace it. */
    private boolean isPromotedOrLate(Poll poll) {
        return poll.isMasterLate() || poll.views().stream().anyMatch(this::isPromoted);
    }

    /**
     * Moves the replication offset above 0, by a WAIT that makes the master send its replicas a few bytes. Before 6.2, a replica takes offset 0 for
     * "not yet known", and never starts the election: findings/first-planned-failover-of-an-idle-master-times-out.sh.
     */
    private void leaveOffsetZero(StepIo io) {
        io.info(step.replica())
                .filter(replica ->
                        replica.replicationOffset() == 0 && !io.has(step.replica(), Ability.FAILOVER_AT_OFFSET_ZERO))
                .ifPresent(any -> io.ask(step.master(), NodeCommand.of("WAIT", Integer.MAX_VALUE, 1)));
    }

    /**
     * Takes over without votes. The master's writes stay paused until all nodes know the new master, because they would otherwise be lost.
     *
     * @return false if the replica has not caught up in the pause
     */
    private boolean takeOverInPause(StepIo io) {
        try (WritePause pause = new WritePause(io, step.master(), PAUSE)) {
            Optional<NodeInfo> master = pause.begin() ? io.info(step.master()) : Optional.empty();
            boolean isInSync = master.isPresent()
                    && io.waitUntil(CATCH_UP, () -> hasCaughtUp(io, master.get().replicationOffset()))
                    // a late reply of the replica proves nothing, because the pause may end before the takeover
                    && pause.elapsed().toSeconds() <= CATCH_UP.toSeconds();
            if (isInSync
                    && io.ask(step.replica(), failover(FailoverMode.TAKEOVER)).isOk()) {
                io.waitUntil(pause.remaining(), () -> mayUnpause(poll(io)));
            }
            return isInSync || master.isEmpty();
        }
    }

    private boolean mayUnpause(Poll poll) {
        return !poll.isMasterLate() && isPromotedInAll(poll.views());
    }

    private boolean hasCaughtUp(StepIo io, long offset) {
        return io.info(step.replica())
                .filter(replica -> replica.masterLinkUp() && replica.replicationOffset() >= offset)
                .isPresent();
    }

    /**
     * What the members say at one moment.
     *
     * @param views without those of nodes that were told to forget the replica. They learn of it again in a minute
     * @param isMasterLate whether the old master hangs. That alone is no failure, because a master before 6.2 pauses all its clients for the failover
     */
    private record Poll(List<ClusterTopology> views, boolean isMasterLate) {}

    /** Asks all members. Doubts the result of an orderly failover if they show that the master has failed. */
    private Poll poll(StepIo io) {
        List<NodeAddress> members = context.members();
        List<NodeReply> replies = io.askWithTimeout(members.stream()
                .map(member -> new Question(member, ServerQuery.VIEW))
                .toList());
        List<ClusterTopology> views = ServerQuery.views(replies).stream()
                .map(NodeView::topology)
                .filter(view -> view.node(step.replica()).isPresent())
                .toList();
        int master = members.indexOf(context.addressOf(step.master()));
        if (master < 0) {
            return new Poll(views, false);
        }
        NodeReply ofMaster = replies.get(master);
        boolean isLate = ofMaster.equals(StepIo.LATE_REPLY) || MigrateCommand.isTimeout(ofMaster);
        boolean hasFailed = !ofMaster.answered() && !isLate
                || views.stream().anyMatch(view -> HangWatch.hasFailed(step.master(), view));
        if (isOrderly() && hasFailed) {
            // the replica can then win an ordinary election, which does not wait for the last writes
            io.progress().doubt(CheckResult.FAILED_IN_HANDOVER, step.master());
        }
        return new Poll(views, isLate);
    }

    private boolean isOrderly() {
        return step.mode() == FailoverMode.ORDERLY;
    }

    /** Whether this view shows the replica following its master. A master that does not know this yet gives it no vote. */
    private boolean isReady(ClusterTopology view) {
        return !isOrderly() || view.follows(step.replica(), step.master());
    }

    private boolean isPromotedInAll(List<ClusterTopology> views) {
        return !views.isEmpty() && views.stream().allMatch(this::isPromoted);
    }

    /** Whether the replica is a master in this view, and the old master has no slots. */
    private boolean isPromoted(ClusterTopology view) {
        return view.slotsOf(step.master()).isEmpty()
                && view.node(step.replica()).filter(ClusterNode::isMaster).isPresent();
    }

    private static NodeCommand failover(FailoverMode mode) {
        return mode.wireText().isEmpty()
                ? NodeCommand.of("CLUSTER", "FAILOVER")
                : NodeCommand.of("CLUSTER", "FAILOVER", mode.wireText());
    }
}
