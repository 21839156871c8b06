package org.clusterarium.model.check;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Findings about the owners of slots, open slots and epochs. */
public sealed interface SlotFinding extends Finding {
    /** These slots have no owner. */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.FIX)
    @WireName("SlotsWithoutOwner")
    record SlotsWithoutOwner(SlotSet slots) implements SlotFinding {}

    /** The owner of these slots is agreed to have failed. */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("SlotsOfFailedOwner")
    record SlotsOfFailedOwner(NodeId owner, SlotSet slots) implements SlotFinding {}

    /**
     * The owner of these slots has no address any more, because another node answers where it was. No node calls it failed, so the cluster's state
     * stays ok while the slots are not served.
     */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("SlotsOfLostOwner")
    record SlotsOfLostOwner(NodeId owner, SlotSet slots) implements SlotFinding {}

    /** Several nodes claim these slots for themselves; the owners are in order of id. */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.FIX)
    @WireName("SlotsClaimedTwice")
    record SlotsClaimedTwice(List<NodeId> owners, SlotSet slots) implements SlotFinding {
        public SlotsClaimedTwice {
            owners = List.copyOf(owners);
        }
    }

    /** Different nodes name different owners for these slots; each group of slots is disputed by the same owners, in order of id. */
    @Judgement(area = Area.VIEWS, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("SlotsDisputed")
    record SlotsDisputed(List<NodeId> owners, SlotSet slots) implements SlotFinding {
        public SlotsDisputed {
            owners = List.copyOf(owners);
        }
    }

    /** A finding about a slot that a node still marks as migrating or importing. */
    sealed interface OfOpenSlot extends SlotFinding {
        NodeId node();

        OpenSlot slot();

        @Override
        default SlotSet slots() {
            return SlotSet.ofSlots(List.of(slot().slot()));
        }
    }

    /** A slot is still migrating or importing: a resharding is running or was left unfinished. */
    @Judgement(area = Area.SLOTS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("SlotOpen")
    record SlotOpen(NodeId node, OpenSlot slot) implements OfOpenSlot {}

    /** A replica marks a slot as migrating or importing, though only its master can know that (valkey issues 998 and 1664). */
    @Judgement(area = Area.SLOTS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("SlotOpenOnReplica")
    record SlotOpenOnReplica(NodeId node, OpenSlot slot) implements OfOpenSlot {}

    /** Nodes see different owners of slots; each group sees the same, the largest first. redis-cli: nodes don't agree about configuration. */
    @Judgement(area = Area.VIEWS, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("ViewsDisagree")
    record ViewsDisagree(List<List<NodeId>> groups) implements SlotFinding {
        public ViewsDisagree {
            groups = List.copyOf(groups);
        }
    }

    /** These nodes refuse all commands with keys, because they consider the cluster down. */
    @Judgement(area = Area.VIEWS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("ClusterDown")
    record ClusterDown(List<NodeId> nodes) implements SlotFinding {
        public ClusterDown {
            nodes = List.copyOf(nodes);
        }
    }

    /** Masters with the same configEpoch: they resolve it themselves within seconds, unless they do not talk to each other. */
    @Judgement(area = Area.EPOCHS, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("EpochCollision")
    record EpochCollision(long epoch, List<NodeId> masters) implements SlotFinding {
        public EpochCollision {
            masters = List.copyOf(masters);
        }
    }

    /** Some nodes have not heard of the latest epoch. */
    @Judgement(area = Area.EPOCHS, state = HealthState.HEALTHY, remedy = Remedy.WAIT)
    @WireName("EpochsDiffer")
    record EpochsDiffer(long lowest, long highest, List<NodeId> behind) implements SlotFinding {
        public EpochsDiffer {
            behind = List.copyOf(behind);
        }
    }

    /** A master holds keys of slots that others own: copies that a move left, or keys that clients cannot read any more. */
    @Judgement(area = Area.SLOTS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("StrayKeys")
    record StrayKeys(NodeId node, SlotSet slots, long keys) implements SlotFinding {
        @Override
        public boolean blocksMoves() {
            return false;
        }
    }

    /**
     * A master keeps retrying a slot import that fails.
     *
     * @param reason the server's message
     * @param task the name for cancelling the import
     */
    @Judgement(area = Area.SLOTS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ImportRepeats")
    record ImportRepeats(NodeId node, SlotSet slots, long attempts, String reason, String task)
            implements SlotFinding {}

    /** A master holds keys that it shows in none of its slots: a move by SETSLOT and MIGRATE was interrupted by a failover. */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.FIX)
    @WireName("KeysHidden")
    record KeysHidden(NodeId node, long keys) implements SlotFinding {
        @Override
        public boolean blocksMoves() {
            return false;
        }

        /** Returns the finding for a server; empty if it hides no key. */
        public static Optional<KeysHidden> of(NodeId node, ServerState facts) {
            return facts.hiddenKeys() > 0 ? Optional.of(new KeysHidden(node, facts.hiddenKeys())) : Optional.empty();
        }
    }

    /** The replica knows an older config epoch of its failed master than other masters do. They refuse their votes ({@code clusterSendFailoverAuthIfNeeded}). */
    @Judgement(area = Area.EPOCHS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("ReplicaEpochOld")
    record ReplicaEpochOld(NodeId replica, NodeId master, long epoch, long newestEpoch) implements SlotFinding {}

    /**
     * A master still migrates slots to a node that has failed, is a replica now, or does not import them. It answers ASK for each key that it lacks, and clients get no value there.
     *
     * @param slots those that the source marks as migrating to this target
     */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("MigrationTargetLost")
    record MigrationTargetLost(NodeId source, NodeId target, SlotSet slots) implements SlotFinding {}

    /**
     * A master holds keys of a move that a failover has broken off. The owner of their slots sends no client there.
     *
     * @param owner of the slots, or of the first of them
     */
    @Judgement(area = Area.SLOTS, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("KeysStranded")
    record KeysStranded(NodeId node, NodeId owner, SlotSet slots, long keys) implements SlotFinding {
        @Override
        public boolean blocksMoves() {
            return false;
        }
    }

    /** Slots were open during an outage that seems to be over. Their keys have not been counted since, so some may be {@linkplain KeysStranded stranded}. */
    @Judgement(area = Area.SLOTS, state = HealthState.UNKNOWN, remedy = Remedy.WAIT)
    @WireName("KeysUnchecked")
    record KeysUnchecked(SlotSet slots) implements SlotFinding {}

    /** A master still has {@linkplain KeysHidden hidden keys} after a complete repair. Their owners have other values for them, which clients read. */
    @Judgement(area = Area.SLOTS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("CopiesHidden")
    record CopiesHidden(NodeId node, long keys) implements SlotFinding {}
}
