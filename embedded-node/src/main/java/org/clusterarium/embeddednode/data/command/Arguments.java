package org.clusterarium.embeddednode.data.command;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.clusterarium.embeddednode.resp.Decimal;
import org.clusterarium.embeddednode.resp.DoubleText;

/** Reads arguments of commands as redis-server does (getLongFromObject and strcasecmp as used in its commands). */
public final class Arguments {
    private Arguments() {}

    /** Whether the argument is that word, in any case. The word is ASCII and lower case. */
    public static boolean is(byte[] argument, String lowerCaseWord) {
        if (argument.length != lowerCaseWord.length()) {
            return false;
        }
        for (int i = 0; i < argument.length; i++) {
            if (lower(argument[i]) != lowerCaseWord.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    static int lower(byte letter) {
        return letter >= 'A' && letter <= 'Z' ? letter + 32 : letter;
    }

    /** A 64-bit integer in its one canonical form; anything else is an error reply. */
    public static long integer(byte[] argument) {
        if (!Decimal.isLong(argument)) {
            throw CommandError.notAnInteger();
        }
        return Decimal.toLong(argument);
    }

    /** Parses an integer argument, and fails with this error message if it is none. */
    public static long integer(byte[] argument, String error) {
        return atLeast(argument, Long.MIN_VALUE, error);
    }

    /** Parses a 64-bit integer of at least {@code min}; otherwise fails with the given error. */
    public static long atLeast(byte[] argument, long min, String error) {
        CommandError.refuseIf(!Decimal.isLong(argument) || Decimal.toLong(argument) < min, error);
        return Decimal.toLong(argument);
    }

    /** How many elements to pop: 0 or more. */
    static long count(byte[] argument) {
        return atLeast(argument, 0, "ERR value is out of range, must be positive");
    }

    /** Parses a 64-bit integer; returns the fallback if the argument is not one. */
    public static long integerOr(byte[] argument, long fallback) {
        return Decimal.isLong(argument) ? Decimal.toLong(argument) : fallback;
    }

    /** Parses a double; fails with the given error for invalid input and for NaN. */
    static double parseDouble(byte[] argument, String error) {
        double number = DoubleText.exact(argument);
        CommandError.refuseIf(Double.isNaN(number), error);
        return number;
    }

    /** True for the first of two lower-case words and false for the second; anything else is a syntax error. */
    static boolean either(byte[] argument, String first, String second) {
        if (!is(argument, first) && !is(argument, second)) {
            throw CommandError.syntax();
        }
        return is(argument, first);
    }

    /** A view of the arguments from that position on. */
    public static List<byte[]> from(byte[][] args, int position) {
        return Arrays.asList(args).subList(position, args.length);
    }

    /** Parses an integer within inclusive bounds; a value outside them gets the "not an integer" error. */
    public static int integer(byte[] argument, int min, int max) {
        long value = integer(argument);
        if (value < min || value > max) {
            throw CommandError.notAnInteger();
        }
        return (int) value;
    }

    /** Parses a database index; a value beyond 32 bits gets its own range error (getIntFromObjectOrReply, object.c). */
    static int database(byte[] argument) {
        long value = integer(argument);
        if (value != (int) value) {
            throw new CommandError("ERR value is out of range, value must between -2147483648 and 2147483647");
        }
        return (int) value;
    }

    /** The bytes as UTF-8 text. */
    public static String text(byte[] argument) {
        return new String(argument, StandardCharsets.UTF_8);
    }

    /** The bytes as UTF-8 text in lower case. */
    public static String lowerCase(byte[] argument) {
        return new String(argument, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT);
    }

    /** Decodes at most {@code max} bytes as UTF-8, for an error message. */
    public static String printable(byte[] argument, int max) {
        return new String(argument, 0, Math.min(argument.length, max), StandardCharsets.UTF_8);
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static byte[] bytes(long number) {
        return Decimal.text(number);
    }
}
