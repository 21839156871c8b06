package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.ExpiryMode;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** The DEBUG sub-commands that tools and test suites need. They do not imitate redis-server's internals. */
public final class DebugCommands {
    private static final double MICROS_PER_SECOND = 1_000_000;
    private static final double MAX_SECONDS = 3600 * 24;
    private static final int ANY_NUMBER = -1;

    /**
     * A DEBUG sub-command.
     *
     * @param arguments how many arguments follow its name
     */
    private record Subcommand(String name, int arguments, String help, Consumer<CommandCall> handler) {
        boolean matches(byte[][] args) {
            return Arguments.is(args[1], name) && (arguments == ANY_NUMBER || args.length == 2 + arguments);
        }
    }

    private final NodeEnvironment node;
    private final Databases keyspace;
    private final Function<byte[], String> sha1;
    private boolean isAllowedInScripts;
    private final List<Subcommand> subcommands = List.of(
            new Subcommand("digest", 0, ": A digest of all keys.", this::digest),
            new Subcommand("digest-value", ANY_NUMBER, " <key> ...: A digest of each value.", this::digestValues),
            new Subcommand("help", 0, ": This text.", this::help),
            new Subcommand("loadaof", 0, ": Replace all keys by those of the AOF.", call -> reload(call, true)),
            new Subcommand("log", 1, " <message>: Write to the log.", this::log),
            new Subcommand("object", 1, " <key>: Encoding and size of a value, also of an expired one.", this::object),
            new Subcommand(
                    "populate",
                    ANY_NUMBER,
                    " <count> [<prefix> [<size>]]: Make string keys, on this node only.",
                    this::populate),
            new Subcommand("protocol", 1, " <type>: A reply of that type.", ProtocolSamples::reply),
            new Subcommand(
                    "quicklist-packed-threshold",
                    1,
                    " <size>: No effect, because lists have only one form.",
                    call -> call.reply().ok()),
            new Subcommand("reload", 0, ": Save the RDB file and load it.", call -> reload(call, false)),
            new Subcommand(
                    "set-active-expire", 1, " <0|1>: With 0, keys expire only when used.", this::setActiveExpire),
            new Subcommand(
                    "set-disable-deny-scripts", 1, " <0|1>: With 1, scripts may send DEBUG.", this::allowInScripts),
            new Subcommand("sleep", 1, " <seconds>: Stop the node. Decimals allowed.", this::sleep));

    /**
     * Creates the commands.
     *
     * @param sha1 computes a SHA-1 hash as hexadecimal digits
     */
    public DebugCommands(NodeEnvironment node, Databases keyspace, Function<byte[], String> sha1) {
        this.node = node;
        this.keyspace = keyspace;
        this.sha1 = sha1;
    }

    public List<CommandSpec> debugSpecs() {
        return List.of(command("debug", this::debug));
    }

    /** Whether a script may send this command, although its flags forbid that. */
    public boolean allowsInScripts(Command command) {
        return isAllowedInScripts && command.spec().name().equals("debug");
    }

    private void allowInScripts(CommandCall call) {
        isAllowedInScripts = Arguments.integer(call.args()[2]) != 0;
        call.reply().ok();
    }

    private void debug(CommandCall call) {
        String allowed = node.config().get(Directives.ENABLE_DEBUG_COMMAND);
        boolean local = Client.isLoopback(call.client().remoteAddress());
        if (!allowed.equals("yes") && !(allowed.equals("local") && local)) {
            throw new CommandError(
                    "ERR DEBUG command not allowed. If the enable-debug-command option is set to \"local\", you can run it from a "
                            + "local connection, otherwise you need to set this option in the configuration file, and then restart the server.");
        }
        subcommands.stream()
                .filter(subcommand -> subcommand.matches(call.args()))
                .findFirst()
                .orElseThrow(() -> CommandError.subcommandSyntax("debug", call.args()[1]))
                .handler()
                .accept(call);
    }

    private void help(CommandCall call) {
        call.reply()
                .array(
                        subcommands,
                        subcommand -> call.reply().simple("DEBUG " + subcommand.name() + subcommand.help()));
    }

    private void digest(CommandCall call) {
        call.reply().simple(new DatasetDigest(sha1).ofAll(keyspace));
    }

    private void digestValues(CommandCall call) {
        Database database = call.db();
        List<String> digests = Arrays.stream(call.args(), 2, call.args().length)
                .map(key -> new DatasetDigest(sha1).ofValue(database, database.peek(key)))
                .toList();
        call.reply().array(digests, call.reply()::simple);
    }

    private void object(CommandCall call) {
        keyspace.mode(ExpiryMode.IGNORE);
        Entry entry = call.db().peek(call.args()[2]);
        if (entry == null) {
            throw new CommandError("ERR no such key");
        }
        call.reply().simple("Value refcount:1 encoding:" + entry.value().encoding() + " memory:" + entry.memoryBytes());
    }

