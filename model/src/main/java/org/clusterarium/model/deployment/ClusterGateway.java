package org.clusterarium.model.deployment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/** Port to the servers of a deployment: the only way by which a command leaves the application. */
public interface ClusterGateway extends AutoCloseable {
    ConnectionMode mode();

    /**
     * Sends a command to one node. Safe to call from any thread; never blocks. A node that does not answer in time, or at all, is an
     * answer ({@link NodeReply.Unreachable}), and so is an error reply; the stage fails only with {@link CommandRefusedException}
     * when {@link CommandPolicy} does not permit the command in this mode, before a byte is sent, and with
     * {@link IllegalStateException} after {@link #close()}, or when the command changes something and cannot be recorded.
     */
    CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command);

    /** Sends a command, and blocks until there is an answer. */
    default NodeReply ask(NodeAddress node, NodeCommand command) {
        return send(node, command).toCompletableFuture().join();
    }

    /**
     * Sends commands to one node, in this order and if possible in one piece; each is carried out, even if others fail. As with
     * {@link #send} otherwise; if one of them is not permitted or cannot be recorded, none is sent.
     *
     * @return the replies in the order of the commands, when all are there
     */
    default CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
        List<CompletableFuture<NodeReply>> replies = commands.stream()
                .map(command -> send(node, command).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
                .thenApply(all -> replies.stream().map(CompletableFuture::join).toList());
    }

    /**
     * Sends commands to a database other than the first. Connections are shared, so SELECT, the commands and SELECT 0 leave in one piece.
     *
     * @return the replies to the commands; if the database cannot be chosen, each of them is the reason
     */
    default CompletionStage<List<NodeReply>> sendAll(NodeAddress node, int database, List<NodeCommand> commands) {
        if (commands.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        } else if (database == 0) {
            return sendAll(node, commands);
        }
        List<NodeCommand> all = flat(
                List.of(List.of(NodeCommand.of("SELECT", database)), commands, List.of(NodeCommand.of("SELECT", 0))));
        return sendAll(node, all)
                .thenApply(replies -> replies.get(0) instanceof NodeReply.Text
                        ? replies.subList(1, replies.size() - 1)
                        : commands.stream()
                                .map(command -> unchosen(command, replies.get(0)))
                                .toList());
    }

    /**
     * The reply to a command that was not carried out because its database could not be chosen. Servers of one cluster may have different numbers of
     * databases, and none has keys in one that it does not have.
     */
    static NodeReply unchosen(NodeCommand command, NodeReply refusal) {
        boolean isMissing = refusal instanceof NodeReply.Error said
                && (said.message().contains("DB index is out of range")
                        || said.message().contains("SELECT is not allowed in cluster mode"));
        return !isMissing
                ? refusal
                : switch (command.words()) {
                    case "CLUSTER GETKEYSINSLOT" -> new NodeReply.Array(List.of());
                    case "CLUSTER COUNTKEYSINSLOT" -> new NodeReply.Int(0);
                    default -> refusal;
                };
    }

    /**
     * Asks over a connection of its own, for a question that the server may hold back together with all that comes after it. As with {@link #send}
     * otherwise.
     *
     * @return {@link NodeReply.Nil} if there is no answer within a second
     */
    default CompletionStage<NodeReply> askAside(NodeAddress node, NodeCommand question) {
        return send(node, question);
    }

    /**
     * Sends commands that hold a node up, such as MIGRATE, group after group, so that others are served in between; at most as many are under way
     * as keep the node busy over the distance. Ends after a group that met an error or got no answer; what is left then has not been sent. As with
     * {@link #sendAll} otherwise. Gateways that have no better way send all in one piece.
     *
     * @param groups commands that must arrive together
     * @return the replies to what was sent, in order
     */
    default CompletionStage<List<NodeReply>> sendInTurn(NodeAddress node, List<List<NodeCommand>> groups) {
        return sendAll(node, flat(groups));
    }

    /**
     * Whether {@link #relay} is the better way between two nodes: both are near, and the source can do what it takes. Asks them; never fails.
     *
     * @param source as announced, and so is the target
     */
    default CompletionStage<Boolean> canRelay(NodeAddress source, NodeAddress target) {
        return CompletableFuture.completedStage(false);
    }

    /**
     * Hands slots over by way of this process. As with {@link #sendAll} otherwise.
     *
     * @return what became of each, in order: {@link SlotRelay#DONE}, {@link SlotRelay#KEYS_LEFT}, {@link SlotRelay#DECLINED}, or no answer if the slot
     *     may be released, or copies may lie at the target. What has no reply was not begun.
     */
    default CompletionStage<List<NodeReply>> relay(SlotRelay relay) {
        return CompletableFuture.completedStage(
                Collections.nCopies(relay.loads().size(), SlotRelay.DECLINED));
    }

    /**
     * Tells which nodes a node lists, so that a gateway with a password knows which nodes others confirm.
     *
     * @param histories ids of its data, which a master and its replicas have in common
     */
    default void heard(NodeAddress node, ClusterTopology view, Set<String> histories) {}

    /**
     * Tells that no person named these addresses, and no server lists them: a gateway with a password is careful with it there.
     *
     * @param areLikely whether a server is known to be there; one at a time may then show that it belongs to the others
     */
    default void guessed(Collection<NodeAddress> addresses, boolean areLikely) {}

    /** What a node has done by now for all users of this gateway. A cheap read. */
    default OwnCommands own(NodeAddress node) {
        return OwnCommands.NONE;
    }

    /** The commands of all groups, in order. */
    static List<NodeCommand> flat(List<List<NodeCommand>> groups) {
        List<NodeCommand> commands = new ArrayList<>(groups.size());
        for (List<NodeCommand> group : groups) {
            commands.addAll(group);
        }
        return commands;
    }

    /** Ends every connection; what is under way is answered with {@link NodeReply.Unreachable}. */
    @Override
    void close();

    /**
     * What a node has done for this program by a moment, so that it is not taken for the work of clients.
     *
     * @param answered commands that the node has answered
     * @param begun how often keys began to move between any servers, which then send each other commands that cannot be counted
     * @param ended how often that was over
     */
    record OwnCommands(long answered, long begun, long ended) {
        /** The count of a gateway that does not count. */
        public static final OwnCommands NONE = new OwnCommands(0, 0, 0);

        /** How many commands came between two moments; {@link Double#NaN} if keys moved meanwhile. */
        public double since(OwnCommands earlier) {
            return begun == earlier.ended ? answered - earlier.answered : Double.NaN;
        }
    }

    /** Counts the commands that nodes answer for this program, so that they are not taken for the work of clients. */
    final class CommandCount {
        /** With these, keys move, or a program watches how servers move them. */
        private static final Set<String> MOVING = Set.of(
                "MIGRATE",
                "RESTORE-ASKING",
                "DEL",
                "CLUSTER MIGRATESLOTS",
                "CLUSTER GETSLOTMIGRATIONS",
                "CLUSTER MIGRATION");

        private final Map<String, AtomicLong> answered = new ConcurrentHashMap<>();
        private final AtomicLong begun = new AtomicLong();
        private final AtomicLong ended = new AtomicLong();

        public void sending(List<NodeCommand> commands) {
            if (isMoving(commands)) {
                begun.incrementAndGet();
            }
        }

        public void answered(NodeAddress node, List<NodeCommand> commands, int replies) {
            answered.computeIfAbsent(node.hostAndPort(), first -> new AtomicLong())
                    .addAndGet(replies);
            if (isMoving(commands)) {
                ended.incrementAndGet();
            }
        }

        public OwnCommands of(NodeAddress node) {
            AtomicLong count = answered.get(node.hostAndPort());
            // what ends between the two reads still counts as under way
            long over = ended.get();
            return new OwnCommands(count == null ? 0 : count.get(), begun.get(), over);
        }

        private static boolean isMoving(List<NodeCommand> commands) {
            return commands.stream()
                    .anyMatch(command -> MOVING.contains(
                            command.name().equals("CLUSTER") ? "CLUSTER " + command.subcommand() : command.name()));
        }
    }
}
