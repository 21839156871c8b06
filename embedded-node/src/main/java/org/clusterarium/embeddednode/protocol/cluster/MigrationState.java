package org.clusterarium.embeddednode.protocol.cluster;

/** The state of a slot migration, named as CLUSTER GETSLOTMIGRATIONS shows it ({@code slotMigrationJobStateToString} of Valkey 9). */
enum MigrationState {
    // The source
    CONNECTING("connecting"),
    READING_AUTH_RESPONSE("reading-auth-response"),
    READING_ESTABLISH_RESPONSE("reading-establish-response"),
    WAITING_TO_SNAPSHOT("waiting-to-snapshot"),
    SNAPSHOTTING("snapshotting"),
    REPLICATING("replicating"),
    FAILOVER_PAUSED("failover-paused"),
    // The target
    WAITING_FOR_ACK("waiting-for-ack"),
    RECEIVING_SNAPSHOT("receiving-snapshot"),
    WAITING_FOR_PAUSED("waiting-for-paused"),
    FAILOVER_REQUESTED("failover-requested"),
    /** A replica of the target. */
    OCCURRING_ON_PRIMARY("occurring-on-primary"),
    // Both
    FAILOVER_GRANTED("failover-granted"),
    SUCCESS("success"),
    FAILED("failed"),
    CANCELLED("cancelled");

    private final String text;

    MigrationState(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }

    boolean isOver() {
        return compareTo(SUCCESS) >= 0;
    }
}
