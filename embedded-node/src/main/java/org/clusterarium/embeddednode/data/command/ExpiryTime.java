package org.clusterarium.embeddednode.data.command;

import org.jspecify.annotations.Nullable;

/** Reads an expiry argument into absolute Unix milliseconds (getExpireMillisecondsOrReply of t_string.c, expireGenericCommand of expire.c). */
record ExpiryTime(boolean seconds, boolean absolute) {
    private static final long MILLIS_PER_SECOND = 1000;
    private static final long MAX_REDIS_FIELD_EXPIRY = (1L << 46) - 1;

    static final ExpiryTime EX = new ExpiryTime(true, false);
    static final ExpiryTime PX = new ExpiryTime(false, false);
    static final ExpiryTime EXAT = new ExpiryTime(true, true);
    static final ExpiryTime PXAT = new ExpiryTime(false, true);

    /** The unit that the option EX, PX, EXAT or PXAT names; null for another word. */
    static @Nullable ExpiryTime named(byte[] word) {
        if (Arguments.is(word, "ex")) {
            return EX;
        } else if (Arguments.is(word, "px")) {
            return PX;
        } else if (Arguments.is(word, "exat")) {
            return EXAT;
        }
        return Arguments.is(word, "pxat") ? PXAT : null;
    }

    /** Reads the expiry of SET, GETEX and SETEX, which take only positive numbers. */
    long parsePositive(byte[] argument, long nowMillis, String command) {
        long value = Arguments.integer(argument);
        if (value <= 0) {
            throw invalid(command);
        }
        return toUnixMillis(value, nowMillis, command);
    }

    /** Reads the expiry of EXPIRE and the like, which take any number whose time can be represented. */
    long toUnixMillis(long value, long nowMillis, String command) {
        long millis = value;
        if (seconds) {
            if (value > Long.MAX_VALUE / MILLIS_PER_SECOND || value < Long.MIN_VALUE / MILLIS_PER_SECOND) {
                throw invalid(command);
            }
            millis = value * MILLIS_PER_SECOND;
        }
        if (absolute) {
            return millis;
        }
        if (millis > Long.MAX_VALUE - nowMillis) {
            throw invalid(command);
        }
        return millis + nowMillis;
    }

    /** Parses the expiry of a hash field. It must not be negative, and redis-server 8 limits it to 46 bits. */
    long ofFields(byte[] argument, long nowMillis, String command, boolean valkey) {
        long value = Arguments.integer(argument);
        if (value < 0) {
            throw valkey ? invalid(command) : new CommandError("ERR invalid expire time, must be >= 0");
        }
        long millis = toUnixMillis(value, nowMillis, command);
        if (!valkey && millis > MAX_REDIS_FIELD_EXPIRY) {
            throw invalid(command);
        }
        return millis;
    }

    private static CommandError invalid(String command) {
        return new CommandError("ERR invalid expire time in '" + command + "' command");
    }
}
