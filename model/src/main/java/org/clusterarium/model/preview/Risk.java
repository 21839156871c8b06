package org.clusterarium.model.preview;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Something about a plan that a person should know before it runs. */
public sealed interface Risk {
    /** How bad it may become. */
    default Level level() {
        return getClass().getAnnotation(Rated.class).value();
    }

    /** Sets the level of a risk type whose level never varies. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Rated {
        Level value();
    }

    /** How bad a risk is. */
    enum Level {
        /** Data can be lost, or the plan is likely to fail. */
        HIGH,
        /** Service suffers for a while, or the cluster is less safe afterwards. */
        MEDIUM,
        /** Worth knowing. */
        LOW
    }

    /**
     * Afterwards the cluster would not survive the loss of a host, and did before: a finding of
     * {@link org.clusterarium.model.check.PlacementCheck} about the cluster as it will be.
     */
    @WireName("Placement")
    @Rated(Level.MEDIUM)
    record Placement(Finding finding) implements Risk {}

    /**
     * A temporary weakness: a failure that the deployment survives now, but not while servers are down for maintenance.
     *
     * @param host the host of these servers, if all its servers are down, or their pod; else empty
     */
    @WireName("Meanwhile")
    @Rated(Level.MEDIUM)
    record DuringMaintenance(String host, List<NodeId> away, List<Finding> findings) implements Risk {
        public DuringMaintenance {
            away = List.copyOf(away);
            findings = List.copyOf(findings);
        }

        /** Whether only one node is down at a time, so that only its own shard is affected. */
        public boolean isOneByOne() {
            return host.isEmpty()
                    && findings.stream().allMatch(PlacementFinding.MasterWithoutReplica.class::isInstance);
        }
    }

    /** Replicas change places in a ring, so one of these shards at a time has one copy less until the next full sync ends. */
    @WireName("FewerCopies")
    @Rated(Level.MEDIUM)
    record FewerCopies(List<NodeId> masters) implements Risk {
        public FewerCopies {
            masters = List.copyOf(masters);
        }
    }

    /** A slot of this move holds far more than others: one big key may stop its source for as long as it takes to send. */
    @WireName("HeavySlot")
    @Rated(Level.MEDIUM)
    record HeavySlot(SlotMove move, int slot, long bytes) implements Risk {}

    /**
     * A key that is so big that source and target serve no client while it moves.
     *
     * @param key its name, cut if it is long
     * @param millis estimate of how long
     * @param outlastsNodes whether that is longer than {@code cluster-node-timeout}: the other nodes will consider the source failed, and a replica may take over in
     *     the middle
     */
    @WireName("BigKey")
    record BigKey(NodeId node, int slot, String key, long bytes, long millis, boolean outlastsNodes) implements Risk {
        @Override
        public Level level() {
            return outlastsNodes ? Level.HIGH : Level.MEDIUM;
        }
    }

    /** Not all keys were inspected, so there may be more big keys. */
    @WireName("KeysUnseen")
    @Rated(Level.LOW)
    record KeysUnseen(long seen, long all) implements Risk {}

    /** The servers migrate these slots themselves: no rate limit applies, and a pause discards the progress of the current batch. */
    @WireName("ByServers")
    @Rated(Level.LOW)
    record ByServers(SlotSet slots) implements Risk {}

    /**
     * A known defect of the atomic migration that the user has chosen.
     *
     * @param version of a source or target, such as {@code Valkey 9.1.2}
     * @param fixedIn the next version without the defect; empty if there is none
     */
    @WireName("AtomicDefect")
    @Rated(Level.MEDIUM)
    record AtomicDefect(String version, Reason effect, String fixedIn) implements Risk {}

    /** A key of this source would block it for more than a second, and atomic migration could move that key instead. */
    @WireName("AtomicProposed")
    @Rated(Level.LOW)
    record AtomicProposed(NodeId source) implements Risk {}

    /** Outside a cluster, each change of role is saved with CONFIG REWRITE. That also saves all other running settings. */
    @WireName("RolesSaved")
    @Rated(Level.LOW)
    record RolesSaved() implements Risk {}

