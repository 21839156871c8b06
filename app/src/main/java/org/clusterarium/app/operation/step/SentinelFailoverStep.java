package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.app.servers.survey.SentinelTrials;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * {@link SentinelStep.FailOver}. SENTINEL FAILOVER of a living master loses writes, because it goes on taking them until it is told of the new one. So its
 * clients are kept waiting until the replica has everything, unless the Sentinel can do that itself (COORDINATED, Valkey 9), and it is led to the new master here,
 * for which the Sentinels would take ten seconds.
 */
final class SentinelFailoverStep extends NodeStep {
    private static final long PATIENCE_SECONDS = 60;
    /** Longer than a failover takes; clients go on by themselves then, even without this program. */
    private static final long HOLD_MILLIS = 15_000;

    private static final NodeCommand PAUSE = NodeCommand.of("CLIENT", "PAUSE", Long.toString(HOLD_MILLIS), "WRITE");
    private static final String IDLE = "no-failover";
    /** For so long clients wait for the replica to catch up, and then for its promotion. */
    private static final long CATCH_UP_SECONDS = 8;

    /**
     * Clients look for the new master only when their connection ends (lettuce, Spring, ioredis). As Sentinels do, this ends them, and before the pause, so that
     * waiting writes are repeated at the new master.
     */
    private static final List<NodeCommand> DISCONNECT_AND_UNPAUSE = List.of(
            NodeCommand.of("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes"),
            NodeCommand.of("CLIENT", "KILL", "TYPE", "pubsub", "SKIPME", "yes"),
            NodeCommand.of("CLIENT", "UNPAUSE"));

    private final SentinelStep.FailOver step;
    private NodeAddress replica;
    private NodeId master;
    private boolean isOrdered;
    private boolean isHolding;
    private boolean cannotCoordinate;
    private long heldSince;
    private List<Verification> doubts = List.of();
    /** How many changes the master had counted when the replica had them all. */
    private long pausedChanges = Long.MAX_VALUE;
    /** The Sentinel that took the order. */
    private NodeAddress leader;
    /** When the master's clients were first seen to wait for the ordered failover. */
    private OptionalLong blockedSince = OptionalLong.empty();

