package org.clusterarium.model.check;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;

/** Findings about whether clients can use a server: memory, disk, rights, pauses and unfinished operations. */
public sealed interface ServiceFinding extends Finding {
    /**
     * The server could not write its data to disk the last time that it tried.
     *
     * @param refusesWrites whether it is a master that answers writes with MISCONF until that succeeds
     */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("DiskRefused")
    record DiskRefused(NodeId node, boolean refusesWrites) implements ServiceFinding {
        @Override
        public HealthState state() {
            return refusesWrites ? HealthState.OUTAGE : HealthState.AT_RISK;
        }
    }

    /** The master refuses all writes with NOREPLICAS: fewer replicas are up to date than {@code min-replicas-to-write} asks for. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.ADD_REPLICA)
    @WireName("TooFewReplicas")
    record TooFewReplicas(NodeId master) implements ServiceFinding {}

    /** The master refuses writes with OOM: it has reached {@code maxmemory}, and its policy finds nothing to evict. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("MemoryFull")
    record MemoryFull(NodeId master, long usedBytes) implements ServiceFinding {}

    /** The master will soon refuse writes with OOM: little is left of {@code maxmemory}, and its policy evicts nothing. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("MemoryAlmostFull")
    record MemoryAlmostFull(NodeId master, long usedBytes, long maxMemoryBytes) implements ServiceFinding {}

    /** Clients that write to the master wait until CLIENT PAUSE ends. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("ClientsPaused")
    record ClientsPaused(NodeId master) implements ServiceFinding {}

    /** The master answers writes with NOPERM: no user may write, or it accepts no write and keeps refusing those that arrive. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("AclRefusesWrites")
    record AclRefusesWrites(NodeId master) implements ServiceFinding {}

    /** The master answers reads with NOPERM, because no user may read keys. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("AclRefusesReads")
    record AclRefusesReads(NodeId master) implements ServiceFinding {}

    /** Outside a cluster: all servers that answer are replicas, and answer writes with READONLY. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("NoMaster")
    record NoMaster(List<NodeId> servers) implements ServiceFinding {
        public NoMaster {
            servers = List.copyOf(servers);
        }
    }

    /** Outside a cluster: a lab knows that all its servers are off or paused. Real servers are only known to be silent. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("AllStopped")
    record AllStopped(List<NodeId> servers) implements ServiceFinding {
        public AllStopped {
            servers = List.copyOf(servers);
        }
    }

    /** An operation of this program on the deployment was begun and has not ended. It is under way if it runs now, and otherwise was interrupted. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("OperationUnfinished")
    record OperationUnfinished(String operation, boolean isUnderWay) implements ServiceFinding {}

    /** The master takes writes only as long as each of its replicas is up to date ({@code min-replicas-to-write}). */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.ADD_REPLICA)
    @WireName("NoSpareReplica")
    record NoSpareReplica(NodeId master, int replicas) implements ServiceFinding {}

    /** A migration has deliberately revoked the users' write permission on these masters, and no client has tried to write recently. */
    @Judgement(area = Area.SERVICE, state = HealthState.MAINTENANCE, remedy = Remedy.REPAIR)
    @WireName("ReadOnly")
    record ReadOnly(List<NodeId> masters) implements ServiceFinding {
        public ReadOnly {
            masters = List.copyOf(masters);
        }
    }

    /** These masters are {@link ReadOnly}, and have refused a write within the last minute. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("WritesDenied")
    record WritesDenied(List<NodeId> masters) implements ServiceFinding {
        public WritesDenied {
            masters = List.copyOf(masters);
        }
    }

    /** The last rewrite of the append-only file failed. If it was the first one, the server has no such file and would start empty. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("AofRewriteFailed")
    record AofRewriteFailed(NodeId node) implements ServiceFinding {}

    /** The server has {@code appendonly yes}, but has not begun to write its first append-only file. It would start empty. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("AofMissing")
    record AofMissing(NodeId node) implements ServiceFinding {}

    /** The server will soon refuse new clients: nearly all connections of {@code maxclients} are taken. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ClientsAlmostFull")
    record ClientsAlmostFull(NodeId node) implements ServiceFinding {}

    /**
     * The server refuses new clients: all connections of {@code maxclients} are taken.
     *
     * @param isServing whether it is a master that clients depend on
     */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("ClientsRefused")
    record ClientsRefused(NodeId node, boolean isServing) implements ServiceFinding {
        @Override
        public HealthState state() {
            return isServing ? HealthState.OUTAGE : HealthState.AT_RISK;
        }
    }

    /**
     * The server answers every client with an error: it loads its data, a script holds it up, or it has too many clients.
     *
     * @param error as the server puts it
     * @param isServing whether it is a master that clients depend on
     */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("RefusesCommands")
    record RefusesCommands(NodeId node, String error, boolean isServing) implements ServiceFinding {
        @Override
        public HealthState state() {
            return isServing ? HealthState.OUTAGE : HealthState.AT_RISK;
        }

        @Override
        public Optional<NodeId> down() {
            return Optional.of(node);
        }
    }

    /** The client of a lab cannot write, although no node reports a reason. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("LabClientRefused")
    record LabClientRefused() implements ServiceFinding {}

    /** INFO is denied to this user, so refused writes or broken replication on these servers would go unnoticed. */
    @Judgement(area = Area.SERVICE, state = HealthState.UNKNOWN, remedy = Remedy.REPAIR)
    @WireName("FiguresHidden")
    record FiguresHidden(List<NodeId> nodes) implements ServiceFinding {
        public FiguresHidden {
            nodes = List.copyOf(nodes);
        }
    }
}
