package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.jspecify.annotations.Nullable;

/** Keeps connections to every instance: connects, authenticates and sets the client name. Closes silent connections, since a new one may get through. */
final class LinkKeeper {
    private static final int ID_PREFIX_LENGTH = 8;

    private final SentinelContext sentinel;
    private final InstanceRegister register;
    private final HelloExchange hello;
    private final Pings pings;

    LinkKeeper(SentinelContext sentinel, InstanceRegister register, HelloExchange hello, Pings pings) {
        this.sentinel = sentinel;
        this.register = register;
        this.hello = hello;
        this.pings = pings;
    }

    /** Opens the missing connections to an instance, at most once a second. */
    void connect(Instance instance) {
        InstanceLink link = instance.link;
        boolean needsPubSub = instance instanceof WatchedServer && link.messages == null;
        long now = sentinel.now();
        if (instance.address.port() == 0
                || (link.commands != null && !needsPubSub)
                || now - link.triedAt < sentinel.millis(Timing.PING_PERIOD)) {
            return;
        }
        link.triedAt = now;
        register.resolveAgain(instance);
        if (link.commands == null) {
            link.commands = openConnection(instance, "cmd");
            pings.send(instance);
        }
        if (needsPubSub) {
            link.messages = openConnection(instance, "pubsub");
            link.messages.send(reply -> {}, renamedCommand(instance, "SUBSCRIBE"), HelloMessage.CHANNEL);
        }
    }

    private ServerConnection openConnection(Instance instance, String purpose) {
        ServerConnection connection = sentinel.connections.open(
                instance.address, instance.link, message -> hello.received(message, instance));
        String[] login = login(instance);
        if (login.length > 0) {
            connection.send(reply -> {}, login);
        }
        String name = "sentinel-" + sentinel.state.myId.substring(0, ID_PREFIX_LENGTH) + "-" + purpose;
        connection.send(reply -> {}, renamedCommand(instance, "CLIENT"), "SETNAME", name);
        return connection;
    }

    private static String renamedCommand(Instance instance, String name) {
        return instance instanceof KnownSentinel
                ? name
                : instance.master().settings.command(name);
    }

    /** AUTH with user and password; empty where no password is configured. */
    private String[] login(Instance instance) {
        boolean toSentinel = instance instanceof KnownSentinel;
        GlobalSettings settings = sentinel.state.settings;
        MasterSettings servers = instance.master().settings;
        String sentinelPassword = settings.sentinelPass.isEmpty()
                ? sentinel.server.config().get(Directives.REQUIREPASS)
                : settings.sentinelPass;
        String password = toSentinel ? sentinelPassword : servers.authPass;
        String user = toSentinel ? settings.sentinelUser : servers.authUser;
        List<String> words = new ArrayList<>();
        if (!password.isEmpty()) {
            words.add(renamedCommand(instance, "AUTH"));
            if (!user.isEmpty()) {
                words.add(user);
            }
            words.add(password);
        }
        return words.toArray(String[]::new);
    }

    /** Closes connections that have gone silent, unless they were opened only recently. */
    void closeQuiet(Instance instance) {
        InstanceLink link = instance.link;
        long now = sentinel.now();
        long timeout = instance.master().settings.downAfterMillis / 2;
        if (isOldEnoughToClose(link.commands) && isPingOverdue(link, now, timeout)) {
            sentinel.connections.close(link.commands);
        }
        ServerConnection messages = link.messages;
        if (isOldEnoughToClose(messages)
                && messages != null
                && now - messages.lastReceivedAt > 3 * sentinel.millis(Timing.PUBLISH_PERIOD)) {
            sentinel.connections.close(messages);
        }
    }

    private static boolean isPingOverdue(InstanceLink link, long now, long timeout) {
        return link.unansweredSince != 0 && now - link.unansweredSince > timeout && now - link.answeredAt > timeout;
    }

    private boolean isOldEnoughToClose(@Nullable ServerConnection connection) {
        return connection != null
                && sentinel.now() - connection.openedAt > sentinel.millis(Timing.MIN_LINK_RECONNECT_PERIOD);
    }
}
