package org.clusterarium.embeddednode.driver;

import java.net.InetSocketAddress;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.trace.TraceEvent;

/**
 * Observes a node's bus messages, trace events and log lines. Called in order on the node's thread, so implementations must be quick and never block. The n-th
 * message sent on a connection is the n-th received at its other end, where local and remote address are swapped.
 */
public interface NodeTap {
    /** A tap that ignores everything. */
    NodeTap NONE = new NodeTap() {};

    /** One end of a TCP connection of the cluster bus. */
    record BusEnd(InetSocketAddress local, InetSocketAddress remote) {}

    /** A bus message was handed to the socket. */
    default void busSent(BusEnd end, BusMessage message, long unixMicros) {}

    /** A well-formed bus message arrived. */
    default void busReceived(BusEnd end, BusMessage message, long unixMicros) {}

    default void traced(TraceEvent event) {}

    /** Receives every log line, regardless of the configured log level. */
    default void logged(LogLevel level, String text, long unixMicros) {}
}
