package org.clusterarium.app.engine.operation.step;

import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.OldNames;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Stops the writes to a master without losing an acknowledged one. Used before Redis 6.2, which added FAILOVER and CLIENT PAUSE WRITE. */
final class StepDown {
    /** How long all clients of the master wait. Its replica must get the last writes in that time. */
    private static final long LAST_WRITES_MILLIS = 300;

    private static final NodeCommand KILL = NodeCommand.of("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");

    private StepDown() {}

    /**
     * Makes the master a replica of its replica, so that it refuses writes, also those of scripts. The replica catches up during a pause of all clients. Others can
     * write between the end of the pause and REPLICAOF (findings/pause-does-not-keep-the-order-of-clients.sh). The second KILL drops their connections before
     * they get the replies.
     *
     * @param info of the master, which may have stepped down in an earlier attempt
     * @return true if the replica has every acknowledged write, and must now be promoted. Otherwise the master is a master again
     */
    static boolean run(StepIo io, NodeId master, NodeAddress replica, InfoReply info) {
        OptionalLong acknowledgedOffset = offset(info);
        if (NodeInfo.of(info).master()) {
            NodeCommand follow = ServerRole.follow(replica).getFirst();
            // one pipeline: between two of them, the master would acknowledge a write that REPLICAOF then drops
            List<NodeReply> replies = io.askIn(
                    0,
                    io.context().addressOf(master),
                    List.of(
                            KILL,
                            StepIo.INFO,
                            NodeCommand.of("CLIENT", "PAUSE", LAST_WRITES_MILLIS),
                            KILL,
                            io.has(master, Ability.REPLICA_NAMES) ? follow : OldNames.of(follow)));
            // if a command was refused, read the offset again: the master may have accepted writes after the INFO above
            acknowledgedOffset = offset(
                    InfoReply.of(StepIo.refusal(replies).isEmpty() ? replies.get(1) : io.ask(master, StepIo.INFO)));
            if (!replies.getLast().isOk()) {
                undo(io, master);
                throw new RefusedException(StepObstacle.TAKES_IT_NOT, master, Reason.fromReply(replies.getLast()));
            }
        }
        boolean replicaHasAllWrites =
                offset(InfoReply.of(io.ask(replica, StepIo.INFO))).orElse(-1)
                        >= acknowledgedOffset.orElse(Long.MAX_VALUE);
        if (!replicaHasAllWrites) {
            undo(io, master);
        }
        return replicaHasAllWrites;
    }

    /** Lets the master take writes again. */
    static void undo(StepIo io, NodeId master) {
        io.ask(master, ServerRole.becomeMaster().getFirst());
    }

    private static OptionalLong offset(InfoReply info) {
        return info.number("master_repl_offset");
    }
}
