package org.clusterarium.embeddednode.data.command;

import java.util.List;

/**
 * The trailing {@code FIELDS count field …} of the hash field expiry commands. redis-server 8 requires FIELDS at a fixed position, Valkey 9 searches for it; their
 * errors differ.
 */
record FieldArguments(int keyword, List<byte[]> fields) {
    private static final String VALKEY_COUNT_ERROR =
            "ERR numfields should be greater than 0 and match the provided number of fields";

    static final String NOT_POSITIVE = "ERR Number of fields must be a positive integer";

    /**
     * Parses the fields as redis-server 8 does.
     *
     * @param keyword the index where FIELDS must be
     * @param notPositive the error for a count that is not a positive number
     */
    static FieldArguments ofRedis(byte[][] args, int keyword, String notPositive) {
        if (keyword >= args.length || !Arguments.is(args[keyword], "fields")) {
            throw new CommandError("ERR Mandatory argument FIELDS is missing or not at the right position");
        }
        long count = keyword + 1 < args.length ? Arguments.integerOr(args[keyword + 1], 0) : 0;
        if (count <= 0) {
            throw new CommandError(notPositive);
        }
        if (count != args.length - keyword - 2) {
            throw new CommandError("ERR The `numfields` parameter must match the number of arguments");
        }
        return new FieldArguments(keyword, Arguments.from(args, keyword + 2));
    }

    /** The index of FIELDS at or after {@code from}, as Valkey 9 searches for it; the last index if it is missing. */
    static int keywordOfValkey(byte[][] args, int from) {
        int at = from;
        while (at < args.length - 1 && !Arguments.is(args[at], "fields")) {
            at++;
        }
        return at;
    }

    /** Parses the fields as Valkey 9 does, with {@code argsPerField} arguments for each field. */
    static FieldArguments ofValkey(byte[][] args, int keyword, int argsPerField) {
        if (keyword >= args.length - 1) {
            throw new CommandError(VALKEY_COUNT_ERROR);
        }
        long count = Arguments.integer(args[keyword + 1]);
        if (count <= 0 || count > args.length || count * argsPerField != args.length - keyword - 2) {
            throw new CommandError(VALKEY_COUNT_ERROR);
        }
        return new FieldArguments(keyword, Arguments.from(args, keyword + 2));
    }
}
