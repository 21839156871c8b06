package org.clusterarium.embeddednode.data.command;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.core.TrackingMode;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** Client-side caching: sends invalidation messages for changed keys (tracking.c). As in Redis, a key's database is ignored. */
public final class Tracking {
    private static final byte[] CHANNEL = Arguments.bytes("__redis__:invalidate");

    private final ServerEnvironment node;
    private final Map<Long, Client> clients = new LinkedHashMap<>();

    /** The ids of the clients that have read each key, oldest key first. Keys are decoded as ISO-8859-1. */
    private final Map<String, Set<Long>> readers = new LinkedHashMap<>();

    private boolean flushPending;

    public Tracking(ServerEnvironment node) {
        this.node = node;
    }

    public boolean isOn() {
        return !clients.isEmpty();
    }

    void begin(Client client, TrackingMode mode) {
        client.tracking = mode;
        clients.put(client.id(), client);
    }

    /** Stops tracking for a client after CLIENT TRACKING OFF, RESET or a disconnect. */
    public void forget(Client client) {
        client.tracking = null;
        if (clients.remove(client.id()) != null && clients.isEmpty()) {
            readers.clear();
        }
    }

    /** Records the keys that a tracking client, or its script, has just read. */
    public void executed(Client client, TrackingMode mode, Command command, List<byte[]> keys) {
        boolean wanted = mode.optIn ? mode.exception : !mode.exception;
        if (!wanted || mode.broadcast || !command.spec().is(CommandFlag.READONLY) || command.runsScript) {
            return;
        }
        for (byte[] key : keys) {
            readers.computeIfAbsent(text(key), name -> new LinkedHashSet<>()).add(client.id());
        }
    }

    private static String text(byte[] key) {
        return new String(key, StandardCharsets.ISO_8859_1);
    }

    /**
     * Invalidates a changed key and queues it for clients in BCAST mode.
     *
     * @param byServer whether the server itself made the change, so that NOLOOP does not suppress it
     */
    void changed(byte[] key, boolean byServer) {
        invalidate(key, byServer);
        for (Client client : clients.values()) {
            TrackingMode mode = client.tracking;
            if (mode != null && passesNoLoop(client, mode, byServer)) {
                mode.prefixes.forEach((prefix, keys) -> {
                    if (startsWith(key, prefix)) {
                        keys.add(key);
                    }
                });
            }
        }
    }

    static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(Arrays.copyOf(key, prefix.length), prefix);
    }

    /** Whether the client is told of a change. NOLOOP hides the changes that its own running command makes. */
    private static boolean passesNoLoop(Client client, TrackingMode mode, boolean byServer) {
        boolean ownChange = !byServer && client.running.length > 0;
        return !(mode.noLoop && ownChange);
    }

    private void invalidate(byte[] key, boolean byServer) {
        Set<Long> ids = readers.remove(text(key));
        for (long id : ids == null ? Set.<Long>of() : ids) {
            Client client = clients.get(id);
            TrackingMode mode = client == null ? null : client.tracking;
            if (client != null && mode != null && !mode.broadcast && passesNoLoop(client, mode, byServer)) {
                send(client, mode, List.of(key));
            }
        }
    }

    /** Notes that a database was flushed or swapped; {@link #sendFlush} notifies the clients. */
    public void cleared() {
        flushPending = isOn();
    }

    /** Called after each command: sends a single invalidation for all databases that it has flushed. */
    public void sendFlush() {
        if (flushPending) {
            flushPending = false;
            readers.clear();
            forEach((client, mode) -> send(client, mode, null));
        }
    }

    /** Called at the end of a step: sends the BCAST invalidations, and evicts the oldest keys beyond {@code tracking-table-max-keys}. */
    public void sendPending() {
        sendFlush();
        long maxKeys = node.config().get(Directives.TRACKING_TABLE_MAX_KEYS);
        while (maxKeys > 0 && readers.size() > maxKeys) {
            invalidate(readers.keySet().iterator().next().getBytes(StandardCharsets.ISO_8859_1), true);
        }
        forEach((client, mode) -> mode.prefixes.values().forEach(keys -> {
            if (!keys.isEmpty()) {
                send(client, mode, keys);
                keys.clear();
            }
        }));
    }

    private void forEach(BiConsumer<Client, TrackingMode> action) {
        for (Client client : clients.values()) {
            if (client.tracking != null) {
                action.accept(client, client.tracking);
            }
        }
    }

    /**
     * Sends an invalidation to the client or its redirect target.
     *
     * @param keys null for all keys
     */
    private void send(Client client, TrackingMode mode, @Nullable Collection<byte[]> keys) {
        // Internal client ids are negative; REDIRECT names the positive id that CLIENT ID shows.
        Client receiver = mode.redirect == 0 ? client : node.clients().byId(-mode.redirect);
        ReplyWriter frame = new ReplyWriter();
        frame.protocol((receiver == null ? client : receiver).reply().protocol());
        if (receiver == null) {
            mode.brokenRedirect = true;
            if (frame.protocol() > 2) {
                frame.push(2);
                frame.field("tracking-redir-broken", mode.redirect);
                node.clients().push(client, frame.take());
            }
            return;
        } else if (frame.protocol() > 2) {
            frame.push(2);
            frame.bulk("invalidate");
        } else if (mode.redirect != 0 && receiver.isSubscriber()) {
            frame.push(3);
            frame.field("message", CHANNEL);
        } else {
            return; // RESP2 can receive invalidations only as pub/sub messages, through REDIRECT
        }
        if (keys == null) {
            frame.nullBulk();
        } else {
            frame.array(keys.size());
            keys.forEach(frame::bulk);
        }
        node.clients().push(receiver, frame.take());
    }

    /** Appends the {@code tracking_total_*} fields to INFO stats. */
    public void info(StringBuilder text) {
        Set<byte[]> prefixes = new TreeSet<>(Arrays::compareUnsigned);
        forEach((client, mode) -> prefixes.addAll(mode.prefixes.keySet()));
        InfoSections.field(text, "tracking_total_keys", readers.size());
        InfoSections.field(
                text,
                "tracking_total_items",
                readers.values().stream().mapToLong(Set::size).sum());
        InfoSections.field(text, "tracking_total_prefixes", prefixes.size());
    }
}
