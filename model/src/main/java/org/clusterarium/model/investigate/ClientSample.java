package org.clusterarium.model.investigate;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A node's client list and command statistics at one moment. Two samples yield the command rate of each client.
 *
 * @param own id of the connection that took the sample
 * @param accepted connections that the node has accepted since its start; 0 if it does not tell
 * @param isReplica whether the node also runs the commands of a master
 * @param commands statistics by command name
 */
public record ClientSample(
        long own,
        long accepted,
        boolean isReplica,
        Map<String, CommandStatistics> commands,
        List<ClientConnection> clients) {
    /** The commands that take a sample, in the order in which {@link #parse} expects their replies. */
    public static final List<NodeCommand> QUESTIONS = List.of(
            NodeCommand.of("CLIENT", "ID"),
            CommandStatistics.QUESTION,
            NodeCommand.of("CLIENT", "LIST"),
            NodeCommand.of("INFO"));

    /** What servers and monitors send, this program among them. Commands with a subcommand count too. */
    private static final Set<String> HOUSEKEEPING =
            Set.of("info", "ping", "replconf", "cluster", "client", "config", "command", "acl", "slowlog", "memory");

    /** @param replies to {@link #QUESTIONS} */
    public static ClientSample parse(NodeAddress node, List<NodeReply> replies) {
        List<ClientConnection> clients = ClientConnection.parse(node, replies.get(2));
        // Redis 4.0 has no CLIENT ID. There, our connection is the one whose last command is CLIENT
        long ownId = replies.getFirst() instanceof NodeReply.Int id
                ? id.value()
                : clients.stream()
                        .filter(client -> client.text("cmd").equals("client"))
                        .min(Comparator.comparingLong(client -> client.number("idle")))
                        .map(client -> client.number("id"))
                        .orElse(-1L);
        InfoReply info = InfoReply.of(replies.get(3));
        return new ClientSample(
                ownId,
                info.number("total_connections_received").orElse(0),
                info.text("role").orElse("").equals("slave"),
                CommandStatistics.parse(node, replies.get(1)).stream()
                        .collect(Collectors.toMap(CommandStatistics::command, Function.identity(), (one, same) -> one)),
                clients);
    }

    /**
     * Returns the clients with their rates, without the sampling connection. Servers before Redis 8.2 do not count commands per client, and no server counts rejected
     * ones per client. Such calls are split among the busy clients whose last command it was. A command that was the last of none is split among all busy clients.
     */
    public List<ClientConnection> since(ClientSample earlier, double seconds) {
        Map<Long, ClientConnection> before = earlier.clients.stream()
                .collect(Collectors.toMap(client -> client.number("id"), Function.identity(), (one, same) -> one));
        List<ClientConnection> others =
                clients.stream().filter(client -> client.number("id") != own).toList();
        Map<String, Long> busyClientsByCommand = others.stream()
                .filter(ClientConnection::isBusy)
                .collect(Collectors.groupingBy(client -> client.text("cmd"), Collectors.counting()));
        double share = unclaimedShare(earlier, others, busyClientsByCommand.keySet());
        return others.stream()
                .map(client -> {
                    ClientConnection then = before.get(client.number("id"));
                    boolean countsPerClient = client.isCounted();
                    double sent = client.number(ClientConnection.TOTAL_COMMANDS)
                            - (then == null ? 0 : then.number(ClientConnection.TOTAL_COMMANDS));
                    if (client.isBusy()) {
                        String command = client.text("cmd");
                        long calls = callsOf(command, !countsPerClient) - earlier.callsOf(command, !countsPerClient);
                        sent += (double) calls / busyClientsByCommand.getOrDefault(command, 1L);
                        sent += isApplication(client) ? share : 0;
                    }
                    return client.withRate(Math.max(0, sent) / seconds);
                })
                .toList();
    }

    /** The calls for each busy application of those commands that no client has sent last. 0 if a master, or clients that have left, may have sent them. */
    private double unclaimedShare(ClientSample earlier, List<ClientConnection> others, Set<String> claimed) {
        long applications = others.stream().filter(ClientSample::isApplication).count();
        long lastId = earlier.clients.stream()
                .mapToLong(client -> client.number("id"))
                .max()
                .orElse(0);
        long stayed =
                clients.stream().filter(client -> client.number("id") > lastId).count();
        boolean hasOtherSenders = accepted - earlier.accepted > stayed || isReplica;
        if (applications == 0 || hasOtherSenders) {
            return 0;
        }
        return commands.keySet().stream()
                        .filter(command -> !claimed.contains(command) && !isHousekeeping(command))
                        .mapToDouble(command -> callsOf(command, true) - earlier.callsOf(command, true))
                        .sum()
                / applications;
    }

    /** Whether a client works with keys now, on a server that does not count its commands. */
    private static boolean isApplication(ClientConnection client) {
        return client.isBusy() && !client.isCounted() && !isHousekeeping(client.text("cmd"));
    }

    private static boolean isHousekeeping(String command) {
        return command.contains("|") || HOUSEKEEPING.contains(command);
    }

    /** Counts the rejected calls of a command, and optionally the executed ones too. */
    private long callsOf(String command, boolean includesExecuted) {
        CommandStatistics statistics = commands.get(command);
        return statistics == null ? 0 : statistics.refused() + (includesExecuted ? statistics.calls() : 0);
    }
}
