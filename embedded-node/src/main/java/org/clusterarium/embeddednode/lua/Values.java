package org.clusterarium.embeddednode.lua;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.clusterarium.embeddednode.resp.Decimal;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** Conversions between Lua's values and Java's. In a Java string of this package, one character stands for one byte. */
final class Values {
    static final LuaValue NIL = LuaValue.NIL;
    static final LuaValue[] NOTHING = {};

    private static final int DIGITS = 14;
    private static final java.util.regex.Pattern DECIMAL =
            java.util.regex.Pattern.compile("[-+]?+(\\d++\\.?+\\d*+|\\.\\d++)([eE][-+]?+\\d++)?+");
    private static final java.util.regex.Pattern HEXADECIMAL =
            java.util.regex.Pattern.compile("[-+]?+0[xX]\\p{XDigit}++\\.?+\\p{XDigit}*+([pP][-+]?+\\d++)?+");

    private Values() {}

    static LuaString string(String text) {
        return LuaString.valueUsing(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    static String text(LuaString string) {
        return new String(string.m_bytes, string.m_offset, string.m_length, StandardCharsets.ISO_8859_1);
    }

    /** A copy of the string's bytes. */
    static byte[] bytes(LuaString string) {
        return Arrays.copyOfRange(string.m_bytes, string.m_offset, string.m_offset + string.m_length);
    }

    /** A string itself, a number as its text, null for anything else (lua_tolstring). */
    static @Nullable LuaString asString(LuaValue value) {
        if (value instanceof LuaString string) {
            return string;
        }
        return value instanceof LuaNumber ? string(text(value.todouble())) : null;
    }

    /** Formats a number as C's {@code %.14g} does. */
    static String text(double number) {
        return Printf.general(number, DIGITS, false);
    }

    /** A number itself, a string as the number that it spells, null for anything else (luaV_tonumber). */
    static @Nullable LuaNumber asNumber(LuaValue value) {
        if (value instanceof LuaNumber number) {
            return number;
        }
        if (!(value instanceof LuaString string)) {
            return null;
        }
        int end = string.m_offset + string.m_length;
        return Decimal.isLong(string.m_bytes, string.m_offset, end)
                ? LuaValue.valueOf((double) Decimal.toLong(string.m_bytes, string.m_offset, end))
                : parse(text(string).strip());
    }

    /** Parses the whole text as C's strtod does; null if it is no number. */
    static @Nullable LuaNumber parse(String text) {
        if (DECIMAL.matcher(text).matches()) {
            return LuaValue.valueOf(Double.parseDouble(text));
        }
        String lower = text.toLowerCase(Locale.ROOT);
        if (HEXADECIMAL.matcher(text).matches()) {
            return LuaValue.valueOf(Double.parseDouble(lower.contains("p") ? text : text + "p0"));
        }
        return switch (lower) {
            case "inf", "+inf", "infinity", "+infinity" -> LuaValue.valueOf(Double.POSITIVE_INFINITY);
            case "-inf", "-infinity" -> LuaValue.valueOf(Double.NEGATIVE_INFINITY);
            case "nan", "+nan", "-nan" -> LuaValue.valueOf(Double.NaN);
            default -> null;
        };
    }

    /** Converts as C does on x86-64: NaN and values out of range become {@link Long#MIN_VALUE}. */
    static long toLong(double number) {
        return number >= -0x1p63 && number < 0x1p63 ? (long) number : Long.MIN_VALUE;
    }

    static LuaValue[] array(Varargs values) {
        LuaValue[] array = new LuaValue[values.narg()];
        for (int i = 0; i < array.length; i++) {
            array[i] = values.arg(i + 1);
        }
        return array;
    }

    static LuaValue[] prepend(LuaValue first, LuaValue[] rest) {
        LuaValue[] all = new LuaValue[rest.length + 1];
        all[0] = first;
        System.arraycopy(rest, 0, all, 1, rest.length);
        return all;
    }
}
