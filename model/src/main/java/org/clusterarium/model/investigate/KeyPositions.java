package org.clusterarium.model.investigate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;

/** Finds the key arguments of commands, including module commands. Uses the key specifications in COMMAND INFO, or before 7.0 its first key, last key and step. */
public final class KeyPositions {
    /** No argument is known to be a key. */
    public static final KeyPositions NONE = new KeyPositions(Map.of());

    /** Asks for all commands, which takes a server 1 ms. */
    public static final NodeCommand QUESTION = NodeCommand.of("COMMAND");

    private static final int FIRST = 3;
    private static final int LAST = 4;
    private static final int STEP = 5;
    private static final int SPECIFICATIONS = 8;
    private static final int SUBCOMMANDS = 9;

    /** Keys that servers before 7.0 only call "movable". */
    private static final Map<String, List<KeySpec>> MOVABLE = Map.ofEntries(
            Map.entry("eval", List.of(KeySpec.counted(2))),
            Map.entry("evalsha", List.of(KeySpec.counted(2))),
            Map.entry("zunionstore", List.of(KeySpec.range(1, 1, 1), KeySpec.counted(2))),
            Map.entry("zinterstore", List.of(KeySpec.range(1, 1, 1), KeySpec.counted(2))),
            Map.entry("zdiffstore", List.of(KeySpec.range(1, 1, 1), KeySpec.counted(2))),
            Map.entry("zunion", List.of(KeySpec.counted(1))),
            Map.entry("zinter", List.of(KeySpec.counted(1))),
            Map.entry("zdiff", List.of(KeySpec.counted(1))),
            Map.entry("xread", List.of(KeySpec.streams(1))),
            Map.entry("xreadgroup", List.of(KeySpec.streams(4))),
            Map.entry("georadius", KeySpec.stored(6)),
            Map.entry("georadiusbymember", KeySpec.stored(5)));

    private final Map<String, List<KeySpec>> places;

    private KeyPositions(Map<String, List<KeySpec>> places) {
        this.places = places;
    }

    /** @param commands as {@link SlowCommand#command()} names them */
    public static NodeCommand question(Set<String> commands) {
        List<String> words = new ArrayList<>(List.of("INFO"));
        // servers before 7.0 list a command with subcommands under its first word
        commands.stream()
                .map(KeyPositions::name)
                .flatMap(name -> Stream.of(name, container(name)))
                .distinct()
                .forEach(words::add);
        return NodeCommand.of("COMMAND", words.toArray(String[]::new));
    }

    private static String name(String command) {
        return command.toLowerCase(Locale.ROOT).replace(' ', '|');
    }

    private static String container(String name) {
        return name.split("\\|", -1)[0];
    }

    /** Reads COMMAND INFO; commands without keys, or that the server does not know, have no places. */
    public static KeyPositions parse(NodeReply reply) {
        Map<String, List<KeySpec>> places = new HashMap<>();
        read(reply, places);
        return new KeyPositions(places);
    }

    private static void read(NodeReply reply, Map<String, List<KeySpec>> places) {
        for (NodeReply command : reply.items()) {
            List<NodeReply> fields = command.items();
            if (fields.size() > SPECIFICATIONS) {
                places.put(
                        fields.getFirst().name().orElse(""),
                        fields.get(SPECIFICATIONS).items().stream()
                                .map(KeySpec::of)
                                .toList());
            } else if (fields.size() > STEP
                    && fields.get(FIRST) instanceof NodeReply.Int first
                    && fields.get(LAST) instanceof NodeReply.Int last
                    && fields.get(STEP) instanceof NodeReply.Int step) {
                String name = fields.getFirst().name().orElse("");
                places.put(
                        name,
                        MOVABLE.getOrDefault(
                                name,
                                first.value() > 0
                                        ? List.of(KeySpec.range(first.value(), last.value(), step.value()))
                                        : List.of()));
            }
            if (fields.size() > SUBCOMMANDS) {
                read(fields.get(SUBCOMMANDS), places);
            }
        }
    }

