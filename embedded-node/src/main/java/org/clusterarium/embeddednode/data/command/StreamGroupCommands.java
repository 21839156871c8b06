package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.StreamConsumer;
import org.clusterarium.embeddednode.data.keyspace.StreamGroup;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamPending;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** XGROUP, XACK and XPENDING (t_stream.c). */
final class StreamGroupCommands {
    private static final int MAX_CREATE_ARGUMENTS = 8;

    private StreamGroupCommands() {}

    static List<CommandSpec> specs() {
        List<CommandSpec> rows = new ArrayList<>(HelpCommand.withHelp(
                "xgroup",
                command("xgroup|create", StreamGroupCommands::create),
                command("xgroup|setid", StreamGroupCommands::setId),
                command("xgroup|destroy", StreamGroupCommands::destroy),
                command("xgroup|createconsumer", StreamGroupCommands::createConsumer),
                command("xgroup|delconsumer", StreamGroupCommands::deleteConsumer)));
        rows.add(command("xack", StreamGroupCommands::acknowledge));
        rows.add(command("xpending", StreamGroupCommands::pending));
        return rows;
    }

    private static StreamValue stream(CommandCall call) {
        StreamValue stream = TypedValues.find(call, call.args()[2], StreamValue.class);
        if (stream == null) {
            throw new CommandError("ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may "
                    + "want to use the MKSTREAM option to create an empty stream automatically.");
        }
        return stream;
    }

    private static StreamGroup group(CommandCall call, StreamValue stream) {
        byte[][] args = call.args();
        StreamGroup group = stream.group(args[3]);
        if (group == null) {
            throw noGroup(args[2], args[3]);
        }
        return group;
    }

    static CommandError noGroup(byte[] key, byte[] group) {
        return new CommandError("NOGROUP No such consumer group '" + Arguments.text(group) + "' for key name '"
                + Arguments.text(key) + "'");
    }

    /** {@code [MKSTREAM] [ENTRIESREAD entries-read]}. */
    private record Options(boolean makeStream, long entriesRead) {
        static Options of(byte[][] args, boolean create) {
            boolean makeStream = false;
            long read = StreamGroup.UNKNOWN;
            for (int at = 5; at < args.length; at++) {
                if (create && Arguments.is(args[at], "mkstream")) {
                    makeStream = true;
                } else if (Arguments.is(args[at], "entriesread") && at + 1 < args.length) {
                    read = Arguments.integer(args[++at]);
                    if (read < 0 && read != StreamGroup.UNKNOWN) {
                        throw new CommandError("ERR value for ENTRIESREAD must be positive or -1");
                    }
                } else {
                    throw CommandError.subcommandSyntax("xgroup", args[1]);
                }
            }
            return new Options(makeStream, read);
        }
    }

    private static void create(CommandCall call) {
        byte[][] args = call.args();
        Options options = Options.of(args, true);
        StreamValue stream = options.makeStream() ? TypedValues.find(call, args[2], StreamValue.class) : stream(call);
        if (args.length > MAX_CREATE_ARGUMENTS) {
            throw CommandError.subcommandSyntax("xgroup", args[1]);
        }
        boolean atLastId = args[4].length == 1 && args[4][0] == '$';
        StreamId id = atLastId ? lastId(stream) : StreamArguments.id(args[4]);
        if (stream == null) {
            stream = TypedValues.create(call, args[2], ValueFactory::stream);
        } else {
            call.keepWatchers();
        }
        if (stream.group(args[3]) != null) {
            throw new CommandError("BUSYGROUP Consumer Group name already exists");
        }
        stream.addGroup(args[3], id, options.entriesRead());
        call.changed(1);
        call.reply().ok();
    }

    private static StreamId lastId(@Nullable StreamValue stream) {
        return stream == null ? StreamId.ZERO : stream.lastId();
    }

    private static void setId(CommandCall call) {
        call.keepWatchers();
        byte[][] args = call.args();
        Options options = Options.of(args, false);
        StreamValue stream = stream(call);
        StreamGroup group = group(call, stream);
        if (args.length != 5 && args.length != 7) {
            throw CommandError.subcommandSyntax("xgroup", args[1]);
        }
        boolean atLastId = args[4].length == 1 && args[4][0] == '$';
        group.readTo(atLastId ? stream.lastId() : StreamArguments.idOrEdge(args[4], 0), options.entriesRead());
        call.changed(1);
        call.reply().ok();
    }

    private static void destroy(CommandCall call) {
        call.keepWatchers();
        boolean existed = stream(call).removeGroup(call.args()[3]);
        call.changed(existed ? 1 : 0);
        call.reply().integer(existed ? 1 : 0);
    }

