package org.clusterarium.embeddednode.data.command;

import java.util.function.Predicate;
import org.clusterarium.embeddednode.data.keyspace.StreamEntry;
import org.clusterarium.embeddednode.data.keyspace.StreamGroup;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** Writes stream entries and ids to replies, and builds the NOGROUP error (t_stream.c). */
final class StreamReplies {
    private StreamReplies() {}

    static void id(ReplyWriter reply, StreamId id) {
        reply.bulk(id.toString());
    }

    /** The id and an array of fields and values. */
    static void entry(ReplyWriter reply, StreamEntry entry) {
        reply.array(2);
        id(reply, entry.id());
        reply.array(2 * entry.fields());
        entry.forEachWord(reply::bulk);
    }

    /** Writes the entry with that id, if it exists. Returns whether it does. */
    static boolean entry(ReplyWriter reply, StreamValue stream, StreamId id) {
        boolean[] found = {false};
        stream.forward(id, id, entry -> {
            entry(reply, entry);
            found[0] = true;
            return false;
        });
        return found[0];
    }

    /** An array of entries; a count of 0 is all of them. */
    static void entries(
            ReplyWriter reply, StreamValue stream, StreamId from, StreamId to, long count, boolean reverse) {
        int mark = reply.length();
        int[] shown = {0};
        Predicate<StreamEntry> show = entry -> {
            entry(reply, entry);
            return ++shown[0] != count;
        };
        if (reverse) {
            stream.backward(from, to, show);
        } else {
            stream.forward(from, to, show);
        }
        reply.arrayAt(mark, shown[0]);
    }

    /** The consumer group of that name; null if the stream or the group does not exist. */
    static @Nullable StreamGroup group(@Nullable StreamValue stream, byte[] name) {
        return stream == null ? null : stream.group(name);
    }

    static CommandError noGroup(byte[] key, byte[] group) {
        return new CommandError(
                "NOGROUP No such key '" + Arguments.text(key) + "' or consumer group '" + Arguments.text(group) + "'");
    }
}
