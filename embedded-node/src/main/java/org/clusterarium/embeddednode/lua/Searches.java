package org.clusterarium.embeddednode.lua;

import java.util.Objects;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The functions of {@code string} that take a pattern. */
final class Searches {
    private Searches() {}

    /** {@code find} with positions, {@code match} without. */
    static Varargs find(Args args, boolean positions) {
        LuaString subject = args.string(1);
        LuaString pattern = args.string(2);
        int start = (int) Math.min(
                subject.m_length, Math.max(0, StringLibrary.absolute(args.longValue(3, 1), subject) - 1));
        if (positions && (args.get(4).toboolean() || isPlain(pattern))) {
            return findPlain(args.lua.meter, subject, pattern, start);
        }
        PatternMatch match = new PatternMatch(args, subject, pattern);
        int lastStart = match.isAnchored() ? start : subject.m_length;
        for (int at = start; at <= lastStart; at++) {
            int end = match.at(at, match.isAnchored() ? 1 : 0);
            if (end >= 0) {
                return positions
                        ? LuaValue.varargsOf(
                                LuaValue.valueOf(at + 1), LuaValue.valueOf(end), LuaValue.varargsOf(match.captures()))
                        : LuaValue.varargsOf(match.capturesOrAll(at, end));
            }
        }
        return Values.NIL;
    }

    private static boolean isPlain(LuaString pattern) {
        return Values.text(pattern).chars().noneMatch(letter -> "^$*+?.([%-".indexOf(letter) >= 0);
    }

    private static Varargs findPlain(Meter meter, LuaString subject, LuaString wanted, int start) {
        for (int at = start; at <= subject.m_length - wanted.m_length; at++) {
            meter.work(1 + wanted.m_length / Meter.BYTES_PER_STEP);
            if (LuaString.equals(subject, at, wanted, 0, wanted.m_length)) {
                return LuaValue.varargsOf(LuaValue.valueOf(at + 1), LuaValue.valueOf(at + wanted.m_length));
            }
        }
        return Values.NIL;
    }

    /** {@code gmatch}: returns an iterator over the matches. */
    static Varargs matches(Args args) {
        LuaString subject = args.string(1);
        LuaString pattern = args.string(2);
        int[] next = {0};
        args.lua.meter.allocate(Table.EMPTY_BYTES);
        return new Builtin(
                "?",
                call -> {
                    PatternMatch match = new PatternMatch(call, subject, pattern);
                    for (int at = next[0]; at <= subject.m_length; at++) {
                        int end = match.at(at, 0);
                        if (end >= 0) {
                            next[0] = Math.max(end, at + 1);
                            return LuaValue.varargsOf(match.capturesOrAll(at, end));
                        }
                    }
                    return LuaValue.NONE;
                },
                subject,
                pattern);
    }

    /** {@code gsub}. */
    static Varargs substitute(Args args) {
        LuaString subject = args.string(1);
        PatternMatch match = new PatternMatch(args, subject, args.string(2));
        LuaValue with = args.get(3);
        args.check(
                with.isstring() || with.istable() || with.type() == LuaValue.TFUNCTION,
                3,
                "string/function/table expected");
        int maxCount = args.integer(4, Integer.MAX_VALUE);
        Text result = new Text(args.lua);
        int at = 0;
        int count = 0;
        boolean more = true;
        while (more && count < maxCount) {
            int end = match.at(at, match.isAnchored() ? 1 : 0);
            if (end >= 0) {
                count++;
                replace(args, match, at, end, result);
            }
            more = !match.isAnchored() && (end > at || at < subject.m_length);
            if (end > at) {
                at = end;
            } else if (at < subject.m_length) {
                result.add(subject.luaByte(at++));
            }
        }
        return LuaValue.varargsOf(result.add(subject, at, subject.m_length).string(), LuaValue.valueOf(count));
    }

    private static void replace(Args args, PatternMatch match, int start, int end, Text result) {
        Meter meter = args.lua.meter;
        long before = meter.unfinished;
        LuaValue[] captures = match.capturesOrAll(start, end);
        // the captures are garbage after this replacement
        meter.unfinished = before;
        LuaString template = Values.asString(args.get(3));
        if (template != null) {
            expand(args, template, captures, start, end, result);
            return;
        }
        LuaValue found = args.get(3) instanceof Table table
                ? args.lua.operators.get(table, captures[0], VariableNames.NOWHERE)
                : args.lua.call(args.get(3), captures).arg1();
        LuaString replacement = Values.asString(found);
        if (replacement != null) {
            result.add(replacement);
        } else if (!found.toboolean()) {
            result.add(args.string(1), start, end);
        } else {
            throw args.error("invalid replacement value (a " + found.typename() + ")");
        }
    }

    /** Appends a replacement string, with the whole match for {@code %0} and the captures for {@code %1} to {@code %9}. */
    private static void expand(Args args, LuaString template, LuaValue[] captures, int start, int end, Text result) {
        args.lua.meter.work(template.m_length);
        int at = 0;
        while (at < template.m_length) {
            int letter = template.luaByte(at++);
            boolean escaped = letter == '%';
            if (escaped) {
                letter = at < template.m_length ? template.luaByte(at++) : 0;
            }
            if (!escaped || letter < '0' || letter > '9') {
                result.add(letter);
            } else if (letter == '0') {
                result.add(args.string(1), start, end);
            } else if (letter - '1' < captures.length) {
                result.add(Objects.requireNonNull(Values.asString(captures[letter - '1'])));
            } else {
                throw args.error("invalid capture index");
            }
        }
    }
}
