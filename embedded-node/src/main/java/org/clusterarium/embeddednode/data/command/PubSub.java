package org.clusterarium.embeddednode.data.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.clusterarium.model.topology.HashSlot;

/** Channels and their subscribers (pubsub.c). */
public final class PubSub {
    private static final byte[] NO_NAME = {};

    /** What can be subscribed to. */
    enum Kind {
        CHANNEL("subscribe", "unsubscribe"),
        PATTERN("psubscribe", "punsubscribe"),
        SHARDED("ssubscribe", "sunsubscribe");

        final String subscribe;
        final String unsubscribe;

        Kind(String subscribe, String unsubscribe) {
            this.subscribe = subscribe;
            this.unsubscribe = unsubscribe;
        }
    }

    private final ServerEnvironment node;
    private final Subscriptions channels = new Subscriptions();
    private final Subscriptions patterns = new Subscriptions();
    private final Subscriptions sharded = new Subscriptions();

    public PubSub(ServerEnvironment node) {
        this.node = node;
    }

    Subscriptions of(Kind kind) {
        return switch (kind) {
            case CHANNEL -> channels;
            case PATTERN -> patterns;
            case SHARDED -> sharded;
        };
    }

    /** The number of channels with subscribers on this node. */
    public int channelCount() {
        return channels.names().size();
    }

    /** The number of patterns with subscribers on this node. */
    public int patternCount() {
        return patterns.names().size();
    }

    /** The number of sharded channels with subscribers on this node. */
    public int shardedChannelCount() {
        return sharded.names().size();
    }

    void subscribe(Client client, Kind kind, byte[] name) {
        of(kind).add(client, name);
        updateCounts(client);
        confirm(client, kind, kind.subscribe, name);
    }

    void unsubscribe(Client client, Kind kind, byte[] name) {
        of(kind).remove(client, name);
        updateCounts(client);
        confirm(client, kind, kind.unsubscribe, name);
    }

    /** Ends all of a client's subscriptions of one kind. If it has none, it still gets a reply, with null as the name. */
    void unsubscribeAll(Client client, Kind kind) {
        List<byte[]> names = of(kind).of(client);
        names.forEach(name -> unsubscribe(client, kind, name));
        if (names.isEmpty()) {
            confirm(client, kind, kind.unsubscribe, NO_NAME);
        }
    }

    private void confirm(Client client, Kind kind, String what, byte[] name) {
        ReplyWriter reply = client.reply();
        reply.push(3);
        reply.bulk(what);
        if (name == NO_NAME) {
            reply.nullBulk();
        } else {
            reply.bulk(name);
        }
        reply.integer(kind == Kind.SHARDED ? client.shardedChannels : client.channels + client.patterns);
    }

    private void updateCounts(Client client) {
        boolean wasSubscriber = client.isSubscriber();
        client.channels = channels.count(client);
        client.patterns = patterns.count(client);
        client.shardedChannels = sharded.count(client);
        if (wasSubscriber != client.isSubscriber()) {
            node.emit(new Effect.ClientSubscribes(client.id(), !wasSubscriber));
        }
    }

    /** Names a client subscribed to: patterns, or channels of both kinds. */
    public List<byte[]> of(Client client, boolean byPattern) {
        List<byte[]> names = (byPattern ? patterns : channels).of(client);
        if (!byPattern) {
            names.addAll(sharded.of(client));
        }
        return names;
    }

    /** Removes a client's subscriptions without a reply, after RESET or a disconnect. */
    public void forget(Client client) {
        for (Kind kind : client.isSubscriber() ? Kind.values() : new Kind[0]) {
            of(kind).of(client).forEach(name -> of(kind).remove(client, name));
        }
        updateCounts(client);
    }

    /** Sends a message to the subscribers on this node. Returns the number of receivers. */
    public int deliver(byte[] channel, byte[] message, boolean onlySharded) {
        return deliver(channel, message, onlySharded, this::send);
    }

    /** Publishes an event that was raised during a command. The message is never inserted into an unfinished reply. */
    void announce(byte[] channel, byte[] message) {
        deliver(channel, message, false, node.clients()::push);
    }

