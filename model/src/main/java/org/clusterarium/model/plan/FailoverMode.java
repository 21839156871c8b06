package org.clusterarium.model.plan;

/** How a replica takes over ({@code CLUSTER FAILOVER}). */
public enum FailoverMode {
    /** Coordinated with the running master: no write is lost. */
    ORDERLY(""),
    /** The replica takes over without its master, which is dead, but with the votes of the other masters. */
    FORCE("FORCE"),
    /** The replica takes over without a vote. Use it if no majority of masters is left. */
    TAKEOVER("TAKEOVER");

    private final String wireText;

    FailoverMode(String wireText) {
        this.wireText = wireText;
    }

    /** The option of CLUSTER FAILOVER, empty for none. */
    public String wireText() {
        return wireText;
    }
}
