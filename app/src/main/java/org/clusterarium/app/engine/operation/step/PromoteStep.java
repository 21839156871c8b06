package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * {@link PlanStep.Failover} outside a cluster. A live master runs FAILOVER (redis 6.2): it pauses writes, waits for the replica and then follows it.
 * An older master steps down by REPLICAOF, and its replica is promoted if it has every write. If the master is dead, the replica is promoted at once. The servers do not repoint the other replicas, so this step does.
 */
final class PromoteStep implements Step {
    /** How long the master lets writes wait for its replica. */
    private static final long FAILOVER_TIMEOUT_MILLIS = 10_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Each FAILOVER that the master gives up has paused its writes. */
    private static final int MAX_ATTEMPTS = 3;

    /** Transient errors of FAILOVER: it is already running, the master does not list the replica as online yet, or it has failed over since the last poll. */
    private static final List<String> TRANSIENT_ERRORS =
            List.of("already in progress", "not online", "when server is a replica");

    private final StepContext context;
    private final PlanStep.Failover step;
    private final NodeAddress master;
    private final NodeAddress replica;

    /** The old master, the replica, then all other servers. */
    private final List<NodeAddress> members;

    /** The replica's address as the master lists it. It may differ from the address that all others use. */
    private NodeAddress listedReplica;

    private int attempts;

    PromoteStep(StepContext context, PlanStep.Failover step) {
        this.context = context;
        this.step = step;
        master = context.addressOf(step.master());
        replica = context.addressOf(step.replica());
        listedReplica = replica;
        members = Stream.concat(Stream.of(master, replica), context.members().stream())
                .distinct()
                .toList();
    }

    /** What a server answers to INFO. */
    private record Server(NodeAddress address, NodeReply reply) {
        Optional<NodeInfo> info() {
            return reply.text().map(NodeInfo::parse);
        }

        boolean isMaster() {
            return info().filter(NodeInfo::master).isPresent();
        }

        boolean follows(NodeAddress other) {
            return info().filter(info -> ServerRole.follows(info, other)).isPresent();
        }

        /** The {@code run_id}, which identifies the process regardless of its address. */
        String runId() {
            return InfoReply.of(reply).text("run_id").orElse("");
        }
    }

    @Override
    public void needs(RequiredRights rights) {
        if (!isOrderly()) {
            rights.at(replica, "replicaof");
        } else if (rights.lacks(step.master(), Ability.FAILOVER)) {
            rights.at(master, "client|kill", "client|pause", "replicaof").at(replica, "replicaof");
        } else {
            rights.at(master, "failover");
        }
        for (ClusterNode follower : context.now().heirsOf(step.master())) {
            if (follower.isUsable()) {
                rights.at(follower.id(), "info");
                if (!follower.id().equals(step.replica())) {
                    rights.at(follower.id(), "replicaof");
                }
            }
        }
    }

    /** Promotes the replica, lets the other servers follow it, and lets both masters save their new roles. */
    @Override
    public void run(StepIo io) {
        Deadline deadline = io.deadline(TIMEOUT);
        Optional<Server> replaced = Optional.empty();
        while (true) {
            // each question to a replaced master that hangs would cost a timeout
            List<Server> servers = Stream.concat(
                            replaced.stream(),
                            poll(io, members.subList(replaced.isPresent() ? 1 : 0, members.size())).stream())
                    .toList();
            Server old = servers.get(0);
            Server promoted = servers.get(1);
            requireAnswer(promoted, step.replica());
            if (!promoted.isMaster()) {
                promote(io, old, promoted);
                replaced = Optional.of(old).filter(one -> !one.reply().answered());
            } else if (!redirectReplicas(io, servers) && !(isOrderly() && old.isMaster())) {
                new RoleFiles(io).save(replaced.isPresent() ? List.of(replica) : List.of(replica, master));
                new ReplicaLinks(io).checkFailover(step.master(), replica);
                noteSilentReplicas(io, servers);
                return;
            }
            deadline.retry(Reason.of(StepObstacle.NOT_PROMOTED, step.replica()));
        }
    }

    /** A replica that has got no REPLICAOF follows the old master when it returns. */
    private void noteSilentReplicas(StepIo io, List<Server> servers) {
        for (ClusterNode follower : context.now().replicasOf(step.master())) {
            NodeAddress address = context.addressOf(follower.id());
            if (servers.stream()
                    .noneMatch(
                            one -> one.address().equals(address) && one.info().isPresent())) {
                io.progress().doubt(Verification.unverified(Leftover.REPLICA_NOT_MOVED, follower.id(), step.replica()));
            }
        }
    }

    private boolean isOrderly() {
        return step.mode() == FailoverMode.ORDERLY;
    }

    private static List<Server> poll(StepIo io, List<NodeAddress> servers) {
        List<NodeReply> replies = io.askEach(servers, StepIo.INFO);
        return IntStream.range(0, servers.size())
                .mapToObj(i -> new Server(servers.get(i), replies.get(i)))
                .toList();
    }

    private static void requireAnswer(Server server, NodeId node) {
        if (server.reply().text().isEmpty()) {
            throw new RefusedException(StepObstacle.GIVES_NO_ANSWER, node, Reason.fromReply(server.reply()));
        }
    }

