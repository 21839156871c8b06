package org.clusterarium.embeddednode.data.command;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.resp.Decimal;
import org.jspecify.annotations.Nullable;

/** Reads ids and intervals of streams ({@code streamGenericParseIDOrReply}, t_stream.c). */
final class StreamArguments {
    private static final int LONGEST_ID = 127;
    private static final int SAFE_DIGITS = 18;
    private static final BigInteger MAX = BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);

    private StreamArguments() {}

    /** The id argument of XADD; it is incomplete if its sequence number is {@code *}. */
    record GivenId(StreamId id, boolean complete) {}

    private static CommandError invalid() {
        return new CommandError("ERR Invalid stream ID specified as stream command argument");
    }

    /** Parses an id; a missing sequence number is 0. */
    static StreamId id(byte[] argument) {
        StreamId id = idOrNull(argument);
        if (id == null) {
            throw invalid();
        }
        return id;
    }

    /** The ids from that position to the last argument. */
    static List<StreamId> ids(byte[][] args, int from) {
        return Arguments.from(args, from).stream().map(StreamArguments::id).toList();
    }

    /** Parses a stream id; null if it is invalid. */
    static @Nullable StreamId idOrNull(byte[] argument) {
        String text = text(argument);
        return text.equals("-") || text.equals("+") ? null : parse(text, 0);
    }

    /** Parses a stream id, and accepts {@code -} and {@code +} for the smallest and the largest. */
    static StreamId idOrEdge(byte[] argument, long missingSequence) {
        String text = text(argument);
        if (text.equals("-")) {
            return StreamId.ZERO;
        }
        StreamId id = text.equals("+") ? StreamId.MAX : parse(text, missingSequence);
        if (id == null) {
            throw invalid();
        }
        return id;
    }

    /** The id that XADD is given. */
    static GivenId givenId(byte[] argument) {
        String text = text(argument);
        if (text.endsWith("-*") && text.indexOf('-') == text.length() - 2) {
            Long millis = unsigned(text.substring(0, text.length() - 2));
            if (millis == null) {
                throw invalid();
            }
            return new GivenId(new StreamId(millis, 0), false);
        }
        return new GivenId(id(argument), true);
    }

    /** Parses the start of an interval; the prefix {@code (} makes it exclusive. */
    static StreamId from(byte[] argument) {
        StreamId id = isExclusive(argument) ? id(withoutParenthesis(argument)).next() : idOrEdge(argument, 0);
        if (id == null) {
            throw new CommandError("ERR invalid start ID for the interval");
        }
        return id;
    }

    /** Parses the end of an interval; the prefix {@code (} makes it exclusive. A missing sequence number is the maximum. */
    static StreamId to(byte[] argument) {
        if (!isExclusive(argument)) {
            return idOrEdge(argument, -1);
        }
        String text = text(withoutParenthesis(argument));
        StreamId open = text.equals("-") || text.equals("+") ? null : parse(text, -1);
        if (open == null) {
            throw invalid();
        }
        StreamId id = open.previous();
        if (id == null) {
            throw new CommandError("ERR invalid end ID for the interval");
        }
        return id;
    }

    private static boolean isExclusive(byte[] argument) {
        return argument.length > 1 && argument[0] == '(';
    }

    private static byte[] withoutParenthesis(byte[] argument) {
        return Arrays.copyOfRange(argument, 1, argument.length);
    }

    /** The argument up to the first NUL byte, as in C. More than 127 bytes is an invalid id. */
    private static String text(byte[] argument) {
        if (argument.length > LONGEST_ID) {
            throw invalid();
        }
        String text = new String(argument, StandardCharsets.ISO_8859_1);
        int end = text.indexOf('\0');
        return end < 0 ? text : text.substring(0, end);
    }

    private static @Nullable StreamId parse(String text, long missingSequence) {
        int dash = text.indexOf('-');
        Long millis = unsigned(dash < 0 ? text : text.substring(0, dash));
        Long sequence = dash < 0 ? Long.valueOf(missingSequence) : unsigned(text.substring(dash + 1));
        return millis == null || sequence == null ? null : new StreamId(millis, sequence);
    }

    /** Parses what strtoull accepts, except plain negative numbers ({@code string2ull}); null if invalid. */
    private static @Nullable Long unsigned(String text) {
        if (!text.isEmpty() && text.length() <= SAFE_DIGITS && isDigits(text)) {
            return Long.parseLong(text);
        }
        String number = withoutLeadingSpace(text);
        boolean negative = number.startsWith("-");
        String digits = negative || number.startsWith("+") ? number.substring(1) : number;
        if (digits.isEmpty() || !isDigits(digits)) {
            return null;
        }
        BigInteger value = new BigInteger(digits);
        boolean plainNegative = negative && Decimal.isLong(text.getBytes(StandardCharsets.ISO_8859_1));
        if (value.compareTo(MAX) > 0 || plainNegative) {
            return null;
        }
        return negative ? -value.longValue() : value.longValue();
    }

    private static boolean isDigits(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    /** Strips leading whitespace, as defined by C's isspace. */
    private static String withoutLeadingSpace(String text) {
        int from = 0;
        while (from < text.length()
                && (text.charAt(from) == ' ' || text.charAt(from) >= '\t' && text.charAt(from) <= '\r')) {
            from++;
        }
        return text.substring(from);
    }
}
