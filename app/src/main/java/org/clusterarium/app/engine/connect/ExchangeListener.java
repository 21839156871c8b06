package org.clusterarium.app.engine.connect;

import java.util.List;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Hears of every command that passes a gateway. Called on any thread; must not block for long. */
public interface ExchangeListener {
    ExchangeListener NONE = new ExchangeListener() {};

    /**
     * A command on its way.
     *
     * @param number counts the commands of one gateway from 1
     * @param node where it is really sent to
     * @param watching whether it only keeps the picture up to date
     * @param changes whether it may change a server or its data
     */
    record Exchange(
            long number,
            ConnectionMode mode,
            NodeAddress node,
            NodeCommand command,
            boolean watching,
            boolean changes) {
        /** A question. */
        public static Exchange look(long number, ConnectionMode mode, NodeAddress node, NodeCommand question) {
            return new Exchange(number, mode, node, question, true, false);
        }
    }

    /**
     * The commands are permitted and will be sent now, together to one node. This and {@link #answeredAll} are what a gateway calls.
     *
     * @throws IllegalStateException if none of them must be sent
     */
    default void sendingAll(List<Exchange> exchanges) {
        exchanges.forEach(this::sending);
    }

    /** One of them. */
    default void sending(Exchange exchange) {}

    /** The answers to what left together, in the same order, or it is known that there will be none. Must not throw. */
    default void answeredAll(List<Exchange> exchanges, List<NodeReply> replies) {
        for (int i = 0; i < exchanges.size(); i++) {
            answered(exchanges.get(i), replies.get(i));
        }
    }

    /** One of them. */
    default void answered(Exchange exchange, NodeReply reply) {}

    /** The gateway was closed. Must not throw. */
    default void closed() {}

    /** Several listeners of one gateway, told in order. */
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
