package org.clusterarium.model.deployment;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.loss.Reading;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.topology.NodeId;

/**
 * What INFO of one node said when it was last asked.
 *
 * @param reachable whether it answered the latest poll
 * @param asOfMicros when the figures were read; older than the snapshot for an unreachable node, 0 if it never answered
 * @param keys keys in all databases
 * @param usedMemoryBytes as INFO memory reports it
 * @param opsPerSecond commands of clients other than this program per second, between the last two polls, on a replica the keys that they read;
 *     {@link Double#NaN} if it is unknown: at first for a replica, at the start of a move, and during an atomic migration
 * @param replicationOffset bytes produced (master) or processed (replica)
 * @param lagBytes a replica's distance from its master, empty for masters or when unknown
 * @param masterLinkUp for a replica, whether its replication link is up
 * @param version server version text, empty if unknown
 * @param copying whether a replica is receiving a full copy of its master; its link counts as down until that is complete
 * @param obstacles why it may refuse writes of clients, if it is a master
 * @param runId identifies the process that answered last; empty if unknown, as in recordings
 * @param writes the evidence about lost writes in its last answer; empty if it gave none, and in recordings
 * @param usage its clients and evictions in its last answer; empty if it gave none, and in recordings
 */
public record NodeStatus(
        NodeId id,
        ProcessState process,
        boolean reachable,
        long asOfMicros,
        long keys,
        long usedMemoryBytes,
        double opsPerSecond,
        long replicationOffset,
        OptionalLong lagBytes,
        boolean masterLinkUp,
        String version,
        boolean copying,
        Set<WriteObstacle> obstacles,
        @RecordCodec.Unsaved String runId,
        @RecordCodec.Unsaved Optional<Reading> writes,
        @RecordCodec.Unsaved Optional<Usage> usage) {

    /**
     * Figures that only the live views show.
     *
     * @param clients connected ones, without replicas
     * @param evictedKeys since the start of the server
     */
    public record Usage(long clients, long evictedKeys) {}

    /** Lag that a busy master's replica may show between two INFO replies; redis' replication backlog is 1 MiB by default. */
    public static final long NORMAL_LAG_BYTES = 1 << 20;

    public NodeStatus {
        obstacles = Set.copyOf(obstacles);
    }

    /** The status of a node without evidence about lost writes. */
    public NodeStatus(
            NodeId id,
            ProcessState process,
            boolean reachable,
            long asOfMicros,
            long keys,
            long usedMemoryBytes,
            double opsPerSecond,
            long replicationOffset,
            OptionalLong lagBytes,
            boolean masterLinkUp,
            String version,
            boolean copying,
            Set<WriteObstacle> obstacles,
            String runId) {
        this(
                id,
                process,
                reachable,
                asOfMicros,
                keys,
                usedMemoryBytes,
                opsPerSecond,
                replicationOffset,
                lagBytes,
                masterLinkUp,
                version,
                copying,
                obstacles,
                runId,
                Optional.empty(),
                Optional.empty());
    }

    /** The status of a node that refuses no writes. */
    public NodeStatus(
            NodeId id,
            ProcessState process,
            boolean reachable,
            long asOfMicros,
            long keys,
            long usedMemoryBytes,
            double opsPerSecond,
            long replicationOffset,
            OptionalLong lagBytes,
            boolean masterLinkUp,
            String version,
            boolean copying) {
        this(
                id,
                process,
                reachable,
                asOfMicros,
                keys,
                usedMemoryBytes,
                opsPerSecond,
                replicationOffset,
                lagBytes,
                masterLinkUp,
                version,
                copying,
                Set.of(),
                "");
    }

    /** Why it refuses clients if it is their master, in the order in which the causes count. */
    public Set<Cause> causes() {
        Set<Cause> causes = EnumSet.noneOf(Cause.class);
        obstacles.forEach(obstacle -> obstacle.cause().ifPresent(causes::add));
        return causes;
    }

    /** Whether keys and memory are known. False for a node that never replied or is known only from logs. */
    public boolean hasFigures() {
        return asOfMicros > 0;
    }

    /** Whether {@link #keys} is current and complete. False while the node is unreachable or loads its data, and if it does not report its keys. */
    public boolean hasKeyCount() {
        return reachable
                && hasFigures()
                && !obstacles.contains(WriteObstacle.LOADING)
                && !obstacles.contains(WriteObstacle.UNTOLD);
    }

    /** Whether it is known to have less than a tenth of so many keys. Clients write again at once, so a server that came back empty can have a few. */
    public boolean hasLostKeysOf(long formerKeys) {
        return hasKeyCount() && keys * 10 < formerKeys;
    }

    /** Whether this replica is known to have received less than its master had written at that master's last answer. */
    public boolean isBehind(NodeStatus master) {
        return hasFigures() && replicationOffset < master.replicationOffset;
    }

    /** Whether another process answers than in an earlier poll. Without run ids, only a replication offset that has fallen shows that, and only for a master. */
    public boolean hasRestartedSince(NodeStatus earlier) {
        return runId.isEmpty() || earlier.runId.isEmpty()
                ? earlier.reachable && hasKeyCount() && replicationOffset < earlier.replicationOffset
                : !runId.equals(earlier.runId);
    }

    /** Returns the status of this node once it no longer answers. It keeps its last figures. */
    public NodeStatus silent(ProcessState state) {
        return new NodeStatus(
                id,
                state,
                false,
                asOfMicros,
                keys,
                usedMemoryBytes,
                0,
                replicationOffset,
                lagBytes,
                false,
                version,
                false,
                Set.of(),
                runId,
                writes,
                usage);
    }

    /** Returns a copy with one more obstacle. */
    public NodeStatus with(WriteObstacle obstacle) {
        Set<WriteObstacle> all = new HashSet<>(obstacles);
        all.add(obstacle);
        return new NodeStatus(
                id,
                process,
                reachable,
                asOfMicros,
                keys,
                usedMemoryBytes,
                opsPerSecond,
                replicationOffset,
                lagBytes,
                masterLinkUp,
                version,
                copying,
                all,
                runId,
                writes,
                usage);
    }

    /** Returns a copy without the figures that change between polls, such as times, counts and offsets. */
    public NodeStatus withoutFigures() {
        return new NodeStatus(
                id,
                process,
                reachable,
                0,
                0,
                0,
                0,
                0,
                OptionalLong.empty(),
                masterLinkUp,
                version,
                copying,
                obstacles,
                runId);
    }

    /** Whether a replica is further behind than a busy one may be. */
    public static boolean isLagging(OptionalLong lagBytes) {
        return lagBytes.orElse(0) > NORMAL_LAG_BYTES;
    }
}
