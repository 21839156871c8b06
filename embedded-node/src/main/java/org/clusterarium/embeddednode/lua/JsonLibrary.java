package org.clusterarium.embeddednode.lua;

import java.util.HexFormat;
import java.util.List;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code cjson}: its encoder, and its settings, which persist between scripts as in Redis. */
final class JsonLibrary {
    /** {@code cjson.null}. */
    static final LuaValue NULL = new Numbered(0, LuaValue.TUSERDATA) {};

    /** The default and the cap of the encode and decode depths (the default in Redis is 1,000). Deeper nesting could overflow Java's stack. */
    private static final int MAX_DEPTH = 200;

    private static final int MAX_DIGITS = 14;

    /** A setting; switches are 0 or 1. */
    private static final class Setting {
        int value;

        Setting(int value) {
            this.value = value;
        }

        LuaValue number(Args args, int at, int min, int max) {
            if (!args.get(at).isnil()) {
                int wanted = args.integer(at);
                args.check(wanted >= min && wanted <= max, 1, "expected integer between " + min + " and " + max);
                value = wanted;
            }
            return LuaValue.valueOf(value);
        }

        /** Reads or sets a setting with named choices; the stored value is the index of the word. */
        LuaValue choice(Args args, String... words) {
            if (args.get(1).isboolean()) {
                value = args.get(1).toboolean() ? 1 : 0;
            } else if (!args.get(1).isnil()) {
                int wanted = List.of(words).indexOf(args.text(1));
                args.check(wanted >= 0, 1, "invalid option '" + args.text(1) + "'");
                value = wanted;
            }
            return value < 2 ? LuaValue.valueOf(value == 1) : Values.string(words[value]);
        }
    }

    private final Setting convertsSparse = new Setting(0);
    private final Setting sparseRatio = new Setting(2);
    private final Setting sparseSafe = new Setting(10);
    private final Setting encodeDepth = new Setting(MAX_DEPTH);
    private final Setting decodeDepth = new Setting(MAX_DEPTH);
    private final Setting digits = new Setting(MAX_DIGITS);
    private final Setting keepsBuffer = new Setting(1);
    private final Setting encodesInvalid = new Setting(0);
    private final Setting decodesInvalid = new Setting(1);

    Table library(Interpreter lua) {
        int max = Integer.MAX_VALUE;
        return lua.table()
                .with("null", NULL)
                .with("_NAME", Values.string("cjson"))
                .with("_VERSION", Values.string("2.1.0"))
                .with("new", args -> new JsonLibrary().library(lua))
                .with("encode", this::encode)
                .with(
                        "decode",
                        args -> new JsonDecoder(args, Math.min(decodeDepth.value, MAX_DEPTH), decodesInvalid.value == 1)
                                .decode())
                .with("encode_max_depth", args -> encodeDepth.number(args, 1, 1, max))
                .with("decode_max_depth", args -> decodeDepth.number(args, 1, 1, max))
                .with("encode_number_precision", args -> digits.number(args, 1, 1, MAX_DIGITS))
                .with("encode_keep_buffer", args -> keepsBuffer.choice(args, "off", "on"))
                .with("encode_invalid_numbers", args -> encodesInvalid.choice(args, "off", "on", "null"))
                .with("decode_invalid_numbers", args -> decodesInvalid.choice(args, "off", "on"))
                .with(
                        "encode_sparse_array",
                        args -> LuaValue.varargsOf(
                                convertsSparse.choice(args, "off", "on"),
                                sparseRatio.number(args, 2, 0, max),
                                sparseSafe.number(args, 3, 0, max)));
    }

    private Varargs encode(Args args) {
        args.check(args.count() == 1, 1, "expected 1 argument");
        Text out = new Text(args.lua);
        write(args, out, args.get(1), 1);
        return out.string();
    }

    private void write(Args args, Text out, LuaValue value, int depth) {
        if (value instanceof LuaString string) {
            writeString(out, string);
        } else if (value instanceof LuaNumber) {
            out.add(number(args, value.todouble()));
        } else if (value instanceof Table table) {
            writeTable(args, out, table, depth);
        } else if (value.isboolean()) {
            out.add(value.tojstring());
        } else if (value.isnil() || value.raweq(NULL)) {
            out.add("null");
        } else {
            throw args.error("Cannot serialise " + value.typename() + ": type not supported");
        }
    }

    private String number(Args args, double number) {
        if (Double.isFinite(number)) {
            return Printf.general(number, digits.value, false);
        } else if (encodesInvalid.value == 0) {
            throw args.error("Cannot serialise number: must not be NaN or Inf");
        }
        return encodesInvalid.value == 2 ? "null" : Double.isNaN(number) ? "nan" : Values.text(number);
    }

    private void writeTable(Args args, Text out, Table table, int depth) {
        if (depth > Math.min(encodeDepth.value, MAX_DEPTH)) {
            throw args.error("Cannot serialise, excessive nesting (" + depth + ")");
        }
        int length = arrayLength(args, TableShape.of(table));
        out.add(length > 0 ? '[' : '{');
        int start = out.length();
        for (int i = 1; i <= length; i++) {
            write(args, out.add(i > 1 ? "," : ""), table.rawget(i), depth + 1);
        }
        if (length <= 0) {
            table.forEach((key, value) -> {
                writeKey(args, out.add(out.length() > start ? "," : ""), key);
                write(args, out.add(':'), value, depth + 1);
            });
        }
        out.add(length > 0 ? ']' : '}');
    }

    /** The length of a table that is encoded as an array; 0 or less if it is encoded as an object. */
    private int arrayLength(Args args, TableShape shape) {
        boolean sparse = sparseRatio.value > 0
                && shape.highest() > (long) shape.entries() * sparseRatio.value
                && shape.highest() > sparseSafe.value;
        if (sparse && convertsSparse.value == 0) {
            throw args.error("Cannot serialise table: excessively sparse array");
        }
        return sparse ? 0 : shape.highest();
    }

    private void writeKey(Args args, Text out, LuaValue key) {
        if (key instanceof LuaString string) {
            writeString(out, string);
        } else if (key instanceof LuaNumber) {
            out.add('"').add(number(args, key.todouble())).add('"');
        } else {
            throw args.error("Cannot serialise " + key.typename() + ": table key must be a number or string");
        }
    }

    private static void writeString(Text out, LuaString string) {
        out.add('"');
        for (int i = 0; i < string.m_length; i++) {
            int letter = string.luaByte(i);
            int escape = JsonDecoder.ESCAPED.indexOf(letter);
            if (escape >= 0) {
                out.add('\\').add(JsonDecoder.ESCAPES.charAt(escape));
            } else if (letter < ' ' || letter == 127) {
                out.add("\\u00").add(HexFormat.of().toHexDigits((byte) letter));
            } else {
                out.add(letter);
            }
        }
        out.add('"');
    }
}
