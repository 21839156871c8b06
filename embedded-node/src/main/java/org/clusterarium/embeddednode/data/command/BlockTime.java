package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandError.refuseIf;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;

/** Parses the timeout of a blocking command (getTimeoutFromObjectOrReply, timeout.c). */
final class BlockTime {
    private static final BigDecimal MILLIS_PER_SECOND = BigDecimal.valueOf(1000);

    private BlockTime() {}

    /** Parses fractional seconds into milliseconds, rounded up; 0 means no timeout. */
    static long ofSeconds(byte[] argument, long nowMillis) {
        BigDecimal seconds;
        try {
            seconds = LongDouble.parse(new String(argument, StandardCharsets.ISO_8859_1));
        } catch (CommandError e) {
            throw new CommandError("ERR timeout is not a float or out of range");
        }
        BigDecimal millis = seconds.multiply(MILLIS_PER_SECOND).setScale(0, RoundingMode.CEILING);
        if (millis.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new CommandError("ERR timeout is out of range");
        }
        if (millis.signum() < 0) {
            throw new CommandError("ERR timeout is negative");
        }
        if (millis.longValue() > Long.MAX_VALUE - nowMillis) {
            throw new CommandError("ERR timeout is out of range");
        }
        return millis.longValue();
    }

    /** Parses whole milliseconds, capped so that the deadline cannot overflow; 0 means no timeout. */
    static long ofMillis(byte[] argument, long nowMillis) {
        return Math.min(millis(argument), Long.MAX_VALUE - nowMillis);
    }

    /** Whole milliseconds, 0 or more. */
    static long millis(byte[] argument) {
        long millis = Arguments.integer(argument, "ERR timeout is not an integer or out of range");
        refuseIf(millis < 0, "ERR timeout is negative");
        return millis;
    }
}
