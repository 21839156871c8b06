package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.model.check.Light.Question;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;

/**
 * {@link PlanStep.Failover} outside a cluster. A living master hands over by itself (FAILOVER, redis 6.2): it stops writes, waits for the replica
 * and becomes its replica. If it is dead, the replica becomes a master at once. The other replicas are not told by the servers, so that is done here.
 */
final class PromoteStep extends NodeStep {
    /** For so long the master lets writes wait for its replica. */
    private static final long HANDING_OVER_MILLIS = 10_000;

    private static final long PATIENCE_SECONDS = 60;

    private final PlanStep.Failover step;
    private final List<NodeAddress> members;
    private final NodeAddress master;
    private final NodeAddress replica;
    /** How the master calls the replica: it may see it come from another address than all others. */
    private NodeAddress listed;

    PromoteStep(StepContext context, PlanStep.Failover step) {
        super(context);
        this.step = step;
        master = addressOf(step.master());
        replica = addressOf(step.replica());
        listed = replica;
        List<NodeAddress> others = new ArrayList<>(context.members());
        others.remove(master);
        others.remove(replica);
        members = new ArrayList<>(List.of(master, replica));
        members.addAll(others);
    }

    /** What a server says, if it does. */
    private record ServerState(NodeAddress server, NodeReply reply, Optional<NodeInfo> info) {
        boolean isMaster() {
            return info.filter(NodeInfo::master).isPresent();
        }

        private InfoReply all() {
            return InfoReply.of(reply);
        }

        /** Of the process, under any address. */
        String runId() {
            return all().text("run_id").orElse("");
        }

        List<NodeAddress> replicas() {
            return all().connectedReplicas();
        }
    }

    @Override
    public void needs(RequiredRights rights) {
        boolean isAgreed = step.mode() == FailoverMode.ORDERLY;
        rights.at(isAgreed ? master : replica, isAgreed ? "failover" : "replicaof");
        for (ClusterNode follower : context().now().replicasOf(step.master())) {
            if (follower.isUsable()) {
                rights.at(follower.id(), "info");
                if (!follower.id().equals(step.replica())) {
                    rights.at(follower.id(), "replicaof");
                }
            }
        }
    }

    @Override
    public void begin() {
        askRoles(members, this::look);
    }

    private void askRoles(List<NodeAddress> servers, Consumer<List<ServerState>> then) {
        askEach(servers, INFO, replies -> {
            List<ServerState> told = new ArrayList<>();
            for (int i = 0; i < replies.size(); i++) {
                told.add(new ServerState(
                        servers.get(i), replies.get(i), replies.get(i).text().map(NodeInfo::parse)));
            }
            then.accept(told);
        });
    }

    private void look(List<ServerState> told) {
        ServerState old = told.get(0);
        ServerState heir = told.get(1);
        if (heir.info().isEmpty()) {
            fail(why(PlanObstacle.GIVES_NO_ANSWER, step.replica(), said(heir.reply())));
        } else if (heir.isMaster()) {
            gather(told);
        } else if (step.mode() != FailoverMode.ORDERLY) {
            promote(old);
        } else if (old.info().isEmpty()) {
            fail(why(PlanObstacle.GIVES_NO_ANSWER, step.master(), said(old.reply())));
        } else if (old.info().filter(this::followsHeir).isPresent()) {
            // the old master gives way first, and for a moment there is none
            again();
        } else if (!old.isMaster()) {
            fail(why(PlanObstacle.NO_MASTER_ANY_MORE, step.master()));
        } else {
            findName(old, heir);
        }
    }

    private boolean followsHeir(NodeInfo server) {
        return ServerRole.follows(server, replica) || ServerRole.follows(server, listed);
    }

    /** Refuses if the old master answers as master: there would be two. */
    private void promote(ServerState old) {
        if (old.isMaster()) {
            fail(why(PlanObstacle.LIVES_AGAIN, step.master()));
            return;
        }
        askInTurn(step.replica(), ServerRole.becomeMaster(), replies -> heard(replies.get(0)));
    }

    /** FAILOVER takes a replica only by the address that the master lists. */
    private void findName(ServerState old, ServerState heir) {
        List<NodeAddress> strange = old.replicas().stream()
                .filter(one -> one.port() == replica.port())
                .filter(one ->
                        members.stream().noneMatch(known -> known.hostAndPort().equals(one.hostAndPort())))
                .toList();
        boolean isListed =
                old.replicas().stream().anyMatch(one -> one.hostAndPort().equals(replica.hostAndPort()));
        if (isListed || strange.isEmpty()) {
            handOver();
            return;
        }
        askRoles(
                strange,
                told -> told.stream()
                        .filter(one -> !one.runId().isEmpty() && one.runId().equals(heir.runId()))
                        .findFirst()
                        .ifPresentOrElse(
                                same -> {
                                    listed = same.server();
                                    handOver();
                                },
                                () -> fail(why(
                                        PlanObstacle.OTHER_NAME,
                                        step.master(),
                                        step.replica(),
                                        strange.get(0).hostAndPort()))));
    }

    private void handOver() {
        NodeCommand order = NodeCommand.of(
                "FAILOVER",
                "TO",
                listed.host(),
                Integer.toString(listed.port()),
                "TIMEOUT",
                Long.toString(HANDING_OVER_MILLIS));
        ask(step.master(), order, reply -> {
            boolean isUnderWay = reply instanceof NodeReply.Failure refused
                    && (refused.message().contains("already in progress")
                            // the replica has its copy, and the master has not heard of that yet
                            || refused.message().contains("not online")
                            // it has handed over since it was asked; the next look names the new master
                            || refused.message().contains("when server is a replica"));
            if (isUnderWay) {
                again();
            } else {
                heard(reply);
            }
        });
    }

    private void heard(NodeReply reply) {
        if (reply.isOk()) {
            again();
        } else {
            fail(why(PlanObstacle.NO_TAKEOVER, step.replica(), said(reply)));
        }
    }

    /** Those that still follow the old master are told of the new one, by the name that all use, and all write down what they are now. */
    private void gather(List<ServerState> told) {
        List<Question> orders = new ArrayList<>();
        for (ServerState one : told) {
            boolean hasToHear = one.info()
                    .filter(info ->
                            ServerRole.follows(info, master) || followsHeir(info) && !ServerRole.follows(info, replica))
                    .isPresent();
            if (hasToHear) {
                ServerRole.follow(replica).forEach(command -> orders.add(new Question(one.server(), command)));
            }
        }
        if (!orders.isEmpty()) {
            askAll(orders, replies -> again());
            return;
        }
        boolean isLed = told.get(0).isMaster() && step.mode() == FailoverMode.ORDERLY;
        if (isLed) {
            again();
            return;
        }
        askAll(
                List.of(new Question(replica, ServerRole.REMEMBER), new Question(master, ServerRole.REMEMBER)),
                replies -> complete());
    }

    private void again() {
        laterWithin(PATIENCE_SECONDS, this::begin, why(PlanObstacle.NOT_PROMOTED, step.replica()));
    }
}
