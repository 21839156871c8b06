package org.clusterarium.model.investigate;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * What a node says of its clients at a moment. Two of them tell how many commands each client sends.
 *
 * @param own id of the connection that asked
 * @param commands by name
 */
public record ClientSample(long own, Map<String, CommandStatistics> commands, List<ClientConnection> clients) {
    /** In this order. */
    public static final List<NodeCommand> QUESTIONS =
            List.of(NodeCommand.of("CLIENT", "ID"), CommandStatistics.QUESTION, NodeCommand.of("CLIENT", "LIST"));

    private static final String COMMANDS = "tot-cmds";

    /** @param replies to the questions */
    public static ClientSample parse(NodeAddress node, List<NodeReply> replies) {
        long own = replies.getFirst() instanceof NodeReply.Int id ? id.value() : -1;
        return new ClientSample(
                own,
                CommandStatistics.parse(node, replies.get(1)).stream()
                        .collect(Collectors.toMap(CommandStatistics::command, Function.identity(), (one, same) -> one)),
                ClientConnection.parse(node, replies.get(2)));
    }

    /**
     * The clients with their rates, without the one that asked. Servers before Redis 8 do not count the commands of each client, and none counts those that
     * it refuses. Such calls are shared by the busy clients that sent the command last.
     */
    public List<ClientConnection> since(ClientSample earlier, double seconds) {
        Map<Long, ClientConnection> before = earlier.clients.stream()
                .collect(Collectors.toMap(client -> client.number("id"), Function.identity(), (one, same) -> one));
        List<ClientConnection> others =
                clients.stream().filter(client -> client.number("id") != own).toList();
        Map<String, Long> sharing = others.stream()
                .filter(ClientConnection::isBusy)
                .collect(Collectors.groupingBy(client -> client.text("cmd"), Collectors.counting()));
        return others.stream()
                .map(client -> {
                    ClientConnection then = before.get(client.number("id"));
                    boolean isCounted = client.fields().containsKey(COMMANDS);
                    double sent = client.number(COMMANDS) - (then == null ? 0 : then.number(COMMANDS));
                    if (client.isBusy()) {
                        String command = client.text("cmd");
                        long calls = sent(command, !isCounted) - earlier.sent(command, !isCounted);
                        sent += (double) calls / sharing.getOrDefault(command, 1L);
                    }
                    return client.withRate(Math.max(0, sent) / seconds);
                })
                .toList();
    }

    /** @param all calls, or only those that were refused */
    private long sent(String command, boolean all) {
        CommandStatistics told = commands.get(command);
        return told == null ? 0 : told.refused() + (all ? told.calls() : 0);
    }
}
