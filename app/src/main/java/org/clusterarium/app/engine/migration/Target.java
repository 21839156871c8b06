package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.data.rdb.PortableValue;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.Bless;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.migration.Replay.Expiring;
import org.clusterarium.model.migration.Transaction;
import org.clusterarium.model.migration.Transaction.Write;
import org.clusterarium.model.migration.WriteCommands;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/** Writes to the target deployment of a migration. Not thread-safe. All methods block, and throw a {@link MigrationException} if they cannot complete. */
final class Target implements AutoCloseable {
    private static final String CLIENT_NAME = "clusterarium-migration";
    private static final Pattern OWN_CLIENT = Pattern.compile("(?m)^id=(\\d+) .* name=" + CLIENT_NAME + " ");
    private static final Set<String> BUILT_IN_TYPES =
            Set.of("string", "list", "set", "zset", "hash", "stream", "array", "bitmap", "pathhash");

    private static final String ABORTED = "EXECABORT Transaction discarded because of: ";
    /** After a write has waited this long, for example for a moving slot, the user is notified and retries slow down. */
    private static final long TIMEOUT_MILLIS = 5_000;

    private static final int MAX_ROUND_FACTOR = 8;
    private static final long DENIED_MILLIS = 10_000;
    private static final long RETRY_MILLIS = 20;
    private static final long SLOW_RETRY_MILLIS = 625;
    private static final long DEFAULT_BULK_BYTES = 512 << 20;

    private final Side side;
    private final Links links;
    private final Risks risks;
    private final Progress progress;
    private Layout layout;
    private final Map<NodeAddress, Long> evictedKeys = new HashMap<>();
    private final Map<NodeAddress, Long> deniedCommands = new HashMap<>();
    private OptionalLong lastDeniedMillis = OptionalLong.empty();
    private Expiring expiring = Expiring.NOTHING;
    private Consumer<NodeCommand> onCommandConfirmed = command -> {};
    private long maxArgumentBytes = DEFAULT_BULK_BYTES;

    /** Throws unless the user has accepted the risk. */
    interface Risks {
        void require(Kind risk, Object... facts);
    }

    /** @param login what a connection sends to be allowed to write */
    Target(Side side, Supplier<List<NodeCommand>> login, Risks risks, Progress progress) {
        this.side = side;
        this.risks = risks;
        this.progress = progress;
        this.layout = side.lastLayout();
        this.links = new Links(
                side,
                "RESTORE",
                () -> Stream.concat(login.get().stream(), Stream.of(NodeCommand.of("CLIENT", "SETNAME", CLIENT_NAME)))
                        .toList());
    }

    Layout layout() {
        return layout;
    }

    /** Returns how much to write in one round, given the amount for a near target. A larger round hides the round trip, and needs more memory here. */
    int perRound(int near) {
        return side.distance().scale(near, MAX_ROUND_FACTOR * near);
    }

    Links links() {
        return links;
    }

    /** Finds the masters, and closes earlier connections there: their writes must not arrive after the positions were read. */
    void connect() {
        links.close();
        layout = side.completeLayout();
        evictedKeys.clear();
        watchMemory();
        // a value is in memory several times while it is converted
        maxArgumentBytes = Runtime.getRuntime().maxMemory() / 6;
        Map<NodeAddress, List<NodeCommand>> kills = new HashMap<>();
        links.exchange(Links.each(
                        layout.addresses(),
                        NodeCommand.of("CLIENT", "LIST", "TYPE", "normal"),
                        NodeCommand.of("CONFIG", "GET", "proto-max-bulk-len"),
                        NodeCommand.of("CONFIG", "GET", "client-query-buffer-limit")))
                .forEach((master, replies) -> {
                    kills.put(
                            master,
                            OWN_CLIENT
                                    .matcher(replies.getFirst().text().orElse(""))
                                    .results()
                                    .map(earlier -> NodeCommand.of("CLIENT", "KILL", "ID", earlier.group(1)))
                                    .toList());
                    for (NodeReply limit : replies.subList(1, replies.size())) {
                        maxArgumentBytes = Math.min(
                                maxArgumentBytes, Links.parameter(limit).orElse(DEFAULT_BULK_BYTES));
                    }
                });
        links.exchange(kills);
    }

