package org.clusterarium.embeddednode.data.command;

import java.util.List;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.jspecify.annotations.Nullable;

/** The parsed arguments of HGETEX and HSETEX: the options before FIELDS, and the fields (with values) after it. */
final class FieldOptions {
    private static final int FIRST_OPTION = 2;
    private static final String CONFLICTING_EXPIRY =
            "ERR Only one of EX, PX, EXAT, PXAT or KEEPTTL arguments can be specified";

    private final boolean isHsetex;
    private final boolean valkey;
    private final long nowMillis;
    private long expireAt = KeyspaceVisitor.NO_EXPIRY;
    /** The unit of the expiry option; null if there is none. */
    private @Nullable ExpiryTime unit;

    private byte[] time = {};
    private boolean persist;
    private boolean keepTtl;
    /** NX, XX, FNX or FXX, in lower case; empty for no condition. */
    private String condition = "";

    private List<byte[]> fields = List.of();

    private FieldOptions(boolean isHsetex, long nowMillis, boolean valkey) {
        this.isHsetex = isHsetex;
        this.nowMillis = nowMillis;
        this.valkey = valkey;
    }

    /** Reads HGETEX. */
    static FieldOptions ofGet(byte[][] args, long nowMillis, boolean valkey) {
        FieldOptions options = new FieldOptions(false, nowMillis, valkey);
        int fieldsAt = FIRST_OPTION;
        if (valkey) {
            fieldsAt = FieldArguments.keywordOfValkey(args, FIRST_OPTION);
            options.read(args, fieldsAt);
            options.fields = FieldArguments.ofValkey(args, fieldsAt, 1).fields();
        } else {
            int taken = options.option(args, fieldsAt);
            options.fields = FieldArguments.ofRedis(args, fieldsAt + taken, FieldArguments.NOT_POSITIVE)
                    .fields();
        }
        return options;
    }

    /** Reads HSETEX. */
    static FieldOptions ofSet(byte[][] args, long nowMillis, boolean valkey) {
        FieldOptions options = new FieldOptions(true, nowMillis, valkey);
        int fieldsAt = FieldArguments.keywordOfValkey(args, FIRST_OPTION);
        options.read(args, fieldsAt);
        options.fields =
                valkey ? FieldArguments.ofValkey(args, fieldsAt, 2).fields() : options.pairsOfRedis(args, fieldsAt);
        return options;
    }

    private List<byte[]> pairsOfRedis(byte[][] args, int fieldsAt) {
        long count = Arguments.integerOr(args[fieldsAt + 1], 0);
        if (count <= 0 || count > Integer.MAX_VALUE) {
            throw new CommandError("ERR invalid number of fields");
        }
        if (2 * count != args.length - fieldsAt - 2) {
            throw CommandError.arity("hsetex");
        }
        return Arguments.from(args, fieldsAt + 2);
    }

    private void read(byte[][] args, int end) {
        int at = FIRST_OPTION;
        while (at < end) {
            int taken = option(args, at);
            if (taken == 0 && !valkey) {
                throw new CommandError("ERR unknown argument: " + Arguments.text(args[at]));
            }
            if (taken == 0 || at + taken > end) {
                throw CommandError.syntax();
            }
            at += taken;
        }
    }

    /** Parses one option. Returns how many arguments it consumed, or 0 if the argument is not an option. */
    private int option(byte[][] args, int at) {
        ExpiryTime given = ExpiryTime.named(args[at]);
        if (given != null && at + 1 < args.length) {
            refuseConflict(unit != null || persist || keepTtl, CONFLICTING_EXPIRY);
            unit = given;
            time = args[at + 1];
            if (!valkey) {
                readTime();
            }
            return 2;
        }
        if (!isHsetex && Arguments.is(args[at], "persist")) {
            refuseConflict(unit != null || persist, CONFLICTING_EXPIRY);
            persist = true;
            return 1;
        }
        if (isHsetex && Arguments.is(args[at], "keepttl")) {
            refuseConflict(unit != null || keepTtl, CONFLICTING_EXPIRY);
            keepTtl = true;
            return 1;
        }
        boolean isFieldCondition = Arguments.is(args[at], "fnx") || Arguments.is(args[at], "fxx");
        boolean isKeyCondition = valkey && (Arguments.is(args[at], "nx") || Arguments.is(args[at], "xx"));
        if (isHsetex && (isFieldCondition || isKeyCondition)) {
            refuseConflict(!condition.isEmpty(), "ERR Only one of FXX or FNX arguments can be specified");
            condition = Arguments.lowerCase(args[at]);
            return 1;
        }
        return 0;
    }

    private void refuseConflict(boolean conflicts, String error) {
        if (conflicts) {
            throw valkey ? CommandError.syntax() : new CommandError(error);
        }
    }

    /** Parses the expiry time. Valkey does this only after the key lookup. */
    void readTime() {
        if (unit != null) {
            expireAt = unit.ofFields(time, nowMillis, isHsetex ? "hsetex" : "hgetex", valkey);
        }
    }

    /** Whether the hash meets the NX, XX, FNX or FXX condition; a null hash is a missing key. */
    boolean allows(@Nullable HashValue hash) {
        if (condition.equals("nx") || condition.equals("xx")) {
            return (hash != null) == condition.equals("xx");
        }
        for (int at = 0; !condition.isEmpty() && at < fields.size(); at += 2) {
            boolean exists = hash != null && hash.get(fields.get(at)) != null;
            if (exists != condition.equals("fxx")) {
                return false;
            }
        }
        return true;
    }

    /** Fields for HGETEX; fields and values in turn for HSETEX. */
    List<byte[]> fields() {
        return fields;
    }

    boolean expires() {
        return unit != null;
    }

    /** Unix milliseconds, {@link KeyspaceVisitor#NO_EXPIRY} when no time is given. */
    long expireAt() {
        return expireAt;
    }

    boolean persist() {
        return persist;
    }

    boolean keepTtl() {
        return keepTtl;
    }
}
