package org.clusterarium.embeddednode.protocol.cluster;

import java.util.BitSet;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.embeddednode.protocol.bus.Gossip;
import org.clusterarium.embeddednode.protocol.bus.GossipSubject;

/** Chooses the nodes in the gossip of a heartbeat ({@code clusterSendPing}). */
final class GossipSelection {
    private static final int MIN_ENTRIES = 3;
    private static final int SHARE_OF_NODES = 10;
    private static final int DRAWS_PER_ENTRY = 3;

    private final ClusterState state;

    GossipSelection(ClusterState state) {
        this.state = state;
    }

    /** A tenth of the nodes, at least three, drawn by chance; and every suspected node, so that reports travel fast. */
    Gossip select() {
        int known = state.nodes().size();
        int fresh = known - 2;
        int wanted = Math.min(Math.max(MIN_ENTRIES, known / SHARE_OF_NODES), fresh);
        BitSet chosen = state.scratch();
        QuietNodes quiet = state.quiet();
        long latest = quiet.latestSecond();
        Gossip.Builder gossip =
                new Gossip.Builder(Math.max(0, wanted) + state.tally().suspectedNodes());
        for (int draws = wanted * DRAWS_PER_ENTRY; fresh > 0 && gossip.size() < wanted && draws > 0; draws--) {
            int number = state.randomNumber();
            GossipSubject subject = quiet.subject(number);
            KnownNode node = subject == null && !quiet.isQuiet(number) ? state.member(number) : null;
            if (node != null && (node.has(BusFlags.MYSELF) || node.isSuspected())) {
                continue;
            }
            if (subject == null && (node == null || !isWorthGossiping(node))) {
                fresh--;
            } else if (!chosen.get(number)) {
                fresh--;
                chosen.set(number);
                if (subject != null) {
                    gossip.add(subject, quiet.pingSeconds(number), quiet.pongSeconds(number, latest));
                } else if (node != null) {
                    addEntry(node, gossip);
                }
            }
        }
        if (state.tally().suspectedNodes() > 0) {
            addSuspected(gossip);
        }
        return gossip.build();
    }

    private static boolean isWorthGossiping(KnownNode node) {
        return !node.has(BusFlags.NOADDR) && (node.link != null || node.slotCount() > 0);
    }

    /** Adds every suspected node. The random draw skips these, so there are no duplicates. */
    private void addSuspected(Gossip.Builder gossip) {
        for (KnownNode node : state.suspected()) {
            if (!node.has(BusFlags.HANDSHAKE | BusFlags.NOADDR)) {
                addEntry(node, gossip);
            }
        }
    }

    private void addEntry(KnownNode node, Gossip.Builder gossip) {
        GossipSubject subject = state.subject(node);
        gossip.add(subject, node.pingSentMillis() / 1000, node.pongReceivedMillis() / 1000);
        state.quiet().keep(node, subject);
    }
}
