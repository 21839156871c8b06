package org.clusterarium.embeddednode.lua;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** Reads one JSON text, with the error texts of cjson. */
final class JsonDecoder {
    /** What may follow a backslash, and what it stands for. */
    static final String ESCAPES = "\"\\/bfnrt";

    static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private static final java.util.regex.Pattern NUMBER = java.util.regex.Pattern.compile(
            "(?i)[-+]?+(?:0x\\p{XDigit}++|(?:\\d++\\.?+\\d*+|\\.\\d++)(?:e[-+]?+\\d++)?+|inf(?:inity)?+|nan)");
    private static final java.util.regex.Pattern INVALID_NUMBER =
            java.util.regex.Pattern.compile("(?i)\\+|-?+(?:0[x\\d]|[in])");

    /** Named as in the error texts. */
    private enum Token {
        T_OBJ_BEGIN,
        T_OBJ_END,
        T_ARR_BEGIN,
        T_ARR_END,
        T_COLON,
        T_COMMA,
        T_STRING,
        T_NUMBER,
        T_BOOLEAN,
        T_NULL,
        T_END,
        T_ERROR
    }

    /** The one-character tokens, in the order of the first constants of {@link Token}. */
    private static final String PUNCTUATION = "{}[]:,";

    private static final List<Token> TOKENS = List.of(Token.values());

    private final Args args;
    private final String json;
    private final int maxDepth;
    private final boolean acceptsInvalidNumbers;
    private int at;
    private int tokenAt;
    /** The value of the last string, number, boolean or null token. */
    private LuaValue scalar = Values.NIL;
    /** What is wrong with the last {@code T_ERROR} token. */
    private String problem = "";

    JsonDecoder(Args args, int maxDepth, boolean acceptsInvalidNumbers) {
        args.check(args.count() == 1, 1, "expected 1 argument");
        this.args = args;
        this.json = args.text(1);
        this.maxDepth = maxDepth;
        this.acceptsInvalidNumbers = acceptsInvalidNumbers;
    }

    LuaValue decode() {
        if (json.length() >= 2 && (json.charAt(0) == 0 || json.charAt(1) == 0)) {
            throw args.error("JSON parser does not support UTF-16 or UTF-32");
        }
        LuaValue value = value(next(), 1);
        expect(next(), Token.T_END, "the end");
        return value;
    }

    private LuaValue value(Token token, int depth) {
        return switch (token) {
            case T_STRING, T_NUMBER, T_BOOLEAN, T_NULL -> scalar;
            case T_OBJ_BEGIN -> table(Token.T_OBJ_END, depth);
            case T_ARR_BEGIN -> table(Token.T_ARR_END, depth);
            default -> throw unexpected(token, "value");
        };
    }

    private LuaValue table(Token end, int depth) {
        if (depth > maxDepth) {
            throw args.error("Found too many nested data structures (" + depth + ") at character " + at);
        }
        Table table = args.lua.table();
        Token token = next();
        // only the first token may close the table here: after a comma an element must follow
        for (int index = 1; index > 1 || token != end; index++) {
            LuaValue key = LuaValue.valueOf(index);
            if (end == Token.T_OBJ_END) {
                expect(token, Token.T_STRING, "object key string");
                key = scalar;
                expect(next(), Token.T_COLON, "colon");
                token = next();
            }
            args.lua.meter.allocate(Table.ENTRY_BYTES);
            table.rawset(key, value(token, depth + 1));
            token = next();
            if (token == end) {
                break;
            }
            expect(token, Token.T_COMMA, end == Token.T_OBJ_END ? "comma or object end" : "comma or array end");
            token = next();
        }
        return table;
    }

    private void expect(Token found, Token wanted, String description) {
        if (found != wanted) {
            throw unexpected(found, description);
        }
    }

    private ScriptError unexpected(Token found, String wanted) {
        String shown = found == Token.T_ERROR ? problem : found.name();
        return args.error("Expected " + wanted + " but found " + shown + " at character " + (tokenAt + 1));
    }

    private char letter(int index) {
        return index < json.length() ? json.charAt(index) : 0;
    }

    private Token next() {
        while (" \t\n\r".indexOf(letter(at)) >= 0) {
            at++;
        }
        tokenAt = at;
        char first = letter(at);
        if (PUNCTUATION.indexOf(first) >= 0) {
            at++;
            return TOKENS.get(PUNCTUATION.indexOf(first));
        } else if (first == 0) {
            return Token.T_END;
        } else if (first == '"') {
            return string();
        } else if (consumeLiteral("true", LuaValue.TRUE) || consumeLiteral("false", LuaValue.FALSE)) {
            return Token.T_BOOLEAN;
        }
        return consumeLiteral("null", JsonLibrary.NULL)
                ? Token.T_NULL
                : number(first == '-' || Character.isDigit(first));
    }

    private boolean consumeLiteral(String word, LuaValue value) {
        boolean found = json.startsWith(word, at);
        if (found) {
            at += word.length();
            scalar = value;
        }
        return found;
    }

    private Token number(boolean beginsAsNumber) {
        java.util.regex.Matcher number = NUMBER.matcher(json).region(at, json.length());
        boolean refused = !acceptsInvalidNumbers
                && INVALID_NUMBER.matcher(json).region(at, json.length()).lookingAt();
        if (refused || letter(at) == '.' || !number.lookingAt()) {
            return error(beginsAsNumber ? "invalid number" : "invalid token");
        }
        scalar = Objects.requireNonNull(Values.parse(number.group()));
        at = number.end();
        return Token.T_NUMBER;
    }

    private Token error(String text) {
        problem = text;
        tokenAt = at;
        return Token.T_ERROR;
    }

    private Token string() {
        Text text = new Text(args.lua);
        for (at++; letter(at) != '"'; at++) {
            if (letter(at) == 0) {
                return error("unexpected end of string");
            } else if (letter(at) != '\\') {
                text.add(letter(at));
            } else if (letter(at + 1) == 'u') {
                if (!unicode(text)) {
                    return error("invalid unicode escape code");
                }
            } else if (ESCAPES.indexOf(letter(at + 1)) >= 0) {
                text.add(ESCAPED.charAt(ESCAPES.indexOf(letter(++at))));
            } else {
                return error("invalid escape code");
            }
        }
        at++;
        scalar = text.string();
        return Token.T_STRING;
    }

    /** Adds an escaped character or surrogate pair as UTF-8, and goes to its last digit. */
    private boolean unicode(Text text) {
        int first = escapedUnit(at);
        boolean pair = first >= 0 && Character.isHighSurrogate((char) first);
        int last = pair ? escapedUnit(at + 6) : first;
        if (last < 0 || pair != Character.isLowSurrogate((char) last)) {
            return false;
        }
        String units = pair ? new String(new char[] {(char) first, (char) last}) : String.valueOf((char) first);
        text.add(LuaString.valueUsing(units.getBytes(StandardCharsets.UTF_8)));
        at += 6 * units.length() - 1;
        return true;
    }

    /** The UTF-16 code unit of the Unicode escape at the index; -1 if there is no valid one. */
    private int escapedUnit(int from) {
        boolean valid = json.startsWith("\\u", from);
        for (int i = 2; i < 6; i++) {
            valid &= HexFormat.isHexDigit(letter(from + i));
        }
        return valid ? HexFormat.fromHexDigits(json, from + 2, from + 6) : -1;
    }
}