    SentinelFailoverStep(StepContext context, SentinelStep.FailOver step) {
        super(context);
        this.step = step;
        this.master = step.master();
        this.leader = step.sentinels().getFirst();
        this.replica = addressOf(step.replica());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.replica(), "info")
                .at(step.master(), "info", "replicaof", "client|kill", "client|pause", "client|unpause");
    }

    @Override
    public void begin() {
        NodeCommand where = NodeCommand.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", step.name());
        List<Question> questions =
                new ArrayList<>(List.of(new Question(replica, INFO), new Question(addressOf(master), INFO)));
        step.sentinels().forEach(sentinel -> questions.add(new Question(sentinel, where)));
        if (isOrdered) {
            // clients wait meanwhile, and the replica may hang
            askPatiently(questions, this::look);
        } else {
            askAll(questions, this::look);
        }
    }

    @Override
    public List<Verification> verifications() {
        return doubts;
    }

    private void look(List<NodeReply> replies) {
        Optional<NodeInfo> ofReplica = replies.get(0).text().map(NodeInfo::parse);
        Optional<NodeInfo> ofMaster = replies.get(1).text().map(NodeInfo::parse);
        List<NodeAddress> named = replies.subList(2, replies.size()).stream()
                .flatMap(reply -> SentinelReplyParser.address(reply).stream())
                .toList();
        Optional<NodeAddress> another = named.stream()
                .filter(place -> !isSame(place, replica) && !isSame(place, addressOf(master)))
                .findFirst();
        boolean isPromoted = ofReplica.filter(NodeInfo::master).isPresent()
                || named.stream().anyMatch(place -> !isSame(place, addressOf(master)));
        if (isOrdered && !isPromoted && blocksTooLong(replies.get(1))) {
            callOff();
        } else if (named.isEmpty() && isOrdered) {
            again();
        } else if (named.isEmpty()) {
            end(why(PlanObstacle.NO_SENTINEL));
        } else if (another.isPresent() && step.isOpen() && (isOrdered || !isHolding)) {
            goOnWith(another.get());
        } else if (another.isPresent()) {
            end(why(PlanObstacle.OTHER_PROMOTED, another.get().hostAndPort()));
        } else if (ofReplica.isEmpty() && isOrdered) {
            // the Sentinel ends all connections to a server whose role it changes
            again();
        } else if (ofReplica.isEmpty()) {
            end(why(PlanObstacle.GIVES_NO_ANSWER, step.replica(), said(replies.get(0))));
        } else if (ofReplica.get().master()) {
            checkPause(replies.get(1));
            lead(ofMaster, named.stream().allMatch(place -> isSame(place, replica)));
        } else if (isOrdered) {
            again();
        } else {
            pausedChanges = isHolding ? changes(replies.get(1)) : Long.MAX_VALUE;
            order(ofMaster, ofReplica.get());
        }
    }

    /** The offset is no proof of a pause, because pings move it. */
    private void checkPause(NodeReply ofMaster) {
        if (doubts.isEmpty() && changes(ofMaster) > pausedChanges) {
            doubts = List.of(Verification.unverified(PlanObstacle.CHECK_WRITES_IN_PAUSE, master));
        }
    }

    /** A replica counts the writes of its new master, so only a master tells. */
    private static long changes(NodeReply server) {
        InfoReply info = InfoReply.of(server);
        return info.text("role").equals(Optional.of("master"))
                ? info.number("rdb_changes_since_last_save").orElse(0)
                : 0;
    }

    private boolean blocksTooLong(NodeReply ofMaster) {
        boolean isBlocked = ofMaster.text()
                .map(InfoReply::parse)
                .filter(info -> isHolding
                        || !info.text("master_failover_state").orElse(IDLE).equals(IDLE))
                .isPresent();
        if (isBlocked && blockedSince.isEmpty()) {
            blockedSince = OptionalLong.of(seconds());
        }
        return isBlocked && seconds() - blockedSince.getAsLong() >= CATCH_UP_SECONDS;
    }

    /**
     * Sentinels wait for a replica that hangs until {@code failover-timeout}, three minutes by default
     * (findings/coordinated-failover-waits-for-a-dead-replica.sh). Only SENTINEL RESET ends that. Without it the replica would be promoted when it wakes, and lack
     * what clients wrote meanwhile.
     */
    private void callOff() {
        NodeCommand forget = NodeCommand.of("SENTINEL", "RESET", step.name());
        ask(
                master,
                NodeCommand.of("FAILOVER", "ABORT"),
                aborted -> ask(leader, forget, forgotten -> {
                    if (forgotten instanceof NodeReply.Whole) {
                        ask(
                                master,
                                NodeCommand.of("CLIENT", "UNPAUSE"),
                                reply -> fail(why(PlanObstacle.FAILOVER_CALLED_OFF, master, CATCH_UP_SECONDS)));
                    } else {
                        end(why(PlanObstacle.SENTINEL_REFUSES, leader.hostAndPort(), said(forgotten)));
                    }
                }));
    }

    /** Another server than planned is the master: it is the one to be replaced, or what the Sentinels have chosen. */
    private void goOnWith(NodeAddress actual) {
        if (isOrdered) {
            replica = actual;
        } else {
            master = AddressId.of(actual);
        }
        // Sentinels that go on naming different servers end the step in time
        again();
    }

    private static boolean isSame(NodeAddress one, NodeAddress other) {
        return one.hostAndPort().equals(other.hostAndPort());
    }

    private void order(Optional<NodeInfo> ofMaster, NodeInfo ofReplica) {
        boolean isAgreed = step.mode() == FailoverMode.ORDERLY && ofMaster.isPresent();
        if (!isAgreed) {
            tell(0);
        } else if (!cannotCoordinate) {
            coordinate();
        } else if (!isHolding) {
            hold();
        } else if (ofReplica.replicationOffset() >= ofMaster.get().replicationOffset()) {
            // the pause begins anew, so that it cannot end before the failover is done or called off
            ask(master, PAUSE, reply -> {
                doubts = reply.isOk()
                        ? List.of()
                        : List.of(Verification.unverified(PlanObstacle.WRITES_NOT_PAUSED, master));
                tell(0);
            });
        } else if (seconds() - heldSince > CATCH_UP_SECONDS) {
            end(why(PlanObstacle.NOT_CAUGHT_UP, step.replica()));
        } else {
            afterShortPause(this::begin);
        }
    }

    /** The Sentinel has a user of its own at the master, who may lack the rights for this, and would try in vain. */
    private void coordinate() {
        hear(SentinelTrials.ask(context().gateway(), addressOf(master), SentinelTrials.COORDINATION), trial -> {
            if (trial.denied().isEmpty()) {
                orderCoordinated();
            } else {
                cannotCoordinate = true;
                afterShortPause(this::begin);
            }
        });
    }

    private void orderCoordinated() {
        NodeCommand command = NodeCommand.of("SENTINEL", "FAILOVER", step.name(), "COORDINATED");
        ask(step.sentinels().getFirst(), command, reply -> {
            isOrdered = reply.isOk() || isUnderWay(reply);
            // older Sentinels do not know the word
            cannotCoordinate = !isOrdered;
            afterShortPause(this::begin);
        });
    }

    /** Servers before 6.2 cannot pause only writers. The preview has named that risk, and the result is not verified. */
    private void hold() {
        isHolding = true;
        heldSince = seconds();
        ask(master, PAUSE, reply -> afterShortPause(this::begin));
    }

    /** Asks one Sentinel after the other until one does it. */
    private void tell(int which) {
        NodeCommand command = NodeCommand.of("SENTINEL", "FAILOVER", step.name());
        NodeAddress sentinel = step.sentinels().get(which);
        ask(sentinel, command, reply -> {
            if (reply.isOk() || isUnderWay(reply)) {
                isOrdered = true;
                leader = sentinel;
                again();
            } else if (which + 1 < step.sentinels().size()) {
                tell(which + 1);
            } else {
                end(why(PlanObstacle.SENTINEL_REFUSES, sentinel.hostAndPort(), said(reply)));
            }
        });
    }

    private static boolean isUnderWay(NodeReply reply) {
        return reply instanceof NodeReply.Failure refused && refused.code().equals("INPROG");
    }

    /** The old master learns its new master at once, and its clients go on, so that what they write now is refused instead of lost. */
    private void lead(Optional<NodeInfo> ofMaster, boolean allAgree) {
        boolean follows =
                ofMaster.filter(info -> ServerRole.follows(info, replica)).isPresent();
        if (ofMaster.isPresent() && !follows) {
            askInTurn(master, ServerRole.follow(replica), replies -> again());
        } else if (!allAgree) {
            again();
        } else if (ofMaster.isPresent()) {
            askInTurn(master, DISCONNECT_AND_UNPAUSE, replies -> settle());
        } else {
            settle();
        }
    }

    /** The Sentinel that led the failover still leads the other replicas to the new master; until it has done so it begins no other failover. */
    private void settle() {
        NodeCommand look = NodeCommand.of("SENTINEL", "MASTERS");
        askEach(step.sentinels(), look, replies -> {
            if (replies.stream().anyMatch(this::isBusy) && seconds() < PATIENCE_SECONDS) {
                afterShortPause(this::settle);
            } else {
                complete();
            }
        });
    }

    private boolean isBusy(NodeReply masters) {
        return masters instanceof NodeReply.Sequence
                && SentinelReplyParser.masters(masters)
                        .getOrDefault(step.name(), Map.of())
                        .getOrDefault("flags", "")
                        .contains("failover_in_progress");
    }

    private void again() {
        if (seconds() >= PATIENCE_SECONDS) {
            end(why(PlanObstacle.NOT_PROMOTED, step.replica()));
        } else if (isOrdered || isHolding) {
            afterPause(this::begin);
        } else {
            later(this::begin);
        }
    }

    /** Clients are not kept waiting by a failover that does not come. */
    private void end(Reason reason) {
        if (isHolding) {
            ask(master, NodeCommand.of("CLIENT", "UNPAUSE"), reply -> fail(reason));
        } else {
            fail(reason);
        }
    }
}