    private int deliver(byte[] channel, byte[] message, boolean onlySharded, BiConsumer<Client, byte[]> send) {
        Collection<Client> direct = (onlySharded ? sharded : channels).subscribers(channel);
        int receivers = direct.size();
        Frames frames = new Frames();
        for (Client client : direct) {
            send.accept(client, frames.of(client, onlySharded ? "smessage" : "message", channel, message));
        }
        if (!onlySharded && !patterns.isEmpty()) {
            receivers += deliverByPattern(channel, message, send);
        }
        return receivers;
    }

    private int deliverByPattern(byte[] channel, byte[] message, BiConsumer<Client, byte[]> send) {
        int receivers = 0;
        for (byte[] pattern : patterns.names()) {
            if (new Glob(pattern).matches(channel)) {
                Frames frames = new Frames();
                for (Client client : patterns.subscribers(pattern)) {
                    send.accept(client, frames.of(client, "pmessage", pattern, channel, message));
                    receivers++;
                }
            }
        }
        return receivers;
    }

    private void send(Client client, byte[] frame) {
        client.reply().raw(frame);
        node.clients().flushLater(client);
    }

    /** Caches a message's RESP2 and RESP3 encodings, so that each is built once for all receivers. */
    private static final class Frames {
        private final byte[][] byProtocol = new byte[2][];

        byte[] of(Client client, String kind, byte[]... parts) {
            int protocol = client.reply().protocol();
            byte[] known = byProtocol[protocol - 2];
            if (known == null) {
                ReplyWriter writer = new ReplyWriter();
                writer.protocol(protocol);
                writer.push(parts.length + 1);
                writer.bulk(kind);
                for (byte[] part : parts) {
                    writer.bulk(part);
                }
                known = writer.take();
                byProtocol[protocol - 2] = known;
            }
            return known;
        }
    }

    /** Ends subscriptions to sharded channels of slots that this shard no longer serves (removeChannelsInSlot, cluster.c). */
    public void dropForeignSlots(IntPredicate served) {
        if (sharded.isEmpty()) {
            return;
        }
        List<byte[]> foreign = new ArrayList<>();
        for (byte[] channel : sharded.names()) {
            if (!served.test(HashSlot.of(channel))) {
                foreign.add(channel);
            }
        }
        for (byte[] channel : foreign) {
            for (Client client : List.copyOf(sharded.subscribers(channel))) {
                unsubscribe(client, Kind.SHARDED, channel);
                node.clients().flushLater(client);
            }
        }
    }

    /** The subscriptions of one kind (channels, patterns or sharded channels), indexed by name and by client. */
    static final class Subscriptions {
        private final Map<byte[], Map<Long, Client>> byName = new TreeMap<>(Arrays::compareUnsigned);
        private final Map<Long, Set<byte[]>> byClient = new TreeMap<>();

        void add(Client client, byte[] name) {
            byClient.computeIfAbsent(client.id(), id -> new TreeSet<>(Arrays::compareUnsigned))
                    .add(name);
            byName.computeIfAbsent(name, key -> new LinkedHashMap<>()).put(client.id(), client);
        }

        void remove(Client client, byte[] name) {
            Set<byte[]> names = byClient.get(client.id());
            if (names == null || !names.remove(name)) {
                return;
            }
            if (names.isEmpty()) {
                byClient.remove(client.id());
            }
            Map<Long, Client> clients = byName.get(name);
            if (clients != null && clients.remove(client.id()) != null && clients.isEmpty()) {
                byName.remove(name);
            }
        }

        /** Names a client subscribed to; a copy. */
        List<byte[]> of(Client client) {
            return new ArrayList<>(byClient.getOrDefault(client.id(), Set.of()));
        }

        int count(Client client) {
            return byClient.getOrDefault(client.id(), Set.of()).size();
        }

        /** Subscribers of a name in the order in which they came. */
        Collection<Client> subscribers(byte[] name) {
            Map<Long, Client> clients = byName.get(name);
            return clients == null ? List.of() : clients.values();
        }

        /** Names with subscribers, sorted. */
        Set<byte[]> names() {
            return byName.keySet();
        }

        boolean isEmpty() {
            return byName.isEmpty();
        }
    }
}