    /**
     * Source and target have function libraries with the same names but different code. Moved keys then meet the code of the target.
     *
     * @param libraries their names
     */
    @WireName("FunctionsDiffer")
    @Rated(Level.MEDIUM)
    record FunctionsDiffer(NodeId source, NodeId target, String libraries) implements Risk {}

    /**
     * The servers wait for their replicas whenever a slot is marked, and each of these slots is marked several times.
     *
     * @param millis estimate of how much longer the moves take
     */
    @WireName("WaitsForReplicas")
    @Rated(Level.LOW)
    record WaitsForReplicas(SlotSet slots, long millis) implements Risk {}

    /**
     * The target would come near its {@code maxmemory}, or over it.
     *
     * @param guess whether the memory of the slots was not measured, but follows from what their sources use
     */
    @WireName("Memory")
    record Memory(NodeId target, long usedBytesAfter, long maxMemoryBytes, boolean guess) implements Risk {
        @Override
        public Level level() {
            return usedBytesAfter >= maxMemoryBytes ? Level.HIGH : Level.MEDIUM;
        }
    }

    /** The replica that shall take over has not received all of its master's data: what it lacks is lost unless it catches up. */
    @WireName("Lag")
    record Lag(NodeId replica, NodeId master, long bytes, boolean waits) implements Risk {
        @Override
        public Level level() {
            return waits ? Level.LOW : Level.HIGH;
        }
    }

    /** The replica takes over without the votes of the others; if a majority lives elsewhere, two masters will claim the same slots. */
    @WireName("NoVotes")
    @Rated(Level.HIGH)
    record NoVotes(NodeId replica) implements Risk {}

    /** Outside a cluster, an old master that is alive or comes back does not learn that it was replaced, so there are two masters. */
    @WireName("TwoMasters")
    @Rated(Level.HIGH)
    record TwoMasters(NodeId old, NodeId replica) implements Risk {}

    /** Outside a cluster, another server has already taken over from the same master. It answers, and stays a master beside the replica. */
    @WireName("EarlierSuccessor")
    @Rated(Level.HIGH)
    record EarlierSuccessor(NodeId successor, NodeId replica) implements Risk {}

    /**
     * The node may be unable to replicate from its new master, because it may not be able to read the data of that master's version.
     *
     * @param master the node that will take over, or is the master already
     */
    @WireName("CannotFollow")
    @Rated(Level.MEDIUM)
    record CannotFollow(NodeId node, String version, NodeId master, String versionOfMaster) implements Risk {
        /** Compares two reported versions, such as {@code redis 7.0.15}; empty if the node can copy from the master, or a version is unknown. */
        public static Optional<Risk> of(NodeId node, String version, NodeId master, String versionOfMaster) {
            return RdbVersions.canCopy(version, versionOfMaster)
                    ? Optional.empty()
                    : Optional.of(new CannotFollow(
                            node,
                            ReportedVersion.displayText(version),
                            master,
                            ReportedVersion.displayText(versionOfMaster)));
        }
    }

    /**
     * From this step on, a server with the current version cannot replicate from its master, so the upgrade cannot be rolled back.
     *
     * @param step the first in which a server with the new version takes over
     * @param newVersion empty if the plan accepts any version
     */
    @WireName("WayBackCloses")
    @Rated(Level.LOW)
    record RollbackEnds(PlanStep step, String version, String newVersion) implements Risk {}

    /** The version that the servers shall get cannot read all data of their present version, from a file or from a master. */
    @WireName("Downgrade")
    @Rated(Level.HIGH)
    record Downgrade(String version, String newVersion) implements Risk {}

    /** These cluster nodes are not known to use TLS on the bus. The new version does not start then, unless its configuration allows that. */
    @WireName("BusUnprotected")
    @Rated(Level.HIGH)
    record BusUnprotected(List<NodeId> nodes, String newVersion) implements Risk {}

    /**
     * The Sentinels forget a server that is down: should it come back, it takes writes as a second master.
     *
     * @param server its address
     */
    @WireName("ServerForgotten")
    @Rated(Level.HIGH)
    record ServerForgotten(String server, String master) implements Risk {}

