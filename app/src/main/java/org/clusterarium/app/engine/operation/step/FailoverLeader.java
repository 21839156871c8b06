package org.clusterarium.app.engine.operation.step;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.ReplicaFitness;

/** The Sentinel that leads a failover: the one that accepted SENTINEL FAILOVER, or another that has begun one by itself. */
final class FailoverLeader {
    /** A proposed {@code down-after-milliseconds} leaves the user this long to try again. */
    private static final long SECONDS_TO_ACT = 600;

    private static final NodeCommand MASTERS = NodeCommand.of("SENTINEL", "MASTERS");

    private final SentinelStep.FailOver step;
    private List<NodeAddress> sentinels;
    private NodeAddress leader;

    FailoverLeader(SentinelStep.FailOver step) {
        this.step = step;
        sentinels = step.sentinels();
        leader = sentinels.getFirst();
    }

    /**
     * Leaves out the Sentinels that do not answer now, as a new plan would. Each question to one that hangs would prolong the pause of the clients.
     * If none answers, all stay, because the network may only be slow.
     */
    void dropSilentSentinels(StepIo io) {
        List<NodeReply> replies = askAll(io);
        List<NodeAddress> answering = IntStream.range(0, replies.size())
                .filter(i -> replies.get(i).answered())
                .mapToObj(sentinels::get)
                .toList();
        sentinels = answering.isEmpty() ? sentinels : answering;
        leader = sentinels.getFirst();
    }

    /** The Sentinels that take part in the failover. */
    List<NodeAddress> sentinels() {
        return sentinels;
    }

    String hostAndPort() {
        return leader.hostAndPort();
    }

    /** Whether the leader names another master than this one by now. */
    boolean hasReplaced(StepIo io, NodeAddress master) {
        return SentinelReplyParser.address(
                        io.ask(leader, NodeCommand.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", step.name())))
                .filter(named -> !named.hostAndPort().equals(master.hostAndPort()))
                .isPresent();
    }

    /** Sends SENTINEL FAILOVER to one Sentinel after the other, until one accepts it. Returns the last reply. */
    NodeReply sendFailover(StepIo io) {
        NodeReply reply = NodeReply.Unreachable.CLOSED;
        for (NodeAddress sentinel : sentinels) {
            leader = sentinel;
            reply = io.ask(sentinel, NodeCommand.of("SENTINEL", "FAILOVER", step.name()));
            if (isAccepted(reply)) {
                break;
            }
        }
        return reply;
    }

    NodeReply sendCoordinatedFailover(StepIo io) {
        return io.ask(leader, NodeCommand.of("SENTINEL", "FAILOVER", step.name(), "COORDINATED"));
    }

    static boolean isAccepted(NodeReply reply) {
        return reply.isOk()
                || reply instanceof NodeReply.Error refused && refused.code().equals("INPROG");
    }

    void requireAccepted(NodeReply reply) {
        if (!isAccepted(reply)) {
            throw refusal(reply);
        }
    }

    RefusedException refusal(NodeReply reply) {
        return new RefusedException(SentinelObstacle.SENTINEL_REFUSES, leader.hostAndPort(), Reason.fromReply(reply));
    }

    void requireAnswer(StepIo io) {
        if (!ask(io, MASTERS).answered()) {
            throw silence();
        }
    }

    RefusedException silence() {
        return new RefusedException(SentinelObstacle.SENTINEL_HANGS, leader.hostAndPort());
    }

    /** Sends SENTINEL RESET, which ends the leader's failover. A leader that hangs is not waited for. */
    NodeReply reset(StepIo io) {
        return ask(io, NodeCommand.of("SENTINEL", "RESET", step.name()));
    }

    /**
     * Looks for a Sentinel that is replacing the master, or has replaced it. That one is the leader from now on.
     * Sentinels take a master with paused writes for dead: findings/pausing-writes-makes-sentinels-replace-the-master.sh.
     *
     * @return false if no Sentinel that answers does so
     */
    boolean findNext(StepIo io, NodeAddress master) {
        List<NodeReply> replies = askAll(io);
        for (int i = 0; i < replies.size(); i++) {
            Map<String, String> fields = masterFields(replies.get(i));
            if (isBusy(fields) || namesOther(fields, master)) {
                leader = sentinels.get(i);
                return true;
            }
        }
        return false;
    }

    private static boolean namesOther(Map<String, String> fields, NodeAddress master) {
        return !fields.isEmpty()
                && !(master.host().equals(fields.get("ip"))
                        && Integer.toString(master.port()).equals(fields.get("port")));
    }

    /** Whether the leader answers, and no Sentinel leads a failover. */
    boolean hasEnded(StepIo io) {
        Map<String, String> fields = masterFields(ask(io, MASTERS));
        return !fields.isEmpty() && !isBusy(fields) && !isAnySentinelBusy(io);
    }

    boolean isAnySentinelBusy(StepIo io) {
        return askAll(io).stream().map(this::masterFields).anyMatch(FailoverLeader::isBusy);
    }

    private static boolean isBusy(Map<String, String> fields) {
        return fields.getOrDefault("flags", "").contains("failover_in_progress");
    }

    /**
     * Throws with the way out if the leader holds the replica's data to be too old. Valkey 9 does so after any late SENTINEL FAILOVER
     * (findings/late-sentinel-failover-disqualifies-all-replicas.sh). The user decides, because the data may really be old.
     */
    void requireRecentLink(StepIo io, FailoverPoll poll) {
        Map<String, String> fields = masterFields(io.ask(leader, MASTERS));
        long downAfterMillis = millis(fields, "down-after-milliseconds");
        long linkDownSeconds = InfoReply.of(poll.replies().getFirst())
                .number("master_link_down_since_seconds")
                .orElse(0);
        if (downAfterMillis > 0
                && linkDownSeconds * 1_000
                        > millis(fields, "s-down-time") + ReplicaFitness.LINK_DOWN_FACTOR * downAfterMillis) {
            long neededMillis = (linkDownSeconds + SECONDS_TO_ACT) * 1_000 / ReplicaFitness.LINK_DOWN_FACTOR;
            throw new RefusedException(
                    SentinelObstacle.LINK_TOO_OLD,
                    leader.hostAndPort(),
                    linkDownSeconds,
                    "SENTINEL SET " + step.name() + " down-after-milliseconds " + neededMillis,
                    Long.toString(downAfterMillis));
        }
    }

    private static long millis(Map<String, String> fields, String name) {
        String text = fields.getOrDefault(name, "");
        return text.matches("[0-9]{1,15}") ? Long.parseLong(text) : 0;
    }

    private List<NodeReply> askAll(StepIo io) {
        return io.askWithTimeout(sentinels.stream()
                .map(sentinel -> new Question(sentinel, MASTERS))
                .toList());
    }

    private NodeReply ask(StepIo io, NodeCommand command) {
        return io.askWithTimeout(List.of(new Question(leader, command))).getFirst();
    }

    /** What a reply to SENTINEL MASTERS says of this master; empty if there is none. */
    private Map<String, String> masterFields(NodeReply masters) {
        return masters instanceof NodeReply.Array
                ? SentinelReplyParser.masters(masters).getOrDefault(step.name(), Map.of())
                : Map.of();
    }
}
