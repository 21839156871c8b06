package org.clusterarium.embeddednode.data.command;

import java.util.function.BiPredicate;
import java.util.function.Function;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.data.keyspace.CollectionValue;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.jspecify.annotations.Nullable;

/** Type-checked access to values, and helpers shared by the commands of all collection types. */
final class TypedValues {

    private TypedValues() {}

    /** The value of an entry, null for no entry; an error reply for another type. */
    static <T extends Value> @Nullable T of(@Nullable Entry entry, Class<T> type) {
        if (entry == null) {
            return null;
        }
        if (!type.isInstance(entry.value())) {
            throw CommandError.wrongType();
        }
        return type.cast(entry.value());
    }

    /** The value of the first key of a command that reads. */
    static <T extends Value> @Nullable T read(CommandCall call, Class<T> type) {
        return read(call, call.args()[1], type);
    }

    /** The value of a key for a command that reads. */
    static <T extends Value> @Nullable T read(CommandCall call, byte[] key, Class<T> type) {
        Database db = call.db();
        return shown(db, db.read(key), type, true);
    }

    /** The value of the first key of a command that writes. */
    static <T extends Value> @Nullable T find(CommandCall call, Class<T> type) {
        return find(call, call.args()[1], type);
    }

    /** The value of a key for a command that writes. */
    static <T extends Value> @Nullable T find(CommandCall call, byte[] key, Class<T> type) {
        Database db = call.db();
        return shown(db, db.find(key), type, false);
    }

    private static <T extends Value> @Nullable T shown(
            Database db, @Nullable Entry entry, Class<T> type, boolean reads) {
        T value = of(entry, type);
        return entry != null && value instanceof HashValue hash ? type.cast(db.visibleHash(entry, hash, reads)) : value;
    }

    /** Stores a new, empty value under a key. */
    static <T extends Value> T create(CommandCall call, byte[] key, Function<ValueFactory, T> empty) {
        T value = empty.apply(call.keyspace().values());
        call.db().set(key, value);
        return value;
    }

    /** Replies with the number of elements at the first key. */
    static void size(CommandCall call, Class<? extends CollectionValue> type) {
        CollectionValue value = read(call, type);
        call.reply().integer(value == null ? 0 : value.size());
    }

    /** Reports that so many elements were removed, and deletes the key if none is left. */
    static void removed(CommandCall call, byte[] key, CollectionValue value, int count) {
        call.changed(count);
        if (value.size() == 0) {
            call.db().remove(key);
        }
    }

    /** Removes the members listed after the key, and replies with the number removed. */
    static <T extends CollectionValue> void removeMembers(
            CommandCall call, Class<T> type, BiPredicate<T, byte[]> remove) {
        byte[][] args = call.args();
        T value = find(call, type);
        int count = 0;
        if (value != null) {
            for (int at = 2; at < args.length; at++) {
                count += remove.test(value, args[at]) ? 1 : 0;
            }
            removed(call, args[1], value, count);
        }
        call.reply().integer(count);
    }

    /** Stores a command's result and replies with its size. An empty result deletes the key. */
    static void store(CommandCall call, byte[] key, CollectionValue result) {
        if (result.size() > 0) {
            call.db().set(key, result);
            call.changed(1);
        } else if (call.db().remove(key)) {
            call.changed(1);
        }
        call.reply().integer(result.size());
    }
}
