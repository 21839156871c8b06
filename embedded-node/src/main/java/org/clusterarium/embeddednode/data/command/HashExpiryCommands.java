package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandHandler;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** The hash field expiry commands (HEXPIRE and others) of Redis 8 or Valkey 9 (t_hash.c). Replicas and the AOF get absolute times. */
final class HashExpiryCommands {
    private static final byte[] HDEL = Arguments.bytes("HDEL");
    private static final byte[] HPEXPIREAT = Arguments.bytes("HPEXPIREAT");
    private static final byte[] HPERSIST = Arguments.bytes("HPERSIST");
    private static final byte[] HSETEX = Arguments.bytes("HSETEX");
    private static final byte[] PXAT = Arguments.bytes("PXAT");
    private static final byte[] KEEPTTL = Arguments.bytes("KEEPTTL");
    private static final byte[] FIELDS = Arguments.bytes("FIELDS");
    private static final int FIRST_OPTION = 3;
    private static final int FIELDS_POSITION = 2;
    // The reply codes for one field.
    private static final int NO_FIELD = -2;
    private static final int NO_EXPIRY = -1;
    private static final int NOT_ALLOWED = 0;
    private static final int DONE = 1;
    private static final int DELETED = 2;
    private static final long MILLIS_PER_SECOND = 1000;

    private final boolean valkey;

    HashExpiryCommands(ServerVersion version) {
        this.valkey = version.isValkey();
    }

    List<CommandSpec> specs() {

        return List.of(
                row("hexpire", call -> expire(call, ExpiryTime.EX, "hexpire")),
                row("hpexpire", call -> expire(call, ExpiryTime.PX, "hpexpire")),
                row("hexpireat", call -> expire(call, ExpiryTime.EXAT, "hexpireat")),
                row("hpexpireat", call -> expire(call, ExpiryTime.PXAT, "hpexpireat")),
                row("httl", call -> replyWithExpiries(call, ExpiryTime.EX)),
                row("hpttl", call -> replyWithExpiries(call, ExpiryTime.PX)),
                row("hexpiretime", call -> replyWithExpiries(call, ExpiryTime.EXAT)),
                row("hpexpiretime", call -> replyWithExpiries(call, ExpiryTime.PXAT)),
                row("hpersist", this::persist),
                row("hgetex", this::getex),
                row("hsetex", this::setex),
                row("hgetdel", this::getdel));
    }

    private CommandSpec row(String name, CommandHandler handler) {
        return command(valkey ? CommandList.VALKEY + name : name, handler);
    }

    /** HEXPIRE and its variants. Valkey checks the arguments before the type of the key; Redis checks the type first. */
    private void expire(CommandCall call, ExpiryTime unit, String name) {
        byte[][] args = call.args();
        HashValue hash;
        FieldArguments fields;
        ExpiryConditions conditions;
        long when;
        if (valkey) {
            int fieldsAt = FieldArguments.keywordOfValkey(args, FIRST_OPTION);
            conditions = ExpiryConditions.of(args, FIRST_OPTION, fieldsAt < args.length - 1 ? fieldsAt : FIRST_OPTION);
            fields = FieldArguments.ofValkey(args, fieldsAt, 1);
            when = unit.ofFields(args[2], call.keyspace().nowMillis(), name, true);
            hash = TypedValues.find(call, HashValue.class);
        } else {
            hash = TypedValues.find(call, HashValue.class);
            when = unit.ofFields(args[2], call.keyspace().nowMillis(), name, false);
            int fieldsAt = isCondition(args[FIRST_OPTION]) ? FIRST_OPTION + 1 : FIRST_OPTION;
            conditions = ExpiryConditions.of(args, FIRST_OPTION, fieldsAt);
            fields = FieldArguments.ofRedis(args, fieldsAt, "ERR Parameter `numFields` should be greater than 0");
        }
        applyExpiry(call, hash, fields.fields(), conditions, when);
    }

    private static boolean isCondition(byte[] word) {
        return Arguments.is(word, "nx")
                || Arguments.is(word, "xx")
                || Arguments.is(word, "gt")
                || Arguments.is(word, "lt");
    }

    private void applyExpiry(
            CommandCall call, @Nullable HashValue hash, List<byte[]> fields, ExpiryConditions conditions, long when) {
        ReplyWriter reply = call.reply();
        reply.array(fields.size());
        if (hash != null && !valkey) {
            hash.enableFieldExpiry();
        }
        List<byte[]> changed = new ArrayList<>();
        boolean expired = when <= call.keyspace().nowMillis() && !call.client().isMasterLink;
        for (byte[] field : fields) {
            if (hash == null || hash.get(field) == null) {
                reply.integer(NO_FIELD);
            } else if (!conditions.allow(hash.expireAt(field), when)) {
                reply.integer(NOT_ALLOWED);
            } else {
                if (expired) {
                    hash.remove(field);
                } else {
                    hash.expireAt(field, when);
                }
                changed.add(field);
                reply.integer(expired ? DELETED : DONE);
            }
        }
        if (hash != null && expired) {
            finishDeletion(call, hash, changed);
        } else if (hash != null) {
            finishExpiryChange(call, hash, changed, when);
        }
    }

