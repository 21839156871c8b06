package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.StreamConsumer;
import org.clusterarium.embeddednode.data.keyspace.StreamEntry;
import org.clusterarium.embeddednode.data.keyspace.StreamGroup;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamPending;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** XINFO ({@code xinfoCommand}, t_stream.c). */
final class StreamInfoCommands {
    private static final long DEFAULT_COUNT = 10;

    private StreamInfoCommands() {}

    static List<CommandSpec> specs() {
        return HelpCommand.withHelp(
                "xinfo",
                command("xinfo|consumers", StreamInfoCommands::consumers),
                command("xinfo|groups", StreamInfoCommands::groups),
                command("xinfo|stream", StreamInfoCommands::stream));
    }

    private static StreamValue requireStream(CommandCall call) {
        StreamValue stream = TypedValues.read(call, call.args()[2], StreamValue.class);
        if (stream == null) {
            throw new CommandError("ERR no such key");
        }
        return stream;
    }

    private static void consumers(CommandCall call) {
        byte[][] args = call.args();
        StreamGroup group = requireStream(call).group(args[3]);
        if (group == null) {
            throw StreamGroupCommands.noGroup(args[2], args[3]);
        }
        ReplyWriter reply = call.reply();
        reply.array(group.consumers().size());
        for (StreamConsumer consumer : group.consumers()) {
            reply.map(3);
            reply.field("name", consumer.name());
            reply.field("pending", consumer.pending().size());
            reply.field("idle", Math.max(0, call.keyspace().nowMillis() - consumer.seenMillis()));
        }
    }

    private static void groups(CommandCall call) {
        StreamValue stream = requireStream(call);
        ReplyWriter reply = call.reply();
        reply.array(stream.groups().size());
        for (StreamGroup group : stream.groups()) {
            reply.map(6);
            reply.field("name", group.name());
            reply.field("consumers", group.consumers().size());
            reply.field("pending", group.pending().size());
            id(reply, "last-delivered-id", group.lastDelivered());
            progress(reply, stream, group);
        }
    }

    private static void id(ReplyWriter reply, String name, StreamId id) {
        reply.bulk(name);
        StreamReplies.id(reply, id);
    }

    private static void progress(ReplyWriter reply, StreamValue stream, StreamGroup group) {
        reply.bulk("entries-read");
        long read = group.entriesRead();
        integerOrNull(reply, read == StreamGroup.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(read));
        reply.bulk("lag");
        integerOrNull(reply, stream.lag(group));
    }

    private static void integerOrNull(ReplyWriter reply, OptionalLong value) {
        if (value.isEmpty()) {
            reply.nullBulk();
        } else {
            reply.integer(value.getAsLong());
        }
    }

    private static void stream(CommandCall call) {
        byte[][] args = call.args();
        StreamValue stream = requireStream(call);
        boolean full = args.length > 3;
        long count = full ? count(args) : 0;
        ReplyWriter reply = call.reply();
        reply.map(full ? 9 : 10);
        reply.field("length", stream.length());
        reply.field("radix-tree-keys", stream.nodes().size());
        reply.field("radix-tree-nodes", stream.radixTreeNodes());
        id(reply, "last-generated-id", stream.lastId());
        id(reply, "max-deleted-entry-id", stream.maxDeletedId());
        reply.field("entries-added", stream.entriesAdded());
        id(reply, "recorded-first-entry-id", stream.firstId());
        if (full) {
            reply.bulk("entries");
            StreamReplies.entries(reply, stream, StreamId.ZERO, StreamId.MAX, count, false);
            reply.bulk("groups");
            reply.array(stream.groups(), group -> full(reply, stream, group, count));
        } else {
            reply.field("groups", stream.groups().size());
            firstAndLastEntry(reply, stream);
        }
    }

    /** {@code FULL [COUNT count]}. */
    private static long count(byte[][] args) {
        boolean wellFormed = Arguments.is(args[3], "full")
                && (args.length == 4 || (args.length == 6 && Arguments.is(args[4], "count")));
        if (!wellFormed) {
            throw CommandError.subcommandSyntax("xinfo", args[1]);
        }
        long count = args.length == 4 ? DEFAULT_COUNT : Arguments.integer(args[5]);
        return count < 0 ? DEFAULT_COUNT : count;
    }

    private static void firstAndLastEntry(ReplyWriter reply, StreamValue stream) {
        reply.bulk("first-entry");
        if (stream.length() == 0) {
            reply.nullBulk();
        }
        stream.forward(StreamId.ZERO, StreamId.MAX, entry -> writeAndStop(reply, entry));
        reply.bulk("last-entry");
        if (stream.length() == 0) {
            reply.nullBulk();
        }
        stream.backward(StreamId.ZERO, StreamId.MAX, entry -> writeAndStop(reply, entry));
    }

    private static boolean writeAndStop(ReplyWriter reply, StreamEntry entry) {
        StreamReplies.entry(reply, entry);
        return false;
    }

    private static void full(ReplyWriter reply, StreamValue stream, StreamGroup group, long count) {
        reply.map(7);
        reply.field("name", group.name());
        id(reply, "last-delivered-id", group.lastDelivered());
        progress(reply, stream, group);
        reply.field("pel-count", group.pending().size());
        pending(reply, group.pending().values(), count, true);
        reply.bulk("consumers");
        reply.array(group.consumers().size());
        for (StreamConsumer consumer : group.consumers()) {
            reply.map(4);
            reply.field("name", consumer.name());
            reply.field("seen-time", consumer.seenMillis());
            reply.field("pel-count", consumer.pending().size());
            pending(reply, consumer.pending().values(), count, false);
        }
    }

    private static void pending(ReplyWriter reply, Collection<StreamPending> all, long count, boolean withConsumer) {
        long shown = count == 0 ? all.size() : Math.min(count, all.size());
        reply.bulk("pending");
        reply.array((int) shown);
        for (StreamPending pending : all) {
            if (shown-- == 0) {
                break;
            }
            reply.array(withConsumer ? 4 : 3);
            StreamReplies.id(reply, pending.id());
            if (withConsumer) {
                reply.bulk(pending.consumer().name());
            }
            reply.integer(pending.deliveredMillis());
            reply.integer(pending.deliveries());
        }
    }
}
