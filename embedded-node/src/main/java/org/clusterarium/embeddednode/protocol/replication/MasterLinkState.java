package org.clusterarium.embeddednode.protocol.replication;

/** One phase of a replica's connection to its master; there is one class per phase ({@code REPL_STATE_*}). */
interface MasterLinkState {
    /** Bytes came from the master, in order. */
    void received(byte[] bytes);

    /** Called on every timer tick, for timeouts and periodic work. */
    void tick();

    /** The name of this phase in the ROLE reply. */
    String roleName();

    /** The connection broke in this phase. */
    void lost(String reason);
}
