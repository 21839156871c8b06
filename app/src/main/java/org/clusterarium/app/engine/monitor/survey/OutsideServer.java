package org.clusterarium.app.engine.monitor.survey;

import java.util.Optional;
import java.util.SortedMap;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeAddress;

/** Counts the keys of a server outside the cluster, before they are imported. Blocks. */
public final class OutsideServer {
    private OutsideServer() {}

    /**
     * Counts the keys of each database of a server that has its own login. The gateway keeps the login if it was right.
     *
     * @param login empty for a server that needs no login
     */
    public static SortedMap<Integer, Long> databases(
            WorkGateway gateway, NodeAddress server, Optional<NodeSecret> login) {
        gateway.logIn(server, login);
        try {
            return databases(gateway.forPolling(), server);
        } catch (RefusedException refused) {
            gateway.logInAsUsual(server);
            throw refused;
        }
    }

    /**
     * Returns the number of keys in each database; empty databases are left out.
     *
     * @param watcher a gateway that takes reachable addresses
     * @throws RefusedException if the server does not answer, refuses INFO, or cannot run MIGRATE in its role
     */
    public static SortedMap<Integer, Long> databases(ClusterGateway watcher, NodeAddress server) {
        NodeReply reply = watcher.ask(server, NodeCommand.of("INFO"));
        InfoReply info = reply.text()
                .map(InfoReply::parse)
                .orElseThrow(() -> new RefusedException(
                        reply instanceof NodeReply.Unreachable
                                ? StepObstacle.GIVES_NO_ANSWER
                                : PlanObstacle.TELLS_NOTHING,
                        server.hostAndPort(),
                        reply.complaint()));
        if (info.number("sentinel_masters").isPresent()
                || info.number("slave_read_only").orElse(0) == 1) {
            throw new RefusedException(CopyObstacle.SOURCE_NO_MASTER, server.hostAndPort());
        }
        return info.keysByDatabase();
    }
}
