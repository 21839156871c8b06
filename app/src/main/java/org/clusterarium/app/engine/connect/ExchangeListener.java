package org.clusterarium.app.engine.connect;

import java.util.List;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Is notified of every command that passes a gateway, and of its reply. Called on any thread; must not block for long. */
public interface ExchangeListener {
    ExchangeListener NONE = new ExchangeListener() {};

    /**
     * A command that is sent to a node.
     *
     * @param number counts the commands of one gateway from 1
     * @param node the address that it is really sent to
     * @param watching whether it is only a poll that keeps the snapshot up to date
     * @param changes whether it may change a server or its data
     */
    record Exchange(
            long number,
            ConnectionMode mode,
            NodeAddress node,
            NodeCommand command,
            boolean watching,
            boolean changes) {
        /** Returns the exchange for a read-only poll. */
        public static Exchange poll(long number, ConnectionMode mode, NodeAddress node, NodeCommand question) {
            return new Exchange(number, mode, node, question, true, false);
        }
    }

    /**
     * Called just before a batch of permitted commands is sent to one node. Gateways call only this and {@link #answeredAll}, not the single-command methods.
     *
     * @throws IllegalStateException to prevent the whole batch from being sent
     */
    default void sendingAll(List<Exchange> exchanges) {
        exchanges.forEach(this::sending);
    }

    /** Called by the default {@link #sendingAll} for each command. */
    default void sending(Exchange exchange) {}

    /** Called with the replies to a batch, in the same order, or when it is clear that none will come. Must not throw. */
    default void answeredAll(List<Exchange> exchanges, List<NodeReply> replies) {
        for (int i = 0; i < exchanges.size(); i++) {
            answered(exchanges.get(i), replies.get(i));
        }
    }

    /** Called by the default {@link #answeredAll} for each reply. */
    default void answered(Exchange exchange, NodeReply reply) {}

    /** The gateway was closed. Must not throw. */
    default void closed() {}

    /** Forwards each call to several listeners, in order. */
    record Listeners(List<ExchangeListener> all) implements ExchangeListener {
        public Listeners {
            all = List.copyOf(all);
        }

        @Override
        public void sendingAll(List<Exchange> exchanges) {
            all.forEach(listener -> listener.sendingAll(exchanges));
        }

        @Override
        public void answeredAll(List<Exchange> exchanges, List<NodeReply> replies) {
            all.forEach(listener -> listener.answeredAll(exchanges, replies));
        }

        @Override
        public void closed() {
            all.forEach(ExchangeListener::closed);
        }
    }
}
