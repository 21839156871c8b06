package org.clusterarium.model.preview;

import java.util.Optional;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Damage that no undo can repair. The user must accept each kind separately: with an option of the command, or with a check box in the window. */
public enum Harm {
    /** Servers refuse writes, or all commands. */
    STOP_WRITES,
    /** A planned failover, or a sync with a successor, can lose acknowledged writes. */
    LOSE_WRITES,
    /** A master has too little memory for its keys. */
    EVICT,
    /** A key blocks its servers for longer than the node timeout, so that replicas take over in the middle of a move. */
    BIG_KEYS,
    /** Sentinels forget a server that can return as a second master. */
    FORGET_SERVERS;

    /** The harm that the user must accept to get past a refusal; empty if no consent does that. */
    public static Optional<Harm> behind(Reason refusal) {
        return Optional.ofNullable(
                switch (refusal.what()) {
                    case PlanObstacle.TARGET_EVICTS,
                            PlanObstacle.TARGET_FILLS,
                            CopyObstacle.IMPORT_EVICTS,
                            PlanObstacle.MEMORY_UNKNOWN -> EVICT;
                    case PlanObstacle.KEY_STALLS -> BIG_KEYS;
                    case SentinelObstacle.SERVER_FORGOTTEN, SentinelObstacle.SERVERS_UNLISTED -> FORGET_SERVERS;
                    default -> null;
                });
    }

    /**
     * The harm that a risk of a plan announces; empty for risks that need no consent of their own.
     *
     * @param before the deployment before the plan
     */
    public static Optional<Harm> of(Risk risk, Plan plan, ClusterTopology before) {
        return switch (risk) {
            case Risk.WritesStop stop -> Optional.of(STOP_WRITES);
            case Risk.SuccessorRefuses successor
            when successor.refusesWrites() && hasUsableMaster(successor.replica(), before) -> Optional.of(STOP_WRITES);
            case Risk.SuccessorCannotSave(var replica)
            when hasUsableMaster(replica, before) -> Optional.of(STOP_WRITES);
            case Risk.BigKey key when key.outlastsNodes() -> Optional.of(BIG_KEYS);
            case Risk.ServerForgotten _ when plan.repointedMaster().isEmpty() -> Optional.of(FORGET_SERVERS);
            case Risk.KeysMissing _, Risk.NewerWritesDropped _, Risk.EarlierSuccessor _, Risk.UncountedKeysDropped _ ->
                Optional.of(LOSE_WRITES);
            case Risk.WritesRefused refused when hasUsableMaster(refused.replica(), before) -> Optional.of(LOSE_WRITES);
            // an old master has keys as a rule, but more than the new one suggests that the user has mixed them up
            case Risk.KeysDropped drop when drop.keys() > drop.mastersKeys() -> Optional.of(LOSE_WRITES);
            // an undo cannot tell whether there are such writes
            case Risk.OwnWritesDropped _ when plan.kind() != Plan.PlanKind.UNDO -> Optional.of(LOSE_WRITES);
            // outside a cluster, the plan itself tells the newer replica to follow
            case Risk.StaleSuccessor _ when !before.has(Capability.BUS) -> Optional.of(LOSE_WRITES);
            case Risk.Setting set when isOfMemory(set.effect()) -> Optional.of(EVICT);
            case Risk.Setting set when set.level() == Risk.Level.HIGH -> Optional.of(STOP_WRITES);
            case Risk.Memory memory
            when !plan.moves().isEmpty() && memory.level() == Risk.Level.HIGH -> Optional.of(EVICT);
            // if a master is dead, any successor is better than none
            case Risk.Memory memory
            when plan.moves().isEmpty() && hasUsableMaster(memory.target(), before) -> Optional.of(EVICT);
            default -> Optional.empty();
        };
    }

    private static boolean isOfMemory(SettingEffect effect) {
        return effect == SettingEffect.MEMORY_FULL
                || effect == SettingEffect.MEMORY_UNKNOWN
                || effect == SettingEffect.BACKLOG_FILLS
                || effect == SettingEffect.MEMORY_FULL_AFTER_FAILOVER;
    }

    private static boolean hasUsableMaster(NodeId replica, ClusterTopology topology) {
        return topology.node(replica)
                .flatMap(ClusterNode::masterId)
                .flatMap(topology::node)
                .filter(ClusterNode::isUsable)
                .isPresent();
    }
}
