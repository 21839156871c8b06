package org.clusterarium.model.deployment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Sighting;

/** The interface for sending commands to the servers of a deployment. Every command that the application sends goes through it. */
public interface ClusterGateway extends AutoCloseable {
    ConnectionMode mode();

    /**
     * Sends a command to one node. Safe to call from any thread; never blocks.
     * A timeout or connection failure is returned as {@link NodeReply.Unreachable}, and an error reply is returned like any other.
     * The stage fails with {@link CommandRefusedException}, before anything is sent, if {@link CommandPolicy} forbids the command in this mode.
     * It fails with {@link IllegalStateException} after {@link #close()}, or if a changing command cannot be recorded.
     */
    CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command);

    /** Sends a command, and blocks until there is an answer. */
    default NodeReply ask(NodeAddress node, NodeCommand command) {
        return send(node, command).toCompletableFuture().join();
    }

    /**
     * Sends commands to one node in order, pipelined if possible. Each is executed even if others fail; otherwise like {@link #send}.
     * If one of them is not permitted or cannot be recorded, none is sent.
     *
     * @return the replies in the order of the commands, once all have arrived
     */
    default CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
        List<CompletableFuture<NodeReply>> replies = commands.stream()
                .map(command -> send(node, command).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
                .thenApply(all -> replies.stream().map(CompletableFuture::join).toList());
    }

    /**
     * Sends commands to the given database. Connections are shared, so SELECT, the commands and SELECT 0 are sent as one pipeline.
     *
     * @return the replies to the commands; if SELECT fails, its error in place of each reply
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
                                .map(command -> replyAfterFailedSelect(command, replies.get(0)))
                                .toList());
    }

    /** The reply to a command whose SELECT failed. Cluster nodes may differ in their number of databases, so a missing database counts as empty. */
    static NodeReply replyAfterFailedSelect(NodeCommand command, NodeReply refusal) {
        boolean isMissing = refusal instanceof NodeReply.Error error
                && (error.message().contains("DB index is out of range")
                        || error.message().contains("SELECT is not allowed in cluster mode"));
        return !isMissing
                ? refusal
                : switch (command.words()) {
                    case "CLUSTER GETKEYSINSLOT" -> new NodeReply.Array(List.of());
                    case "CLUSTER COUNTKEYSINSLOT" -> new NodeReply.Int(0);
                    default -> refusal;
                };
    }

    /**
     * Sends a command on a separate connection, because the server may block it and all that follows. Otherwise like {@link #send}.
     *
     * @return {@link NodeReply.Nil} if there is no reply within a second
     */
    default CompletionStage<NodeReply> sendOnSeparateConnection(NodeAddress node, NodeCommand question) {
        return send(node, question);
    }

    /** How many commands one call of {@link #sendAll} may have. A server reads a few hundred of them at a time, and serves its clients in between. */
    default int maxPipeline() {
        return 500;
    }

    /** Closes the connection to a node, so that the next command opens another one and logs in again. Does nothing if the gateway has no connections. */
    default void reconnect(NodeAddress node) {}

    /** Makes the commands of an operation that wait for this node end now, with {@link NodeReply.Unreachable}. The node may still execute them. */
    default void abort(NodeAddress node) {}

    /**
     * Sends blocking commands such as MIGRATE group by group, so that the node serves other clients in between. Otherwise like {@link #sendAll}.
     * After an error or a missing reply, the rest is not sent. Neither is it after a quarter of a second, so that the caller can stop or choose smaller groups.
     * The default implementation sends all at once.
     *
     * @param groups commands that must arrive together
     * @return the replies to the commands that were sent, in order
     */
    default CompletionStage<List<NodeReply>> sendPaced(
            NodeAddress node, List<List<NodeCommand>> groups, Pacing pacing) {
        return sendAll(node, flat(groups));
    }

    /** Measures the round trip to a node, in microseconds. Never fails: it is 0 if the node does not answer, or is in this process. */
    default CompletionStage<Long> roundTripMicros(NodeAddress node) {
        return CompletableFuture.completedStage(0L);
    }

    /** Reports what a node lists, so that the gateway knows which addresses may get the password, and which server to expect at each. */
    default void reportListing(NodeAddress node, Listing listing) {}

    /** Finds out from a cluster node whether clients are sent to the host names in its view. Connections to other members should wait for the stage, which never fails. */
    default CompletionStage<Void> learnEndpoints(NodeAddress node, ClusterTopology view) {
        return CompletableFuture.completedStage(null);
    }

    /**
     * Tries the host name that a cluster node announces. Can block for one connection.
     *
     * @return empty if clients are not sent to a name, or the user has mapped the node to another address
     */
    default Optional<ClientEndpoint> namedEndpoint(ClusterNode self) {
        return Optional.empty();
    }

    /**
     * The certificate of a server; empty without TLS, or if no connection can be made. May block.
     *
     * @param isFresh whether a new handshake is needed, or one of the last minute will do
     */
    default Optional<ServerCertificate> certificate(NodeAddress node, boolean isFresh) {
        return Optional.empty();
    }

    /** Gives the address of this node from now on. It changes if the node is a pod, and comes back with another IP address. Never blocks. */
    default Supplier<NodeAddress> follow(NodeAddress node) {
        return () -> node;
    }

    /** Empty unless the servers are reached through Kubernetes. */
    default Optional<PodAccess> podAccess() {
        return Optional.empty();
    }

    /** Empty where servers have no logins, as in a simulation. */
    default Optional<PasswordHolder> passwords() {
        return Optional.empty();
    }

    /** The server that this address has led to, for work that may go on in another process. Empty if its identity is not proven. */
    default Optional<Sighting> sighting(NodeAddress node) {
        return Optional.empty();
    }

    /** Whether the address still leads to that server, or to its successor by a restart or a failover. At an address that was not reached yet, that server is expected from now on. */
    default boolean recall(Sighting stored) {
        return true;
    }

    /**
     * Marks addresses as guessed: the user did not name them and no server lists them. The gateway restricts sending its password there.
     *
     * @param areLikely whether a server is known to be there; one at a time may then prove that it belongs to the deployment
     */
    default void markGuessed(Collection<NodeAddress> addresses, boolean areLikely) {}

    /**
     * Sets the listener that is called when a connection ends that has worked for a while. A gateway that cannot tell never calls it.
     *
     * @param listener is called on any thread, and must not block
     */
    default void setOnConnectionLost(Runnable listener) {}

    /** The counts of commands that a node has executed so far for all users of this gateway. Cheap to call. */
    default OwnCommands ownCommands(NodeAddress node) {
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

    /** Closes all connections; pending commands complete with {@link NodeReply.Unreachable}. */
    @Override
    void close();

    /**
     * Counts of this program's own commands at a node, so that they are not mistaken for client load.
     *
     * @param answered commands that the node has answered
     * @param begun key moves started between any servers; these send each other commands that cannot be counted
     * @param ended key moves finished
     * @param byServers commands about atomic migrations, whose keys arrive at the target as ordinary writes
     */
    record OwnCommands(long answered, long begun, long ended, long byServers) {
        /** The count of a gateway that does not count. */
        public static final OwnCommands NONE = new OwnCommands(0, 0, 0, 0);

        /** The number of own commands since an earlier count; {@link Double#NaN} if keys moved meanwhile. */
        public double since(OwnCommands earlier) {
            return begun == earlier.ended ? answered - earlier.answered : Double.NaN;
        }
    }

    /** Counts the commands that nodes answer for this program, so that they are not taken for the work of clients. */
    final class CommandCount {
        /** Commands that move keys, or that poll a migration which the servers run themselves. */
        private static final Set<String> MOVING = Set.of(
                "MIGRATE",
                "RESTORE-ASKING",
                "DEL",
                "CLUSTER MIGRATESLOTS",
                "CLUSTER GETSLOTMIGRATIONS",
                "CLUSTER MIGRATION");

        private final Map<String, AtomicLong> answered = new ConcurrentHashMap<>();
        private final AtomicLong movesBegun = new AtomicLong();
        private final AtomicLong movesEnded = new AtomicLong();
        private final AtomicLong byServers = new AtomicLong();

        /** @param isWatching whether the commands only watch: a check also asks for migrations when none runs */
        public void sending(List<NodeCommand> commands, boolean isWatching) {
            if (!isWatching && isMoving(commands)) {
                movesBegun.incrementAndGet();
                byServers.addAndGet(commands.stream()
                        .filter(command ->
                                command.name().equals("CLUSTER") && MOVING.contains("CLUSTER " + command.subcommand()))
                        .count());
            }
        }

        /** @param isWatching as it was given to {@link #sending} */
        public void answered(NodeAddress node, List<NodeCommand> commands, boolean isWatching, int replies) {
            answered.computeIfAbsent(node.hostAndPort(), first -> new AtomicLong())
                    .addAndGet(replies);
            if (!isWatching && isMoving(commands)) {
                movesEnded.incrementAndGet();
            }
        }

        public OwnCommands of(NodeAddress node) {
            AtomicLong count = answered.get(node.hostAndPort());
            // read the ended moves first, so that a move that ends between the two reads still counts as running
            long endedSoFar = movesEnded.get();
            return new OwnCommands(count == null ? 0 : count.get(), movesBegun.get(), endedSoFar, byServers.get());
        }

        private static boolean isMoving(List<NodeCommand> commands) {
            for (NodeCommand command : commands) {
                if (MOVING.contains(command.words())) {
                    return true;
                }
            }
            return false;
        }
    }
}
