package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandError.refuseIf;
import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.jspecify.annotations.Nullable;

/** Commands that add, read and remove entries of streams (t_stream.c). */
final class StreamCommands {

    private StreamCommands() {}

    static List<CommandSpec> specs() {
        return List.of(
                command("xadd", StreamCommands::xadd),
                command("xlen", StreamCommands::xlen),
                command("xdel", StreamCommands::xdel),
                command("xtrim", StreamCommands::xtrim),
                command("xsetid", StreamCommands::xsetid),
                command("xrange", call -> range(call, false)),
                command("xrevrange", call -> range(call, true)));
    }

    private static void xadd(CommandCall call) {
        byte[][] args = call.args();
        TrimOptions options = TrimOptions.ofXadd(call);
        int words = args.length - options.end - 1;
        if (words < 2 || words % 2 == 1) {
            throw CommandError.arity("xadd");
        }
        StreamArguments.GivenId given = options.id;
        if (given != null && given.complete() && given.id().equals(StreamId.ZERO)) {
            throw new CommandError("ERR The ID specified in XADD must be greater than 0-0");
        }
        StreamValue stream = TypedValues.find(call, StreamValue.class);
        if (stream == null && options.onlyExisting) {
            call.reply().nullBulk();
            return;
        }
        StreamId id = newId(
                stream == null ? StreamId.ZERO : stream.lastId(),
                given,
                call.keyspace().nowMillis());
        refuseLarge(args, options.end + 1);
        if (stream == null) {
            stream = TypedValues.create(call, args[1], ValueFactory::stream);
        }
        stream.append(id, args, options.end + 1);
        call.changed(1);
        byte[] text = Arguments.bytes(id.toString());
        call.reply().bulk(text);
        call.db().event(EventClass.STREAM, "xadd", args[1]);
        if (options.isTrimming() && stream.trim(options.trim()) > 0) {
            call.db().event(EventClass.STREAM, "xtrim", args[1]);
        }
        boolean idIsExplicit = given != null && given.complete();
        // Propagates the generated id and the exact trim, so that replicas get the same stream.
        if (!idIsExplicit || options.isApproximate()) {
            byte[][] command = options.isApproximate() ? options.exact(args, stream) : args.clone();
            command[options.end] = idIsExplicit ? args[options.end] : text;
            call.propagateInstead(command);
        }
    }

    /** {@code streamAppendItem}: the id that a new entry gets. */
    private static StreamId newId(StreamId last, StreamArguments.@Nullable GivenId given, long now) {
        if (last.equals(StreamId.MAX)) {
            throw new CommandError("ERR The stream has exhausted the last possible ID, unable to add more items");
        }
        StreamId id = given == null ? generateId(last, now) : given.id();
        if (given != null && !given.complete() && id.millis() == last.millis()) {
            id = new StreamId(id.millis(), last.sequence() + 1);
        }
        if (id.compareTo(last) <= 0) {
            throw new CommandError("ERR The ID specified in XADD is equal or smaller than the target stream top item");
        }
        return id;
    }

    private static StreamId generateId(StreamId last, long now) {
        StreamId next = last.next();
        return Long.compareUnsigned(now, last.millis()) > 0 || next == null ? new StreamId(now, 0) : next;
    }

    private static void refuseLarge(byte[][] args, int from) {
        long bytes = 0;
        for (int i = from; i < args.length; i++) {
            bytes += args[i].length;
        }
        if (bytes > StreamValue.MAX_ENTRY_BYTES) {
            throw new CommandError("ERR Elements are too large to be stored");
        }
    }

    private static void xlen(CommandCall call) {
        StreamValue stream = TypedValues.read(call, StreamValue.class);
        call.reply().integer(stream == null ? 0 : stream.length());
    }

    private static void xdel(CommandCall call) {
        byte[][] args = call.args();
        StreamValue stream = TypedValues.find(call, StreamValue.class);
        if (stream == null) {
            call.reply().integer(0);
            return;
        }
        List<StreamId> ids = StreamArguments.ids(args, 2);
        int deleted = stream.delete(ids);
        call.changed(deleted);
        call.reply().integer(deleted);
    }

    private static void xtrim(CommandCall call) {
        byte[][] args = call.args();
        TrimOptions options = TrimOptions.ofXtrim(call);
        StreamValue stream = TypedValues.find(call, StreamValue.class);
        long removed = stream == null ? 0 : stream.trim(options.trim());
        if (stream != null && removed > 0) {
            call.changed((int) Math.min(Integer.MAX_VALUE, removed));
            if (options.isApproximate()) {
                call.propagateInstead(options.exact(args, stream));
            }
        }
        call.reply().integer(removed);
    }

    private static void xsetid(CommandCall call) {
        call.keepWatchers();
        byte[][] args = call.args();
        StreamId id = StreamArguments.id(args[2]);
        long added = -1;
        StreamId maxDeleted = StreamId.ZERO;
        for (int at = 3; at < args.length; at += 2) {
            if (Arguments.is(args[at], "entriesadded") && at + 1 < args.length) {
                added = Arguments.integer(args[at + 1]);
                refuseIf(added < 0, "ERR entries_added must be positive");
            } else if (Arguments.is(args[at], "maxdeletedid") && at + 1 < args.length) {
                maxDeleted = StreamArguments.id(args[at + 1]);
                refuseIf(
                        id.compareTo(maxDeleted) < 0,
                        "ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
            } else {
                throw CommandError.syntax();
            }
        }
        StreamValue stream = TypedValues.find(call, StreamValue.class);
        if (stream == null) {
            throw new CommandError("ERR no such key");
        }
        refuseIf(
                id.compareTo(stream.lastEntryId()) < 0,
                "ERR The ID specified in XSETID is smaller than the target stream top item");
        refuseIf(
                added >= 0 && stream.length() > added,
                "ERR The entries_added specified in XSETID is smaller than the target stream length");
        stream.set(
                id,
                maxDeleted.equals(StreamId.ZERO) ? stream.maxDeletedId() : maxDeleted,
                added < 0 ? stream.entriesAdded() : added);
        call.changed(1);
        call.reply().ok();
    }

    private static void range(CommandCall call, boolean reverse) {
        byte[][] args = call.args();
        StreamId from = StreamArguments.from(args[reverse ? 3 : 2]);
        StreamId to = StreamArguments.to(args[reverse ? 2 : 3]);
        long count = -1;
        for (int at = 4; at < args.length; at += 2) {
            if (!Arguments.is(args[at], "count") || at + 1 == args.length) {
                throw CommandError.syntax();
            }
            count = Math.max(0, Arguments.integer(args[at + 1]));
        }
        StreamValue stream = TypedValues.read(call, StreamValue.class);
        if (stream == null) {
            call.reply().array(0);
        } else if (count == 0) {
            call.reply().nullArray();
        } else {
            StreamReplies.entries(call.reply(), stream, from, to, Math.max(0, count), reverse);
        }
    }
}
