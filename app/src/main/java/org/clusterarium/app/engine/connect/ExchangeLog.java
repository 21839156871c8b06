package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.ExchangeListener.Exchange;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Numbers the commands of a gateway, and tells its listener of those that use a connection of their own. Thread-safe. */
final class ExchangeLog {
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
}
