package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.protocol.bus.BusContents;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.Carrier;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.jspecify.annotations.Nullable;

/** Tells observers each change of this node's table, and the message that has caused it. It only reads the table, so a run is the same without it. */
final class BeliefReports {
    /** A node timeout is reported once a reply is this late. Usual replies take less, also on a slow line. */
    private static final long LATE_MILLIS = 300;

    private final ClusterState state;
    private boolean hasStarted;
    private @Nullable BusMessage message;

    /** The carrier of {@link #message}, once it has brought news. */
    private @Nullable Carrier carrier;

    BeliefReports(ClusterState state) {
        this.state = state;
    }

    /** Call it once nodes.conf is read: what a node knew before its start is no news. */
    void start() {
        hasStarted = true;
    }

    /** Sets the message that is being processed; null afterwards. */
    void receiving(@Nullable BusMessage received) {
        message = received;
        carrier = null;
    }

    /** The message that is being processed; empty in a timer or a command. */
    Optional<Carrier> carrier() {
        if (carrier == null && message instanceof BusMessage.Identified identified) {
            carrier = new Carrier.Bus(
                    identified.header().sender(),
                    identified.type(),
                    BusContents.of(identified).orElseThrow());
        }
        return Optional.ofNullable(carrier);
    }

    private boolean isOn() {
        return hasStarted && state.nodes().size() <= BeliefChanged.MAX_NODES;
    }

    /** A node has become a member. Gossip may have said that it is down. */
    void joined(KnownNode node) {
        if (isOn()) {
            state.trace(new BeliefChanged(
                    now(), state.myself.id, NewsKind.NODE, node.id, true, node.meet.or(this::carrier)));
            if (node.has(BusFlags.PFAIL | BusFlags.FAIL)) {
                suspicion(node, true);
                failure(node, false);
            }
        }
    }

    void forgotten(KnownNode node) {
        if (isOn() && !node.inHandshake()) {
            for (NewsKind kind : List.of(NewsKind.NODE, NewsKind.SUSPICION, NewsKind.FAILURE)) {
                state.trace(new BeliefChanged(now(), state.myself.id, kind, node.id, false, Optional.empty()));
            }
        }
    }

    /** Call it before the slots are bound. */
    void assigning(BitSet slots, KnownNode owner, NewsKind kind) {
        SlotSet gained = isOn() ? SlotSet.ofBits(slots).minus(owner.slots()) : SlotSet.EMPTY;
        if (!gained.isEmpty()) {
            state.trace(new BeliefChanged(
                    now(), state.myself.id, kind, owner.id, true, Optional.of(gained), List.of(), 0, carrier()));
        }
    }

    void unassigned(BitSet slots) {
        if (isOn() && !slots.isEmpty()) {
            state.trace(new BeliefChanged(
                    now(),
                    state.myself.id,
                    NewsKind.SLOTS,
                    state.myself.id,
                    false,
                    Optional.of(SlotSet.ofBits(slots)),
                    List.of(),
                    0,
                    Optional.empty()));
        }
    }

    /** @param silentMillis how much of the node timeout has passed; 0 if the node has replied */
    void waiting(KnownNode node, long silentMillis) {
        long since = silentMillis < LATE_MILLIS ? 0 : state.now() - silentMillis;
        if (since != node.awaitedSinceMillis) {
            node.awaitedSinceMillis = since;
            suspicion(node, false);
        }
    }

    /** @param isTold whether the message that is being processed has added to the suspicion */
    void suspicion(KnownNode node, boolean isTold) {
        if (isOn()) {
            boolean isFlagged = node.has(BusFlags.PFAIL | BusFlags.FAIL);
            long waited = isFlagged || node.awaitedSinceMillis == 0 ? 0 : state.now() - node.awaitedSinceMillis;
            state.trace(new BeliefChanged(
                    now(),
                    state.myself.id,
                    NewsKind.SUSPICION,
                    node.id,
                    isFlagged || node.hasFailReports(),
                    Optional.empty(),
                    reporters(node, node.isSuspected()),
                    waited,
                    isTold ? carrier() : Optional.empty()));
        }
    }

    /** @param isCounted whether this node has counted the majority itself */
    void failure(KnownNode node, boolean isCounted) {
        if (isOn()) {
            state.trace(new BeliefChanged(
                    now(),
                    state.myself.id,
                    NewsKind.FAILURE,
                    node.id,
                    node.isFailed(),
                    Optional.empty(),
                    isCounted ? reporters(node, true) : List.of(),
                    0,
                    node.isFailed() ? carrier() : Optional.empty()));
        }
    }

    private List<NodeId> reporters(KnownNode subject, boolean withMyself) {
        List<NodeId> reporters = new ArrayList<>();
        if (withMyself) {
            reporters.add(state.myself.id);
        }
        if (subject.hasFailReports()) {
            long oldest = state.now() - FailureDetection.validMillis(state);
            for (KnownNode other : state.nodes()) {
                if (other.isMaster() && subject.hasFailReport(state.reporter(other), oldest)) {
                    reporters.add(other.id);
                }
            }
        }
        return reporters;
    }

    private long now() {
        return state.env.nowMicros();
    }
}
