package org.clusterarium.model.plan;

/** Refusals and failures of the atomic slot migration of the servers, and the defects of servers that harm a move. */
public enum AtomicObstacle implements ReasonCode {
    IMPORT_MAY_WAKE(
            "{0} hung during its import. If it still hangs, kill it: when it wakes up, it can take the slots with old keys"),
    IMPORT_WOKE("{0} took the slots although its replica had replaced it. Writes to them may be lost"),
    MIGRATION_NOT_BEGUN("node {0} does not start the migration: {1}"),
    MIGRATION_CANCELLED("the migration was cancelled on the server{0}"),
    MIGRATION_HOPELESS("the server has tried {0} times: {1}"),
    MIGRATION_UNREADABLE(
            "{0}. These slots can only move key by key: leave this operation, and plan it again without --atomic"),
    MIGRATION_GIVEN_UP("the servers cancelled the migration: {0}"),
    SERVERS_GO_ON("node {1} still moves these slots: {0}"),
    OWNERS_DISPUTED("source and target do not agree on who owns slots {0}"),
    HIDES_MIGRATIONS("node {0} does not list its slot migrations: {1}"),
    MOVE_MAY_GO_ON("node {0} does not answer, and may still move the slots: {1}"),
    MIGRATION_FORGOTTEN("node {0} no longer knows the migration"),
    NO_ATOMIC_MIGRATION("{0} and {1} have no atomic migration in common. It needs Redis 8.4 or Valkey 9 at both ends"),
    ATOMIC_REFUSED("{0}. Move the slots key by key, without --atomic"),
    DEFECT_APPLIES("{0}. That meets a known defect of atomic migration in {1}: {2}"),
    HAS_RUN_MSETEX("{0} has run MSETEX"),
    HAS_SEVERAL_DATABASES("{0} has several databases"),
    HAS_RUN_SCRIPTS_AND_TRANSACTIONS("{0} has run both scripts and transactions"),
    HAS_OTHER_LIBRARIES("{0} has other code than its source in these function libraries: {1}"),
    EVICTS_AND_MAY_FILL("{0} evicts keys, and has no room for all data of its source"),
    HAS_MIN_REPLICAS("{0} has min-replicas-to-write, so it refuses writes if it loses a replica"),
    LACKS_IMPORT_COMMAND("{0} lacks a command that atomic migration needs to write keys, such as SET or XADD"),
    REPLICA_CANNOT_IMPORT("A replica of {0} has no atomic migration, and would answer the import with errors"),
    MASTERUSER_CANNOT_IMPORT("Atomic migration writes as the masteruser of {0}, and that user lacks rights on {1}"),
    DEFECT_MSETEX("writes with MSETEX do not reach the target"),
    DEFECT_REFUSED_KEYS("a target that refuses writes takes the slot anyway, and the keys are lost"),
    DEFECT_LATE_HANDOVER("the handover can come after the pause of writes has ended, and lose writes"),
    DEFECT_PENDING_OF_LARGE_STREAM("a large stream forgets pending messages that were trimmed"),
    DEFECT_PENDING("a stream forgets pending messages that were trimmed"),
    DEFECT_IDEMPOTENCY("a large stream forgets the idempotency records of deleted messages"),
    DEFECT_FUNCTIONS("the function libraries of the source replace those of the target"),
    DEFECT_TARGET_WAKES("a target that hangs and is replaced can wake up, and take the slot with old keys"),
    DEFECT_FAILED_IMPORT("a failed import can complete after a failover"),
    DEFECT_DISK_ERROR("a target with a disk error crashes"),
    DEFECT_DATABASES("writes reach the wrong database"),
    DEFECT_THIRD_NODE("the source can give the slot to a third node"),
    DEFECT_TRANSACTIONS("a transaction loses the writes that follow a script"),
    DEFECT_TARGET_EMPTIED("a slot that does not fit makes an evicting target evict all its keys"),
    DEFECT_FLUSHSLOT("keys come back after CLUSTER FLUSHSLOT"),
    MSETEX_BREAKS_MOVES(
            "{0} has run MSETEX, and {1} loses such writes when their slot moves, by both methods. Upgrade to {2}. Or stop using MSETEX, and then run CONFIG RESETSTAT on {0}"),
    MSETEX_STOPS_MOVE(
            "{0} has run MSETEX while slots moved, and its version can lose such writes. To go on, stop using MSETEX, run CONFIG RESETSTAT on {0}, and resume. Or leave the operation, and close open slots with cluster fix"),
    CHECK_MSETEX_COUNTED("{0} has run MSETEX, and its version can lose such writes while slots move"),
    CHECK_MSETEX_UNKNOWN(
            "{0} has not told whether it ran MSETEX, and its version can lose such writes while slots move"),
    BLESS_REFUSED(
            "Keys on {0} have BLESS marks, which MIGRATE drops. To carry them over, the source must answer BLESS SCAN and BLESS GET, and the target BLESS SET"),
    CHECK_BLESS_DROPPED(
            "keys from {0} had a BLESS mark that could not be set at their target. Set the marks again, or these keys can be evicted"),
    CHECK_BLESS_UNKNOWN(
            "keys from {0} may have lost a BLESS mark: marks have changed while keys moved, or the move was interrupted");

    private final String sentence;

    AtomicObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
