package org.clusterarium.model.deployment;

/**
 * How the program keeps a saved connection, apart from how it reaches the servers.
 *
 * @param group by which the user filters the list; empty for none
 * @param connects whether the program connects to it when it starts
 * @param history where its past is read
 */
public record Listing(String group, boolean connects, HistorySource history) {
    public static final Listing USUAL = new Listing("", true, HistorySource.LOCAL);

    /** The same after the user has closed the connection. */
    public Listing closed() {
        return new Listing(group, false, history);
    }
}
