package org.clusterarium.model.plan;

/** Refusals and failures of the atomic slot migration of the servers. */
public enum AtomicObstacle implements ReasonCode {
    IMPORT_MAY_WAKE(
            "{0} hung during its import. If it still hangs, kill it: when it wakes up, it can take the slots with old keys"),
    IMPORT_WOKE("{0} took the slots although its replica had replaced it. Writes to them may be lost"),
    MIGRATION_NOT_BEGUN("node {0} does not start the migration: {1}"),
    MIGRATION_CANCELLED("the migration was cancelled on the server{0}"),
    MIGRATION_HOPELESS("the server has tried {0} times: {1}"),
    MIGRATION_UNREADABLE("{0}. If you continue, these slots move key by key"),
    MIGRATION_GIVEN_UP("the servers cancelled the migration: {0}"),
    SERVERS_GO_ON("node {1} still moves these slots: {0}"),
    OWNERS_DISPUTED("source and target do not agree on who owns slots {0}"),
    HIDES_MIGRATIONS("node {0} does not list its slot migrations: {1}"),
    MOVE_MAY_GO_ON("node {0} does not answer, and may still move the slots: {1}"),
    MIGRATION_FORGOTTEN("node {0} no longer knows the migration");

    private final String sentence;

    AtomicObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
