package org.clusterarium.app.engine.migration;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Filters out keys that cheap commands prove equal, so that a {@link Comparison} need not dump them. It checks one SCAN page on its own thread while the caller
 * reads the next. Each method therefore returns the unproven keys of the <em>previous</em> call, or throws that check's exception. Not thread-safe.
 */
final class QuickCheck implements AutoCloseable {
    /** Maximum length of the strings compared here. It keeps the reply to one MGET short, so that other clients hardly wait. */
    private static final int MAX_STRING_BYTES = 1 << 10;

    private final Direction run;
    private final Links source;
    private final Links target;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("migration-check").factory());
    private CompletableFuture<List<Key>> previous = CompletableFuture.completedFuture(List.of());

    QuickCheck(Direction run) {
        this.run = run;
        this.source = new Links(run.from, "MGET");
        this.target = new Links(run.to, "GETRANGE");
    }

    /** Returns the result of the last check, and begins this one. */
    private List<Key> startAndAwaitPrevious(Supplier<List<Key>> check) {
        CompletableFuture<List<Key>> result = previous;
        previous = CompletableFuture.supplyAsync(check, thread);
        try {
            return result.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    List<Key> finish() {
        return startAndAwaitPrevious(List::of);
    }

    /** Proves that the source has all these keys. */
    List<Key> exist(List<Key> keys) {
        return startAndAwaitPrevious(() -> askMultiKey("EXISTS", keys).stream()
                                .mapToLong(reply -> reply instanceof NodeReply.Int found ? found.value() : 0)
                                .sum()
                        == keys.size()
                ? List.of()
                : keys);
    }

    /** Proves that the short strings among the keys are equal. Their expiry is left out if no key of either side has one. */
    List<Key> compare(List<Key> keys, List<Key> strings, boolean hasExpiries) {
        return startAndAwaitPrevious(() -> {
            Map<Key, NodeReply> equal = equalStrings(strings);
            if (hasExpiries) {
                // PTTL proves only that neither key expires
                boolean isExact = run.values.hasExactExpiries();
                Function<Key, NodeCommand> expiry = key -> NodeCommand.of(isExact ? "PEXPIRETIME" : "PTTL", key);
                Map<Key, NodeReply> atSource = source.askEachKey(run.from.lastLayout(), equal.keySet(), expiry);
                Map<Key, NodeReply> atTarget = target.askEachKey(run.to.lastLayout(), equal.keySet(), expiry);
                equal.keySet()
                        .removeIf(key -> !(atSource.get(key) instanceof NodeReply.Int at
                                && at.equals(atTarget.get(key))
                                && (isExact || at.value() == -1)));
            }
            return keys.stream().filter(key -> !equal.containsKey(key)).toList();
        });
    }

    /** Returns the short strings that are equal on both sides. The target is read first, because it shows which strings are short. */
    private Map<Key, NodeReply> equalStrings(List<Key> strings) {
        Map<Key, NodeReply> copies = target.askEachKey(run.to.lastLayout(), strings, QuickCheck::getFirstBytes);
        // leave out long values, and empty ones: GETRANGE gives the same reply for a missing key
        copies.values().removeIf(value -> length(value) == 0 || length(value) > MAX_STRING_BYTES);
        List<Key> keys = strings.stream().filter(copies::containsKey).toList();
        List<NodeReply> originals = askMultiKey("MGET", keys).stream()
                .flatMap(reply -> reply.items().stream())
                .toList();
        boolean isRead = originals.size() == keys.size();
        Map<Key, NodeReply> single =
                !isRead ? source.askEachKey(run.from.lastLayout(), keys, QuickCheck::getFirstBytes) : Map.of();
        for (int i = 0; i < keys.size(); i++) {
            NodeReply original = isRead ? originals.get(i) : single.get(keys.get(i));
            copies.computeIfPresent(keys.get(i), (key, copy) -> copy.equals(original) ? copy : null);
        }
        return copies;
    }

    private static int length(NodeReply value) {
        return value instanceof NodeReply.Text text ? text.bytes().length : 0;
    }

    private static NodeCommand getFirstBytes(Key key) {
        return NodeCommand.of("GETRANGE", key, 0, MAX_STRING_BYTES);
    }

    /** Sends multi-key commands to the source, each with few keys. Sends none in scan mode, and for a cluster, where the keys of one command must be in one slot. */
    private List<NodeReply> askMultiKey(String name, List<Key> keys) {
        Layout from = run.from.lastLayout();
        if (keys.isEmpty() || from.isCluster() || !from.isComplete() || run.streams.isScanning()) {
            return List.of();
        }
        List<NodeCommand> commands = keys.stream()
                .gather(Gatherers.windowFixed(Links.KEYS_PER_SCAN))
                .map(few -> NodeCommand.of(
                        Stream.concat(Stream.of(name), few.stream()).toArray()))
                .toList();
        NodeAddress master = from.addresses().getFirst();
        int database = keys.getFirst().database();
        return Links.withoutSelect(master, database, source.send(master, Links.withSelect(database, commands)));
    }

    @Override
    public void close() {
        thread.close();
        source.close();
        target.close();
    }
}
