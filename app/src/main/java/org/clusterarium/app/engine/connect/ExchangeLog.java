package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.clusterarium.app.engine.connect.ExchangeListener.Exchange;
import org.clusterarium.model.deployment.ClusterGateway.CommandCount;
import org.clusterarium.model.deployment.ClusterGateway.OwnCommands;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SecretLabels;
import org.clusterarium.model.deployment.SecretParameters;
import org.clusterarium.model.topology.NodeAddress;

/** Numbers the commands of a gateway, and tells its listener of those that use a connection of their own. Thread-safe. */
final class ExchangeLog {
    private static final NodeReply NOT_SENT = new NodeReply.Error("NOTSENT something before it failed");

    final SecretLabels labels = new SecretLabels();
    private final CommandCount commandCount = new CommandCount();
    private final GatewayOptions options;
    private final Supplier<ConnectionMode> mode;
    private final AtomicLong numbers = new AtomicLong();

    interface SocketWork<T> {
        T run() throws IOException;
    }

    ExchangeLog(GatewayOptions options, Supplier<ConnectionMode> mode) {
        this.options = options;
        this.mode = mode;
    }

    long nextNumber() {
        return numbers.incrementAndGet();
    }

    /** @throws IllegalStateException if the audit log cannot be written */
    List<Exchange> sending(NodeAddress server, NodeCommand command) {
        List<Exchange> exchange = List.of(
                new Exchange(nextNumber(), mode.get(), server, command, false, !CommandPolicy.changesNothing(command)));
        options.listener().sendingAll(exchange);
        return exchange;
    }

    /** Runs work, and logs it as one command. */
    <T> T run(NodeAddress server, NodeCommand command, Function<T, NodeReply> outcome, SocketWork<T> work)
            throws IOException {
        List<Exchange> exchange = sending(server, command);
        try {
            T result = work.run();
            options.listener().answeredAll(exchange, List.of(outcome.apply(result)));
            return result;
        } catch (IOException e) {
            options.listener().answeredAll(exchange, List.of(FailureText.reply(e)));
            throw e;
        }
    }

    /**
     * Logs commands for one node, sends them, and logs their replies. Nothing is sent if the audit log cannot be written.
     *
     * @param forLog gives a reply as the logs should record it
     * @return the replies, with secrets masked
     */
    CompletionStage<List<NodeReply>> around(
            List<Exchange> all,
            NodeAddress node,
            boolean isPolling,
            Supplier<CompletionStage<List<NodeReply>>> send,
            UnaryOperator<NodeReply> forLog) {
        try {
            options.listener().sendingAll(all);
        } catch (IllegalStateException notRecorded) {
            return CompletableFuture.failedFuture(notRecorded);
        }
        List<NodeCommand> commands = new ArrayList<>(all.size());
        for (Exchange exchange : all) {
            commands.add(exchange.command());
        }
        commandCount.sending(commands, isPolling);
        return send.get().thenApply(answers -> {
            commandCount.answered(node, commands, isPolling, answers.size());
            List<NodeReply> replies = SecretParameters.masked(answers, commands, labels);
            List<NodeReply> logged = new ArrayList<>(replies);
            logged.replaceAll(forLog);
            while (logged.size() < all.size()) {
                logged.add(NOT_SENT);
            }
            options.listener().answeredAll(all, logged);
            return replies;
        });
    }

    OwnCommands ownCommands(NodeAddress node) {
        return commandCount.of(node);
    }
}
