package org.clusterarium.model.check;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeId;

/** States of servers for tests that only care about a few figures. */
public final class ServerStates {

    private static final NodeId ANY = new NodeId("0".repeat(40));

    private ServerStates() {}

    /** A server without any trouble of its own. */
    public static ServerState state(long keys, long usedBytes, long maxBytes, long offset, boolean isLinkUp) {
        return state(keys, usedBytes, maxBytes, offset, isLinkUp, ClusterSettings.UNKNOWN);
    }

    /** A cluster node with these settings. */
    public static ServerState state(
            long keys, long usedBytes, long maxBytes, long offset, boolean isLinkUp, ClusterSettings settings) {
        return ServerState.of(new NodeStatus(
                        ANY,
                        ProcessState.RUNNING,
                        true,
                        1,
                        keys,
                        usedBytes,
                        0,
                        offset,
                        OptionalLong.empty(),
                        isLinkUp,
                        "",
                        false))
                .with(new ServerState.Probes(
                        maxBytes,
                        false,
                        Set.of(),
                        0,
                        0,
                        Optional.empty(),
                        ServerState.ConfigAccess.NOT_FORBIDDEN,
                        UserLogins.UNKNOWN,
                        ReplicaLogin.UNKNOWN,
                        Optional.empty(),
                        settings,
                        Optional.empty()));
    }
}
