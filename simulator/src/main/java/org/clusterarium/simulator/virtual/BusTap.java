package org.clusterarium.simulator.virtual;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.protocol.bus.BusCodec;
import org.clusterarium.embeddednode.protocol.bus.BusContents;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.engine.SimulationObserver;

/** Records a simulation into a timeline: bus messages with sender and receiver, process changes, and the nodes' trace events. */
final class BusTap implements SimulationObserver {

    /** One end of a bus connection. */
    private record End(int node, long link) {}

    private final Simulation simulation;
    private final RecordedTimeline timeline;
    private final Function<SimulatedNode, Optional<NodeId>> identity;
    /** The records of each message that has not arrived yet, one per receiver. */
    private final Map<BusMessage, List<BusTraffic>> inFlight = new IdentityHashMap<>();
    /** The peer of each accepted link, known once it has sent a message. */
    private final Map<End, NodeId> callers = new HashMap<>();

    private final Map<NodeId, SimulatedNode> members = new HashMap<>();
    private boolean recording;

    /**
     * Creates a tap.
     *
     * @param identity returns the id by which the timeline knows a node
     */
    BusTap(Simulation simulation, RecordedTimeline timeline, Function<SimulatedNode, Optional<NodeId>> identity) {
        this.simulation = simulation;
        this.identity = identity;
        this.timeline = timeline;
    }

    /** Starts recording. Earlier events, such as forming the cluster, are not recorded. */
    void record() {
        recording = true;
    }

    @Override
    public void effect(long nowMicros, SimulatedNode node, Effect effect) {
        if (effect instanceof Effect.SendBus send) {
            peer(node, send.link()).ifPresent(peer -> sent(nowMicros, node, peer, send.message()));
        } else if (effect instanceof Effect.CloseBusLink close) {
            callers.remove(new End(node.index(), close.link()));
        } else if (recording && effect instanceof Effect.Trace trace) {
            // stamp the event with the simulation's time, because a node's own clock may be wrong
            TraceEvent event = trace.event();
            timeline.append(event.timeMicros() == nowMicros ? event : Records.withFirst(event, nowMicros));
        }
    }

    @Override
    public void input(long nowMicros, SimulatedNode node, Input input) {
        if (input instanceof Input.BusReceived received) {
            if (received.message() instanceof BusMessage.Identified identified) {
                callers.put(
                        new End(node.index(), received.link()),
                        identified.header().sender());
            }
            arrived(nowMicros, node, received.message());
        } else if (input instanceof Input.BusClosed closed) {
            callers.remove(new End(node.index(), closed.link()));
        }
    }

    @Override
    public void processChanged(long nowMicros, SimulatedNode node) {
        if (recording) {
            identity.apply(node).ifPresent(id -> recordProcessChange(nowMicros, id, node));
        }
    }

    private void recordProcessChange(long nowMicros, NodeId id, SimulatedNode node) {
        if (node.state() == ProcessState.KILLED) {
            inFlight.values().forEach(copies -> copies.removeIf(copy -> markLostIfInvolves(id, copy)));
            inFlight.values().removeIf(List::isEmpty);
            callers.keySet().removeIf(end -> end.node() == node.index());
        }
        timeline.append(new TraceEvent.ProcessChanged(nowMicros, id, node.state()));
    }

    private boolean markLostIfInvolves(NodeId dead, BusTraffic message) {
        boolean gone = message.from().equals(dead) || message.to().equals(dead);
        if (gone) {
            timeline.lost(message);
        }
        return gone;
    }

    private void sent(long nowMicros, SimulatedNode node, NodeId peer, BusMessage message) {
        if (!recording || node.id().isEmpty()) {
            return;
        }
        boolean lost = member(peer)
                .filter(other -> other.state() != ProcessState.KILLED)
                .isEmpty();
        BusTraffic traffic = new BusTraffic(
                nowMicros,
                message.type(),
                node.id().orElseThrow(),
                peer,
                OptionalLong.empty(),
                lost,
                BusCodec.encodedLength(message),
                TraceEvent.Evidence.EXACT,
                BusContents.of(message));
        timeline.append(traffic);
        if (!lost) {
            inFlight.computeIfAbsent(message, unseen -> new ArrayList<>()).add(traffic);
        }
    }

    private void arrived(long nowMicros, SimulatedNode node, BusMessage message) {
        List<BusTraffic> copies = inFlight.getOrDefault(message, List.of());
        copies.stream()
                .filter(copy -> node.id().filter(copy.to()::equals).isPresent())
                .findFirst()
                .ifPresent(copy -> {
                    timeline.received(copy, nowMicros);
                    copies.remove(copy);
                });
        if (copies.isEmpty()) {
            inFlight.remove(message);
        }
    }

    private Optional<NodeId> peer(SimulatedNode node, long link) {
        return node.busPeer(link)
                .flatMap(this::idAt)
                .or(() -> Optional.ofNullable(callers.get(new End(node.index(), link))));
    }

    private Optional<NodeId> idAt(NodeAddress address) {
        return simulation.nodeAt(address).flatMap(SimulatedNode::id);
    }

    private Optional<SimulatedNode> member(NodeId id) {
        SimulatedNode known = members.get(id);
        if (known == null) {
            simulation.nodes().forEach(node -> node.id().ifPresent(own -> members.put(own, node)));
            known = members.get(id);
        }
        return Optional.ofNullable(known);
    }
}
