package org.clusterarium.model.check;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.parse.NodeInfo.CopyFigures;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Findings about single servers: whether a replica could take over with the same data, and whether clients can use a server. */
public sealed interface ServerFinding extends Finding.OfServers {
    /**
     * A master with slots has fallen silent, and it is not agreed yet that it failed.
     *
     * @param replicas that can take over
     * @param seconds for how long its replicas have had no link to it, as far as they tell
     * @param withinSeconds how long a takeover usually takes from the death on; 0 if unknown
     */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Finding.Remedy.REPAIR)
    @WireName("MasterSilent")
    record MasterSilent(NodeId master, List<NodeId> replicas, long seconds, long withinSeconds)
            implements ServerFinding {
        public MasterSilent {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * The replica begins again and again to copy all data of its master.
     *
     * @param copies that the master has begun since its start
     * @param overflows connections that the master closed, because their output buffer was full; only newer servers count them
     * @param bufferBytes most that may wait there for the replica, if that is the cause; otherwise 0
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("CopyRepeats")
    record CopyRepeats(NodeId replica, NodeId master, long copies, long overflows, long bufferBytes)
            implements ServerFinding {
        /** By what is known of the master. */
        static CopyRepeats of(NodeId replica, NodeId master, ClusterObservation observation) {
            CopyFigures served = observation.factsOf(master).copies();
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
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ReplicaMissing")
    record ReplicaMissing(String address) implements ServerFinding {}

    /** The data of the master does not fit into the {@code maxmemory} of its replica: as a master it would delete keys, or refuse writes. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ReplicaTooSmall")
    record ReplicaTooSmall(NodeId replica, NodeId master, long maxMemoryBytes, long usedBytes)
            implements ServerFinding {}

    /** The replica cannot read a full copy of its master, which has a newer version: it follows only as long as its link does not break for long. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ReplicaTooOld")
    record ReplicaTooOld(NodeId replica, String version, NodeId master, String versionOfMaster)
            implements ServerFinding {}

    /**
     * A master tries to take slots from another one, fails, and never gives up.
     *
     * @param reason of the server
     * @param task the name by which it can be cancelled
     */
    @Judgement(area = Area.SLOTS, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ImportRepeats")
    record ImportRepeats(NodeId node, SlotSet slots, long attempts, String reason, String task)
            implements ServerFinding {}

    /** A master holds keys that it shows in none of its slots: a move by SETSLOT and MIGRATE was interrupted by a failover. */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Finding.Remedy.FIX)
    @WireName("KeysHidden")
    record KeysHidden(NodeId node, long keys) implements ServerFinding {}

    /** With fewer than three masters with slots no majority is left when one fails, and no replica is promoted. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("FewMasters")
    record FewMasters(int masters) implements ServerFinding {}

    /** The master takes writes only as long as each of its replicas is up to date ({@code min-replicas-to-write}). */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Finding.Remedy.ADD_REPLICA)
    @WireName("NoSpareReplica")
    record NoSpareReplica(NodeId master, int replicas) implements ServerFinding {}

    /**
     * As a master, this replica would refuse every write.
     *
     * @param wanted its {@code min-replicas-to-write}
     * @param left replicas that would follow it
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ReplicaNeedsReplicas")
    record ReplicaNeedsReplicas(NodeId replica, int wanted, int left) implements ServerFinding {}

    /**
     * Some clients of the master could not log in after this replica took over.
     *
     * @param users names that the replica does not know, with commas between them
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ReplicaLacksUsers")
    record ReplicaLacksUsers(NodeId replica, NodeId master, String users) implements ServerFinding {}

    /** The link of the replica is up, but most keys are missing there. It may have evicted them, or a client has deleted them there. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ReplicaLacksKeys")
    record ReplicaLacksKeys(NodeId replica, NodeId master, long keys, long mastersKeys) implements ServerFinding {}

    /** A migration has taken the right to write from the users of these masters. That is on purpose, and no client has tried to write lately. */
    @Judgement(area = Area.SERVICE, state = HealthState.MAINTENANCE, remedy = Finding.Remedy.REPAIR)
    @WireName("ReadOnly")
    record ReadOnly(List<NodeId> masters) implements ServerFinding {
        public ReadOnly {
            masters = List.copyOf(masters);
        }
    }

    /** As {@link ReadOnly}, but these masters have refused a write within the last minute. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Finding.Remedy.REPAIR)
    @WireName("WritesDenied")
    record WritesDenied(List<NodeId> masters) implements ServerFinding {
        public WritesDenied {
            masters = List.copyOf(masters);
        }
    }

    /** The {@code masterauth} and {@code masteruser} of a server do not fit these servers of its shard, so it cannot connect to them as a replica. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ReplicaLoginRefused")
    record ReplicaLoginRefused(NodeId node, List<NodeId> refusedBy) implements ServerFinding {
        public ReplicaLoginRefused {
            refusedBy = List.copyOf(refusedBy);
        }
    }

    /** A replica before Redis 7.0 has a lower {@code proto-max-bulk-len} than its master, and drops SETBIT and BITFIELD above it. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ReplicaDropsWrites")
    record ReplicaDropsWrites(NodeId replica, NodeId master, long limitBytes) implements ServerFinding {}

    /** Before Redis 7.0, a partial sync that is larger than this limit ends the link, and the replica asks for it again. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("BufferBelowBacklog")
    record BufferBelowBacklog(NodeId node, String option, long limitBytes, long backlogBytes)
            implements ServerFinding {}

    /** Another server has taken the address of the master. The replica has copied that server, and has no keys now. */
    @Judgement(area = Area.REPLICATION, state = HealthState.OUTAGE, remedy = Finding.Remedy.DECIDE)
    @WireName("ReplicaEmptied")
    record ReplicaEmptied(NodeId replica, NodeId master) implements ServerFinding {}

    /** The replica knows an older config epoch of its failed master than other masters do. They refuse their votes ({@code clusterSendFailoverAuthIfNeeded}). */
    @Judgement(area = Area.EPOCHS, state = HealthState.AT_RISK, remedy = Finding.Remedy.DECIDE)
    @WireName("ReplicaEpochOld")
    record ReplicaEpochOld(NodeId replica, NodeId master, long epoch, long newestEpoch) implements ServerFinding {}

    /** The node reaches the others, but most of them cannot connect to the bus port that it announces. They never suspect it, because they hear from it. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("BusPortClosed")
    record BusPortClosed(NodeId node, int busPort) implements ServerFinding {}

    /** A fault of a lab has cut hosts off from the others. The nodes notice that only after their timeout. The hosts are listed as text. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("NetworkCut")
    record NetworkCut(String hosts) implements ServerFinding {}

    /** The last rewrite of the append-only file failed. If it was the first one, the server has no such file and would start empty. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("AofRewriteFailed")
    record AofRewriteFailed(NodeId node) implements ServerFinding {}

    /** The server has {@code appendonly yes}, but has not begun to write its first append-only file. It would start empty. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("AofMissing")
    record AofMissing(NodeId node) implements ServerFinding {}

    /** The replication backlog counts for {@code maxmemory}. At its full size it leaves too little room for the keys. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("BacklogFillsMemory")
    record BacklogFillsMemory(NodeId node, long backlogBytes, long maxMemoryBytes) implements ServerFinding {}

    /** These nodes suspect another node after a usual pause, such as a fork. The time is the lowest {@code cluster-node-timeout} among them. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("NodeTimeoutShort")
    record NodeTimeoutShort(List<NodeId> nodes, long millis) implements ServerFinding {
        public NodeTimeoutShort {
            nodes = List.copyOf(nodes);
        }
    }

    /** Clients of a cluster are sent to host names, and these nodes have none: their clients get a question mark as the address. */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Finding.Remedy.REPAIR)
    @WireName("HostnamesMissing")
    record HostnamesMissing(List<NodeId> nodes) implements ServerFinding {
        public HostnamesMissing {
            nodes = List.copyOf(nodes);
        }
    }

    /** The server will soon refuse new clients: nearly all connections of {@code maxclients} are taken. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Finding.Remedy.REPAIR)
    @WireName("ClientsAlmostFull")
    record ClientsAlmostFull(NodeId node) implements ServerFinding {}

    /** Outside a cluster: the master has replicas, and there are no Sentinels to promote one. Other tools may do so, which servers do not tell. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Finding.Remedy.DECIDE)
    @WireName("NoAutomaticFailover")
    record NoAutomaticFailover(NodeId master) implements ServerFinding {}

    /**
     * The server answers every client with an error: it loads its data, a script holds it up, or it has too many clients.
     *
     * @param error as the server puts it
     */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Finding.Remedy.REPAIR)
    @WireName("RefusesCommands")
    record RefusesCommands(NodeId node, String error, boolean isServing) implements ServerFinding {
        @Override
        public HealthState state() {
            return isServing ? HealthState.OUTAGE : HealthState.AT_RISK;
        }

        @Override
        public Optional<NodeId> down() {
            return Optional.of(node);
        }
    }

    /** INFO is denied to this user, so that these servers may refuse writes, or copy nothing, without a sign. */
    @Judgement(area = Area.SERVICE, state = HealthState.UNKNOWN, remedy = Finding.Remedy.REPAIR)
    @WireName("FiguresHidden")
    record FiguresHidden(List<NodeId> nodes) implements ServerFinding {
        public FiguresHidden {
            nodes = List.copyOf(nodes);
        }
    }
}
