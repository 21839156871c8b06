package org.clusterarium.embeddednode.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.NodeBoot;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.embeddednode.core.NodeStats;
import org.clusterarium.embeddednode.core.NodeStats.Count;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.data.acl.AccessControl;
import org.clusterarium.embeddednode.data.command.PubSub;
import org.clusterarium.embeddednode.data.command.Tracking;
import org.clusterarium.embeddednode.data.keyspace.Databases;

/** The parts common to Redis nodes and Sentinels: clients, users, channels, counters, and the effects of the current step. */
abstract class ServerFrame implements ServerEnvironment {
    private final ConfigStore config;
    private final NodeRandom random;
    private final HostFacts host;
    private final ClientRegistry clients;
    private final NodeStats stats = new NodeStats();
    private final PubSub pubsub = new PubSub(this);
    final Tracking tracking = new Tracking(this);
    private final AccessControl access = new AccessControl(this, pubsub::of);
    private final List<Consumer<Client>> closedListeners = new ArrayList<>();
    private List<Effect> effects = new ArrayList<>();
    private long nowMicros;

    ServerFrame(NodeBoot boot) {
        config = boot.config();
        random = new NodeRandom(boot.seed());
        host = boot.host();
        nowMicros = boot.nowMicros();
        clients = new ClientRegistry(this::emit, this::clientClosed, this::nowMillis, stats);
        onClientClosed(tracking::forget);
    }

    /** Registers a listener that is called when a client is closed. */
    void onClientClosed(Consumer<Client> callback) {
        closedListeners.add(callback);
    }

    void clientClosed(Client client) {
        closedListeners.forEach(listener -> listener.accept(client));
    }

    /** Begins a step: earlier effects are forgotten. */
    void begin(long micros) {
        nowMicros = Math.max(nowMicros, micros);
        effects = new ArrayList<>();
    }

    /** Answers a question with the clock at a later time, and sets the clock back. */
    <T> T asOf(long micros, Supplier<T> question) {
        long before = nowMicros;
        nowMicros = Math.max(before, micros);
        try {
            return question.get();
        } finally {
            nowMicros = before;
        }
    }

    List<Effect> effects() {
        return effects;
    }

    /** Removes and returns the effects collected so far, without ending the step. */
    List<Effect> takeEffects() {
        List<Effect> taken = effects();
        effects = new ArrayList<>();
        return taken;
    }

    Databases keyspace() {
        throw new IllegalStateException("this server has no keys");
    }

    HostFacts host() {
        return host;
    }

    PubSub pubsub() {
        return pubsub;
    }

    @Override
    public AccessControl access() {
        return access;
    }

    @Override
    public long nowMicros() {
        return nowMicros;
    }

    @Override
    public ConfigStore config() {
        return config;
    }

    @Override
    public NodeRandom random() {
        return random;
    }

    @Override
    public NodeStats stats() {
        return stats;
    }

    @Override
    public ClientRegistry clients() {
        return clients;
    }

    @Override
    public void emit(Effect effect) {
        if (effect instanceof Effect.Reply reply) {
            stats.output.add(reply.length());
            stats.add(Count.TOTAL_WRITES_PROCESSED, 1);
        }
        effects.add(effect);
    }
}