    private void replyWithExpiries(CommandCall call, ExpiryTime unit) {
        List<byte[]> fields = readFields(call).fields();
        HashValue hash = TypedValues.read(call, HashValue.class);
        call.reply().array(fields.size());
        for (byte[] field : fields) {
            if (hash == null || hash.get(field) == null) {
                call.reply().integer(NO_FIELD);
            } else {
                long expireAt = hash.expireAt(field);
                call.reply().integer(expiryReply(expireAt, unit, call.keyspace().nowMillis()));
            }
        }
    }

    private long expiryReply(long expireAt, ExpiryTime unit, long nowMillis) {
        if (expireAt == KeyspaceVisitor.NO_EXPIRY) {
            return NO_EXPIRY;
        }
        long millis = unit.absolute() ? expireAt : Math.max(0, expireAt - nowMillis);
        // Valkey rounds to the nearest second; Redis rounds up.
        long roundingMillis = valkey ? MILLIS_PER_SECOND / 2 : MILLIS_PER_SECOND - 1;
        return unit.seconds() ? (millis + roundingMillis) / MILLIS_PER_SECOND : millis;
    }

    private FieldArguments readFields(CommandCall call) {
        byte[][] args = call.args();
        if (!valkey) {
            TypedValues.of(call.db().peek(args[1]), HashValue.class); // throws WRONGTYPE before any argument error
            return FieldArguments.ofRedis(args, FIELDS_POSITION, FieldArguments.NOT_POSITIVE);
        }
        if (!Arguments.is(args[FIELDS_POSITION], "fields")
                || Arguments.integer(args[FIELDS_POSITION + 1]) != args.length - FIELDS_POSITION - 2) {
            throw CommandError.syntax();
        }
        return FieldArguments.ofValkey(args, FIELDS_POSITION, 1);
    }

    private void persist(CommandCall call) {
        byte[][] args = call.args();
        if (valkey && !Arguments.is(args[FIELDS_POSITION], "fields")) {
            throw CommandError.syntax();
        }
        FieldArguments fields = valkey ? FieldArguments.ofValkey(args, FIELDS_POSITION, 1) : readFields(call);
        HashValue hash = TypedValues.find(call, HashValue.class);
        call.reply().array(fields.fields().size());
        List<byte[]> changed = new ArrayList<>();
        for (byte[] field : fields.fields()) {
            if (hash == null || hash.get(field) == null) {
                call.reply().integer(NO_FIELD);
            } else if (hash.persist(field)) {
                changed.add(field);
                call.reply().integer(DONE);
            } else {
                call.reply().integer(NO_EXPIRY);
            }
        }
        if (hash != null) {
            finishPersist(call, hash, changed);
        }
    }

    private void getex(CommandCall call) {
        if (!valkey) {
            TypedValues.find(call, HashValue.class); // throws WRONGTYPE before any argument error
        }
        FieldOptions options = FieldOptions.ofGet(call.args(), call.keyspace().nowMillis(), valkey);
        HashValue hash = TypedValues.find(call, HashValue.class);
        options.readTime();
        if (hash != null && (options.expires() || options.persist()) && !valkey) {
            hash.enableFieldExpiry();
        }
        boolean expired =
                options.expires() && options.expireAt() <= call.keyspace().nowMillis();
        List<byte[]> changed = new ArrayList<>();
        call.reply().array(options.fields().size());
        for (byte[] field : options.fields()) {
            byte[] value = hash == null ? null : hash.get(field);
            call.reply().bulkOrNull(value);
            if (hash != null && value != null && applyGetexOption(hash, field, options, expired)) {
                changed.add(field);
            }
        }
        if (hash != null && expired) {
            finishDeletion(call, hash, changed);
        } else if (hash != null && options.expires()) {
            finishExpiryChange(call, hash, changed, options.expireAt());
        } else if (hash != null) {
            finishPersist(call, hash, changed);
        }
    }

    private static boolean applyGetexOption(HashValue hash, byte[] field, FieldOptions options, boolean expired) {
        if (expired) {
            return hash.remove(field);
        }
        if (options.expires()) {
            hash.expireAt(field, options.expireAt());
        }
        return options.expires() || (options.persist() && hash.persist(field));
    }