    /**
     * The Sentinels forget a Sentinel that is down, although the plan removes something else. It no longer counts for their majority, and it misses the removal.
     *
     * @param sentinel its address
     */
    @WireName("SentinelForgotten")
    @Rated(Level.MEDIUM)
    record SentinelForgotten(String sentinel, String master) implements Risk {}

    /** A replica has {@code bytes} of its old master's stream that the successor never got. Its sync with the successor deletes these writes. */
    @WireName("NewerWritesDropped")
    @Rated(Level.HIGH)
    record NewerWritesDropped(NodeId replica, NodeId master, long bytes) implements Risk {}

    /** The node has keys of its own, which are replaced by those of its new master when it syncs. */
    @WireName("KeysDropped")
    @Rated(Level.HIGH)
    record KeysDropped(NodeId node, NodeId master, long keys, long mastersKeys) implements Risk {}

    /** A removed or promoted server becomes a replica again. It has been a master meanwhile, and the sync deletes what clients have written there. */
    @WireName("OwnWritesDropped")
    @Rated(Level.HIGH)
    record OwnWritesDropped(NodeId node, NodeId master) implements Risk {}

    /** A master that does not report its number of keys becomes a replica, and the sync deletes its keys. */
    @WireName("UncountedKeysDropped")
    @Rated(Level.HIGH)
    record UncountedKeysDropped(NodeId node, NodeId master) implements Risk {}

    /**
     * The master refuses every write, because too few replicas are left for its {@code min-replicas-to-write}.
     *
     * @param wanted how many replicas it requires
     * @param passes whether this is temporary, because a host is only down during the plan
     */
    @WireName("WritesStop")
    @Rated(Level.HIGH)
    record WritesStop(NodeId master, int wanted, boolean passes) implements Risk {}

    /** The effect of a new configuration value on these nodes. */
    @WireName("Setting")
    record Setting(SettingEffect effect, String option, List<NodeId> nodes) implements Risk {
        public Setting {
            nodes = List.copyOf(nodes);
        }

        @Override
        public Level level() {
            return effect.level();
        }
    }

    /** These slots have no owner in the end. */
    @WireName("Uncovered")
    @Rated(Level.HIGH)
    record Uncovered(SlotSet slots) implements Risk {}

    /** Fewer than three masters with slots in the end: the loss of one leaves no majority. */
    @WireName("FewMasters")
    @Rated(Level.MEDIUM)
    record FewMasters(int masters) implements Risk {}

    /** The last slot of a master leaves. It and its replicas have {@code cluster-allow-replica-migration no} meanwhile, and keep their roles. */
    @WireName("Emptied")
    @Rated(Level.LOW)
    record Emptied(NodeId node) implements Risk {}

    /** As {@link Emptied}, but a node of the shard may lack that setting, or forbids CONFIG. It can then follow the receiver, and win an election without its keys. */
    @WireName("EmptiedUnpinned")
    @Rated(Level.MEDIUM)
    record EmptiedUnpinned(NodeId node) implements Risk {}

    /** A master gives its only slot to an empty master. On Redis, its shard has the risk of {@link EmptiedUnpinned} with any settings. */
    @WireName("OnlySlotLeaves")
    @Rated(Level.MEDIUM)
    record OnlySlotLeaves(NodeId node) implements Risk {}

    /** A replica of a master that loses its last slot does not answer. When it returns, it has the risk of {@link EmptiedUnpinned}. */
    @WireName("SilentReplicaFollows")
    @Rated(Level.MEDIUM)
    record SilentReplicaFollows(NodeId replica) implements Risk {}

    /** A master without a replica gets its first slots, while another has several replicas. With default settings, the cluster moves one to it. */
    @WireName("SpareMigrates")
    @Rated(Level.LOW)
    record SpareMigrates(NodeId master) implements Risk {}

