package org.clusterarium.embeddednode.data.command;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** One command as COMMAND INFO and COMMAND DOCS show it (addReplyCommandInfo and addReplyCommandDocs, server.c). */
final class CommandDescription {
    private static final int INFO_FIELDS = 10;

    private CommandDescription() {}

    static void describe(ReplyWriter reply, Command command) {
        CommandSpec spec = command.spec();
        reply.array(INFO_FIELDS);
        reply.bulk(spec.name());
        reply.integer(spec.arity());
        reply.set(flags(spec), reply::simple);
        reply.integer(spec.keys().first());
        reply.integer(spec.keys().last());
        reply.integer(spec.keys().step());
        reply.set(AclCategories.of(spec), reply::simple);
        reply.set(CommandTips.of(spec.name()), reply::bulk);
        List<KeySpecification> keys = command.keySpecifications();
        reply.set(keys, key -> key.write(reply, spec));
        Collection<Command> children =
                command.children() == null ? List.of() : command.children().all();
        if (children.isEmpty()) {
            reply.set(0);
        } else {
            reply.array(children.size());
        }
        children.forEach(child -> describe(reply, child));
    }

    private static List<String> flags(CommandSpec spec) {
        List<String> flags = new ArrayList<>();
        for (CommandFlag flag : CommandFlag.values()) {
            if (spec.is(flag) && flag != CommandFlag.MAY_REPLICATE) {
                flags.add(flag.name().toLowerCase(Locale.ROOT));
            }
        }
        if (spec.keys().finder() != null && !spec.is(CommandFlag.MOVABLEKEYS)) {
            flags.add("movablekeys");
        }
        return flags;
    }

    static void document(ReplyWriter reply, Command command) {
        CommandSpec spec = command.spec();
        CommandTable children = command.children();
        reply.bulk(spec.name());
        boolean hasArguments = ArgumentDocs.has(spec.name());
        reply.map(3 + (hasArguments ? 1 : 0) + (children == null ? 0 : 1));
        reply.field("summary", spec.doc().summary());
        reply.field("since", spec.doc().since());
        reply.field("group", spec.doc().group());
        if (hasArguments) {
            reply.bulk("arguments");
            ArgumentDocs.write(reply, spec.name());
        }
        if (children != null) {
            reply.bulk("subcommands");
            reply.map(children.all().size());
            children.all().forEach(child -> document(reply, child));
        }
    }

    /** The arguments of commands for COMMAND DOCS, from which {@code redis-cli} and the console make their help. It reads {@link ArgumentList}. */
    static final class ArgumentDocs {
        private static final Set<String> FLAGS = Set.of("optional", "multiple", "multiple_token");
        private static final Map<String, String> BY_COMMAND = new HashMap<>();

        static {
            for (String line : ArgumentList.TABLE.split("\n", -1)) {
                int space = line.indexOf(' ');
                if (space > 0) {
                    BY_COMMAND.put(line.substring(0, space), line.substring(space + 1));
                }
            }
        }

        private ArgumentDocs() {}

        static boolean has(String command) {
            return BY_COMMAND.containsKey(command);
        }

        static void write(ReplyWriter reply, String command) {
            write(reply, new ArrayDeque<>(List.of((BY_COMMAND.get(command) + " )").split(" ", -1))));
        }

        /** Writes the arguments up to the closing bracket. */
        private static void write(ReplyWriter reply, Deque<String> words) {
            int mark = reply.length();
            int count = 0;
            for (String word = words.remove(); !word.equals(")"); word = words.remove()) {
                writeArgument(reply, List.of(word.split(",", -1)), words);
                count++;
            }
            reply.arrayAt(mark, count);
        }

        /** Writes one argument from its comma-separated parts. {@link ArgumentList} explains the markers, such as {@code #} and {@code !}. */
        private static void writeArgument(ReplyWriter reply, List<String> parts, Deque<String> words) {
            Map<Character, String> byMarker = new HashMap<>();
            List<String> flags = new ArrayList<>();
            String type = parts.stream().anyMatch(part -> part.startsWith("#")) ? "key" : "string";
            for (String part : parts.subList(1, parts.size())) {
                if (FLAGS.contains(part)) {
                    flags.add(part);
                } else if (Character.isLetter(part.charAt(0))) {
                    type = part;
                } else {
                    byMarker.put(part.charAt(0), part.substring(1));
                }
            }
            boolean nested = "(".equals(words.peek());
            reply.map(2 + byMarker.size() + (flags.isEmpty() ? 0 : 1) + (nested ? 1 : 0));
            reply.field("name", parts.get(0));
            reply.field("type", byMarker.containsKey('!') ? "pure-token" : type);
            if (byMarker.containsKey('#')) {
                reply.field("key_spec_index", Integer.parseInt(byMarker.get('#')));
            }
            writeIfPresent(reply, "token", byMarker.getOrDefault('!', byMarker.get('=')));
            writeIfPresent(reply, "since", byMarker.get('@'));
            writeIfPresent(reply, "deprecated_since", byMarker.get('~'));
            if (!flags.isEmpty()) {
                reply.bulk("flags");
                reply.set(flags, reply::simple);
            }
            if (nested) {
                words.remove();
                reply.bulk("arguments");
                write(reply, words);
            }
        }

        private static void writeIfPresent(ReplyWriter reply, String name, @Nullable String value) {
            if (value != null) {
                reply.field(name, value);
            }
        }
    }
}
