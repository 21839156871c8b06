package org.clusterarium.app.engine.connect;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** The gateways of a session, as operations need them. */
public interface WorkGateway extends DataSource {
    ConnectionMode mode();

    /** The gateway for polls and surveys. It takes addresses as reachable ones. */
    ClusterGateway forPolling();

    /** The gateway for the steps of a journalled plan, which may do more than single commands. */
    ClusterGateway forSteps();

    /**
     * From now on logs in at a server outside the deployment with a login of its own.
     *
     * @param server where it is reached
     * @param secret empty for a server that asks for none
     */
    void logIn(NodeAddress server, Optional<NodeSecret> secret);

    /**
     * Hears what a server publishes. Never blocks.
     *
     * @param server where it is reached
     * @param command SUBSCRIBE or PSUBSCRIBE of channels that the mode permits
     * @param heard gets channel and message of each, on a thread of its own
     * @return empty where nothing can be heard
     */
    default Optional<Subscription> subscribe(
            NodeAddress server, NodeCommand command, BiConsumer<String, String> heard) {
        return Optional.empty();
    }

    /** Takes bytes that come in pieces of any size. */
    @FunctionalInterface
    interface Taker {
        /** Returns whether more are wanted. */
        boolean take(byte[] bytes, int length);
    }

    /**
     * Lets a server show every command that it gets, as MONITOR does, until that is enough or the time is over. This slows the server down. Blocks.
     *
     * @param node by the address it announces
     * @return what the server answers to MONITOR
     */
    default NodeReply monitor(NodeAddress node, Duration most, Taker taker) {
        return new NodeReply.Error("ERR there are no commands of clients here");
    }

    /** From now on logs in at the server as at all others. */
    void logInAsUsual(NodeAddress server);
}
