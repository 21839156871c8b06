package org.clusterarium.embeddednode.protocol.cluster;

import java.util.LinkedHashSet;
import java.util.Set;
import org.clusterarium.model.topology.NodeId;

/** Where this replica's election stands ({@code failover_auth_*}). */
final class ElectionState {
    /** When the requests for votes go out or went out; Unix milliseconds. */
    long startMillis = KnownNode.NEVER;

    /** Our position in the election order. */
    ElectionOrder.Place place = ElectionOrder.Place.FIRST;

    /** Votes were asked for. */
    boolean requested;
    /** Epoch of the election, 0 before the first one. */
    long epoch;
    /** Reason why nothing happens, as logged last. */
    String logged = "";

    long loggedMillis = KnownNode.NEVER;
    final Set<NodeId> voters = new LinkedHashSet<>();

    /** Gives up the attempt because another replica won in our epoch. The next attempt need not wait for this one to expire. */
    void lose() {
        if (requested) {
            requested = false;
            startMillis = KnownNode.NEVER;
        }
    }
}