    /** Sends FAILOVER TO to a living master, or REPLICAOF NO ONE to the replica of a dead one. */
    private void promote(StepIo io, Server old, Server candidate) {
        if (!isOrderly()) {
            if (old.isMaster()) {
                // there would be two masters
                throw new RefusedException(Drift.LIVES_AGAIN, step.master());
            }
            requireAccepted(io.ask(step.replica(), ServerRole.becomeMaster()).getFirst());
            return;
        }
        requireAnswer(old, step.master());
        if ((old.isMaster() || old.follows(replica)) && !io.has(step.master(), Ability.FAILOVER)) {
            handOverWithoutFailover(io, old, candidate);
            return;
        }
        if (old.follows(replica) || old.follows(listedReplica)) {
            // wait: FAILOVER is under way, and the old master steps down before the replica is promoted
            return;
        } else if (!old.isMaster()) {
            throw new RefusedException(StepObstacle.NO_MASTER_ANY_MORE, step.master());
        }
        listedReplica = listedAddress(io, old, candidate);
        sendFailover(io, old);
    }

    private void sendFailover(StepIo io, Server old) {
        if (attempts >= MAX_ATTEMPTS) {
            if (!ServerRole.isFailingOver(InfoReply.of(old.reply()))) {
                throw new RefusedException(SentinelObstacle.FAILOVER_GIVEN_UP, step.master());
            }
            return;
        }
        NodeReply reply = io.ask(
                step.master(),
                NodeCommand.of(
                        "FAILOVER",
                        "TO",
                        listedReplica.host(),
                        Integer.toString(listedReplica.port()),
                        "TIMEOUT",
                        Long.toString(FAILOVER_TIMEOUT_MILLIS)));
        boolean isTransientError = reply instanceof NodeReply.Error error
                && TRANSIENT_ERRORS.stream().anyMatch(error.message()::contains);
        if (!isTransientError) {
            requireAccepted(reply);
            attempts++;
        }
    }

    private void handOverWithoutFailover(StepIo io, Server old, Server candidate) {
        if (!old.isMaster() || candidate.info().filter(NodeInfo::masterLinkUp).isPresent()) {
            io.deferStop(true);
            try {
                if (StepDown.run(io, step.master(), replica, InfoReply.of(old.reply()))) {
                    NodeReply reply =
                            io.ask(step.replica(), ServerRole.becomeMaster()).getFirst();
                    // after a refusal, each server would follow the other. Without a reply, the replica may be a master
                    if (reply instanceof NodeReply.Error) {
                        StepDown.undo(io, step.master());
                    }
                    requireAccepted(reply);
                }
            } finally {
                io.deferStop(false);
            }
        }
    }

    private void requireAccepted(NodeReply reply) {
        if (!reply.isOk()) {
            throw new RefusedException(StepObstacle.NO_TAKEOVER, step.replica(), Reason.fromReply(reply));
        }
    }

    /** The replica's address as the master lists it, matched by run id. FAILOVER TO accepts no other. */
    private NodeAddress listedAddress(StepIo io, Server old, Server candidate) {
        List<NodeAddress> replicas = InfoReply.of(old.reply()).connectedReplicas();
        List<NodeAddress> unknownAddresses = replicas.stream()
                .filter(one -> one.port() == replica.port())
                .filter(one ->
                        members.stream().noneMatch(known -> known.hostAndPort().equals(one.hostAndPort())))
                .toList();
        if (unknownAddresses.isEmpty()
                || replicas.stream().anyMatch(one -> one.hostAndPort().equals(replica.hostAndPort()))) {
            return listedReplica;
        }
        return poll(io, unknownAddresses).stream()
                .filter(one -> !one.runId().isEmpty() && one.runId().equals(candidate.runId()))
                .map(Server::address)
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        StepObstacle.OTHER_NAME,
                        step.master(),
                        step.replica(),
                        unknownAddresses.getFirst().hostAndPort()));
    }

    /** Sends REPLICAOF to the servers that follow the old master, or the new one by another address. Returns whether there were any. */
    private boolean redirectReplicas(StepIo io, List<Server> servers) {
        List<Question> orders = servers.stream()
                .filter(one -> followsOldMaster(one) || one.follows(listedReplica) && !one.follows(replica))
                .flatMap(
                        one -> ServerRole.follow(replica).stream().map(command -> new Question(one.address(), command)))
                .toList();
        new RoleFiles(io).askAll(orders);
        return !orders.isEmpty();
    }

    /** Whether the server follows the old master, perhaps by another name than ours. The survey has matched such names by run id. */
    private boolean followsOldMaster(Server server) {
        boolean hasOtherName = server.info()
                .filter(info -> context.mayFollowByAlias(info, step.master()))
                .isPresent();
        boolean followsFailedReplica = !isOrderly()
                && context.now().heirsOf(step.master()).stream()
                        .flatMap(heir -> heir.masterId().flatMap(context.now()::node).stream())
                        .anyMatch(one -> !one.id().equals(step.replica()) && server.follows(one.address()));
        return server.follows(master)
                || followsFailedReplica
                || hasOtherName
                        && context.now().replicasOf(step.master()).stream()
                                .anyMatch(one -> context.addressOf(one.id()).equals(server.address()));
    }
}
