package org.clusterarium.embeddednode.data.command;

import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;

/** NX, XX, GT and LT (parseExtendedExpireArgumentsOrReply). */
record ExpiryConditions(boolean nx, boolean xx, boolean gt, boolean lt) {
    /** Parses the options from index {@code from} up to {@code to}, exclusive. */
    static ExpiryConditions of(byte[][] args, int from, int to) {
        boolean nx = false;
        boolean xx = false;
        boolean gt = false;
        boolean lt = false;
        for (int at = from; at < to; at++) {
            boolean isNx = Arguments.is(args[at], "nx");
            boolean isXx = Arguments.is(args[at], "xx");
            boolean isGt = Arguments.is(args[at], "gt");
            boolean isLt = Arguments.is(args[at], "lt");
            if (!isNx && !isXx && !isGt && !isLt) {
                throw new CommandError("ERR Unsupported option " + Arguments.text(args[at]));
            }
            nx |= isNx;
            xx |= isXx;
            gt |= isGt;
            lt |= isLt;
        }
        if (nx && (xx || gt || lt)) {
            throw new CommandError("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (gt && lt) {
            throw new CommandError("ERR GT and LT options at the same time are not compatible");
        }
        return new ExpiryConditions(nx, xx, gt, lt);
    }

    boolean allow(long current, long when) {
        boolean none = current == KeyspaceVisitor.NO_EXPIRY;
        return !(nx && !none)
                && !(xx && none)
                && !(gt && (none || when <= current))
                && !(lt && !none && when >= current);
    }
}
