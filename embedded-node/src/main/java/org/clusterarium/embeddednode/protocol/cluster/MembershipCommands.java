package org.clusterarium.embeddednode.protocol.cluster;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.protocol.bus.BusAddress;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;
import org.clusterarium.model.topology.NodeId;

/** MEET, FORGET, REPLICATE, RESET, SAVECONFIG. */
final class MembershipCommands {
    private static final int MAX_MEET_WORDS = 5;
    private static final int MAX_RESET_WORDS = 3;
    private static final int MAX_PORT = 65535;

    private final ClusterCore core;
    private final ClusterState state;

    MembershipCommands(ClusterCore core) {
        this.core = core;
        this.state = core.state();
    }

    void meet(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > MAX_MEET_WORDS) {
            throw CommandError.subcommandSyntax("cluster", args[1]);
        }
        long port = port(args[3], "base");
        long busPort = args.length == MAX_MEET_WORDS ? port(args[4], "bus") : port + NodeAddress.BUS_PORT_OFFSET;
        String ip = IpText.normalised(new String(args[2], StandardCharsets.ISO_8859_1));
        if (ip == null || !isPort(port) || !isPort(busPort)) {
            throw new CommandError(
                    "ERR Invalid node address specified: " + Arguments.text(args[2]) + ":" + Arguments.text(args[3]));
        }
        core.membership().meet(new BusAddress(ip, (int) port, 0, (int) busPort));
        call.reply().ok();
    }

    private static long port(byte[] argument, String which) {
        return Arguments.integer(argument, "ERR Invalid TCP " + which + " port specified: " + Arguments.text(argument));
    }

    private static boolean isPort(long port) {
        return port > 0 && port <= MAX_PORT;
    }

    void forget(CommandCall call) {
        KnownNode node = ClusterArguments.node(state, call.args()[2]);
        if (node.equals(state.myself)) {
            throw new CommandError("ERR I tried hard but I can't forget myself...");
        }
        if (state.myself.isReplica() && node.equals(state.myself.master)) {
            throw new CommandError("ERR Can't forget my master!");
        }
        core.membership().forget(node, NodeBlacklist.BAN_MILLIS);
        call.reply().ok();
    }

    /**
     * CLUSTER REPLICATE. Broadcasts the new role at once, whereas redis-server waits for its next pings.
     * A new cluster here is ok without delay, so a client would otherwise still see the replicas as masters without slots.
     */
    void replicate(CommandCall call) {
        KnownNode master = ClusterArguments.node(state, call.args()[2]);
        KnownNode myself = state.myself;
        if (master.equals(myself)) {
            throw new CommandError("ERR Can't replicate myself");
        }
        if (master.isReplica()) {
            throw new CommandError("ERR I can only replicate a master, not a replica.");
        }
        if (myself.isMaster() && (myself.slotCount() > 0 || state.env.keyspace().size() > 0)) {
            throw new CommandError("ERR To set a master the node must be empty and without assigned slots.");
        }
        core.roles().follow(master);
        core.sender().broadcastPong();
        state.todo.saveAndUpdateState();
        call.reply().ok();
    }

    void saveConfig(CommandCall call) {
        core.saveConfig(true);
        call.reply().ok();
    }

    void reset(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > MAX_RESET_WORDS) {
            throw CommandError.subcommandSyntax("cluster", args[1]);
        }
        boolean hard = args.length == MAX_RESET_WORDS && Arguments.is(args[2], "hard");
        if (args.length == MAX_RESET_WORDS && !hard && !Arguments.is(args[2], "soft")) {
            throw CommandError.syntax();
        }
        if (state.myself.isMaster() && state.env.keyspace().size() > 0) {
            throw new CommandError("ERR CLUSTER RESET can't be called with master nodes containing keys");
        }
        reset(hard);
        call.reply().ok();
    }

    /** Back to a node without a cluster ({@code clusterReset}); hard: also with a new name and no epochs. */
    private void reset(boolean hard) {
        KnownNode myself = state.myself;
        if (myself.isReplica()) {
            core.roles().becomeMaster(myself);
            state.env.replication().becomeMaster();
            state.env.keyspace().flushAll();
        }
        state.migrating.clear();
        state.importing.clear();
        core.manualFailover().reset();
        BitSet all = new BitSet();
        all.set(0, HashSlot.COUNT);
        state.clear(all);
        for (KnownNode node : state.copyOfNodes()) {
            if (!node.equals(myself)) {
                core.membership().remove(node);
            }
        }
        if (!myself.shardId.isEmpty()) {
            myself.shardId = state.env.random().nextHex(NodeId.LENGTH);
        }
        if (hard) {
            state.currentEpoch = 0;
            state.lastVoteEpoch = 0;
            myself.configEpoch = 0;
            state.rename(myself, new NodeId(state.env.random().nextHex(NodeId.LENGTH)));
            state.log(LogLevel.WARNING, "configEpoch set to 0 via CLUSTER RESET HARD");
            state.log(LogLevel.NOTICE, "Node hard reset, now I'm " + myself.id);
        }
        state.todo.saveDurably();
        state.todo.updateState = true;
    }
}
