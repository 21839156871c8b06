package org.clusterarium.simulator.workload;

import io.lettuce.core.api.async.RedisAsyncCommands;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * The probe's cluster client: sends each command to the owner of its slot. MOVED updates the routes, ASK redirects one command (cluster specification, "Redirection
 * and resharding").
 */
final class ProbeClient implements AutoCloseable {
    private static final int MAX_REDIRECTS = 3;
    private static final Pattern REDIRECTION = Pattern.compile("(MOVED|ASK) \\d+ (\\S+:\\d+)");

    private final ProbeRoutes routes;
    private final ProbeConnections connections;
    private final SlotLookup lookup;
    private final boolean isCluster;

    /** One command to the node that serves a slot. */
    interface SlotCommand extends Function<RedisAsyncCommands<String, String>, CompletionStage<String>> {}

    /** Receives the reply to a command, or its failure. */
    interface Listener {
        /**
         * @param node {@code host:port} that the command was last sent to
         * @param value null for a nil reply, or if the command failed
         */
        void answered(String node, @Nullable String value, @Nullable Throwable failure);
    }

    ProbeClient(List<NodeAddress> seeds, Duration timeout) {
        this(seeds, SlotLookup.inCluster(), new ProbeOptions(1, timeout.toMillis(), any -> true));
    }

    /** @param seeds nodes of a cluster; none for other deployments */
    ProbeClient(List<NodeAddress> seeds, SlotLookup lookup, ProbeOptions options) {
        this.lookup = lookup;
        this.isCluster = !seeds.isEmpty();
        this.routes =
                new ProbeRoutes(seeds.stream().map(NodeAddress::hostAndPort).toList());
        this.connections = new ProbeConnections(options);
    }

    /** The node ({@code host:port}) that commands for the slot are routed to; null while the owner is unknown. */
    @Nullable
    String owner(int slot) {
        return routes.owner(slot);
    }

    /** All slots that are routed to the node. */
    SlotSet slotsOf(String node) {
        return routes.slotsOf(node);
    }

    /** Whether the routes may be stale after a redirect or a failed command. */
    boolean isOutdated() {
        return routes.isOutdated();
    }

    /** Starts refreshing the slot routes. */
    void refreshRoutes() {
        lookup.refresh(routes, connections);
    }

    /** Sends a command to the slot's owner. Fails at once if the owner is unknown or not connected. */
    void send(int slot, SlotCommand command, Listener listener) {
        String node = owner(slot);
        if (node == null) {
            listener.answered("", null, new IllegalStateException("Nobody is known to serve slot " + slot));
        } else {
            listen(connections.send(node, command), node, slot, command, listener, 0);
        }
    }

    /** Reads a key. Fails if it is missing while another master has keys of its slot: a broken move may hide it there. */
    void read(int slot, String key, Listener listener) {
        SlotCommand get = commands -> commands.get(key);
        send(slot, get, (node, value, failure) -> {
            if (value != null || failure != null || !isCluster) {
                listener.answered(node, value, failure);
                return;
            }
            hasKeysElsewhere(slot, node).exceptionally(unanswered -> true).thenAccept(mayBeHidden -> {
                if (mayBeHidden) {
                    listener.answered(node, null, new IllegalStateException("Another master may have " + key));
                } else {
                    // a repair may have brought the key back meanwhile
                    send(slot, get, listener);
                }
            });
        });
    }

    private CompletionStage<Boolean> hasKeysElsewhere(int slot, String owner) {
        SlotCommand count = commands -> commands.clusterCountKeysInSlot(slot).thenApply(String::valueOf);
        return routes.masters().stream()
                .filter(master -> !master.equals(owner))
                .map(master -> connections.send(master, count).thenApply(keys -> !keys.equals("0")))
                .reduce(
                        CompletableFuture.completedStage(false),
                        (one, other) -> one.thenCombine(other, Boolean::logicalOr));
    }

    private void listen(
            CompletionStage<String> sent,
            String node,
            int slot,
            SlotCommand command,
            Listener listener,
            int redirects) {
        sent.whenComplete((value, failure) -> {
            Matcher redirection = REDIRECTION.matcher(messageOf(failure));
            if (redirects == MAX_REDIRECTS || !redirection.matches()) {
                if (failure != null) {
                    routes.markOutdated();
                }
                listener.answered(node, value, failure);
                return;
            }
            String next = redirection.group(2);
            boolean isMoved = redirection.group(1).equals("MOVED");
            if (isMoved) {
                routes.moved(slot, next);
            }
            CompletionStage<String> sentOn =
                    isMoved ? connections.send(next, command) : connections.sendAsking(next, command);
            listen(sentOn, next, slot, command, listener, redirects + 1);
        });
    }

    private static String messageOf(@Nullable Throwable failure) {
        return failure == null ? "" : Failures.message(failure);
    }

    @Override
    public void close() {
        connections.close();
    }
}
