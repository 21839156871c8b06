package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.DirectSocket;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.migration.Transaction;
import org.clusterarium.model.operation.Distance;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/** The connections of one thread to the servers of one side. All methods block, and throw a {@link MigrationException} if a server does not answer. */
final class Links implements AutoCloseable {
    private static final long TIMEOUT_MILLIS = 10_000;
    /** Assumed minimum speed at which a server decodes a large value. It extends the timeout for large writes. */
    private static final int BYTES_PER_MILLI = 2_000;
    /** Writes up to this size fit into the socket buffer, and so do not block. */
    private static final int BUFFERED_BYTES = 8 << 10;

    /** The COUNT of each SCAN at a near server. Clients of the source wait while it serves one page; with 500, their p99 latency rose by half. */
    static final int KEYS_PER_SCAN = 200;

    /** The most pages that are passed on together. What is done with them takes a few round trips, however many they are. */
    private static final int MAX_PAGES = 4;

    private final Side side;
    private final String purpose;
    private final Supplier<List<NodeCommand>> greeting;
    private final Map<NodeAddress, DirectSocket> open = new ConcurrentHashMap<>();
    private final Map<NodeAddress, Map<NodeCommand, NodeReply>> askedAhead = new ConcurrentHashMap<>();

    /** @param purpose the command that the audit log gets for each connection */
    Links(Side side, String purpose) {
        this(side, purpose, List::of);
    }

    /** @param greeting what a new connection sends first */
    Links(Side side, String purpose, Supplier<List<NodeCommand>> greeting) {
        this.side = side;
        this.purpose = purpose;
        this.greeting = greeting;
    }

    Distance distance() {
        return side.distance();
    }

