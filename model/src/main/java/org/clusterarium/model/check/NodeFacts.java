package org.clusterarium.model.check;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.NodeInfo.CopyFigures;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * What is known about a node beyond the topology: from its INFO and its configuration.
 *
 * @param keys keys of all databases
 * @param usedMemoryBytes as INFO memory reports it
 * @param maxMemoryBytes its {@code maxmemory}, 0 for no limit or unknown
 * @param replicationOffset bytes produced (master) or processed (replica)
 * @param masterLinkUp for a replica, whether its replication link is up; for a master true
 * @param version product and number as {@link NodeInfo#version()} has it; empty if unknown
 * @param refusedWrites how many commands from its master a replica answered with an error ({@code unexpected_error_replies})
 * @param isDown whether it still considers the cluster down and refuses commands with keys
 * @param copying as {@link org.clusterarium.model.deployment.NodeStatus#copying()}
 * @param replicas as {@link NodeInfo#replicas()}
 * @param obstacles as {@link NodeInfo#obstacles()}
 * @param goodReplicas as {@link NodeInfo#goodReplicas()}
 * @param sharesOpenSlots whether SETSLOT at this master reaches its replicas too, as since Valkey 8
 * @param histories as {@link NodeInfo#histories()}
 * @param copies as {@link NodeInfo#copies()}
 * @param clients as {@link NodeInfo#clients()}
 * @param wantedReplicas how many must be up to date for the master to take writes ({@code min-replicas-to-write}); 0 if none or unknown
 * @param hiddenKeys keys that the node holds, but shows in none of its slots; see {@link org.clusterarium.model.parse.KnownDefect#KEYS_HIDDEN}
 * @param repeatedImport a migration to this node that fails again and again
 */
public record NodeFacts(
        long keys,
        long usedMemoryBytes,
        long maxMemoryBytes,
        long replicationOffset,
        boolean masterLinkUp,
        String version,
        long refusedWrites,
        boolean isDown,
        boolean copying,
        List<NodeAddress> replicas,
        Set<WriteObstacle> obstacles,
        int goodReplicas,
        boolean sharesOpenSlots,
        Set<String> histories,
        CopyFigures copies,
        long clients,
        int wantedReplicas,
        long hiddenKeys,
        Optional<RepeatedImport> repeatedImport) {
    public static final NodeFacts UNKNOWN = new NodeFacts(0, 0, 0, 0, true);

    /** The facts of a node that is well. */
    public NodeFacts(
            long keys, long usedMemoryBytes, long maxMemoryBytes, long replicationOffset, boolean masterLinkUp) {
        this(
                keys,
                usedMemoryBytes,
                maxMemoryBytes,
                replicationOffset,
                masterLinkUp,
                "",
                0,
                false,
                false,
                List.of(),
                Set.of(),
                -1,
                false,
                Set.of(),
                CopyFigures.NONE,
                0,
                0,
                0,
                Optional.empty());
    }

    /**
     * What a node told of itself; its way with open slots is learned by a {@linkplain #closer closer look}.
     *
     * @param isDown whether it considers the cluster down
     */
    public static NodeFacts of(NodeInfo info, boolean isDown) {
        return new NodeFacts(
                info.keys(),
                info.usedMemoryBytes(),
                info.maxMemoryBytes(),
                info.replicationOffset(),
                info.master() || info.masterLinkUp(),
                info.version(),
                info.refusedWrites(),
                isDown,
                info.synchronising(),
                info.replicas(),
                info.obstacles(),
                info.goodReplicas(),
                false,
                info.histories(),
                info.copies(),
                info.clients(),
                0,
                0,
                Optional.empty());
    }

    public NodeFacts {
        replicas = List.copyOf(replicas);
        obstacles = Set.copyOf(obstacles);
        histories = Set.copyOf(histories);
    }

    /** Whether the node has no memory left for more keys. */
    public boolean isFull() {
        return maxMemoryBytes > 0 && usedMemoryBytes >= maxMemoryBytes;
    }

    /** Whether at most a tenth of its {@code maxmemory} is free. */
    public boolean isNearlyFull() {
        return NodeInfo.isNearlyFull(usedMemoryBytes, maxMemoryBytes);
    }

    /** The memory that the node will use when its replication backlog has its full size. */
    public long bytesWithFullBacklog() {
        return usedMemoryBytes + copies.unfilledBacklogBytes();
    }

    /** Whether this master refuses writes with this value of {@code min-replicas-to-write}. */
    public boolean lacksReplicas(long wanted) {
        return goodReplicas >= 0 && goodReplicas < wanted;
    }

    /** Whether the server is older than Redis 7.0, or has not told its version. Such servers apply more of their limits to replication. */
    public boolean isBefore7() {
        return ReportedVersion.named(version)
                .filter(known -> known.isAtLeast(7, 0) || known.product() == ReportedVersion.Product.CLUSTERARIUM)
                .isEmpty();
    }

    /**
     * Whether this replica has fewer than half of its master's keys, although it follows. Each key that is still on its way takes at least a byte of the lag. A replica
     * that was asked later than its master proves nothing, because one command can delete all keys.
     */
    public boolean lacksKeysOf(NodeFacts master) {
        long lag = master.replicationOffset - replicationOffset;
        boolean isTold = !version.isEmpty() && !obstacles.contains(WriteObstacle.LOADING);
        return isTold
                && masterLinkUp
                && !copying
                && lag >= 0
                && master.keys - keys > lag + keys
                && replicationOffset > 0;
    }

    /** Whether this replica has no room for the data of its master. A full master uses a little more than its own limit, which need not be larger here. */
    public boolean isTooSmallFor(NodeFacts master) {
        boolean hasLessRoom = master.maxMemoryBytes == 0 || master.maxMemoryBytes > maxMemoryBytes;
        return maxMemoryBytes > 0 && hasLessRoom && master.usedMemoryBytes > maxMemoryBytes;
    }

    /**
     * Returns a copy with the figures of a later poll. A poll tells less than a survey, so what it leaves out stays as it was.
     *
     * @param isClusterUp whether the cluster is known to have come up since
     */
    NodeFacts at(NodeFacts later, boolean isClusterUp) {
        Set<WriteObstacle> now = EnumSet.noneOf(WriteObstacle.class);
        now.addAll(later.obstacles());
        // most servers do not tell a pause in INFO: it lasts until the next close look
        if (obstacles.contains(WriteObstacle.PAUSED)) {
            now.add(WriteObstacle.PAUSED);
        }
        return new NodeFacts(
                later.keys(),
                later.usedMemoryBytes(),
                maxMemoryBytes,
                later.replicationOffset(),
                later.masterLinkUp(),
                version,
                refusedWrites,
                isDown && !isClusterUp,
                later.copying(),
                replicas,
                now,
                goodReplicas,
                sharesOpenSlots,
                histories,
                copies,
                clients,
                wantedReplicas,
                hiddenKeys,
                repeatedImport);
    }

    /**
     * Returns a copy with what only a survey finds out.
     *
     * @param maxMemory as CONFIG GET tells it
     * @param found all obstacles, with those that only other questions than INFO reveal
     * @param wanted as {@link #wantedReplicas()}
     * @param hidden as {@link #hiddenKeys()}
     * @param repeated as {@link #repeatedImport()}
     */
    public NodeFacts closer(
            long maxMemory,
            boolean shares,
            Set<WriteObstacle> found,
            int wanted,
            long hidden,
            Optional<RepeatedImport> repeated) {
        return new NodeFacts(
                keys,
                usedMemoryBytes,
                maxMemory,
                replicationOffset,
                masterLinkUp,
                version,
                refusedWrites,
                isDown,
                copying,
                replicas,
                found,
                goodReplicas,
                shares,
                histories,
                copies,
                clients,
                wanted,
                hidden,
                repeated);
    }

    /**
     * A slot migration that a server begins again and again by itself; see {@link org.clusterarium.model.parse.KnownDefect#IMPORT_REPEATED}.
     *
     * @param task the name by which it can be cancelled
     * @param reason why the last attempt failed, in the words of the server
     */
    public record RepeatedImport(String task, SlotSet slots, long attempts, String reason) {}
}
