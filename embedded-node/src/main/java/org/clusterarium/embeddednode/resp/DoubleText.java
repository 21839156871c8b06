package org.clusterarium.embeddednode.resp;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** Doubles as text: printed with C's {@code %.17g}, read as its {@code strtod} does. */
public final class DoubleText {
    private static final int DIGITS = 17;
    private static final MathContext PRECISION = new MathContext(DIGITS, RoundingMode.HALF_EVEN);
    private static final MathContext ONE_DIGIT_LESS = new MathContext(DIGITS - 1, RoundingMode.HALF_EVEN);
    private static final double PLAIN_INTEGER_LIMIT = 1e17;
    private static final double SHORTEST_INTEGER_LIMIT = 0x1p62;
    private static final int MAX_ZEROS = 7;
    private static final int SMALLEST_PLAIN_EXPONENT = -4;
    private static final int EXACT_DIGITS = 15;
    private static final int LONGEST = 4096;
    private static final Pattern INFINITE = Pattern.compile("[+-]?inf(inity)?");
    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d++(\\.\\d*+)?|\\.\\d++)(e[+-]?\\d++)?");
    private static final Pattern HEXADECIMAL =
            Pattern.compile("[+-]?0x(\\p{XDigit}++(\\.\\p{XDigit}*+)?|\\.\\p{XDigit}++)(p[+-]?\\d++)?");
    private static final Pattern ZERO = Pattern.compile("[+-]?(0x)?[0.]*+([ep].*+)?");

    private DoubleText() {}

    /** Seventeen significant digits without zeros at the end; {@code inf} and {@code -inf}. Never NaN. */
    public static String of(double value) {
        if (Math.abs(value) < PLAIN_INTEGER_LIMIT && value == (long) value) {
            return integer(value);
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "inf" : "-inf";
        }
        BigDecimal rounded = new BigDecimal(value).round(PRECISION).stripTrailingZeros();
        int exponent = rounded.precision() - rounded.scale() - 1;
        if (exponent >= SMALLEST_PLAIN_EXPONENT && exponent < DIGITS) {
            return rounded.toPlainString();
        }
        return scientific(rounded, exponent, Math.abs(exponent) < 10 ? "0" : "");
    }

    private static String integer(double value) {
        return value == 0 && 1 / value < 0 ? "-0" : Long.toString((long) value);
    }

    /** The shortest text that reads back as the same double, as servers since redis 7.2 print it (d2string, fpconv_dtoa). Not for NaN. */
    public static String shortest(double value) {
        if (Math.abs(value) <= SHORTEST_INTEGER_LIMIT && value == (long) value) {
            return integer(value);
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "inf" : "-inf";
        }
        BigDecimal number = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        if (number.precision() == DIGITS) {
            // Try one digit less: in the web page, TeaVM gives some numbers a digit too many.
            BigDecimal shorter = new BigDecimal(value).round(ONE_DIGIT_LESS);
            number = shorter.doubleValue() == value ? shorter.stripTrailingZeros() : number;
        }
        int exponent = number.precision() - number.scale() - 1;
        boolean plain = number.scale() <= 0
                ? exponent < number.precision() + MAX_ZEROS
                : number.scale() < MAX_ZEROS || Math.abs(exponent) < -SMALLEST_PLAIN_EXPONENT;
        return plain ? number.toPlainString() : scientific(number, exponent, "");
    }

    private static String scientific(BigDecimal number, int exponent, String padding) {
        String digits = number.unscaledValue().abs().toString();
        return (number.signum() < 0 ? "-" : "")
                + digits.charAt(0)
                + (digits.length() > 1 ? "." + digits.substring(1) : "")
                + (exponent < 0 ? "e-" : "e+")
                + padding
                + Math.abs(exponent);
    }

    /** Parses a double strictly (string2d, util.c). Returns NaN for invalid text, leading space, overflow, underflow, or more than {@value #LONGEST} bytes. */
    public static double exact(byte[] text) {
        if (text.length <= EXACT_DIGITS && Decimal.isLong(text)) {
            return Decimal.toLong(text);
        }
        if (text.length == 0 || isSpace(text[0])) {
            return Double.NaN;
        }
        String lower = lowerCase(text);
        double value = parse(lower);
        boolean overflow = Double.isInfinite(value) && !INFINITE.matcher(lower).matches();
        boolean underflow = value == 0 && !ZERO.matcher(lower).matches();
        return overflow || underflow ? Double.NaN : value;
    }

    /** Parses a double from an offset as plain strtod does, after trimming with {@link #cText}. Empty text gives 0, invalid text NaN. */
    public static double lenient(byte[] text, int from) {
        byte[] number = cText(text, from);
        return number.length == 0 ? 0 : parse(lowerCase(number));
    }

    /** Parses a number as {@link #lenient} does from offset 0, but also returns NaN on overflow or underflow. */
    public static double lenientInRange(byte[] text) {
        byte[] number = cText(text, 0);
        return number.length == 0 ? 0 : exact(number);
    }

    /** The text up to the first zero byte, without leading space. */
    private static byte[] cText(byte[] text, int from) {
        int end = from;
        while (end < text.length && text[end] != 0) {
            end++;
        }
        int at = from;
        while (at < end && isSpace(text[at])) {
            at++;
        }
        return Arrays.copyOfRange(text, at == end ? from : at, end);
    }

    private static boolean isSpace(byte letter) {
        return letter == ' ' || (letter >= '\t' && letter <= '\r');
    }

    private static String lowerCase(byte[] text) {
        return text.length > LONGEST ? "" : new String(text, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
    }

    private static double parse(String lower) {
        if (DECIMAL.matcher(lower).matches()) {
            return Double.parseDouble(lower);
        }
        if (HEXADECIMAL.matcher(lower).matches()) {
            return Double.parseDouble(lower.indexOf('p') < 0 ? lower + "p0" : lower);
        }
        if (INFINITE.matcher(lower).matches()) {
            return lower.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        return Double.NaN;
    }

    /** Formats a number as C's {@code %.Nf} does. The value must not be NaN. */
    public static String fixed(double value, int decimals) {
        return Double.isInfinite(value)
                ? of(value)
                : new BigDecimal(value)
                        .setScale(decimals, RoundingMode.HALF_EVEN)
                        .toPlainString();
    }
}
