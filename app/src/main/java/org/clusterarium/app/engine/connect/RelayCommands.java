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
 * The commands of a {@link SlotRelay}, and the questions whether a server and its user can take part. The Lua scripts are the files {@code relay-*.lua}
 * beside this class.
 */
public final class RelayCommands {
    /** To be sent together; {@link #shownBy} takes the replies. */
    public static final List<NodeCommand> QUESTIONS = List.of(
            NodeCommand.of("COMMAND", "INFO", "watch", "cluster|setslot"),
            NodeCommand.of("EVAL", script("rights"), "0"));

    /** To be asked before: {@link #versionSupportsRelay} takes the reply. Scripts of ours would count as those of clients ({@link KnownDefect#TRANSACTIONS_TORN}). */
    public static final NodeCommand FIRST_QUESTION = NodeCommand.of("INFO", "server");

    private static final byte[] READ = bytes(script("read"));
    private static final byte[] RELEASE = bytes(script("release"));
    private static final byte[] EVAL = bytes("EVAL");
    private static final byte[] RESTORE = bytes(SlotRelay.COPY.name());
    private static final byte[] FOREVER = bytes("0");
    private static final byte[] NO_KEYS = bytes("0");
    private static final byte[] GONE = {};

    private RelayCommands() {}

    /** Servers before 7.0 do not tell, and are taken for such as cannot. */
    public static boolean shownBy(List<NodeReply> replies) {
        return replies.size() == QUESTIONS.size()
                && replies.get(0) instanceof NodeReply.Array commands
                && commands.items().stream().allMatch(NodeReply.Array.class::isInstance)
                && replies.get(1).equals(NodeReply.Text.OK);
    }

    /** Whether its version can take part at all. Java nodes could, but labs are there to show MIGRATE and ASK. */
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
     * @param commands reply to the first of the {@link #QUESTIONS}; the right to it may be what is missing
     */
    public static boolean isPossible(NodeReply commands) {
        return commands instanceof NodeReply.Error denied
                ? denied.code().equals("NOPERM")
                : commands instanceof NodeReply.Array known
                        && known.items().stream().allMatch(NodeReply.Array.class::isInstance);
    }

    /** Begins to watch the keys and reads them; two replies, of which {@link #copy} takes the second. */
    static List<NodeCommand> read(Load load) {
        Stream<byte[]> count = Stream.of(bytes(Integer.toString(load.keys().size())));
        return List.of(
                SlotRelay.command(bytes("WATCH"), load.keys()), eval(READ, Stream.concat(count, load.keys().stream())));
    }

    /**
     * Adds what the target has to be told for copies of all keys that there were.
     *
     * @param dumped what DUMP would say of a string
     * @return the keys, one command for each; none if there are none to be had
     */
    static Load copy(Load load, NodeReply read, UnaryOperator<byte[]> dumped, CommandBuffer toTarget) {
        List<NodeReply> items = read.items();
        List<byte[]> copied = new ArrayList<>(load.keys().size());
        int next = 0;
        for (byte[] key : items.isEmpty() ? List.<byte[]>of() : load.keys()) {
            NodeReply value = items.get(next++);
            NodeReply life = next < items.size() ? items.get(next) : value;
            next += life instanceof NodeReply.Int ? 1 : 0;
            byte[] dump = value instanceof NodeReply.Text text ? dumped.apply(text.bytes()) : dump(value);
            if (dump.length > 0) {
                toTarget.begin(4);
                toTarget.word(RESTORE);
                toTarget.word(key);
                // as MIGRATE does: what has less than a millisecond left shall not live for ever
                toTarget.word(
                        life instanceof NodeReply.Int left ? bytes(Long.toString(Math.max(1, left.value()))) : FOREVER);
                toTarget.word(dump);
                copied.add(key);
            }
        }
        return new Load(load.slot(), copied);
    }

    /** Empty for a key that was gone. */
    private static byte[] dump(NodeReply value) {
        return value instanceof NodeReply.Array one && one.items().get(0) instanceof NodeReply.Text dump
                ? dump.bytes()
                : GONE;
    }

    /**
     * Lets slots go, unless a key has changed since it was read; three replies, of which {@link #outcomes} takes the last.
     *
     * @param copied all keys that they had; those that were gone when they were read still are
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
     * What became of slots that were to be released, in their order; {@link SlotRelay#DECLINED} leaves copies at the target.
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

    /** Without comments and indents, because the server hashes the whole text for each slot. */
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
