package org.clusterarium.model.check;

import java.util.List;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.parse.NodeInfo.SyncStatistics;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Findings about replication: whether a replica could take over with the same data as its master. */
public sealed interface ReplicationFinding extends Finding {
    /** Outside a cluster: masters that know nothing of each other, such as one that came back after a replica had taken its place. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SeveralMasters")
    record SeveralMasters(List<NodeId> masters) implements ReplicationFinding {}

    /** Outside a cluster: masters whose data was once the same, such as an old one that came back beside its successor. */
    @Judgement(area = Area.REPLICATION, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("SplitMasters")
    record SplitMasters(List<NodeId> masters) implements ReplicationFinding {}

    /** Outside a cluster: these replicas follow each other, and get no writes from the master beside them. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicationLoop")
    record ReplicationLoop(List<NodeId> replicas) implements ReplicationFinding {}

    /** The replica's connection to its master is down: it grows older by the second. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaLinkDown")
    record ReplicaLinkDown(NodeId replica, NodeId master) implements ReplicationFinding {}

    /**
     * The replica is in a full sync, as is normal when it is new or was disconnected for long.
     *
     * @param copies the full syncs that the master has started since its start
     * @param receivedBytes the bytes received in this sync
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("ReplicaCopies")
    record ReplicaCopies(NodeId replica, NodeId master, long copies, long receivedBytes)
            implements ReplicationFinding {}

    /**
     * The replica has answered writes of its master with errors: they are missing there, though its link is up. A master newer than its replica sends
     * commands that the replica does not know.
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaRefusesWrites")
    record ReplicaRefusesWrites(NodeId replica, NodeId master, long errors) implements ReplicationFinding {}

    /** The link of the replica is up, but it acknowledges nothing, as after a refused PSYNC: findings/replica-without-psync-is-up-but-gets-no-writes.sh. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaSendsNoAck")
    record ReplicaSendsNoAck(NodeId replica, NodeId master) implements ReplicationFinding {}

    /** The replica is this many bytes behind its master. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("ReplicaLags")
    record ReplicaLags(NodeId replica, NodeId master, long bytes) implements ReplicationFinding {}

    /** A server that is no member copies this master, such as a node that was forgotten but not reset. */
    @Judgement(area = Area.REPLICATION, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("OutsiderCopies")
    record OutsiderCopies(NodeId master, NodeAddress outsider) implements ReplicationFinding {}

    /**
     * The replica is stuck in a loop of full syncs.
     *
     * @param copies the full syncs that the master has started since its start
     * @param overflows connections that the master closed because their output buffer was full; only newer servers count them
     * @param bufferBytes the output buffer limit for replicas, if that is the cause; otherwise 0
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("CopyRepeats")
    record CopyRepeats(NodeId replica, NodeId master, long copies, long overflows, long bufferBytes)
            implements ReplicationFinding {
        /** Creates the finding from the master's sync counters and buffer limit. */
        static CopyRepeats of(NodeId replica, NodeId master, ClusterObservation observation) {
            SyncStatistics served = observation.factsOf(master).syncStatistics();
            long bytes = ReplicaBuffer.of(observation.settingsOf(master))
                    .filter(buffer -> served.overflows() > 0 || buffer.isSmall())
                    .map(ReplicaBuffer::bytes)
                    .orElse(0L);
            return new CopyRepeats(replica, master, served.started(), served.overflows(), bytes);
        }

        @Override
        public Remedy remedy() {
            return bufferBytes > 0 ? Remedy.FIX : Remedy.REPAIR;
        }
    }

    /** Outside a cluster: a server that was a replica a while ago does not answer, and its master does not list it any more. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaMissing")
    record ReplicaMissing(String address) implements ReplicationFinding {}

    /** Outside a cluster: a server that was seen with these a while ago is a master beside theirs now. None of them lists it. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("UnlistedMaster")
    record UnlistedMaster(String address) implements ReplicationFinding {}

    /** The data of the master does not fit into the {@code maxmemory} of its replica: as a master it would delete keys, or refuse writes. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaTooSmall")
    record ReplicaTooSmall(NodeId replica, NodeId master, long maxMemoryBytes, long usedBytes)
            implements ReplicationFinding {}

    /** The replica is too old to load the RDB of its master. It can follow only until it needs a full sync. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaTooOld")
    record ReplicaTooOld(NodeId replica, String version, NodeId master, String versionOfMaster)
            implements ReplicationFinding {}

    /**
     * As a master, this replica would refuse every write.
     *
     * @param wanted its {@code min-replicas-to-write}
     * @param left replicas that would follow it
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaNeedsReplicas")
    record ReplicaNeedsReplicas(NodeId replica, int wanted, int left) implements ReplicationFinding {}

    /**
     * Some clients of the master could not log in after this replica took over.
     *
     * @param users names that the replica does not know, with commas between them
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaLacksUsers")
    record ReplicaLacksUsers(NodeId replica, NodeId master, String users) implements ReplicationFinding {}

    /** The link of the replica is up, but most keys are missing there. It may have evicted them, or a client has deleted them there. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaLacksKeys")
    record ReplicaLacksKeys(NodeId replica, NodeId master, long keys, long mastersKeys) implements ReplicationFinding {}

    /** The {@code masterauth} and {@code masteruser} of a server do not fit these servers of its shard, so it cannot connect to them as a replica. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaLoginRefused")
    record ReplicaLoginRefused(NodeId node, List<NodeId> refusedBy) implements ReplicationFinding {
        public ReplicaLoginRefused {
            refusedBy = List.copyOf(refusedBy);
        }
    }

    /** A replica before Redis 7.0 has a lower {@code proto-max-bulk-len} than its master, and drops SETBIT and BITFIELD above it. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaDropsWrites")
    record ReplicaDropsWrites(NodeId replica, NodeId master, long limitBytes) implements ReplicationFinding {}

    /** Before Redis 7.0, a partial sync that is larger than this limit ends the link, and the replica asks for it again. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("BufferBelowBacklog")
    record BufferBelowBacklog(NodeId node, String option, long limitBytes, long backlogBytes)
            implements ReplicationFinding {}

    /** Another server has taken the address of the master. The replica has copied that server, and has no keys now. */
    @Judgement(area = Area.REPLICATION, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("ReplicaEmptied")
    record ReplicaEmptied(NodeId replica, NodeId master) implements ReplicationFinding {}

    /**
     * The master lacks data that this server of its shard may still have. The next sync deletes it there too.
     *
     * @param keys as the last answer of {@code holder} counted them
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("LastCopy")
    record LastCopy(NodeId holder, long keys, NodeId master) implements ReplicationFinding {}

    /** A replaced master was lost while it imported slots. If it starts with those marks, it can take its old slots back. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("MayRetakeSlots")
    record MayRetakeSlots(NodeId node) implements ReplicationFinding {}

    /**
     * Clients of these users cannot log in to the master. Servers do not replicate their users, so it may have taken over without them.
     *
     * @param knownTo a server of its shard, or another master of its cluster, that has the users
     * @param users their names, with commas between them
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("MasterLacksUsers")
    record MasterLacksUsers(NodeId master, NodeId knownTo, String users) implements ReplicationFinding {}

    /** The ACL of this replica lets no user write, or no user read. As a master it would refuse those clients. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaAclRefuses")
    record ReplicaAclRefuses(NodeId replica, boolean refusesWrites) implements ReplicationFinding {}

    /** The replication backlog counts for {@code maxmemory}. At its full size it leaves too little room for the keys. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("BacklogFillsMemory")
    record BacklogFillsMemory(NodeId node, long backlogBytes, long maxMemoryBytes) implements ReplicationFinding {}

    /** Outside a cluster: the master has replicas, but no Sentinels to promote one. Other tools may do so, which the servers cannot show. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("NoAutomaticFailover")
    record NoAutomaticFailover(NodeId master) implements ReplicationFinding {}

    /**
     * The servers belong to a managed service. Their settings and their hosts were not checked.
     *
     * @param unaskedReplicas how many replicas only their master reaches; it reports them as online
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.HEALTHY, remedy = Remedy.DECIDE)
    @WireName("ProviderFailsOver")
    record ProviderFailsOver(int unaskedReplicas) implements ReplicationFinding {}

    /** The nodes of this product answer as a cluster, but elect no master. A controller may do that, which the nodes cannot show. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("NoElection")
    record NoElection(String product) implements ReplicationFinding {}

    /** The nodes use Raft instead of gossip. This program cannot tell which failures they survive. */
    @Judgement(area = Area.REPLICATION, state = HealthState.HEALTHY, remedy = Remedy.DECIDE)
    @WireName("RaftCluster")
    record RaftCluster() implements ReplicationFinding {}

    /** The servers are of a product that only answers as Redis does. This program watches them, but does not change their roles or slots. */
    @Judgement(area = Area.REPLICATION, state = HealthState.HEALTHY, remedy = Remedy.DECIDE)
    @WireName("OtherProduct")
    record OtherProduct(String product) implements ReplicationFinding {}

    /**
     * A master has begun to serve without many of its shard's keys, within the last five minutes.
     *
     * @param keys as its first answer counted them
     * @param formerKeys as the last answer before the failure counted them
     * @param tookOver whether it has replaced another master; else it has restarted
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("MasterLostKeys")
    record MasterLostKeys(NodeId master, long keys, long formerKeys, boolean tookOver) implements ReplicationFinding {}

    /**
     * Two servers that the same clients use have the same users, but not the same passwords for them. The servers cannot show which one the clients send.
     *
     * @param other a server of its shard, or another master of its cluster
     * @param users their names, with commas between them
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("PasswordsDiffer")
    record PasswordsDiffer(NodeId server, NodeId other, String users) implements ReplicationFinding {}
}