    /** Starts a new count of the writes to the target. */
    WriteCounter countWrites(WriteCommands commands) {
        WriteCounter counter = new WriteCounter(links, layout.addresses(), commands);
        onCommandConfirmed = counter::sent;
        return counter;
    }

    /** @throws MigrationException if a master has failed over or restarted since {@link #connect}: it may have lost writes */
    void requireSameMasters() {
        Layout now = side.completeLayout();
        if (!now.processes().equals(layout.processes())) {
            throw new MigrationException(side.noMaster());
        }
        layout = now;
    }

    /** @throws MigrationException if the target, or this program, cannot handle a value of this size */
    void requireRoom(byte[] key, long bytes) {
        if (bytes > maxArgumentBytes) {
            throw new MigrationException(Kind.VALUE_TOO_LARGE, KeyName.of(key), bytes, maxArgumentBytes);
        }
    }

    /** Reads the {@link PositionKeys} of the slots from 0 to {@code slots - 1}, and returns the replies to HGETALL. */
    List<NodeReply> positions(int slots) {
        return List.copyOf(positions(IntStream.range(0, slots)).values());
    }

    /** The replies to HGETALL of the position keys of these slots. */
    SortedMap<Integer, NodeReply> positions(IntStream slots) {
        SortedMap<Integer, NodeReply> stored = new TreeMap<>();
        List<Transaction> questions = slots.mapToObj(slot -> new Transaction(
                        slot, List.of(new Write(0, NodeCommand.of("HGETALL", PositionKeys.of(slot)), List.of()))))
                .toList();
        run(questions, false, (question, replies) -> stored.put(question.slot(), replies.getFirst()));
        return stored;
    }

    /**
     * Runs transactions.
     *
     * @param failed receives each key whose write failed or had no effect
     */
    void apply(List<Transaction> transactions, Consumer<Key> failed) {
        run(transactions, true, (transaction, replies) -> {
            if (transaction.isSingle()) {
                return;
            }
            List<Write> framed = transaction.withFrame();
            List<NodeReply> results = replies.getLast().items();
            for (int i = 0; i < results.size(); i++) {
                Write write = framed.get(i + 1);
                if (write.keys().isEmpty()) {
                    requireWritten(transaction, write.command(), results.get(i));
                } else if (results.get(i) instanceof NodeReply.Error || write.hasMissedItsKey(results.get(i))) {
                    write.keys().forEach(failed);
                }
            }
        });
    }

    /**
     * Writes values without a transaction.
     *
     * @param keys each with commands that can be repeated, all in the same database
     */
    void write(List<Transaction> keys) {
        run(keys, false, (key, replies) -> {});
    }

    /** Throws if the reply is an error. A failed RESTORE of a module's value is tolerated if the user has accepted that risk. */
    private void requireWritten(Transaction part, NodeCommand command, NodeReply reply) {
        // a key that has just expired needs no mark
        if (reply instanceof NodeReply.Error error && !(command.name().equals("BLESS") && Bless.isKeyMissing(error))) {
            boolean isUnknown = command.name().equals("RESTORE") && error.code().equals("ERR");
            if (!isUnknown || !PortableValue.isModuleValue(command.word(3))) {
                throw MigrationException.answered(masterOf(part), command.name(), error);
            }
            risks.require(Kind.MODULES, side.name(), KeyName.of(command.word(1)));
        }
    }

    private NodeAddress masterOf(Transaction part) {
        return layout.masterOf(part.slot()).orElseThrow().address();
    }

