package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.app.engine.monitor.survey.SentinelTrials;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Premises;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * {@link SentinelStep.FailOver}. SENTINEL FAILOVER of a live master loses writes, because it accepts them until it learns of the new master. So this step first
 * tries the option COORDINATED, which Valkey 9 has. If the Sentinel refuses it, the step sends:
 * <ol>
 * <li>CLIENT PAUSE WRITE to the master, and again when the replica has caught up.
 * <li>SENTINEL FAILOVER.
 * <li>REPLICAOF and CONFIG REWRITE to the old master, once the replica is promoted. The Sentinels would take ten seconds for that.
 * <li>CLIENT KILL and CLIENT UNPAUSE, once all Sentinels name the new master. That ends the pause.
 * </ol>
 * A master before 6.2 cannot pause writes, and steps down in place of the pause: see {@link StepDown}.
 */
final class SentinelFailoverStep implements Step {
    private static final long TIMEOUT_SECONDS = 60;

    /** Timeout of the write pause; longer than a failover takes. */
    private static final Duration PAUSE = Duration.ofSeconds(15);

    /** How long clients wait for the replica to catch up, and then for its promotion. */
    private static final long CATCH_UP_SECONDS = 8;

    /**
     * Disconnects clients, as Sentinels do: they look for the new master only when their connection closes (lettuce, Spring, ioredis).
     * Sent before the pause ends, so that waiting writes are retried at the new master.
     */
    private static final List<NodeCommand> DISCONNECT = List.of(
            NodeCommand.of("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes"),
            NodeCommand.of("CLIENT", "KILL", "TYPE", "pubsub", "SKIPME", "yes"));

    /** Sentinels find a replica that has just restarted with their next INFO, which they send every ten seconds. */
    private static final long REPLICA_DISCOVERY_SECONDS = 12;

    /** Sentinels can still agree that the master is down for about a second after its pause has ended. */
    private static final Duration LATE_ELECTION = Duration.ofMillis(1_500);

    private final StepContext context;
    private final SentinelStep.FailOver step;
    private final FailoverLeader leader;

    /** The master to replace. In a rollback of a failover whose replica the Sentinels chose, it is the master that they name now. */
    private NodeId master;

    private NodeAddress replica;

    /** The master's {@code rdb_changes_since_last_save} when the replica had all its writes; {@link Long#MAX_VALUE} while writes are not paused. */
    private long changesAtPause = Long.MAX_VALUE;

    private boolean hasSteppedDown;

    /** When clients have waited too long for the promotion; empty until they begin to wait. */
    private Optional<Deadline> abortDeadline = Optional.empty();

    /** Whether the old master was seen to follow the new one before its pause ran out. */
    private boolean wasDemotedInTime;

    /** The {@code run_id} with which each of the two servers has first answered. */
    private final Map<NodeAddress, String> runIds = new HashMap<>();