    /** Positions of the keys; 0 is the command. */
    public Set<Integer> in(String command, List<String> words) {
        Set<Integer> keys = new TreeSet<>();
        places.getOrDefault(name(command), places.getOrDefault(container(name(command)), List.of()))
                .forEach(place -> place.add(words, keys));
        return keys;
    }

    /** A key specification ({@code server.h}, keySpec): where the keys begin, and how to find them from there. */
    private record KeySpec(Map<String, NodeReply> begin, Map<String, NodeReply> find) {
        static KeySpec of(NodeReply specification) {
            Map<String, NodeReply> fields = specification.fields();
            return new KeySpec(search(fields, "begin_search"), search(fields, "find_keys"));
        }

        /** @param last counts from the end if it is negative */
        static KeySpec range(long first, long last, long step) {
            return new KeySpec(
                    Map.of("index", new NodeReply.Int(first)),
                    Map.of(
                            "lastkey",
                            new NodeReply.Int(last < 0 ? last : last - first),
                            "keystep",
                            new NodeReply.Int(step)));
        }

        /** The keys follow their number, which is at this position. */
        static KeySpec counted(int position) {
            return new KeySpec(
                    Map.of("index", new NodeReply.Int(position)),
                    Map.of("keynumidx", new NodeReply.Int(0), "firstkey", new NodeReply.Int(1)));
        }

        /** The first half of the words after STREAMS. */
        static KeySpec streams(int firstOption) {
            return new KeySpec(
                    keyword("STREAMS", firstOption),
                    Map.of("lastkey", new NodeReply.Int(-1), "limit", new NodeReply.Int(2)));
        }

        /** The first argument, and the key after STORE or STOREDIST. */
        static List<KeySpec> stored(int firstOption) {
            Map<String, NodeReply> one = Map.of("lastkey", new NodeReply.Int(0));
            return List.of(
                    range(1, 1, 1),
                    new KeySpec(keyword("STORE", firstOption), one),
                    new KeySpec(keyword("STOREDIST", firstOption), one));
        }

        private static Map<String, NodeReply> keyword(String word, int firstOption) {
            return Map.of("keyword", NodeReply.Text.of(word), "startfrom", new NodeReply.Int(firstOption));
        }

        private static Map<String, NodeReply> search(Map<String, NodeReply> fields, String name) {
            Map<String, NodeReply> search =
                    fields.getOrDefault(name, new NodeReply.Nil()).fields();
            return search.getOrDefault("spec", new NodeReply.Nil()).fields();
        }

        private static int number(Map<String, NodeReply> fields, String name, int otherwise) {
            return fields.get(name) instanceof NodeReply.Int whole ? (int) whole.value() : otherwise;
        }

        void add(List<String> words, Set<Integer> keys) {
            int first = begin.containsKey("keyword") ? afterKeyword(words) : number(begin, "index", words.size());
            int step = Math.max(1, number(find, "keystep", 1));
            int end = words.size();
            if (find.containsKey("keynumidx")) {
                int count = count(words, first + number(find, "keynumidx", 0));
                first += number(find, "firstkey", 0);
                end = Math.min(end, first + count * step);
            } else if (find.containsKey("lastkey")) {
                int last = number(find, "lastkey", 0);
                int limit = number(find, "limit", 0);
                end = last >= 0
                        ? Math.min(end, first + last + 1)
                        : limit > 1 ? first + (end - first) / limit : end + last + 1;
            } else {
                return;
            }
            for (int i = Math.max(1, first); i < end; i += step) {
                keys.add(i);
            }
        }

        private int afterKeyword(List<String> words) {
            String keyword =
                    begin.getOrDefault("keyword", new NodeReply.Nil()).name().orElse("");
            int from = number(begin, "startfrom", 1);
            for (int i = from < 0 ? words.size() + from : from; i > 0 && i < words.size(); i += from < 0 ? -1 : 1) {
                if (words.get(i).equalsIgnoreCase(keyword)) {
                    return i + 1;
                }
            }
            return words.size();
        }

        private static int count(List<String> words, int at) {
            String number = at >= 0 && at < words.size() ? words.get(at) : "";
            return number.matches("[0-9]{1,6}") ? Integer.parseInt(number) : 0;
        }
    }
}
