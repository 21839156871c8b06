package org.clusterarium.embeddednode.lua;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** One conversion of C's printf. Java's formatter rounds differently, and its {@code %g} differs. */
record Printf(String flags, int width, int precision) {
    /** The precision of a conversion that names none. */
    static final int UNSET = -1;

    private static final int DEFAULT_PRECISION = 6;
    private static final int LOWEST_PLAIN_EXPONENT = -4;

    /** Formats a number as C's {@code %.Ng} does, or with {@code keepZeros} as {@code %#.Ng}. */
    static String general(double number, int digits, boolean keepZeros) {
        if (!Double.isFinite(number)) {
            return Double.isNaN(number) ? "-nan" : number > 0 ? "inf" : "-inf";
        }
        if (!keepZeros && number == (long) number) {
            String whole = Long.toString((long) number);
            if (whole.length() <= digits) {
                return whole;
            }
        }
        BigDecimal rounded = new BigDecimal(number).round(new MathContext(digits, RoundingMode.HALF_EVEN));
        int exponent = exponent(rounded);
        int kept = keepZeros ? digits : rounded.stripTrailingZeros().precision();
        return exponent < LOWEST_PLAIN_EXPONENT || exponent >= digits
                ? scientific(rounded, kept - 1)
                : fixed(rounded, Math.max(0, kept - 1 - exponent));
    }

    private static int exponent(BigDecimal number) {
        return number.signum() == 0 ? 0 : number.precision() - number.scale() - 1;
    }

    private static String fixed(BigDecimal number, int decimals) {
        return number.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
    }

    private static String scientific(BigDecimal number, int decimals) {
        BigDecimal rounded = number.round(new MathContext(decimals + 1, RoundingMode.HALF_EVEN));
        int exponent = exponent(rounded);
        return fixed(rounded.scaleByPowerOfTen(-exponent), decimals)
                + (exponent < 0 ? "e-" : "e+")
                + (Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }

    /** Formats a number for the conversions e, E, f, g and G. */
    String floating(char kind, double number) {
        int digits = precision == UNSET ? DEFAULT_PRECISION : precision;
        double size = Math.abs(number);
        String text;
        if (!Double.isFinite(number)) {
            text = Double.isNaN(number) ? "nan" : "inf";
        } else if (kind == 'f') {
            text = fixed(new BigDecimal(size), digits);
        } else if (kind == 'e' || kind == 'E') {
            text = scientific(new BigDecimal(size), digits);
        } else {
            text = general(size, Math.max(1, digits), has('#'));
        }
        return padded(
                sign(number < 0 || Double.isNaN(number)),
                kind < 'a' ? text.toUpperCase(Locale.ROOT) : text,
                Double.isFinite(number));
    }

    /** Formats a number for the conversions d, i, o, u, x and X. */
    String integer(char kind, long number) {
        boolean signed = kind == 'd' || kind == 'i';
        int radix = kind == 'o' ? 8 : signed || kind == 'u' ? 10 : 16;
        String digits = Long.toUnsignedString(signed && number < 0 ? -number : number, radix);
        digits = precision == 0 && number == 0 ? "" : "0".repeat(Math.max(0, precision - digits.length())) + digits;
        String prefix = signed ? sign(number < 0) : "";
        if (has('#') && number != 0 && radix != 10) {
            prefix = radix == 8 ? "0" : "0x";
        }
        String text = padded(prefix, digits, precision == UNSET);
        return kind == 'X' ? text.toUpperCase(Locale.ROOT) : text;
    }

    String string(String text) {
        return padded("", precision == UNSET ? text : text.substring(0, Math.min(precision, text.length())), false);
    }

    private String sign(boolean negative) {
        return negative ? "-" : has('+') ? "+" : has(' ') ? " " : "";
    }

    private String padded(String prefix, String text, boolean mayHaveZeros) {
        int missing = Math.max(0, width - prefix.length() - text.length());
        if (has('-')) {
            return prefix + text + " ".repeat(missing);
        }
        return mayHaveZeros && has('0') ? prefix + "0".repeat(missing) + text : " ".repeat(missing) + prefix + text;
    }

    private boolean has(char flag) {
        return flags.indexOf(flag) >= 0;
    }
}
