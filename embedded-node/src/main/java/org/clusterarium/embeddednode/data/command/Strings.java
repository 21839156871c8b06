package org.clusterarium.embeddednode.data.command;

import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.jspecify.annotations.Nullable;

/** Helpers that get the string value of an entry and check its type and length. */
final class Strings {
    /** {@code proto-max-bulk-len}'s default: no string may grow beyond it (checkStringLength, t_string.c). */
    static final long MAX_LENGTH = 512L << 20;

    private Strings() {}

    /** The string of an entry; an error reply for another type. */
    static StringValue of(Entry entry) {
        if (entry.value() instanceof StringValue text) {
            return text;
        }
        throw CommandError.wrongType();
    }

    /** The bytes, null for no entry; an error reply for another type. */
    static byte @Nullable [] bytesOrNull(@Nullable Entry entry) {
        return entry == null ? null : of(entry).bytes();
    }

    static void checkLength(long length) {
        if (length > MAX_LENGTH) {
            throw new CommandError("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
    }
}
