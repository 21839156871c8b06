package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.StreamConsumer;
import org.clusterarium.embeddednode.data.keyspace.StreamGroup;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamPending;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.data.keyspace.ValueType;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** XREAD and XREADGROUP, which wait for new entries if asked to ({@code xreadCommand}, t_stream.c). */
final class StreamReadCommands {
    private final NodeEnvironment node;
    private final BlockedClients blocked;

    StreamReadCommands(NodeEnvironment node, BlockedClients blocked) {
        this.node = node;
        this.blocked = blocked;
    }

    List<CommandSpec> specs() {
        return List.of(
                command("xread", StreamsKeyword.from(1), call -> read(call, false)),
                command("xreadgroup", StreamsKeyword.from(4), call -> read(call, true)));
    }

    /** One stream of a call, with the id to read after. {@link StreamId#MAX} stands for {@code >}, the group's undelivered entries. */
    private record Source(
            byte[] key,
            @Nullable StreamValue stream,
            @Nullable StreamGroup group,
            StreamId after) {}

    private void read(CommandCall call, boolean isXreadgroup) {
        call.keepWatchers();
        StreamReadOptions options = StreamReadOptions.of(call.args(), isXreadgroup, node.nowMillis());
        if (options.blockMillis >= 0
                && call.client().scriptCaller != null
                && !node.config().get(Directives.ANSWER_AS).isNewerThanRedis7()) {
            throw new CommandError(
                    "ERR " + Arguments.text(call.args()[0]) + " command is not allowed with BLOCK option from scripts");
        }
        List<Source> sources = sources(call, options);
        ReplyWriter reply = call.reply();
        int mark = reply.length();
        int served = 0;
        boolean propagates = false;
        for (Source source : sources) {
            StreamGroup group = source.group();
            if (source.stream() != null && group != null) {
                Delivery delivery = new Delivery(call, options, source.key(), source.stream(), group);
                served += delivery.serve(source.after()) ? 1 : 0;
                propagates |= delivery.propagated;
            } else if (source.stream() != null && source.stream().lastEntryId().compareTo(source.after()) > 0) {
                writeStreamKey(reply, source.key());
                writeEntriesAfter(reply, source.stream(), source.after(), options.count);
                served++;
            }
        }
        if (isXreadgroup && !propagates) {
            call.propagateNothing();
        }
        if (served > 0) {
            reply.mapAt(mark, served);
        } else if (options.blockMillis >= 0) {
            blocked.await(
                    call,
                    Arrays.asList(call.args()).subList(options.first, options.first + options.streams),
                    ValueType.STREAM,
                    options.blockMillis,
                    new Wait(options, sources));
        } else {
            reply.nullArray();
        }
    }

    private List<Source> sources(CommandCall call, StreamReadOptions options) {
        byte[][] args = call.args();
        List<Source> sources = new ArrayList<>();
        for (int at = options.first; at < options.first + options.streams; at++) {
            StreamValue stream = TypedValues.read(call, args[at], StreamValue.class);
            StreamGroup group = null;
            if (options.group != null) {
                group = StreamReplies.group(stream, options.group);
                if (group == null) {
                    throw new CommandError(
                            StreamReplies.noGroup(args[at], options.group).text() + " in XREADGROUP with GROUP option");
                }
            }
            StreamId after = parseAfterId(args[at + options.streams], stream, group != null);
            sources.add(new Source(args[at], stream, group, after));
        }
        return sources;
    }

    private static StreamId parseAfterId(byte[] argument, @Nullable StreamValue stream, boolean grouped) {
        if (argument.length == 1 && argument[0] == '$') {
            if (grouped) {
                throw new CommandError(
                        "ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the history of "
                                + "this consumer by specifying a proper ID, or use the > ID to get new messages. The $ ID would "
                                + "just return an empty result set.");
            }
            return stream == null ? StreamId.ZERO : stream.lastId();
        }
        if (argument.length == 1 && argument[0] == '>') {
            if (!grouped) {
                throw new CommandError("ERR The > ID can be specified only when calling XREADGROUP using the GROUP "
                        + "<group> <consumer> option.");
            }
            return StreamId.MAX;
        }
        return StreamArguments.id(argument);
    }

    /** Begins one stream's part of the reply with its key: a map key in RESP3, a two-element array in RESP2. */
    private static void writeStreamKey(ReplyWriter reply, byte[] key) {
        if (reply.protocol() == 2) {
            reply.array(2);
        }
        reply.bulk(key);
    }

    private static void writeEntriesAfter(ReplyWriter reply, StreamValue stream, StreamId after, long count) {
        StreamId from = after.next();
        StreamReplies.entries(reply, stream, from == null ? StreamId.MAX : from, StreamId.MAX, count, false);
    }

