package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.DirectSocket;
import org.clusterarium.model.check.FenceCheck;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.migration.Transaction.Write;
import org.clusterarium.model.migration.WriteStop;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.text.QuotedWords;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * Stops the writes to servers before Redis 6.0, which have neither users nor CLIENT PAUSE WRITE. {@link WriteStop} lists the methods. None of them lets the
 * migration itself write there afterwards. Not thread-safe; each switch needs a new instance.
 */
final class OldServerFence {
    private static final String MIN_REPLICAS = "min-slaves-to-write";
    private static final String MAX_LAG = "min-slaves-max-lag";
    private static final String FULL_COVERAGE = "cluster-require-full-coverage";
    private static final NodeCommand KILL = NodeCommand.of("CLIENT", "KILL", "TYPE", "normal");

    private static final long ARRIVAL_MILLIS = 600;
    private static final Pattern MONITORED = Pattern.compile("\\+[0-9.]+ \\[(\\d+) \\S+] (.*)");

    private final Side side;
    private final Map<NodeAddress, Spool> spools;
    private final List<Write> unsent = new ArrayList<>();
    private final Map<Spool, Long> endPositions = new HashMap<>();
    private final Links links;
    private final Layout layout;
    private final WriteStop writeStop;
    private final Map<NodeAddress, List<NodeCommand>> undo = new LinkedHashMap<>();
    private final List<String> undoInWords = new ArrayList<>();

    /**
     * Reads the settings that it will change.
     *
     * @param spools the stream of each master that has one
     */
    OldServerFence(Side side, Links links, Layout layout, WriteStop writeStop, Map<NodeAddress, Spool> spools) {
        this.side = side;
        this.spools = spools;
        this.links = links;
        this.layout = layout;
        this.writeStop = writeStop;
        for (NodeAddress server : endsMasters() ? layout.addresses() : layout.servers()) {
            List<NodeCommand> commands = new ArrayList<>(
                    switch (writeStop) {
                        case DETACH ->
                            List.of(
                                    NodeCommand.of("SLAVEOF", "NO", "ONE"),
                                    restoreCommand(server, MIN_REPLICAS),
                                    restoreCommand(server, MAX_LAG));
                        case UNASSIGN -> List.of(restoreCommand(server, FULL_COVERAGE));
                        default -> List.of(restoreCommand(server, MIN_REPLICAS), restoreCommand(server, MAX_LAG));
                    });
            List<String> lines =
                    new ArrayList<>(commands.stream().map(OldServerFence::line).toList());
            if (writeStop == WriteStop.UNASSIGN) {
                commands.add(slots("ADDSLOTS", server));
                lines.add("CLUSTER ADDSLOTS with each of the slots " + slotsOf(server));
            }
            undo.put(server, commands);
            undoInWords.add(server.hostAndPort() + ": " + String.join(", ", lines));
        }
    }

    static String line(NodeCommand command) {
        return IntStream.range(0, command.size()).mapToObj(command::text).collect(Collectors.joining(" "));
    }

    /** Reads a setting, and returns the CONFIG SET that restores its current value. */
    private NodeCommand restoreCommand(NodeAddress server, String name) {
        List<NodeReply> pair =
                links.ask(server, NodeCommand.of("CONFIG", "GET", name)).items();
        return set(
                name,
                pair.stream()
                        .skip(1)
                        .flatMap(value -> value.text().stream())
                        .findFirst()
                        .orElseThrow(
                                () -> new MigrationException(Kind.REFUSED, server.hostAndPort(), "CONFIG GET", name)));
    }

    private static NodeCommand set(String name, String value) {
        return NodeCommand.of("CONFIG", "SET", name, value);
    }

    private SlotSet slotsOf(NodeAddress master) {
        return layout.masterAt(master).orElseThrow().slots();
    }

    private NodeCommand slots(String subcommand, NodeAddress master) {
        return NodeCommand.of(Stream.concat(
                        Stream.of("CLUSTER", subcommand),
                        slotsOf(master).stream().boxed())
                .toArray());
    }

    /** Whether the servers are no masters of their keys afterwards. Then only {@link #read} reaches the keys. */
    boolean endsMasters() {
        return writeStop == WriteStop.DETACH || writeStop == WriteStop.UNASSIGN;
    }

    /** The commands that make the servers writable again, for a user who must send them by hand. */
    Notice undoByHand(String name) {
        return Notice.of(Kind.UNDO_BY_HAND, name, String.join("; ", undoInWords));
    }

