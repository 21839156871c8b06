package org.clusterarium.simulator.invariant;

import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LinkTable;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.embeddednode.protocol.bus.BusMessage.FailoverAuthAck;
import org.clusterarium.embeddednode.protocol.bus.BusMessage.FailoverAuthRequest;
import org.clusterarium.model.text.WireName;
import org.clusterarium.simulator.engine.SimulatedNode;

/**
 * The currentEpoch that a node sends on a link never decreases. (Across links it may seem to: a message can wait for its link to come up while newer ones leave on
 * others.)
 *
 * <p>Known exception: a crash. An epoch that was only heard of need not be on disk, so a node may come back with an older one; but never with one older than the
 * last election in which it voted or stood.
 */
@WireName("CurrentEpochNeverDecreases")
public final class CurrentEpochNeverDecreases implements Invariant {
    private static final class Announced {
        private final LinkTable<Long> byLink = new LinkTable<>();
        /** The epoch sent last, boxed once and shared by all links. */
        private Long latest = 0L;

        private int incarnation;
        private long electionEpoch;
        private long electionEpochBeforeRestart;

        void recordSent(long link, long epoch) {
            if (latest != epoch) {
                latest = epoch;
            }
            byLink.put(link, latest);
        }
    }

    private final ByNode<Announced> announced = new ByNode<>();

    @Override
    public void input(long nowMicros, SimulatedNode node, Input input) {
        if (input instanceof Input.BusClosed closed) {
            announcedBy(node).byLink.remove(closed.link());
        }
    }

    @Override
    public void effect(long nowMicros, SimulatedNode node, Effect effect) {
        if (effect instanceof Effect.SendBus send && send.message() instanceof BusMessage.Identified message) {
            Announced last = announcedBy(node);
            long epoch = message.header().currentEpoch();
            Long sentOnLink = last.byLink.get(send.link());
            long floor = sentOnLink == null ? last.electionEpochBeforeRestart : sentOnLink;
            if (epoch < floor) {
                throw violated("node " + node + " told epoch " + floor + " and now tells " + epoch);
            }
            if (sentOnLink == null || sentOnLink != epoch) {
                last.recordSent(send.link(), epoch);
            }
            if (message instanceof FailoverAuthAck || message instanceof FailoverAuthRequest) {
                last.electionEpoch = Math.max(last.electionEpoch, epoch);
            }
        } else if (effect instanceof Effect.CloseBusLink close) {
            announcedBy(node).byLink.remove(close.link());
        }
    }

    /** The epochs that the node has sent. If the node has restarted, its links are forgotten first. */
    private Announced announcedBy(SimulatedNode node) {
        Announced last = announced.get(node, Announced::new);
        if (last.incarnation != node.incarnation()) {
            last.incarnation = node.incarnation();
            last.byLink.clear();
            last.electionEpochBeforeRestart = last.electionEpoch;
        }
        return last;
    }
}
