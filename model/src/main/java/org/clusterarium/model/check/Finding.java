package org.clusterarium.model.check;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Something about a cluster that is not as it should be; the components of each are its evidence. */
public sealed interface Finding {
    /** The state of a deployment in which nothing worse was found. */
    default HealthState state() {
        return judgement().state();
    }

    /** How bad it is, for lists; follows from the state. */
    default Severity severity() {
        return switch (state()) {
            case OUTAGE -> Severity.ERROR;
            case UNKNOWN, AT_RISK -> Severity.WARNING;
            case MAINTENANCE, HEALTHY -> Severity.NOTE;
        };
    }

    default Area area() {
        return judgement().area();
    }

    /** What a plan against it would be. */
    default Remedy remedy() {
        return judgement().remedy();
    }

    /** Whether slots must not move before this is repaired: they have no owner, several, or an unfinished move. */
    default boolean blocksMoves() {
        return area() == Area.SLOTS || area() == Area.VIEWS;
    }

    /** A server whose silence this finding explains, outside a cluster. */
    default Optional<NodeId> down() {
        return Optional.empty();
    }

    /** The slots that it is about; empty for most kinds. */
    default SlotSet slots() {
        return SlotSet.EMPTY;
    }

    private Judgement judgement() {
        return getClass().getAnnotation(Judgement.class);
    }

    /** Kinds with a page of their own. */
    sealed interface OfSentinels extends Finding permits SentinelFinding {}

    /** Kinds about single servers. They have a file of their own. */
    sealed interface OfServers extends Finding permits ServerFinding {}

    /** How bad a finding is. */
    enum Severity {
        /** Clients cannot read or write some keys, or lose writes. */
        ERROR,
        /** Clients can work, but the next failure may end that. */
        WARNING,
        /** It could be better. */
        NOTE
    }

    /** Which planner helps. */
    enum Remedy {
        /** FixPlanner. */
        FIX,
        /** FixPlanner, if a person has decided what it may give up. */
        DECIDE,
        /** FailoverPlanner: promote a replica, here or elsewhere. */
        FAIL_OVER,
        /** ReplicatePlanner: let a replica follow another master. */
        REPLICATE,
        /** AddNodePlanner: another replica is needed. */
        ADD_REPLICA,
        /** CONFIG SET on the nodes that deviate, by a person who knows which value is right. */
        CONFIGURE,
        /** A person must look at the node or the network. */
        REPAIR,
        /** It passes by itself; worth a look only if it stays. */
        WAIT
    }