    /** These slots are given to a node that does not have their keys; should the old owner come back, they are lost. */
    @WireName("KeysLeftBehind")
    @Rated(Level.HIGH)
    record KeysLeftBehind(NodeId node, SlotSet slots) implements Risk {}

    /** These slots of a failed master go to a node that was promoted later. It has their keys only if it was a replica of that master. */
    @WireName("SlotsInherited")
    @Rated(Level.HIGH)
    record SlotsInherited(NodeId node, SlotSet slots, NodeId failed) implements Risk {}

    /** The target holds keys of slots that it is to get, but does not own yet. A move that may not overwrite keys stops at these slots. */
    @WireName("KeysInTheWay")
    @Rated(Level.MEDIUM)
    record KeysInTheWay(NodeId target, SlotSet slots) implements Risk {}

    /** Slots have no living owner, or several. A move is refused while that lasts. */
    @WireName("MovesBlocked")
    @Rated(Level.MEDIUM)
    record MovesBlocked(Finding finding) implements Risk {}

    /** Undo cannot revert this step, or only in part. */
    @WireName("Irreversible")
    @Rated(Level.LOW)
    record Irreversible(PlanStep step) implements Risk {}

    /** The replica that takes over lacks keys of its master, although its link is up. */
    @WireName("KeysMissing")
    @Rated(Level.HIGH)
    record KeysMissing(NodeId replica, NodeId master, long keys, long mastersKeys) implements Risk {}

    /** The replica that takes over has answered commands of its master with an error. Its offset does not show that it lacks these writes. */
    @WireName("WritesRefused")
    @Rated(Level.HIGH)
    record WritesRefused(NodeId replica, NodeId master, long commands) implements Risk {}

    /** The source cannot read the format of the target, so keys that have moved cannot move back. */
    @WireName("KeysStay")
    @Rated(Level.MEDIUM)
    record KeysStay(NodeId source, NodeId target) implements Risk {}

    /**
     * The replica needs a full sync: the master forks, and the replica is unusable meanwhile.
     *
     * @param bytes the amount of data; 0 if it was not measured
     */
    @WireName("FullCopy")
    @Rated(Level.LOW)
    record FullSync(NodeId replica, NodeId master, long bytes) implements Risk {}

    /** A replica that changes its shard has {@code cluster-replica-no-failover yes} from its own step until it is in sync. */
    @WireName("FailoverBlocked")
    @Rated(Level.LOW)
    record FailoverBlocked(NodeId replica) implements Risk {}

    /** A replica that changes its shard has no CONFIG command, so it can win an election with the keys of its old shard. */
    @WireName("FailoverNotBlocked")
    @Rated(Level.MEDIUM)
    record FailoverNotBlocked(NodeId replica, NodeId master) implements Risk {}

    /** The master must hand over to its replica, but has not answered the survey. */
    @WireName("NoHandover")
    @Rated(Level.HIGH)
    record NoHandover(NodeId master, NodeId replica) implements Risk {}

    /** The replica that replaces a lost master has no keys, and reports no writes of that master. */
    @WireName("EmptySuccessor")
    @Rated(Level.HIGH)
    record EmptySuccessor(NodeId replica, NodeId master) implements Risk {}

    /** The replica follows its master through a failed replica, so it has got no writes for this long. */
    @WireName("CutOffSuccessor")
    @Rated(Level.HIGH)
    record CutOffSuccessor(NodeId replica, NodeId master, long seconds) implements Risk {}

    /** Another replica of the lost master has received this many more bytes of its writes. It drops them when it follows the successor. */
    @WireName("StaleSuccessor")
    @Rated(Level.HIGH)
    record StaleSuccessor(NodeId replica, NodeId newer, long bytes) implements Risk {}

    /** The replica that replaces a lost master may have come from another shard, and never have synced with that master. */
    @WireName("ForeignSuccessor")
    @Rated(Level.HIGH)
    record ForeignSuccessor(NodeId replica, NodeId master) implements Risk {}

    /** No Sentinel answers, so none learns of the promotion. If the old master returns before they have replaced it, they demote the new one. */
    @WireName("SentinelsUninformed")
    @Rated(Level.HIGH)
    record SentinelsUninformed(NodeId old, NodeId replica) implements Risk {}