    /** Delivers entries of one stream to the consumer of an XREADGROUP. */
    private final class Delivery {
        private final CommandCall call;
        private final StreamReadOptions options;
        private final byte[] key;
        private final StreamValue stream;
        private final StreamGroup group;
        private boolean propagated;

        Delivery(CommandCall call, StreamReadOptions options, byte[] key, StreamValue stream, StreamGroup group) {
            this.call = call;
            this.options = options;
            this.key = key;
            this.stream = stream;
            this.group = group;
        }

        /** Replies with new entries for {@code >}, otherwise with the consumer's pending entries. Returns whether it wrote a reply. */
        boolean serve(StreamId after) {
            boolean isHistory = !after.equals(StreamId.MAX);
            if (!isHistory && stream.lastEntryId().compareTo(group.lastDelivered()) <= 0) {
                return false;
            }
            writeStreamKey(call.reply(), key);
            StreamConsumer consumer = consumer();
            if (isHistory) {
                replyWithHistory(consumer, after);
            } else {
                deliverNewEntries(consumer);
            }
            call.changed(1);
            return true;
        }

        private StreamConsumer consumer() {
            StreamConsumer consumer = group.consumer(options.consumer);
            if (consumer == null) {
                consumer = group.addConsumer(options.consumer, node.nowMillis());
                call.keyspace().event(call.client().db, EventClass.STREAM, "xgroup-createconsumer", key);
                call.changed(1);
                if (options.noAck) {
                    StreamPropagation.consumer(call, key, group, options.consumer);
                    propagated = true;
                }
            }
            consumer.seen(node.nowMillis());
            return consumer;
        }

        private void deliverNewEntries(StreamConsumer consumer) {
            StreamId from = group.lastDelivered().next();
            int mark = call.reply().length();
            int[] shown = {0};
            stream.forward(from == null ? StreamId.MAX : from, StreamId.MAX, entry -> {
                StreamId id = entry.id();
                stream.deliver(group, id);
                StreamReplies.entry(call.reply(), entry);
                if (!options.noAck) {
                    StreamPropagation.pending(call, key, group, group.assign(id, consumer, node.nowMillis(), 1));
                }
                return ++shown[0] != options.count;
            });
            call.reply().arrayAt(mark, shown[0]);
            if (options.noAck) {
                StreamPropagation.lastDelivered(call, key, group);
            }
            propagated = true;
        }

        /** Replies with the consumer's pending entries after the given id ({@code streamReplyWithRangeFromConsumerPEL}). */
        private void replyWithHistory(StreamConsumer consumer, StreamId after) {
            ReplyWriter reply = call.reply();
            int mark = reply.length();
            int shown = 0;
            for (StreamPending pending :
                    consumer.pending().tailMap(after, false).values()) {
                if (StreamReplies.entry(reply, stream, pending.id())) {
                    pending.delivered(node.nowMillis(), pending.deliveries() + 1);
                } else {
                    reply.array(2);
                    StreamReplies.id(reply, pending.id());
                    reply.nullArray();
                }
                if (++shown == options.count) {
                    break;
                }
            }
            reply.arrayAt(mark, shown);
        }
    }

    /** Resumes a blocked read with only the stream that has changed ({@code serveClientsBlockedOnStreamKey}). */
    private static final class Wait implements BlockedClients.Resumption {
        private final StreamReadOptions options;
        private final List<Source> sources;

        Wait(StreamReadOptions options, List<Source> sources) {
            this.options = options;
            this.sources = sources;
        }

        @Override
        public byte[][] again(byte[] key) {
            for (Source source : sources) {
                if (Arrays.equals(source.key(), key)) {
                    return options.again(key, source.after());
                }
            }
            throw new IllegalArgumentException("a key that is not waited for");
        }

        @Override
        public @Nullable String refusal(@Nullable Value value) {
            if (options.group == null) {
                return null;
            }
            if (!(value instanceof StreamValue stream)) {
                return "UNBLOCKED the stream key no longer exists";
            }
            return stream.group(options.group) == null
                    ? "NOGROUP the consumer group this client was blocked on no longer exists"
                    : null;
        }
    }

    /** Finds the keys of {@code … STREAMS key [key …] id [id …]} by their key specification ({@code getKeysUsingKeySpecs}, db.c). */
    private static final class StreamsKeyword {
        private StreamsKeyword() {}

        /** A key finder that searches for STREAMS from the given position on. */
        static CommandSpec.KeyFinder from(int position) {
            return args -> {
                for (int at = position; at < args.length - 1; at++) {
                    if (Arguments.is(args[at], "streams")) {
                        int first = at + 1;
                        return Arrays.asList(args).subList(first, first + (args.length - first) / 2);
                    }
                }
                return List.of();
            };
        }
    }
}