    /** These slots have no owner. */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.FIX)
    @WireName("SlotsWithoutOwner")
    record SlotsWithoutOwner(SlotSet slots) implements Finding {}

    /** The owner of these slots is agreed to have failed. */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("SlotsOfFailedOwner")
    record SlotsOfFailedOwner(NodeId owner, SlotSet slots) implements Finding {}

    /**
     * The owner of these slots has no address any more, because another node answers where it was. No node calls it failed, so the cluster's state
     * stays ok while the slots are not served.
     */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("SlotsOfLostOwner")
    record SlotsOfLostOwner(NodeId owner, SlotSet slots) implements Finding {}

    /** Several nodes hold themselves for the owner of these slots, in order of id. */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.FIX)
    @WireName("SlotsClaimedTwice")
    record SlotsClaimedTwice(List<NodeId> owners, SlotSet slots) implements Finding {
        public SlotsClaimedTwice {
            owners = List.copyOf(owners);
        }
    }

    /** Different nodes name different owners for these slots; each group of slots is disputed by the same owners, in order of id. */
    @Judgement(area = Area.VIEWS, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("SlotsDisputed")
    record SlotsDisputed(List<NodeId> owners, SlotSet slots) implements Finding {
        public SlotsDisputed {
            owners = List.copyOf(owners);
        }
    }

    /** Kinds about a slot that a node still marks as migrating or importing. */
    sealed interface OfOpenSlot extends Finding {
        NodeId node();

        OpenSlot slot();

        @Override
        default SlotSet slots() {
            return SlotSet.ofSlots(List.of(slot().slot()));
        }
    }

    /** A slot is still on its way: a reshard is running or was left unfinished. */
    @Judgement(area = Area.SLOTS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("SlotOpen")
    record SlotOpen(NodeId node, OpenSlot slot) implements OfOpenSlot {}

    /** A replica holds a slot for being on its way, which only its master can know (valkey issues 998 and 1664). */
    @Judgement(area = Area.SLOTS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("SlotOpenOnReplica")
    record SlotOpenOnReplica(NodeId node, OpenSlot slot) implements OfOpenSlot {}

    /** Nodes see different owners of slots; each group sees the same, the largest first. redis-cli: nodes don't agree about configuration. */
    @Judgement(area = Area.VIEWS, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("ViewsDisagree")
    record ViewsDisagree(List<List<NodeId>> groups) implements Finding {
        public ViewsDisagree {
            groups = List.copyOf(groups);
        }
    }

    /** So many masters with slots are lost that the others cannot elect a replica: a majority of all has to vote. */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("NoMajority")
    record NoMajority(List<NodeId> lost, int masters) implements Finding {
        public NoMajority {
            lost = List.copyOf(lost);
        }
    }

    /** These nodes refuse all commands with keys, because they consider the cluster down. */
    @Judgement(area = Area.VIEWS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("ClusterDown")
    record ClusterDown(List<NodeId> nodes) implements Finding {
        public ClusterDown {
            nodes = List.copyOf(nodes);
        }
    }

    /** A node is agreed to have failed. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("NodeFailed")
    record NodeFailed(NodeId node, List<NodeId> seenBy) implements Finding {
        public NodeFailed {
            seenBy = List.copyOf(seenBy);
        }

        @Override
        public Optional<NodeId> down() {
            return Optional.of(node);
        }
    }

    /** Some nodes get no answer from a node, but it is not agreed to have failed. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("NodeSuspected")
    record NodeSuspected(NodeId node, List<NodeId> seenBy) implements Finding {
        public NodeSuspected {
            seenBy = List.copyOf(seenBy);
        }
    }

    /** A member that could not be asked: its own view is missing, and what is said here about it is hearsay. */
    @Judgement(area = Area.MEMBERS, state = HealthState.UNKNOWN, remedy = Remedy.REPAIR)
    @WireName("NotAsked")
    record NotAsked(NodeId node) implements Finding {}

    /** Some nodes know a node that others do not; it may be joining, or it was not forgotten everywhere. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("NotKnownToAll")
    record NotKnownToAll(NodeId node, List<NodeId> knownBy, List<NodeId> unknownTo) implements Finding {
        public NotKnownToAll {
            knownBy = List.copyOf(knownBy);
            unknownTo = List.copyOf(unknownTo);
        }
    }

    /**
     * These nodes list a living member without the address at which it answers, and cannot connect to it: two nodes came back with each other's address.
     *
     * @param isServing whether clients depend on it: these nodes send them to no address, or to the old one
     */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("AddressLost")
    record AddressLost(NodeId node, List<NodeId> lostBy, boolean isServing) implements Finding {
        public AddressLost {
            lostBy = List.copyOf(lostBy);
        }

        @Override
        public HealthState state() {
            return isServing ? HealthState.OUTAGE : HealthState.AT_RISK;
        }
    }

    /** A node without an address, as it remains when a node came back with another id. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("Ghost")
    record Ghost(NodeId node, List<NodeId> knownBy) implements Finding {
        public Ghost {
            knownBy = List.copyOf(knownBy);
        }
    }

    /** A member was told to meet a node at this address and has had no answer from it yet; normal for a moment, and given up after the node timeout. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("InHandshake")
    record InHandshake(NodeAddress address, List<NodeId> seenBy) implements Finding {
        public InHandshake {
            seenBy = List.copyOf(seenBy);
        }
    }

    /** These nodes are linked to the node, but cannot tell clients where it is: Valkey does not understand what Redis 8 tells of itself. */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("NoRedirects")
    record NoRedirects(NodeId node, List<NodeId> from) implements Finding {
        public NoRedirects {
            from = List.copyOf(from);
        }
    }

    /** These nodes tell clients one address: those that look for the keys of one of them are sent to another, for ever. */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("AddressShared")
    record AddressShared(String address, List<NodeId> nodes) implements Finding {
        public AddressShared {
            nodes = List.copyOf(nodes);
        }
    }

    /** The node has no bus link to these, though they are not held for dead. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("LinkDown")
    record LinkDown(NodeId from, List<NodeId> to) implements Finding {
        public LinkDown {
            to = List.copyOf(to);
        }
    }

    /** Masters with the same configEpoch: they resolve it themselves within seconds, unless they do not talk to each other. */
    @Judgement(area = Area.EPOCHS, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("EpochCollision")
    record EpochCollision(long epoch, List<NodeId> masters) implements Finding {
        public EpochCollision {
            masters = List.copyOf(masters);
        }
    }

    /** Some nodes have not heard of the latest epoch. */
    @Judgement(area = Area.EPOCHS, state = HealthState.HEALTHY, remedy = Remedy.WAIT)
    @WireName("EpochsDiffer")
    record EpochsDiffer(long lowest, long highest, List<NodeId> behind) implements Finding {
        public EpochsDiffer {
            behind = List.copyOf(behind);
        }
    }

    /** A replica whose master is unknown, or in a cluster a replica itself. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPLICATE)
    @WireName("ReplicaOfNoMaster")
    record ReplicaOfNoMaster(NodeId replica, NodeId master) implements Finding {}

    /** A master with slots that has no replica, or only such that have failed or are cut off from it. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.ADD_REPLICA)
    @WireName("MasterWithoutReplica")
    record MasterWithoutReplica(NodeId master) implements Finding {}

    /** If this host dies, the master's slots are gone: all its live replicas are on its own host. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPLICATE)
    @WireName("ReplicasOnHostOfMaster")
    record ReplicasOnHostOfMaster(NodeId master, String host) implements Finding {}

    /** All servers are on one host. On a loopback address that is meant so: their clients fail with the host, too. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPLICATE)
    @WireName("OneHost")
    record OneHost(String host) implements Finding {
        @Override
        public HealthState state() {
            return NodeAddress.isLoopback(host) ? HealthState.HEALTHY : HealthState.AT_RISK;
        }
    }

    /** Outside a cluster: masters that know nothing of each other, such as one that came back after a replica had taken its place. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SeveralMasters")
    record SeveralMasters(List<NodeId> masters) implements Finding {}

    /** Outside a cluster: masters whose data was once the same, such as an old one that came back beside its successor. */
    @Judgement(area = Area.REPLICATION, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("SplitMasters")
    record SplitMasters(List<NodeId> masters) implements Finding {}

    /** A replica on the host of its master, which has others elsewhere. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.HEALTHY, remedy = Remedy.REPLICATE)
    @WireName("ReplicaBesideMaster")
    record ReplicaBesideMaster(NodeId master, NodeId replica, String host) implements Finding {}

    /** Several replicas of one master on one other host, which die together. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.HEALTHY, remedy = Remedy.REPLICATE)
    @WireName("ReplicasShareHost")
    record ReplicasShareHost(NodeId master, String host, List<NodeId> replicas) implements Finding {
        public ReplicasShareHost {
            replicas = List.copyOf(replicas);
        }
    }

    /** If this host dies, no majority of the masters with slots is left for an election. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.FAIL_OVER)
    @WireName("MajorityOnOneHost")
    record MajorityOnOneHost(String host, int masters, int allMasters) implements Finding {}

    /** The replica's connection to its master is down: it grows older by the second. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaLinkDown")
    record ReplicaLinkDown(NodeId replica, NodeId master) implements Finding {}

    /**
     * The replica is receiving a full copy of its master, as each does that is new or was away for long.
     *
     * @param copies that the master has begun since its start
     * @param receivedBytes of this one
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("ReplicaCopies")
    record ReplicaCopies(NodeId replica, NodeId master, long copies, long receivedBytes) implements Finding {}

    /**
     * The replica has answered writes of its master with errors: they are missing there, though its link is up. A master newer than its replica sends
     * commands that the replica does not know.
     */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicaRefusesWrites")
    record ReplicaRefusesWrites(NodeId replica, NodeId master, long errors) implements Finding {}

    /**
     * The server could not write its data to disk the last time that it tried.
     *
     * @param refusesWrites whether it is a master that answers writes with MISCONF until that succeeds
     */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("DiskRefused")
    record DiskRefused(NodeId node, boolean refusesWrites) implements Finding {
        @Override
        public HealthState state() {
            return refusesWrites ? HealthState.OUTAGE : HealthState.AT_RISK;
        }
    }

    /** The master refuses all writes with NOREPLICAS: fewer replicas are up to date than {@code min-replicas-to-write} asks for. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.ADD_REPLICA)
    @WireName("TooFewReplicas")
    record TooFewReplicas(NodeId master) implements Finding {}

    /** The master refuses writes with OOM: it has reached {@code maxmemory}, and its policy finds nothing to evict. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("MemoryFull")
    record MemoryFull(NodeId master, long usedBytes) implements Finding {}

    /** The master will soon refuse writes with OOM: little is left of {@code maxmemory}, and its policy evicts nothing. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("MemoryAlmostFull")
    record MemoryAlmostFull(NodeId master, long usedBytes, long maxMemoryBytes) implements Finding {}

    /** Clients that write to the master wait until CLIENT PAUSE ends. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("ClientsPaused")
    record ClientsPaused(NodeId master) implements Finding {}

    /** Outside a cluster: all servers that answer are replicas, and answer writes with READONLY. */
    @Judgement(area = Area.SERVICE, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("NoMaster")
    record NoMaster(List<NodeId> servers) implements Finding {
        public NoMaster {
            servers = List.copyOf(servers);
        }
    }

    /** The replica is this many bytes behind its master. */
    @Judgement(area = Area.REPLICATION, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("ReplicaLags")
    record ReplicaLags(NodeId replica, NodeId master, long bytes) implements Finding {}

    /** A server that is no member copies this master, such as a node that was forgotten but not reset. */
    @Judgement(area = Area.REPLICATION, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("OutsiderCopies")
    record OutsiderCopies(NodeId master, NodeAddress outsider) implements Finding {}

    /** A master holds keys of slots that others own: copies that a move left, or keys that clients cannot read any more. */
    @Judgement(area = Area.SLOTS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("StrayKeys")
    record StrayKeys(NodeId node, SlotSet slots, long keys) implements Finding {
        @Override
        public boolean blocksMoves() {
            return false;
        }
    }

    /** An operation of this program on the deployment was begun and has not ended. */
    @Judgement(area = Area.SERVICE, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("OperationUnfinished")
    record OperationUnfinished(String operation, boolean isUnderWay) implements Finding {}

    /** Nodes are configured differently where a cluster should agree. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.AT_RISK, remedy = Remedy.CONFIGURE)
    @WireName("ConfigurationDiffers")
    record ConfigurationDiffers(String parameter, Map<String, List<NodeId>> nodesByValue) implements Finding {
        public ConfigurationDiffers {
            nodesByValue = Collections.unmodifiableMap(new TreeMap<>(nodesByValue));
        }

        @Override
        public HealthState state() {
            return ConfigurationCheck.FOR_FAILOVERS.contains(parameter) ? HealthState.AT_RISK : HealthState.HEALTHY;
        }
    }

    /** Some answers of this node take so long, one in ten at least, and those of the others do not. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SlowNode")
    record SlowNode(NodeId node, long millis) implements Finding {}

    /** One master has clearly more slots than an equal share. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("SlotsUneven")
    record SlotsUneven(NodeId master, int owned, int share) implements Finding {}

    /** These nodes write nothing to disk: after a restart they are empty. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("NothingSaved")
    record NothingSaved(List<NodeId> nodes) implements Finding {
        public NothingSaved {
            nodes = List.copyOf(nodes);
        }
    }

    /** These nodes have no {@code maxmemory}. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("NoMemoryLimit")
    record NoMemoryLimit(List<NodeId> nodes) implements Finding {
        public NoMemoryLimit {
            nodes = List.copyOf(nodes);
        }
    }
}