    /** Sends the parts, and retries those that the target refused temporarily, as long as no master has changed. */
    private void run(List<Transaction> parts, boolean isAtomic, BiConsumer<Transaction, List<NodeReply>> done) {
        long began = Pace.millis();
        List<Transaction> left = parts;
        while (!left.isEmpty()) {
            Map<Transaction, MigrationException> refused = sendOnce(left, isAtomic, done);
            left = left.stream().filter(refused::containsKey).toList();
            if (!left.isEmpty()) {
                MigrationException why = Objects.requireNonNull(refused.get(left.getFirst()));
                boolean givesUp =
                        progress.isStopping() || (progress.isHurried() && Pace.millis() - began > RETRY_MILLIS);
                if (givesUp) {
                    throw why;
                }
                boolean isLong = Pace.millis() - began > TIMEOUT_MILLIS;
                progress.waitsFor(isLong ? Optional.of(why.notice()) : Optional.empty());
                Pace.sleep(isLong ? SLOW_RETRY_MILLIS : RETRY_MILLIS);
                requireSameMasters();
            }
        }
    }

    private Map<Transaction, MigrationException> sendOnce(
            List<Transaction> parts, boolean isAtomic, BiConsumer<Transaction, List<NodeReply>> done) {
        int database = isAtomic ? 0 : parts.getFirst().writes().getFirst().database();
        Map<NodeAddress, List<Transaction>> byMaster = parts.stream().collect(Collectors.groupingBy(this::masterOf));
        Map<NodeAddress, List<NodeCommand>> commands = new HashMap<>();
        byMaster.forEach((master, own) -> commands.put(master, Links.withSelect(database, commands(own, isAtomic))));
        Map<Transaction, MigrationException> refused = new IdentityHashMap<>();
        links.exchange(commands).forEach((master, framed) -> {
            List<NodeReply> replies = Links.withoutSelect(master, database, framed);
            int at = 0;
            for (Transaction part : Objects.requireNonNull(byMaster.get(master))) {
                List<Write> writes = isAtomic ? part.withFrame() : part.writes();
                List<NodeReply> own = replies.subList(at, at + writes.size());
                at += writes.size();
                retryReason(part, writes, own, isAtomic && !part.isSingle())
                        .ifPresentOrElse(why -> refused.put(part, why), () -> {
                            part.writes().forEach(write -> onCommandConfirmed.accept(write.command()));
                            done.accept(part, own);
                        });
            }
        });
        return refused;
    }

    private List<NodeCommand> commands(List<Transaction> parts, boolean isAtomic) {
        List<NodeCommand> commands = new ArrayList<>();
        long bytes = 0;
        for (Transaction part : parts) {
            for (Write write : isAtomic ? part.withFrame() : part.writes()) {
                NodeCommand command = write.command();
                for (int i = 1; i < command.size(); i++) {
                    requireRoom(command.word(1), command.word(i).length);
                    bytes += command.word(i).length;
                }
                commands.add(command);
            }
        }
        progress.wrote(bytes);
        return commands;
    }

