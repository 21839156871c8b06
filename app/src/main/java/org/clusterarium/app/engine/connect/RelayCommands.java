package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.deployment.SlotRelay.Load;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.NodeId;

/**
 * The commands of a {@link SlotRelay}, and the checks whether a server and its user support relaying. The Lua scripts are the files {@code relay-*.lua} beside this
 * class.
 */
public final class RelayCommands {
    /** Commands that check for relay support. Send them together and pass the replies to {@link #repliesShowSupport}. */
    public static final List<NodeCommand> SUPPORT_CHECKS = List.of(
            NodeCommand.of("COMMAND", "INFO", "watch", "cluster|setslot"),
            NodeCommand.of("EVAL", script("rights"), "0"));

    /**
     * The version check, for {@link #versionSupportsRelay}. Send it before the others: our scripts would count as those of clients
     * ({@link KnownDefect#TRANSACTIONS_TORN}).
     */
    public static final NodeCommand VERSION_CHECK = NodeCommand.of("INFO", "server");

    private static final byte[] READ = bytes(script("read"));
    private static final byte[] RELEASE = bytes(script("release"));
    private static final byte[] EVAL = bytes("EVAL");
    private static final byte[] RESTORE = bytes(SlotRelay.COPY.name());
    private static final byte[] NO_EXPIRY = bytes("0");
    private static final byte[] NO_KEYS = bytes("0");
    private static final byte[] GONE = {};

    private RelayCommands() {}

    /** Whether the replies show that the server and the user can relay. Servers before 7.0 do not report this, and count as unable. */
    public static boolean repliesShowSupport(List<NodeReply> replies) {
        return replies.size() == SUPPORT_CHECKS.size()
                && replies.get(0) instanceof NodeReply.Array commands
                && commands.items().stream().allMatch(NodeReply.Array.class::isInstance)
                && replies.get(1).equals(NodeReply.Text.OK);
    }

    /** Whether the server's version supports relaying. Java nodes are excluded on purpose, because labs are meant to show MIGRATE and ASK. */
    public static boolean versionSupportsRelay(NodeReply info) {
        InfoReply server = InfoReply.of(info);
        return server.text("clusterarium_version").isEmpty()
                && ReportedVersion.of(server)
                        .filter(version -> !KnownDefect.SETSLOT_WAITS.affects(version))
                        .isPresent();
    }

    /**
     * Whether a server could take part if this user had all rights.
     *
     * @param commands reply to the first of the {@link #SUPPORT_CHECKS}; the right to it may be what is missing
     */
    public static boolean isPossible(NodeReply commands) {
        return commands instanceof NodeReply.Error denied
                ? denied.code().equals("NOPERM")
                : commands instanceof NodeReply.Array known
                        && known.items().stream().allMatch(NodeReply.Array.class::isInstance);
    }

    /** Returns the two commands that WATCH and read the keys of a slot. Pass the second reply to {@link #copy}. */
    static List<NodeCommand> read(Load load) {
        Stream<byte[]> count = Stream.of(bytes(Integer.toString(load.keys().size())));
        return List.of(
                SlotRelay.command(bytes("WATCH"), load.keys()), eval(READ, Stream.concat(count, load.keys().stream())));
    }

    /**
     * Adds a RESTORE command to the target's buffer for each key that still existed when it was read.
     *
     * @param dumped converts a string value into its DUMP payload
     * @return the copied keys, one for each command; none if the read failed
     */
    static Load copy(Load load, NodeReply read, UnaryOperator<byte[]> dumped, CommandBuffer toTarget) {
        List<NodeReply> items = read.items();
        List<byte[]> copied = new ArrayList<>(load.keys().size());
        int next = 0;
        for (byte[] key : items.isEmpty() ? List.<byte[]>of() : load.keys()) {
            // an integer follows the value only if the key has a TTL; see relay-read.lua
            NodeReply value = items.get(next++);
            NodeReply ttl = next < items.size() ? items.get(next) : value;
            next += ttl instanceof NodeReply.Int ? 1 : 0;
            byte[] dump = value instanceof NodeReply.Text text ? dumped.apply(text.bytes()) : dump(value);
            if (dump.length > 0) {
                toTarget.begin(4);
                toTarget.word(RESTORE);
                toTarget.word(key);
                // as in MIGRATE: a TTL below one millisecond must not become 0, which means no expiry
                toTarget.word(
                        ttl instanceof NodeReply.Int left
                                ? bytes(Long.toString(Math.max(1, left.value())))
                                : NO_EXPIRY);
                toTarget.word(dump);
                copied.add(key);
            }
        }
        return new Load(load.slot(), copied);
    }

    /** Returns the DUMP payload, or an empty array if the key no longer existed. */
    private static byte[] dump(NodeReply value) {
        return value instanceof NodeReply.Array one && one.items().get(0) instanceof NodeReply.Text dump
                ? dump.bytes()
                : GONE;
    }

    /**
     * Returns the three commands that release slots at the source, unless a key has changed since it was read. Pass the last reply to {@link #outcomes}.
     *
     * @param copied all keys of the slots; keys that were missing at the read are still missing
     */
    static List<NodeCommand> release(NodeId owner, List<Load> copied) {
        Stream<byte[]> slots = copied.stream()
                .flatMap(one -> Stream.concat(
                        Stream.of(one.slot(), one.keys().size()).map(number -> bytes(Integer.toString(number))),
                        one.keys().stream()));
        return List.of(
                NodeCommand.of("MULTI"),
                eval(RELEASE, Stream.concat(Stream.of(NO_KEYS, bytes(owner.value())), slots)),
                NodeCommand.of("EXEC"));
    }

    /**
     * Returns the outcome of the release for each slot, in order. With {@link SlotRelay#DECLINED}, the copies are still at the target.
     *
     * @param exec the reply to EXEC
     */
    static List<NodeReply> outcomes(NodeReply exec, int slots) {
        List<NodeReply> left =
                exec.items().size() == 1 ? exec.items().getFirst().items() : List.of();
        return IntStream.range(0, slots)
                .mapToLong(i -> i < left.size() && left.get(i) instanceof NodeReply.Int keys ? keys.value() : -1)
                .mapToObj(keys -> keys < 0 ? SlotRelay.DECLINED : keys == 0 ? SlotRelay.DONE : SlotRelay.KEYS_LEFT)
                .toList();
    }

    /** @param arguments the number of keys first */
    private static NodeCommand eval(byte[] script, Stream<byte[]> arguments) {
        return SlotRelay.command(
                EVAL, Stream.concat(Stream.of(script), arguments).toList());
    }

    /** Loads a Lua script without its comments and indentation, because the server hashes the whole text for each slot. */
    private static String script(String name) {
        try (InputStream file =
                Objects.requireNonNull(RelayCommands.class.getResourceAsStream("relay-" + name + ".lua"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.startsWith("--"))
                    .collect(Collectors.joining(" "));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.UTF_8);
    }
}
