package org.clusterarium.model.plan;

/** What an unfinished operation has left behind, and why it cannot be resumed or undone. */
public enum Leftover implements ReasonCode {
    HALF_MOVED("the move of these slots from {1} to {2} is unfinished: {0}"),
    MAY_BE_HALF_MOVED("node {0} does not answer, and the move of these slots may be unfinished: {1}"),
    HALF_FORGOTTEN(
            "only some nodes may have forgotten node {0}. It can return to the cluster. If it does not, send it CLUSTER RESET"),
    FORGOTTEN_ONLY(
            "node {0} was removed from the cluster but not reset. It needs CLUSTER RESET, because it still thinks that it is a member"),
    FORGOTTEN_COPY(
            "the removed replica {0} may have the last copy of its keys. Do not reset it. Connect to it too, and repair the cluster"),
    KEYS_LEFT("{1} may still have keys of these slots: {0}"),
    NOTHING_TO_UNDO("There is nothing left to undo"),
    UNDO_REVIVES("A rollback could bring old values back, because {0} may have restarted. Finish the move first"),
    UNDO_IMPOSSIBLE("This cannot be undone now: a step is final, or a server is gone or has another role"),
    NOT_LEFT("This cluster has no such unfinished operation: {0}"),
    TWO_MASTERS("{0} and {1} are both masters. Send REPLICAOF to one of them, which then loses its own writes"),
    LOSS_REPEATS(
            "The move does not go on, because more keys could be lost: {0}. Roll it back or leave it, and remove the cause"),
    STILL_NO_FAILOVER("{0} may still have cluster-replica-no-failover yes. It must be no again after the sync"),
    STILL_PINNED("{0} may still have cluster-allow-replica-migration no. It was yes before this operation"),
    STILL_PREFERRED("{0} may still have replica-priority {1}. It was {2} before this operation"),
    NOT_PINNED(
            "{0} did not answer, and may follow the receiver when it returns. A failover during that sync can lose all keys there"),
    FOLLOWS_RECEIVER("{0} now follows another master. If it still syncs, a failover can lose all keys there"),
    REPLICA_NOT_MOVED("{0} gave no usable answer, and did not become a replica of {1}"),
    UNDONE_IN_PART("the rollback is incomplete: it has left out steps ({0}). They need a new plan"),
    COPIES_STAY(
            "copies of keys that did not move are left on {1}, in slots {0}. A repair would treat them as keys that are moving: {2}");

    private final String sentence;

    Leftover(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