    /**
     * Stops the writes, and checks that each master refuses one.
     *
     * @throws MigrationException if one does not; the caller must then send the commands of {@link #undo}
     */
    void close() {
        Map<NodeAddress, List<NodeCommand>> commands = new LinkedHashMap<>();
        // KILL ends the transactions that clients have queued: their EXEC would still write
        undo.keySet()
                .forEach(server -> commands.put(
                        server,
                        writeStop == WriteStop.UNASSIGN
                                ? List.of(set(FULL_COVERAGE, "no"), slots("DELSLOTS", server))
                                : List.of(
                                        set(MAX_LAG, "10"),
                                        set(MIN_REPLICAS, Integer.toString(FenceCheck.WANTED_REPLICAS)),
                                        KILL)));
        links.change(commands);
        if (writeStop == WriteStop.DETACH) {
            detach(layout.addresses().getFirst());
        } else if (writeStop == WriteStop.UNASSIGN) {
            layout.addresses().forEach(this::recordEndPosition);
        }
        for (Layout.Master master : layout.masters()) {
            master.slots().stream().limit(1).forEach(slot -> {
                // test with a write that is harmless, because an application never has this key
                if (links.tryAsk(master.address(), NodeCommand.of("DEL", PositionKeys.of(slot)))
                        .isOk()) {
                    throw new MigrationException(
                            Kind.NO_EFFECT,
                            master.address().hostAndPort(),
                            commands.getOrDefault(master.address(), List.of(KILL))
                                    .getLast()
                                    .words());
                }
            });
        }
    }

    /** Whether a master has run its first script since the {@link WriteStop} was chosen. The next attempt chooses one that stops scripts. */
    boolean hasMissedScripts() {
        return writeStop == WriteStop.MIN_REPLICAS && InventoryReader.hasRunScripts(links, layout);
    }

    /**
     * Makes the master a replica of an unused address, and records its last commands with MONITOR. SLAVEOF drops the writes that are still buffered.
     * CLIENT PAUSE does not help, because other clients can run first when it ends (findings/pause-does-not-keep-the-order-of-clients.sh).
     */
    private void detach(NodeAddress master) {
        NodeCommand mark = NodeCommand.of("ECHO", UUID.randomUUID().toString());
        try (DirectSocket monitor = side.connect(master, "MONITOR")) {
            Links.required(master, NodeCommand.of("MONITOR"), monitor.ask(NodeCommand.of("MONITOR")));
            recordEndPosition(master);
            Pace.await(ARRIVAL_MILLIS, end()::isOnDisk);
            links.change(Map.of(
                    master,
                    List.of(NodeCommand.of("SLAVEOF", NodeInfo.NO_SERVER.host(), NodeInfo.NO_SERVER.port()), mark)));
            for (String line = monitor.line(); !line.contains(mark.text(1)); line = monitor.line()) {
                Matcher parts = MONITORED.matcher(line);
                if (!parts.matches()) {
                    throw new IOException("MONITOR has sent a line that this program cannot read");
                }
                unsent.add(new Write(
                        Integer.parseInt(parts.group(1)),
                        NodeCommand.sharing(QuotedWords.bytes(parts.group(2))),
                        List.of()));
            }
        } catch (IOException e) {
            throw Side.lost(master, e);
        }
    }

    private void recordEndPosition(NodeAddress master) {
        Optional.ofNullable(spools.get(master))
                .ifPresent(spool -> endPositions.put(spool, spool.positionOf(offset(master))));
    }

    private long offset(NodeAddress master) {
        return links.info(master, "replication")
                .number("master_repl_offset")
                .orElseThrow(
                        () -> new MigrationException(Kind.REFUSED, master.hostAndPort(), "INFO", "master_repl_offset"));
    }

    /** Returns the stream positions that include all writes before {@link #close}. Later writes are among {@link #unsent}. */
    Streams.Goal end() {
        return new Streams.Goal(layout, endPositions);
    }

    /** The commands that ran at the last moment, and that the stream may lack. They include reads, and the commands of scripts. */
    List<Write> unsent() {
        return unsent;
    }

    /** The stream of the master of a key. */
    Optional<Spool> spoolOf(KeyValue value) {
        return Optional.ofNullable(spools.get(value.master()));
    }

    /**
     * Reads a key after {@link #close}. In a cluster, the master takes the slot back only for this read: it runs the commands of one packet without a break.
     *
     * @throws MigrationException if the key cannot be read, or if the master has written meanwhile
     */
    KeyValue read(Key key, Inventory source) {
        NodeAddress master = layout.masterOf(key.slot()).orElseThrow().address();
        List<NodeCommand> questions = KeyValue.questions(key, source, false);
        int extraCommands = writeStop == WriteStop.UNASSIGN ? 2 : 0;
        if (extraCommands > 0) {
            questions.addAll(0, List.of(KeyValue.ROLE, NodeCommand.of("CLUSTER", "ADDSLOTS", key.slot())));
            questions.addAll(List.of(NodeCommand.of("CLUSTER", "DELSLOTS", key.slot()), KeyValue.ROLE));
        }
        List<NodeReply> replies = Links.withoutSelect(
                master, key.database(), links.send(master, Links.withSelect(key.database(), questions)));
        boolean isUnchanged =
                extraCommands == 0 || KeyValue.offset(replies.getFirst()).equals(KeyValue.offset(replies.getLast()));
        return KeyValue.of(master, key, replies.subList(extraCommands, replies.size() - extraCommands), source, false)
                .filter(any -> isUnchanged)
                .map(value -> new KeyValue(
                        master,
                        value.payload(),
                        value.expireAtMillis(),
                        value.isBlessed(),
                        OptionalLong.of(offset(master))))
                .orElseThrow(() -> new MigrationException(Kind.NOT_NOW, master.hostAndPort(), "DUMP"));
    }

    /** The commands that let the applications write again, for each server. The last one is sent first. */
    Map<NodeAddress, List<NodeCommand>> undo() {
        return undo;
    }
}
