package org.clusterarium.embeddednode.lua;

import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/**
 * Matches a pattern of Lua 5.1 against one string (lstrlib.c). Backtracking counts as steps, so SCRIPT KILL ends it.
 * {@code s} is an index in the subject and {@code p} one in the pattern, both from 0. The matching methods return where the match ends, or -1 for no match.
 */
final class PatternMatch {
    private static final int MAX_CAPTURES = 32;
    private static final int MAX_DEPTH = 200;
    private static final int UNFINISHED = -1;
    private static final int POSITION = -2;

    private final Args args;
    private final LuaString subject;
    private final LuaString pattern;
    private final int[] starts = new int[MAX_CAPTURES];
    /** The length of each capture; {@link #UNFINISHED} while it is open, {@link #POSITION} for the position capture {@code ()}. */
    private final int[] lengths = new int[MAX_CAPTURES];

    private int captureCount;
    private int depth;

    PatternMatch(Args args, LuaString subject, LuaString pattern) {
        this.args = args;
        this.subject = subject;
        this.pattern = pattern;
    }

    boolean isAnchored() {
        return letter(0) == '^';
    }

    /** Tries a match at {@code start}. Returns where it ends, or -1. */
    int at(int start, int patternStart) {
        captureCount = 0;
        depth = 0;
        return match(start, patternStart);
    }

    LuaValue[] captures() {
        LuaValue[] captures = new LuaValue[captureCount];
        for (int i = 0; i < captureCount; i++) {
            if (lengths[i] == UNFINISHED) {
                throw args.error("unfinished capture");
            }
            captures[i] = lengths[i] == POSITION
                    ? LuaValue.valueOf(starts[i] + 1)
                    : args.lua.substring(subject, starts[i], starts[i] + lengths[i]);
        }
        return captures;
    }

    /** The captures, or the whole match if the pattern has none. */
    LuaValue[] capturesOrAll(int start, int end) {
        return captureCount == 0 ? new LuaValue[] {args.lua.substring(subject, start, end)} : captures();
    }

    /** The pattern byte at the index; 0 beyond the end. In Lua 5.1 a pattern ends at its first zero byte. */
    private int letter(int p) {
        return p < pattern.m_length ? pattern.luaByte(p) : 0;
    }

    private int match(int s, int p) {
        if (++depth > MAX_DEPTH) {
            throw args.error("pattern too complex");
        }
        int end = matchItems(s, p);
        depth--;
        return end;
    }

    private int matchItems(int start, int patternStart) {
        int s = start;
        int p = patternStart;
        while (s >= 0 && letter(p) != 0) {
            args.lua.meter.work(1);
            int next = letter(p + 1);
            if (letter(p) == '(') {
                return next == ')' ? startCapture(s, p + 2, POSITION) : startCapture(s, p + 1, UNFINISHED);
            } else if (letter(p) == ')') {
                return endCapture(s, p + 1);
            } else if (letter(p) == '$' && next == 0) {
                return s == subject.m_length ? s : -1;
            } else if (letter(p) == '%' && next == 'b') {
                s = balanced(s, letter(p + 2), letter(p + 3));
                p += 4;
            } else if (letter(p) == '%' && next == 'f') {
                s = frontier(s, p + 2);
                p = classEnd(p + 2);
            } else if (letter(p) == '%' && next >= '0' && next <= '9') {
                s = backReference(s, next - '1');
                p += 2;
            } else {
                int end = classEnd(p);
                if ("?*+-".indexOf(letter(end)) >= 0) {
                    return matchRepetition(s, p, end);
                }
                s = matchesOne(s, p, end) ? s + 1 : -1;
                p = end;
            }
        }
        return s;
    }

    private int matchRepetition(int s, int p, int end) {
        if (letter(end) == '-') {
            int at = s;
            int found = match(at, end + 1);
            while (found < 0 && matchesOne(at, p, end)) {
                found = match(++at, end + 1);
            }
            return found;
        }
        int maxTimes = letter(end) == '?' ? 1 : Integer.MAX_VALUE;
        int times = 0;
        while (times < maxTimes && matchesOne(s + times, p, end)) {
            times++;
        }
        int found = -1;
        for (; found < 0 && times >= (letter(end) == '+' ? 1 : 0); times--) {
            found = match(s + times, end + 1);
        }
        return found;
    }

    private int startCapture(int s, int p, int kind) {
        if (captureCount == MAX_CAPTURES) {
            throw args.error("too many captures");
        }
        starts[captureCount] = s;
        lengths[captureCount++] = kind;
        int end = match(s, p);
        captureCount -= end < 0 ? 1 : 0;
        return end;
    }

