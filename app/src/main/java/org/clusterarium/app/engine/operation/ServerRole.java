package org.clusterarium.app.engine.operation;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeAddress;

/** The master of a server outside a cluster, and the commands that change it. */
public final class ServerRole {
    /** Writes the role into the server's file, so that a restart does not undo it. A server without a file refuses it. */
    public static final NodeCommand CONFIG_REWRITE = NodeCommand.of("CONFIG", "REWRITE");

    private ServerRole() {}

    /** Whether a server is a replica of this master, by what it says of itself. */
    public static boolean follows(NodeInfo server, NodeAddress master) {
        return !server.master() && server.masterAddress().hostAndPort().equals(master.hostAndPort());
    }

    /** Whether a server runs FAILOVER, and so holds back writes. False for versions without that command. */
    public static boolean isFailingOver(InfoReply server) {
        return server.text("master_failover_state")
                .filter(state -> !state.equals("no-failover"))
                .isPresent();
    }

    /** The commands that make a server a replica of this master. Send them in order; the first reply shows whether it worked. */
    public static List<NodeCommand> follow(NodeAddress master) {
        return List.of(NodeCommand.of("REPLICAOF", master.host(), Integer.toString(master.port())), CONFIG_REWRITE);
    }

    /** Returns the commands that promote the server to master; the counterpart of {@link #follow}. */
    public static List<NodeCommand> becomeMaster() {
        return List.of(NodeCommand.of("REPLICAOF", "NO", "ONE"), CONFIG_REWRITE);
    }
}