    /** The ACL of the new master lets no user write, or no user read. */
    @WireName("SuccessorRefuses")
    @Rated(Level.HIGH)
    record SuccessorRefuses(NodeId replica, boolean refusesWrites) implements Risk {}

    /** The new master has failed to write its data to disk, and will answer writes with MISCONF. */
    @WireName("SuccessorCannotSave")
    @Rated(Level.HIGH)
    record SuccessorCannotSave(NodeId replica) implements Risk {}

    /**
     * The new master lacks users of the old one, or passwords of them.
     *
     * @param users their names, with commas between them
     */
    @WireName("SuccessorLacksUsers")
    @Rated(Level.HIGH)
    record SuccessorLacksUsers(NodeId replica, NodeId master, String users) implements Risk {}

    /** A future master would refuse the login of a server, or its PSYNC or REPLCONF. For a new replica, or the old master of a planned failover, the plan is refused. */
    @WireName("FollowerLockedOut")
    @Rated(Level.HIGH)
    record FollowerLockedOut(NodeId node, NodeId successor) implements Risk {}

    /**
     * A new master gets slots, but would refuse users that the old owner accepts.
     *
     * @param users their names, with commas between them
     */
    @WireName("TargetLacksUsers")
    @Rated(Level.HIGH)
    record TargetLacksUsers(NodeId target, NodeId source, String users) implements Risk {}

    /** A move to a lost target ends at its source. Clients no longer find the keys that only the target has. */
    @WireName("MovedKeysGivenUp")
    @Rated(Level.HIGH)
    record MovedKeysGivenUp(NodeId target, SlotSet slots) implements Risk {}

    /** A move to a lost target ends at another master, which only seems to have replaced the target. No server says so while the target is down. */
    @WireName("SuccessorInferred")
    @Rated(Level.MEDIUM)
    record SuccessorInferred(NodeId successor, NodeId target) implements Risk {}

    /** Keys are deleted on a node that does not own their slots, although the owner has other values for them. No server tells which value is newer. */
    @WireName("DifferingCopiesDeleted")
    @Rated(Level.HIGH)
    record DifferingCopiesDeleted(NodeId node, NodeId owner) implements Risk {}

    /** A repair brings keys from this node to the owners of their slots. No server tells whether clients have deleted them there. */
    @WireName("DeletedKeysReturn")
    @Rated(Level.MEDIUM)
    record DeletedKeysReturn(NodeId node) implements Risk {}

    /** The master needs a password, but a plan holds no secrets. A Sentinel that begins to watch it under this name considers it down. */
    @WireName("SentinelLacksPassword")
    @Rated(Level.MEDIUM)
    record SentinelLacksPassword(NodeId master, String name) implements Risk {}

    /** A server does not tell whether the Sentinels may promote it. If they may not, writes stop until the failover is called off. */
    @WireName("SentinelRightsUnknown")
    @Rated(Level.MEDIUM)
    record SentinelRightsUnknown(NodeId server) implements Risk {}

    /**
     * A Sentinel that does not answer misses the new master. When it returns, it can make that one a replica.
     *
     * @param sentinel its address
     */
    @WireName("SentinelKeepsMaster")
    @Rated(Level.HIGH)
    record SentinelKeepsMaster(String sentinel, NodeId master) implements Risk {}

    /** Sentinels send their clients from a running master to another one, which may lack its writes. */
    @WireName("MasterLeftBehind")
    @Rated(Level.HIGH)
    record MasterLeftBehind(NodeId old, NodeId master, long oldKeys, long keys) implements Risk {}

    /** Risks of servers in pods. */
    sealed interface OfPods extends Risk permits KubernetesRisk {}

    /** Sentinels lose the login, the scripts and the epoch of this name. Without the epoch, they cannot correct a Sentinel that none of them lists now. */
    @WireName("SentinelsStartAnew")
    @Rated(Level.MEDIUM)
    record SentinelsStartAnew(NodeId master, String name) implements Risk {}
}
