package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.embeddednode.protocol.bus.BusHeader;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.embeddednode.protocol.bus.PingExtension;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** What PING, PONG and MEET have in common: identity, role, slots, epochs, gossip ({@code clusterProcessPacket}). */
final class HeartbeatProcessing {
    private final ClusterState state;
    private final MemberChanges membership;
    private final Roles roles;
    private final SlotOwnership slots;
    private final EpochRules epochs;
    private final GossipReading gossip;

    HeartbeatProcessing(
            ClusterState state,
            MemberChanges membership,
            Roles roles,
            SlotOwnership slots,
            EpochRules epochs,
            GossipReading gossip) {
        this.state = state;
        this.membership = membership;
        this.roles = roles;
        this.slots = slots;
        this.epochs = epochs;
        this.gossip = gossip;
    }

    /** Learns our own address from the socket on which a peer reached us, unless it is configured. */
    void learnOwnAddress(ClusterLink link) {
        KnownNode myself = state.myself;
        boolean configured = !state.config(Directives.CLUSTER_ANNOUNCE_IP).isEmpty();
        if (!configured && link.inbound && !link.localIp.isEmpty() && !link.localIp.equals(myself.address.ip())) {
            myself.address = myself.address.withIp(link.localIp);
            state.log(LogLevel.WARNING, "IP address for this node updated to " + link.localIp);
            state.todo.save();
        }
    }

    /** Our own address is still unknown. */
    boolean ownAddressUnknown() {
        return state.myself.address.ip().isEmpty();
    }

    /**
     * Checks that the sender on an outbound link is the node that we connected to, and completes handshakes.
     *
     * @return false if the message needs no further processing
     */
    boolean identify(BusMessage.Heartbeat message, ClusterLink link, @Nullable KnownNode sender) {
        KnownNode expected = link.node;
        if (link.inbound || expected == null) {
            return true;
        }
        BusHeader header = message.header();
        if (expected.inHandshake()) {
            if (isMyself(message)) {
                membership.remove(expected);
                return false;
            }
            if (sender != null) {
                membership.updateAddress(sender, link, header.address());
                membership.remove(expected);
                return false;
            }
            membership.completeHandshake(
                    expected, header.sender(), header.status().flags());
            return true;
        }
        if (!expected.id.equals(header.sender())) {
            membership.lostAddress(expected);
            return false;
        }
        return true;
    }

    /** Whether this node itself sent the message. */
    boolean isMyself(BusMessage.Heartbeat message) {
        return message.header().sender().equals(state.myself.id);
    }

    /** Takes in what a member says about itself and others. */
    void learn(BusMessage.Heartbeat message, ClusterLink link, KnownNode sender) {
        BusHeader header = message.header();
        sender.set(BusFlags.NOFAILOVER, header.has(BusFlags.NOFAILOVER));
        if (message instanceof BusMessage.Ping) {
            membership.updateAddress(sender, link, header.address());
        }
        roles.observe(sender, header.master());
        learnOfFailure(sender, header.has(BusFlags.MY_PRIMARY_FAIL));
        // give up our election if another node already has its epoch, or a later one
        if (state.isValkey() && header.configEpoch() >= state.election.epoch) {
            state.election.lose();
        }
        if (state.config(Directives.ANSWER_AS).isNewerThanRedis7()) {
            learnShard(message, sender);
        }
        learnSlots(sender, header);
        epochs.resolveCollision(sender, header.configEpoch());
        gossip.read(message, sender);
    }

    /** Records whether the sender knows that its master has failed. If a sibling replica has just learned it, our election may start earlier. */
    private void learnOfFailure(KnownNode sender, boolean knows) {
        if (knows && !sender.has(BusFlags.MY_PRIMARY_FAIL) && sender.isReplica()) {
            state.todo.failover |= sender.master != null && sender.master.equals(state.myself.master);
        }
        sender.set(BusFlags.MY_PRIMARY_FAIL, knows);
    }

    private void learnShard(BusMessage.Heartbeat message, KnownNode sender) {
        for (PingExtension extension : message.extensions()) {
            if (extension instanceof PingExtension.ShardId shard
                    && !shard.value().equals(sender.shardId)) {
                sender.shardId = shard.value();
                state.todo.save();
            }
        }
        KnownNode myMaster = state.myself.master;
        if (sender.equals(myMaster) && !sender.shardId.isEmpty()) {
            state.myself.shardId = sender.shardId;
        }
    }

    private void learnSlots(KnownNode sender, BusHeader header) {
        KnownNode claimant = sender.isMaster() ? sender : sender.master;
        SlotSet claimed = header.slots();
        if (claimant == null) {
            return;
        }
        if (claimant.slots().equals(claimed)) {
            if (sender.isMaster()) {
                sender.share(claimed);
            }
            return;
        }
        if (sender.isMaster()) {
            slots.apply(sender, header.configEpoch(), claimed);
        }
        slots.correct(sender, header.configEpoch(), claimed);
    }
}
