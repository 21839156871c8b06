package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.trace.Carrier;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives hello messages, by which Sentinels discover each other and agree on a master's address.
 * Each Sentinel publishes its own address on every server it monitors, and the other Sentinels read it there.
 *
 * <p>A message also carries the master's address and config epoch, and the higher epoch wins.
 * Example: three Sentinels know 10.0.0.1 from epoch 4, and one promotes 10.0.0.2 in epoch 5.
 * After the next message all use 10.0.0.2, even one that was cut off during the failover.
 */
final class HelloExchange {
    private final SentinelContext sentinel;
    private final InstanceRegister register;
    private final MasterSwitch masterSwitch;

    HelloExchange(SentinelContext sentinel, InstanceRegister register, MasterSwitch masterSwitch) {
        this.sentinel = sentinel;
        this.register = register;
        this.masterSwitch = masterSwitch;
    }

    void send(Instance to) {
        ServerConnection connection = to.link.commands;
        String local = connection == null ? null : connection.localIp();
        if (connection == null || local == null) {
            return;
        }
        to.helloSentAt = sentinel.now();
        GlobalSettings settings = sentinel.state.settings;
        MonitoredMaster master = to.master();
        InstanceAddress current = master.currentAddress();
        HelloMessage message = new HelloMessage(
                settings.announceIp.isEmpty() ? local : settings.announceIp,
                ownPort(),
                sentinel.state.myId,
                sentinel.state.currentEpoch,
                master.name,
                settings.announcedHost(current),
                current.port(),
                master.configEpoch);
        connection.send(reply -> {}, master.settings.command("PUBLISH"), HelloMessage.CHANNEL, message.text());
    }

    private int ownPort() {
        int announced = sentinel.state.settings.announcePort;
        return announced == 0
                ? Directives.TLS.portFor(Directives.TLS.replication, sentinel.server.config())
                : announced;
    }

    /** Sends a hello to all instances of a master now, so that other Sentinels learn of a change without the usual delay of up to two seconds. */
    void sendToAll(MonitoredMaster master) {
        send(master);
        master.replicas.values().forEach(this::send);
        master.sentinels.values().forEach(this::send);
    }

    /** A message of a subscribed channel: {@code message}, channel, text. */
    void received(List<NodeReply> message, Instance via) {
        if (message.get(1).exact().equals(HelloMessage.CHANNEL)) {
            received(message.get(2).exact(), via);
        }
    }

    /** Processes a hello message. Ignores malformed ones, our own, and those about a master that we do not monitor. */
    void received(String text, @Nullable Instance via) {
        HelloMessage hello = HelloMessage.parse(text);
        MonitoredMaster master = hello == null ? null : sentinel.state.masters.get(hello.master());
        if (hello == null || master == null || hello.id().equals(sentinel.state.myId)) {
            return;
        }
        boolean isStranger = !master.sentinels.containsKey(hello.id())
                && sentinel.state.sentinels(hello.id()).isEmpty();
        KnownSentinel sender = sender(master, hello);
        sentinel.sawEpoch(hello.currentEpoch());
        if (sender == null) {
            return;
        }
        sender.helloReceivedAt = sentinel.now();
        if (isStranger) {
            sentinel.discoveries.sentinel(hello.id(), sentinel.discoveries.carrier(hello, via));
        }
        if (master.configEpoch < hello.configEpoch()) {
            // the channel may be that of the master, whose address is about to change
            Optional<Carrier> carrier = sentinel.discoveries.carrier(hello, via);
            adoptNewerConfig(master, sender, hello);
            sentinel.discoveries.master(master, carrier);
        }
    }

    private @Nullable KnownSentinel sender(MonitoredMaster master, HelloMessage hello) {
        InstanceAddress address = register.resolvedOrName(hello.host(), hello.port());
        KnownSentinel known = master.sentinels.get(hello.id());
        if (address == null || (known != null && known.address.isSameAs(address))) {
            return known;
        }
        if (known != null) {
            register.forgetSentinel(known);
            sentinel.events.notice(
                    "+sentinel-address-switch",
                    master,
                    "ip " + hello.host() + " port " + hello.port() + " for " + hello.id());
        } else {
            forgetOthersAt(master, address);
        }
        KnownSentinel added = register.addSentinel(master, hello.id(), address);
        if (known == null) {
            sentinel.events.notice("+sentinel", added);
        } else {
            register.moved(added);
        }
        sentinel.configuration.changed();
        return added;
    }

    /** Removes other Sentinels at this address. Only one can be there, so a former one must not count as a voter any more. */
    private void forgetOthersAt(MonitoredMaster master, InstanceAddress address) {
        for (KnownSentinel other : new ArrayList<>(master.sentinels.values())) {
            if (other.address.isSameAs(address)) {
                sentinel.events.notice("+sentinel-invalid-addr", other);
                sentinel.state.sentinels(other.runId).forEach(register::forgetSentinel);
                sentinel.discoveries.sentinel(other.runId, Optional.empty());
            }
        }
    }

    private void adoptNewerConfig(MonitoredMaster master, KnownSentinel sender, HelloMessage hello) {
        InstanceAddress announcedAddress = register.resolvedOrName(hello.masterHost(), hello.masterPort());
        if (announcedAddress == null) {
            return;
        }
        master.configEpoch = hello.configEpoch();
        sentinel.configuration.changed();
        if (!announcedAddress.isSameAs(master.address)) {
            sentinel.events.warning("+config-update-from", sender);
            masterSwitch.toAddress(master, announcedAddress, false);
        }
    }
}