    /** Opens the missing connections side by side, because each takes several round trips. */
    private void connectTo(Collection<NodeAddress> servers) {
        CompletableFuture<?>[] opening = servers.stream()
                .filter(server -> !open.containsKey(server))
                .map(server -> CompletableFuture.runAsync(() -> connectionTo(server), Thread::startVirtualThread))
                .toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(opening).join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    private DirectSocket connectionTo(NodeAddress server) {
        DirectSocket connection = open.get(server);
        if (connection == null) {
            connection = side.connect(server, purpose);
            open.put(server, connection);
            try {
                // a connection works without its name, and some managed services have no CLIENT
                greeting.get().forEach(command -> {
                    if (command.name().equals("CLIENT")) {
                        tryAsk(server, command);
                    } else {
                        ask(server, command);
                    }
                });
            } catch (MigrationException e) {
                close();
                throw e;
            }
        }
        return connection;
    }

    /** Sends to all servers, then reads all replies. Errors are replies. */
    Map<NodeAddress, List<NodeReply>> exchange(Map<NodeAddress, List<NodeCommand>> commands) {
        connectTo(commands.keySet());
        Map<NodeAddress, List<NodeReply>> replies = new LinkedHashMap<>();
        @Nullable NodeAddress current = null;
        long began = System.nanoTime();
        try {
            for (Map.Entry<NodeAddress, List<NodeCommand>> entry : commands.entrySet()) {
                current = entry.getKey();
                write(connectionTo(current), entry.getValue());
            }
            for (Map.Entry<NodeAddress, List<NodeCommand>> entry : commands.entrySet()) {
                current = entry.getKey();

                replies.put(
                        current, connectionTo(current).replies(entry.getValue().size()));
            }
            if (replies.values().stream().anyMatch(own -> !own.isEmpty())) {
                side.answeredAfter(System.nanoTime() - began);
            }
            return replies;
        } catch (IOException e) {
            close();
            throw Side.lost(Objects.requireNonNull(current), e);
        }
    }

    private static void write(DirectSocket connection, List<NodeCommand> commands) throws IOException {
        CommandBuffer buffer = new CommandBuffer();
        commands.forEach(buffer::add);
        long timeout = TIMEOUT_MILLIS + buffer.length() / BYTES_PER_MILLI;
        connection.timeout(timeout);
        // close the connection if a large write hangs: a socket has no write timeout, and a suspended server reads
        // nothing
        CompletableFuture<Void> written = new CompletableFuture<>();
        if (buffer.length() > BUFFERED_BYTES) {
            var unused = written.orTimeout(timeout, TimeUnit.MILLISECONDS).exceptionally(late -> {
                connection.close();
                return null;
            });
        }
        try {
            connection.write(buffer);
        } finally {
            written.complete(null);
        }
    }

    /** Asks these servers in one round trip. From then on, these replies answer the same questions, so use it only for links that live for a moment. */
    void askAhead(Collection<NodeAddress> servers, List<NodeCommand> questions) {
        exchange(each(servers, questions.toArray(NodeCommand[]::new))).forEach((server, replies) -> {
            Map<NodeCommand, NodeReply> known = askedAhead.computeIfAbsent(server, first -> new HashMap<>());
            IntStream.range(0, questions.size()).forEach(i -> known.put(questions.get(i), replies.get(i)));
        });
    }

    List<NodeReply> send(NodeAddress server, List<NodeCommand> commands) {
        Map<NodeCommand, NodeReply> known = askedAhead.get(server);
        if (known != null && known.keySet().containsAll(commands)) {
            return commands.stream()
                    .map(command -> Objects.requireNonNull(known.get(command)))
                    .toList();
        }
        return Objects.requireNonNull(exchange(Map.of(server, commands)).get(server));
    }

    /** Sends a command and returns its reply, even if that is an error. */
    NodeReply tryAsk(NodeAddress server, NodeCommand command) {
        return send(server, List.of(command)).getFirst();
    }

    /**
     * Returns the reply to COMMAND, or the error of a server that forbids it.
     *
     * @throws MigrationException for any other error
     */
    NodeReply commandTable(NodeAddress server) {
        NodeCommand table = NodeCommand.of("COMMAND");
        NodeReply reply = tryAsk(server, table);
        return reply instanceof NodeReply.Error error && !error.forbidsCommand() && !reply.isUnknownCommand()
                ? ask(server, table)
                : reply;
    }

    /** Sends a command to one database of a server, and returns any reply, also an error. */
    NodeReply tryAsk(NodeAddress server, int database, NodeCommand command) {
        return withoutSelect(server, database, send(server, withSelect(database, List.of(command))))
                .getFirst();
    }

    /**
     * Sends a command and returns its reply.
     *
     * @throws MigrationException also for an error reply
     */
    NodeReply ask(NodeAddress server, NodeCommand command) {
        return required(server, command, tryAsk(server, command));
    }

    /** Sends commands that change the servers themselves, and writes them into the audit log. All must succeed. */
    void change(Map<NodeAddress, List<NodeCommand>> commands) {
        commands.forEach((server, own) -> own.forEach(command -> {
            connectionTo(server);
            side.log(server, command);
        }));
        exchange(commands).forEach((server, replies) -> {
            List<NodeCommand> own = Objects.requireNonNull(commands.get(server));
            IntStream.range(0, own.size()).forEach(i -> required(server, own.get(i), replies.get(i)));
        });
    }

    /** Like {@link #change}, but as one transaction. */
    void transact(NodeAddress server, List<NodeCommand> commands) {
        connectionTo(server);
        commands.forEach(command -> side.log(server, command));
        List<NodeCommand> all = new ArrayList<>(commands);
        all.addFirst(Transaction.MULTI);
        all.add(Transaction.EXEC);
        List<NodeReply> replies =
                required(server, Transaction.EXEC, send(server, all).getLast()).items();
        IntStream.range(0, replies.size()).forEach(i -> required(server, commands.get(i), replies.get(i)));
    }

    /** Sends commands whose effect cannot be queried, and checks them with INFO commandstats. Returns a notice for each one that a server confirmed but did not count. */
    List<Notice> changeCounted(Collection<NodeAddress> servers, NodeCommand... commands) {
        Map<NodeAddress, List<NodeCommand>> question = each(servers, NodeCommand.of("INFO", "commandstats"));
        Map<NodeAddress, List<NodeReply>> before = exchange(question);
        change(each(servers, commands));
        List<Notice> doubts = new ArrayList<>();
        exchange(question).forEach((server, after) -> {
            for (NodeCommand command : commands) {
                if (calls(after, command) <= calls(Objects.requireNonNull(before.get(server)), command)) {
                    doubts.add(Notice.of(Notice.Kind.NOT_COUNTED, server.hostAndPort(), command.words()));
                }
            }
        });
        return doubts.stream().distinct().toList();
    }

    private static long calls(List<NodeReply> commandStats, NodeCommand command) {
        InfoReply info = InfoReply.of(commandStats.getFirst());
        // servers before 7.0 count all subcommands together
        return Stream.of(command.aclName(), command.name().toLowerCase(Locale.ROOT))
                .mapToLong(name -> info.part("cmdstat_" + name, "calls").orElse(0))
                .sum();
    }

    /** Pairs each server with these commands. */
    static Map<NodeAddress, List<NodeCommand>> each(Collection<NodeAddress> servers, NodeCommand... commands) {
        Map<NodeAddress, List<NodeCommand>> all = new LinkedHashMap<>();
        servers.forEach(server -> all.put(server, List.of(commands)));
        return all;
    }

    static NodeReply required(NodeAddress server, NodeCommand command, NodeReply reply) {
        if (reply instanceof NodeReply.Error error) {
            throw MigrationException.answered(server, command.name(), error);
        }
        return reply;
    }

    InfoReply info(NodeAddress server, String section) {
        return InfoReply.of(ask(server, NodeCommand.of("INFO", section)));
    }

    /** Asks the servers side by side. */
    Map<NodeAddress, InfoReply> infos(Collection<NodeAddress> servers, String section) {
        NodeCommand question = NodeCommand.of("INFO", section);
        Map<NodeAddress, InfoReply> infos = new LinkedHashMap<>();
        exchange(each(servers, question))
                .forEach((server, replies) ->
                        infos.put(server, InfoReply.of(required(server, question, replies.getFirst()))));
        return infos;
    }

    /** Returns a numeric configuration parameter, or empty if the server does not report it. */
    OptionalLong parameter(NodeAddress server, String name) {
        return parameter(tryAsk(server, NodeCommand.of("CONFIG", "GET", name)));
    }

    /** Reads the number in a reply to CONFIG GET. */
    static OptionalLong parameter(NodeReply reply) {
        return reply.items().stream()
                .skip(1)
                .flatMap(value -> value.text().stream())
                .filter(value -> value.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)
                .findFirst();
    }

    /** The commands, between a SELECT of the database and one of database 0. */
    static List<NodeCommand> withSelect(int database, List<NodeCommand> commands) {
        if (database == 0) {
            return commands;
        }
        List<NodeCommand> all = new ArrayList<>(List.of(Transaction.select(database)));
        all.addAll(commands);
        all.add(Transaction.select(0));
        return all;
    }

    /** The replies to the commands that were given to {@link #withSelect}. */
    static List<NodeReply> withoutSelect(NodeAddress server, int database, List<NodeReply> replies) {
        if (database == 0) {
            return replies;
        }
        required(server, Transaction.select(database), replies.getFirst());
        return replies.subList(1, replies.size() - 1);
    }

    /** Sends one command per key to the key's master. Errors are returned as replies; keys without a master are left out. */
    Map<Key, NodeReply> askEachKey(Layout layout, Collection<Key> keys, Function<Key, NodeCommand> question) {
        Map<Key, NodeReply> answers = HashMap.newHashMap(keys.size());

        each(
                layout,
                keys,
                key -> List.of(question.apply(key)),
                (master, key, replies) -> answers.put(key, replies.getFirst()));
        return answers;
    }

    /** Gets the replies to the commands for one key. */
    interface Answer {
        void take(NodeAddress master, Key key, List<NodeReply> replies);
    }

    /** Sends the same number of commands for each key to its master. */
    void each(Layout layout, Collection<Key> keys, Function<Key, List<NodeCommand>> questions, Answer answer) {
        keys.stream().collect(Collectors.groupingBy(Key::database)).forEach((database, all) -> {
            Map<NodeAddress, List<Key>> byMaster = new HashMap<>();
            all.forEach(key -> layout.masterOf(key.slot())
                    .ifPresent(master -> byMaster.computeIfAbsent(master.address(), any -> new ArrayList<>())
                            .add(key)));
            Map<NodeAddress, List<NodeCommand>> commands = new HashMap<>();
            byMaster.forEach((master, own) -> {
                List<NodeCommand> asked = new ArrayList<>();
                own.forEach(key -> asked.addAll(questions.apply(key)));
                commands.put(master, withSelect(database, asked));
            });
            exchange(commands).forEach((master, framed) -> {
                List<NodeReply> replies = withoutSelect(master, database, framed);
                List<Key> own = Objects.requireNonNull(byMaster.get(master));
                int each = replies.size() / own.size();
                for (int i = 0; i < own.size(); i++) {
                    answer.take(master, own.get(i), replies.subList(i * each, (i + 1) * each));
                }
            });
        });
    }

    /**
     * Scans the keys of several servers side by side, except the position keys, and passes them on in batches of one database each.
     *
     * @param findsStrings whether each batch comes with its string keys, which can be wrong for keys that change meanwhile
     */
    void scan(Collection<NodeAddress> servers, boolean findsStrings, BiConsumer<List<Key>, List<Key>> portion) {
        Map<Integer, Map<NodeAddress, String>> cursors = new TreeMap<>();
        infos(servers, "keyspace")
                .forEach((server, info) -> info.keysByDatabase()
                        .keySet()
                        .forEach(database -> cursors.computeIfAbsent(database, first -> new LinkedHashMap<>())
                                .put(server, "0")));
        cursors.forEach((database, open) -> {
            while (!open.isEmpty()) {
                List<Key> keys = new ArrayList<>();
                List<Key> strings = new ArrayList<>();
                int count = distance().scale(KEYS_PER_SCAN, Distance.MAX_SCAN_KEYS);
                int pages = count < Distance.MAX_SCAN_KEYS ? 1 : MAX_PAGES;
                for (int read = 0; read < pages && !open.isEmpty(); ) {
                    Map<NodeAddress, List<NodeCommand>> scans = new LinkedHashMap<>();
                    open.entrySet().stream()
                            .limit(pages)
                            .forEach(at -> scans.put(
                                    at.getKey(), withSelect(database, scans(at.getValue(), count, findsStrings))));
                    read += scans.size();
                    exchange(scans).forEach((server, framed) -> {
                        List<NodeReply> replies = withoutSelect(server, database, framed);
                        NodeReply page = required(server, NodeCommand.of("SCAN"), replies.getFirst());
                        open.put(server, page.items().getFirst().text().orElse("0"));
                        open.remove(server, "0");
                        keys.addAll(keys(database, page));
                        if (findsStrings) {
                            // servers before 6.0 refuse TYPE, so any key may be a string there
                            strings.addAll(keys(database, replies.getLast().isOk() ? replies.getLast() : page));
                        }
                    });
                }
                portion.accept(keys, strings);
            }
        });
    }

    private static List<NodeCommand> scans(String cursor, int count, boolean findsStrings) {
        NodeCommand all = NodeCommand.of("SCAN", cursor, "COUNT", count);
        return findsStrings
                ? List.of(all, NodeCommand.of("SCAN", cursor, "COUNT", count, "TYPE", "string"))
                : List.of(all);
    }

    /** The keys in a reply to SCAN, without the position keys. */
    static List<Key> keys(int database, NodeReply page) {
        return page.items().stream()
                .skip(1)
                .flatMap(names -> names.texts().stream())
                .filter(name -> !PositionKeys.contains(name))
                .map(name -> Key.of(database, name))
                .toList();
    }

    /** Closes all connections; the next command reconnects. Any thread may call this. */
    @Override
    public void close() {
        open.values().removeIf(connection -> {
            connection.close();
            return true;
        });
    }
}