    /** Why the part must be sent again; empty if it was run. */
    private Optional<MigrationException> retryReason(
            Transaction part, List<Write> writes, List<NodeReply> replies, boolean isAtomic) {
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i) instanceof NodeReply.Error error) {
                Write write = writes.get(i);
                NodeReply.Error cause = new NodeReply.Error(error.message().replace(ABORTED, ""));
                MigrationException why = MigrationException.answered(
                        masterOf(part), write.command().name(), cause);
                if (why.isTransient() && (!isAtomic || i > 0)) {
                    return Optional.of(why);
                } else if (isAtomic
                        && why.notice().kind() == Kind.REFUSED
                        && !write.keys().isEmpty()) {
                    throw new UnknownCommandException(write.command().name());
                } else if (isAtomic) {
                    throw why;
                }
                requireWritten(part, write.command(), error);
            }
        }
        return Optional.empty();
    }

    /** Scans the keys of the slots and passes them on in batches, without those that the source cannot have. */
    void scan(SlotSet slots, Values values, Consumer<List<Key>> portion) {
        List<NodeAddress> masters = layout.masters().stream()
                .filter(master -> !master.slots().and(slots).isEmpty())
                .map(Layout.Master::address)
                .toList();
        links.scan(masters, false, (all, strings) -> {
            List<Key> keys = all.stream()
                    .filter(key -> slots.contains(key.slot()) && values.isInSource(key))
                    .toList();
            portion.accept(values.keepsModules() ? withoutModules(keys) : keys);
        });
    }

    private List<Key> withoutModules(List<Key> keys) {
        Map<Key, NodeReply> types = links.askEachKey(layout, keys, key -> NodeCommand.of("TYPE", key));
        return keys.stream()
                .filter(key -> types.getOrDefault(key, new NodeReply.Nil())
                        .text()
                        .filter(BUILT_IN_TYPES::contains)
                        .isPresent())
                .toList();
    }

    long count(SlotSet slots, Values values) {
        AtomicLong count = new AtomicLong();
        scan(slots, values, keys -> count.addAndGet(keys.size()));
        return count.get();
    }

    /**
     * Polls the masters for evictions, expiries and NOPERM errors.
     *
     * @throws MigrationException if a master has evicted keys since {@link #connect}, unless the user has accepted that
     */
    void watchMemory() {
        links.exchange(Links.each(layout.addresses(), NodeCommand.of("INFO"))).forEach((master, replies) -> {
            InfoReply info = InfoReply.of(replies.getFirst());
            expiring = expiring.or(expiring(info));
            long denied = info.part("errorstat_NOPERM", "count").orElse(0);
            long deniedBefore = Objects.requireNonNullElse(deniedCommands.put(master, denied), denied);
            if (denied > deniedBefore) {
                lastDeniedMillis = OptionalLong.of(Pace.millis());
            }
            long evicted = info.number("evicted_keys").orElse(0);
            long evictedAtConnect = evictedKeys.computeIfAbsent(master, first -> evicted);
            if (evicted > evictedAtConnect) {
                risks.require(Kind.EVICTED, master.hostAndPort());
            }
        });
    }

    private static Expiring expiring(InfoReply info) {
        if (InventoryReader.expiringHashes(info)
                        + info.number("expired_subkeys").orElse(0)
                        + info.number("expired_fields").orElse(0)
                > 0) {
            return Expiring.FIELDS;
        }
        return info.hasVolatileKeys() || info.number("expired_keys").orElse(0) > 0 ? Expiring.KEYS : Expiring.NOTHING;
    }

    /** Returns whether keys or hash fields expire in the target, as of the last {@link #watchMemory}. */
    Expiring expiring() {
        return expiring;
    }

    /** Whether {@link #watchMemory} has seen a master answer NOPERM in the last seconds. */
    boolean isDenying() {
        return lastDeniedMillis.isPresent() && Pace.millis() - lastDeniedMillis.getAsLong() < DENIED_MILLIS;
    }

    /** @param keys all in the same database */
    void delete(List<Key> keys) {
        write(keys.stream()
                .map(key -> new Transaction(
                        key.slot(), List.of(new Write(key.database(), NodeCommand.of("UNLINK", key), List.of()))))
                .toList());
    }

    /**
     * Deletes the position keys, and verifies that they are gone.
     *
     * @param slots the number of slots that have a position key
     */
    void deletePositions(int slots) {
        delete(IntStream.range(0, slots).mapToObj(PositionKeys::of).toList());
        if (positions(slots).stream().anyMatch(stored -> !stored.items().isEmpty())) {
            throw new MigrationException(Kind.NO_EFFECT, side.name(), "UNLINK");
        }
    }

    @Override
    public void close() {
        links.close();
    }

    /** The target does not know a command of the source in this form. Nothing of its transaction was run. */
    static final class UnknownCommandException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** @param name of the command, which is the message */
        UnknownCommandException(String name) {
            super(name);
        }
    }
}
