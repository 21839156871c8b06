package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusAddress;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.embeddednode.protocol.bus.Gossip;
import org.clusterarium.embeddednode.protocol.bus.GossipEntry;
import org.clusterarium.embeddednode.protocol.bus.GossipSubject;
import org.clusterarium.embeddednode.protocol.bus.PingExtension;
import org.clusterarium.model.topology.NodeId;

/** Processes the gossip section and the extensions of a heartbeat ({@code clusterProcessGossipSection}, {@code clusterProcessPingExtensions}). */
final class GossipReading {
    private static final int FAILING = BusFlags.PFAIL | BusFlags.FAIL;
    /** Longest ban taken over from a peer, in seconds. */
    private static final long MAX_BAN_SECONDS = 3600;

    private final ClusterState state;
    private final MemberChanges membership;
    private final FailureDetection failures;

    GossipReading(ClusterState state, MemberChanges membership, FailureDetection failures) {
        this.state = state;
        this.membership = membership;
        this.failures = failures;
    }

    void read(BusMessage.Heartbeat message, KnownNode sender) {
        Gossip gossip = message.gossip();
        long latest = state.quiet().latestSecond();
        for (int i = 0; i < gossip.size(); i++) {
            GossipSubject gossiped = gossip.subject(i);
            if (state.quiet().applyGossip(state.number(gossiped), gossiped, gossip.pongReceivedSeconds(i), latest)) {
                continue;
            }
            KnownNode subject = state.node(gossiped.id());
            if (subject == null) {
                membership.addFromGossip(gossiped.id(), gossiped.flags(), gossiped.address());
            } else {
                processEntry(subject, gossip.get(i), sender);
            }
        }
        readExtensions(message, sender);
    }

    private void processEntry(KnownNode subject, GossipEntry entry, KnownNode sender) {
        boolean failing = entry.has(FAILING);
        if (sender.isMaster() && !subject.equals(state.myself)) {
            if (failing) {
                failures.reported(subject, sender);
            } else {
                failures.reportWithdrawn(subject, sender);
            }
        }
        boolean isHealthy = !failing && subject.pingSentMillis() == 0 && failures.reports(subject) == 0;
        if (isHealthy) {
            // adopt the sender's newer pong time, which saves us a ping
            long pongMillis = entry.pongReceivedSeconds() * 1000;
            if (pongMillis > subject.pongReceivedMillis()
                    && entry.pongReceivedSeconds() <= state.quiet().latestSecond()) {
                subject.pongReceived(pongMillis);
            }
        }
        if (subject.has(FAILING) && !failing && !entry.has(BusFlags.NOADDR)) {
            followAddress(subject, entry.address());
        }
        state.keepIfQuiet(subject);
    }

    /** Updates the address of a node that we cannot reach, if another node reaches it at a different one. */
    private void followAddress(KnownNode subject, BusAddress address) {
        BusAddress known = subject.address;
        boolean same = known.ip().equalsIgnoreCase(address.ip())
                && known.port() == address.port()
                && known.busPort() == address.busPort();
        if (!same && !subject.equals(state.myself)) {
            membership.moved(subject, address);
        }
    }

    private void readExtensions(BusMessage.Heartbeat message, KnownNode sender) {
        String hostname = "";
        String nodename = "";
        for (PingExtension extension : message.extensions()) {
            if (extension instanceof PingExtension.Hostname announced) {
                hostname = announced.value();
            } else if (extension instanceof PingExtension.HumanNodename announced) {
                nodename = announced.value();
            } else if (extension instanceof PingExtension.ForgottenNode forgotten) {
                forget(forgotten.id(), forgotten.ttlSeconds());
            }
        }
        if (!hostname.equals(sender.hostname) || !nodename.equals(sender.nodename)) {
            sender.hostname = hostname;
            sender.nodename = nodename;
            state.todo.save();
        }
    }

    private void forget(NodeId id, long ttlSeconds) {
        KnownNode node = state.node(id);
        if (node != null && !node.equals(state.myself) && !node.equals(state.myself.master) && ttlSeconds > 0) {
            membership.forget(node, Math.min(ttlSeconds, MAX_BAN_SECONDS) * 1000);
        }
    }
}
