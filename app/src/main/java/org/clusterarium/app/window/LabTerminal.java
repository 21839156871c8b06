package org.clusterarium.app.window;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.clusterarium.app.console.LabBorder;
import org.clusterarium.app.console.RemoteAccess;
import org.clusterarium.app.servers.NodeSecret;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.lesson.TypedCommand;
import org.clusterarium.model.lesson.TypedLine;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.Terminal;

/**
 * Carries out what is typed for the servers of a lab. Single commands are sent as {@code redis-cli} sends them; what {@code redis-cli --cluster} does to a whole cluster
 * is done by this program's command line, which knows the same options.
 */
final class LabTerminal implements Terminal {
    private final LabBorder border;
    private final Servers servers;
    private final BiFunction<List<String>, Map<String, String>, String> commandLine;

    /** Sends commands to a server, on one connection; as {@link org.clusterarium.app.servers.OneShotClient#send}. */
    @FunctionalInterface
    interface Servers {
        List<NodeReply> send(NodeAddress node, Optional<NodeSecret> login, List<NodeCommand> commands);
    }

    /**
     * @param border that no command gets beyond
     * @param commandLine runs this program with arguments and environment variables, and returns what it prints
     */
    LabTerminal(LabBorder border, Servers servers, BiFunction<List<String>, Map<String, String>, String> commandLine) {
        this.border = border;
        this.servers = servers;
        this.commandLine = commandLine;
    }

    @Override
    public CompletionStage<String> type(String line) {
        CompletableFuture<String> printed = new CompletableFuture<>();
        Thread.ofVirtual().name("terminal").start(() -> {
            try {
                printed.complete(run(TypedLine.of(line)).replace("\r", "").stripTrailing());
            } catch (RuntimeException wrong) {
                printed.completeExceptionally(Failures.cause(wrong));
            }
        });
        return printed;
    }

    private String run(TypedLine line) {
        if (line.isAboutCluster()) {
            Map<String, String> environment = line.password()
                    .map(password -> Map.of(RemoteAccess.PASSWORD_VARIABLE, password))
                    .orElse(Map.of());
            return commandLine.apply(line.words(), environment);
        }
        border.require(line.command());
        return new TypedCommand(line, (node, commands) -> CompletableFuture.completedStage(send(node, line, commands)))
                .send()
                .toCompletableFuture()
                .join();
    }

    /** The last reply. */
    private NodeReply send(NodeAddress node, TypedLine line, List<NodeCommand> commands) {
        border.require(node);
        Optional<NodeSecret> login =
                NodeSecret.given(line.user(), line.password().map(String::toCharArray));
        return servers.send(node, login, commands).getLast();
    }
}
