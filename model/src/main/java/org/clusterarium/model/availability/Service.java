package org.clusterarium.model.availability;

import java.util.Optional;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;

/** What clients could do with some keys. */
public sealed interface Service {
    /** A master that clients are sent to answers, and reports no refusal. */
    @WireName("Served")
    record Served() implements Service {}

    /** @param master that refuses, or is lost; empty if there is none */
    @WireName("Refused")
    record Refused(Cause cause, Optional<NodeId> master) implements Service {}

    /** Two masters accept writes for the same keys. */
    @WireName("Contested")
    record Contested(NodeId one, NodeId other) implements Service {}

    /** The evidence proves nothing: this program's own lost route or sleep are no outage. */
    @WireName("Unknown")
    record Unknown() implements Service {}

    Service SERVED = new Served();
    Service UNKNOWN = new Unknown();
}
