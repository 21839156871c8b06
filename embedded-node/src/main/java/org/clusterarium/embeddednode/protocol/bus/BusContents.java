package org.clusterarium.embeddednode.protocol.bus;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.BusContent;

/** Extracts the fields of a bus message that a timeline keeps. */
public final class BusContents {
    private BusContents() {}

    /** Reads the fields of a bus message; empty for a message with the short header, which has none of them. */
    public static Optional<BusContent> of(BusMessage message) {
        if (!(message instanceof BusMessage.Identified identified)) {
            return Optional.empty();
        }
        BusHeader header = identified.header();
        Gossip gossip = message instanceof BusMessage.Heartbeat heartbeat ? heartbeat.gossip() : Gossip.NONE;
        Optional<BusMessage.Update> update =
                message instanceof BusMessage.Update it ? Optional.of(it) : Optional.empty();
        return Optional.of(new BusContent(
                header.currentEpoch(),
                update.map(BusMessage.Update::configEpoch).orElse(header.configEpoch()),
                update.map(BusMessage.Update::slots).orElse(header.slots()).size(),
                Optional.ofNullable(update.map(BusMessage.Update::owner).orElse(header.master())),
                header.offset(),
                gossip.size(),
                first(gossip),
                flagged(gossip, BusFlags.PFAIL),
                message instanceof BusMessage.Fail fail ? List.of(fail.failed()) : flagged(gossip, BusFlags.FAIL)));
    }

    private static List<NodeId> first(Gossip gossip) {
        NodeId[] nodes = new NodeId[Math.min(BusContent.MAX_NAMED, gossip.size())];
        for (int i = 0; i < nodes.length; i++) {
            nodes[i] = gossip.subject(i).id();
        }
        return List.of(nodes);
    }

    private static List<NodeId> flagged(Gossip gossip, int flag) {
        if (!gossip.anyHas(flag)) {
            return List.of();
        }
        List<NodeId> nodes = new ArrayList<>();
        for (int i = 0; i < gossip.size(); i++) {
            if (gossip.subject(i).has(flag)) {
                nodes.add(gossip.subject(i).id());
            }
        }
        return nodes;
    }
}
