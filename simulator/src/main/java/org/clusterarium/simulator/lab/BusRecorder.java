package org.clusterarium.simulator.lab;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.clusterarium.embeddednode.driver.NodeTap.BusEnd;
import org.clusterarium.embeddednode.protocol.bus.BusCodec;
import org.clusterarium.embeddednode.protocol.bus.BusContents;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.model.trace.TraceEvent.Evidence;
import org.jspecify.annotations.Nullable;

/** Records bus traffic by matching the two ends of every connection: the n-th message sent at one end is the n-th received at the other. Called by all nodes' threads. */
final class BusRecorder {
    /** The most messages in flight that are kept per direction of a connection, so that a paused receiver does not fill the memory. */
    private static final int MAX_IN_FLIGHT = 1_000;

    /** Above this number of flows, those with nothing in flight are forgotten. */
    private static final int MAX_FLOWS = 4_096;

    /** One direction of a connection, seen from its sender. */
    private record Flow(InetSocketAddress from, InetSocketAddress to) {}

    private static final class FlowState {
        final NodeId sender;
        final Deque<BusTraffic> inFlight = new ArrayDeque<>();
        /** Arrivals that were reported before their departures: the two ends report on different threads. */
        final Deque<Long> earlyArrivals = new ArrayDeque<>();

        FlowState(NodeId sender) {
            this.sender = sender;
        }
    }

    private final RecordedTimeline timeline;
    private final Map<InetSocketAddress, NodeId> listeners = new HashMap<>();

    private final Map<Flow, FlowState> flows = new HashMap<>();

    BusRecorder(RecordedTimeline timeline) {
        this.timeline = timeline;
    }

    /** Registers the node that listens at a bus address. */
    synchronized void listens(InetSocketAddress busAddress, NodeId node) {
        listeners.put(busAddress, node);
    }

    synchronized void sent(NodeId from, BusEnd end, BusMessage message, long unixMicros) {
        FlowState flow = registerFlow(end.local(), end.remote(), from);
        NodeId to = sender(end.remote(), end.local());
        if (to == null) {
            return;
        }
        Long arrived = flow.earlyArrivals.poll();
        BusTraffic traffic = new BusTraffic(
                unixMicros,
                message.type(),
                from,
                to,
                arrived == null ? OptionalLong.empty() : OptionalLong.of(Math.max(arrived, unixMicros)),
                false,
                BusCodec.encodedLength(message),
                Evidence.EXACT,
                BusContents.of(message));
        timeline.append(traffic);
        if (arrived == null) {
            flow.inFlight.add(traffic);
            if (flow.inFlight.size() > MAX_IN_FLIGHT) {
                flow.inFlight.poll();
            }
        }
    }

    synchronized void received(NodeId by, BusEnd end, long unixMicros) {
        registerFlow(end.local(), end.remote(), by);
        NodeId sender = sender(end.remote(), end.local());
        if (sender == null) {
            return;
        }
        FlowState flow = registerFlow(end.remote(), end.local(), sender);
        BusTraffic traffic = flow.inFlight.poll();
        if (traffic == null) {
            flow.earlyArrivals.add(unixMicros);
        } else {
            timeline.received(traffic, Math.max(unixMicros, traffic.timeMicros()));
        }
    }

    /** A node's process is gone with all its connections: what was on its way to or from it is lost. */
    synchronized void died(NodeId node) {
        List<Flow> gone = flows.keySet().stream()
                .filter(flow ->
                        node.equals(sender(flow.from(), flow.to())) || node.equals(sender(flow.to(), flow.from())))
                .toList();
        gone.stream().map(flows::remove).forEach(state -> state.inFlight.forEach(timeline::lost));
    }

    /** The node that sends on a connection. Both ends are needed: hosts may share an address, and the system reuses an ephemeral port for several connections. */
    private @Nullable NodeId sender(InetSocketAddress from, InetSocketAddress to) {
        FlowState known = flows.get(new Flow(from, to));
        return known == null ? listeners.get(from) : known.sender;
    }

    private FlowState registerFlow(InetSocketAddress from, InetSocketAddress to, NodeId sender) {
        if (flows.size() > MAX_FLOWS) {
            flows.values().removeIf(flow -> flow.inFlight.isEmpty() && flow.earlyArrivals.isEmpty());
        }
        return flows.compute(
                new Flow(from, to),
                (key, known) -> known != null && known.sender.equals(sender) ? known : new FlowState(sender));
    }
}
