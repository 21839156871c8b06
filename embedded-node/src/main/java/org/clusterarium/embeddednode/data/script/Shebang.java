package org.clusterarium.embeddednode.data.script;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.clusterarium.embeddednode.core.ScriptFlag;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.resp.InlineSplitter;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a script or a library, e.g. {@code #!lua flags=no-writes}.
 *
 * @param words empty if their quotes are not balanced
 * @param code what follows; it begins with the line end, so that lines keep their numbers
 */
record Shebang(List<String> words, byte[] code) {
    static boolean begins(byte[] body) {
        return body.length > 1 && body[0] == '#' && body[1] == '!';
    }

    /** Parses the first line; null if it has no line end. */
    static @Nullable Shebang of(byte[] body) {
        for (int end = 0; end < body.length; end++) {
            if (body[end] == '\n') {
                List<byte[]> words = InlineSplitter.split(body, 0, end);
                return new Shebang(
                        words == null
                                ? List.of()
                                : words.stream().map(Arguments::text).toList(),
                        Arrays.copyOfRange(body, end, body.length));
            }
        }
        return null;
    }

    /** The flags of a script (evalExtractShebangFlags, eval.c). */
    Set<ScriptFlag> flags() {
        if (words.isEmpty()) {
            throw new CommandError("ERR Invalid engine in script shebang");
        } else if (!words.get(0).equals("#!lua")) {
            throw new CommandError("ERR Unexpected engine in script shebang: " + words.get(0));
        }
        Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
        for (String option : words.subList(1, words.size())) {
            if (!option.startsWith("flags=")) {
                throw new CommandError("ERR Unknown lua shebang option: " + option);
            }
            for (String word :
                    option.equals("flags=") ? new String[0] : value(option).split(",", -1)) {
                ScriptFlag flag = ScriptFlag.of(word);
                if (flag == null) {
                    throw new CommandError("ERR Unexpected flag in script shebang: " + word);
                }
                flags.add(flag);
            }
        }
        return flags;
    }

    /** The name of a library (functionExtractLibMetaData, functions.c). */
    String libraryName() {
        String name = null;
        for (String option : words.subList(1, words.size())) {
            if (!option.toLowerCase(Locale.ROOT).startsWith("name=")) {
                throw new CommandError("ERR Invalid metadata value given: " + option);
            } else if (name != null) {
                throw new CommandError("ERR Invalid metadata value, name argument was given multiple times");
            }
            name = value(option);
        }
        if (name == null) {
            throw new CommandError("ERR Library name was not given");
        } else if (!name.matches("\\w+")) {
            throw new CommandError(
                    "ERR Library names can only contain letters, numbers, or underscores(_) and must be at least one character long");
        } else if (!words.get(0).equalsIgnoreCase("#!lua")) {
            throw new CommandError("ERR Engine '" + words.get(0).substring(2) + "' not found");
        }
        return name;
    }

    private static String value(String option) {
        return option.substring(option.indexOf('=') + 1);
    }
}