    SentinelFailoverStep(StepContext context, SentinelStep.FailOver step) {
        this.context = context;
        this.step = step;
        master = step.master();
        leader = new FailoverLeader(step);
        replica = context.addressOf(step.replica());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.replica(), "info")
                .at(step.master(), "info", "replicaof", "client|kill", "client|pause", "client|unpause");
    }

    /** Runs the failover. Once the master is known, the user cannot stop this step, because the Sentinels would go on without this program. */
    @Override
    public void run(StepIo io) {
        leader.dropSilentSentinels(io);
        FailoverPoll found = findMaster(io);
        requireOneName(io, found);
        FailoverPoll first = awaitOneMaster(io, found);
        requireNoRestart(first);
        noteRestarts(io, first);
        if (first.isPromoted()
                && step.mode() == FailoverMode.ORDERLY
                && first.masterInfo().isPresent()) {
            // the pause of an interrupted attempt may have run out
            markUnverified(io, CheckResult.WRITES_NOT_PAUSED);
        }
        // if the step fails, closing sends CLIENT UNPAUSE
        try (WritePause pause = new WritePause(io, master, PAUSE)) {
            FailoverPoll poll = first;
            while (!poll.isReplicaMaster() && !startFailover(io, pause, poll)) {
                pause.close();
                changesAtPause = Long.MAX_VALUE;
                io.sleep(Duration.ofSeconds(1));
                poll = awaitOneMaster(io, poll(io, false));
            }
            FailoverPoll last = awaitPromotion(io, pause);
            if (last.masterInfo().isPresent()) {
                pause.unpauseAfter(DISCONNECT);
            }
            if (step.mode() == FailoverMode.ORDERLY && !wasDemotedInTime) {
                // a master that hangs takes writes when it wakes, until the Sentinels demote it
                markUnverified(
                        io, last.masterInfo().isEmpty() ? CheckResult.MASTER_MAY_WAKE : CheckResult.WRITES_NOT_PAUSED);
            }
            if (hasSteppedDown) {
                new RoleFiles(io).save(List.of(context.addressOf(master)));
            }
        }
        // wait until the leader has redirected the other replicas: it begins no other failover before that
        while (leader.isAnySentinelBusy(io) && io.elapsed().toSeconds() < TIMEOUT_SECONDS) {
            io.sleepThroughStop(io.shortPause());
        }
        new RoleFiles(io).saveAfterSentinel(replica);
        new ReplicaLinks(io).checkFailover(master, replica);
    }

    private FailoverPoll findMaster(StepIo io) {
        FailoverPoll poll = poll(io, false);
        while (step.isOpen() && poll.thirdMaster().isPresent()) {
            NodeAddress named = poll.thirdMaster().get();
            if (context.plan().kind() == Plan.PlanKind.UNDO) {
                master = AddressId.of(named);
            } else if (poll.allName(named)) {
                // they have failed over by themselves, and a second failover would replace a healthy master
                replica = named;
            }
            requireTimeLeft(io);
            io.sleep(StepIo.POLL_INTERVAL);
            poll = poll(io, false);
        }
        return requireUsable(poll);
    }

    /**
     * Returns a usable poll without a {@linkplain FailoverPoll#hasStrayMaster stray master}. The master has newer writes, so it must not follow that server.
     * The Sentinels make it a replica again within about ten seconds.
     */
    private FailoverPoll awaitOneMaster(StepIo io, FailoverPoll first) {
        FailoverPoll poll = first;
        while (first.hasStrayMaster()
                && poll.masterInfo().isPresent()
                && !poll.isReplicaLinked()
                && !poll.isOtherMasterNamed()) {
            requireTimeLeft(io);
            io.sleep(StepIo.POLL_INTERVAL, Optional.of(Reason.of(StepObstacle.NO_LINK, step.replica(), master)));
            poll = poll(io, false);
        }
        return requireUsable(poll);
    }

    /**
     * Makes the Sentinels begin. A living master must first hand over all its writes: by COORDINATED, in a pause, or by stepping down.
     *
     * @return false if the caller shall try again
     */
    private boolean startFailover(StepIo io, WritePause pause, FailoverPoll poll) {
        if (step.mode() != FailoverMode.ORDERLY || poll.masterInfo().isEmpty()) {
            // the wait for a master that hangs can outlast the Sentinels' own failover
            if (MigrateCommand.isTimeout(poll.replies().get(1)) && leader.hasReplaced(io, poll.master())) {
                return true;
            }
            NodeReply reply = leader.sendFailover(io);
            if (hasNoGoodReplica(reply)) {
                leader.requireRecentLink(io, poll);
            }
            leader.requireAccepted(reply);
            return true;
        }
        InfoReply ofMaster = InfoReply.of(poll.replies().get(1));
        if (!io.has(master, Ability.PAUSE_WRITES)) {
            return stepDownAndFailOver(io, poll, ofMaster);
        }
        if (sendCoordinatedFailover(io)) {
            return true;
        }
        FailoverPoll paused = pauseUntilInSync(io, pause);
        return paused.isReplicaMaster() ? !paused.hasStrayMaster() : hasBegun(io, leader.sendFailover(io));
    }

    private boolean stepDownAndFailOver(StepIo io, FailoverPoll poll, InfoReply ofMaster) {
        if (io.elapsed().toSeconds() > REPLICA_DISCOVERY_SECONDS + CATCH_UP_SECONDS) {
            throw new RefusedException(StepObstacle.NOT_CAUGHT_UP, step.replica());
        } else if (!poll.isMasterDemoted() && !poll.isReplicaLinked()) {
            return false;
        }
        io.deferStop(true);
        try {
            hasSteppedDown = StepDown.run(io, master, replica, ofMaster);
            if (!hasSteppedDown) {
                return false;
            }
            NodeReply reply = leader.sendFailover(io);
            if (reply instanceof NodeReply.Error && !FailoverLeader.isAccepted(reply)) {
                StepDown.undo(io, master);
            }
            return hasBegun(io, reply);
        } finally {
            io.deferStop(false);
        }
    }

    /** Returns true if the Sentinel accepted the failover, and false if it may not have discovered the replica yet. Throws on any other refusal. */
    private boolean hasBegun(StepIo io, NodeReply reply) {
        if (hasNoGoodReplica(reply) && io.elapsed().toSeconds() < REPLICA_DISCOVERY_SECONDS) {
            return false;
        }
        leader.requireAccepted(reply);
        return true;
    }

    private static boolean hasNoGoodReplica(NodeReply reply) {
        return reply instanceof NodeReply.Error refused && refused.code().equals("NOGOODSLAVE");
    }

    /** Throws if the Sentinels have accepted the failover, and have then given it up. A master that has stepped down takes writes again. */
    private void requireUnderWay(StepIo io, FailoverPoll poll) {
        // poll again, because the failover may have ended well since
        if (!poll.isPromoted() && leader.hasEnded(io) && !poll(io, true).isPromoted()) {
            if (hasSteppedDown) {
                StepDown.undo(io, master);
            } else {
                leader.requireRecentLink(io, poll);
            }
            throw new RefusedException(SentinelObstacle.FAILOVER_GIVEN_UP, leader.hostAndPort());
        }
    }

    /** Tries SENTINEL FAILOVER COORDINATED. Returns false if the Sentinel does not support it, or if its user lacks the rights at the master. */
    private boolean sendCoordinatedFailover(StepIo io) {
        var rights =
                io.await(SentinelTrials.ask(context.gateway(), context.addressOf(master), SentinelTrials.COORDINATION));
        if (rights.filter(known -> !known.denied().isEmpty()).isPresent()) {
            return false;
        }
        return FailoverLeader.isAccepted(leader.sendCoordinatedFailover(io));
    }

    /**
     * Pauses the writers until the replica has all writes, or the master stops answering. If the master refuses the pause, the result is not verified.
     *
     * @return the last poll; it may show that the replica has become the master meanwhile
     */
    private FailoverPoll pauseUntilInSync(StepIo io, WritePause pause) {
        while (true) {
            io.sleepThroughStop(io.shortPause());
            FailoverPoll poll = requireUsable(poll(io, false));
            changesAtPause = pause.isOpen() && !poll.isReplicaMaster() ? poll.changes() : changesAtPause;
            if (poll.isReplicaMaster() || poll.masterInfo().isEmpty()) {
                return poll;
            } else if (!pause.isOpen()) {
                pause.begin();
            } else if (poll.isReplicaLinked() && poll.isInSync()) {
                // renew the pause, so that it cannot expire before the failover is done or aborted
                boolean isPaused = pause.begin();
                if (!isPaused) {
                    markUnverified(io, CheckResult.WRITES_NOT_PAUSED);
                }
                return poll;
            } else if (pause.elapsed().toSeconds() > CATCH_UP_SECONDS) {
                throw new RefusedException(StepObstacle.NOT_CAUGHT_UP, step.replica());
            }
        }
    }

    /** Polls until the replica is the master for all Sentinels. The old master gets REPLICAOF at once, so that later writes are refused instead of lost. */
    private FailoverPoll awaitPromotion(StepIo io, WritePause pause) {
        int silentPolls = 0;
        while (true) {
            io.sleepThroughStop(io.shortPause());
            FailoverPoll poll = poll(io, true);
            noteRestarts(io, poll);
            silentPolls = poll.masterInfo().isPresent() ? 0 : silentPolls + 1;
            wasDemotedInTime |= silentPolls == 0 && poll.isMasterDemoted() && !pause.hasRunOut();
            requireProgress(io, pause, poll);
            // one lost reply proves nothing, because a Sentinel closes the connections of a server that it demotes
            if (followPromotion(io, poll) && silentPolls != 1) {
                return poll;
            }
            if (!poll.isPromoted() && io.elapsed().toSeconds() >= TIMEOUT_SECONDS) {
                leader.requireAnswer(io);
            }
            requireTimeLeft(io);
        }
    }

    /** Aborts a failover for which clients have waited too long. Throws if the Sentinels have given it up. */
    private void requireProgress(StepIo io, WritePause pause, FailoverPoll poll) {
        boolean areWritesWaiting =
                !poll.isPromoted() && poll.masterInfo().isPresent() && (pause.isOpen() || poll.isMasterFailingOver());
        if (!areWritesWaiting) {
            requireUnderWay(io, poll);
            return;
        }
        abortDeadline = abortDeadline.or(() -> Optional.of(io.deadline(Duration.ofSeconds(CATCH_UP_SECONDS))));
        if (abortDeadline.orElseThrow().isOver()) {
            abort(io, pause);
            abortDeadline = Optional.empty();
        }
    }

    /** Lets the old master follow the new one, if there is one. Returns whether it does so or is silent, and all Sentinels name the new master. */
    private boolean followPromotion(StepIo io, FailoverPoll poll) {
        if (poll.thirdMaster().isPresent()) {
            replica = poll.thirdMaster().filter(any -> step.isOpen()).orElseThrow(() -> otherPromoted(poll));
            return false;
        } else if (!poll.isReplicaMaster() || poll.reportedMasters().isEmpty()) {
            return false;
        }
        // detect writes during the pause by the change counter: pings move the replication offset too
        if (poll.changes() > changesAtPause) {
            markUnverified(io, CheckResult.CHECK_WRITES_IN_PAUSE);
        }
        if (!poll.isMasterDemoted()) {
            new RoleFiles(io).change(context.addressOf(master), ServerRole.follow(replica));
        }
        return poll.isMasterDemoted() && poll.allName(poll.replica());
    }

    /**
     * Aborts the failover. Sentinels wait for a hanging replica until {@code failover-timeout}, three minutes by default
     * (findings/coordinated-failover-waits-for-a-dead-replica.sh). Only SENTINEL RESET ends that.
     * Without it the replica would be promoted when it wakes, and lack what clients wrote meanwhile.
     *
     * @throws RefusedException unless another Sentinel goes on with a failover; clients then wait for that one
     */
    private void abort(StepIo io, WritePause pause) {
        boolean isPaused = pause.isOpen();
        if (isPaused) {
            // each question to a hanging server takes seconds, in which the pause must not expire
            pause.begin();
        }
        io.ask(master, NodeCommand.of("FAILOVER", "ABORT"));
        NodeReply reset = leader.reset(io);
        if (reset instanceof NodeReply.Error) {
            throw leader.refusal(reset);
        } else if (leader.findNext(io, context.addressOf(master))) {
            return;
        }
        pause.unpauseAfter(List.of());
        io.sleepThroughStop(LATE_ELECTION);
        if (!leader.findNext(io, context.addressOf(master))) {
            throw reset.answered()
                    ? new RefusedException(StepObstacle.FAILOVER_CALLED_OFF, master, CATCH_UP_SECONDS)
                    : leader.silence();
        }
        markUnverified(io, CheckResult.WRITES_NOT_PAUSED);
        if (isPaused) {
            pause.begin();
        }
    }

    /** Doubts the result if one of the two servers has restarted. Throws if the old master would then copy a new master that has lost keys. */
    private void noteRestarts(StepIo io, FailoverPoll poll) {
        if (hasRestarted(poll.master(), poll.replies().get(1))) {
            markUnverified(io, CheckResult.CHECK_TARGET_RESTARTED);
        }
        // a server that comes back as a replica gets its keys from the master again
        if (hasRestarted(replica, poll.replies().getFirst()) && poll.isReplicaMaster()) {
            io.progress().verifications =
                    List.of(Verification.unverified(CheckResult.CHECK_TARGET_RESTARTED, replica.hostAndPort()));
            if (!poll.isMasterDemoted() && !poll.isInSync()) {
                throw new RefusedException(PlanObstacle.LAST_COPY, master);
            }
        }
    }

    private boolean hasRestarted(NodeAddress server, NodeReply reply) {
        InfoReply info = InfoReply.of(reply);
        return info.text("run_id")
                .map(runId -> runIds.computeIfAbsent(server, first -> runId))
                .filter(info::showsLossyRestart)
                .isPresent();
    }

    /** A master that has restarted during earlier steps may have emptied its replicas, so that the preview no longer holds. */
    private void requireNoRestart(FailoverPoll poll) {
        String runId = poll.masterInfo().map(NodeInfo::runId).orElse("");
        List<Reason> restarts =
                Premises.restarts(context.plan(), planned -> planned.id().equals(master) ? runId : "");
        if (!restarts.isEmpty() && !poll.isPromoted()) {
            throw new RefusedException(restarts.getFirst());
        }
    }

    /** @param hasTimeout true after SENTINEL FAILOVER was sent: clients are waiting then, and the replica may hang */
    private FailoverPoll poll(StepIo io, boolean hasTimeout) {
        List<Question> questions =
                FailoverPoll.questions(replica, context.addressOf(master), step.name(), leader.sentinels());
        if (hasTimeout || step.mode() == FailoverMode.ORDERLY) {
            return new FailoverPoll(
                    replica,
                    context.addressOf(master),
                    hasTimeout ? io.askWithTimeout(questions) : io.askAll(questions));
        }
        // a master that the plan takes for down may hang. It must neither use up the time of the step, nor let the
        // other answers age
        List<Question> others = new ArrayList<>(questions);
        NodeReply ofMaster = io.askWithTimeout(List.of(others.remove(1))).getFirst();
        List<NodeReply> replies = new ArrayList<>(io.askAll(others));
        replies.add(1, ofMaster);
        return new FailoverPoll(replica, context.addressOf(master), replies);
    }

    /** Refuses a replica that its master lists under another name than the Sentinels do. They list it twice within ten seconds, perhaps in the middle of the failover. */
    private void requireOneName(StepIo io, FailoverPoll poll) {
        List<NodeAddress> listed = InfoReply.of(poll.replies().get(1)).connectedReplicas();
        if (NodeAddress.IpText.isAddress(replica.host())
                || listed.stream().anyMatch(one -> one.hostAndPort().equals(replica.hostAndPort()))) {
            return;
        }
        Optional<String> runId = runId(io, replica);
        for (NodeAddress other : listed) {
            if (other.port() == replica.port()
                    && runId.isPresent()
                    && runId(io, other).equals(runId)) {
                throw new RefusedException(SentinelObstacle.LISTED_TWICE, other.hostAndPort(), replica.hostAndPort());
            }
        }
    }

    private static Optional<String> runId(StepIo io, NodeAddress server) {
        return InfoReply.of(io.askEach(List.of(server), StepIo.INFO).getFirst()).text("run_id");
    }

    /** Throws {@link RefusedException} unless the failover can be ordered. */
    private FailoverPoll requireUsable(FailoverPoll poll) {
        if (poll.reportedMasters().isEmpty()) {
            throw new RefusedException(SentinelObstacle.NO_SENTINEL);
        } else if (poll.thirdMaster().isPresent()) {
            throw otherPromoted(poll);
        } else if (poll.replicaInfo().isEmpty()) {
            throw new RefusedException(
                    StepObstacle.GIVES_NO_ANSWER,
                    step.replica(),
                    Reason.fromReply(poll.replies().getFirst()));
        }
        return poll;
    }

    private static RefusedException otherPromoted(FailoverPoll poll) {
        return new RefusedException(
                SentinelObstacle.OTHER_PROMOTED,
                poll.thirdMaster().orElseThrow().hostAndPort());
    }

    private void requireTimeLeft(StepIo io) {
        if (io.elapsed().toSeconds() >= TIMEOUT_SECONDS) {
            throw new RefusedException(StepObstacle.NOT_PROMOTED, step.replica());
        }
    }

    /** Keeps the first reason why the result is not verified. */
    private void markUnverified(StepIo io, ReasonCode reason) {
        if (io.progress().verifications.isEmpty()) {
            io.progress().verifications = List.of(Verification.unverified(reason, master));
        }
    }
}