    private static void createConsumer(CommandCall call) {
        call.keepWatchers();
        StreamGroup group = group(call, stream(call));
        boolean isNew = group.consumer(call.args()[4]) == null;
        if (isNew) {
            group.addConsumer(call.args()[4], call.keyspace().nowMillis());
            call.changed(1);
        }
        call.reply().integer(isNew ? 1 : 0);
    }

    private static void deleteConsumer(CommandCall call) {
        call.keepWatchers();
        StreamGroup group = group(call, stream(call));
        StreamConsumer consumer = group.consumer(call.args()[4]);
        int pending = 0;
        if (consumer != null) {
            pending = consumer.pending().size();
            group.removeConsumer(consumer);
            call.changed(1);
        }
        call.reply().integer(pending);
    }

    private static void acknowledge(CommandCall call) {
        call.keepWatchers();
        byte[][] args = call.args();
        StreamGroup group = StreamReplies.group(TypedValues.read(call, StreamValue.class), args[2]);
        if (group == null) {
            call.reply().integer(0);
            return;
        }
        List<StreamId> ids = StreamArguments.ids(args, 3);
        int acknowledged = 0;
        for (StreamId id : ids) {
            acknowledged += group.acknowledge(id) ? 1 : 0;
        }
        call.changed(acknowledged);
        call.reply().integer(acknowledged);
    }

    /** {@code [IDLE idle] start end count [consumer]}; the consumer array holds one name, or none to list all consumers. */
    private record Range(StreamId from, StreamId to, long count, long minIdleMillis, byte[][] consumer) {
        static Range of(byte[][] args) {
            int at = 3;
            long idle = 0;
            if (Arguments.is(args[3], "idle")) {
                idle = Arguments.integer(args[4]);
                if (args.length < 8) {
                    throw CommandError.syntax();
                }
                at = 5;
            }
            long count = Math.max(0, Arguments.integer(args[at + 2]));
            StreamId from = StreamArguments.from(args[at]);
            StreamId to = StreamArguments.to(args[at + 1]);
            byte[][] consumer = at + 3 < args.length ? new byte[][] {args[at + 3]} : new byte[0][];
            return new Range(from, to, count, idle, consumer);
        }
    }

    private static void pending(CommandCall call) {
        byte[][] args = call.args();
        if (args.length != 3 && (args.length < 6 || args.length > 9)) {
            throw CommandError.syntax();
        }
        Range range = args.length == 3 ? null : Range.of(args);
        StreamGroup group = StreamReplies.group(TypedValues.read(call, StreamValue.class), args[2]);
        if (group == null) {
            throw StreamReplies.noGroup(args[1], args[2]);
        }
        if (range == null) {
            summary(call.reply(), group);
            return;
        }
        NavigableMap<StreamId, StreamPending> pending = group.pending();
        for (byte[] name : range.consumer()) {
            StreamConsumer consumer = group.consumer(name);
            if (consumer == null) {
                call.reply().array(0);
                return;
            }
            pending = consumer.pending();
        }
        list(call, pending, range);
    }

    private static void summary(ReplyWriter reply, StreamGroup group) {
        reply.array(4);
        reply.integer(group.pending().size());
        if (group.pending().isEmpty()) {
            reply.nullBulk();
            reply.nullBulk();
            reply.nullArray();
            return;
        }
        StreamReplies.id(reply, group.pending().firstKey());
        StreamReplies.id(reply, group.pending().lastKey());
        int mark = reply.length();
        int shown = 0;
        for (StreamConsumer consumer : group.consumers()) {
            if (!consumer.pending().isEmpty()) {
                reply.array(2);
                reply.bulk(consumer.name());
                reply.bulk(Integer.toString(consumer.pending().size()));
                shown++;
            }
        }
        reply.arrayAt(mark, shown);
    }

    private static void list(CommandCall call, NavigableMap<StreamId, StreamPending> pending, Range range) {
        ReplyWriter reply = call.reply();
        int mark = reply.length();
        int shown = 0;
        for (StreamPending entry : pending.tailMap(range.from(), true).values()) {
            if (shown == range.count() || entry.id().compareTo(range.to()) > 0) {
                break;
            }
            long idle = call.keyspace().nowMillis() - entry.deliveredMillis();
            if (range.minIdleMillis() != 0 && idle < range.minIdleMillis()) {
                continue;
            }
            reply.array(4);
            StreamReplies.id(reply, entry.id());
            reply.bulk(entry.consumer().name());
            reply.integer(Math.max(0, idle));
            reply.integer(entry.deliveries());
            shown++;
        }
        reply.arrayAt(mark, shown);
    }
}
