package org.clusterarium.model.investigate;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A node's client list and command statistics at one moment. Two samples yield the command rate of each client.
 *
 * @param own id of the connection that took the sample
 * @param commands statistics by command name
 */
public record ClientSample(long own, Map<String, CommandStatistics> commands, List<ClientConnection> clients) {
    /** The commands that take a sample, in the order in which {@link #parse} expects their replies. */
    public static final List<NodeCommand> QUESTIONS =
            List.of(NodeCommand.of("CLIENT", "ID"), CommandStatistics.QUESTION, NodeCommand.of("CLIENT", "LIST"));

    private static final String TOTAL_COMMANDS_FIELD = "tot-cmds";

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
        return new ClientSample(
                ownId,
                CommandStatistics.parse(node, replies.get(1)).stream()
                        .collect(Collectors.toMap(CommandStatistics::command, Function.identity(), (one, same) -> one)),
                clients);
    }

    /**
     * Returns the clients with their rates, without the sampling connection. Servers before Redis 8 do not count commands per client, and no server counts rejected
     * ones per client. Such calls are split among the busy clients whose last command it was.
     */
    public List<ClientConnection> since(ClientSample earlier, double seconds) {
        Map<Long, ClientConnection> before = earlier.clients.stream()
                .collect(Collectors.toMap(client -> client.number("id"), Function.identity(), (one, same) -> one));
        List<ClientConnection> others =
                clients.stream().filter(client -> client.number("id") != own).toList();
        Map<String, Long> busyClientsByCommand = others.stream()
                .filter(ClientConnection::isBusy)
                .collect(Collectors.groupingBy(client -> client.text("cmd"), Collectors.counting()));
        return others.stream()
                .map(client -> {
                    ClientConnection then = before.get(client.number("id"));
                    boolean countsPerClient = client.fields().containsKey(TOTAL_COMMANDS_FIELD);
                    double sent = client.number(TOTAL_COMMANDS_FIELD)
                            - (then == null ? 0 : then.number(TOTAL_COMMANDS_FIELD));
                    if (client.isBusy()) {
                        String command = client.text("cmd");
                        long calls = callsOf(command, !countsPerClient) - earlier.callsOf(command, !countsPerClient);
                        sent += (double) calls / busyClientsByCommand.getOrDefault(command, 1L);
                    }
                    return client.withRate(Math.max(0, sent) / seconds);
                })
                .toList();
    }

    /** Counts the rejected calls of a command, and optionally the executed ones too. */
    private long callsOf(String command, boolean includesExecuted) {
        CommandStatistics statistics = commands.get(command);
        return statistics == null ? 0 : statistics.refused() + (includesExecuted ? statistics.calls() : 0);
    }
}