    private int endCapture(int s, int p) {
        int capture = captureCount - 1;
        while (capture >= 0 && lengths[capture] != UNFINISHED) {
            capture--;
        }
        if (capture < 0) {
            throw args.error("invalid pattern capture");
        }
        lengths[capture] = s - starts[capture];
        int end = match(s, p);
        if (end < 0) {
            lengths[capture] = UNFINISHED;
        }
        return end;
    }

    private int backReference(int s, int capture) {
        if (capture < 0 || capture >= captureCount || lengths[capture] == UNFINISHED) {
            throw args.error("invalid capture index");
        }
        int length = lengths[capture];
        args.lua.meter.work(length / Meter.BYTES_PER_STEP);
        boolean fits = length >= 0 && length <= subject.m_length - s;
        return fits && LuaString.equals(subject, starts[capture], subject, s, length) ? s + length : -1;
    }

    private int balanced(int s, int opening, int closing) {
        if (opening == 0 || closing == 0) {
            throw args.error("unbalanced pattern");
        }
        int open = s < subject.m_length && subject.luaByte(s) == opening ? 1 : -1;
        int at = s + 1;
        for (; open > 0 && at < subject.m_length; at++) {
            args.lua.meter.work(1);
            open += subject.luaByte(at) == closing ? -1 : subject.luaByte(at) == opening ? 1 : 0;
        }
        return open == 0 ? at : -1;
    }

    private int frontier(int s, int p) {
        if (letter(p) != '[') {
            throw args.error("missing '[' after '%f' in pattern");
        }
        int last = classEnd(p) - 1;
        int before = s == 0 ? 0 : subject.luaByte(s - 1);
        return !inSet(before, p, last) && inSet(s < subject.m_length ? subject.luaByte(s) : 0, p, last) ? s : -1;
    }

    /** The index after the character class at {@code p}: a single character, an escape such as {@code %d}, or a set in brackets. */
    private int classEnd(int p) {
        if (letter(p) == '%' && letter(p + 1) == 0) {
            throw args.error("malformed pattern (ends with '%')");
        } else if (letter(p) != '[') {
            return letter(p) == '%' ? p + 2 : p + 1;
        }
        int at = letter(p + 1) == '^' ? p + 2 : p + 1;
        do {
            if (letter(at) == 0) {
                throw args.error("malformed pattern (missing ']')");
            }
            at += letter(at) == '%' && letter(at + 1) != 0 ? 2 : 1;
        } while (letter(at) != ']');
        return at + 1;
    }

    private boolean matchesOne(int s, int p, int end) {
        args.lua.meter.work(end - p);
        if (s >= subject.m_length) {
            return false;
        }
        int c = subject.luaByte(s);
        return switch (letter(p)) {
            case '.' -> true;
            case '%' -> inClass(c, letter(p + 1));
            case '[' -> inSet(c, p, end - 1);
            default -> letter(p) == c;
        };
    }

    /** Whether the character is in the set between the brackets at {@code first} and {@code last}. */
    private boolean inSet(int c, int first, int last) {
        boolean negated = letter(first + 1) == '^';
        boolean found = false;
        int p = negated ? first + 2 : first + 1;
        while (!found && p < last) {
            if (letter(p) == '%') {
                found = inClass(c, letter(p + 1));
                p += 2;
            } else if (letter(p + 1) == '-' && p + 2 < last) {
                found = letter(p) <= c && c <= letter(p + 2);
                p += 3;
            } else {
                found = letter(p++) == c;
            }
        }
        return found != negated;
    }

    /** Whether the character is in a class such as {@code %d}. An upper-case name negates the class; any other name stands for itself. */
    private static boolean inClass(int c, int name) {
        boolean negated = name >= 'A' && name <= 'Z';
        boolean digit = c >= '0' && c <= '9';
        boolean letter = (c | ' ') >= 'a' && (c | ' ') <= 'z';
        return negated
                != switch (negated ? name + ' ' : name) {
                    case 'a' -> letter;
                    case 'c' -> c < ' ' || c == 127;
                    case 'd' -> digit;
                    case 'l' -> letter && c >= 'a';
                    case 'p' -> c > ' ' && c < 127 && !letter && !digit;
                    case 's' -> c == ' ' || (c >= '\t' && c <= '\r');
                    case 'u' -> letter && c < 'a';
                    case 'w' -> letter || digit;
                    case 'x' -> digit || (letter && (c | ' ') <= 'f');
                    case 'z' -> c == 0;
                    default -> negated != (name == c);
                };
    }
}
