package org.clusterarium.model.check;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.check.Finding.Remedy;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Findings about the Sentinels of a deployment. Masters are identified by the names that the Sentinels use. */
public sealed interface SentinelFinding extends Finding {
    /**
     * The master does not answer: clients cannot write until a replica has taken over.
     *
     * @param hindrance why no replica can take over; NONE if one can
     * @param successors the replicas that may be promoted
     * @param downAfterMillis how long Sentinels wait before they start a failover
     */
    @Judgement(area = Area.SENTINELS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("WatchedMasterDown")
    record MasterDown(
            String master,
            NodeId server,
            FailoverOutlook.Obstacle hindrance,
            List<NodeId> successors,
            long downAfterMillis)
            implements SentinelFinding {
        public MasterDown {
            successors = List.copyOf(successors);
        }

        @Override
        public Optional<NodeId> down() {
            return Optional.of(server);
        }
    }

    /**
     * The server that Sentinels name as the master is a replica, and refuses the writes of all clients that they send there.
     *
     * @param actual the master that it follows; the server itself if there is none
     */
    @Judgement(area = Area.SENTINELS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("WatchedMasterIsReplica")
    record MasterIsReplica(String master, NodeId server, NodeId actual) implements SentinelFinding {}

    /** A replica that belongs to the master does not answer. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("WatchedReplicaDown")
    record ReplicaDown(String master, NodeId replica) implements SentinelFinding {
        @Override
        public Optional<NodeId> down() {
            return Optional.of(replica);
        }
    }

    /** Sentinels could promote a replica that holds none of its master's data. The old master would then delete everything. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaWithoutData")
    record WithoutData(String master, NodeId replica) implements SentinelFinding {}

    /**
     * The user of the Sentinels lacks rights at a server, which would refuse to take over or to follow a new master.
     *
     * @param rights as ACL SETUSER grants them
     */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelRightsMissing")
    record RightsMissing(String master, NodeId server, String user, String rights) implements SentinelFinding {}

    /** Servers do not tell this program's user whether the Sentinels have the rights for a failover. */
    @Judgement(area = Area.SENTINELS, state = HealthState.HEALTHY, remedy = Remedy.DECIDE)
    @WireName("SentinelRightsHidden")
    record RightsHidden(String master, List<NodeId> servers) implements SentinelFinding {
        public RightsHidden {
            servers = List.copyOf(servers);
        }
    }

    /** Servers do not know commands that Sentinels send, at least not by their usual names. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelCommandsRenamed")
    record CommandsRenamed(String master, List<NodeId> servers, String commands) implements SentinelFinding {
        public CommandsRenamed {
            servers = List.copyOf(servers);
        }
    }

    /** Sentinels run and watch no master. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("NothingWatched")
    record NothingWatched(List<NodeId> sentinels) implements SentinelFinding {
        public NothingWatched {
            sentinels = List.copyOf(sentinels);
        }
    }

    /** No Sentinel watches this master, such as an old one that came back at a new address. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("MasterUnwatched")
    record MasterUnwatched(NodeId server) implements SentinelFinding {}

    /** Sentinels monitor unrelated servers under one name: a wrong address, or two deployments with the same name. */
    @Judgement(area = Area.SENTINELS, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("NameUsedTwice")
    record NameUsedTwice(String master, Map<String, List<NodeId>> sentinelsByServer) implements SentinelFinding {
        public NameUsedTwice {
            sentinelsByServer = Collections.unmodifiableMap(new TreeMap<>(sentinelsByServer));
        }
    }

    /** A Sentinel replies to other Sentinels only with errors, because their passwords differ. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelRefusesOthers")
    record RefusesOthers(NodeId sentinel, List<NodeId> others) implements SentinelFinding {
        public RefusesOthers {
            others = List.copyOf(others);
        }
    }

    /** All Sentinels are alive, but the quorum is so high that losing one makes failover impossible. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("QuorumTooHigh")
    record QuorumTooHigh(String master, int quorum, int sentinels) implements SentinelFinding {}

    /** Too few Sentinels reach each other to agree that the master is down. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("NoSentinelQuorum")
    record QuorumLost(String master, int usable, int quorum) implements SentinelFinding {}

    /** Too few Sentinels reach each other to elect a failover leader. Dead Sentinels still count towards the required majority. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("NoSentinelMajority")
    record MajorityLost(String master, int usable, int majority, int voters) implements SentinelFinding {}

    /** No replica could be promoted. The list contains all replicas of the master. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("NoFitReplica")
    record NoFitReplica(String master, List<NodeId> replicas) implements SentinelFinding {
        public NoFitReplica {
            replicas = List.copyOf(replicas);
        }
    }

    /** Sentinels send clients to different servers. Whether that is an outage depends on those servers, so the ledger decides it. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelsDisagree")
    record Disagree(String master, List<NodeId> servers) implements SentinelFinding {
        public Disagree {
            servers = List.copyOf(servers);
        }
    }

    /** Two Sentinels have one id, because one was made from a copy of the other's file. The addresses are listed as text. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelIdTwice")
    record IdTwice(NodeId sentinel, String addresses) implements SentinelFinding {}

    /** A replica of this master follows a server outside its group; two deployments may share one name. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("FollowsOutsider")
    record FollowsOutsider(String master, NodeId replica, NodeId followed) implements SentinelFinding {}

    /** One deployment is monitored under two names. A failover under one name is unknown to the other, which then starts its own. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("WatchedTwice")
    record WatchedTwice(String master, String other, NodeId server) implements SentinelFinding {}

    /** A Sentinel lists one server under two addresses. If it promotes one, it tells the other to follow it, so the server follows itself. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("ServerListedTwice")
    record ListedTwice(String master, String address, String other) implements SentinelFinding {}

    /** A server answers Sentinels with errors only, or does not let them in. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("RefusesSentinels")
    record Refuses(String master, NodeId server, List<NodeId> sentinels) implements SentinelFinding {
        public Refuses {
            sentinels = List.copyOf(sentinels);
        }
    }

    /** A server answers PING, but has not let Sentinels read INFO for long. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("HidesInfoFromSentinels")
    record HidesInfo(String master, NodeId server, List<NodeId> sentinels) implements SentinelFinding {
        public HidesInfo {
            sentinels = List.copyOf(sentinels);
        }
    }

    /** A server is healthy, but no Sentinel reaches it at the address that it announces. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("OutOfSentinelsReach")
    record OutOfReach(String master, NodeId server) implements SentinelFinding {}

    /** The master lists a replica as online at what is probably its TLS port, while the Sentinels speak no TLS. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaAtTlsPort")
    record AtTlsPort(String master, NodeId replica) implements SentinelFinding {}

    /** A Sentinel that is dead still counts when a leader is elected. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("SentinelDead")
    record Dead(NodeId sentinel, String master, int voters, int majority) implements SentinelFinding {}

    /** A silent Sentinel last named another master, and the others have no later epoch. When it returns, it can make the present master a replica. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelNamesOldMaster")
    record NamesOldMaster(NodeId sentinel, NodeAddress old, NodeAddress present) implements SentinelFinding {}

    /** A Sentinel lives and does not watch the master, though others count on its vote: often it has lost its file. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("SentinelIdle")
    record Idle(NodeId sentinel, String master) implements SentinelFinding {}

    /** A Sentinel does not reply to this program, though other Sentinels reach it or it is connected to the servers. Its view is missing. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelSilent")
    record Silent(NodeId sentinel) implements SentinelFinding {}

    /** A Sentinel does not reach others that are alive. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelCutOff")
    record CutOff(NodeId sentinel, List<NodeId> from) implements SentinelFinding {
        public CutOff {
            from = List.copyOf(from);
        }
    }

    /** Sentinels watch the same master and have not heard of each other. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelUnknown")
    record Unknown(NodeId sentinel, List<NodeId> unknownTo) implements SentinelFinding {
        public Unknown {
            unknownTo = List.copyOf(unknownTo);
        }
    }

    /** A Sentinel decides nothing for a while, because its clock jumped or it was stopped. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelInTilt")
    record InTilt(NodeId sentinel) implements SentinelFinding {}

    /** A Sentinel cannot write its configuration file, which holds its state. After a restart it could vote twice. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SentinelFileUnwritable")
    record FileUnwritable(NodeId sentinel, String error) implements SentinelFinding {}

    /** Sentinels have different settings for the same master. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("SentinelSettingsDiffer")
    record SettingsDiffer(String master, String option, Map<String, List<NodeId>> sentinelsByValue)
            implements SentinelFinding {
        public SettingsDiffer {
            sentinelsByValue = Map.copyOf(sentinelsByValue);
        }
    }

    /** The loss of one host ends all failovers: there are fewer than three Sentinels on three hosts, or too many share one. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("FewSentinels")
    record Few(String master, int sentinels, int hosts) implements SentinelFinding {}

    /** If this zone fails, the other Sentinels are too few for a failover. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("SentinelsInOneZone")
    record InOneZone(String master, String zone, int sentinels, int voters) implements SentinelFinding {}

    /** The number of Sentinels is even: one fewer would tolerate as many failures. */
    @Judgement(area = Area.SENTINELS, state = HealthState.HEALTHY, remedy = Remedy.DECIDE)
    @WireName("EvenSentinels")
    record Even(String master, int sentinels) implements SentinelFinding {}

    /** The master was unresponsive for more than half of {@code down-after-milliseconds}. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("DownAfterShort")
    record DownAfterShort(String master, long downAfterMillis, long pauseMillis) implements SentinelFinding {}

    /** A master has no persistence. If it restarts before it counts as down, it is empty, and its replicas sync the empty dataset. */
    @Judgement(area = Area.SENTINELS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("RestartsEmpty")
    record RestartsEmpty(String master, NodeId server) implements SentinelFinding {}
}
