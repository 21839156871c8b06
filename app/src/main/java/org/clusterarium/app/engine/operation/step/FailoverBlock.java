package org.clusterarium.app.engine.operation.step;

import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/**
 * Keeps a replica that changes its shard out of elections, by {@code cluster-replica-no-failover}, until closed.
 *
 * <p>Until its full sync ends, Redis ranks such a replica by the offset of its old shard. If it wins, the other replicas copy it,
 * and the shard loses all keys (findings/moved-replica-takes-over-with-the-keys-of-its-old-shard.sh).
 */
final class FailoverBlock implements AutoCloseable {
    private final StepIo io;
    private final NodeId replica;
    private boolean isNeeded;
    private boolean isOpen;

    /** Sends nothing yet. Takes over the block of an earlier attempt, which a killed program has left open. */
    FailoverBlock(StepIo io, NodeId replica, NodeId master) {
        this.io = io;
        this.replica = replica;
        StepContext context = io.context();
        NodeId shard =
                context.before().node(master).flatMap(ClusterNode::masterId).orElse(master);
        boolean isMoved = context.isCluster()
                && context.before()
                        .node(replica)
                        .filter(node -> node.isReplica() && !node.has(NodeFlag.NOFAILOVER))
                        .isPresent()
                && !context.before().follows(replica, shard);
        // without another candidate, the block would leave the shard down
        isNeeded = isMoved
                && context.now().replicasOf(master).stream()
                        .anyMatch(other ->
                                !other.id().equals(replica) && other.isUsable() && !other.has(NodeFlag.NOFAILOVER));
        isOpen = isMoved
                && context.now()
                        .node(replica)
                        .filter(node -> node.has(NodeFlag.NOFAILOVER))
                        .isPresent();
    }

    /** Starts the block where it is needed. A server may refuse CONFIG SET; the risk then remains as the preview names it. */
    void begin() {
        if (isNeeded && !isOpen) {
            // a server that gives no reply may still have taken the command
            isOpen = !(io.ask(replica, noFailover("yes")) instanceof NodeReply.Error);
            isNeeded = false;
        }
    }

    boolean isOpen() {
        return isOpen;
    }

    /** @throws RefusedException if the replica does not confirm that it takes part in elections again */
    @Override
    public void close() {
        if (isOpen) {
            isOpen = false;
            io.require(replica, PlanObstacle.STILL_NO_FAILOVER, noFailover("no"));
        }
    }

    private static NodeCommand noFailover(String value) {
        return NodeCommand.of("CONFIG", "SET", "cluster-replica-no-failover", value);
    }
}
