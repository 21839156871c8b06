package org.clusterarium.model.check;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ClientEndpoint;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.ServerCertificate;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.NodeInfo.SyncStatistics;
import org.clusterarium.model.parse.Platform;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * What one server has answered, as checks and planners use it. An empty part was not asked for, or a recording has not kept it. The methods return the
 * newest value that any part has, and 0 or nothing if no part has one. A check that must tell "zero" from "not asked" reads the part itself.
 *
 * @param info its last complete reply to INFO
 * @param probes the results of the further commands of a survey
 * @param status the figures of a poll that is newer than {@code info}
 * @param isClusterDown whether it considers the cluster down, and refuses commands with keys
 */
public record ServerState(
        Optional<NodeInfo> info, Optional<Probes> probes, Optional<NodeStatus> status, boolean isClusterDown) {

    /** A master pings its replicas every ten seconds by default. */
    private static final long STALL_SECONDS = 15;

    /** The state of a server that was not asked. */
    public static final ServerState UNKNOWN =
            new ServerState(Optional.empty(), Optional.empty(), Optional.empty(), false);

    /**
     * What a survey learns from a server with other commands than INFO.
     *
     * @param maxMemoryBytes {@code maxmemory} from CONFIG GET; 0 for no limit, or if the server refuses the command
     * @param sharesOpenSlots whether SETSLOT at this master reaches its replicas too, as since Valkey 8
     * @param obstacles all reasons to refuse writes, including those that INFO shows
     * @param wantedReplicas {@code min-replicas-to-write}; 0 if it is off or unknown
     * @param hiddenKeys keys that the server holds, but shows in none of its slots; see {@link org.clusterarium.model.parse.KnownDefect#KEYS_HIDDEN}
     * @param repeatedImport a slot migration to this server that keeps failing
     * @param config whether this user can run CONFIG
     * @param logins of the users that clients can log in as
     * @param replicaLogin of the server itself at a master
     * @param endpoint to which clients of this cluster node are sent; empty if it needs no check
     * @param certificate empty without TLS
     */
    public record Probes(
            long maxMemoryBytes,
            boolean sharesOpenSlots,
            Set<WriteObstacle> obstacles,
            int wantedReplicas,
            long hiddenKeys,
            Optional<RepeatedImport> repeatedImport,
            ConfigAccess config,
            UserLogins logins,
            ReplicaLogin replicaLogin,
            Optional<ClientEndpoint> endpoint,
            ClusterSettings cluster,
            Optional<ServerCertificate> certificate) {
        public Probes {
            obstacles = Set.copyOf(obstacles);
        }
    }

    /** Whether a user can run CONFIG at a server. Managed services remove the command, or deny it to their customers by an ACL rule. */
    public enum ConfigAccess {
        /** No reply has shown that CONFIG is forbidden. */
        NOT_FORBIDDEN,
        REMOVED,
        DENIED;

        /** Returns a cheap CONFIG command, whose reply {@link #of} reads. */
        public static NodeCommand question() {
            return NodeCommand.of("CONFIG", "GET", "port");
        }

        public static ConfigAccess of(NodeReply reply) {
            if (reply.isUnknownCommand()) {
                return REMOVED;
            }
            return reply instanceof NodeReply.Error error && error.forbidsCommand() ? DENIED : NOT_FORBIDDEN;
        }
    }

    /**
     * A slot migration that a server keeps restarting; see {@link org.clusterarium.model.parse.KnownDefect#IMPORT_REPEATED}.
     *
     * @param task the name by which it can be cancelled
     * @param reason why the last attempt failed, in the words of the server
     */
    public record RepeatedImport(String task, SlotSet slots, long attempts, String reason) {}

    /** Whether this user can run CONFIG, as far as a survey has found out. */
    public ConfigAccess config() {
        return probes.map(Probes::config).orElse(ConfigAccess.NOT_FORBIDDEN);
    }

    public UserLogins logins() {
        return probes.map(Probes::logins).orElse(UserLogins.UNKNOWN);
    }

    public ReplicaLogin replicaLogin() {
        return probes.map(Probes::replicaLogin).orElse(ReplicaLogin.UNKNOWN);
    }

    public ClusterSettings clusterSettings() {
        return probes.map(Probes::cluster).orElse(ClusterSettings.UNKNOWN);
    }

    /** Whether this replica starts no election, because it has never synced and is set to wait for that. Its INFO then shows an offset of 0 or 1. */
    boolean waitsForData() {
        return clusterSettings().waitsForData() && replicationOffset() <= 1 && !masterLinkUp();
    }

    Optional<ClientEndpoint> endpoint() {
        return probes.flatMap(Probes::endpoint);
    }

    /** The state of a server that has only answered INFO. */
    public static ServerState of(NodeInfo info, boolean isClusterDown) {
        return new ServerState(Optional.of(info), Optional.empty(), Optional.empty(), isClusterDown);
    }

    /** Reads a reply to INFO: empty if the server is silent, and {@link #UNKNOWN} if it refuses the command. */
    public static Optional<ServerState> ofInfo(NodeReply reply) {
        return Optional.of(reply)
                .filter(NodeReply::answered)
                .map(answer -> answer.text()
                        .map(text -> of(NodeInfo.parse(text), false))
                        .orElse(UNKNOWN));
    }

    /** The state of a server of which only the figures of a snapshot are known. */
    public static ServerState of(NodeStatus status) {
        return UNKNOWN.after(status, false);
    }

    /** Returns a copy with the results of a survey. */
    public ServerState with(Probes surveyed) {
        return new ServerState(info, Optional.of(surveyed), status, isClusterDown);
    }

    /** Returns a copy with the figures of a later poll. With {@code isClusterUp}, the cluster is known to have come up since. */
    ServerState after(NodeStatus polled, boolean isClusterUp) {
        return new ServerState(info, probes, Optional.of(polled), isClusterDown && !isClusterUp);
    }

    /** Returns the expected state of this server after it has given all its slots away. */
    public ServerState withoutKeys(NodeId id) {
        long bytes = usedMemoryBytes();
        long offset = replicationOffset();
        return after(
                new NodeStatus(
                        id,
                        ProcessState.RUNNING,
                        true,
                        0,
                        0,
                        bytes,
                        0,
                        offset,
                        OptionalLong.empty(),
                        masterLinkUp(),
                        version(),
                        false),
                false);
    }

    /**
     * Whether this server may have taken over from a failed master. A promotion gives a replica a higher epoch than its old master has, and a second replication ID.
     *
     * @param self this server as a member of the cluster
     */
    public boolean mayHaveReplaced(ClusterNode self, ClusterNode failed) {
        return replicationIds().size() > 1 && self.configEpoch() > failed.configEpoch();
    }

    /** The number of keys in all databases. */
    public long keys() {
        return newest(NodeStatus::keys, NodeInfo::keys, 0L);
    }

    public long usedMemoryBytes() {
        return newest(NodeStatus::usedMemoryBytes, NodeInfo::usedMemoryBytes, 0L);
    }

    /** The bytes of the replication stream that a master has produced, or a replica has processed. */
    /** The commands of its clients; NaN if unknown. */
    double commandsPerSecond() {
        return newest(NodeStatus::opsPerSecond, NodeInfo::opsPerSecond, Double.NaN);
    }

    public long replicationOffset() {
        return newest(NodeStatus::replicationOffset, NodeInfo::replicationOffset, 0L);
    }

    /** False only for a replica whose replication link is known to be down. */
    public boolean masterLinkUp() {
        return newest(NodeStatus::masterLinkUp, reply -> reply.master() || reply.masterLinkUp(), true);
    }

    /** Whether this replica has long received nothing. After a cut, TCP can hold back the stream for a minute while both ends call the link up. */
    public boolean isStalled() {
        return info.filter(reply -> reply.masterSilentSeconds() >= STALL_SECONDS
                        && reply.replicationOffset() == replicationOffset())
                .isPresent();
    }

    /** Whether this replica is receiving a full sync. */
    public boolean isSyncing() {
        return newest(NodeStatus::copying, NodeInfo::synchronising, false);
    }

    private <T> T newest(Function<NodeStatus, T> ofPoll, Function<NodeInfo, T> ofInfo, T unknown) {
        return status.map(ofPoll).or(() -> info.map(ofInfo)).orElse(unknown);
    }

    /** {@code maxmemory}; 0 for no limit. */
    public long maxMemoryBytes() {
        return probes.map(Probes::maxMemoryBytes)
                .or(() -> info.map(NodeInfo::maxMemoryBytes))
                .orElse(0L);
    }

    /** Why the server may refuse writes of clients. */
    public Set<WriteObstacle> obstacles() {
        Set<WriteObstacle> surveyed = probes.map(Probes::obstacles)
                .or(() -> info.map(NodeInfo::obstacles))
                .orElse(Set.of());
        Set<WriteObstacle> now = EnumSet.noneOf(WriteObstacle.class);
        now.addAll(status.map(NodeStatus::obstacles).orElse(surveyed));
        // most servers do not show a pause in INFO, so it counts until the next survey
        boolean isInInfo = info.filter(known -> known.obstacles().contains(WriteObstacle.PAUSED))
                .isPresent();
        if (surveyed.contains(WriteObstacle.PAUSED) && !isInInfo) {
            now.add(WriteObstacle.PAUSED);
        }
        return now;
    }

    /** Whether a failed write to its disk makes the server refuse writes, or would if it were a master. */
    public boolean isStoppedByDisk() {
        return !Collections.disjoint(obstacles(), Set.of(WriteObstacle.MISCONF, WriteObstacle.APPEND_ONLY_FILE));
    }

    /** Product and version number, such as {@code redis 7.0.15}. */
    public String version() {
        return info.map(NodeInfo::version).orElse("");
    }

    /** The addresses of the replicas that are connected to this server. */
    public List<NodeAddress> replicas() {
        return info.map(NodeInfo::replicas).orElse(List.of());
    }

    /** The current and the previous replication ID. */
    public Set<String> replicationIds() {
        return info.map(NodeInfo::histories).orElse(Set.of());
    }

    /** Whether this master has got no acknowledgement from one of its replicas since their sync. It may list them under other addresses, so it also counts if none has sent one. */
    public boolean lacksAckOf(NodeAddress replica) {
        List<NodeAddress> withoutAck = syncStatistics().withoutAck();
        return withoutAck.contains(replica.withoutBus()) || !withoutAck.isEmpty() && withoutAck.containsAll(replicas());
    }

    public Platform platform() {
        return info.map(NodeInfo::platform).orElse(Platform.UNKNOWN);
    }

    /** The counters of full syncs. */
    public SyncStatistics syncStatistics() {
        return info.map(NodeInfo::copies).orElse(SyncStatistics.NONE);
    }

    /** {@code min-replicas-to-write}; 0 if it is off. */
    public int wantedReplicas() {
        return probes.map(Probes::wantedReplicas).orElse(0);
    }

    /** The number of keys that the server holds, but shows in none of its slots. */
    public long hiddenKeys() {
        return probes.map(Probes::hiddenKeys).orElse(0L);
    }

    /** Whether the server has no memory left for more keys. */
    public boolean isFull() {
        return maxMemoryBytes() > 0 && usedMemoryBytes() >= maxMemoryBytes();
    }

    /** Whether at most a tenth of its {@code maxmemory} is free. */
    public boolean isNearlyFull() {
        return NodeInfo.isNearlyFull(usedMemoryBytes(), maxMemoryBytes());
    }

    /** The memory that the server will use when its replication backlog has its full size. */
    public long bytesWithFullBacklog() {
        return usedMemoryBytes() + syncStatistics().unfilledBacklogBytes();
    }

    /** Whether this master refuses writes with this value of {@code min-replicas-to-write}. A poll decides that itself, and is newer. */
    public boolean lacksReplicas(long wanted) {
        if (status.isPresent()) {
            return status.get().obstacles().contains(WriteObstacle.REPLICAS);
        }
        return info.filter(reply -> reply.goodReplicas() >= 0 && reply.goodReplicas() < wanted)
                .isPresent();
    }

    /** Whether the server's release has an option or behaviour. False if it has not reported its version. */
    public boolean has(Ability ability) {
        return Abilities.ofRelease(version()).has(ability);
    }

    /** Whether {@link #mayLackKeysOf} is proven. A replica that was asked later than its master proves nothing, because one command can delete all keys. */
    public boolean lacksKeysOf(ServerState master) {
        return master.replicationOffset() >= replicationOffset() && mayLackKeysOf(master);
    }

    /**
     * Whether this replica has reported fewer than half of its master's keys, although its link is up. The two answers come from different moments.
     * Each key that was written or deleted between them takes at least a byte of the replication stream.
     */
    public boolean mayLackKeysOf(ServerState master) {
        long bytesBetween = Math.abs(master.replicationOffset() - replicationOffset());
        return isComparable() && master.keys() - keys() > bytesBetween + keys();
    }

    /**
     * Whether this replica has fewer keys than its master, although it has received every byte. Use it only outside a cluster: after an atomic slot
     * migration, each node deletes the moved keys at its own pace.
     */
    public boolean hasFewerKeysAtOffsetOf(ServerState master) {
        return isComparable()
                && !platform().isOtherProduct()
                && replicationOffset() == master.replicationOffset()
                && keys() < master.keys();
    }

    private boolean isComparable() {
        boolean isCountKnown = !version().isEmpty() && !obstacles().contains(WriteObstacle.LOADING);
        return isCountKnown && masterLinkUp() && !isSyncing() && replicationOffset() > 0;
    }

    /** Whether another server has taken over from the master of this replica, which still has the old history. */
    public boolean isLeftBehindBy(ServerState successor) {
        return !masterLinkUp()
                && !Collections.disjoint(replicationIds(), successor.replicationIds())
                && !replicationIds().containsAll(successor.replicationIds());
    }

    /** The bytes of its old master's stream that this replica has, and the successor never got; 0 if there are none, or that is unknown. */
    public long bytesBeyond(ServerState successor) {
        long inherited = successor.syncStatistics().inheritedOffset();
        return inherited >= 0 && isLeftBehindBy(successor) ? Math.max(0, replicationOffset() - inherited) : 0;
    }

    /** Whether this master was promoted from the history of the other one, and its stream has grown since. The other one lacks any writes in that part. */
    public boolean hasOutgrown(ServerState formerMaster) {
        long inherited = syncStatistics().inheritedOffset();
        return inherited > formerMaster.syncStatistics().inheritedOffset()
                && replicationOffset() > inherited
                && !Collections.disjoint(replicationIds(), formerMaster.replicationIds());
    }

    /** Whether this replica has reported no keys, no link and no writes of a master. One that has never synced reports the offset 0 or 1. */
    public boolean hasNoData() {
        return isEmpty() && replicationOffset() <= 1 && !masterLinkUp();
    }

    /** Whether the server has reported that it has no keys. */
    public boolean isEmpty() {
        return hasKeyCount() && keys() == 0;
    }

    /** Whether {@link #keys} was observed. A server that hides INFO or still loads its data also shows no keys. */
    public boolean hasKeyCount() {
        return !equals(UNKNOWN)
                && Collections.disjoint(obstacles(), Set.of(WriteObstacle.UNTOLD, WriteObstacle.LOADING));
    }

    /** How many commands of its master this replica has answered with an error; 0 if a known defect explains the count. */
    public long refusedWritesOf(ServerState master) {
        // a replica understands all commands of a master with the same version
        boolean isMiscounted = master.version().equals(version())
                && ReportedVersion.named(version())
                        .filter(KnownDefect.OWN_FILE_COUNTED::affects)
                        .isPresent();
        return isMiscounted ? 0 : info().map(NodeInfo::refusedWrites).orElse(0L);
    }

    /** Whether this replica is cut off from a master that has restarted or taken over since, and has fewer than half as many keys. */
    public boolean hasKeysMissingOn(ServerState master) {
        boolean hasOtherHistory =
                !replicationIds().isEmpty() && !replicationIds().containsAll(master.replicationIds());
        return !masterLinkUp() && !isSyncing() && hasOtherHistory && master.hasKeyCount() && 2 * master.keys() < keys();
    }

    /** What the ACL of this replica forbids to all users, unless that of its master does too: {@link WriteObstacle#ACL} or {@link WriteObstacle#ACL_READS}. */
    public Optional<WriteObstacle> aclRefusalBeyond(ServerState master) {
        // after a migration, a restart brings back the read-only rights that a Sentinel has saved
        if (logins().isReadOnly()
                && !master.logins().isReadOnly()
                && !master.logins().passwords().isEmpty()) {
            return Optional.of(WriteObstacle.ACL);
        }
        return aclRefusals().stream()
                .filter(refusal -> !master.aclRefusals().contains(refusal))
                .findFirst();
    }

    /** What a survey has found the ACL to forbid to all users: writes, reads, both or nothing. */
    public List<WriteObstacle> aclRefusals() {
        return Stream.of(WriteObstacle.ACL, WriteObstacle.ACL_READS)
                .filter(probes.map(Probes::obstacles).orElse(Set.of())::contains)
                .toList();
    }

    /** Whether this replica has no room for the data of its master. A full master uses a little more than its own limit, which need not be larger here. */
    public boolean isTooSmallFor(ServerState master) {
        long limit = maxMemoryBytes();
        boolean hasLessRoom = master.maxMemoryBytes() == 0 || master.maxMemoryBytes() > limit;
        return limit > 0 && hasLessRoom && master.usedMemoryBytes() > limit;
    }
}