    private void setex(CommandCall call) {
        FieldOptions options = FieldOptions.ofSet(call.args(), call.keyspace().nowMillis(), valkey);
        HashValue existing = TypedValues.find(call, HashValue.class);
        options.readTime();
        if (!options.allows(existing)) {
            call.reply().integer(0);
            return;
        }
        call.reply().integer(1);
        if (existing != null && options.expires() && !valkey) {
            existing.enableFieldExpiry();
        }
        if (options.expires() && options.expireAt() <= call.keyspace().nowMillis() && !call.client().isMasterLink) {
            deleteFields(call, existing, options);
            return;
        }
        HashValue hash = existing == null ? HashCommands.findOrCreate(call) : existing;
        List<byte[]> pairs = options.fields();
        for (int at = 0; at < pairs.size(); at += 2) {
            byte[] field = pairs.get(at);
            long expireAt = options.keepTtl() ? hash.expireAt(field) : options.expireAt();
            hash.put(field, pairs.get(at + 1));
            if (expireAt != KeyspaceVisitor.NO_EXPIRY) {
                hash.expireAt(field, expireAt);
            }
        }
        updateFieldExpiry(call, hash);
        call.changed(pairs.size() / 2);
        call.propagateInstead(forReplicas(call, options));
    }

    private void deleteFields(CommandCall call, @Nullable HashValue hash, FieldOptions options) {
        List<byte[]> deleted = new ArrayList<>();
        for (int at = 0; hash != null && at < options.fields().size(); at += 2) {
            if (hash.remove(options.fields().get(at))) {
                deleted.add(options.fields().get(at));
            }
        }
        if (hash != null) {
            finishDeletion(call, hash, deleted);
        }
    }

    /** The HSETEX to propagate: without the conditions, which already hold, and with an absolute expiry. */
    private static byte[][] forReplicas(CommandCall call, FieldOptions options) {
        List<byte[]> command = new ArrayList<>(List.of(HSETEX, call.args()[1]));
        if (options.keepTtl()) {
            command.add(KEEPTTL);
        } else if (options.expires()) {
            command.add(PXAT);
            command.add(Arguments.bytes(options.expireAt()));
        }
        command.add(FIELDS);
        command.add(Arguments.bytes(options.fields().size() / 2));
        command.addAll(options.fields());
        return command.toArray(byte[][]::new);
    }

    private void getdel(CommandCall call) {
        byte[][] args = call.args();
        if (valkey && !Arguments.is(args[2], "fields")) {
            throw CommandError.syntax();
        }
        if (!valkey) {
            TypedValues.find(call, HashValue.class); // throws WRONGTYPE before any argument error
        }
        List<byte[]> fields = (valkey
                        ? FieldArguments.ofValkey(args, 2, 1)
                        : FieldArguments.ofRedis(args, 2, FieldArguments.NOT_POSITIVE))
                .fields();
        HashValue hash = TypedValues.find(call, HashValue.class);
        List<byte[]> deleted = new ArrayList<>();
        call.reply().array(fields.size());
        for (byte[] field : fields) {
            call.reply().bulkOrNull(hash == null ? null : hash.get(field));
            if (hash != null && hash.remove(field)) {
                deleted.add(field);
            }
        }
        if (hash != null) {
            finishDeletion(call, hash, deleted);
        }
    }

    /** Propagates deleted fields as HDEL and removes the key if the hash is now empty. Does nothing for an empty list. */
    private static void finishDeletion(CommandCall call, HashValue hash, List<byte[]> fields) {
        if (!fields.isEmpty()) {
            if (hash.size() == 0) {
                call.db().remove(call.args()[1]);
            }
            recordAndPropagate(call, hash, fields, HDEL, call.args()[1]);
        }
    }

    /** Propagates the fields' new expiry, in Unix milliseconds, as HPEXPIREAT. Does nothing for an empty list. */
    private static void finishExpiryChange(CommandCall call, HashValue hash, List<byte[]> fields, long when) {
        if (!fields.isEmpty()) {
            byte[] count = Arguments.bytes(fields.size());
            recordAndPropagate(call, hash, fields, HPEXPIREAT, call.args()[1], Arguments.bytes(when), FIELDS, count);
        }
    }

    /** Propagates the removal of the fields' expiry as HPERSIST. Does nothing for an empty list. */
    private static void finishPersist(CommandCall call, HashValue hash, List<byte[]> fields) {
        if (!fields.isEmpty()) {
            recordAndPropagate(call, hash, fields, HPERSIST, call.args()[1], FIELDS, Arguments.bytes(fields.size()));
        }
    }

    private static void recordAndPropagate(CommandCall call, HashValue hash, List<byte[]> fields, byte[]... command) {
        updateFieldExpiry(call, hash);
        List<byte[]> words = new ArrayList<>(List.of(command));
        words.addAll(fields);
        call.propagateInstead(words.toArray(byte[][]::new));
        call.changed(fields.size());
    }

    /** Tells the database when the next field of the hash expires. */
    private static void updateFieldExpiry(CommandCall call, HashValue hash) {
        Database db = call.db();
        Entry entry = db.peek(call.args()[1]);
        if (entry != null) {
            db.fieldExpiriesChanged(entry, hash);
        }
    }
}
