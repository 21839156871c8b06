package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** What a node does before its first step ({@code clusterInit}, {@code verifyClusterConfigWithData}). */
final class ClusterStartup {
    private ClusterStartup() {}

    /**
     * The tables from nodes.conf, or those of a new node.
     *
     * @param nodesConf text of the file, null or blank if there is none
     * @throws CorruptNodesConfException if the text is not a nodes.conf
     */
    static ClusterState loadState(NodeEnvironment env, @Nullable String nodesConf) {
        if (nodesConf == null || nodesConf.isBlank()) {
            NodeId id = new NodeId(env.random().nextHex(NodeId.LENGTH).intern());
            KnownNode myself = new KnownNode(id, BusFlags.MYSELF | BusFlags.MASTER, env.nowMillis());
            ClusterState state = new ClusterState(env, myself);
            state.startupNote = "No cluster configuration found, I'm " + id;
            state.newborn = true;
            state.todo.saveDurably();
            return withShard(state);
        }
        return withShard(restored(env, NodesConf.parse(nodesConf)));
    }

    private static ClusterState withShard(ClusterState state) {
        boolean hasShards = state.config(Directives.ANSWER_AS).isNewerThanRedis7();
        if (hasShards && state.myself.shardId.isEmpty()) {
            state.myself.shardId = state.env.random().nextHex(NodeId.LENGTH);
        }
        return state;
    }

    private static ClusterState restored(NodeEnvironment env, NodesConf conf) {
        NodesConf.Line mine = conf.nodes().stream()
                .filter(line -> (line.flags() & BusFlags.MYSELF) != 0)
                .findFirst()
                .orElseThrow();
        ClusterState state = new ClusterState(env, toNode(mine, env.nowMillis()));
        for (NodesConf.Line line : conf.nodes()) {
            if (state.node(line.id()) == null) {
                state.add(toNode(line, env.nowMillis()));
            }
        }
        for (NodesConf.Line line : conf.nodes()) {
            link(state, line);
        }
        state.shareSlots();
        state.currentEpoch = conf.currentEpoch();
        state.currentEpoch = state.maxEpoch();
        state.lastVoteEpoch = conf.lastVoteEpoch();
        // redis-server counts one master until its first evaluation: just restarted, it would take a single report for
        // a majority.
        state.size = Math.max(1, (int) state.nodes().stream()
                .filter(node -> node.isMaster() && node.slotCount() > 0)
                .count());
        state.startupNote = "Node configuration loaded, I'm " + state.myself.id;
        return state;
    }

    private static KnownNode toNode(NodesConf.Line line, long nowMillis) {
        KnownNode node = new KnownNode(line.id(), line.flags(), nowMillis);
        node.address = line.names().address();
        node.hostname = line.names().hostname();
        node.nodename = line.names().nodename();
        node.shardId = line.names().shardId();
        node.configEpoch = line.holdings().configEpoch();
        node.pingSent(line.pingPending() ? nowMillis : 0);
        node.pongReceived(line.pongReceived() ? nowMillis : 0);
        node.failMillis = node.isFailed() ? nowMillis : 0;
        return node;
    }

    private static void link(ClusterState state, NodesConf.Line line) {
        KnownNode node = findOrCreate(state, line.id());
        if (line.master() != null) {
            state.attachReplica(findOrCreate(state, line.master()), node);
        }
        state.assign(line.holdings().slots().toBits(), node);
        for (NodesConf.Open open : line.holdings().open()) {
            KnownNode peer = findOrCreate(state, open.peer());
            (open.importing() ? state.importing : state.migrating).put(open.slot(), peer);
        }
    }

    /** A node mentioned before its own line, or without one, gets a row ({@code clusterLoadConfig}). */
    private static KnownNode findOrCreate(ClusterState state, NodeId id) {
        KnownNode known = state.node(id);
        if (known != null) {
            return known;
        }
        KnownNode mentioned = new KnownNode(id, BusFlags.NOADDR, state.now());
        state.add(mentioned);
        return mentioned;
    }

    /** Adopts or imports every slot that has loaded keys but is not ours. Exits if a database other than 0 has keys. */
    static void verifyKeys(ClusterState state) {
        if (state.myself.isReplica()) {
            return;
        }
        for (int db = 1; db < state.env.keyspace().databases(); db++) {
            if (state.env.keyspace().size(db) > 0) {
                state.log(
                        LogLevel.WARNING,
                        "You can't have keys in a DB different than DB 0 when in Cluster mode. Exiting.");
                state.env.emit(new Effect.Exit(1));
                return;
            }
        }
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            KnownNode owner = state.owner(slot);
            boolean ours = state.myself.equals(owner) || state.importing.containsKey(slot);
            if (!ours && state.env.keyspace().countKeysInSlot(slot) > 0) {
                adopt(state, slot, owner);
            }
        }
    }

    private static void adopt(ClusterState state, int slot, @Nullable KnownNode owner) {
        if (owner == null) {
            state.log(LogLevel.WARNING, "I have keys for unassigned slot " + slot + ". Taking ownership of it.");
            state.assign(slot, state.myself);
        } else {
            state.log(
                    LogLevel.WARNING,
                    "I have keys for slot " + slot + ", but the slot is assigned to another node. Setting it to"
                            + " importing state.");
            state.importing.put(slot, owner);
        }
        state.todo.saveDurably();
    }
}
