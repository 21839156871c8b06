package org.clusterarium.embeddednode.lua;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code string} of Lua 5.1 (lstrlib.c), without {@code dump}. */
final class StringLibrary {
    private static final java.util.regex.Pattern CONVERSION = java.util.regex.Pattern.compile(
            "([-+ #0]{0,5}+)(\\d{0,2}+)(?:\\.(\\d{0,2}+))?+(.?)", java.util.regex.Pattern.DOTALL);

    private StringLibrary() {}

    static Table of(Interpreter lua) {
        return lua.table()
                .with("byte", StringLibrary::codes)
                .with("char", StringLibrary::letters)
                .with("find", args -> Searches.find(args, true))
                .with("format", StringLibrary::format)
                .with("gfind", Searches::matches)
                .with("gmatch", Searches::matches)
                .with("gsub", Searches::substitute)
                .with("len", args -> LuaValue.valueOf(args.string(1).m_length))
                .with("lower", args -> mapped(args, c -> c >= 'A' && c <= 'Z' ? c + ' ' : c))
                .with("match", args -> Searches.find(args, false))
                .with("rep", StringLibrary::repeat)
                .with(
                        "reverse",
                        args -> lua.string(
                                new StringBuilder(args.text(1)).reverse().toString()))
                .with("sub", StringLibrary::part)
                .with("upper", args -> mapped(args, c -> c >= 'a' && c <= 'z' ? c - ' ' : c));
    }

    /** Converts a negative position, which counts from the end, to a 1-based one; never below 0. */
    static long absolute(long position, LuaString string) {
        return position < 0 ? Math.max(0, position + string.m_length + 1) : position;
    }

    private static Varargs part(Args args) {
        LuaString string = args.string(1);
        long first = Math.max(1, absolute(args.longValue(2), string));
        long last = Math.min(string.m_length, absolute(args.longValue(3, -1), string));
        return first > last ? LuaValue.EMPTYSTRING : args.lua.substring(string, (int) first - 1, (int) last);
    }

    private static Varargs codes(Args args) {
        LuaString string = args.string(1);
        long given = absolute(args.longValue(2, 1), string);
        long first = Math.max(1, given);
        long count = Math.min(string.m_length, absolute(args.longValue(3, given), string)) - first + 1;
        if (count > Args.MAX_RESULTS) {
            throw args.error("stack overflow (string slice too long)");
        }
        LuaValue[] codes = new LuaValue[(int) Math.max(0, count)];
        Arrays.setAll(codes, i -> LuaValue.valueOf(string.luaByte((int) first - 1 + i)));
        return LuaValue.varargsOf(codes);
    }

    private static Varargs letters(Args args) {
        Text text = new Text(args.lua);
        for (int i = 1; i <= args.count(); i++) {
            args.check(args.integer(i) >>> 8 == 0, i, "invalid value");
            text.add(args.integer(i));
        }
        return text.string();
    }

    private static Varargs mapped(Args args, IntUnaryOperator change) {
        LuaString string = args.string(1);
        Text text = new Text(args.lua);
        for (int i = 0; i < string.m_length; i++) {
            text.add(change.applyAsInt(string.luaByte(i)));
        }
        return text.string();
    }

    private static Varargs repeat(Args args) {
        String text = args.text(1);
        int times = Math.max(0, args.integer(2));
        args.lua.meter.allocateString((long) text.length() * times);
        return Values.string(text.repeat(times));
    }

    private static Varargs format(Args args) {
        String format = args.text(1);
        java.util.regex.Matcher conversion = CONVERSION.matcher(format);
        Text text = new Text(args.lua);
        int argument = 1;
        int at = 0;
        while (at < format.length()) {
            char letter = format.charAt(at++);
            if (letter != '%') {
                text.add(letter);
            } else if (format.startsWith("%", at)) {
                text.add(format.charAt(at++));
            } else if (conversion.region(at, format.length()).lookingAt()) {
                args.check(++argument <= args.count(), argument, "no value");
                convert(args, argument, conversion, text);
                at = conversion.end();
            }
        }
        return text.string();
    }

    private static void convert(Args args, int at, java.util.regex.Matcher conversion, Text text) {
        String precision = conversion.group(3);
        Printf printf = new Printf(
                conversion.group(1),
                Integer.parseInt("0" + conversion.group(2)),
                precision == null ? Printf.UNSET : Integer.parseInt("0" + precision));
        char kind = (conversion.group(4) + " ").charAt(0);
        switch (kind) {
            case 'c' -> text.add(printf.string(String.valueOf((char) (args.integer(at) & 0xff))));
            case 'd', 'i' -> text.add(printf.integer(kind, args.longValue(at)));
            case 'o', 'u', 'x', 'X' -> text.add(printf.integer(kind, unsigned(args.number(at))));
            case 'e', 'E', 'f', 'g', 'G' -> text.add(printf.floating(kind, args.number(at)));
            case 's' -> text.add(printf.string(args.text(at)));
            case 'q' -> quote(args.string(at), text);
            default ->
                throw args.error(
                        Character.isDigit(kind)
                                ? "invalid format (width or precision too long)"
                                : "invalid option '%" + conversion.group(4) + "' to 'format'");
        }
    }

    /** Converts a double as C's cast to unsigned long does. */
    static long unsigned(double number) {
        return number >= 0x1p63 ? Values.toLong(number - 0x1p63) ^ Long.MIN_VALUE : Values.toLong(number);
    }

    private static void quote(LuaString string, Text text) {
        text.add('"');
        for (int i = 0; i < string.m_length; i++) {
            int letter = string.luaByte(i);
            switch (letter) {
                case '"', '\\', '\n' -> text.add('\\').add(letter);
                case '\r' -> text.add("\\r");
                case 0 -> text.add("\\000");
                default -> text.add(letter);
            }
        }
        text.add('"');
    }
}
