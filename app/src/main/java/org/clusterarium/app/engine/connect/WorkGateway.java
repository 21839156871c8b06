package org.clusterarium.app.engine.connect;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.clusterarium.app.engine.kubernetes.KubeDeployment;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/** The gateways of a session, as operations need them. */
public interface WorkGateway extends DataSource {
    ConnectionMode mode();

    /** Present if the servers are reached through Kubernetes. */
    default Optional<KubeDeployment> kubernetes() {
        return Optional.empty();
    }

    /** Adds what Kubernetes knows about machines, zones and pods to what the user has given. Never blocks. */
    default FailureDomains domains(FailureDomains given, AddressMap routes) {
        return kubernetes().map(pods -> given.over(pods.domains(routes))).orElse(given);
    }

    /** The gateway for polls and surveys. It uses addresses as they are, without the address map. */
    ClusterGateway forPolling();

    /** The gateway for the steps of a journalled plan, which may do more than single commands. */
    ClusterGateway forSteps();

    /**
     * From now on uses a separate login for a server outside the deployment.
     *
     * @param server the address at which the server is reachable
     * @param secret empty for a server that needs no login
     */
    void logIn(NodeAddress server, Optional<NodeSecret> secret);

    /**
     * Subscribes to Pub/Sub channels of a server. Never blocks.
     *
     * @param server the address at which the server is reachable
     * @param command SUBSCRIBE or PSUBSCRIBE of channels that the mode permits
     * @param onMessage receives the channel and text of each message, on a separate thread
     * @return empty if this gateway does not support subscriptions
     */
    default Optional<Subscription> subscribe(
            NodeAddress server, NodeCommand command, BiConsumer<String, String> onMessage) {
        return Optional.empty();
    }

    /**
     * Takes the lock that lets one program at a time change slots and members. Blocks. A gateway whose servers no other program can reach takes none.
     *
     * @param servers the addresses at which they are reachable
     * @param takesFromSilent whether to end the connections of a holder that is silent
     * @throws ClusterLock.HeldException if another program has it
     * @throws RefusedException if no server can be reached, or one keeps the connection of the silent holder
     */
    default ClusterLock lock(List<NodeAddress> servers, LockClaim claim, boolean takesFromSilent) {
        return ClusterLock.NONE;
    }

    /** Refuses a server that takes the place of another, unless by a restart or a failover. Work holds its servers from its checks to its end, and then runs the result. */
    default Runnable holdServers() {
        return () -> {};
    }

    /** Receives a stream of bytes in chunks of any size. */
    @FunctionalInterface
    interface ByteReceiver {
        /** Returns whether more are wanted. */
        boolean take(byte[] bytes, int length);
    }

    /**
     * Runs MONITOR on a server until the receiver wants no more output or the time is over. This slows the server down. Blocks.
     *
     * @param node the address that the node announces
     * @return the server's reply to MONITOR
     */
    default NodeReply monitor(NodeAddress node, Duration maxDuration, ByteReceiver taker) {
        return new NodeReply.Error("ERR there are no commands of clients here");
    }

    /** From now on uses the deployment's normal login for this server again. */
    void logInAsUsual(NodeAddress server);
}