    private void populate(CommandCall call) {
        byte[][] args = call.args();
        if (args.length < 3 || args.length > 5) {
            throw CommandError.subcommandSyntax("debug", args[1]);
        }
        long count = Arguments.integer(args[2]);
        String prefix = args.length > 3 ? Arguments.text(args[3]) : "key";
        long size = args.length > 4 ? Arguments.integer(args[4]) : 0;
        if (count < 0 || size < 0 || size > node.config().get(Directives.PROTO_MAX_BULK_LEN)) {
            throw new CommandError("ERR value is out of range, must be positive");
        }
        Database database = call.db();
        for (long number = 0; number < count; number++) {
            byte[] key = Arguments.bytes(prefix + ":" + number);
            byte[] value = Arguments.bytes("value:" + number);
            if (database.peek(key) == null) {
                database.set(key, new StringValue(size == 0 ? value : Arrays.copyOf(value, (int) size)));
            }
        }
        call.reply().ok();
    }

    private void reload(CommandCall call, boolean fromAof) {
        if (call.inTransaction()) {
            throw new CommandError("ERR This node cannot load its files inside a transaction");
        }
        node.persistence().reload(call.client(), fromAof);
    }

    private void log(CommandCall call) {
        node.log(LogLevel.WARNING, "DEBUG LOG: " + Arguments.text(call.args()[2]));
        call.reply().ok();
    }

    private void setActiveExpire(CommandCall call) {
        keyspace.expireActively(Arguments.integer(call.args()[2]) != 0);
        call.reply().ok();
    }

    private void sleep(CommandCall call) {
        double seconds;
        try {
            seconds = Double.parseDouble(Arguments.text(call.args()[2]));
        } catch (NumberFormatException e) {
            seconds = 0;
        }
        if (!(seconds >= 0 && seconds <= MAX_SECONDS)) {
            throw CommandError.syntax();
        }
        long micros = (long) (seconds * MICROS_PER_SECOND);
        node.emit(new Effect.Sleep(micros));
        call.sleeps(micros);
        call.reply().ok();
    }

    /** DEBUG PROTOCOL: a fixed reply of each type of RESP3. Client libraries test their parsers with them. */
    static final class ProtocolSamples {
        private static final String BIG_NUMBER = "1234567999999999999999999999999999999";

        private ProtocolSamples() {}

        static void reply(CommandCall call) {
            ReplyWriter reply = call.reply();
            String type = Arguments.lowerCase(call.args()[2]);
            switch (type) {
                case "string" -> reply.bulk("Hello World");
                case "integer" -> reply.integer(12345);
                case "double" -> reply.floating(3.141);
                case "bignum" -> either(reply, "$" + BIG_NUMBER.length() + "\r\n" + BIG_NUMBER, "(" + BIG_NUMBER);
                case "null" -> reply.nullBulk();
                case "array", "set" -> {
                    IntConsumer header = type.equals("set") ? reply::set : reply::array;
                    header.accept(3);
                    IntStream.range(0, 3).forEach(reply::integer);
                }
                case "map" -> {
                    reply.map(3);
                    IntStream.range(0, 3).forEach(key -> {
                        reply.integer(key);
                        writeBoolean(reply, key == 1);
                    });
                }
                case "attrib" -> attribute(reply);
                case "push" -> push(reply);
                case "true", "false" -> writeBoolean(reply, type.equals("true"));
                case "verbatim" -> reply.verbatim("This is a verbatim\nstring");
                default ->
                    throw new CommandError("ERR Wrong protocol type name. Please use one of the following: "
                            + "string|integer|double|bignum|null|array|set|map|attrib|push|verbatim|true|false");
            }
        }

        private static void writeBoolean(ReplyWriter reply, boolean value) {
            either(reply, value ? ":1" : ":0", value ? "#t" : "#f");
        }

        private static void either(ReplyWriter reply, String resp2, String resp3) {
            reply.raw(Arguments.bytes((reply.protocol() == 2 ? resp2 : resp3) + "\r\n"));
        }

        private static void attribute(ReplyWriter reply) {
            if (reply.protocol() == 3) {
                reply.raw(Arguments.bytes("|1\r\n"));
                reply.bulk("key-popularity");
                reply.array(2);
                reply.field("key:123", 90);
            }
            reply.bulk("Some real reply following the attribute");
        }

        private static void push(ReplyWriter reply) {
            if (reply.protocol() == 2) {
                throw new CommandError("ERR RESP2 is not supported by this command");
            }
            reply.push(2);
            reply.field("server-cpu-usage", 42);
            reply.bulk("Some real reply following the push reply");
        }
    }
}
