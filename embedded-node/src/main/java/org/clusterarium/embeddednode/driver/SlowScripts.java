package org.clusterarium.embeddednode.driver;

import io.netty.channel.Channel;
import io.netty.channel.nio.AbstractNioChannel;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.core.ScriptHost;
import org.clusterarium.embeddednode.lua.LuaEngine;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node reachable while a script occupies its thread. The event loop does not turn then, so this class reads and writes the sockets itself,
 * as redis-server does (processEventsWhileBlocked).
 */
final class SlowScripts implements ScriptHost {
    private final Supplier<NodeDriver> driver;
    private final ListeningSockets listeners;

    SlowScripts(Supplier<NodeDriver> driver, ListeningSockets listeners) {
        this.driver = driver;
        this.listeners = listeners;
    }

    @Override
    public ScriptEngine newEngine(NodeConfig config) {
        return LuaEngine.create(config);
    }

    @Override
    public long maxSteps() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isEnding() {
        return driver.get().isEnding();
    }

    @Override
    public void serveWhileBusy(List<Effect> effects, long caller, Predicate<Input> admitted) {
        NodeDriver node = driver.get();
        listeners.all().forEach(SlowScripts::read);
        for (ClientConnection client : node.clients.all()) {
            if (client.id() != caller) {
                read(client.channel());
            }
        }
        node.bus.all().forEach(SlowScripts::read);
        node.stepInBetween(effects, admitted);
    }

    private static void read(@Nullable Channel channel) {
        if (channel instanceof AbstractNioChannel socket && socket.isActive()) {
            if (socket.config().isAutoRead()) {
                socket.unsafe().read();
            }
            Arrivals arrivals = socket.pipeline().get(Arrivals.class);
            if (arrivals != null) {
                arrivals.deliverDue();
            }
        }
    }
}
