package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.text.PlainText;
import org.jspecify.annotations.Nullable;

/** The outbound connections of a Sentinel. Output is sent at the end of a step, after the configuration is saved, so a crash cannot undo an announced vote or epoch. */
final class SentinelLinks {
    private final ServerEnvironment server;
    private final Map<Long, ServerConnection> open = new HashMap<>();
    private List<Effect> effects = new ArrayList<>();
    private long lastNumber;

    SentinelLinks(ServerEnvironment server) {
        this.server = server;
    }

    /** @param messages gets what arrives on subscribed channels: the word {@code message}, then channel and text */
    ServerConnection open(InstanceAddress to, InstanceLink link, Consumer<List<NodeReply>> messages) {
        ServerConnection connection = new ServerConnection(this, ++lastNumber, server.nowMillis(), link, messages);
        open.put(connection.number, connection);
        String source = server.config().get(Directives.BIND_SOURCE_ADDR);
        effects.add(new Effect.OpenPeerLink(connection.number, to.ip(), to.port(), source));
        return connection;
    }

    void send(long number, byte[] bytes) {
        effects.add(new Effect.SendPeerLink(number, bytes));
    }

    void close(@Nullable ServerConnection connection) {
        if (connection != null && open.remove(connection.number) != null) {
            connection.link().lost(connection);
            effects.add(new Effect.ClosePeerLink(connection.number));
        }
    }

    void closeBoth(InstanceLink link) {
        close(link.commands);
        close(link.messages);
    }

    void handle(Input input) {
        if (input instanceof Input.PeerLinkConnected connected) {
            ServerConnection connection = open.get(connected.link());
            if (connection != null) {
                connection.connected(connected.localIp());
            }
        } else if (input instanceof Input.PeerLinkReceived received) {
            ServerConnection connection = open.get(received.link());
            if (connection != null) {
                receive(connection, received.bytes());
            }
        } else if (input instanceof Input.PeerLinkClosed closed) {
            ServerConnection connection = open.remove(closed.link());
            if (connection != null) {
                connection.link().lost(connection);
            }
        }
    }

    private void receive(ServerConnection connection, byte[] bytes) {
        try {
            connection.received(bytes, server.nowMillis());
        } catch (TroubleException e) {
            server.log(
                    LogLevel.VERBOSE,
                    "Closing a connection that does not speak RESP: " + PlainText.line(String.valueOf(e.getMessage())));
            close(connection);
        }
    }

    /** Emits the buffered effects to the driver. */
    void flush() {
        if (!effects.isEmpty()) {
            List<Effect> now = effects;
            effects = new ArrayList<>();
            now.forEach(server::emit);
        }
    }
}
