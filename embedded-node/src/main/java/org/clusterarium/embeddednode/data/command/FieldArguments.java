package org.clusterarium.embeddednode.data.command;

import java.util.List;

/**
 * The end {@code FIELDS count field …} of the commands about expiring fields. redis-server 8 wants FIELDS at its place, Valkey 9 finds it anywhere; each
 * has errors of its own.
 */
record FieldArguments(int keyword, List<byte[]> fields) {
    private static final String COUNT_OF_VALKEY =
            "ERR numfields should be greater than 0 and match the provided number of fields";

    static final String NOT_POSITIVE = "ERR Number of fields must be a positive integer";

    /**
     * As redis-server 8 reads it.
     *
     * @param keyword where FIELDS must be
     * @param notPositive what is said about a count that is no positive number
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

    /** Where Valkey 9 finds FIELDS, at the earliest at that argument; the last argument when there is none. */
    static int keywordOfValkey(byte[][] args, int from) {
        int at = from;
        while (at < args.length - 1 && !Arguments.is(args[at], "fields")) {
            at++;
        }
        return at;
    }

    /** As Valkey 9 reads it, with a number of arguments for each field. */
    static FieldArguments ofValkey(byte[][] args, int keyword, int each) {
        if (keyword >= args.length - 1) {
            throw new CommandError(COUNT_OF_VALKEY);
        }
        long count = Arguments.integer(args[keyword + 1]);
        if (count <= 0 || count > args.length || count * each != args.length - keyword - 2) {
            throw new CommandError(COUNT_OF_VALKEY);
        }
        return new FieldArguments(keyword, Arguments.from(args, keyword + 2));
    }
}
