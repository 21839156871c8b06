package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.console.ReplyText;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A command for one server. It is sent, redirected and printed as {@code redis-cli} does it.
 *
 * @param servers sends commands to a server on a new connection, with the login of the line, and gives the last reply
 */
public record TypedCommand(
        TypedLine line, BiFunction<NodeAddress, List<NodeCommand>, CompletionStage<NodeReply>> servers) {
    private static final int MAX_REDIRECTIONS = 5;
    private static final Pattern REDIRECTION = Pattern.compile("(MOVED|ASK) (\\d+) (.*):(\\d+)");

    /** Sends the command and returns the output as {@code redis-cli} would print it. */
    public CompletionStage<String> send() {
        return send(line.server(), line.before(), line.followsRedirects() ? MAX_REDIRECTIONS : 0)
                .thenApply(printed -> printed.replace("\r", "").stripTrailing());
    }

    private CompletionStage<String> send(NodeAddress node, List<NodeCommand> before, int redirections) {
        List<NodeCommand> commands = new ArrayList<>(before);
        commands.add(line.command());
        return servers.apply(node, commands).thenCompose(reply -> follow(node, reply, redirections));
    }

    private CompletionStage<String> follow(NodeAddress from, NodeReply reply, int redirections) {
        Matcher redirection = REDIRECTION.matcher(reply instanceof NodeReply.Error failure ? failure.message() : "");
        if (reply instanceof NodeReply.Unreachable && line.command().words().equals("SHUTDOWN")) {
            // a server that shuts down does not reply
            return CompletableFuture.completedStage("");
        }
        if (redirections == 0 || !redirection.matches()) {
            return CompletableFuture.completedStage(ReplyText.of(reply));
        }
        NodeAddress node = NodeAddress.of(
                redirection.group(3).isEmpty() ? from.host() : redirection.group(3),
                Integer.parseInt(redirection.group(4)));
        String redirectNotice =
                "-> Redirected to slot [" + redirection.group(2) + "] located at " + node.hostAndPort() + "\n";
        List<NodeCommand> before = redirection.group(1).equals("ASK") ? List.of(NodeCommand.of("ASKING")) : List.of();
        return send(node, before, redirections - 1).thenApply(printed -> redirectNotice + printed);
    }
}
