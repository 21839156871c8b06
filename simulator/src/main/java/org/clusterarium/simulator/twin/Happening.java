package org.clusterarium.simulator.twin;

import java.util.List;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeAddress;

/** An external input to a simulation; everything else follows from its seed. */
public sealed interface Happening {
    /** A fault, or its end. */
    @WireName("Inject")
    record Injected(Fault fault) implements Happening {}

    /** All nodes that run get a setting, by CONFIG SET. */
    @WireName("Set")
    record Configured(String name, String value) implements Happening {}

    /** A further Sentinel is started, which watches nothing yet. */
    @WireName("StartSentinel")
    record SentinelStarted(String host) implements Happening {}

    /** A server or Sentinel is ended for good. */
    @WireName("Remove")
    record Removed(NodeAddress node) implements Happening {}

    /** Until the next happening, the probe leaves out those writes during an outage whose answer is certain. Forecasts save most of their work so. */
    @WireName("SpareWrites")
    record WritesSpared() implements Happening {}

    /** A further node is started, empty. */
    @WireName("Start")
    record Started(String host) implements Happening {}

    /**
     * A client sends a command, as operations on the cluster do.
     *
     * @param words the name first; each byte is one character (ISO 8859-1)
     */
    @WireName("Send")
    record Sent(NodeAddress to, @RecordCodec.Exact List<String> words) implements Happening {
        public Sent {
            words = List.copyOf(words);
        }
    }
}
