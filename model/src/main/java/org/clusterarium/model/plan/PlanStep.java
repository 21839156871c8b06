package org.clusterarium.model.plan;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * One action or wait in a plan. Nodes are named by id; their addresses are in {@link Plan#nodes()}. Every step is idempotent: it is repeated after an interruption,
 * unless the cluster shows that it was done.
 *
 * <p>A new kind of step is a record here, a class in {@code app.engine.operation.step} with its rights and commands, a line in {@code Step.of}, its sentence in
 * {@code Plan.properties}, and its line in {@code docs/json.md}. It changes the format of plans and journals, see {@code SavedRecordsTest}.
 */
public sealed interface PlanStep {
    /** The step's preconditions, its effect on the topology, and how it is undone. */
    StepRule rule();

    /** Steps of deployments that Sentinels watch. */
    sealed interface OfSentinels extends PlanStep permits SentinelStep {}

    /** Steps that change no member, role or slot, and need no undo. */
    sealed interface Passive extends PlanStep {
        @Override
        default StepRule rule() {
            return StepRule.needsNoUndo(Projection::noChange);
        }
    }

    /** Moves slots with their keys, using the driver that both nodes support. A move that was begun earlier is continued. */
    @WireName("MoveSlots")
    record MoveSlots(SlotMove move) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.reversible(
                            now -> now.moveSlots(move.source(), move.target(), move.slots()),
                            undo -> undo.add(new MoveSlots(new SlotMove(move.target(), move.source(), move.slots()))))
                    .needs(StepRule.ownedByEither(move))
                    .needs(StepRule.usableMaster(move.target()));
        }
    }

    /**
     * Moves stray keys to the owner of their slot. Meanwhile the slot is marked as importing on the node that holds them, so that it releases them
     * ({@code redis-cli.c}, clusterManagerFixSlotsCoverage). A key that the owner already has stays where it is, because the owner's value is newer.
     */
    @WireName("MoveKeys")
    record MoveKeys(NodeId source, NodeId owner, SlotSet slots) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.irreversible(now -> now.close(source, slots));
        }
    }

    /**
     * Deletes stray keys from a node if the slot's owner has the same value. Other keys stay, because they may be the only copy of a write.
     *
     * @param differing whether to also delete keys that have a different value at the owner
     */
    @WireName("DeleteCopies")
    record DeleteCopies(NodeId node, NodeId owner, SlotSet slots, boolean differing) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.irreversible(now -> now.close(node, slots));
        }
    }

    /** CLUSTER ADDSLOTS (or ADDSLOTSRANGE where the server has it), for slots without an owner. */
    @WireName("AddSlots")
    record AddSlots(NodeId node, SlotSet slots) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.reversible(now -> now.add(node, slots), undo -> undo.add(new DeleteSlots(node, slots)))
                    .needs(StepRule.unowned(slots));
        }
    }

    /**
     * Makes the node the owner of disputed or unowned slots: SETSLOT STABLE, DELSLOTS (not assigned is no error), ADDSLOTS, BUMPEPOCH, in one transaction where the
     * server permits ({@code redis-cli.c}, clusterManagerSetSlotOwner).
     */
    @WireName("ClaimSlots")
    record ClaimSlots(NodeId node, SlotSet slots) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.irreversible(now -> now.claim(node, slots));
        }
    }

    /**
     * The node gives up a duplicate claim without losing the keys: SETSLOT STABLE, DELSLOTS, then SETSLOT IMPORTING from the future owner. The mark keeps it from
     * deleting its keys when it learns of the new owner (clusterUpdateSlotsConfigWith). A node that does not know that owner cannot mark the slots. It deletes
     * nothing either, because it no longer owns them by then.
     */
    @WireName("YieldSlots")
    record YieldSlots(NodeId node, NodeId owner, SlotSet slots) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.irreversible(now -> now.removeSlots(node, slots));
        }
    }

    /** CLUSTER SETSLOT STABLE: marks of a move are taken away, nothing else changes. */
    @WireName("CloseSlots")
    record CloseSlots(NodeId node, SlotSet slots) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.needsNoUndo(now -> now.close(node, slots));
        }
    }

    /** CLUSTER DELSLOTS: leaves the slots without an owner. Only used to undo {@link AddSlots} while they are empty. */
    @WireName("DeleteSlots")
    record DeleteSlots(NodeId node, SlotSet slots) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.needsNoUndo(now -> now.removeSlots(node, slots));
        }
    }

    /** CLUSTER SET-CONFIG-EPOCH: distinct epochs from the start avoid epoch collisions. A refusal is harmless. */
    @WireName("SetConfigEpoch")
    record SetConfigEpoch(NodeId node, long epoch) implements Passive {}

    /** CLUSTER MEET with the address of the other, sent to the node. */
    @WireName("Meet")
    record Meet(NodeId node, NodeId other) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.reversible(now -> now.join(node, other), undo -> undo.removeNewNodes(node, other));
        }
    }

    /** Wait until every node knows the same number of nodes and agrees about the slots. */
    @WireName("AwaitAgreement")
    record AwaitAgreement(int nodes) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.reversible(Projection::noChange, undo -> undo.awaitAgain(this));
        }
    }

    /**
     * Loads the source's function libraries that the node lacks (FUNCTION LIST, FUNCTION LOAD), because servers pass them only to replicas. Does nothing on servers
     * before 7.0, which have none.
     */
    @WireName("CopyFunctions")
    record CopyFunctions(NodeId source, NodeId node) implements Passive {}

    /** CLUSTER REPLICATE with the id of the master, sent to the replica to be; outside a cluster REPLICAOF with its address. */
    @WireName("Replicate")
    record Replicate(NodeId node, NodeId master) implements PlanStep {
        /**
         * Returns steps that attach replicas of replicas to their shard's master, because they could never be promoted otherwise. Servers usually correct this
         * themselves, but Redis 8 can miss it after a planned failover: findings/replica-keeps-following-the-old-master.sh.
         *
         * @param merged each node as it describes itself
         */
        public static List<Replicate> ofSubReplicas(ClusterTopology merged) {
            return merged.nodes().stream()
                    .filter(ClusterNode::isUsable)
                    .flatMap(replica -> replica
                            .masterId()
                            .flatMap(merged::node)
                            .flatMap(ClusterNode::masterId)
                            .flatMap(merged::node)
                            .filter(master -> master.isMaster() && master.isUsable())
                            .map(master -> new Replicate(replica.id(), master.id()))
                            .stream())
                    .toList();
        }

        @Override
        public StepRule rule() {
            return StepRule.reversible(now -> now.follow(node, master), undo -> undo.followAgain(this))
                    .needs(StepRule.usableMaster(master))
                    .needs(StepRule.withoutSlots(node));
        }
    }

    /** Wait until the replica's link to this master is up and it has caught up. */
    @WireName("AwaitReplica")
    record AwaitReplica(NodeId replica, NodeId master) implements Passive {}

    /**
     * Outside a cluster, REPLICAOF NO ONE: the replica becomes a standalone master and keeps its data.
     *
     * @param master the master that it has followed
     */
    @WireName("Detach")
    record Detach(NodeId node, NodeId master) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.reversible(now -> now.remove(node), undo -> undo.follow(node, master))
                    .needs(StepRule.notPromoted(node, master));
        }
    }

    /**
     * CLUSTER FAILOVER to the replica; done when every reachable node sees the promotion: the command's OK is no proof of it. Outside a cluster
     * FAILOVER at the master (redis 6.2), or REPLICAOF NO ONE at the replica if the master is dead; then all others are told to follow it.
     */
    @WireName("Failover")
    record Failover(NodeId replica, NodeId master, FailoverMode mode) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.reversible(now -> now.failOver(replica, master, mode), undo -> undo.failBack(this))
                    .needs(
                            mode == FailoverMode.TAKEOVER
                                    ? StepRule.below(replica, master)
                                    : StepRule.replicaOf(replica, master));
        }
    }

    /**
     * Waits until clients stop sending a master requests for slots that it gave away. As a member it replies MOVED; after its reset it would reply CLUSTERDOWN.
     * Lasts {@link #MAX_TIMEOUT_SECONDS} at most.
     */
    @WireName("AwaitClients")
    record AwaitClients(NodeId node) implements Passive {
        /** The maximum wait. Clients that still have an old slot map after it are ignored. */
        public static final int MAX_TIMEOUT_SECONDS = 30;
    }

    /**
     * Sends CLUSTER FORGET to each of these nodes within the {@link #FORGET_WINDOW_MILLIS ban}. Otherwise gossip from a node that still knows the removed one could
     * bring it back.
     *
     * @param by empty outside a cluster, where only this program remembers a dead replica
     */
    @WireName("Forget")
    record Forget(NodeId node, List<NodeId> by) implements PlanStep {
        public Forget {
            by = List.copyOf(by);
        }

        @Override
        public StepRule rule() {
            return by.isEmpty()
                    ? StepRule.irreversible(now -> now.remove(node))
                    : StepRule.irreversible(now -> now.remove(node)).needs(StepRule.withoutSlots(node));
        }
    }

    /** How long a node ignores gossip about a node that it has forgotten ({@code CLUSTER_BLACKLIST_TTL}). */
    long FORGET_WINDOW_MILLIS = 60_000;

    /** CLUSTER RESET; hard gives the node a new id. */
    @WireName("Reset")
    record Reset(NodeId node, boolean hard) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.irreversible(now -> now.remove(node));
        }
    }

    /**
     * Empties and resets a server (FLUSHALL, CLUSTER RESET), so that it can join as a replica. The server is in no cluster, but holds copies of keys of this one and
     * claims their slots. First every key is looked for at the master of its slot: nothing is deleted while one is missing there.
     *
     * @param all whether to also delete keys that are missing in the cluster
     */
    @WireName("DropCopies")
    record DropCopies(NodeId node, boolean all, List<NodeId> masters) implements PlanStep {
        public DropCopies {
            masters = List.copyOf(masters);
        }

        @Override
        public StepRule rule() {
            return StepRule.irreversible(Projection::noChange);
        }
    }

    /**
     * CONFIG SET.
     *
     * @param before the current value, for undo
     * @param rewrite whether CONFIG REWRITE then saves it, where the server has a file
     * @param isTrial whether the node gets its old value back if its health gets worse
     */
    @WireName("Configure")
    record Configure(NodeId node, String parameter, String value, String before, boolean rewrite, boolean isTrial)
            implements PlanStep {
        /** @throws RefusedException for a secret: plans are files, and may come from others */
        public Configure {
            ConfigurationPlanner.requireNoSecret(parameter);
        }

        /** Creates a step that saves the value with CONFIG REWRITE, and makes no trial. */
        public Configure(NodeId node, String parameter, String value, String before) {
            this(node, parameter, value, before, true, false);
        }

        @Override
        public StepRule rule() {
            return StepRule.reversible(
                    Projection::noChange,
                    undo -> undo.add(new Configure(node, parameter, before, value, rewrite, false)));
        }
    }

    /** Shuts a node down. SHUTDOWN NOSAVE is never used: the node saves if it is configured to. */
    @WireName("Shutdown")
    record Shutdown(NodeId node) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.irreversible(now -> now.remove(node));
        }
    }

    /** Steps in which servers stop and start again. None of them is a master with keys. */
    sealed interface Restart extends Passive {
        String host();

        List<NodeId> nodes();
    }

    /** Hands a host without masters over to the user, and waits until the user confirms that the work is done. */
    @WireName("HandOver")
    record HandOver(String host, List<NodeId> nodes) implements Restart {
        public HandOver {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Evicts a pod as soon as its disruption budget permits, and waits until Kubernetes has replaced it.
     *
     * @param nodes the servers in the pod; empty if it has only a Sentinel
     */
    @WireName("Evict")
    record Evict(String pod, String host, List<NodeId> nodes) implements Restart {
        public Evict {
            nodes = List.copyOf(nodes);
        }
    }

    /** Wait until these nodes are back, known as members to all, and replicas among them in sync. */
    @WireName("AwaitReturn")
    record AwaitReturn(List<NodeId> nodes) implements PlanStep {
        public AwaitReturn {
            nodes = List.copyOf(nodes);
        }

        @Override
        public StepRule rule() {
            return StepRule.needsNoUndo(projection -> projection.comeBack(nodes));
        }
    }

    /**
     * Compare servers that came back with how they were before: whether they were restarted, their version, settings and data. If something differs, the user
     * decides before the next failover.
     *
     * @param version that they shall have, such as {@code 8.6}; empty for any, the same on all
     */
    @WireName("VerifyRestart")
    record VerifyRestart(String version, List<NodeId> nodes) implements Passive {
        public VerifyRestart {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Every key of a database of a server outside the cluster goes to the master that owns its slot.
     *
     * @param copy whether the source keeps its keys
     * @param replace whether keys that exist in the cluster are overwritten
     * @param database of the source
     * @param into database of the cluster, 0 unless it has several
     */
    @WireName("ImportKeys")
    record ImportKeys(NodeAddress source, boolean copy, boolean replace, int database, int into) implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.irreversible(Projection::noChange);
        }
    }

    /** The data of the shard are read from this node as an RDB file. */
    @WireName("SaveData")
    record SaveData(NodeId node, NodeId master) implements Passive {}

    /** The description of all nodes is written beside the data. */
    @WireName("SaveTopology")
    record SaveTopology() implements Passive {}

    /**
     * Every key of a backup goes to the master that owns its slot, and replaces a key of the same name. In the end the keys are counted.
     *
     * @param folder with the files, on the machine of this program
     * @param keys that the files hold and that have not expired, as counted for the plan
     * @param withoutModules whether keys of modules are left out
     * @param fingerprint tells the planned backup from another one in the same folder; empty if it is unknown
     */
    @WireName("RestoreData")
    record RestoreData(String folder, long keys, boolean withoutModules, Optional<String> fingerprint)
            implements PlanStep {
        @Override
        public StepRule rule() {
            return StepRule.irreversible(Projection::noChange);
        }
    }

    /** Makes a server read its TLS files again, and checks its certificate in a new handshake. The way back is to reload the former files. */
    @WireName("ReloadCertificate")
    record ReloadCertificate(NodeId node) implements Passive {}

    /**
     * One stage of the change of a password, on all servers. The connection holds the passwords: see {@link org.clusterarium.model.deployment.PasswordHolder}.
     *
     * @param names by which the Sentinels know the master
     */
    @WireName("ChangePassword")
    record ChangePassword(String user, PasswordStage stage, List<NodeAddress> sentinels, List<String> names)
            implements PlanStep {
        public ChangePassword {
            sentinels = List.copyOf(sentinels);
            names = List.copyOf(names);
        }

        @Override
        public StepRule rule() {
            return stage.rule(back -> new ChangePassword(user, back, sentinels, names));
        }
    }
}
